package law

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	lastDay     = "2026-11-23"
	exceptedEnd = "Quyết định này hết hiệu lực kể từ ngày 24 tháng 11 năm 2026 trừ các trường hợp sau:"
)

// endingRules returns the rules on ferries with a last day, and the sentence that gives it.
func endingRules(sentence string) LawSave {
	rules := ferryRules(oldNumber, "2020-01-01")
	rules.LastDay, rules.Articles = lastDay, append(rules.Articles, statute.Article{Number: "3", Text: sentence})
	return rules
}

func (m machine) confirmEnd(id, day string) {
	facts := m.text(id).LawFacts
	facts.EndedAfter = day
	m.add(LawSave{ID: id, LawFacts: facts})
}

func (m machine) wantDoubtfulEnd(numbers ...string) {
	m.t.Helper()
	for _, hit := range m.wantFound(hours, numbers...).Hits {
		if !hit.Text.MayHaveEnded || hit.Text.Expired {
			m.t.Errorf("the text isn't marked as one that may have ended: %+v", hit.Text)
		}
	}
}

func TestAnEndWithExceptionsWaitsForTheAdministrator(t *testing.T) {
	const merged = "44/VBHN-UBND"
	world := testkit.NewWorld(t)
	province, office := newProvince(t, world), newOffice(t, world)
	version := ferryRules(merged, "2026-03-16")
	version.Consolidates = oldNumber
	province.add(version)
	id := province.add(endingRules(exceptedEnd))
	world.Sync(province.node, office.node)
	if office.fetch(province); office.text(id).MayHaveEnded {
		t.Error("the text is marked on its last day")
	}

	world.Advance(24 * time.Hour)
	office.wantDoubtfulEnd(oldNumber, merged)
	if got := office.text(id).EndExceptions; got != exceptedEnd {
		t.Errorf("the exceptions are %q", got)
	}
	province.confirmEnd(id, lastDay)
	world.Sync(province.node, office.node)
	office.wantFound(hours)
	if got := office.text(id); !got.Expired || got.MayHaveEnded || got.Effects != nil {
		t.Errorf("the confirmed text is %+v", got)
	}

	province.confirmEnd(id, "")
	province.wantDoubtfulEnd(oldNumber, merged)
}

func TestALastDayOfAnEarlierReleaseWaitsForTheAdministratorToo(t *testing.T) {
	office, rules := newOffice(t, testkit.NewWorld(t)), endingRules(exceptedEnd)
	rules.LastDay = ""
	id := office.add(rules)
	saveAsBefore := func() { // These are the fields of force that 1.3.0 writes.
		testkit.Check(t, office.saveHere(t.Context(), "Hoa",
			ofOffice.Put(id, ofOffice.LastDay.Set(lastDay), ofOffice.Details.Set(nil), ofOffice.Reviewed.Set(true))))
	}
	saveAsBefore()
	office.world.Advance(24 * time.Hour)
	office.wantDoubtfulEnd(oldNumber)
	office.confirmEnd(id, lastDay)
	office.wantFound(hours)
	saveAsBefore()
	office.wantDoubtfulEnd(oldNumber)
}

func TestAConfirmedEndDoesNotHoldForADayThatAnotherMachineHasEntered(t *testing.T) {
	world := testkit.NewWorld(t)
	a, b := newOffice(t, world), newOffice(t, world)
	id := a.add(endingRules(exceptedEnd))
	world.Sync(a.node, b.node)
	b.fetch(a)
	world.Advance(24 * time.Hour)
	a.confirmEnd(id, lastDay)
	world.Advance(time.Minute)
	longer := b.text(id).LawFacts
	longer.LastDay = "2026-11-25"
	b.add(LawSave{ID: id, LawFacts: longer})
	world.Sync(a.node, b.node)
	world.Advance(48 * time.Hour)
	a.wantDoubtfulEnd(oldNumber)
	b.wantDoubtfulEnd(oldNumber)
}

func TestAPlainEndIsInDoubtOnlyOnceAnotherTextMayHaveExtendedIt(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	id := office.add(endingRules("Quyết định này hết hiệu lực kể từ ngày 24 tháng 11 năm 2026."))
	office.world.Advance(24 * time.Hour)
	office.wantFound(hours)
	office.add(changes(statute.Effect{Number: oldNumber}))
	office.wantDoubtfulEnd(oldNumber)
	office.add(changes(statute.Effect{Number: oldNumber, Repeals: true}))
	if office.wantFound(hours); office.text(id).MayHaveEnded {
		t.Error("a replaced text is marked as one that may have ended")
	}
}
