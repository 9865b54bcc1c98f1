package disk

import (
	"bytes"
	"debug/pe"
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// system is as much of one as VersionOf reads.
func system(version string) []byte {
	names := []string{".osrel", ".cmdline", ".linux", ".initrd"}
	file := bytes.NewBuffer(append(append([]byte("MZ"), make([]byte, 58)...), 64, 0, 0, 0, 'P', 'E', 0, 0))
	parts := []any{
		pe.FileHeader{Machine: pe.IMAGE_FILE_MACHINE_AMD64, NumberOfSections: 4, SizeOfOptionalHeader: 240},
		pe.OptionalHeader64{Magic: 0x20b, Subsystem: pe.IMAGE_SUBSYSTEM_EFI_APPLICATION, NumberOfRvaAndSizes: 16},
	}
	for i, name := range names {
		h := pe.SectionHeader32{SizeOfRawData: 512, PointerToRawData: uint32(512 * (i + 1))}
		copy(h.Name[:], name)
		parts = append(parts, h)
	}
	for _, p := range parts {
		_ = binary.Write(file, binary.LittleEndian, p)
	}
	whole := append(file.Bytes(), make([]byte, 5*512-file.Len())...)
	copy(whole[512:], "ID=vungxa\nVUNGXA_VERSION="+version+"\n")
	return whole
}

// Whatever is asked, a slot that has proved itself stays, and there are never more than two.
func TestSlots(t *testing.T) {
	put := func(content []byte) func(Slots, Slot) error {
		return func(d Slots, s Slot) error {
			file := filepath.Join(t.TempDir(), "next")
			if err := os.WriteFile(file, content, 0o600); err != nil {
				t.Fatal(err)
			}
			return d.Put(s, file, "1.1.0")
		}
	}
	bless := func(d Slots, s Slot) error { _, err := d.Bless(s); return err }
	giveUp := func(d Slots, s Slot) error { _, err := d.GiveUp(s); return err }
	good := system("1.1.0")
	for _, c := range []struct {
		name, before string // the first runs
		do           func(Slots, Slot) error
		after, fails string
	}{
		{"the first update", "0001.efi", put(good), "0001.efi 0002+3-0.efi", ""},
		{"in the former one's place", "0002.efi 0001.efi", put(good), "0002.efi 0003+3-0.efi", ""},
		{"after a failure and a power cut", "0002.efi 0003+0-3.efi NEXT.TMP", put(good), "0002.efi 0003+3-0.efi", ""},
		{"on trial", "0002+2-1.efi 0001.efi", put(good), "0001.efi 0002+2-1.efi", "on trial"},
		{"cut short", "0002.efi 0001.efi", put(good[:len(good)-1]), "0001.efi 0002.efi", "ends within"},
		{"a program", "0002.efi 0001.efi", put([]byte("\x7fELF")), "0001.efi 0002.efi", "not a whole system"},
		{"another version", "0002.efi 0001.efi", put(system("1.0.9")), "0001.efi 0002.efi", "calls itself 1.0.9"},
		{"proved by its last try", "0002+0-3.efi 0001.efi", bless, "0001.efi 0002.efi", ""},
		{"failed", "0002+2-1.efi 0001.efi", giveUp, "0001.efi 0002+0-3.efi", ""},
		{"taken back", "0002.efi 0001.efi", giveUp, "0001.efi 0002+0-3.efi", ""},
		{"nothing to go back to", "0002.efi 0003+0-3.efi", giveUp, "0002.efi 0003+0-3.efi", "no former system"},
	} {
		d := Slots(t.TempDir())
		for name := range strings.FieldsSeq(c.before) {
			if err := os.WriteFile(filepath.Join(string(d), name), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		running, _ := ParseSlot(strings.Fields(c.before)[0])
		if err := c.do(d, running); (err == nil) != (c.fails == "") || err != nil && !strings.Contains(err.Error(), c.fails) {
			t.Errorf("%s: %v; want %q", c.name, err, c.fails)
		}
		files, _ := os.ReadDir(string(d))
		var after []string
		for _, f := range files {
			after = append(after, f.Name())
		}
		if strings.Join(after, " ") != c.after {
			t.Errorf("%s: %v; want %s", c.name, after, c.after)
		}
	}
}

func TestOnlyALoneBlankDiskIsTakenUnasked(t *testing.T) {
	const size = 20 << 20
	for _, mark := range []int{-1, 510, 1 << 20, size - 1} {
		content := make([]byte, size)
		if mark >= 0 {
			content[mark] = 1
		}
		if Blank(bytes.NewReader(content), size) != (mark < 0) {
			t.Errorf("a byte at %d is misjudged", mark)
		}
	}
	if Blank(bytes.NewReader(make([]byte, size/2)), size) {
		t.Error("what can't be read counts as blank")
	}
	blank := Target{Bytes: MinBytes, Blank: true}
	for i, all := range [][]Target{{blank}, {}, {{Bytes: MinBytes}}, {blank, {Bytes: MinBytes}}, {blank, blank}, {{Bytes: 1 << 30, Blank: true}}} {
		if _, may := Unasked(all); may != (i == 0) {
			t.Errorf("%+v: %v", all, may)
		}
	}
}
