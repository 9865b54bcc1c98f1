#!/usr/bin/env bash
# Runs the end-to-end test in a real browser: the demo's three processes, and Chromium on their pages.
# Without Chromium it is skipped, loudly, but in CI it fails. The arguments name the step of the Makefile, and the script.
set -euo pipefail
cd "$(dirname "$0")/../.."
step=${1:-story}
if ! chromium=$(tools/scripts/chromium.sh 2> >(tee bin/test/chromium.log >&2)); then
  [ -z "${CI:-}" ] || exit 1
  tools/scripts/step.sh --skip "$step" "$(tail -n 1 bin/test/chromium.log)"
  exit 0
fi
VUNGXA=$PWD/bin/vungxa CHROMIUM=$chromium tools/scripts/in-memory.sh \
  timeout 3000 node "desktop/frontend/e2e/${2:-story.mjs}" |
  bin/testsum -from tap -o "bin/test/$step"
