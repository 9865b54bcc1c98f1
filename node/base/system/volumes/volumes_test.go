package volumes

import (
	"encoding/binary"
	"slices"
	"testing"
)

func TestPartitionsOfOneDiskShareIt(t *testing.T) {
	c := volume{"C", []string{"0"}}
	for _, test := range []struct {
		name string
		a, b volume
		want bool
	}{
		{"two partitions", c, volume{"D", []string{"0"}}, true},
		{"two disks", c, volume{"D", []string{"1"}}, false},
		{"a volume that spans both", c, volume{"D", []string{"1", "0"}}, true},
		{"a network drive", c, volume{id: "Z"}, false},
		{"one volume on unknown disks", volume{id: "C"}, volume{id: "C"}, true},
		{"two missing paths", volume{}, volume{}, false},
	} {
		if got := test.a.sharesDisk(test.b); got != test.want {
			t.Errorf("%s share a disk: %v", test.name, got)
		}
	}
}

func TestTwoDirectoriesOfOneFileSystemShareADisk(t *testing.T) {
	if !SameDisk(t.TempDir(), t.TempDir()) {
		t.Error("they are taken to lie on two")
	}
}

func TestAUSBHardDiskIsExternal(t *testing.T) {
	const busSATA, driveRemote = 11, 4
	system, other := volume{"C", []string{"0"}}, volume{"E", []string{"1"}}
	for _, test := range []struct {
		name  string
		drive drive
		want  bool
	}{
		{"a USB drive", drive{kind: driveRemovable}, true},
		{"a USB hard disk", drive{other, driveFixed, busUSB}, true},
		{"a second internal disk", drive{other, driveFixed, busSATA}, false},
		{"a partition of the USB disk with Windows", drive{volume{"D", []string{"0"}}, driveFixed, busUSB}, false},
		{"a network drive", drive{kind: driveRemote}, false},
	} {
		if got := test.drive.external(system); got != test.want {
			t.Errorf("%s is external: %v", test.name, got)
		}
		if got := test.drive.secondary(system); got != (test.name == "a second internal disk") {
			t.Errorf("%s is a second built-in disk: %v", test.name, got)
		}
	}
}

func TestWindowsAnswersAreParsed(t *testing.T) {
	extents := make([]byte, 8+3*24)
	for at, n := range map[int]uint32{0: 2, 8: 3, 32: 1, 56: 9} {
		binary.LittleEndian.PutUint32(extents[at:], n)
	}
	descriptor := make([]byte, 40)
	descriptor[28] = busUSB
	if disks, bus := parseExtents(extents), parseBus(descriptor); !slices.Equal(disks, []string{"3", "1"}) || bus != busUSB {
		t.Errorf("disks %v, bus %d", disks, bus)
	}
	for n := range 32 {
		if disks, bus := parseExtents(extents[:n]), parseBus(descriptor[:n]); disks != nil || bus != 0 {
			t.Errorf("from %d bytes: disks %v, bus %d", n, disks, bus)
		}
	}
}
