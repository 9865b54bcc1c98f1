#!/usr/bin/env bash
# Builds the box's system, and the stick that installs it, into OUT (bin/image). Debian's packages
# are unpacked, never installed; nothing here needs root, a loop device or a mount.
#
#   VERSION   what it calls itself
#   PROGRAM   the node to put in; without it, one is built
#   CMDLINE   more words for the kernel and boxinit
#   STICK=no  the system alone
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH="$PATH:/usr/sbin:/sbin" LC_ALL=C TZ=UTC
. tools/scripts/install.sh
. deploy/packages/version.sh
out=$(realpath -m "${OUT:-bin/image}")
debian=$PWD/bin/image/debian

missing() {
  printf '\n*** NO IMAGE WAS BUILT: %s\n\n' "$1" >&2
  exit 3
}
[ "$(dpkg --print-architecture 2>/dev/null)" = amd64 ] || missing "it is made of Debian's packages, on Debian 12 for amd64"
installed objcopy:binutils cpio depmod:kmod sfdisk:fdisk mkfs.vfat:dosfstools mcopy:mtools || missing "tools are missing, see above"

# unpack fetches the packages once. Remove bin/image/debian to get Debian's latest.
unpack() {
  [ ! -e "$debian/packages.txt" ] || return 0
  local kernel deb
  kernel=$(apt-cache depends linux-image-amd64 | awk '/Depends: linux-image/ { print $2 }') || true
  [ -n "$kernel" ] || missing "apt knows no linux-image-amd64: run apt-get update"
  rm -rf "$debian" && mkdir -p "$debian/debs"
  echo "Fetching $kernel and Debian's tools..."
  (cd "$debian/debs" && apt-get download -qq -o APT::Sandbox::User="$(id -un)" "$kernel" systemd-boot-efi busybox-static console-setup-linux \
    e2fsprogs dosfstools fdisk libc6 libext2fs2 libcom-err2 libblkid1 libuuid1 libfdisk1 libsmartcols1 libtinfo6 libreadline8) || missing "apt couldn't fetch the packages"
  for deb in "$debian"/debs/*.deb; do dpkg-deb -x "$deb" "$debian"; done
  depmod -b "$debian" "$(ls "$debian/lib/modules")"
  for deb in "$debian"/debs/*.deb; do dpkg-deb -W --showformat '${Package} ${Version}, source: ${source:Package} ${source:Version}\n' "$deb"; done >"$debian/packages.new"
  mv "$debian/packages.new" "$debian/packages.txt"
}

# carry FILE PLACE puts a program or library into the system, with the libraries that it needs.
carry() {
  local library
  [ ! -e "$root/$2" ] || return 0
  install -D "$1" "$root/$2"
  for library in $(objdump -p "$1" | awk '$1 == "NEEDED" { print $2 }'); do
    carry "$(find "$debian"/{,usr/}lib/x86_64-linux-gnu -name "$library" -print -quit)" "lib/x86_64-linux-gnu/$library"
  done
}

tools() {
  local tool
  mkdir -p "$root"/{bin,sbin,lib64,dev,proc,sys,run,boot,data,media,tmp}
  cp -r firmware/disk/root/. "$root"
  for tool in mke2fs e2fsck mkfs.fat fsck.fat sfdisk; do carry "$debian/sbin/$tool" "sbin/$tool"; done
  ln -s ../lib/x86_64-linux-gnu/ld-linux-x86-64.so.2 "$root/lib64/"
  cp "$debian/etc/mke2fs.conf" "$root/etc/"
  cp "$debian/bin/busybox" "$root/bin/"
  for tool in modprobe sh ip udhcpc acpid hwclock loadfont cat grep; do ln -s ../bin/busybox "$root/sbin/$tool"; done
  ln -s busybox "$root/bin/sh"
  ln -s ../run/resolv.conf "$root/etc/resolv.conf"
  zcat "$debian/usr/share/consolefonts/Vietnamese-Fixed18.psf.gz" >"$root/etc/font.psf" # Terminus lacks most of the letters
}

modules() {
  local release
  release=$(ls "$debian/lib/modules")
  # shellcheck disable=SC2046 # a word a module
  modprobe -C /dev/null -d "$debian" -S "$release" --show-depends -a $(grep -v '^#' firmware/disk/modules.txt) |
    awk '$1 == "insmod" { print $2 }' | sort -u | while read -r module; do install -D -m 644 "$module" "$root/${module#"$debian"}"; done
  cp "$debian/lib/modules/$release"/modules.{order,builtin,builtin.modinfo} "$root/lib/modules/$release/"
  depmod -b "$root" "$release"
  rm "$root/lib/modules/$release"/modules.{*.bin,symbols,order,builtin.modinfo}
}

programs() {
  local build=(env CGO_ENABLED=0 GOOS=linux GOARCH=amd64 go build -trimpath -buildvcs=false -ldflags "-s -w -X main.version=$VERSION")
  "${build[@]}" -o "$root/init" ./firmware/cmd/boxinit
  if [ -n "${PROGRAM:-}" ]; then
    install "$PROGRAM" "$root/bin/vungxa"
  else
    GOOS=linux GOARCH=amd64 tools/scripts/program.sh "$root/bin/vungxa" "$VERSION" -buildvcs=false
  fi
}

# system makes one file of it all. The initramfs isn't compressed: deltas between two would be large.
system() {
  local stub=$debian/usr/lib/systemd/boot/efi/linuxx64.efi.stub
  chmod -R u+w,go=u-w "$root"
  find "$root" -exec touch -h -d @0 {} +
  (cd "$root" && find . | sort | cpio -o -H newc -R 0:0 --reproducible --quiet) >"$work/initrd"
  # The boot loader would sort by VERSION_ID. It stays 1, so that the slots' numbers decide.
  printf 'ID=vungxa\nPRETTY_NAME="Vung Xa"\nVERSION_ID=1\nVUNGXA_VERSION=%s\n' "$VERSION" >"$work/osrel"
  printf 'console=ttyS0,115200 console=tty0 loglevel=2 panic=5 oops=panic %s' "${CMDLINE:-}" >"$work/cmdline"
  objcopy --add-section .osrel="$work/osrel" --change-section-vma .osrel=0x20000 \
    --add-section .cmdline="$work/cmdline" --change-section-vma .cmdline=0x30000 \
    --add-section .linux="$(echo "$debian"/boot/vmlinuz-*)" --change-section-vma .linux=0x40000 \
    --add-section .initrd="$work/initrd" --change-section-vma .initrd=0x1000000 "$stub" "$out/vungxa-box-amd64.efi"
}

# licences are those of everybody whose work the stick carries.
licences() {
  CGO_ENABLED=0 GOOS=linux GOARCH=amd64 go run ./tools/cmd/licences ./node/cmd/vungxa ./firmware/cmd/boxinit
  gzip -dcf desktop/frontend/dist/licences.txt.gz node/ml/models/NOTICE node/base/places/tilemap/NOTICE
  printf '\nFrom Debian, unchanged; "apt-get source NAME=VERSION" gives their sources:\n\n'
  cat "$debian/packages.txt"
  find "$debian/usr/share/doc" -name copyright | sort | xargs cat /usr/share/common-licenses/{GPL-2,GPL-3,LGPL-2.1}
}

stick() {
  local image=$out/vungxa-box-amd64.img esp=$work/esp mib
  install -D "$debian/usr/lib/systemd/boot/efi/systemd-bootx64.efi" "$esp/EFI/BOOT/BOOTX64.EFI"
  install -D "$out/vungxa-box-amd64.efi" "$esp/EFI/Linux/0001.efi"
  printf 'timeout 0\neditor no\nauto-entries no\n' | install -D /dev/stdin "$esp/loader/loader.conf"
  licences >"$esp/LICENCES.TXT"
  find "$esp" -exec touch -d "@$SOURCE_DATE_EPOCH" {} +
  mib=$(($(du -sm --apparent-size "$esp" | cut -f1) + 8))
  rm -f "$image" && truncate -s $((mib + 2))M "$image"
  sfdisk -q "$image" <<LAYOUT
label: gpt
label-id: 76756e67-7861-4000-8000-000000000001
start=1MiB, size=${mib}MiB, type=uefi, name=vungxa-system, uuid=76756e67-7861-4000-8000-000000000002
LAYOUT
  mkfs.vfat --invariant -F 32 -s 1 -n VUNGXA --offset 2048 "$image" $((mib * 1024)) >/dev/null 2>"$work/said" || { cat "$work/said" >&2 && false; }
  mcopy -s -m -i "$image@@1M" "$esp"/* ::
  (cd "$out" && sha256sum vungxa-box-amd64.{efi,img} >SHA256SUMS)
}

mkdir -p "$out"
work=$(mktemp -d)
root=$work/root
trap 'rm -rf "$work"' EXIT
unpack
tools
modules
programs
system
[ "${STICK:-}" = no ] || stick
du -m --apparent-size "$out"/vungxa-box-amd64.* | awk '{ print $2 ", " $1 " MiB" }'
