#!/usr/bin/env bash
# Names the Go files that gofmt would change.
set -euo pipefail
cd "$(dirname "$0")/../.."
changed=$(find . \( -name node_modules -o -path ./bin -o -path ./var -o -path ./.git \) -prune -o \
  -name '*.go' -type f -exec gofmt -l {} +)
[ -z "$changed" ] && exit 0
printf 'gofmt -w would change:\n%s\n' "$changed" >&2
exit 1
