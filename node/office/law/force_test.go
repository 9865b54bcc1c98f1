package law

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/testkit"
)

var hours = LawQuestion{Question: "thuyền chạy"}

// changes returns a made-up text that has some effects, and that no question about ferries finds.
func changes(effects ...statute.Effect) LawSave {
	return LawSave{
		LawFacts: LawFacts{Number: newNumber, Title: "Quyết định bãi bỏ", InForce: "2026-02-02",
			Effects: append([]statute.Effect{}, effects...)},
		Articles: []statute.Article{{Number: "1", Text: "Bãi bỏ Điều 2 của Quyết định số " + oldNumber + "."}},
	}
}

var repealOfFees = statute.Effect{Number: oldNumber, Repeals: true, Articles: "2"}

// saveAsBefore writes the only fields about other texts that 1.2.0 knows.
func (m machine) saveAsBefore(id string, replaces, amends []string) {
	change := ofOffice.Put(id, ofOffice.Replaces.Set(replaces), ofOffice.Amends.Set(amends))
	testkit.Check(m.t, m.saveHere(m.t.Context(), "Hoa", change))
}

func (m machine) text(id string) LawText { return testkit.Must(m.Whole(id)).Text }

func TestARepealedArticleLeavesTheSearchOnItsDay(t *testing.T) {
	world := testkit.NewWorld(t)
	province, office := newProvince(t, world), newOffice(t, world)
	tomorrow := repealOfFees
	tomorrow.From = "2026-11-24"
	id := province.add(changes(tomorrow)) // before the text that it changes
	world.Sync(province.node, office.node)
	old := province.add(ferryRules(oldNumber, "2020-01-01"))
	world.Sync(province.node, office.node)
	office.fetch(province)
	world.Advance(time.Date(2026, 11, 23, 16, 59, 0, 0, time.UTC).Sub(office.Now())) // 23:59 in Vietnam
	link := LawLink{ID: id, Name: newNumber, InForce: tomorrow.From, Future: true, Articles: "2", Repeals: true}
	if hit := office.wantFound(ferry, oldNumber).Hits[0]; hit.Repealed || !slices.Equal(hit.ChangedBy, []LawLink{link}) {
		t.Errorf("on the day before, the article is %+v", hit.LawForce)
	}

	world.Advance(time.Minute)
	office.wantFound(ferry)
	if hit := office.wantFound(hours, oldNumber).Hits[0]; hit.ChangedBy != nil || hit.Text.Replaced {
		t.Errorf("the other article is %+v", hit)
	}
	for _, q := range []LawQuestion{{Question: ferry.Question, Replaced: true}, {Question: "Điều 2 " + oldNumber}} {
		if !office.wantFound(q, oldNumber).Hits[0].Repealed {
			t.Errorf("%+v doesn't mark the article", q)
		}
	}
	if parts := testkit.Must(office.Whole(old)).Parts; parts[1].Repealed || !parts[2].Repealed {
		t.Errorf("the whole text is %+v", parts)
	}

	world.Advance(-24 * time.Hour) // The clock was ahead, and has left nothing behind.
	office.wantFound(ferry, oldNumber)
}

func TestAWrongEffectCanBeTakenBack(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	old, id := office.add(ferryRules(oldNumber, "2020-01-01")), office.add(changes(repealOfFees))
	office.wantFound(ferry)
	if err := office.Withdraw(t.Context(), "Hoa", id); node.CodeOf(err) != node.Conflict {
		t.Errorf("withdrawing the text that repeals an article gives %v", err)
	}
	office.add(LawSave{ID: id, LawFacts: changes(statute.Effect{Number: oldNumber, Articles: "2"}).LawFacts})
	if hit := office.wantFound(ferry, oldNumber).Hits[0]; hit.Repealed || len(hit.ChangedBy) != 1 {
		t.Errorf("the amended article is %+v", hit.LawForce)
	}
	testkit.Check(t, office.Withdraw(t.Context(), "Hoa", id))
	if links := office.text(old).AmendedBy; links != nil {
		t.Errorf("a withdrawn text still has the effects %+v", links)
	}
	if again := office.add(LawSave{LawFacts: ferryRules(newNumber, "2026-02-02").LawFacts,
		Articles: changes().Articles}); office.text(again).Effects != nil {
		t.Errorf("added again, it has the effects %+v", office.text(again).Effects)
	}
}

func TestTheEarlierReleaseSeesAnAmendmentAndItsChangesHold(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	office.add(ferryRules(oldNumber, "2020-01-01"))
	id := office.add(changes(repealOfFees, statute.Effect{Number: "5/2021/QĐ-UBND", Repeals: true, From: "2030-01-01"},
		statute.Effect{Number: "6/2021/QĐ-UBND", Repeals: true, From: "2026-02-02"}))
	stored := office.text(id)
	if !slices.Equal(stored.Amends, []string{oldNumber, "5/2021/QĐ-UBND"}) ||
		!slices.Equal(stored.Replaces, []string{"6/2021/QĐ-UBND"}) {
		t.Errorf("1.2.0 reads %q and %q", stored.Replaces, stored.Amends)
	}
	old := LawFacts{Number: newNumber, Title: "Tên khác", InForce: stored.InForce, Amends: stored.Amends}
	office.add(LawSave{ID: id, LawFacts: old}) // An earlier client corrects the title.
	office.wantFound(ferry)
	office.wantFound(hours, oldNumber)
	office.saveAsBefore(id, nil, nil)
	office.wantFound(ferry, oldNumber)
	office.saveAsBefore(id, []string{oldNumber}, nil)
	office.wantFound(hours)
}

func TestConcurrentEffectsNeverRepealMoreThanSomebodyConfirmed(t *testing.T) {
	amended, other := statute.Effect{Number: oldNumber}, statute.Effect{Number: "5/2021/QĐ-UBND", Articles: "1"}
	edits := [][]statute.Effect{nil, {amended}, {repealOfFees}, {repealOfFees, other}, {other}}
	for _, first := range edits {
		for _, second := range edits {
			world := testkit.NewWorld(t)
			a, b := newOffice(t, world), newOffice(t, world)
			a.add(ferryRules(oldNumber, "2020-01-01"))
			id := a.add(changes(repealOfFees))
			world.Sync(a.node, b.node)
			b.fetch(a)
			a.add(LawSave{ID: id, LawFacts: changes(first...).LawFacts})
			world.Advance(time.Minute)
			b.add(LawSave{ID: id, LawFacts: changes(second...).LawFacts})
			world.Sync(a.node, b.node)
			got := a.text(id).Effects
			if !slices.Equal(got, b.text(id).Effects) || slices.ContainsFunc(got, func(e statute.Effect) bool {
				return e.Repeals && !slices.Contains(first, e) && !slices.Contains(second, e)
			}) {
				t.Errorf("%+v and %+v give %+v and %+v", first, second, got, b.text(id).Effects)
			}
		}
	}
}

func TestATextEndsAfterItsLastDayAndTakesItsConsolidatedVersionAlong(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	const merged = "44/VBHN-UBND"
	rules, version := ferryRules(oldNumber, "2020-01-01"), ferryRules(merged, "2026-03-16")
	rules.LastDay, version.Consolidates = "2026-11-23", oldNumber
	office.add(version)
	office.wantFound(LawQuestion{Question: "Quyết định " + oldNumber}, merged)
	office.wantFound(LawQuestion{Question: "Điều 1 Quyết định " + oldNumber}, merged)
	office.wantFound(LawQuestion{Question: merged}, merged)
	office.add(rules)
	office.wantFound(LawQuestion{Question: "Điều 1 Quyết định " + oldNumber}, merged)
	office.wantFound(ferry, oldNumber, merged)
	id := office.add(changes(repealOfFees))
	office.wantFound(ferry)
	office.wantFound(hours, oldNumber, merged)

	office.world.Advance(24 * time.Hour)
	office.wantFound(hours)
	office.wantFound(LawQuestion{Question: hours.Question, Replaced: true}, oldNumber, merged)
	office.world.Advance(-24 * time.Hour)
	office.add(LawSave{ID: id, LawFacts: changes(statute.Effect{Number: oldNumber, Repeals: true}).LawFacts})
	office.wantFound(hours)
}

func TestANumberThatTwoArticlesShareRepealsNeither(t *testing.T) {
	office, rules := newOffice(t, testkit.NewWorld(t)), ferryRules(oldNumber, "2020-01-01")
	rules.Articles = append([]statute.Article{{Number: "1"}, {Number: "2", Text: "Thi hành."}}, rules.Articles...)
	office.add(rules)
	office.add(changes(repealOfFees))
	hit := office.wantFound(ferry, oldNumber).Hits[0]
	if hit.Repealed || len(hit.ChangedBy) != 1 || hit.ChangedBy[0].Repeals {
		t.Errorf("the attached regulation's article is %+v", hit.LawForce)
	}
}

func TestAnEarlierTextsProposalsAreOfferedOnce(t *testing.T) {
	for _, accepts := range []bool{true, false} {
		office, earlier := newOffice(t, testkit.NewWorld(t)), changes()
		earlier.Effects, earlier.Amends = nil, []string{oldNumber, "5/2021/QĐ-UBND"}
		earlier.Articles[0].Text += "\nBãi bỏ Quyết định số 6/2021/QĐ-UBND." // She has declined this before.
		office.add(ferryRules(oldNumber, "2020-01-01"))
		id := office.add(earlier)
		office.wantFound(ferry, oldNumber)
		offered := testkit.Must(office.Proposals(t.Context())).Texts
		repeal := repealOfFees
		repeal.Sentence = "Bãi bỏ Điều 2 của Quyết định số " + oldNumber + "."
		want := []statute.Effect{repeal, {Number: "5/2021/QĐ-UBND"}}
		if len(offered) != 1 || offered[0].ID != id || !slices.Equal(offered[0].Effects, want) {
			t.Fatalf("she is offered %+v, want %+v", offered, want)
		}
		if accepts {
			office.add(LawSave{ID: id, LawFacts: offered[0].LawFacts})
			office.wantFound(ferry)
		} else {
			office.add(LawSave{ID: id, LawFacts: office.text(id).LawFacts})
			office.wantFound(ferry, oldNumber)
		}
		if again := testkit.Must(office.Proposals(t.Context())).Texts; len(again) != 0 {
			t.Errorf("she is asked again about %+v", again)
		}
		if facts := testkit.Must(office.confirmed(changes(repeal).LawFacts)); facts.Effects[0].Repeals != accepts {
			t.Errorf("a better file is proposed with %+v", facts)
		}
	}
}

func TestBadEffectsAreRefused(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	many, early, itself := changes(), changes(), changes()
	for i := range 65 {
		many.Effects = append(many.Effects, statute.Effect{Number: fmt.Sprint(i+1, "/2020/NĐ-CP"), Articles: "1"})
	}
	early.LastDay, itself.Consolidates = "2026-02-01", newNumber
	for name, in := range map[string]LawSave{
		"a clause":  changes(statute.Effect{Number: oldNumber, Repeals: true, Articles: "khoản 2 Điều 5"}),
		"no day":    changes(statute.Effect{Number: oldNumber, From: "2026-02-30"}),
		"no number": changes(statute.Effect{Articles: "2"}),
		"its own":   changes(statute.Effect{Number: newNumber, Articles: "2"}),
		"a mark":    changes(statute.Effect{Number: "1|2", Articles: "2"}),
		"too many":  many, "ends too early": early, "consolidates itself": itself,
	} {
		office.wantRefusal(name, in, node.Invalid)
	}
}

func TestImpossibleDaysAreRefused(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	with := func(number, first, last, from string) LawSave {
		in := changes()
		if in.Number, in.InForce, in.LastDay = number, first, last; from != "" {
			in.Effects = []statute.Effect{{Number: oldNumber, From: from}}
		}
		return in
	}
	for name, in := range map[string]LawSave{
		"a mistyped year":       with("9/QĐ-UBND", "2026-02-02", "", "0216-01-01"),
		"before it was signed":  with(newNumber, "2026-02-02", "", "2025-12-31"),
		"a mistyped first day":  with(newNumber, "0216-02-02", "", ""),
		"last day in any form":  with(newNumber, "2026-02-02", "31/01/2026", ""),
		"first day in any form": with(newNumber, "02/02/2026", "2026-01-31", ""),
	} {
		office.wantRefusal(name, in, node.Invalid)
	}
	office.add(with(newNumber, "2026-02-02", "2026-02-02", "2026-01-15")) // A provision may apply before the rest.
	office.add(with(newNumber, "2025-12-01", "", "2025-12-01"))           // A text may apply retroactively.
}

func TestANumberFindsItsText(t *testing.T) {
	office := newOffice(t, testkit.NewWorld(t))
	for _, number := range []string{oldNumber, "66.18/2026/NQ-CP", "66/2026/NQ-CP"} {
		rules := ferryRules(number, "2020-01-01")
		rules.Title = "Về bến sông"
		office.add(rules)
	}
	for question, want := range map[string]string{
		"Quyết định số 01/2020/QĐ-UBND": oldNumber, "1/2020/qd-ubnd": oldNumber, "qd 1/2020": oldNumber,
		"01 / 2020 / QĐ - UBND": oldNumber, "Quyết định 01/2020/QĐ–UBND.": oldNumber, "01/2020/QĐUBND": oldNumber,
		"QĐ01/2020": oldNumber, "quyet dinh 01/2020 qd-ubnd": oldNumber, "nq 66.18": "66.18/2026/NQ-CP",
		"Nghị quyết 66.18/2026/NQ-CP ngày 5/1/2026 của Chính phủ": "66.18/2026/NQ-CP", "NQ 66": "66/2026/NQ-CP",
	} {
		got := office.wantFound(LawQuestion{Question: question, OnlyRule: true}, want)
		if !got.Cited || !got.Hits[0].Whole {
			t.Errorf("%q gets %+v", question, got)
		}
	}
	for _, question := range []string{"01/2020", "66", "sông 66", "nghị quyết cho 66 hộ", "Nghị định 01/2020"} {
		office.wantFound(LawQuestion{Question: question, OnlyRule: true})
	}
	if got := office.wantFound(LawQuestion{Question: "Nghị định 56/2017/NĐ-CP", OnlyRule: true}); !got.Absent {
		t.Errorf("a missing text gets %+v", got)
	}
	got := testkit.Must(office.Search(t.Context(), LawQuestion{Question: "phí qua đò theo " + oldNumber, Limit: 2}))
	if got.Cited || len(got.Hits) != 2 || got.Hits[0].Text.Number != oldNumber || !got.Hits[0].Whole {
		t.Errorf("a question with a number gets %+v", got)
	}
}

func TestAMissingTextsNumberFindsWhatRepealsIt(t *testing.T) {
	office, repeal := newOffice(t, testkit.NewWorld(t)), changes(repealOfFees)
	repeal.Articles = []statute.Article{{Number: "1", Text: "Hồ sơ đã nộp theo Quyết định số " + oldNumber + " được giữ."},
		{Number: "2", Text: repeal.Articles[0].Text}}
	other := ferryRules("7/2020/QĐ-UBND", "2020-01-01")
	other.Articles[1].Text = "Quyết định 01 năm 2020 của UBND."
	office.add(other)
	office.add(repeal)
	for _, onlyRule := range []bool{false, true} {
		got := office.wantFound(LawQuestion{Question: "Quyết định " + oldNumber, OnlyRule: onlyRule}, newNumber)
		if !got.Absent || got.Cited || got.Hits[0].Number != "2" || got.Hits[0].Excerpt == nil {
			t.Errorf("got %+v", got)
		}
	}
}
