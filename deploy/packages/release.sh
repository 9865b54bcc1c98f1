#!/usr/bin/env bash
# Builds all that a province needs into bin/release: the packages, the box's image, and the bare programs that updates
# carry. The folder appears only when it is complete, with the checksums of all its files.
set -euo pipefail
cd "$(dirname "$0")/../.."
. deploy/packages/version.sh
# Updates take no other form, except with a suffix such as -rc.1, which Debian would sort after the release itself.
number='(0|[1-9][0-9]{0,3})'
if [[ ! $VERSION =~ ^$number\.$number\.$number$ ]]; then
  echo "A release's version is three numbers below 10000, such as VERSION=2.0.1, and not '$VERSION'." >&2
  exit 2
fi

# Older versions of Go have known vulnerabilities. The go tool fetches another like a module, and checks its checksum.
least_go=1.26.12
has_least_go() {
  local has
  has=$(go env GOVERSION) && [ "$(printf '%s\n' "go$least_go" "${has%% *}" | sort -V | head -n 1)" = "go$least_go" ]
}
has_least_go || export GOTOOLCHAIN=go$least_go
if ! has_least_go; then
  echo "A release needs Go $least_go or newer, which couldn't be fetched. Install it from https://go.dev/dl/." >&2
  exit 2
fi

export OUT=$PWD/bin/release.partial
rm -rf "$OUT"
mkdir -p "$OUT"
deploy/packages/make.sh # It clears the folder, so it comes first.
firmware/disk/make.sh
for system in linux/amd64 linux/arm64 windows/amd64; do
  program=vungxa-$VERSION-${system/\//-}
  [[ $system != windows/* ]] || program+=.exe
  echo "Building $program..."
  # These are the packages' bytes, so a later update can be a delta from them.
  GOOS=${system%/*} GOARCH=${system#*/} tools/scripts/program.sh "$OUT/$program" "$VERSION" -buildvcs=false
done
(cd "$OUT" && LC_ALL=C && sha256sum [Vv]ung* >SHA256SUMS)
rm -rf bin/release
mv "$OUT" bin/release
echo "Vùng Xa $VERSION is in bin/release. To check a copy of that folder, run in it: sha256sum -c SHA256SUMS"
