package engine

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// laterPack asks more of the index than testPack: a filter on subject, and words
// without those of code.
var laterPack = strings.NewReplacer(
	"policy: review, search: true, sortable: true}", "policy: review, search: true, sortable: true, filter: true}",
	"kind: assign, policy: lww, search: true, sortable: true}", "kind: assign, policy: lww, sortable: true}",
).Replace(testPack)

// gate holds the engine's work behind the office, a step at a time.
type gate struct {
	of            string
	arrived, pass chan struct{}
}

func newGate(of string) *gate { return &gate{of, make(chan struct{}), make(chan struct{})} }

func (g *gate) step(ctx context.Context, name string) error {
	if name != g.of {
		return nil
	}
	select {
	case g.arrived <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case <-g.pass:
	case <-ctx.Done():
		return ctx.Err()
	}
	return nil
}

// fill imports n records, their numbers beginning at from.
func (p *peer) fill(from, n int) {
	p.t.Helper()
	for at := from; at < from+n; at += crdt.MaxRecords {
		var rows []Row
		for i := at; i < min(at+crdt.MaxRecords, from+n); i++ {
			values := map[string]any{"subject": fmt.Sprintf("Việc %d", i%7), "source": fmt.Sprint(i), "received": testNow.UnixMilli() - int64(i)*3_600_000}
			if i%3 == 0 {
				values["state"] = "open"
			}
			rows = append(rows, Row{Key: fmt.Sprint(i), Values: values})
		}
		if _, err := p.Upsert(context.Background(), "a", "cases", rows, false); err != nil {
			p.t.Fatal(err)
		}
	}
}

// counted is how many records a query finds, and how many a plain walk does.
func (p *peer) counted(q Query, f func(map[string]any) bool) (found, want int) {
	p.t.Helper()
	err := p.Each("cases", func(v map[string]any) error {
		if f(v) {
			want++
		}
		return nil
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return p.search(q).Total, want
}

// With another pack the engine opens at once: the old index answers what both
// packs make alike, says of the rest that it is being made, and follows every
// save, until the new one is there.
func TestAnotherPackIsIndexedBehindTheOffice(t *testing.T) {
	testsize.FullOnly(t)
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	p.fill(0, 500)
	p.close()

	g := newGate("behind")
	p.onStep = g.step
	p.openWith(laterPack)
	id := p.get(p.search(Query{}).Items[0].ID).ID
	open := Query{Filters: []Filter{{Field: "state", Op: Equal, Value: "open"}}}
	isOpen := func(v map[string]any) bool { return v["state"] == "open" }
	later := Query{Collection: "cases", Limit: 50, Filters: []Filter{{Field: "subject", Op: Equal, Value: "Việc 1"}}}
	steps := 0
	for {
		<-g.arrived
		if views, err := p.Views(); err != nil {
			t.Fatal(err)
		} else if !views[1].Behind() {
			g.pass <- struct{}{}
			break
		}
		steps++
		p.fill(10_000+100*steps, 3) // keys anywhere: before and behind where the build is
		p.edit(id, "", map[string]any{"state": []any{"open", "done", nil}[steps%3]})
		if found, want := p.counted(open, isOpen); found != want {
			t.Fatalf("step %d: the old index finds %d open; there are %d", steps, found, want)
		}
		for _, q := range []Query{later, {Collection: "cases", Limit: 50, Text: "viec"}} {
			if _, err := p.Search(context.Background(), q); node.CodeOf(err) != node.Unavailable {
				t.Fatalf("step %d: %+v: %v; want that it is being made", steps, q, err)
			}
		}
		p.sound()
		g.pass <- struct{}{}
	}
	if steps < 4 {
		t.Fatalf("the index was made in %d steps; want to look between them", steps)
	}
	for drop := true; drop; { // the old generation goes
		select {
		case <-g.arrived:
			g.pass <- struct{}{}
		case <-p.idle():
			drop = false
		}
	}
	p.sound()
	if found, want := p.counted(later, func(v map[string]any) bool { return v["subject"] == "Việc 1" }); found != want || want == 0 {
		t.Errorf("the new index finds %d; there are %d", found, want)
	}
	if n := p.search(Query{Text: "tam"}).Total; n != 0 {
		t.Errorf("the new pack looks for words in code: %d", n)
	}
	p.onlyRead()
}

// idle is closed when nothing is left to do behind the office.
func (p *peer) idle() <-chan struct{} {
	done := make(chan struct{})
	go func() {
		p.rebuild.idle()
		close(done)
	}()
	return done
}

// onlyRead fails the test where something is left of generations that aren't read.
func (p *peer) onlyRead() {
	p.t.Helper()
	err := p.Store.View(func(tx *store.Tx) error {
		g, err := tx.Generations()
		if err != nil {
			return err
		}
		held, err := tx.Held()
		for _, n := range held {
			if n != g.Records && n != g.Index {
				p.t.Errorf("generation %d is left", n)
			}
		}
		if g.Build.Number != 0 || len(g.Drop) > 0 {
			p.t.Errorf("still to do: %+v", g)
		}
		return err
	})
	if err != nil {
		p.t.Fatal(err)
	}
}

// A pack that comes and goes while its index is being made leaves no stale row: the
// index of the first pack is not taken for whole again.
func TestBackToTheFirstPack(t *testing.T) {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	p.fill(0, 300)
	id := p.search(Query{}).Items[0].ID
	p.close()
	g := newGate("behind")
	p.onStep = g.step
	p.openWith(laterPack)
	<-g.arrived
	p.edit(id, "", map[string]any{"subject": "Hoàn toàn khác"}) // its words are kept up by neither index
	p.close()
	p.onStep = nil
	p.openWith(testPack)
	p.sound()
	if n := p.search(Query{Text: "hoan toan"}).Total; n != 1 {
		t.Errorf("%d records found by their new words; want 1", n)
	}
	p.onlyRead()
}

func TestARecordThatWasDamagedDuringIndexingIsListedOnceMended(t *testing.T) {
	p := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	id := p.create(map[string]any{"subject": "Việc một"})
	p.create(map[string]any{"subject": "Việc hai"})
	if err := p.Store.Update(func(tx *store.Tx) error { return tx.Put(recordKey(id), []byte("hỏng")) }); err != nil {
		t.Fatal(err)
	}
	p.close()
	p.openWith(laterPack)
	if err := p.Mend(); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{"", "viec"} {
		if page := p.search(Query{Text: text}); page.Total != 2 || len(page.Items) != 2 {
			t.Errorf("%q finds %d records of %d; want both", text, len(page.Items), page.Total)
		}
	}
	p.sound()
}

func TestACheckpointHidesMoreWordsThanFitATransaction(t *testing.T) {
	others := map[crdt.Device]identity.Role{}
	laptop, box := testEngine(t, "laptop", identity.RoleLaptop, others), testEngine(t, "box", identity.RoleBox, others)
	for i := range crdt.MaxRecords {
		var words []string
		for j := range 280 {
			words = append(words, fmt.Sprintf("a%db%d", i, j))
		}
		laptop.create(map[string]any{"subject": "Dài", "note": strings.Join(words, " ")})
	}
	box.pull(laptop)
	c := (&province{ms: testNow.UnixMilli()}).checkpoint(crdt.Checkpoint{Cuts: []crdt.Cut{cutDevice(laptop)}})
	if err := box.applyCheckpoint(c, hashOf(c), nil); err != nil {
		t.Error(err)
	}
	box.create(map[string]any{"subject": "Sau đó"})
	if n := box.search(Query{}).Total; n != 1 {
		t.Errorf("%d records; want only the box's own", n)
	}
	box.sound()
}
