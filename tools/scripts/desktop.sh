#!/usr/bin/env bash
# Builds the officer's window with her node beside it: desktop.sh FOLDER. On Debian as root
# it installs the headers that the window needs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh
has() { pkg-config --exists "$1" 2>/dev/null; }
{ has gtk+-3.0 && has webkit2gtk-4.1; } || packages pkg-config libgtk-3-dev libwebkit2gtk-4.1-dev
version=$(tools/scripts/version.sh)
CGO_ENABLED=1 go build -trimpath -buildvcs=false -ldflags "-s -w" -tags desktop,production,webkit2_41 -o "$1/vungxa-window" ./desktop/window
tools/scripts/program.sh "$1/vungxa-node" "$version" -buildvcs=false
