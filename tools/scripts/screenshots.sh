#!/usr/bin/env bash
# Takes the manual's screenshots on the demo, and shrinks them to 64 colours: screenshots.sh PROGRAM DIR
set -euo pipefail
program=$(realpath "$1")
folder=$(realpath "$2")
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh
installed pngquant
chromium=$(tools/scripts/chromium.sh)
VUNGXA=$program CHROMIUM=$chromium node desktop/frontend/e2e/screenshots.mjs "$folder"
pngquant --force --strip --nofs --ext .png 64 "$folder"/*.png
