package cash

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// counters are two machines that both have a dossier whose fee is due.
type counters struct {
	*testkit.World
	t       *testing.T
	a, b    *testkit.Node
	dossier crdt.RecordID
}

func newCounters(t *testing.T) counters {
	world := testkit.NewWorld(t)
	c := counters{World: world, t: t, a: world.Box("00001"), b: world.Laptop("00001")}
	c.dossier = c.a.Create("dossiers", map[string]any{"MaTTHC": "2.000635", "ChuHoSo": "Lò Thị Mai", "Phi": int64(8000)})
	c.Sync(c.a, c.b)
	return c
}

func (c counters) pay(on *testkit.Node, officer string, amount int64, receipt any) {
	c.Advance(time.Minute)
	on.Edit("dossiers", c.dossier, map[string]any{
		"Phi": amount, "NgayThuPhi": c.Now().UnixMilli(), "NguoiThuPhi": officer, "SoBienLai": receipt,
	})
}

func (c counters) count(on *testkit.Node, records visible.Source, day string) Cash {
	s := &Service{Env: part.Env{Unfiltered: on.Engine, Pack: func() *schema.Pack { return testkit.Pack(c.t) }}}
	return testkit.Must(s.Count(c.t.Context(), route.Caller{Records: visibletest.All(records)}, &Period{From: day}))
}

// expect syncs, and compares a day's payments on both machines.
func (c counters) expect(day string, want ...string) {
	c.t.Helper()
	c.Sync(c.a, c.b)
	for _, on := range []*testkit.Node{c.a, c.b} {
		var got []string
		for _, p := range c.count(on, on, day).Payments {
			got = append(got, fmt.Sprintf("%s %d [%s] twice=%v deleted=%v", p.Officer, p.Amount, p.Receipt, p.Twice, p.Deleted))
		}
		testkit.Equal(c.t, "the payments", got, want)
	}
}

// outOfSight answers as the API does for an officer with other fields of work.
type outOfSight struct{ visible.Source }

func (outOfSight) Get(context.Context, string, crdt.RecordID) (*engine.View, error) {
	return nil, node.Errorf(node.NotFound, "Không có.", "no such record")
}

func (o outOfSight) DeletedRecord(ctx context.Context, c string, id crdt.RecordID) (*engine.Deleted, error) {
	_, err := o.Get(ctx, c, id)
	return nil, err
}

func TestFeeOfADossierDeletedElsewhereStaysUntilAPersonDecides(t *testing.T) {
	const paid, corrected = "Hoa 8000 [] twice=false deleted=false", "Hoa -8000 [] twice=false deleted=false"
	for restore, want := range map[bool][]string{true: {paid}, false: {paid, corrected}} {
		c := newCounters(t)
		c.pay(c.a, "Hoa", 8000, nil)
		c.b.Write(engine.Change{Collection: "dossiers", Record: &c.dossier, Delete: true})
		c.expect("2026-11-23", "Hoa 8000 [] twice=false deleted=true")
		c.expect("2026-11-24")
		testkit.Equal(t, "the total", c.count(c.a, c.a, "2026-11-23").Total, 8000)
		testkit.Equal(t, "the total of another officer", c.count(c.a, outOfSight{c.a}, "2026-11-23").Total, 0)
		c.b.Write(engine.Change{Collection: "dossiers", Record: &c.dossier, Restore: restore, Delete: !restore})
		c.expect("2026-11-23", want...)
	}
}

func TestFeeOfABooksEntryDeletedElsewhereStays(t *testing.T) {
	c := newCounters(t)
	entry := c.a.Create("copies", map[string]any{
		"NguoiYeuCau": "Lò Thị Mai", "GiayTo": "Học bạ", "SoBan": int64(1), "NgayChungThuc": c.Now().UnixMilli(),
	})
	c.Sync(c.a, c.b)
	c.a.Edit("copies", entry, map[string]any{"Phi": int64(4000), "NguoiThu": "Hoa"})
	c.b.Write(engine.Change{Collection: "copies", Record: &entry, Delete: true})
	c.expect("2026-11-23", "Hoa 4000 [] twice=false deleted=true")
}

func TestFeeTakenOnBothMachinesShowsEachPaymentOnItsDay(t *testing.T) {
	c := newCounters(t)
	c.pay(c.a, "Hoa", 8000, "BL-1")
	c.Advance(24 * time.Hour)
	c.pay(c.b, "Lan", 16000, nil)
	c.expect("2026-11-23", "Hoa 8000 [BL-1] twice=true deleted=false")
	c.expect("2026-11-24", "Lan 16000 [] twice=true deleted=false")
	c.pay(c.a, "Lan", 16000, nil)
	c.expect("2026-11-23", "Hoa 8000 [BL-1] twice=false deleted=false", "Hoa -8000 [BL-1] twice=false deleted=false")
	c.expect("2026-11-24", "Lan 16000 [] twice=false deleted=false")
}

func TestTwoCorrectionsOfOnePaymentCountOnce(t *testing.T) {
	c := newCounters(t)
	c.pay(c.a, "Hoa", 8000, nil)
	c.Sync(c.a, c.b)
	c.pay(c.a, "Hoa", 8000, nil)
	c.pay(c.b, "Hoa", 8000, nil)
	c.expect("2026-11-23", "Hoa 8000 [] twice=false deleted=false")
}

func TestCashNamesThePayerUntilTheRecordIsDeleted(t *testing.T) {
	c := newCounters(t)
	c.pay(c.a, "Hoa", 8000, nil)
	c.a.Create("copies", map[string]any{
		"NguoiYeuCau": "Lò Văn Sơn", "GiayTo": "Học bạ", "SoBan": int64(1), "Phi": int64(4000),
		"NgayChungThuc": c.Now().UnixMilli() + 1,
	})
	expectPayers := func(want ...string) {
		t.Helper()
		var got []string
		for _, p := range c.count(c.a, c.a, "2026-11-23").Payments {
			got = append(got, p.Payer)
		}
		if !slices.Equal(got, want) {
			t.Errorf("the payers are %q, want %q", got, want)
		}
	}
	expectPayers("Lò Thị Mai", "Lò Văn Sơn")
	c.a.Write(engine.Change{Collection: "dossiers", Record: &c.dossier, Delete: true})
	expectPayers("", "", "Lò Văn Sơn") // The payment stays, with its correction.
}
