package privacy

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (o *office) directory() *directory {
	return testkit.Must(o.readDirectory(o.t.Context(), namesPeople, func(record) {}))
}

func TestAnErasureReadsOtherYearsDossiersOnlyOnce(t *testing.T) {
	o := newOffice(t)
	const others = 10 * crdt.MaxRecords
	for range others / crdt.MaxRecords {
		save := engine.Save{Officer: "Lan", Class: crdt.ClassRecords}
		for i := range crdt.MaxRecords {
			save.Changes = append(save.Changes, engine.Change{Collection: "dossiers", Values: map[string]any{
				"ChuHoSo": fmt.Sprint("Vi Thị Khác ", i), "MaTTHC": "1.001193",
				"NgayTiepNhan": o.Now().AddDate(-1, 0, 0).UnixMilli(),
			}})
		}
		testkit.Must(o.box.Save(t.Context(), save))
	}
	refs := []string{o.dossier(name, "MaDoiTuong", number)}
	var found []Candidate
	finding := o.box.Reads(func() { found = testkit.Must(o.Find(t.Context(), number)) })
	if len(found) != 1 || found[0].Ref != refs[0] || finding > others*3/2 {
		t.Errorf("found %v with %d reads; want her dossier, and each of %d others read once", found, finding, others)
	}
	// An order makes the same plan again.
	if planning := o.box.Reads(func() { testkit.Must(o.Plan(t.Context(), refs)) }); planning > others/2 {
		t.Errorf("the plan read %d items beside %d dossiers of another year", planning, others)
	}
}

func TestACopySavedAfterThePlanStopsTheOrder(t *testing.T) {
	midnight := time.Date(2026, 11, 23, 0, 0, 0, 0, time.FixedZone("", 7*3600))
	lastMoment := midnight.AddDate(0, 0, 1).Add(-time.Millisecond)
	for what, c := range map[string]struct {
		reception, listed time.Time // A zero one is left to the day in the code.
		erasesListed      bool
		deleted           bool
	}{
		"listed on the same day":      {reception: lastMoment, listed: midnight},
		"listed on the last day":      {reception: midnight, listed: lastMoment.AddDate(0, 0, 30)},
		"listed without a date":       {reception: midnight},
		"deleted":                     {reception: midnight, listed: midnight, deleted: true},
		"received on the same day":    {reception: lastMoment, listed: midnight, erasesListed: true},
		"received on the first day":   {reception: midnight.AddDate(0, 0, -30), listed: lastMoment, erasesListed: true},
		"received before a bare code": {reception: midnight.AddDate(0, 0, -30), erasesListed: true},
	} {
		t.Run(what, func(t *testing.T) {
			o := newOffice(t)
			o.Advance(40 * 24 * time.Hour)
			first := func() string { return o.dossier(name, "NgayTiepNhan", c.reception.UnixMilli()) }
			second := func() string {
				values := map[string]any{
					"MaHoSo": portalCode, "ChuHoSo": name, "MaTTHC": "1.001193", "TrangThaiHoSo": "10",
				}
				if !c.listed.IsZero() {
					values["NgayTiepNhan"] = c.listed.UnixMilli()
				}
				rows := []engine.Row{{Key: portalCode, Values: values}}
				saved := testkit.Must(o.box.Upsert(t.Context(), "Lan", "dossiers", rows, false))
				return "dossiers/" + saved[0].Record.String()
			}
			if c.erasesListed {
				first, second = second, first
			}
			refs := []string{first()}
			plan := testkit.Must(o.Plan(t.Context(), refs))
			copied := second()
			if id := o.record(copied).ID; c.deleted {
				o.box.Write(engine.Change{Collection: "dossiers", Record: &id, Delete: true})
			}
			if _, err := o.Order(t.Context(), admin, refs, plan.Mark, "theo đơn"); node.CodeOf(err) != node.Conflict {
				t.Fatalf("the order gave %v; want a conflict", err)
			}
			plan = testkit.Must(o.Plan(t.Context(), refs))
			if !slices.ContainsFunc(plan.Refused, func(r RefusedRecord) bool { return r.Ref == copied }) {
				t.Errorf("the next plan points out %v; want %s", plan.Refused, copied)
			}
		})
	}
}

func TestAPlanPointsOutACopyWhoseCreationHasNotArrived(t *testing.T) {
	o := newOffice(t)
	laptop, third := o.Laptop("00001"), o.Laptop("00001")
	values := map[string]any{"MaHoSo": portalCode, "ChuHoSo": "Lò Thị", "MaTTHC": "1.001193", "TrangThaiHoSo": "10"}
	rows := []engine.Row{{Key: portalCode, Values: values}}
	id := testkit.Must(laptop.Upsert(t.Context(), "Lan", "dossiers", rows, false))[0].Record
	o.Sync(laptop, third)
	third.Write(engine.Change{
		Collection: "dossiers", Record: &id, Seen: testkit.Must(third.Get(t.Context(), "dossiers", id)).Version,
		Restate: true,
		Values: map[string]any{
			"MaHoSo": portalCode, "ChuHoSo": name, "MaTTHC": "1.001193", "NgayTiepNhan": o.Now().UnixMilli(),
		},
	})
	for log, head := range testkit.Must(third.Heads("c/00001")) {
		if log.Device == third.ID {
			check(t, o.box.Ingest(t.Context(), []*wire.Segment{testkit.Must(third.Segment(log, 0, head.Seq))}))
		}
	}
	plan := testkit.Must(o.Plan(t.Context(), []string{o.dossier(name, "NgayTiepNhan", o.Now().UnixMilli())}))
	if len(plan.Refused) != 1 || plan.Refused[0].Ref != "dossiers/"+id.String() {
		t.Errorf("the plan points out %v, want the copy", plan.Refused)
	}
}
