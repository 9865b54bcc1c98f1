#!/usr/bin/env bash
# Tries `vungxa export postgres` on servers that the tests start in temporary directories.
# Usage: postgres.sh PROGRAM ROWS
set -euo pipefail
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh

initdb() { type -P initdb || ls /usr/lib/postgresql/*/bin/initdb 2>/dev/null | tail -n 1; }

installed openssl
PATH=$PATH:/usr/sbin
type -P pgbouncer >/dev/null || packages pgbouncer
initdb >/dev/null || packages postgresql
go test -tags ondemand -vet=off -count=1 -timeout 0 -v ./node/machine/postgres \
  -postgres "$(dirname "$(realpath "$(initdb)")")" -vungxa "$(realpath "$1")" -rows "$2"
