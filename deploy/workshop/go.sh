#!/usr/bin/env bash
# Runs the go tool at the top of the repository, with the settings with which the program ships. Go compiles a package
# again for each other setting, so the Makefile gives these to all checks and tests too.
#
# For Windows it adds the patches, without which no save reaches the disk (deploy/patches/README.md):
#
#   GOOS=windows deploy/workshop/go.sh build -o bin/vungxa.exe ./node/cmd/vungxa
#   deploy/workshop/go.sh test ./node/store ./node/engine        (also in Git Bash on Windows)
set -euo pipefail
cd "$(dirname "$0")/../.."

# The program and the tests are linked without data for debuggers, so the compiler needn't write any. The settings are
# in the environment so that they also reach the tests that call the go tool.
shipped="-trimpath -gcflags=all=-dwarf=false"
GOFLAGS=$(go env GOFLAGS)
[[ $GOFLAGS == *"$shipped"* ]] || GOFLAGS="$shipped $GOFLAGS"
export GOFLAGS CGO_ENABLED=${CGO_ENABLED:-0}
[ "$(go env GOOS)" = windows ] || exec go "$@"

# The directory is named after what it is made from, so it is never stale. Its path is relative
# because the program records it, and the same commit must give the same bytes.
patched=bin/patched/$(cat go.mod go.sum deploy/patches/*.patch | sha256sum | cut -c 1-12)
# patch_module MODULE NAME applies deploy/patches/NAME.patch to a copy of the module.
patch_module() {
  go mod download "$1"
  cp -R "$(go list -m -f '{{.Dir}}' "$1" | tr '\\' /)" "$patched/$2"
  chmod -R u+w "$patched"
  patch --quiet --fuzz=0 --no-backup-if-mismatch -p1 -d "$patched/$2" <"deploy/patches/$2.patch"
  replacements+=(-replace "$1=./$patched/$2")
}
if [ ! -e "$patched/go.mod" ]; then
  rm -rf "$patched"
  mkdir -p "$patched"
  replacements=()
  patch_module github.com/dgraph-io/ristretto/v2 ristretto-msync
  patch_module github.com/wailsapp/go-webview2 webview2-focus
  cp go.sum "$patched/go.sum"
  go mod edit "${replacements[@]}" -print >"$patched/go.mod.new"
  mv "$patched/go.mod.new" "$patched/go.mod"
fi
exec go "$1" -modfile="$patched/go.mod" "${@:2}"
