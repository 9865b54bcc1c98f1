#!/usr/bin/env bash
# Runs a command as if it were another day, without setting the machine's clock:
#
#   tools/scripts/on-day.sh 2027-01-01T00:30+07:00 go test ./node/office/dossiers/reception
#   tools/scripts/on-day.sh 2029-06-15T10:00+07:00 make story
#
# The clock starts at that time and runs on. It is seen by the Go programs that the command builds, by Node, and by the
# pages of the end-to-end tests. Other programs and the times of files keep the real date.
#
# To make a running Go program's clock jump, start it with CLOCK_OFFSET_FILE. That file holds the seconds by which the
# clock is ahead of the real one, and is read ten times a second. While it holds no number, the clock stays as it is.
#
#   tools/scripts/on-day.sh 2027-01-01T00:30+07:00 make build
#   CLOCK_OFFSET_FILE=offset bin/vungxa run --dir office &
#   echo $((365 * 86400)) >offset
#
# The first run compiles everything again, with a changed copy of the standard library's time.Now. Don't ship that.
set -euo pipefail
[ $# -ge 2 ] || { echo "usage: $0 DATE COMMAND..." >&2; exit 2; }
root=$(cd "$(dirname "$0")/../.." && pwd)
export CLOCK_OFFSET_S
CLOCK_OFFSET_S=$(node -p 'String(Math.ceil((Date.parse(process.argv[1]) - Date.now()) / 1000))' "$1")
[ "$CLOCK_OFFSET_S" != NaN ] || { echo "$1 is not a date such as 2027-01-01T00:30+07:00" >&2; exit 2; }

original=$(go env GOROOT)/src/time/time.go
dir=$root/bin/on-day
mkdir -p "$dir"
draft=$dir/draft.$$ # Another run may be reading the finished files.
# This line of time.Now comes after the return for testing/synctest, whose clock stays as it is.
sed -e 's/mono -= startNano$/&; sec += clockOffset.Load()/' \
  -e 's|^package time$|&; import ("internal/strconv"; "sync/atomic"; "syscall")|' "$original" >"$draft"
grep -q clockOffset "$draft" || { echo "time.Now has changed in $original; adapt $0" >&2; exit 1; }
cat >>"$draft" <<'GO'

var clockOffset atomic.Int64 // seconds

func init() {
	text, set := syscall.Getenv("CLOCK_OFFSET_S")
	seconds, err := strconv.ParseInt(text, 10, 64)
	if set && err != nil {
		panic("CLOCK_OFFSET_S is not a number of seconds")
	}
	clockOffset.Store(seconds)
	if file, _ := syscall.Getenv("CLOCK_OFFSET_FILE"); file != "" {
		readClockOffset(file)
	}
}

// Now can't read the file itself, because timers call it on the scheduler's stack.
func readClockOffset(file string) {
	text, _ := readFile(file) // It may not be there yet, and it is empty while a shell rewrites it.
	for len(text) > 0 && text[len(text)-1] <= ' ' {
		text = text[:len(text)-1]
	}
	if seconds, err := strconv.ParseInt(string(text), 10, 64); err == nil {
		clockOffset.Store(seconds)
	}
	AfterFunc(100*Millisecond, func() { readClockOffset(file) })
}
GO
mv "$draft" "$dir/time.txt"
printf '{"Replace": {"%s": "%s"}}\n' "$original" "$dir/time.txt" >"$draft"
mv "$draft" "$dir/overlay.json"

# The cache of test results doesn't know of the offset, hence -count=1.
GOFLAGS="$(go env GOFLAGS) -overlay=$dir/overlay.json -count=1" \
  NODE_OPTIONS="${NODE_OPTIONS:-} --import=$root/desktop/frontend/e2e/clock.mjs" exec "${@:2}"
