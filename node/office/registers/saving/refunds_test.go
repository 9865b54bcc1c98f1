package saving

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	december = "2026-12-30"
	january  = "2027-01-04"
	day      = 24 * time.Hour
)

// counter is a machine at which one dossier is worked on.
type counter struct {
	office
	world *testkit.World
	c     *schema.Collection
	id    crdt.RecordID
	cash  *cash.Service
}

// yearsEnd returns two machines on 30 December. Both have a dossier with an unpaid fee of 8,000 đồng.
func yearsEnd(t *testing.T) (a, b counter) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	machine := func(n *testkit.Node) counter {
		o := office{n, t, &reception.Desk{Engine: n, Pack: func() *schema.Pack { return pack }, Now: world.Now}}
		book := &cash.Service{Env: part.Env{Unfiltered: n.Engine, Pack: o.desk.Pack}}
		return counter{office: o, world: world, c: o.collection("dossiers"), cash: book}
	}
	a, b = machine(world.Box("03646")), machine(world.Laptop("03646"))
	a.id = testkit.Must(a.dossier(values{"Phi": int64(8000)})).ID
	b.id = a.id
	world.Advance(37 * day)
	a.sync(b)
	return a, b
}

func (m counter) sync(other counter)            { m.world.Sync(m.Node, other.Node) }
func (m counter) now() int64                    { return m.world.Now().UnixMilli() }
func (m counter) view() *engine.View            { return testkit.Must(m.Get(m.t.Context(), m.c.ID, m.id)) }
func (m counter) questions() []findings.Finding { return m.as(chairman).Findings(m.c, m.view()) }

func (m counter) because(me auth.Officer, reason string) Saver {
	s := m.as(me)
	s.Reason = reason
	return s
}

func (m counter) withoutFeeRight() Saver {
	s := m.because(clerk, "Rút")
	s.Fees = &FeeGuard{
		Desk: m.desk, Unfiltered: m.Node, Refuse: func(*schema.Collection) error { return errNoFee },
	}
	return s
}

func (m counter) change(s Saver, said values) error {
	_, err := m.edit(s, m.view(), said)
	return err
}

func (m counter) pay(me auth.Officer) {
	m.world.Advance(time.Minute)
	testkit.Check(m.t, m.change(m.as(me), values{"NgayThuPhi": m.now(), "NguoiThuPhi": me.Name}))
}

func (m counter) book(me auth.Officer, b feebook.Booking) error {
	return m.because(me, "Rút").Book(m.t.Context(), m.c, m.view(), m.view().Version, b)
}

func (m counter) refund(amount int64) error { return m.book(clerk, feebook.Booking{Amount: -amount}) }

// cancel cancels the first booking of a day that still stands.
func (m counter) cancel(me auth.Officer, day string) error {
	all := m.count(day).Payments
	i := slices.IndexFunc(all, func(p cash.Payment) bool { return p.Booking != "" })
	return m.book(me, feebook.Booking{Cancels: all[i].Booking})
}

func (m counter) choose(side string) { testkit.Check(m.t, m.chooseAs(m.as(chairman), side)) }

func (m counter) chooseAs(s Saver, side string) error {
	open := s.Findings(m.c, m.view())
	return findings.Settle(m.t.Context(), route.Caller{}, open, open[0].ID(), side)
}

// closeYear goes on to 4 January, and closes the book of 2026.
func (m counter) closeYear() {
	m.world.Advance(5 * day)
	event := closedbooks.Event{
		Key: closedbooks.Key{Register: m.c.ID, Year: 2026}, Action: closedbooks.Close, Seq: 1, Leader: "Páo",
	}
	testkit.Check(m.t, m.EachBookEntry(m.c, func(e closedbooks.Entry) { event.Seen = e.Known() }))
	testkit.Must(m.Save(m.t.Context(), engine.Save{
		Officer: "Páo", Class: crdt.ClassRecords, Keeper: closedbooks.Keeper,
		Changes: []engine.Change{{Collection: closedbooks.Collection, Values: testkit.Must(event.Values())}},
	}))
}

func (m counter) expectPointedOut(want ...string) {
	m.t.Helper()
	var got []string
	book := testkit.Must(m.Books())[closedbooks.Key{Register: m.c.ID, Year: 2026}]
	testkit.Check(m.t, m.EachBookEntry(m.c, func(e closedbooks.Entry) {
		d, _ := book.Compare(e)
		for _, f := range d.Fields {
			got = append(got, f.Name)
		}
	}))
	testkit.Equal(m.t, "the fields that the closed book points out", got, want)
}

func (m counter) count(day string) cash.Cash {
	caller := route.Caller{Records: visibletest.All(m.Node)}
	return testkit.Must(m.cash.Count(m.t.Context(), caller, &cash.Period{From: day}))
}

func (m counter) expectCash(day string, want ...string) {
	m.t.Helper()
	var got []string
	for _, p := range m.count(day).Payments {
		got = append(got, fmt.Sprint(p.Kind, " ", p.Officer, " ", p.Amount))
	}
	testkit.Equal(m.t, "the cash of "+day, got, want)
}

func expectError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got %v, want %v", got, want)
	}
}

func TestARefundInJanuaryLeavesTheClosedYearAsItWas(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(chairman)
	paid := a.now()
	testkit.Must(a.move(clerk, a.view(), "hand-over"))
	a.closeYear()
	a.expectCash(january)
	testkit.Check(t, a.refund(8000))
	a.sync(b)
	for _, m := range []counter{a, b} {
		m.expectCash(december, "payment Páo 8000")
		m.expectCash(january, "refund Hoa -8000")
		m.expectPointedOut()
		testkit.Equal(t, "the released field", m.view().Values["NgayThuPhi"], paid)
	}
}

func TestARefundNeedsMoneyAReasonTheRightAndTheCurrentVersion(t *testing.T) {
	a, _ := yearsEnd(t)
	testkit.Refused(t, "a refund of an unpaid fee", a.refund(1), node.Invalid)
	a.pay(clerk)
	for _, amount := range []int64{0, -maxPayment - 1, 8001, math.MinInt64} {
		testkit.Refused(t, fmt.Sprint("a refund of ", amount), a.refund(amount), node.Invalid)
	}
	seen := a.view().Version
	send := func(s Saver) error { return s.Book(t.Context(), a.c, a.view(), seen, feebook.Booking{Amount: -3000}) }
	expectError(t, send(a.withoutFeeRight()), errNoFee)
	expectError(t, send(a.because(clerk, " ")), ErrNoReason)
	testkit.Check(t, send(a.because(clerk, "Rút")))
	testkit.Refused(t, "the repeated request", send(a.because(clerk, "Rút")), node.Conflict)
	testkit.Refused(t, "more than is left", a.refund(5001), node.Invalid)
	testkit.Refused(t, "removing the payment", a.change(a.as(clerk), values{"NgayThuPhi": nil}), node.Conflict)
	testkit.Refused(t, "an unknown booking", a.book(clerk, feebook.Booking{Cancels: "x"}), node.Invalid)
	testkit.Equal(t, "paid after a part", a.view().Paid.Total(), 5000)
	testkit.Check(t, a.refund(5000))
	testkit.Equal(t, "paid after the rest", a.view().Paid.Total(), 0)
	testkit.Equal(t, "the repeated reason", a.count(december).Payments[2].Reason, "Rút")
	testkit.Check(t, a.refund(-8000))
	testkit.Refused(t, "cancelling what was paid in again", a.cancel(clerk, december), node.Conflict)
	a.expectCash(december, "payment Hoa 8000", "refund Hoa -3000", "refund Hoa -5000", "payment Hoa 8000")
}

func TestEqualRefundsOnTwoMachinesBothCountAndAreAskedAbout(t *testing.T) {
	for total, answer := range map[int64]func(counter){
		-16000: func(m counter) { m.choose("0") },
		-8000:  func(m counter) { testkit.Check(t, m.cancel(clerk, january)) },
	} {
		a, b := yearsEnd(t)
		a.pay(clerk)
		a.closeYear()
		a.sync(b)
		testkit.Check(t, errors.Join(a.refund(8000), b.refund(8000)))
		a.sync(b)
		b.expectCash(january, "refund Hoa -8000", "refund Hoa -8000")
		testkit.Equal(t, "the question", a.questions()[0].Kind, "refunds")
		testkit.Equal(t, "marked", a.count(january).Payments[0].Overdrawn, true)
		answer(a)
		answer(b)
		a.sync(b)
		testkit.Equal(t, "questions", len(b.questions()), 0)
		testkit.Equal(t, "January's cash", b.count(january).Total, total)
	}
}

func TestChoosingOneOfTwoPaymentsRefundsTheOtherToday(t *testing.T) {
	for _, side := range []string{"0", "1"} {
		a, b := yearsEnd(t)
		a.pay(clerk)
		b.pay(chairman)
		a.sync(b)
		a.world.Advance(5 * day)
		a.choose(side)
		a.expectCash(december, "payment Hoa 8000", "payment Páo 8000")
		a.expectCash(january, "refund Páo -8000")

		testkit.Check(t, a.cancel(clerk, january)) // She had paid only once.
		testkit.Equal(t, "the totals", []int64{a.count(december).Total, a.count(january).Total}, []int64{8000, 0})
	}
}

func TestOppositeChoicesOfAPaymentLoseNoEntry(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(clerk)
	b.pay(chairman)
	a.sync(b)
	a.world.Advance(5 * day)
	a.choose("0")
	b.choose("1")
	a.sync(b)
	testkit.Check(t, a.cancel(clerk, january))
	a.choose("0")
	a.expectCash(december, "payment Hoa 8000", "payment Páo 8000")
	a.expectCash(january, "refund Páo -8000", "refund Páo -8000", "correction Páo 8000")
}

func TestChoosingAnExemptionRefundsThePaymentToday(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(clerk)
	testkit.Check(t, b.change(b.as(clerk), values{"Phi": int64(0), "LyDoMienPhi": "Hộ nghèo"}))
	a.sync(b)
	a.world.Advance(5 * day)
	exempts := func(c findings.Choice) bool { return c.Values["LyDoMienPhi"] != nil }
	a.choose(fmt.Sprint(slices.IndexFunc(a.questions()[0].Choices, exempts)))
	a.expectCash(december, "payment Hoa 8000")
	a.expectCash(january, "refund Páo -8000")
}

func TestARefundOutlivesItsRecordAndFollowsACorrectedClock(t *testing.T) {
	a, _ := yearsEnd(t)
	a.pay(clerk)
	testkit.Check(t, a.refund(8000))
	a.world.Advance(5 * day)
	a.Edit(a.c.ID, a.id, values{"HoanPhiLuc": a.now()}) // as package redating does
	a.Write(engine.Change{Collection: a.c.ID, Record: &a.id, Delete: true})
	a.expectCash(december, "payment Hoa 8000", "refund Hoa -8000", "correction Hoa 8000")
	a.expectCash(january, "correction Hoa -8000")
}

func TestEachDaysCashIsWhatChangedHandsOnIt(t *testing.T) {
	for seed := range uint64(12) {
		random := rand.New(rand.NewPCG(seed, 0))
		a, b := yearsEnd(t)
		b.Clock.Shift(time.Duration(random.IntN(3)-1) * 400 * day) // Its stamps say nothing about the order.
		drawer := map[string]int64{}
		for range 20 {
			m, amount := []counter{a, b}[random.IntN(2)], 1000*(random.Int64N(8)-2)
			today := a.world.Now().In(a.c.Zone()).Format(time.DateOnly)
			switch {
			case random.IntN(4) == 0:
				a.sync(b)
			case m.view().Values["NgayThuPhi"] == nil:
				m.pay(clerk)
				drawer[today] += 8000
			case m.refund(amount) == nil:
				drawer[today] -= amount
			}
			a.world.Advance(time.Duration(random.IntN(2)) * day)
		}
		a.sync(b)
		for date, want := range drawer {
			got := []int64{a.count(date).Total, b.count(date).Total}
			testkit.Equal(t, fmt.Sprint("seed ", seed, ", ", date), got, []int64{want, want})
		}
	}
}

func TestARefundedOverchargeLeavesTheCashOnce(t *testing.T) {
	a, _ := yearsEnd(t)
	a.pay(clerk)
	testkit.Check(t, a.refund(3000))
	lower := func() error { return a.change(a.because(clerk, "Nhầm"), values{"Phi": int64(5000)}) }
	testkit.Refused(t, "lowering the fee as well", lower(), node.Conflict)
	testkit.Equal(t, "the cash", a.count(december).Total, int64(5000))
	testkit.Check(t, a.cancel(clerk, december))
	testkit.Check(t, lower())
	testkit.Equal(t, "the cash with the lower fee instead", a.count(december).Total, int64(5000))
}

func TestAFurtherPaymentCountsOnceAndOnItsOwnDay(t *testing.T) {
	a, _ := yearsEnd(t)
	more := func(s Saver) error {
		return s.Book(t.Context(), a.c, a.view(), a.view().Version, feebook.Booking{Amount: 3000})
	}
	testkit.Refused(t, "before the first payment", more(a.because(clerk, "Thiếu")), node.Invalid)
	a.pay(clerk)
	a.closeYear()
	expectError(t, more(a.withoutFeeRight()), errNoFee)
	testkit.Check(t, more(a.because(clerk, "Thiếu")))
	for _, said := range []values{{"Phi": int64(11000)}, {"NgayThuPhi": nil}} {
		testkit.Refused(t, "changing the first payment", a.change(a.because(chairman, "Nhầm"), said), node.Conflict)
	}
	testkit.Check(t, a.refund(11000))
	testkit.Check(t, more(a.withoutFeeRight())) // Anybody takes a refunded fee again.
	a.expectCash(december, "payment Hoa 8000")
	a.expectCash(january, "payment Hoa 3000", "refund Hoa -11000", "payment Hoa 3000")
	a.expectPointedOut()
}

func TestChoosingOneOfTwoPaymentsKeepsAFurtherOne(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(clerk)
	testkit.Check(t, a.book(clerk, feebook.Booking{Amount: 3000}))
	b.pay(chairman)
	a.sync(b)
	a.choose("0")
	testkit.Equal(t, "the cash", a.count(december).Total, int64(11000))
}

func TestAChoiceAboutRefundsNeedsTheRightToChangeFees(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(clerk)
	b.pay(chairman)
	a.sync(b)
	for _, side := range []string{"0", "1"} {
		expectError(t, a.chooseAs(a.withoutFeeRight(), side), errNoFee)
	}
	a.choose("0")
	a.sync(b)
	testkit.Check(t, errors.Join(a.refund(1000), b.refund(1000)))
	a.sync(b)
	expectError(t, a.chooseAs(a.withoutFeeRight(), "0"), errNoFee)
}

func TestDeletingAPaidRecordNeedsTheRightToChangeFees(t *testing.T) {
	a, _ := yearsEnd(t)
	check := func(s Saver) error { return s.CheckDeletion(a.c, a.id) }
	testkit.Check(t, check(a.withoutFeeRight()))
	a.pay(clerk)
	expectError(t, check(a.withoutFeeRight()), errNoFee)
	program := a.withoutFeeRight()
	program.Office.Relays = true
	testkit.Check(t, check(program))
	a.expectTold("deleting what she has taken today", check(a.as(clerk)))
	testkit.Check(t, a.refund(8000))
	testkit.Check(t, check(a.withoutFeeRight()))
	a.Write(engine.Change{Collection: a.c.ID, Record: &a.id, Delete: true})
	testkit.Check(t, check(a.withoutFeeRight()))
}

func TestASlipStatesTheFeeLessItsRefunds(t *testing.T) {
	a, _ := yearsEnd(t)
	fee := func() string {
		slip, _, err := a.desk.Print(a.view(), reception.Order{Form: "receipt", Anew: true})
		testkit.Check(t, err)
		return slip.Values["fee"]
	}
	testkit.Equal(t, "before it is paid", fee(), "8.000 đồng")
	a.pay(clerk)
	testkit.Check(t, a.refund(3000))
	testkit.Equal(t, "after a refund", fee(), "5.000 đồng")
}
