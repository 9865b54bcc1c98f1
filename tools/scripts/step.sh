#!/usr/bin/env bash
# Runs one step of `make test` and keeps its time, or sums all steps up.
#
#   step.sh NAME COMMAND...   run it; at a failure print the sum (if WHOLE is
#                             set: the step is one of all), and NAME last
#   step.sh --skip NAME WHY   note that a part could not run
#   step.sh --count NAME      keep the counts that gotestsum passes to its post-run command
#   step.sh --sum             the sum: times, skips, counts on a line of its own
#   step.sh --failed          print the sum and then the steps that failed, and fail
#
# As one of several (WHOLE or TOGETHER is set), a step writes to NAME.log. It shows that log's last line every
# PROGRESS_S seconds, and after a failure all but the lines of passed tests.
#
# What the steps leave lies in bin/test: `steps` (seconds, name, verdict, start, processor seconds), NAME.log,
# NAME.count and NAME.skips.
set -euo pipefail
cd "$(dirname "$0")/../.."
kept=bin/test
mkdir -p "$kept"

summary() {
  echo
  echo "Each step's time, its share of the whole, and its processor time:"
  # Steps may overlap, so the whole is the time from the first start to the last end.
  awk '{ row[NR] = $0; cpu += $5; if (NR == 1 || $4 < first) first = $4; if ($4 + $1 > last) last = $4 + $1 }
    END { all = last - first
          for (i = 1; i <= NR; i++) {
            split(row[i], f, " ")
            printf "  %7.1f s %3.0f %% %5d s  %-14s %s\n", f[1], 100*f[1]/(all ? all : 1), f[5], f[2], f[3]
          }
          printf "  %7.1f s       %5d s  all\n", all, cpu }' "$kept/steps"
  local skips
  skips=$(cat "$kept"/*.skips 2>/dev/null || true)
  if [ -n "$skips" ]; then
    echo
    awk '/make test-nightly$/ { nightly++; next } { print "SKIPPED: " $0 }
      END { if (nightly) print "SKIPPED: " nightly " tests that need their full size: make test-nightly" }' <<<"$skips"
  fi
  echo
  { cat "$kept"/*.count 2>/dev/null || true; } | awk '{ p += $1; f += $2; s += $3 } END { printf "%d passed, %d failed, %d skipped\n", p, f, s }'
}

case "$1" in
  --sum) summary; exit 0 ;;
  --failed)
    summary
    awk '$3 == "FAILED" { print "FAILED: " $2 }' "$kept/steps"
    exit 1 ;;
  --count)
    echo "$((TESTS_TOTAL - TESTS_FAILED - TESTS_SKIPPED)) $TESTS_FAILED $TESTS_SKIPPED" >"$kept/$2.count"
    [ "$TESTS_TOTAL" -gt 0 ] || { echo "no Go test has run" >&2; exit 1; }
    exit 0 ;;
  --skip)
    printf '0 0 1\n' >"$kept/$2.count"
    printf '%s: %s\n' "$2" "$3" >"$kept/$2.skips"
    echo "SKIPPED: $2: $3"
    exit 0 ;;
esac

name=$1
shift
log=$kept/$name.log

# progress reports until its input ends. A status above 128 means that `read` has timed out.
progress() {
  local last
  while read -r -t "${PROGRESS_S:-30}" || [ $? -gt 128 ]; do
    last=$(awk 'NF { $1 = $1; last = $0 } END { print last }' "$log")
    printf '   %s: %d s%s\n' "$name" $SECONDS "${last:+, at: ${last:0:90}}"
  done
}

# go_skips lists the tests that gotestsum's summary names as skipped, each with its last words.
go_skips() {
  awk '/^=== SKIP: / { test = $3 " " $4; next }
    test && NF { $1 = $1; why = $0 }
    test && !NF { print test ": " why; test = why = "" }' "$log"
}

echo "== $name"
rm -f "$log" "$kept/$name.count" "$kept/$name.skips"
begin=$(date +%s.%N)
verdict=0
if [ -z "${WHOLE:-}${TOGETHER:-}" ]; then
  "$@" || verdict=$?
else
  : >"$log"
  # Only the subshell holds the pipe, so a process that the command leaves behind can't keep the step from ending.
  ("$@" >>"$log" 2>&1 && exit 0) | progress || verdict=$?
  go_skips >>"$kept/$name.skips"
  [ "$verdict" = 0 ] || sed -E '/^ *(✓|PASS|ok) /d' "$log"
fi
seconds=$(awk -v a="$begin" -v b="$(date +%s.%N)" 'BEGIN { printf "%.1f", b - a }')
# Steps share the cores, so only the processor time of the children says what one costs.
cpu=$(awk -v hz="$(getconf CLK_TCK)" '{ printf "%d", ($16 + $17) / hz }' /proc/$$/stat)
if [ "$verdict" = 0 ]; then
  echo "$seconds $name ok $begin $cpu" >>"$kept/steps"
  echo "   $name: ok, $seconds s"
  exit 0
fi
echo "$seconds $name FAILED $begin $cpu" >>"$kept/steps"
[ -z "${WHOLE:-}" ] || summary
echo "FAILED: $name"
exit 1
