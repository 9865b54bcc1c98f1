#!/usr/bin/env bash
# Runs the UI's unit tests and counts them. vitest's own exit code counts too:
# it also fails on errors outside any test. No test asserts a time, so the limit of
# each is wide: a busy machine is slow, not wrong.
#
# Like Go's tests, they aren't repeated while nothing that they read has changed, unless GOFLAGS has a -count or CI is
# set. The report of the run that passed is counted instead.
set -euo pipefail
cd "$(dirname "$0")/../.."
report=$PWD/bin/test/vitest.json
rm -f "$report"

# fingerprint covers all that the tests read, also outside the page's folder. The lock file stands for node_modules.
fingerprint() {
  node --version
  echo "${TZ:-} ${NODE_OPTIONS:-} ${CLOCK_OFFSET_S:-}" # See on-day.sh.
  find desktop docs deploy/guides tools/scripts/ui-test.sh node/packs/procedures/data node/base/text/numbers/testdata \
    node/server/citizens/phone/page \
    \( -name node_modules -o -name dist -o -name prebuilt -o -name e2e \) -prune -o -type f -exec sha256sum {} + | sort
}
passed=bin/ui-test-passed
inputs=$(fingerprint)
if [[ -z ${CI:-} && ${GOFLAGS:-} != *-count* && -e $passed/inputs && $(<$passed/inputs) == "$inputs" ]]; then
  echo "The page's tests have passed with the same files, and aren't repeated."
  exec bin/testsum -from vitest -o bin/test/ui-test <$passed/vitest.json
fi
rm -rf $passed

[ -t 1 ] || export NO_COLOR=1 COLORS=false
verdict=0
(cd desktop/frontend && npm test --silent -- --reporter=default --testTimeout=60000 --reporter=json --outputFile.json="$report") || verdict=$?
[ -s "$report" ] || { echo "vitest left no report" >&2; exit 1; }
bin/testsum -from vitest -o bin/test/ui-test <"$report"
if [[ $verdict == 0 && $(fingerprint) == "$inputs" ]]; then
  mkdir $passed
  cp "$report" $passed
  echo "$inputs" >$passed/inputs
fi
exit $verdict
