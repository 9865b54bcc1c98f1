package feebook_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// office has two machines that share a dossier with a fee of 8,000 đồng, which hasn't been paid.
type office struct {
	t     *testing.T
	world *testkit.World
	a, b  *testkit.Node
	c     *schema.Collection
	id    crdt.RecordID
}

func newOffice(t *testing.T) office {
	w := testkit.NewWorld(t)
	o := office{t: t, world: w, a: w.Box("03646"), b: w.Laptop("03646")}
	o.c, _ = testkit.Pack(t).Collection("dossiers")
	o.id = o.a.Create(o.c.ID, values{
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": o.noon(1), "Phi": int64(8000),
	})
	o.sync()
	return o
}

// noon returns that time of a day of November 2026.
func (o office) noon(day int) int64 {
	return time.Date(2026, 11, day, 12, 0, 0, 0, o.c.Zone()).UnixMilli()
}

func (o office) sync()              { o.world.Sync(o.a, o.b) }
func (o office) edit(change values) { o.a.Edit(o.c.ID, o.id, change) }
func (o office) remove()            { o.a.Write(engine.Change{Collection: o.c.ID, Record: &o.id, Delete: true}) }

func (o office) pay(n *testkit.Node, day int) {
	n.Edit(o.c.ID, o.id, values{"NgayThuPhi": o.noon(day), "NguoiThuPhi": "Hoa"})
}

func (o office) refund(n *testkit.Node, day int, amount int64) string {
	return n.BookMoney(o.c, o.id, feebook.Booking{AtMS: o.noon(day), Officer: "Hoa", Amount: -amount})
}

// expect compares the money of the first three days in the book, in the figure and in the records behind that.
func (o office) expect(n *testkit.Node, want [3]int64) {
	o.t.Helper()
	book, _, err := n.FeeBook(o.c, o.id)
	testkit.Check(o.t, err)
	var booked, counted, listed [3]int64
	for _, day := range book.Money(o.c) {
		booked[time.UnixMilli(day.AtMS).In(o.c.Zone()).Day()-1] += day.Amount
	}
	for i := range want {
		q := figures.Query{Range: testkit.Must(tally.ParseRange(fmt.Sprint("2026-11-0", i+1)))}
		counted[i] = int64(testkit.Must(n.Figures().Values(o.t.Context(), q, "dossiers.fees"))[0].N)
		testkit.Check(o.t, n.Figures().Hits(o.t.Context(), q, "dossiers.fees", func(hit figures.Hit) bool {
			listed[i] += hit.Amount
			return true
		}))
	}
	testkit.Equal(o.t, "booked, counted and listed", [][3]int64{booked, counted, listed}, [][3]int64{want, want, want})
}

func TestMoneyCountsOnTheDayOnWhichItMoved(t *testing.T) {
	for _, c := range []struct {
		name   string
		after  func(o office) // the payment on the first day
		days   [3]int64
		stated int64 // on a paper; -1 if the record is deleted
	}{
		{"nothing", func(office) {}, [3]int64{8000}, 8000},
		{"a later refund", func(o office) { o.refund(o.a, 3, 3000) }, [3]int64{8000, 0, -3000}, 5000},
		{"a whole refund at once", func(o office) { o.refund(o.a, 1, 8000) }, [3]int64{}, 0},
		{"a further payment", func(o office) { o.refund(o.a, 2, -2000) }, [3]int64{8000, 2000}, 10_000},
		{"a cancelled refund", func(o office) {
			o.a.BookMoney(o.c, o.id, feebook.Booking{AtMS: o.noon(3), Cancels: o.refund(o.a, 2, 3000)})
		}, [3]int64{8000}, 8000},
		{"a corrected amount", func(o office) { o.edit(values{"Phi": int64(6000)}) }, [3]int64{6000}, 6000},
		{"a corrected day", func(o office) { o.pay(o.a, 2) }, [3]int64{0, 8000}, 8000},
		{"a payment taken back", func(o office) { o.edit(values{"NgayThuPhi": nil}) }, [3]int64{}, 8000},
		{"a payment on another machine", func(o office) { o.pay(o.b, 2) }, [3]int64{8000, 8000}, 16_000},
		{"refunds on two machines", func(o office) {
			o.sync()
			o.refund(o.a, 2, 8000)
			o.refund(o.b, 3, 8000)
		}, [3]int64{8000, -8000, -8000}, 0},
		{"a refund whose wrong date is put right", func(o office) {
			o.refund(o.a, 400, 3000)
			o.edit(values{"HoanPhiLuc": o.noon(2)})
		}, [3]int64{8000, -3000}, 5000},
		{"a deletion", office.remove, [3]int64{}, -1},
		{"a deletion after a refund", func(o office) {
			o.refund(o.a, 2, 8000)
			o.remove()
		}, [3]int64{8000, -8000}, -1},
		{"a deletion beside a refund", func(o office) {
			o.sync()
			o.refund(o.b, 2, 3000)
			o.remove()
		}, [3]int64{8000, -3000}, 5000},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice(t)
			o.expect(o.a, [3]int64{})
			o.pay(o.a, 1)
			c.after(o)
			o.sync()
			o.expect(o.a, c.days)
			o.expect(o.b, c.days)
			o.b.Figures().Renew()
			o.b.Figures().Wait()
			o.expect(o.b, c.days)
			if c.stated >= 0 {
				v := testkit.Must(o.b.Get(t.Context(), o.c.ID, o.id))
				testkit.Equal(t, "on a paper", v.Paid.Stated(o.c, v.Values)["Phi"], c.stated)
			}
		})
	}
}

func TestARefundLeavesTheCashOfTheOfficerWhoPaidItOut(t *testing.T) {
	o := newOffice(t)
	o.pay(o.a, 1)
	o.a.BookMoney(o.c, o.id, feebook.Booking{AtMS: o.noon(1) + 1, Officer: "Lan", Amount: -3000})
	want := feebook.Money{
		{AtMS: o.noon(1), Officer: "Hoa", Amount: 8000}, {AtMS: o.noon(1) + 1, Officer: "Lan", Amount: -3000},
	}
	testkit.Equal(t, "the money", testkit.Must(o.a.Get(t.Context(), o.c.ID, o.id)).Paid, want)
}

func TestEveryRegisterThatTakesFeesHasAFigureOfThem(t *testing.T) {
	pack := testkit.Pack(t)
	for _, c := range pack.Collections {
		figure, defined := pack.Figure(c.ID + ".fees")
		testkit.Equal(t, c.ID, defined && figure.Measure.Over == schema.OverPayments, c.Fee != nil)
	}
}
