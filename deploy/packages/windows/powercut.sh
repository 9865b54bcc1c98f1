#!/usr/bin/env bash
# Shows under Wine that the Windows program's saves are on the disk when they are acknowledged: by its
# system calls, and by cutting its power. A build without the patch must fail both.
#
#   powercut.sh CUTS SEED
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" = 0 ] || { echo "cutting the power needs root, to mount a loop device" >&2; exit 1; }
. deploy/packages/windows/wine.sh
installed strace mkfs.ext4:e2fsprogs

dir=$(mktemp -d)
trap 'stop_wine; rm -rf "$dir"' EXIT
build=(test -c -trimpath -tags integration,ondemand -vet=off ./node/testkit/systemtest -o)
go "${build[@]}" "$dir/tests"
GOOS=windows GOARCH=amd64 tools/scripts/go.sh "${build[@]}" "$dir/patched.exe"
GOOS=windows GOARCH=amd64 GOWORK=off go "${build[@]}" "$dir/unpatched.exe"
GOOS=windows GOARCH=amd64 go test -c -vet=off ./internal/osfile -o "$dir/files.exe"
start_wine "$dir"

wine "$dir/files.exe" -test.run '^Test(RenameOutlastsAnotherHandle|ADirectoryIsFlushed)$'
echo "ok: a file is renamed while it is open, and a directory is flushed"

calls=TestWindowsFlushesBeforeItAcknowledges
"$dir/tests" -test.v -test.run "^($calls|TestPowerCut)\$" -windows "$dir/patched.exe" -powercuts "$1" -seed "$2" |
  tee "$dir/said" | grep --line-buffered -vE '^ *(=== |--- PASS: .*/)'
if grep -q -- '--- SKIP' "$dir/said"; then exit 1; fi
echo "ok: with the patch, all that was acknowledged is on the disk"

# must_fail TEST WORDS: without the patch, the test fails and says so in these words.
must_fail() {
  "$dir/tests" -test.run "^$1\$" -windows "$dir/unpatched.exe" -powercuts 5 -seed 1 >"$dir/said" 2>&1 || true
  grep -m 1 "$2" "$dir/said" | cut -c 1-200 || { cat "$dir/said"; echo "$1 doesn't notice the missing patch" >&2; exit 1; }
}
must_fail $calls 'was acknowledged after only'
must_fail TestPowerCut 'after the cut'
echo "ok: without the patch, both tests fail"
