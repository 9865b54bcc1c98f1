//go:build linux

package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
)

// settling is how long no new disk must appear before the list of disks counts as complete.
const settling = 5 * time.Second

// install copies the USB drive's system to an internal disk, and reboots once the drive is removed.
func (b *box) install(stick table) error {
	target := b.choose(stick.name)
	b.say("Đang cài vào ổ %s. Đừng tắt máy…", "Installing on the disk %s. Don't turn the machine off…", target.Name)
	if err := b.installOn(target.Name); err != nil {
		return err
	}
	b.say("Đã cài xong. Hãy rút USB ra: hộp sẽ tự khởi động lại.", "Installed. Take the USB drive out: the box will start again by itself.")
	for changed := b.devices.next(); slices.Contains(drives(), stick.name); changed = b.devices.next() {
		<-changed
	}
	b.down(unix.LINUX_REBOOT_CMD_RESTART)
	return nil
}

// choose returns the disk to install on: the only one if it is blank, or else the one that the user agrees to erase.
func (b *box) choose(stick string) disk.Target {
	for {
		for quiet := false; !quiet; {
			select {
			case <-b.devices.next():
			case <-time.After(settling):
				quiet = true
			}
		}
		all := targets(stick)
		if only, may := disk.Unasked(all); may {
			return only
		}
		b.list(all)
		answer := strings.Fields(strings.ToLower(b.ask(
			"Chưa ghi gì cả. Muốn giữ nguyên máy này: rút USB ra và tắt máy.\nMuốn XÓA HẾT một ổ để cài Vùng Xa: gõ XOA và tên ổ, rồi Enter. (English: e)",
			"Nothing has been written. To leave this machine as it is, take the USB drive out and turn it off.\nTo ERASE a whole disk and install Vùng Xa, type ERASE and the disk's name, then Enter.")))
		for _, t := range all {
			if t.Bytes >= disk.MinBytes && (slices.Equal(answer, []string{"xoa", t.Name}) || slices.Equal(answer, []string{"erase", t.Name})) {
				return t
			}
		}
		if slices.Equal(answer, []string{"e"}) {
			b.switchLanguage()
		}
	}
}

func (b *box) list(all []disk.Target) {
	if len(all) == 0 {
		b.say("\nKhông thấy ổ đĩa nào trong máy. Trong BIOS, hãy đặt ổ đĩa ở chế độ AHCI.", "\nNo disk is found inside this machine. In its BIOS, set the disk to AHCI.")
		return
	}
	b.say("\nCác ổ đĩa trong máy:", "\nThe disks inside this machine:")
	for _, t := range all {
		holds := b.text("CÓ DỮ LIỆU", "HOLDS DATA")
		switch {
		case t.Bytes < disk.MinBytes:
			holds = b.text("quá nhỏ", "too small")
		case t.Office:
			holds = b.text("ĐÃ CÀI VÙNG XA, có thể có hồ sơ của văn phòng", "HAS VÙNG XA, and may hold an office's records")
		case t.Blank:
			holds = b.text("trống", "blank")
		}
		fmt.Fprintf(b, "  %-8s %5d GB  %s  %s\n", t.Name, t.Bytes/1e9, t.Model, holds)
	}
}

func targets(stick string) (all []disk.Target) {
	for _, name := range drives() {
		if name == stick || onUSB(name) {
			continue
		}
		model := cmp.Or(sysfs(blockDir, name, "device/model"), sysfs(blockDir, name, "device/name"))
		t := disk.Target{Name: name, Bytes: bytesOf(name), Model: model}
		_, t.Office = tableOf(name).partition(disk.DataPartition)
		if f, err := os.Open("/dev/" + name); err == nil {
			t.Blank = disk.Blank(f, t.Bytes)
			f.Close()
		}
		all = append(all, t)
	}
	return all
}

// installOn partitions a drive and installs the system on it. It writes the boot loader last, so that a half-installed
// disk doesn't boot and the installer runs again.
func (b *box) installOn(drive string) error {
	if err := tool(disk.Layout, "sfdisk", "--wipe", "always", "--wipe-partitions", "always", "/dev/"+drive); err != nil {
		return err
	}
	made := tableOf(drive)
	system, _ := made.partition(disk.SystemPartition)
	data, _ := made.partition(disk.DataPartition)
	const place = "/run/new"
	first := disk.Slots(place + "/EFI/Linux")
	carry := func(file string) func() error {
		return func() error {
			to := filepath.Join(place, file)
			return errors.Join(os.MkdirAll(filepath.Dir(to), 0o755), disk.Copy(to, filepath.Join(bootDir, file)))
		}
	}
	return steps(
		func() error {
			return tool("", "mke2fs", "-q", "-F", "-t", "ext4", "-m", "1", "-L", disk.DataPartition, data)
		},
		func() error { return tool("", "mkfs.fat", "-F", "32", "-n", "VUNGXA", system) },
		func() error { return os.Mkdir(place, 0o700) },
		func() error { return mount(system, place, "vfat", unix.MS_DIRSYNC, "") },
		func() error { return os.MkdirAll(string(first), 0o755) },
		func() error { return first.First(slots.Path(b.running)) },
		carry("LICENCES.TXT"), carry("loader/loader.conf"), carry("EFI/BOOT/BOOTX64.EFI"),
		func() error { return unix.Unmount(place, 0) },
	)
}

// steps runs functions in order, and stops at the first error.
func steps(all ...func() error) error {
	for _, step := range all {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
