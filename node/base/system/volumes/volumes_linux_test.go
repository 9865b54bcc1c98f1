package volumes

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestSysfsLeadsToWholeDisks(t *testing.T) {
	sys := t.TempDir()
	for _, dir := range []string{"sda/slaves", "sda/sda1/partition", "sda/sda2/partition", "sdb", "dm-0/slaves"} {
		if err := os.MkdirAll(filepath.Join(sys, dir), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for link, to := range map[string]string{"8:1": "sda/sda1", "dm-0/slaves/sda2": "../../sda/sda2"} {
		if err := os.Symlink(to, filepath.Join(sys, link)); err != nil {
			t.Fatal(err)
		}
	}
	for device, want := range map[string][]string{"8:1": {"sda"}, "dm-0": {"sda"}, "sdb": {"sdb"}, "0:27": nil} {
		if got := disksUnder(filepath.Join(sys, device)); !slices.Equal(got, want) {
			t.Errorf("under %s: %v, want %v", device, got, want)
		}
	}
}
