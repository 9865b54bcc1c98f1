#!/usr/bin/env bash
# Builds the program as it is shipped, for GOOS and GOARCH: program.sh FILE VERSION [FLAGS OF GO BUILD]
set -euo pipefail
cd "$(dirname "$0")/../.."
# A built page makes the copy in prebuilt/ unnecessary.
tag=
[ ! -e desktop/frontend/dist/index.html ] || tag=builtpage
ldflags="-s -w -X main.version=$2"

# A node doubts any time before its program's date, so that date must never be too late. It is a day before the commit,
# which allows for a wrong time zone. A build without a version number, or outside a repository, has no date.
date=${SOURCE_DATE_EPOCH:-}
if [ -z "$date" ] && [ -e .git ]; then date=$(git show -s --format=%ct HEAD); fi
if [[ $2 =~ ^v?[0-9]+\.[0-9] && -n $date ]]; then
  [[ $date =~ ^[1-9][0-9]*$|^0$ ]] || { echo "SOURCE_DATE_EPOCH is not a number of seconds: $date" >&2; exit 2; }
  now=$(($(date +%s) + ${CLOCK_OFFSET_S:-0})) # See on-day.sh.
  ldflags+=" -X github.com/vungxa/vungxa/node/base/clock.builtUnix=$(((date < now ? date : now) - 86400))"
fi
CGO_ENABLED=0 exec tools/scripts/go.sh build -tags "$tag" \
  -ldflags "$ldflags" -o "$1" "${@:3}" ./node/cmd/vungxa
