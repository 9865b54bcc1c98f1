package definitions

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) indexGeneration() (number uint32) {
	testkit.Check(m.t, m.Store.View(func(tx *store.Tx) error {
		g, err := tx.Generations()
		number = g.Last
		return err
	}))
	return number
}

// verify compares the index with the records, once it is complete.
func (m *machine) verify() {
	m.t.Helper()
	testkit.Check(m.t, m.AwaitIndex(m.t.Context()))
	testkit.Check(m.t, m.Verify(m.t.Context(), func(f engine.Finding) { m.t.Errorf("verify: %+v", f) }))
}

// figure returns this month's value of the figure that has a label in a register.
func (m *machine) figure(register, label string) float64 {
	f, _ := find(m.loader.Pack.Figures, func(f *schema.Figure) bool {
		return strings.HasPrefix(f.ID, register+".") && f.Name.VI == label
	})
	query := figures.Query{Range: value(m.Figures().Clock()).Today().Month()}
	return value(m.Figures().Values(m.t.Context(), query, f.ID))[0].N
}

func (m *machine) found(q engine.Query) int {
	q.Collection, q.Limit = houses, 1
	return value(m.Search(m.t.Context(), q)).Total
}

func TestOnlyTheRegisterThatChangedIsIndexedAndCountedAgain(t *testing.T) {
	changeOneRegister(t, crdt.MaxRecords)
}

func changeOneRegister(t *testing.T, n int) {
	t.Parallel()
	p := newProvince(t)
	box := p.box(codes[0])
	p.publishTo(landslides())
	p.contact(box)
	var ids []crdt.RecordID
	for len(ids) < n {
		save := engine.Save{Officer: "lan", Class: crdt.ClassRecords}
		for i := range crdt.MaxRecords {
			values := house(fmt.Sprint("Giàng A Mẫu ", len(ids)+i), 2, false)
			save.Changes = append(save.Changes, engine.Change{Collection: houses, Values: values})
		}
		ids = append(ids, value(box.Save(t.Context(), save))...)
	}
	box.verify()
	generation := box.indexGeneration()

	cattle := Definition{Label: "Trâu bò", Fields: []Field{{ID: 1, Label: "Hộ", Type: Text}}}
	cattle.Counts = []Count{{ID: 1, Label: "Số hộ", Kind: CountRecords}}
	testkit.Check(t, p.trySend(cattle))
	p.contact(box)
	equal(t, "records counted for a new register", value(box.Figures().State(nil)).Done, 0)
	equal(t, "the other register's sum", box.figure(houses, "Người chưa di dời"), 2*n)
	equal(t, "its search", box.found(engine.Query{Text: "giang"}), n)
	box.Create("tinh_trau_bo", map[string]any{"tinh_ho": "Nà Mẫu"})

	d := p.draft(houses)
	d.Fields = append(d.Fields, Field{ID: 8, Label: "Nơi đến", Type: Text})
	d.Counts[1].Where = nil
	testkit.Check(t, p.trySend(d))
	p.contact(box)
	for _, id := range ids[:20] { // These saves overtake the work in the background.
		box.Edit(houses, id, map[string]any{"tinh_chu_ho": "Lý A Mẫu", "tinh_noi_den": "Khuổi Mẫu"})
	}
	box.Write(engine.Change{Collection: houses, Record: &ids[20], Delete: true})
	box.Restart()
	box.verify()
	equal(t, "found", []int{box.found(engine.Query{Text: "giang"}), box.found(engine.Query{Text: "khuoi"})},
		[]int{n - 21, 20})
	equal(t, "the figures", []float64{box.figure(houses, "Người chưa di dời"), box.figure("tinh_trau_bo", "Số hộ")},
		[]int{2 * (n - 1), 1})
	equal(t, "the index's generation", box.indexGeneration(), generation)

	// The province has all these records before it knows the second register or the new field.
	p.verify()
	generation = p.indexGeneration()
	p.world.Sync(p.Node, box.Node)
	p.adopt()
	p.verify()
	equal(t, "at the province", []any{p.found(engine.Query{Text: "khuoi"}), p.figure("tinh_trau_bo", "Số hộ")},
		[]int{20, 1})
	equal(t, "its index's generation", p.indexGeneration(), generation)
}

func TestPuttingADeadlineOffLeavesTheWorkLate(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	box := p.box(codes[0])
	p.publishTo(tracked(landslides()))
	p.contact(box)
	c, _ := box.loader.Pack.Collection(houses)
	due, said := box.Clock.Now().Add(time.Hour), house("Giàng A Mẫu", 2, false)
	said[c.StatusField], said[c.KPI.Due] = c.Starts, due.UnixMilli()
	id, later := box.Create(houses, said), due.AddDate(0, 0, 5)
	office := workflow.Office{Engine: box.Engine, Whole: box.Engine, Desk: &reception.Desk{
		Engine: box.Engine, Pack: func() *schema.Pack { return box.loader.Pack }, Now: func() time.Time { return later },
	}}
	box.Write(value(office.Complete(t.Context(), c, engine.Change{
		Collection: houses, Record: &id, Seen: value(box.Get(t.Context(), houses, id)).Version,
		Values: map[string]any{c.KPI.Due: later.AddDate(0, 0, 5).UnixMilli()},
	}))[0])
	state := facts.Now(c, value(box.Get(t.Context(), houses, id)).Values, later.UnixMilli())
	if !state.Late || state.Overdue {
		t.Errorf("it stands as %+v, want it late by its first deadline, and not overdue", state)
	}
}
