package rules_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// fixture is a province with three communes, and the box of the first.
type fixture struct {
	*testkit.World
	t                *testing.T
	hub, box         *testkit.Node
	province, office *rules.Book
}

func newFixture(t *testing.T) *fixture {
	t.Parallel()
	f := &fixture{World: testkit.NewWorld(t), t: t}
	f.hub, f.box = f.Province("00001", "00002", "00003"), f.Box("00001")
	f.office = &rules.Book{Pack: testkit.Pack(t), Engine: f.box}
	f.province = &rules.Book{
		Pack: testkit.Pack(t), Engine: f.hub, SaveIn: f.hub.SaveIn,
		Communes: []places.Commune{{Code: "00001"}, {Code: "00002"}, {Code: "00003"}},
	}
	return f
}

func (f *fixture) send(d rules.Draft) string {
	f.Advance(time.Second)
	return testkit.Must(f.province.Send(f.t.Context(), "Lan", d))
}

// listed describes each rule by its days and the number of its communes, in the order of the days.
func (f *fixture) listed() (all []string) {
	for _, r := range testkit.Must(f.province.List()) {
		all = append(all, fmt.Sprintf("%s..%s/%d", r.From, r.Until, len(r.Queued)+len(r.Arrived)+len(r.Applied)))
	}
	return slices.Sorted(slices.Values(all))
}

// feeOn returns the fee for a first page that counts in the office on a day.
func (f *fixture) feeOn(day string) (amount any) {
	f.Sync(f.hub, f.box)
	for _, w := range testkit.Must(rules.Words(f.box, f.office.Pack, "copy_fees")) {
		if w.On(day) {
			amount = w.Values["TrangDau"]
		}
	}
	return amount
}

func fee(amount int64, from string, communes ...string) rules.Draft {
	return rules.Draft{
		Kind: "copy_fees", From: from, Basis: "Nghị quyết 1", Communes: communes,
		Values: map[string]any{"TrangDau": amount, "TrangSau": int64(1000)},
	}
}

func dayOff(day string) rules.Draft {
	return rules.Draft{Kind: "office_days", From: day, Basis: "Thông báo 2", Values: map[string]any{"Ten": "Nghỉ lễ"}}
}

func TestKindsNameOnlyFieldsThatThePackHas(t *testing.T) {
	for _, kind := range rules.Kinds {
		c, ok := testkit.Pack(t).Collection(kind.Collection)
		if !ok {
			t.Fatalf("the pack has no collection %s", kind.Collection)
		}
		for _, name := range append([]string{kind.From, kind.Until, kind.Basis}, kind.Same...) {
			if _, ok := c.Field(name); !ok && name != "" {
				t.Errorf("%s has no field %s", kind.Collection, name)
			}
		}
	}
}

func TestSendRefusesABadDraftAndSavesNothing(t *testing.T) {
	f := newFixture(t)
	for name, spoil := range map[string]func(*rules.Draft){
		"a register":               func(d *rules.Draft) { d.Kind = "dossiers" },
		"no first day":             func(d *rules.Draft) { d.From = "" },
		"an end before the start":  func(d *rules.Draft) { d.Until = "2026-11-30" },
		"a blank basis":            func(d *rules.Draft) { d.Basis = " " },
		"a negative fee":           func(d *rules.Draft) { d.Values["TrangDau"] = int64(-1) },
		"a missing required field": func(d *rules.Draft) { delete(d.Values, "TrangSau") },
	} {
		d := fee(3000, "2026-12-01")
		spoil(&d)
		_, err := f.province.Send(t.Context(), "Lan", d)
		testkit.Refused(t, name, err, node.Invalid)
	}
	testkit.Equal(t, "rules", f.listed(), "[]")
}

func TestARuleHoldsFromItsFirstDayToItsLastAndNeverOnceWithdrawn(t *testing.T) {
	f := newFixture(t)
	shipped := f.feeOn("2026-12-01")
	id := f.send(fee(3333, "2026-12-01"))
	testkit.Check(t, f.province.End(t.Context(), "Lan", id, "2026-12-10"))
	for day, want := range map[string]any{
		"2026-11-30": shipped, "2026-12-01": 3333, "2026-12-10": 3333, "2026-12-11": shipped,
	} {
		testkit.Equal(t, day, f.feeOn(day), want)
	}
	testkit.Refused(t, "ending it by its old ID", f.province.End(t.Context(), "Lan", id, ""), node.NotFound)
	testkit.Check(t, f.province.End(t.Context(), "Lan", testkit.Must(f.province.List())[0].ID, ""))
	testkit.Equal(t, "once withdrawn", f.feeOn("2026-12-01"), shipped)
}

func TestTheLaterFirstDayWinsAndOnTheSameDayTheOfficeDoes(t *testing.T) {
	f := newFixture(t)
	f.box.Create("copy_fees", map[string]any{
		"TuNgay": "2026-12-01", "TrangDau": int64(1111), "TrangSau": int64(0), "CanCu": "Của xã",
	})
	f.send(fee(2222, "2026-12-01"))
	f.send(fee(3333, "2026-12-05"))
	testkit.Equal(t, "on the same day", f.feeOn("2026-12-01"), 1111)
	testkit.Equal(t, "from the later day", f.feeOn("2026-12-05"), 3333)
	list := testkit.Must(f.province.List())
	testkit.Equal(t, "communes with their own, by rule", [][]string{list[0].Own, list[1].Own}, "[[] [00001]]")
}

func TestSendingARuleAgainMakesItTheLatestOfItsDayWithoutACopy(t *testing.T) {
	f := newFixture(t)
	first := f.send(fee(1111, "2026-12-01"))
	f.send(fee(2222, "2026-12-01"))
	testkit.Equal(t, "after the second", f.feeOn("2026-12-01"), 2222)
	testkit.Equal(t, "the ID of the repeat", f.send(fee(1111, "2026-12-01")), first)
	testkit.Equal(t, "after the repeat", f.feeOn("2026-12-01"), 1111)
	testkit.Equal(t, "rules", len(f.listed()), 2)
}

func TestAnOfficeConfirmsEachEditionOfARule(t *testing.T) {
	f := newFixture(t)
	status := func() [][]string {
		r := testkit.Must(f.province.List())[0]
		return [][]string{r.Queued, r.Arrived, r.Applied}
	}
	id := f.send(fee(3000, "2026-12-01", "00001"))
	testkit.Equal(t, "sent", status(), "[[00001] [] []]")
	f.Sync(f.hub, f.box)
	testkit.Equal(t, "signed for", status(), "[[] [00001] []]")
	testkit.Check(t, f.office.Confirm(t.Context()))
	testkit.Check(t, f.office.MarkSeen(t.Context(), "Hoa"))
	f.Sync(f.hub, f.box)
	testkit.Equal(t, "confirmed", status(), "[[] [] [00001]]")
	testkit.Equal(t, "unseen", testkit.Must(f.office.Unseen()), 0)

	testkit.Check(t, f.province.End(t.Context(), "Lan", id, "2026-12-31"))
	testkit.Equal(t, "ended", status(), "[[00001] [] []]")
	f.Sync(f.hub, f.box)
	testkit.Equal(t, "unseen after the end", testkit.Must(f.office.Unseen()), 1)
}

func TestAnOfficeConfirmsMoreRulesThanOneEntryHolds(t *testing.T) {
	f := newFixture(t)
	for i := range crdt.MaxRecords + 1 {
		f.send(fee(int64(i), "2026-12-01", "00001"))
	}
	f.Sync(f.hub, f.box)
	testkit.Check(t, f.office.Confirm(t.Context()))
	testkit.Check(t, f.office.MarkSeen(t.Context(), "Hoa"))
	testkit.Equal(t, "unseen", testkit.Must(f.office.Unseen()), 0)
}

func TestAReplacedRuleEndsTheDayBeforeButAMovedDayOffIsWithdrawn(t *testing.T) {
	f := newFixture(t)
	next, moved := fee(2222, "2026-12-10"), dayOff("2027-01-08")
	next.Replaces, moved.Replaces = f.send(fee(1111, "2026-12-01")), f.send(dayOff("2027-01-04"))
	f.send(next)
	f.send(moved)
	testkit.Equal(t, "rules", f.listed(),
		"[2026-12-01..2026-12-09/3 2026-12-10../3 2027-01-04..2027-01-03/3 2027-01-08../3]")

	next.Values["TrangDau"] = int64(4444)
	_, err := f.province.Send(t.Context(), "Minh", next)
	testkit.Refused(t, "a colleague's replacement of the same rule", err, node.NotFound)
}

func TestAnInterruptedReplacementIsCompletedByARetryAfterARestart(t *testing.T) {
	for committed := range 4 {
		t.Run(fmt.Sprint("after ", committed), func(t *testing.T) {
			f := newFixture(t)
			next := fee(2222, "2026-12-10", "00002", "00003")
			next.Replaces = f.send(fee(1111, "2026-12-01", "00001", "00002"))
			f.hub.FailAfter(committed)
			_, err := f.province.Send(t.Context(), "Lan", next)
			testkit.Equal(t, "the first attempt", err, testkit.ErrInterrupted)
			f.hub.Restart()
			f.send(next)
			testkit.Equal(t, "rules", f.listed(), "[2026-12-01..2026-12-09/2 2026-12-10../2]")
		})
	}
}

func TestARuleIsListedOnceWhileItIsBeingWithdrawn(t *testing.T) {
	f := newFixture(t)
	id := f.send(fee(1111, "2026-12-01"))
	f.hub.FailAfter(1)
	testkit.Equal(t, "the first attempt", f.province.End(t.Context(), "Lan", id, ""), testkit.ErrInterrupted)
	f.hub.Restart()
	testkit.Equal(t, "meanwhile", f.listed(), "[2026-12-01../2]")
	testkit.Check(t, f.province.End(t.Context(), "Lan", id, ""))
	testkit.Equal(t, "afterwards", f.listed(), "[2026-12-01..2026-11-30/3]")
	f.Advance(time.Hour)
	f.send(fee(1111, "2026-12-01", "00001"))
	testkit.Equal(t, "sent again to one", f.listed(), "[2026-12-01../1 2026-12-01..2026-11-30/2]")
}

func TestTitlesTellRulesWithOneBasisApart(t *testing.T) {
	f := newFixture(t)
	f.send(dayOff("2027-01-04"))
	testkit.Equal(t, "the title", rules.TitleOf(f.hub.All(rules.Collection)[0].Values), "Nghỉ lễ 04/01/2027 (Thông báo 2)")
}

func TestAnEndedCodeItemStillNamesItsCode(t *testing.T) {
	f := newFixture(t)
	f.send(rules.Draft{
		Kind: "code_items", From: "2026-12-01", Until: "2026-12-31", Basis: "Quyết định 3",
		Values: map[string]any{"DanhSach": "LinhVucPhanAnh", "Ma": "cho-phien", "TenVI": "Chợ phiên"},
	})
	f.Sync(f.hub, f.box)
	for day, want := range map[string]string{"2026-11-30": "[]", "2026-12-31": "[false]", "2027-01-01": "[true]"} {
		var ended []bool
		for _, item := range testkit.Must(rules.Items(f.box, f.office.Pack, day)) {
			ended = append(ended, item.Item.Ended)
		}
		testkit.Equal(t, "ended on "+day, ended, want)
	}
}

func TestRulesOfAProvinceThatOnceLeaptHaveTodaysDateAndKeepTheirOrder(t *testing.T) {
	f := newFixture(t)
	f.hub.Clock.Shift(365 * 24 * time.Hour)
	f.send(dayOff("2026-12-24"))
	f.hub.Clock.Shift(0)
	for _, amount := range []int64{3000, 4000, 5000, 6000} {
		id := f.send(fee(amount, "2026-12-01"))
		testkit.Equal(t, "the fee", f.feeOn("2026-12-01"), amount)
		all := testkit.Must(f.province.List())
		sent := all[slices.IndexFunc(all, func(r *rules.Rule) bool { return r.ID == id })]
		testkit.Equal(t, "sent at", sent.AtMS, f.Now().UnixMilli())
	}
}

func TestAReplacementIsStoredUnderAKindThatOlderProgramsIgnore(t *testing.T) {
	f := newFixture(t)
	d := rules.Draft{Kind: rules.Procedures, From: "2027-03-01", Basis: "Quyết định 3", Communes: []string{"00002"},
		Values: map[string]any{"Ma": "9.000001", "Ten": "Khai tử", "ThayCho": "1.000656"}}
	f.send(d)
	testkit.Check(t, f.province.Post(t.Context(), testkit.Must(f.province.Letter("Lan", d)), []string{"00001"}))
	testkit.Equal(t, "one rule, whether or not it goes in waves", f.listed(), []string{"2027-03-01../2"})
	testkit.Check(t, f.hub.EachPlaced(rules.Collection, func(p engine.Placed) error {
		testkit.Equal(t, "the stored kind", p.Values["Loai"], any("own_procedures/replacing"))
		return nil
	}))
	f.Sync(f.hub, f.box)
	testkit.Check(t, f.office.Confirm(t.Context()))
	f.Sync(f.hub, f.box)
	r := testkit.Must(f.province.List())[0]
	testkit.Equal(t, "the rule", fmt.Sprint(r.Kind, r.Applied, r.Generation), "own_procedures[00001] 3")
}

func TestOnlyTheWantedKindAndYearsOfRulesAreRead(t *testing.T) {
	f := newFixture(t)
	for _, day := range []string{"2030-12-31", "2031-01-01", "2040-05-01"} {
		f.send(dayOff(day))
	}
	f.send(fee(2000, "2020-01-01"))
	testkit.Equal(t, "the fee", f.feeOn("2031-01-01"), any(int64(2000)))
	var days []string
	for _, w := range testkit.Must(rules.DaysSince(f.box, f.office.Pack, 2031)) {
		days = append(days, w.From)
	}
	testkit.Equal(t, "the days", days, []string{"2031-01-01", "2040-05-01"})

	reads := func() int {
		return f.box.Reads(func() { testkit.Must(rules.Words(f.box, f.office.Pack, "copy_fees")) })
	}
	few := reads()
	f.send(dayOff("2041-05-01"))
	f.Sync(f.hub, f.box)
	testkit.Equal(t, "reads for the fees after another day off", reads(), few)
}
