#!/usr/bin/env bash
# Builds three releases of the box, two of them faulty, and lives through them under qemu, in a network
# that leads nowhere else. STEPS=REGEXP repeats some steps on what the last run has left in bin/image/test.
set -euo pipefail
cd "$(dirname "$0")/../.."
export PATH="$PATH:/usr/sbin:/sbin"
. tools/scripts/install.sh
out=$PWD/bin/image/test

missing() {
  printf '\n*** THE IMAGE WAS NOT TESTED: %s\n\n' "$1" >&2
  exit 3
}
installed qemu-system-x86_64:qemu-system-x86 unshare:util-linux debugfs:e2fsprogs swtpm || missing "qemu or swtpm is missing"
[ -e /usr/share/OVMF/OVMF_CODE_4M.fd ] || packages ovmf || missing "the UEFI firmware for qemu is missing"
unshare -rn true || missing "this user can't have a network namespace (unshare -rn)"

# Some virtual machines offer a /dev/kvm that can't run the firmware. Qemu then prints an error and waits for ever.
kvm_works() {
  [ -w /dev/kvm ] || return 1
  local said status=0
  said=$(timeout 10 qemu-system-x86_64 -machine q35 -accel kvm -nodefaults -display none \
    -drive if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd \
    -drive if=pflash,format=raw,snapshot=on,file=/usr/share/OVMF/OVMF_VARS_4M.fd 2>&1) || status=$?
  [ $status = 124 ] && [[ $said != *KVM* ]]
}
accelerator=kvm
if ! kvm_works; then
  accelerator=tcg
  echo "*** KVM is missing or doesn't work: the processor is emulated, and each of 23 starts takes a minute or more."
fi

if [ -z "${STEPS:-}" ]; then
  rm -rf "$out" && mkdir -p "$out"
  tools/scripts/program.sh "$out/vungxa" 1.0.0
  cat >"$out/broken" <<'NODE'
#!/bin/sh
[ ! -e /data/office/tried ] || exec /bin/busybox sleep 9999
: >/data/office/tried
exit 7
NODE
  cat >"$out/crashes.txt" <<'GO'
package main

import ("os"; "path/filepath"; "time")

func init() {
	began := time.Now()
	go func() {
		for range time.Tick(time.Second) {
			open, err := os.Stat("/data/office/control.json")
			found, _ := filepath.Glob("/media/*/CRASH*")
			if err == nil && open.ModTime().After(began) && found != nil && os.Remove(found[0]) == nil {
				panic("a stick has asked for it")
			}
		}
	}()
}
GO
  printf '{"Replace": {"node/cmd/vungxa/crashes.go": "%s"}}' "$out/crashes.txt" >"$out/overlay.json"
  tools/scripts/program.sh "$out/crashes" 1.1.0 -overlay "$out/overlay.json"
  VERSION=1.0.0 OUT=$out/1.0.0 PROGRAM=$out/vungxa firmware/disk/make.sh
  VERSION=1.1.0 OUT=$out/1.1.0 STICK=no PROGRAM=$out/crashes firmware/disk/make.sh
  VERSION=1.2.0 OUT=$out/1.2.0 STICK=no PROGRAM=$out/broken CMDLINE=VUNGXA_PATIENCE=45s firmware/disk/make.sh
  cp bin/image/debian/bin/busybox "$out/"
fi
go test -tags ondemand -vet=off -c -o "$out/test" ./firmware/disk
unshare -rn sh -c '"$0/busybox" ip link set lo up && exec "$0/test" -test.v -test.run "Qemu/$1" -qemu "$0" -accel "$2"' \
  "$out" "${STEPS:-}" "$accelerator"
cat <<'SAYS'

*** NOT TRIED: any real board, disk, network card, TPM or watchdog; Secure Boot; a disk that loses what it has acknowledged.
SAYS
