#!/usr/bin/env bash
# Applies tools/patches to copies of their modules in bin/patched, and writes a go.work that points to the copies.
# From then on every go command in this checkout uses them. tools/patches/README.md says why.
set -euo pipefail
cd "$(dirname "$0")/../.."

# The directory is named after what it is made from, so it is never stale. Its path is relative because the program
# records it, and the same commit must give the same bytes.
patched=bin/patched/$(cat go.mod go.sum tools/patches/*.patch tools/scripts/patch.sh | sha256sum | cut -c 1-12)
is_current() { cmp -s "$patched/go.work" go.work; }
is_current && exit

sh tools/scripts/check-tools.sh --go-only
export GOWORK=off
mkdir -p bin/patched
# Several builds may start at once, so each works apart and renames its result.
new=$(mktemp -d bin/patched/new.XXXXXX)
trap 'chmod -R u+w "$new" && rm -rf "$new"' EXIT

# patch_module MODULE NAME applies tools/patches/NAME.patch to a copy of the module.
patch_module() {
  go mod download "$1"
  cp -R "$(go list -m -f '{{.Dir}}' "$1" | tr '\\' /)" "$new/copies/$2"
  chmod -R u+w "$new"
  git apply --directory="$new/copies/$2" "tools/patches/$2.patch"
  echo "replace $1 => ./$patched/$2" >>"$new/copies/go.work"
}

if [ ! -e "$patched/go.work" ]; then
  mkdir "$new/copies"
  printf '// Written by tools/scripts/patch.sh.\n\n%s\n\nuse .\n\n' "$(grep '^go ' go.mod)" >"$new/copies/go.work"
  patch_module github.com/dgraph-io/badger/v4 badger-failed-writes
  patch_module github.com/dgraph-io/ristretto/v2 ristretto-msync
  patch_module github.com/wailsapp/go-webview2 webview2-focus
  mv -T "$new/copies" "$patched" 2>/dev/null || [ -e "$patched/go.work" ]
fi
cp "$patched/go.work" "$new/go.work"
mv "$new/go.work" go.work
