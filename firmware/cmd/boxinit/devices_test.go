//go:build linux

package main

import (
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
)

// addDrive describes a drive as the kernel does.
func (b *testBox) addDrive(bus, name, sectors string) {
	dir := filepath.Join(b.root, "devices", bus, name)
	b.write(filepath.Join(dir, "device"), "")
	b.write(filepath.Join(dir, "size"), sectors+"\n")
	check(b.t, os.Symlink(filepath.Join("..", "devices", bus, name), filepath.Join(blockDir, name)))
}

func TestEmptyReadersAndFirmwareAreasAreNoDrives(t *testing.T) {
	b := newBox(t)
	b.addDrive("ata1", "disk", "1000")
	b.addDrive("usb1", "drive", "8")
	b.addDrive("usb2", "reader", "0")
	b.addDrive("mmc0", "mmcblk0boot0", "8")
	equal(t, "the drives", drives(), "[disk drive]")
	equal(t, "the sizes", []int64{bytesOf("disk"), bytesOf("gone")}, "[512000 0]")
	equal(t, "on USB", []bool{onUSB("disk"), onUSB("drive"), onUSB("gone")}, "[false true false]")
}

func TestADriveThatCannotBeMountedLeavesNoFolderForBackupsOrKeys(t *testing.T) {
	b := newBox(t)
	b.mountErr = unix.EINVAL
	equal(t, "the place of an unreadable drive", b.devices.mountStick("drive"), "")
	equal(t, "the drives", sticks(), "[]")
	equal(t, "the place for the key", b.pick(sticks()), "")

	b.mountErr = nil
	b.devices.mountStick("drive")
	equal(t, "the place of a second drive", b.devices.mountStick("another"), mediaDir+"/USB2")
}

func TestAMistypedNumberPicksNoBackup(t *testing.T) {
	b := newBox(t)
	older, newer := filepath.Join(mediaDir, "USB1", "box"), filepath.Join(mediaDir, "USB2", "vungxa-daily", "box")
	b.write(filepath.Join(older, "set.key"), "")
	equal(t, "the only backup", b.pick(foldersWith("set.key")), older)
	b.write(filepath.Join(newer, "set.key"), "")
	for typed, want := range map[string]string{"1": older, " 2 ": newer, "0": "", "3": "", "": "", "x": ""} {
		b.lines <- typed
		equal(t, "the backup for "+typed, b.pick(foldersWith("set.key")), want)
	}
	contains(t, "the screen", b.shown(), "2  USB2/vungxa-daily/box, ")
}

func TestFoundingAsksForTheBodyWithoutADefault(t *testing.T) {
	type answer struct {
		organisation string
		chosen       bool
	}
	b := newBox(t)
	for typed, want := range map[string]answer{
		"1": {"", true}, "2": {"party", true}, " 3 ": {"front", true}, "": {}, "4": {},
	} {
		b.lines <- typed
		if organisation, chosen := b.askOrganisation(); (answer{organisation, chosen}) != want {
			t.Errorf("%q chose %q, %v; want %+v", typed, organisation, chosen, want)
		}
	}
}

func TestAFileSystemCheckFailsOnlyIfErrorsAreLeft(t *testing.T) {
	check(t, mended(tool("", "sh", "-c", "exit 1")))
	contains(t, "the error", mended(tool("", "sh", "-c", "echo bad block; exit 4")), "exit status 4: bad block")
	contains(t, "the error", mended(tool("", filepath.Join(t.TempDir(), "e2fsck"))), "no such file")
}

func TestStepsStopAtTheFirstFailure(t *testing.T) {
	done := 0
	step := func() error { done++; return nil }
	equal(t, "the error", steps(step, func() error { return unix.ENOSPC }, step), unix.ENOSPC)
	equal(t, "the steps done", done, 1)
}

func TestTheInstallerSaysWhatErasingADiskWouldLose(t *testing.T) {
	for shown, target := range map[string]disk.Target{
		"too small":                    {Bytes: disk.MinBytes - 1, Blank: true},
		"blank":                        {Bytes: disk.MinBytes, Blank: true},
		"HOLDS DATA":                   {Bytes: disk.MinBytes},
		"may hold an office's records": {Bytes: disk.MinBytes, Office: true},
	} {
		b := newBox(t)
		b.list([]disk.Target{target})
		contains(t, "the screen", b.shown(), shown)
	}
	b := newBox(t)
	b.list(nil)
	contains(t, "the screen", b.shown(), "No disk is found")
}
