#!/usr/bin/env bash
# Runs the go tool at the top of the repository, with the settings with which the program ships. Go compiles a package
# again for each other setting, so the Makefile gives these to all checks and tests too.
#
# It first applies the patches, without which saves can get lost (tools/patches/README.md):
#
#   GOOS=windows tools/scripts/go.sh build -o bin/vungxa.exe ./node/cmd/vungxa
#   tools/scripts/go.sh test ./node/storage/store ./node/records/engine        (also in Git Bash on Windows)
set -euo pipefail
cd "$(dirname "$0")/../.."

# The program and the tests are linked without data for debuggers, so the compiler needn't write any. The settings are
# in the environment so that they also reach the tests that call the go tool.
shipped="-trimpath -gcflags=all=-dwarf=false"
GOFLAGS=$(go env GOFLAGS)
[[ $GOFLAGS == *"$shipped"* ]] || GOFLAGS="$shipped $GOFLAGS"
export GOFLAGS CGO_ENABLED=${CGO_ENABLED:-0}
[ "$1" = env ] || tools/scripts/patch.sh
unset GOWORK
exec go "$@"
