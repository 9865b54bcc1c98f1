#!/usr/bin/env bash
# Says what of race.txt `go test` is to run: -run with the tests, and the packages.
set -euo pipefail
cd "$(dirname "$0")/../.."
packages='' run=''
while read -r package tests; do
  case "$package:$tests" in '#'* | : | *:-) continue ;; esac
  [ -n "$tests" ] || tests=$(sed -n 's/^func \(Test[A-Z][A-Za-z0-9]*\)(.*/\1/p' "$package"/*_test.go)
  packages+="./$package"$'\n'
  for test in $tests; do run+="|^${test/\//$/^}$"; done
done <tools/scripts/race.txt
echo -run "${run#|}" $(sort -u <<<"$packages")
