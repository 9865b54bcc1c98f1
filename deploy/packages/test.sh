#!/usr/bin/env bash
# Tests the Debian packages: test.sh [window] [box] [server]. It needs root, and Debian's packages.
#
# Each is installed in a fresh Debian (or Ubuntu, as this machine is). The window only has to start. The systems of the
# box and the server boot with their own systemd and no network, and run the test-inside.sh of their package.
set -euo pipefail
cd "$(dirname "$0")/../.."
[ "$(id -u)" = 0 ] || { echo "run it as root: it boots a system in a folder" >&2; exit 1; }
. tools/scripts/install.sh
installed mmdebstrap systemd-nspawn:systemd-container

export DPKG_DEB_COMPRESSOR_LEVEL=0 # Nobody downloads these, and full compression takes a minute for each.
dir=$(mktemp -d)
trap 'rm -rf --one-file-system "$dir"' EXIT
# The file sets VERSION too, so it is read apart.
read -r VERSION_CODENAME PRETTY_NAME < <(. /etc/os-release && echo "$VERSION_CODENAME $PRETTY_NAME")
shopt -s nullglob
sources=(/etc/apt/source[s].list /etc/apt/sources.list.d/*.{list,sources})

window() {
  echo "Installing the window in a fresh $PRETTY_NAME..."
  OUT=$dir/window deploy/packages/make.sh window-amd64
  mmdebstrap --quiet --variant=minbase --customize-hook="copy-in $(echo "$dir"/window/*.deb) /srv" \
    --customize-hook='chroot "$1" sh -c "apt-get install -qq -y --no-install-recommends /srv/*.deb"' \
    --customize-hook='chroot "$1" /usr/lib/vungxa/vungxa-window -help 2>&1 | grep -q browser' \
    "$VERSION_CODENAME" /dev/null "${sources[@]}" >"$dir/installed" 2>&1 || { tail "$dir/installed"; exit 1; }
  echo "ok: the window is installed with what it needs, and starts"
}

# service KIND PACKAGES: boots a system with those packages. It has the box's package as an old version in
# /test/before, and the package of KIND in /test/after.
service() {
  local tree=$dir/$1
  echo "Making a fresh $PRETTY_NAME for the $1..."
  mmdebstrap --quiet --variant=minbase --include="$2" "$VERSION_CODENAME" "$tree" "${sources[@]}"
  mkdir "$tree/test"
  [ -d "$dir/before" ] || VERSION=0.0.0-1 OUT=$dir/before deploy/packages/make.sh box-amd64
  cp -r "$dir/before" "$tree/test/"
  OUT=$tree/test/after deploy/packages/make.sh "$1-amd64"
  install -m 755 "deploy/packages/$1/test-inside.sh" "$tree/test/"
  cat >"$tree/etc/systemd/system/test.service" <<'UNIT'
[Unit]
Requires=basic.target
After=basic.target
[Service]
Type=oneshot
Environment=LANG=C.UTF-8
ExecStart=/test/test-inside.sh
StandardOutput=append:/test/says
StandardError=append:/test/says
ExecStopPost=systemctl poweroff --force --no-block
UNIT
  echo "Starting the $1..."
  timeout 300 systemd-nspawn --quiet --directory="$tree" --register=no --keep-unit --private-network \
    --boot systemd.unit=test.service </dev/null >"$dir/boot" 2>&1 || tail "$dir/boot"
  cat "$tree/test/says"
  grep -qx 'all held' "$tree/test/says"
}

[ $# != 0 ] || set -- window box server
for kind; do
  case $kind in
    window) window ;;
    box) service box systemd,adduser ;;
    server) service server systemd,adduser,nginx,curl,openssl,jq,postgresql ;;
    *) echo "there is no test of $kind; there are: window box server" >&2; exit 2 ;;
  esac
done
