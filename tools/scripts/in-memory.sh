#!/usr/bin/env bash
# Runs a command with temporary files in memory, if this machine has room for it there: the
# tests fsync ten thousands of times, and wait for the disk each time, which shows
# nothing. Those that are about disks (power cuts, full ones) bring their own.
set -euo pipefail
at=/dev/shm
need=$((6 << 20)) # KiB, of memory and in $at
free=$(awk '/^MemAvailable/ { print $2 }' /proc/meminfo 2>/dev/null || true)
room=$(df -k --output=avail "$at" 2>/dev/null | tail -n 1 || true)
if [ "${free:-0}" -ge "$need" ] && [ "${room:-0}" -ge "$need" ] && [ "$(stat -f -c %T "$at")" = tmpfs ]; then
  # The name stays the same, because Go repeats every test whose environment has changed.
  dir=$at/vungxa-test.$(id -u)
  mkdir -p -m 700 "$dir"
  # Programs are run from there too, which some machines forbid.
  if [ -O "$dir" ] && [ ! -L "$dir" ] && [[ $(findmnt -no OPTIONS "$at") != *noexec* ]]; then
    find "$dir" -mindepth 1 -maxdepth 1 -mtime +0 -exec rm -rf {} + # left over a day ago, by tests that were killed
    export TMPDIR=$dir GOTMPDIR=$dir # testing.T.TempDir looks at the second
  fi
fi
"$@"
