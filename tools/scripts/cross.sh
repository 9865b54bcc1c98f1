#!/usr/bin/env bash
# Builds the program for every kind of machine, and prints each size: cross.sh PACKAGE
set -euo pipefail
cd "$(dirname "$0")/../.."
mkdir -p bin/cross
host=$(go env GOHOSTOS)/$(go env GOHOSTARCH)

for target in linux/amd64 linux/arm64 windows/amd64 linux/riscv64; do
  os=${target%/*} arch=${target#*/}
  out=bin/cross/vungxa-$os-$arch
  [ "$os" = windows ] && out=$out.exe
  GOOS=$os GOARCH=$arch tools/scripts/program.sh "$out" dev
  printf '   %-14s %10d bytes\n' "$target" "$(stat -c %s "$out")"
done

# A 32-bit build would spoil what it stores. It says so, and opens nothing.
if [ "$host" != linux/amd64 ]; then
  echo "   only linux/amd64 runs 32-bit builds: that they refuse to start is not shown here"
  exit
fi
export CGO_ENABLED=0 GOOS=linux GOARCH=386
go build -trimpath -ldflags "-s -w" -o bin/cross/refusing "$1"
if said=$(bin/cross/refusing --lang en version 2>&1) || [[ $said != *"use the 64-bit build"* ]]; then
  echo "a 32-bit build should refuse to start, and says: $said" >&2
  exit 1
fi
