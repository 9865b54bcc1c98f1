#!/usr/bin/env bash
# Builds what people install, into bin/packages: make.sh [PACKAGE...]
#
#   window-amd64           vungxa-window_VERSION_amd64.deb, an officer's window
#   box-amd64, box-arm64   vungxa_VERSION_ARCH.deb, the office's box as a service
#   server-amd64           vungxa-server_VERSION_amd64.deb, a province's server as a service; also server-arm64
#   windows                VungXa-VERSION.zip to unpack and run, VungXa-VERSION-setup.exe to install
#
# and writes SHA256SUMS of all that lies there. The same commit gives the same bytes:
# every time in a package is the commit's. VERSION and OUT can be set.
set -euo pipefail
umask 022
cd "$(dirname "$0")/../.."
here=deploy/packages
all=(window-amd64 box-amd64 box-arm64 server-amd64 windows)

. tools/scripts/install.sh
. $here/version.sh
OUT=$(realpath -m "${OUT:-bin/packages}")
mkdir -p "$OUT"
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

# node OS ARCH FILE: the node, as every package carries it.
node() {
  GOOS=$1 GOARCH=$2 tools/scripts/program.sh "$3" "$VERSION" -buildvcs=false
}

# licences OS ARCH PROGRAM...: the texts of everybody whose work the programs carry.
licences() {
  [ -x "$stage/licences" ] || go build -o "$stage/licences" ./tools/cmd/licences
  CGO_ENABLED=${CGO_ENABLED:-0} GOOS=$1 GOARCH=$2 GOFLAGS=-tags=desktop,production,webkit2_41 \
    "$stage/licences" "${@:3}"
  printf '==== The page\n\n'
  gzip -dcf desktop/frontend/dist/licences.txt.gz node/ml/models/NOTICE node/base/places/tilemap/NOTICE
  printf '\n==== The font Be Vietnam Pro\n\n'
  cat desktop/frontend/node_modules/@fontsource/be-vietnam-pro/LICENSE
}

# require_licences FOLDER FILE: fails unless the file names every module that the programs in the folder record.
require_licences() {
  local module modules
  modules=$(go version -m "$1" | awk '$1 == "dep" { print $2 }' | sort -u)
  for module in $modules; do
    grep -qF " $module " "$2" || { echo "the package lacks the licence of $module" >&2; return 1; }
  done
}

# scripts KIND FOLDER: what dpkg runs for a service. The kinds differ only in how they tell people to begin.
scripts() {
  install -m 755 $here/service/{postinst,prerm,postrm} "$2"
  sed -i -e "/^@FIRST_STEPS@$/{r $here/$1/first-steps.txt" -e 'd}' "$2/postinst"
}

# deb KIND ARCH FOLDER PROGRAM...: packs a folder, with what KIND/ says of the package.
deb() {
  local kind=$1 arch=$2 tree=$3 name kib
  name=$(sed -n 's/^Package: //p' $here/"$kind"/control)
  install -D -m 644 $here/copyright "$tree/usr/share/doc/$name/copyright"
  licences linux "$arch" "${@:4}" >"$stage/licences.txt"
  require_licences "$tree" "$stage/licences.txt"
  gzip -9n <"$stage/licences.txt" >"$tree/usr/share/doc/$name/licences.txt.gz"
  kib=$(find "$tree" -type f -printf '%s\n' | awk '{ kib += int(($1 + 1023) / 1024) } END { print kib }')
  mkdir "$tree/DEBIAN"
  sed -e "s/\$VERSION/$VERSION/; s/\$ARCH/$arch/; s/\$KIB/$kib/" $here/"$kind"/control >"$tree/DEBIAN/control"
  [ ! -e $here/"$kind"/vungxa.service ] || scripts "$kind" "$tree/DEBIAN"
  [ ! -e $here/"$kind"/prerm ] || install -m 755 $here/"$kind"/prerm "$tree/DEBIAN"
  dpkg-deb --root-owner-group -Zxz --build "$tree" "$OUT/${name}_${VERSION}_$arch.deb" >/dev/null
}

# service KIND ARCH: the box's package or the server's.
service() {
  local tree=$stage/$1-$2
  mkdir -p "$tree/usr/bin"
  node linux "$2" "$tree/usr/bin/vungxa"
  install -D -m 644 node/cmd/vungxa/completion/vungxa.bash "$tree/usr/share/bash-completion/completions/vungxa"
  install -D -m 644 -t "$tree/usr/lib/systemd/system" $here/"$1"/*.service
  [ "$1" != server ] || install -D -m 644 deploy/examples/nginx.conf "$tree/usr/share/vungxa/nginx.conf"
  [ "$1" != server ] || install -m 644 deploy/examples/nginx-public.conf "$tree/usr/share/vungxa/"
  deb "$1" "$2" "$tree" ./node/cmd/vungxa
}

window() {
  local tree=$stage/window share=$stage/window/usr/share
  mkdir -p "$tree/usr/lib/vungxa"
  tools/scripts/desktop.sh "$tree/usr/lib/vungxa"
  install -D -m 644 $here/window/vungxa.desktop "$share/applications/vungxa.desktop"
  install -D -m 644 desktop/frontend/public/mark.svg "$share/icons/hicolor/scalable/apps/vungxa.svg"
  install -D -m 644 desktop/window/icon/icon.png "$share/icons/hicolor/128x128/apps/vungxa.png"
  # Without cgo, the go tool would leave out the modules that only the window's GTK code imports.
  CGO_ENABLED=1 deb window amd64 "$tree" ./node/cmd/vungxa ./desktop/window
}

windows() {
  installed x86_64-w64-mingw32-windres:binutils-mingw-w64-x86-64 makensis:nsis zip
  local tree=$stage/VungXa resources=desktop/window/resources_windows_amd64.syso
  mkdir "$tree"
  # The go tool links what lies beside the source. Nobody else shall find it there.
  trap 'rm -rf "$stage" '$resources EXIT
  x86_64-w64-mingw32-windres --preprocessor=gcc --preprocessor-arg=-E --preprocessor-arg=-xc -I desktop/window/icon -I $here/windows -O coff -i $here/windows/resources.rc -o $resources
  CGO_ENABLED=0 GOOS=windows GOARCH=amd64 tools/scripts/go.sh build -trimpath -buildvcs=false -tags desktop,production -ldflags "-s -w -H windowsgui" -o "$tree/VungXa.exe" ./desktop/window
  rm $resources
  node windows amd64 "$tree/vungxa-node.exe"
  licences windows amd64 ./node/cmd/vungxa ./desktop/window >"$tree/licences.txt"
  require_licences "$tree" "$tree/licences.txt"
  cp LICENSE "$tree/LICENSE.txt"
  find "$tree" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
  rm -f "$OUT/VungXa-$VERSION.zip"
  (cd "$stage" && find VungXa -type f | LC_ALL=C sort | TZ=UTC zip -q -9 -X "$OUT/VungXa-$VERSION.zip" -@)
  makensis -V2 -DFOLDER="$tree" -DVERSION="$VERSION" -DICON="$PWD/desktop/window/icon/icon.ico" -DOUT="$OUT/VungXa-$VERSION-setup.exe" $here/windows/setup.nsi
}

if [ $# = 0 ]; then
  set -- "${all[@]}"
  rm -f "$OUT"/{vungxa,VungXa}* # of earlier versions
fi
for package; do
  echo "Building $package $VERSION..."
  case $package in
    box-* | server-*) service "${package%-*}" "${package#*-}" ;;
    window-amd64) window ;;
    windows) windows ;;
    *) echo "no package is called $package; there are: ${all[*]}" >&2; exit 2 ;;
  esac
done
(cd "$OUT" && find . -maxdepth 1 -type f ! -name SHA256SUMS -printf '%f\n' | LC_ALL=C sort | xargs sha256sum >SHA256SUMS && ls -s --block-size=1000 | tail -n +2)
