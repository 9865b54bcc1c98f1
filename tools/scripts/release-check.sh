#!/usr/bin/env bash
# Runs the named targets of the Makefile one after another, and goes on after a failure.
# Each writes to bin/release-check/TARGET.log. The last lines give the result of each.
#
#   release-check.sh TARGET...
set -euo pipefail
cd "$(dirname "$0")/../.."
logs=bin/release-check
mkdir -p "$logs"

results=()
status=0
for target; do
  log=$logs/$target.log
  echo "Running make $target; its output goes to $log"
  begin=$SECONDS
  if make --no-print-directory "$target" >"$log" 2>&1 </dev/null; then
    result=ok
    # A Go test that lacks root or a kernel feature skips itself, and its target still succeeds.
    skipped=$(grep -c -e '--- SKIP' "$log" || true)
    [ "$skipped" = 0 ] || result="ok, but $skipped skipped: see $log"
  else
    result="FAILED: see $log"
    status=1
    tail -n 15 "$log" | sed 's/^/    /'
  fi
  results+=("$(printf '%-14s %5d s  %s' "$target" $((SECONDS - begin)) "$result")")
done
echo
printf '%s\n' "${results[@]}"
exit $status
