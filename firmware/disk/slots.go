// Package disk manages the disk of an office's box: it decides which disk the system may be installed on, and maintains
// the two slots (A/B) that hold the system. README.md describes the layout, make.sh builds the image, and
// firmware/cmd/boxinit is the program that runs on it.
//
// A slot is a single file that contains the kernel and the programs. systemd-boot starts the highest-numbered slot that
// has tries left, after counting the try in the file's name:
//
//	0007.efi       known to work
//	0008+3-0.efi   on trial: three tries left, none made
//	0008+0-3.efi   failed, unless its last try is still running
//
// At every moment, at least one slot is complete and known to work.
package disk

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Tries is how many boots a new system gets to prove that it works. A power cut uses one up too.
const Tries = 3

// Slot is the boot state of one system image, as encoded in its file name.
type Slot struct {
	Number     int
	Trial      bool // it hasn't proved that it works, or was given up
	Left, Made int  // boots left and boots made, while on trial
}

var slotName = lazyregexp.New(`^(\d{4})(?:\+(\d)(?:-(\d))?)?\.efi$`)

// ParseSlot parses a system image's file name, or the boot loader's name for it, such as 0002+2-1.efi.
func ParseSlot(name string) (Slot, bool) {
	m := slotName.FindStringSubmatch(name)
	if m == nil {
		return Slot{}, false
	}
	number := func(digits string) int { n, _ := strconv.Atoi("0" + digits); return n }
	return Slot{Number: number(m[1]), Trial: m[2] != "", Left: number(m[2]), Made: number(m[3])}, true
}

// Name returns the slot's file name. Names are short so that the directory fits one sector, which is the only way to
// rename atomically on FAT.
func (s Slot) Name() string {
	if s.Trial {
		return fmt.Sprintf("%04d+%d-%d.efi", s.Number, s.Left, s.Made)
	}
	return fmt.Sprintf("%04d.efi", s.Number)
}

// Slots is the path of the directory (EFI/Linux) that holds a box's A/B system images, one file for each slot.
type Slots string

// Path returns the path of a slot's file.
func (d Slots) Path(s Slot) string { return filepath.Join(string(d), s.Name()) }

// Read lists the system images in the directory, and returns the slot with the given number and all the others.
func (d Slots) Read(number int) (found Slot, others []Slot, err error) {
	files, err := os.ReadDir(string(d))
	if err != nil {
		return found, nil, err
	}
	err = fmt.Errorf("%s has no slot %d", d, number)
	for _, f := range files {
		if s, ok := ParseSlot(f.Name()); ok && s.Number == number {
			found, err = s, nil
		} else if ok {
			others = append(others, s)
		}
	}
	return found, others, err
}

// Bless marks a slot on trial as good, so that it is booted from now on.
func (d Slots) Bless(s Slot) (Slot, error) {
	return d.change(s, Slot{Number: s.Number})
}

// GiveUp marks a slot as failed, so that the other is booted from now on. It refuses unless that one is known to work.
func (d Slots) GiveUp(s Slot) (Slot, error) {
	_, others, err := d.Read(s.Number)
	if err != nil {
		return s, err
	}
	if !slices.ContainsFunc(others, func(o Slot) bool { return !o.Trial }) {
		return s, errors.New("there is no former system to go back to")
	}
	return d.change(s, Slot{Number: s.Number, Trial: true, Made: Tries})
}

func (d Slots) change(from, to Slot) (Slot, error) {
	if err := d.rename(d.Path(from), to); err != nil {
		return from, err
	}
	return to, nil
}

// Put replaces the slot that isn't running with a new system, which the next boot tries. The caller must have verified
// its signature.
func (d Slots) Put(running Slot, file, version string) error {
	if running.Trial {
		return errors.New("the running system is still on trial")
	}
	if has, err := VersionOf(file); err != nil {
		return err
	} else if has != version {
		return fmt.Errorf("the system of release %s calls itself %s", version, has)
	}
	_, others, err := d.Read(running.Number)
	for _, s := range others {
		err = errors.Join(err, os.Remove(d.Path(s)))
	}
	if err := errors.Join(err, flush(string(d))); err != nil {
		return err
	}
	return d.write(Slot{Number: running.Number + 1, Trial: true, Left: Tries}, file)
}

// First writes the first system of a new disk.
func (d Slots) First(file string) error { return d.write(Slot{Number: 1}, file) }

// write copies a system image into a slot. The copy gets the slot's name only after it has been read back intact,
// because the firmware hangs at an image that it can't load.
func (d Slots) write(s Slot, file string) error {
	next := filepath.Join(string(d), "NEXT.TMP")
	if err := Copy(next, file); err != nil {
		return errors.Join(err, os.RemoveAll(next))
	}
	return d.rename(next, s)
}

// rename durably gives a file a slot's name. It syncs the file before the directory: on FAT, Linux gives the new name
// an empty file until then.
func (d Slots) rename(from string, to Slot) error {
	if err := os.Rename(from, d.Path(to)); err != nil {
		return err
	}
	return errors.Join(flush(d.Path(to)), flush(string(d)))
}

func flush(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// Copy copies a file, syncs it, and verifies the copy's checksum by reading it back from the disk, past the cache.
func Copy(to, from string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.Create(to)
	if err != nil {
		return err
	}
	written, read := crc32.NewIEEE(), crc32.NewIEEE()
	size, err := io.CopyBuffer(out, io.TeeReader(in, written), make([]byte, 1<<20))
	if err = errors.Join(err, out.Sync(), uncache(out)); err == nil {
		_, err = io.Copy(read, io.NewSectionReader(out, 0, size))
	}
	if err == nil && read.Sum32() != written.Sum32() {
		err = fmt.Errorf("the disk gives %s back otherwise than it was written", to)
	}
	return errors.Join(err, out.Close())
}
