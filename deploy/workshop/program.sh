#!/usr/bin/env bash
# Builds the program as it is shipped, for GOOS and GOARCH: program.sh FILE VERSION [FLAGS OF GO BUILD]
set -euo pipefail
cd "$(dirname "$0")/../.."
# A built page makes the copy in page.zip unnecessary.
tags=
[ ! -e desktop/frontend/dist/index.html ] || tags=builtpage
# Aligning functions to 16 bytes instead of 32 makes the program smaller.
CGO_ENABLED=0 exec deploy/workshop/go.sh build -trimpath -tags "$tags" $(deploy/workshop/inlining.sh) \
  -ldflags "-s -w -funcalign=16 -buildid= -X main.version=$2" -o "$1" "${@:3}" ./node/cmd/vungxa
