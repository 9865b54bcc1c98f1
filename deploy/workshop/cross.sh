#!/usr/bin/env bash
# Builds the program for every kind of machine, and prints each size: cross.sh PACKAGE [FLAGS OF GO BUILD]
#
# As a step of `make test-slow` (TOGETHER is set), it only checks that the builds succeed, and keeps none. It then
# leaves out this machine's kind, which is built already, and riscv64, which has no code that arm64 lacks. Of 32 bits it
# builds only the store.
set -euo pipefail
cd "$(dirname "$0")/../.."
mkdir -p bin/cross
host=$(go env GOHOSTOS)/$(go env GOHOSTARCH)

targets="linux/amd64 linux/arm64 windows/amd64"
[ -n "${TOGETHER:-}" ] || targets+=" linux/riscv64"
for target in $targets; do
  os=${target%/*} arch=${target#*/}
  if [ -n "${TOGETHER:-}" ]; then
    [ "$target" = "$host" ] || GOOS=$os GOARCH=$arch deploy/workshop/program.sh /dev/null dev "${@:2}"
    continue
  fi
  out=bin/cross/vungxa-$os-$arch
  [ "$os" = windows ] && out=$out.exe
  GOOS=$os GOARCH=$arch deploy/workshop/program.sh "$out" dev "${@:2}"
  printf '   %-14s %10d bytes\n' "$target" "$(stat -c %s "$out")"
done

# A 32-bit build would spoil what it stores. It says so, and opens nothing.
if [ "$host" != linux/amd64 ]; then
  echo "   only linux/amd64 runs 32-bit builds: that they refuse to start is not shown here"
  exit
fi
export CGO_ENABLED=0 GOOS=linux GOARCH=386
if [ -z "${TOGETHER:-}" ]; then
  go build -trimpath -ldflags "-s -w" -o bin/cross/refusing "$1"
  if said=$(bin/cross/refusing --lang en version 2>&1) || [[ $said != *"use the 64-bit build"* ]]; then
    echo "a 32-bit build should refuse to start, and says: $said" >&2
    exit 1
  fi
fi
go test -trimpath "${@:2}" -vet=off -count=1 -run '^TestNoStoreIsOpenedWith32Bits$' ./node/store
