package engine

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// A machine that was restored gets its digit again, while its index is still being made.
func TestNumbersGoOnWithoutAnIndex(t *testing.T) {
	numberedPack := strings.Replace(testPack, "generated: temporary", "generated: number", 1)
	p := newPeer(t, "box", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	p.series = func() (Series, error) { return Series{Letters: "BL", Digit: 1}, nil }
	p.openWith(numberedPack)
	t.Cleanup(p.close)
	number := func() string {
		return p.get(p.create(map[string]any{"subject": "Khai sinh"})).Values["code"].(string)
	}
	first := number()
	err := p.Store.Update(func(tx *store.Tx) error { // as a backup has it
		g, err := tx.Generations()
		if err != nil {
			return err
		}
		var names []string
		err = tx.Locals(localNumber, func(name string, _ []byte) error {
			names = append(names, name)
			return nil
		})
		for _, name := range names {
			if err == nil {
				err = tx.DeleteLocal(localNumber, name)
			}
		}
		if err != nil {
			return err
		}
		return tx.PutGenerations(store.Generations{Records: g.Records, Last: g.Last, Drop: []uint32{g.Index}})
	})
	if err != nil {
		t.Fatal(err)
	}
	p.close()
	g := newGate("behind")
	p.onStep = g.step
	p.openWith(numberedPack)
	<-g.arrived
	if next := number(); next == first {
		t.Errorf("two records have the number %s", next)
	}
}

// Two rows of one import may have the same number, and then lose it together.
func TestEqualNumbersOfOneTransaction(t *testing.T) {
	p := newPeer(t, "box", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	p.openWith(strings.Replace(testPack, "generated: temporary", "generated: number", 1))
	t.Cleanup(p.close)
	for _, c := range []struct {
		codes [2]string
		want  int
	}{{[2]string{"A-1", "A-1"}, 1}, {[2]string{"A-1", "A-2"}, 0}, {[2]string{"A-2", "A-1"}, 0}, {[2]string{"A-3", "A-3"}, 1}, {[2]string{"A-4", "A-5"}, 0}} {
		var rows []Row
		for i, code := range c.codes {
			rows = append(rows, Row{Key: fmt.Sprint(i), Values: map[string]any{"subject": "Khai sinh", "code": code}})
		}
		outcomes, err := p.Upsert(context.Background(), "nhập", "cases", rows, false)
		if err != nil || outcomes[0].Err != nil || outcomes[1].Err != nil {
			t.Fatal(outcomes, err)
		}
		equal, _, err := p.Inbox(context.Background(), InboxNumber, "", 10)
		if err != nil || len(equal) != 2*c.want {
			t.Errorf("after %v: %d records have equal numbers, %v; want %d", c.codes, len(equal), err, 2*c.want)
		}
	}
}
