package rules_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVersionsFollowTheWordsAndReadOnlyWhatHasChanged(t *testing.T) {
	f := newFixture(t)
	describe := func(w rules.Word) string { return fmt.Sprint(w.From, w.Until, w.Values["TrangDau"]) }
	check := func(when string) (reads int) {
		f.Sync(f.hub, f.box)
		f.box.Restart()
		var want []string
		for _, w := range testkit.Must(rules.Words(f.box, f.office.Pack, "copy_fees")) {
			want = append(want, describe(w))
		}
		var got []string
		reads = f.box.Reads(func() { got = testkit.Must(rules.Versions(f.box, f.office.Pack, "copy_fees", describe)) })
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", when, got, want)
		}
		return reads
	}
	check("at first")
	withdrawn := f.send(fee(1000, "2030-01-01"))
	few := check("one rule")
	for year := 2010; year < 2020; year++ {
		f.send(fee(2000, fmt.Sprint(year, "-01-01")))
	}
	check("earlier rules arrive late")
	f.box.Create("copy_fees", map[string]any{
		"TuNgay": "2031-01-01", "TrangDau": int64(500), "TrangSau": int64(500), "CanCu": "QĐ 1",
	})
	check("the office's own")
	f.send(fee(3000, "2031-01-01"))
	if many := check("a rule for the same day"); many > few {
		t.Errorf("%d reads become %d", few, many)
	}
	testkit.Check(t, f.province.End(t.Context(), "Lan", withdrawn, "2029-12-31"))
	check("withdrawn")
}

func TestTheListReadsOneCopyOfARuleThatIsConfirmedOrCannotHaveArrived(t *testing.T) {
	const sent = 20
	f := newFixture(t)
	for year := range sent {
		f.send(fee(2000, fmt.Sprint(2010+year, "-01-01")))
	}
	f.Sync(f.hub, f.box)
	testkit.Check(t, f.office.Confirm(t.Context()))
	f.Sync(f.hub, f.box)
	want := testkit.Must(f.province.List())
	f.hub.Restart()
	reads := f.hub.Reads(func() {
		if got := testkit.Must(f.province.List()); len(got) != sent || !reflect.DeepEqual(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
	if reads >= 2*sent {
		t.Errorf("%d rules take %d reads", sent, reads)
	}
}

func TestARuleThatAnOfficesMachineHasForgedIsNotListed(t *testing.T) {
	f := newFixture(t)
	impostor := f.Impostor("00001")
	own := f.province.Communes[:1]
	forger := &rules.Book{Pack: f.office.Pack, Engine: impostor, SaveIn: impostor.SaveIn, Communes: own}
	testkit.Must(forger.Send(t.Context(), "Lan", fee(1000, "2030-01-01")))
	f.Push(impostor, f.box)
	f.Push(impostor, f.hub)
	for name, book := range map[string]*rules.Book{"office": f.office, "province": f.province} {
		if listed := testkit.Must(book.List()); len(listed) > 0 {
			t.Errorf("the %s lists %+v", name, listed[0])
		}
	}
}
