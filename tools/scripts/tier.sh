#!/usr/bin/env bash
# Runs only the Go tests that a build tag adds, since `go test -tags TAG ./...` would repeat all the others:
#
#   tier.sh campaign go test -count=1
#
# Of several tags, as in integration,outside, only the tests that the last one adds are run.
set -euo pipefail
cd "$(dirname "$0")/../.."
tags=$1
tag=${tags##*,}
shift

test_files() {
  local each='{{printf "%s/%s\n" $.Dir .}}{{end}}'
  go list -find -tags "$1" -f "{{range .TestGoFiles}}$each{{range .XTestGoFiles}}$each" ./... | sort
}
plain=$(test_files "${tags%"$tag"}")
tagged=$(test_files "$tags")
mapfile -t files < <(comm -13 <(echo "$plain") <(echo "$tagged"))
[ ${#files[@]} -gt 0 ] || { echo "no test has the build tag $tag" >&2; exit 1; }
mapfile -t packages < <(dirname "${files[@]}" | sort -u)
tests=$(sed -nE 's/^func ((Test|Fuzz|Example)[^(]*)\(.*/\1/p' "${files[@]}" | sort -u | paste -sd '|')
exec "$@" -tags "$tags" -run "^($tests)\$" "${packages[@]}"
