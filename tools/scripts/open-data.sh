#!/usr/bin/env bash
# Has the program frictionless validate packages of open data, and lets the solver attack more provinces than usual.
# Usage: open-data.sh [PATH_OF_FRICTIONLESS]
set -euo pipefail
cd "$(dirname "$0")/../.."

program=${1:-$(type -P frictionless || true)}
if [ -z "$program" ] && command -v micromamba >/dev/null; then
  program=bin/frictionless/bin/frictionless
  [ -x $program ] || micromamba create -y -q -p "$PWD/bin/frictionless" -c conda-forge frictionless
fi
if [ -z "$program" ]; then
  echo "frictionless isn't installed: get conda-forge's package, and run make open-data FRICTIONLESS=PATH" >&2
  exit 1
fi
go test -tags ondemand -vet=off -count=1 -v -run 'Frictionless|Largest|Solver' ./node/server/citizens/opendata \
  -seeds 500 -frictionless "$(realpath "$program")"
