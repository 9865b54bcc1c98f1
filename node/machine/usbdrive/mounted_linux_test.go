package usbdrive

import (
	"slices"
	"testing"
)

func TestOnlyTheUsualMountPointsCountAsDrives(t *testing.T) {
	got := removableMounts(`/dev/sda1 / ext4 rw 0 0
/dev/sdb1 /media/lan/USB\040XA vfat rw 0 0
/dev/sdc1 /media/lan/USB/inner vfat rw 0 0
/dev/sdd1 /run/media/lan/KINGSTON vfat rw 0 0
/dev/sde1 /mnt ext4 rw 0 0
/dev/sdf1 /mnt/a/b ext4 rw 0 0
/dev/sdg1 /mnt2 ext4 rw 0 0
truncated
`)
	if want := []string{"/media/lan/USB XA", "/run/media/lan/KINGSTON", "/mnt"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheServicesSandboxAddsNoDrives(t *testing.T) {
	got := removableMounts(`/dev/sda1 / ext4 ro 0 0
/dev/sdb1 /media/usb vfat rw 0 0
/dev/sda1 /media ext4 rw 0 0
/dev/sdb1 /media/usb vfat rw 0 0
/dev/sda1 /mnt ext4 rw 0 0
`)
	if want := []string{"/media/usb"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
