#!/usr/bin/env bash
# Records the README's animation on the demo, as DIR/merge.LANGUAGE.gif: recording.sh PROGRAM DIR
set -euo pipefail
program=$(realpath "$1")
folder=$(realpath "$2")
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh
installed convert:imagemagick
chromium=$(tools/scripts/chromium.sh)
frames=$(mktemp -d)
trap 'rm -rf "$frames"' EXIT
VUNGXA=$program CHROMIUM=$chromium node desktop/frontend/e2e/recording.mjs "$frames"
for language in en vi; do
  # With one palette and no dithering, a frame stores only what has changed. `make tidy` refuses a file of over 1 MB.
  convert -delay 350 "$frames/$language"-*.png +dither +map -layers optimize "$folder/merge.$language.gif"
done
