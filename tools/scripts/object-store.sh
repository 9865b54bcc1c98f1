#!/usr/bin/env bash
# Runs the tests of a province's object store against SeaweedFS, which they start and kill on loopback.
# Usage: object-store.sh [PATH_OF_WEED]
set -euo pipefail
cd "$(dirname "$0")/../.."

weed=${1:-$(type -P weed || true)}
if [ -z "$weed" ] && command -v micromamba >/dev/null; then
  weed=bin/seaweedfs/bin/weed
  [ -x $weed ] || micromamba create -y -q -p "$PWD/bin/seaweedfs" -c conda-forge seaweedfs
fi
if [ -z "$weed" ]; then
  echo "SeaweedFS isn't installed: get conda-forge's package seaweedfs, and run make object-store WEED=PATH" >&2
  exit 1
fi
go test -tags integration -vet=off -count=1 -p 1 -v -run 'Bucket' ./node/server/objectstore ./node/app/daemon -seaweedfs "$(realpath "$weed")"
