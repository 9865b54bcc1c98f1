package restricted

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestARestrictedRegisterOfTheProvinceIsReadOnlyOnMarkedMachines(t *testing.T) {
	w, behind := newWorld(t) // The main machine hasn't the definition, and relays all the same.
	cases := definitions.Definition{ID: "tinh_vu", Label: "Vụ việc", Restricted: true, Fields: []definitions.Field{
		{ID: 1, Name: "tinh_ten", Label: "Họ tên", Type: definitions.Name, Personal: true},
		{ID: 2, Name: "tinh_lan", Label: "Số lần", Type: definitions.Integer},
	}}
	builtIn := testkit.Must(packs.Commune())
	w.pack = testkit.Must(packs.Commune(definitions.Files(string(definitions.Overlay(cases, builtIn)))))
	c, _ := w.pack.Collection(cases.ID)
	marked, pc, province := w.laptop("marked"), w.laptop("pc"), w.province()
	enter := func() crdt.RecordID {
		desk := &reception.Desk{Engine: pc.engine, Pack: func() *schema.Pack { return w.pack }, Now: testkit.Now}
		office := workflow.Office{Engine: pc.engine, Whole: pc.engine, Desk: desk, Me: admin}
		change := engine.Change{Collection: c.ID, Values: map[string]any{"tinh_ten": marker, "tinh_lan": int64(2)}}
		changes := testkit.Must(office.Complete(t.Context(), c, change))
		return testkit.Must(pc.engine.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: changes}))[0]
	}
	early := enter() // before any machine is marked
	behind.mark(marked)
	w.meet(behind, marked, pc)
	late := enter()
	w.meet(behind, marked, pc)
	marked.push(province)
	check(t, province.Follow(t.Context()))

	for _, id := range []crdt.RecordID{early, late} {
		for m, name := range map[*machine]any{marked: marker, province: marker, pc: nil} {
			v := testkit.Must(m.engine.Get(t.Context(), c.ID, id))
			equal(t, m.cfg.Self.Claims.Name, []any{v.Values["tinh_ten"], v.Values["tinh_lan"]}, []any{name, 2})
			sees := func(officer string) bool { return (&schema.Viewer{Names: []string{officer}}).Sees(c, v.Values) }
			equal(t, "its author and a colleague see it", []bool{sees(admin.ID), sees("lan")}, []bool{true, false})
		}
	}
	equal(t, "a log has the name", behind.holdsMarker() || marked.holdsMarker() || pc.holdsMarker(), false)
}
