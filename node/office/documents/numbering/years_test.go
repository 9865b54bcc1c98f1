package numbering

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// sharedNumbers returns the year and the numbers of each reported group.
func (m *machine) sharedNumbers() (all []string) {
	for _, duplicate := range m.status().Duplicates {
		all = append(all, duplicate.Year)
		for _, d := range duplicate.Documents {
			all = append(all, d.Number)
		}
	}
	return all
}

// numberInBothYears lets a holder number a document 03 of 2026. A backup from before that is restored in January, and
// numbers it again after lastInJanuary. It returns the restored machine, once it has both numbers.
func numberInBothYears(o *office, lastInJanuary int64) (*machine, crdt.RecordID) {
	pc := o.add("PC")
	id := pc.issue("TB")
	restore := pc.backup()
	pc.confirm(outgoing, 2)
	o.Advance(40 * day)
	restored := restore()
	check(o.t, restored.tryConfirm(outgoing, NumberConfirmation{Last: lastInJanuary, Today: "2027-01-02"}))
	o.Push(pc.node, restored.node)
	return restored, id
}

func TestNumberThatOneDocumentGotInTwoYearsIsReportedInTheYearOfItsDate(t *testing.T) {
	pc, id := numberInBothYears(newOffice(t), 2)
	equal(t, "its date", pc.view(outgoing, id).Values["NgayBanHanh"], "2026-11-23")
	equal(t, "alone", pc.sharedNumbers(), "[]")
	pc.node.Create(outgoing, map[string]any{
		"Loai": "TB", "TrichYeu": "Thử", "SoDi": "03/TB-UBND", "NgayBanHanh": "2026-12-01", "DaySo": "outgoing/2026",
	})
	equal(t, "beside another of that number", pc.sharedNumbers(), "[2026 03/TB-UBND 03/TB-UBND]")
}

func TestDocumentWithTwoNumbersHasTheDateAndSeriesOfTheOneThatItShows(t *testing.T) {
	given := map[any]string{"03/TB-UBND": "[2026-11-23 outgoing/2026]", "01/TB-UBND": "[2027-01-02 outgoing/2027]"}
	for chosen := range given {
		t.Run(fmt.Sprint(chosen), func(t *testing.T) {
			pc, id := numberInBothYears(newOffice(t), 0)
			v := pc.view(outgoing, id).Values
			equal(t, "before the choice", []any{v["NgayBanHanh"], v["DaySo"]}, given[v["SoDi"]])

			pc.node.Edit(outgoing, id, map[string]any{"SoDi": chosen})
			v = pc.view(outgoing, id).Values
			equal(t, "after it", []any{v["NgayBanHanh"], v["DaySo"]}, given[chosen])
			for _, date := range []string{"2026-11-23", "2027-01-02"} {
				found := testkit.Must(pc.node.Search(t.Context(), engine.Query{
					Collection: outgoing, Limit: 10,
					Filters: []engine.Filter{{Field: "NgayBanHanh", Op: engine.Equal, Value: date}},
				}))
				equal(t, "it is found under "+date, len(found.Items) == 1, date == v["NgayBanHanh"])
			}
		})
	}
}

func TestOppositeChoicesOfANumberAreAskedAgainAndKeepTheirDates(t *testing.T) {
	o := newOffice(t)
	pc, id := numberInBothYears(o, 0)
	laptop := o.add("Xách tay")
	pc.meet(laptop)
	pc.node.Edit(outgoing, id, map[string]any{"SoDi": "03/TB-UBND"})
	o.Advance(day)
	laptop.node.Edit(outgoing, id, map[string]any{"SoDi": "01/TB-UBND"})
	pc.meet(laptop)
	for _, m := range []*machine{pc, laptop} {
		v := m.view(outgoing, id)
		equal(t, "conflicts", v.Conflicts, "[SoDi]")
		equal(t, "number and date", []any{v.Values["SoDi"], v.Values["NgayBanHanh"]}, "[01/TB-UBND 2027-01-02]")
	}
}

func TestTypedNumberKeepsTheDateThatADocumentWithTwoNumbersShowed(t *testing.T) {
	pc, id := numberInBothYears(newOffice(t), 0)
	pc.node.Create(outgoing, map[string]any{
		"Loai": "TB", "TrichYeu": "Thử", "SoDi": "01/TB-UBND", "NgayBanHanh": "2027-01-02",
	})
	check(t, pc.renumber(outgoing, id, "01a/TB-UBND"))
	v := pc.view(outgoing, id).Values
	equal(t, "date and series", []any{v["NgayBanHanh"], v["DaySo"]}, []any{"2027-01-02", nil})
}

func TestDateThatIsCorrectedIntoAnotherYearTakesItsNumberThere(t *testing.T) {
	for _, kind := range []string{"TB", "TTr"} {
		t.Run(kind, func(t *testing.T) {
			pc := newOffice(t).add("PC")
			pc.confirm(outgoing, 0)
			pc.issue("TB")
			pc.issue("TB")
			pc.ahead = 365 * day
			check(t, pc.tryConfirm(outgoing, NumberConfirmation{Today: "2027-11-23"}))
			misdated := pc.issue(kind)
			pc.ahead = 0
			check(t, pc.tryConfirm(outgoing, NumberConfirmation{Last: 2, Today: "2026-11-23"}))
			equal(t, "in different years", pc.sharedNumbers(), "[]")

			pc.node.Edit(outgoing, misdated, map[string]any{"NgayBanHanh": "2026-11-23"})
			equal(t, "in one year", pc.sharedNumbers(), []string{"2026", "01/TB-UBND", "01/" + kind + "-UBND"})
			refused(t, "typing a number of that year", pc.renumber(outgoing, misdated, "02/TB-UBND"), node.Conflict)
			check(t, pc.renumber(outgoing, misdated, ""))
			equal(t, "its new number", pc.number(misdated), "03/"+kind+"-UBND")
			equal(t, "afterwards", pc.sharedNumbers(), "[]")
		})
	}
}

func TestNumberKeepsItsDateEvenIfTheDocumentHadThatDateAlready(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	id := pc.issue("TB")
	pc.node.Edit(outgoing, id, map[string]any{"NgayBanHanh": "2026-11-23"})
	restore := pc.backup()
	pc.confirm(outgoing, 2)
	o.Advance(40 * day)
	restored := restore()
	check(t, restored.tryConfirm(outgoing, NumberConfirmation{Today: "2027-01-02"}))
	o.Push(pc.node, restored.node)
	restored.node.Edit(outgoing, id, map[string]any{"SoDi": "03/TB-UBND"})
	equal(t, "its date", restored.view(outgoing, id).Values["NgayBanHanh"], "2026-11-23")
}

func TestNumberFromElsewhereTakesNoSeriesFromTheOneThatWasGivenMeanwhile(t *testing.T) {
	for chosen, series := range map[string]any{"15/TB-X": nil, "03/TB-UBND": "outgoing/2026"} {
		t.Run(chosen, func(t *testing.T) {
			o := newOffice(t)
			pc := o.add("PC")
			pc.confirm(outgoing, 2)
			laptop := o.add("Xách tay")
			pc.meet(laptop)
			id := laptop.issue("TB")
			o.Push(laptop.node, pc.node)
			pc.give()
			o.Advance(day)
			laptop.node.Edit(outgoing, id, map[string]any{"SoDi": "15/TB-X", "TrangThai": "issued"})
			pc.meet(laptop)
			equal(t, "conflicts", pc.view(outgoing, id).Conflicts, "[SoDi]")
			pc.node.Edit(outgoing, id, map[string]any{"SoDi": chosen})
			equal(t, "its series", pc.view(outgoing, id).Values["DaySo"], series)
		})
	}
}

func TestGivenNumberKeepsItsSeriesIfAnotherMachineTypesTheSame(t *testing.T) {
	o := newOffice(t)
	pc := o.add("PC")
	pc.confirm(incoming, 2)
	laptop := o.add("Xách tay")
	pc.meet(laptop)
	id := laptop.receive()
	o.Push(laptop.node, pc.node)
	pc.give()
	o.Advance(day)
	check(t, laptop.renumber(incoming, id, "03"))
	pc.meet(laptop)
	for _, m := range []*machine{pc, laptop} {
		v := m.view(incoming, id)
		equal(t, "series and conflicts", []any{v.Values["DaySo"], v.Conflicts}, "[documents/2026 []]")
	}
}

func TestNumberOfAWrongYearIsNotSharedWithADocumentOfThatYear(t *testing.T) {
	pc := newOffice(t).add("PC")
	pc.confirm(outgoing, 40)
	pc.ahead = 365 * day
	check(t, pc.tryConfirm(outgoing, NumberConfirmation{Today: "2027-11-23"}))
	pc.node.Edit(outgoing, pc.issue("TB"), map[string]any{"NgayBanHanh": "2026-11-23"})
	pc.node.Create(outgoing, map[string]any{
		"Loai": "TB", "TrichYeu": "Thử", "SoDi": "01/TB-UBND", "NgayBanHanh": "2027-01-02",
	})
	if shared := pc.sharedNumbers(); shared != nil {
		t.Errorf("documents of two years are said to share %v", shared)
	}
}
