#!/usr/bin/env bash
# Builds the binary for every kind of machine of the design, without cgo, and
# weighs each. What is only built here is not run here.
# As a step of `make test` (WHOLE is set) it leaves out riscv64, for which nothing is
# written that isn't for arm64 too, and of 32 bits it builds only the store.
set -euo pipefail
cd "$(dirname "$0")/../.."
budget=60000000
mkdir -p bin/cross

# Only these libraries are known to be harmless with the tag tinygo, which compiler-flags.sh sets.
sources() { go list -deps -tags "$1" -f '{{.ImportPath}} {{.GoFiles}}' ./node/cmd/vungxa | sort; }
known='github.com/(alecthomas/kong|decred/dcrd/dcrec/secp256k1/v4|mattn/go-isatty) '
if comm -13 <(sources "") <(sources tinygo) | grep -Ev "^$known"; then
  echo "the tag tinygo changes these packages: read how, before adding them to this script" >&2
  exit 1
fi

heavy=0
targets="linux/amd64 linux/arm64 windows/amd64"
[ -n "${WHOLE:-}" ] || targets+=" linux/riscv64"
for target in $targets; do
  os=${target%/*} arch=${target#*/}
  out=bin/cross/vungxa-$os-$arch
  [ "$os" = windows ] && out=$out.exe
  GOOS=$os GOARCH=$arch deploy/workshop/program.sh "$out" dev
  bytes=$(stat -c %s "$out")
  printf '   %-14s %10d bytes, %d %% of the budget\n' "$target" "$bytes" $((100 * bytes / budget))
  [ "$bytes" -le $budget ] || heavy=1
done
if [ $heavy = 1 ]; then
  echo "a binary is larger than $budget bytes: see what it links with 'go tool nm -size -sort size'" >&2
  exit 1
fi

# A 32-bit build would spoil what it stores. It says so, and opens nothing.
if [ "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" != linux/amd64 ]; then
  echo "   only linux/amd64 runs 32-bit builds: that they refuse to start is not shown here"
  exit
fi
export CGO_ENABLED=0 GOOS=linux GOARCH=386
if [ -z "${WHOLE:-}" ]; then
  go build -trimpath -ldflags "-s -w -funcalign=8" -o bin/cross/refusing "$1"
  if said=$(bin/cross/refusing --lang en version 2>&1) || [[ $said != *"use the 64-bit build"* ]]; then
    echo "a 32-bit build should refuse to start, and says: $said" >&2
    exit 1
  fi
fi
go test -trimpath -vet=off -count=1 -run '^TestNoStoreIsOpenedWith32Bits$' ./node/store
