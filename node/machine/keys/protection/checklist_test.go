package protection

import (
	"crypto/rand"
	"testing"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestAMainMachineWithoutRecordsReportsNoItems(t *testing.T) {
	m, self := newMachine(t), testkit.NewAuthority(t).Certify("main", identity.RoleBox, "c/01290")
	testkit.Check(t, m.auth.Follow(nil))
	s := &Service{cfg: Config{Dir: m.dir, Self: self, Auth: func() *auth.Auth { return m.auth }}}
	if ready, items, err := s.Ready(t.Context()); ready || items != 0 || err != nil {
		t.Errorf("got %t, %b, %v; want it unready, with no items", ready, items, err)
	}
}

func TestOnlyARealMachineIsAskedForProtection(t *testing.T) {
	dir := t.TempDir()
	testkit.Must(keyring.Create(dir, keyring.BesideSecret(), "", rand.Reader))
	for name, c := range map[string]struct {
		config datadir.Config
		open   trouble.Items
	}{
		"an earlier release's": {datadir.Config{}, trouble.ItemsOf(trouble.Unprotected, trouble.NoSheet)},
		"a practice node":      {datadir.Config{Practice: true}, trouble.ItemsOf()},
		"the demo":             {datadir.Config{Demo: true}, trouble.ItemsOf()},
	} {
		s := &Service{cfg: Config{Dir: dir, Self: &datadir.Self{Config: &c.config}}}
		if _, open, err := s.Ready(t.Context()); open != c.open || err != nil {
			t.Errorf("%s: got %b, %v; want %b", name, open, err, c.open)
		}
	}
}

func TestOnlyRequiredItemsDecideWhetherAMachineIsReady(t *testing.T) {
	for name, c := range map[string]struct {
		item  ChecklistItem
		ready bool
		open  trouble.Items
	}{
		"done":     {ChecklistItem{Lack: trouble.Unmarked, Done: true}, true, trouble.ItemsOf()},
		"required": {ChecklistItem{Lack: trouble.Unmarked}, false, trouble.ItemsOf(trouble.Unmarked)},
		"optional": {ChecklistItem{Lack: trouble.NoLeader, Optional: true}, true, trouble.ItemsOf(trouble.NoLeader)},
		"private":  {ChecklistItem{Optional: true}, true, trouble.ItemsOf()},
		"unnamed":  {ChecklistItem{}, false, trouble.ItemsOf(trouble.Unready)},
	} {
		if ready, open := (Checklist{Items: []ChecklistItem{c.item}}).summary(); ready != c.ready || open != c.open {
			t.Errorf("%s: got %t and %b; want %t and %b", name, ready, open, c.ready, c.open)
		}
	}
}
