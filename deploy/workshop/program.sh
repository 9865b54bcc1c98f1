#!/usr/bin/env bash
# Builds the program as it is shipped, for GOOS and GOARCH: program.sh FILE VERSION [FLAGS OF GO BUILD]
set -euo pipefail
cd "$(dirname "$0")/../.."
# A built page makes the copy in prebuilt/ unnecessary.
tag=
[ ! -e desktop/frontend/dist/index.html ] || tag=builtpage
CGO_ENABLED=0 exec deploy/workshop/go.sh build -trimpath -tags "$tag" \
  -ldflags "-s -w -X main.version=$2" -o "$1" "${@:3}" ./node/cmd/vungxa
