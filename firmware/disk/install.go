package disk

import (
	"bytes"
	"io"
)

// Names of the partitions. A disk with the first alone is the stick that installs.
const (
	SystemPartition = "vungxa-system"
	DataPartition   = "vungxa-data"
)

// Layout is an installed disk, in the words of sfdisk. The first partition has room for two
// systems of three times today's size.
const Layout = "label: gpt\nsize=512MiB, type=uefi, name=" + SystemPartition + "\ntype=linux, name=" + DataPartition + "\n"

// MinBytes is the smallest disk that is installed on.
const MinBytes = 3 << 30

// Target is a disk inside the machine.
type Target struct {
	Name   string // the kernel's
	Model  string
	Bytes  int64
	Blank  bool
	Office bool // it is a box's already
}

// Unasked is the disk that may be installed on without a question: the machine's only one,
// and blank. A machine with several is somebody's, or needs somebody's choice.
func Unasked(all []Target) (Target, bool) {
	if len(all) != 1 || !all[0].Blank || all[0].Bytes < MinBytes {
		return Target{}, false
	}
	return all[0], true
}

// Blank says that both ends of a disk are zeros, where partition tables, file systems and RAID
// keep their marks. What can't be read isn't blank.
func Blank(disk io.ReaderAt, size int64) bool {
	end := make([]byte, 8<<20)
	for _, at := range []int64{0, size - int64(len(end))} {
		if n, _ := disk.ReadAt(end, at); n < len(end) || bytes.Count(end, []byte{0}) < len(end) {
			return false
		}
	}
	return true
}
