package engine

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// whileSortingAgain returns an engine with a record of a typed number. The order of the numbers is missing from the
// index, as after a change of the sort keys, and its rebuilding is held before the first step.
func whileSortingAgain(t *testing.T, number string, forget func([]attach.Hash) error) (*peer, crdt.RecordID) {
	pack := strings.NewReplacer("generated: temporary", "generated: number", "    key: source\n", "").Replace(testPack)
	p := newPeer(t, "box", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	p.series, p.forget = func() (Series, error) { return Series{Letters: "BL", Digit: 1}, nil }, forget
	p.openWith(strings.Replace(testPack, "lww, search: true, sortable: true}", "lww, search: true}", 1))
	t.Cleanup(p.close)
	id := p.create(map[string]any{"subject": "Khai tử", "code": number})
	p.close()
	g := newGate("behind")
	p.onStep = g.step
	p.openWith(pack)
	<-g.arrived
	return p, id
}

func TestAnImportDuringARebuildFindsItsRecord(t *testing.T) {
	const number = "BL-261123-1002"
	p, id := whileSortingAgain(t, number, nil)
	rows := []Row{{Key: number, Values: map[string]any{"code": number, "subject": "Kết hôn"}}}
	outcomes, err := p.Upsert(context.Background(), "a", "cases", rows, false)
	if err != nil || outcomes[0].Created || outcomes[0].Record != id {
		t.Errorf("%+v, %v; want the record that has the number", outcomes, err)
	}
}

func TestNumbersStayApartDuringARebuild(t *testing.T) {
	const typed = "BL-261123-1002"
	p, _ := whileSortingAgain(t, typed, nil)
	if err := p.CountOn("cases", 2); err != nil {
		t.Fatal(err)
	}
	if got := p.get(p.create(map[string]any{"subject": "Kết hôn"})).Values["code"]; got != "BL-261123-1003" {
		t.Errorf("the next number is %v; want the one after %s", got, typed)
	}
	p.create(map[string]any{"subject": "Kết hôn", "code": typed})
	if noted, err := p.Local("equal-number", "cases/"+typed); noted == nil {
		t.Errorf("a number that two records have isn't noted: %v", err)
	}
}

func TestAPurgeComesAfterTheOldIndexIsGone(t *testing.T) {
	var p *peer
	purges := 0
	p, id := whileSortingAgain(t, "A-1", func([]attach.Hash) error {
		purges++
		return p.Store.View(func(tx *store.Tx) error {
			g, err := tx.Generations()
			if g.Build.Number != 0 || len(g.Drop) > 0 {
				t.Errorf("the store is purged while an old index keeps its rows: %+v", g)
			}
			return err
		})
	})
	p.edit(id, "", map[string]any{"note": "Riêng tư"})
	p.eraseNote(id)
	if purges != 1 {
		t.Errorf("%d purges; want 1", purges)
	}
}
