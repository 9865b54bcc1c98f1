#!/usr/bin/env bash
# Builds the binary for every kind of machine of the design, without cgo, and
# weighs each. What is only built here is not run here.
# As a step of `make test-slow` (WHOLE is set) it leaves out riscv64, for which nothing is
# written that isn't for arm64 too, and of 32 bits it builds only the store.
set -euo pipefail
cd "$(dirname "$0")/../.."
mkdir -p bin/cross

targets="linux/amd64 linux/arm64 windows/amd64"
[ -n "${WHOLE:-}" ] || targets+=" linux/riscv64"
for target in $targets; do
  os=${target%/*} arch=${target#*/}
  out=bin/cross/vungxa-$os-$arch
  [ "$os" = windows ] && out=$out.exe
  GOOS=$os GOARCH=$arch deploy/workshop/program.sh "$out" dev
  printf '   %-14s %10d bytes\n' "$target" "$(stat -c %s "$out")"
done

# A 32-bit build would spoil what it stores. It says so, and opens nothing.
if [ "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" != linux/amd64 ]; then
  echo "   only linux/amd64 runs 32-bit builds: that they refuse to start is not shown here"
  exit
fi
export CGO_ENABLED=0 GOOS=linux GOARCH=386
if [ -z "${WHOLE:-}" ]; then
  go build -trimpath -ldflags "-s -w" -o bin/cross/refusing "$1"
  if said=$(bin/cross/refusing --lang en version 2>&1) || [[ $said != *"use the 64-bit build"* ]]; then
    echo "a 32-bit build should refuse to start, and says: $said" >&2
    exit 1
  fi
fi
go test -trimpath -vet=off -count=1 -run '^TestNoStoreIsOpenedWith32Bits$' ./node/store
