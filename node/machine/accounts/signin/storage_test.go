package signin

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

// disk holds one item, and refuses writes while it is full.
type disk struct {
	full bool
	item []byte
}

func (d *disk) Local(string, string) ([]byte, error) { return d.item, nil }

func (d *disk) StoreLocal(_, _ string, value []byte) error {
	if d.full {
		return node.Errorf(node.ReadOnly, "Ổ đĩa đầy.", "the disk is full")
	}
	d.item = value
	return nil
}

func TestFullDiskIsToleratedOnlyDuringTheStart(t *testing.T) {
	d := &disk{full: true}
	s := &storage{engine: d, starting: true}
	if err := s.StoreOfficers([]byte("from node.json")); err != nil {
		t.Fatalf("the start failed on a full disk: %v", err)
	}
	if s.finishStart() == nil || s.StoreOfficers([]byte("a new password")) == nil {
		t.Fatal("a write after the start was reported as stored on a full disk")
	}
	d.full = false
	if err := s.finishStart(); err != nil || string(d.item) != "from node.json" {
		t.Errorf("with room again the disk has %q (%v), want the start's list", d.item, err)
	}
}

func TestPendingListDoesNotOverwriteANewerOne(t *testing.T) {
	d := &disk{full: true}
	s := &storage{engine: d, starting: true}
	for _, list := range []string{"older", "newer"} {
		testkit.Check(t, s.StoreOfficers([]byte(list)))
		d.full = false
	}
	if err := s.finishStart(); err != nil || string(d.item) != "newer" {
		t.Errorf("the disk has %q (%v), want the newer list", d.item, err)
	}
}
