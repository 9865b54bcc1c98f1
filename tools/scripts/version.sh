#!/bin/sh
# Prints the version to build: VERSION if it is set, and otherwise the number in the program's source.
set -eu
version=${VERSION:-$(sed -n 's/^var version = "\(.*\)"$/\1/p' "$(dirname "$0")/../../node/cmd/vungxa/version.go")}
echo "${version:?node/cmd/vungxa/version.go has no number}"
