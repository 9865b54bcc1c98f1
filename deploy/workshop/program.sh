#!/usr/bin/env bash
# Builds the program as it is shipped, for GOOS and GOARCH: program.sh FILE VERSION [FLAGS OF GO BUILD]
set -euo pipefail
cd "$(dirname "$0")/../.."
# A built page makes the copy in prebuilt/ unnecessary.
tag=
[ ! -e desktop/frontend/dist/index.html ] || tag=builtpage
CGO_ENABLED=0 GOFLAGS="$(go env GOFLAGS) $(deploy/workshop/compiler-flags.sh "$tag")"
export CGO_ENABLED GOFLAGS
# Aligning functions to 8 bytes instead of 32 makes the program smaller.
exec deploy/workshop/go.sh build -trimpath \
  -ldflags "-s -w -funcalign=8 -buildid= -X main.version=$2" -o "$1" "${@:3}" ./node/cmd/vungxa
