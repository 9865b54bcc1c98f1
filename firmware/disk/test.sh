#!/usr/bin/env bash
# Builds three releases of the box, the last one broken, and lives through them under qemu, in a network
# that leads nowhere else. STEPS=REGEXP repeats some steps on what the last run has left in bin/image/test.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH="$PATH:/usr/sbin:/sbin"
. deploy/workshop/install.sh
out=$PWD/bin/image/test

missing() {
  printf '\n*** THE IMAGE WAS NOT TESTED: %s\n\n' "$1" >&2
  exit 3
}
installed qemu-system-x86_64:qemu-system-x86 unshare:util-linux || missing "qemu is missing"
[ -e /usr/share/OVMF/OVMF_CODE_4M.fd ] || packages ovmf || missing "the UEFI firmware for qemu is missing"
unshare -rn true || missing "this user can't have a network namespace (unshare -rn)"
[ -w /dev/kvm ] || echo "*** No /dev/kvm: the processor is emulated, and each of 12 starts takes a minute or more."

if [ -z "${STEPS:-}" ]; then
  rm -rf "$out" && mkdir -p "$out"
  CGO_ENABLED=0 go build -trimpath -ldflags "-s -w -X main.version=1.0.0" -o "$out/vungxa" ./node/cmd/vungxa
  cat >"$out/broken" <<'NODE'
#!/bin/sh
case $(/bin/busybox readlink "$VUNGXA_SLOT") in *+0-3.efi) exit 1 ;; esac
exec /bin/busybox sleep 9999
NODE
  VERSION=1.0.0 OUT=$out/1.0.0 PROGRAM=$out/vungxa firmware/disk/make.sh
  VERSION=1.1.0 OUT=$out/1.1.0 STICK=no firmware/disk/make.sh
  VERSION=1.2.0 OUT=$out/1.2.0 STICK=no PROGRAM=$out/broken CMDLINE=VUNGXA_PATIENCE=45s firmware/disk/make.sh
  cp bin/image/debian/bin/busybox "$out/"
fi
go test -vet=off -c -o "$out/test" ./firmware/disk
unshare -rn sh -c '"$0/busybox" ip link set lo up && exec "$0/test" -test.v -test.run "Qemu/$1" -qemu "$0"' "$out" "${STEPS:-}"
cat <<'SAYS'

*** NOT TRIED: any real board, disk, network card or watchdog; Secure Boot; a disk that loses what it has acknowledged.
SAYS
