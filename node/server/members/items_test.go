package members

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
)

func snapshotKinds(items itemStore) (kinds []string, err error) {
	err = items.Items(func(item hub.Item) error {
		kinds = append(kinds, item.Kind)
		return nil
	})
	return slices.Compact(kinds), err
}

func TestSnapshotKeepsTheReleasedOrderOfKindsWhateverThePartsAre(t *testing.T) {
	p := newProvince(t)
	c := p.open(p.one)
	want := []string{
		"certificate", "group", "members", "decided", "watch", "expected", "invitation", "submit", "token", "release",
		"later",
	}
	items := c.items(part.Item{Kind: "later"}, part.Item{Kind: "token"})
	for _, kind := range want {
		testkit.Check(t, c.cfg.Unfiltered.StoreLocal(kind, "name", []byte("value")))
		if !items.Knows(kind) {
			t.Errorf("the kind %q is unknown", kind)
		}
	}
	testkit.Check(t, c.cfg.Unfiltered.StoreLocal("officers", "all", []byte("passwords aren't shared")))
	if items.Knows("officers") {
		t.Error("a kind that no part declares is known")
	}
	if got, err := snapshotKinds(items); err != nil || got != nil {
		t.Errorf("a server that never had a roster has %q in its snapshot, %v", got, err)
	}
	testkit.Check(t, items.PutItem(rosterItem(t, p.roster(1, p.one, p.two))))
	if got, err := snapshotKinds(items); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestSnapshotHasTheCertificatesOfFormerMembers(t *testing.T) {
	p := newProvince(t)
	items := p.open(p.one).items()
	testkit.Check(t, items.PutItem(rosterItem(t, p.roster(1, p.one, p.two))))
	found := false
	testkit.Check(t, items.Items(func(item hub.Item) error {
		found = found || bytes.Equal(item.Value, p.three.Certificate)
		return nil
	}))
	if !found {
		t.Error("a new member couldn't verify the former member's logs")
	}
}

func TestOversizedItemPreventsASnapshot(t *testing.T) {
	p := newProvince(t)
	c := p.open(p.one)
	testkit.Check(t, c.items().PutItem(rosterItem(t, p.roster(1, p.one))))
	testkit.Check(t, c.cfg.Unfiltered.StoreLocal("watch", "large", make([]byte, hub.MaxItem+1)))
	if _, err := snapshotKinds(c.items()); !errors.Is(err, hub.ErrHole) {
		t.Errorf("got %v, want a hole", err)
	}
}

func TestOwnerOfAKindDecidesWhetherAnItemIsStored(t *testing.T) {
	p := newProvince(t)
	c := p.open(p.one)
	items := c.items(part.Item{Kind: "token", Apply: func(item hub.Item, store func() error) error {
		switch item.Name {
		case "kept":
			return store()
		case "full":
			return node.Errorf(node.ReadOnly, "Ổ đĩa đầy.", "the disk is full")
		}
		return nil
	}})
	put := func(kind, name string) error {
		return items.PutItem(hub.Item{Kind: kind, Name: name, Value: []byte{1}})
	}
	testkit.Check(t, errors.Join(put("token", "kept"), put("token", "skipped"), put("submit", "unowned")))
	if !c.holds(t, "token", "kept") || c.holds(t, "token", "skipped") || !c.holds(t, "submit", "unowned") {
		t.Error("want the kept and the unowned item stored, and the skipped one not")
	}
	if err := put("token", "full"); !errors.Is(err, hub.ErrReadOnly) {
		t.Errorf("got %v; Raft would stop the node instead of waiting for room", err)
	}
}

func TestUnreadableCertificateIsSkippedAndAGroupWakesTheSigner(t *testing.T) {
	p := newProvince(t)
	c := p.open(p.one)
	junk, group := []byte("no certificate"), p.Group(2, p.one, p.two)
	testkit.Check(t, c.items().PutItem(hub.Item{Kind: kindCertificate, Name: certificateName(junk), Value: junk}))
	if c.holds(t, kindCertificate, certificateName(junk)) || len(c.GroupChanged()) != 0 {
		t.Error("an unreadable certificate had an effect")
	}
	testkit.Check(t, c.items().PutItem(hub.Item{Kind: ledger.KindGroup, Name: certificateName(group), Value: group}))
	if !c.holds(t, ledger.KindGroup, certificateName(group)) || !c.InGroup(p.two.Claims.Device) {
		t.Error("the group isn't stored and in force")
	}
	if len(c.GroupChanged()) != 1 {
		t.Error("the signer isn't woken")
	}
}

func TestMemberThatIsNotRunningSharesNothing(t *testing.T) {
	p := newProvince(t)
	c := p.openClustered()
	err := c.Share(t.Context(), "token", "a", []byte{1})
	if !errors.Is(err, ErrNotRunning) || c.holds(t, "token", "a") {
		t.Errorf("got %v, want a refusal and nothing stored", err)
	}
	if _, err := c.OpenRaft(nil, nil); !errors.Is(err, ErrNotRunning) {
		t.Errorf("Raft was opened without a network: %v", err)
	}
	if !errors.Is(c.CheckServing(), ErrNotServing) {
		t.Error("it answers for the province")
	}
}
