//go:build linux

package main

import (
	"bytes"
	"debug/pe"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
)

// image returns the smallest file that passes as a system of a version.
func image(t *testing.T, version string) string {
	file := bytes.NewBufferString("MZ" + strings.Repeat("\x00", 58) + "\x40\x00\x00\x00PE\x00\x00")
	headers := []any{
		pe.FileHeader{Machine: pe.IMAGE_FILE_MACHINE_AMD64, NumberOfSections: 4, SizeOfOptionalHeader: 240},
		pe.OptionalHeader64{Magic: 0x20b, Subsystem: pe.IMAGE_SUBSYSTEM_EFI_APPLICATION, NumberOfRvaAndSizes: 16},
	}
	for _, name := range []string{".osrel", ".cmdline", ".linux", ".initrd"} {
		section := pe.SectionHeader32{SizeOfRawData: 64, PointerToRawData: 512}
		copy(section.Name[:], name)
		headers = append(headers, section)
	}
	for _, header := range headers {
		check(t, binary.Write(file, binary.LittleEndian, header))
	}
	return file.String() + strings.Repeat("\x00", 512-file.Len()) + fmt.Sprintf("%-64s", "VUNGXA_VERSION="+version+"\n")
}

// startFrom fills the slots with these names. The first one is running.
func (b *testBox) startFrom(names string) {
	for name := range strings.FieldsSeq(names) {
		b.write(filepath.Join(string(slots), name), image(b.t, "of "+name))
	}
	b.running, _ = disk.ParseSlot(strings.Fields(names)[0])
}

func (b *testBox) wantSlots(want string) {
	b.t.Helper()
	var names []string
	for _, file := range glob(string(slots) + "/*") {
		names = append(names, filepath.Base(file))
	}
	equal(b.t, "the slots", strings.Join(names, " "), want)
	equal(b.t, "the slots are left writable", b.writable, false)
}

// order leaves an order of the node, in which RELEASE stands for a file with the given content.
func (b *testBox) order(order, release string) {
	file := filepath.Join(b.root, "release")
	if release != "" {
		b.write(file, release)
	}
	b.write(filepath.Join(officeDir, "programs", "slot.json"), strings.ReplaceAll(order, "RELEASE", file))
}

const install = `{"do":"install","file":"RELEASE","version":"2.0.0"}`

func TestEveryOrderLeavesASystemThatIsKnownToWork(t *testing.T) {
	const settled, trial = "0002.efi 0001.efi", "0002+2-1.efi 0001.efi"
	const unchanged, back = "0001.efi 0002.efi", `{"do":"back"}`
	good, release := `{"do":"good","version":"`+version+`"}`, image(t, "2.0.0")
	for _, c := range []struct {
		name, before, order, release string
		restart                      bool
		after, shown, fault          string
	}{
		{"an update", settled, install, release, true, "0002.efi 0003+3-0.efi", "Writing", "start"},
		{"an update on trial", trial, install, release, true, "0002.efi 0003+3-0.efi", "works, and stays", "start"},
		{"a truncated release", settled, install, release[:520], false, unchanged, "ends within", "disk "},
		{"a missing release", settled, install, "", false, unchanged, "no such file", "no such file"},
		{"another version", settled, install, image(t, "1.9.0"), false, unchanged, "calls itself 1.9.0", "disk "},
		{"a truncated order", settled, install[:20], release, false, unchanged, "That failed", ""},
		{"an unknown order", settled, `{"do":"later"}`, "", false, unchanged, "", ""},
		{"a passed trial", trial, good, "", false, unchanged, "works, and stays", ""},
		{"another version's trial", trial, `{"do":"good","version":"0.1"}`, "", false, "0001.efi 0002+2-1.efi", "", ""},
		{"no trial", settled, good, "", false, unchanged, "", ""},
		{"a failed trial", trial, back, "", true, "0001.efi 0002+0-3.efi", "returns to the former", ""},
		{"a missing former slot", "0002.efi", back, "", false, "0002.efi", "no former system", ""},
		{"a failed slot", "0002.efi 0003+0-3.efi", back, "", false, "0002.efi 0003+0-3.efi", "no former system", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := newBox(t)
			b.startFrom(c.before)
			check(t, b.link())
			b.order(c.order, c.release)
			equal(t, "the box restarts", b.obey(true), c.restart)
			equal(t, "the box restarts for the same order again", b.obey(true), false)
			b.wantSlots(c.after)
			contains(t, "the screen", b.shown(), c.shown)
			contains(t, "the fault for the province", sysfs(faultFile), c.fault)
			running, err := disk.VersionOf(runningImage)
			check(t, err)
			equal(t, "the running image", running, "of "+strings.Fields(c.before)[0])
		})
	}
}

func TestAnUpdateThatAPowerCutInterruptedIsNotInstalledAtTheStart(t *testing.T) {
	b := newBox(t)
	b.startFrom("0002.efi 0001.efi")
	b.order(install, image(t, "2.0.0"))
	equal(t, "the box restarts", b.obey(false), false)
	b.wantSlots("0001.efi 0002.efi")

	b.write(filepath.Join(string(slots), "NEXT.TMP"), "half a system")
	b.write(filepath.Join(bootDir, "FSCK0000.REC"), "what the file system check has recovered")
	b.order(install, image(t, "2.0.0"))
	equal(t, "the box restarts", b.obey(true), true)
	b.wantSlots("0002.efi 0003+3-0.efi")
	equal(t, "the recovered files", glob(bootDir+"/*.REC"), "[]")
}

func TestSlotsThatCannotBeWrittenAreReportedAndUnchanged(t *testing.T) {
	b := newBox(t)
	b.startFrom("0002.efi 0001.efi")
	b.mountErr = errors.Join(unix.EIO, errors.New("a second line"))
	b.order(install, image(t, "2.0.0"))
	equal(t, "the box restarts", b.obey(true), false)
	b.wantSlots("0001.efi 0002.efi")
	equal(t, "the fault for the province", sysfs(faultFile), "disk open the slots: input/output error")
}

func TestAHangIsTheFaultOnlyOfASystemOnTrial(t *testing.T) {
	for names, fault := range map[string]string{"0002.efi": "", "0002+2-1.efi": "silent"} {
		b := newBox(t)
		b.startFrom(names)
		b.hangs()
		equal(t, "the fault of "+names, sysfs(faultFile), fault)
	}
}

func TestTheStatusNamesAFailedOrMissingSlot(t *testing.T) {
	for names, shown := range map[string]string{
		"0002.efi 0003+0-3.efi": "Version of 0003+0-3.efi was given up",
		"0002.efi 0003+3-0.efi": "",
		"0002.efi 0001.efi":     "",
		"0001.efi":              "has no slot 2",
	} {
		b := newBox(t)
		b.startFrom(names)
		b.running = disk.Slot{Number: 2}
		b.tellOther()
		contains(t, names, b.shown(), shown)
	}
}

func TestAStartFromAnUnknownSlotOrDiskNamesTheCause(t *testing.T) {
	for entry, cause := range map[string]string{
		"":           `started from "", which is no slot`,
		"debian.efi": `started from "debian.efi", which is no slot`,
		"0002.efi":   "no driver for the disk",
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBox(t)
			if entry != "" {
				b.write(filepath.Join(efiVariables, "LoaderEntrySelected-4a67b082-0a4c-41cf-b6c7-440b29bb8c4f"),
					"\x06\x00\x00\x00"+strings.Join(strings.Split(entry, ""), "\x00")+"\x00\x00\x00")
			}
			_, err := b.mountSystem()
			contains(t, "the error", err, cause)
		})
	}
}
