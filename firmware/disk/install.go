package disk

import (
	"bytes"
	"io"
)

// Names of the partitions. A disk that has only the first is the installer's USB drive.
const (
	SystemPartition = "vungxa-system"
	DataPartition   = "vungxa-data"
)

// Layout is the sfdisk script for an installed disk. The first partition has room for two systems of three times
// today's size.
const Layout = "label: gpt\nsize=512MiB, type=uefi, name=" + SystemPartition + "\ntype=linux, name=" + DataPartition + "\n"

// MinBytes is the smallest disk that is installed on.
const MinBytes = 3 << 30

// Target is an internal disk on which the system could be installed.
type Target struct {
	Name   string // the kernel's
	Model  string
	Bytes  int64
	Blank  bool // both of its ends are zeros; see Blank
	Office bool // it already has a box's data partition
}

// Unasked returns the disk that may be installed on without asking: the machine's only one, if it is blank. A machine
// with several may be in use, or needs a person's choice.
func Unasked(all []Target) (Target, bool) {
	if len(all) != 1 || !all[0].Blank || all[0].Bytes < MinBytes {
		return Target{}, false
	}
	return all[0], true
}

// Blank reports whether both ends of a disk, where partition tables, file systems and RAID keep their metadata, are
// zeros. An unreadable disk isn't blank.
func Blank(disk io.ReaderAt, size int64) bool {
	end := make([]byte, 8<<20)
	for _, at := range []int64{0, size - int64(len(end))} {
		if n, _ := disk.ReadAt(end, at); n < len(end) || bytes.Count(end, []byte{0}) < len(end) {
			return false
		}
	}
	return true
}
