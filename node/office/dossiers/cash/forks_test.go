package cash

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// putBack makes machine a forget some work. The function that it returns ends the fork, which a's later saves lose.
func (c *counters) putBack(forgottenWork func()) (resolve func()) {
	image, province, log := c.a.Image(), c.Laptop("00001"), c.a.Log()
	forgottenWork()
	c.Push(c.a, province)
	c.a = image()
	return func() {
		for _, n := range []*testkit.Node{c.a, c.b} {
			testkit.Check(c.t, n.GiveWay(testkit.Must(province.Segment(log, 0, 0))))
			c.Push(province, n)
		}
	}
}

func (c *counters) receive() {
	c.dossier = c.a.Create("dossiers", map[string]any{"MaTTHC": "2.000635", "ChuHoSo": "Vàng A Tủa"})
}

// expectTotals syncs, and compares the cash of 22 and 23 November and its marks on both machines.
func (c *counters) expectTotals(want [2]int64, doubted, twice bool) {
	c.t.Helper()
	c.Sync(c.a, c.b)
	for _, on := range []*testkit.Node{c.a, c.b} {
		first, second := c.count(on, on, "2026-11-22"), c.count(on, on, "2026-11-23")
		testkit.Equal(c.t, "the totals", [2]int64{first.Total, second.Total}, want)
		on.Figures().Wait()
		for i, day := range []string{"2026-11-22", "2026-11-23"} {
			q := figures.Query{Range: testkit.Must(tally.ParseRange(day))}
			fees := testkit.Must(on.Figures().Values(c.t.Context(), q, "dossiers.fees"))[0]
			testkit.Equal(c.t, "the figure of "+day, int64(fees.N), want[i])
		}
		for _, p := range slices.Concat(first.Payments, second.Payments) {
			marks := []bool{p.Conflict, p.Twice, p.Overdrawn}
			testkit.Equal(c.t, "conflict, twice and overdrawn", marks, []bool{doubted, twice, false})
		}
	}
}

func TestFeeChangedBeforeItIsSavedAgainCountsOnce(t *testing.T) {
	yesterday := testkit.Start.AddDate(0, 0, -1).UnixMilli()
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	refund := map[string]any{}
	booking := feebook.Booking{AtMS: testkit.Start.UnixMilli(), Officer: "Lan", Amount: -3000}
	testkit.Check(t, feebook.Book{Paid: 8000}.Append(dossiers, refund, booking))
	for _, test := range []struct {
		name    string
		change  map[string]any
		want    [2]int64
		doubted bool
	}{
		{"corrected", map[string]any{"Phi": int64(5000)}, [2]int64{0, 5000}, true},
		{"redated", map[string]any{"NgayThuPhi": yesterday}, [2]int64{8000, 0}, true},
		{"both", map[string]any{"NgayThuPhi": yesterday, "Phi": int64(9000)}, [2]int64{9000, 0}, true},
		{"another officer", map[string]any{"NguoiThuPhi": "Lan"}, [2]int64{0, 8000}, true},
		{"taken back", map[string]any{"NgayThuPhi": nil}, [2]int64{0, 0}, true},
		{"refunded", refund, [2]int64{0, 5000}, false},
	} {
		for _, ahead := range []time.Duration{0, 365 * 24 * time.Hour} {
			t.Run(fmt.Sprint(test.name, ", clock ahead by ", ahead), func(t *testing.T) {
				c := newCounters(t)
				resolve := c.putBack(c.receive)
				c.a.Clock.Shift(ahead)
				c.receive()
				c.pay(c.a, "Hoa", 8000, nil)
				c.Sync(c.a, c.b)
				c.b.Edit("dossiers", c.dossier, test.change)
				resolve()
				c.expectTotals(test.want, test.doubted, false)
				shown := testkit.Must(c.a.Get(t.Context(), "dossiers", c.dossier)).Values
				for name, want := range test.change {
					testkit.Equal(t, "the dossier's "+name, shown[name], want)
				}

				c.b.Edit("dossiers", c.dossier, test.change) // She confirms it.
				c.expectTotals(test.want, false, false)
			})
		}
	}
}

func TestFeeFromBeforeAForkCountsOnceIfItIsRedatedWithALosingField(t *testing.T) {
	c := newCounters(t)
	c.pay(c.a, "Hoa", 8000, nil)
	resolve := c.putBack(func() { c.a.Edit("dossiers", c.dossier, map[string]any{"ChuHoSo": "Lò Thị May"}) })
	c.a.Edit("dossiers", c.dossier, map[string]any{"SoBienLai": "BL-1"})
	c.Sync(c.a, c.b)
	yesterday := testkit.Start.AddDate(0, 0, -1).UnixMilli()
	c.b.Edit("dossiers", c.dossier, map[string]any{"SoBienLai": "BL-2", "NgayThuPhi": yesterday})
	resolve()
	c.expectTotals([2]int64{8000, 0}, true, false)
}

func TestFeeTakenInBothHistoriesStaysTwoPayments(t *testing.T) {
	c := newCounters(t)
	resolve := c.putBack(func() { c.pay(c.a, "Hoa", 8000, nil) })
	c.pay(c.a, "Hoa", 8000, nil)
	c.Sync(c.a, c.b)
	c.b.Edit("dossiers", c.dossier, map[string]any{"NgayThuPhi": testkit.Start.AddDate(0, 0, -1).UnixMilli()})
	resolve()
	c.expectTotals([2]int64{8000, 8000}, true, true)
}

func TestFeeOfADossierDeletedDuringAForkIsMarked(t *testing.T) {
	c := newCounters(t)
	c.pay(c.a, "Hoa", 8000, nil)
	resolve := c.putBack(func() { c.a.Create("petitions", map[string]any{"NoiDung": "Đường hỏng"}) })
	c.a.Edit("dossiers", c.dossier, map[string]any{"ChuHoSo": "Lò Thị May"})
	c.Sync(c.a, c.b)
	c.b.Write(engine.Change{Collection: "dossiers", Record: &c.dossier, Delete: true})
	resolve()
	c.expect("2026-11-23", "Hoa 8000 [] twice=false deleted=true")
}
