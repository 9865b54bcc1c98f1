package reports

import (
	"bytes"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/testkit"
)

// newFoundDead returns a flood for which 1 dead and 2 missing were typed, and then 3 dead were listed and sent.
func newFoundDead(t *testing.T) (l *land, a, b *site, id string) {
	l, a, b, id = newFlood(t)
	a.send(id, "D8=1|D9=2")
	a.list(id, "Lò Văn Hòa", "Chet", 3)
	a.sendList(id)
	l.settle()
	return l, a, b, id
}

func TestMissingPeopleWhoMayBeAmongTheDeadAreARangeAtEveryLevel(t *testing.T) {
	l, a, b, id := newFoundDead(t)
	l.tell(id, true)
	b.send(id, "D11=40") // An update on something else settles nothing, and neither does taking the list again.
	b.sendList(id)
	l.allShow(id, "D8=3|D9=0 to 2")
	for _, s := range []*site{a, l.province, l.centre} {
		page := s.page(id)
		testkit.Equal(t, "the summary", page.Disaster.Summary.EN, "3 dead, 0 to 2 missing")
		testkit.Equal(t, "the single number", page.Disaster.Toll.Missing.Value, 2)
		file := testkit.Must(excelize.OpenReader(bytes.NewReader(testkit.Must(page.Workbook()))))
		testkit.Equal(t, "the workbook", testkit.Must(file.GetRows("Chưa chốt"))[1][2:], "[2 0 đến 2]")
	}
	testkit.Equal(t, "the province's alarm", l.province.alerts(),
		"3 dead, 0 to 2 missing, the missing may be among the dead | = 3 dead, 0 to 2 missing")
	testkit.Equal(t, "the centre's alarm", l.centre.alerts(), "3 dead, 0 to 2 missing | = 3 dead, 0 to 2 missing")
	testkit.Equal(t, "questions", a.questions(), 1)
	testkit.Equal(t, "the page knows why", a.page(id).Ranges[0].MayBeDead, true)
}

func TestTheRangeOfTheMissingFollowsTheRiseInDeathsAndTheList(t *testing.T) {
	for _, c := range []struct {
		name, first, then string
		dead, missing     int
		want              string
	}{
		{"less the rise", "D8=1", "D9=5", 3, 0, "3 to 5"},
		{"not below the list", "D8=1", "D9=5", 4, 4, "4 to 5"},
		{"not below zero", "", "D9=1", 4, 0, "0 to 1"},
		{"all are listed", "D8=1", "D9=2", 3, 2, "2"},
		{"no further death", "D8=3", "D9=2", 3, 0, "2"},
		{"the dead were typed later", "D9=2", "D8=1", 1, 0, "2"},
	} {
		for how, enter := range map[string]func(*site, string, string){"sent": (*site).send, "drafted": (*site).enter} {
			t.Run(c.name+", "+how, func(t *testing.T) {
				l, a, _, id := newFlood(t)
				enter(a, id, c.first)
				enter(a, id, c.then)
				a.correct(a.list(id, "Lò Văn Hòa", "Chet", c.dead), "MatTich", c.missing)
				testkit.Check(t, a.TakeList(t.Context(), id))
				a.shows(id, "D9="+c.want)
				a.send(id, "")
				l.allShow(id, "D9="+c.want)
			})
		}
	}
}

func TestMissingPeopleInWordsGetNoRange(t *testing.T) {
	_, a, _, id := newFlood(t)
	a.send(id, "D9=vài người")
	a.list(id, "Lò Văn Hòa", "Chet", 3)
	a.sendList(id)
	a.shows(id, "D8=3|D9=vài người")
}

func TestTypingSettlesTheMissingUntilTheDeadRiseAgain(t *testing.T) {
	for typed, afterDeath := range map[string]string{"0": "0", "1": "0 to 1", "2": "1 to 2"} {
		t.Run(typed, func(t *testing.T) {
			l, a, b, id := newFoundDead(t)
			l.province.acknowledgeAll()
			b.send(id, "D9="+typed)
			l.allShow(id, "D9="+typed)
			testkit.Equal(t, "questions", a.questions(), 0)
			testkit.Equal(t, "new alarms", len(testkit.Must(l.province.Emergencies(t.Context()))), 0)
			a.list(id, "Vàng A Chu", "Chet", 1)
			l.allShow(id, "D8=4|D9="+afterDeath)
		})
	}
}

func TestTheMissingCanBeSettledBeforeTheRangeIsSent(t *testing.T) {
	for _, typed := range []string{"0", "2"} {
		t.Run(typed, func(t *testing.T) {
			l, a, _, id := newFlood(t)
			a.send(id, "D8=1|D9=2")
			a.list(id, "Lò Văn Hòa", "Chet", 3)
			testkit.Check(t, a.TakeList(t.Context(), id))
			a.send(id, "D9="+typed)
			l.allShow(id, "D8=3|D9="+typed)
		})
	}
}

func TestListingTheMissingNarrowsTheRangeAndChoosingTheListSettlesIt(t *testing.T) {
	l, a, b, id := newFoundDead(t)
	entry := b.list(id, "Vàng A Chu", "MatTich", 2)
	l.allShow(id, "D9=2")
	b.correct(entry, "MatTich", 1)
	l.allShow(id, "D9=1 to 2")
	testkit.Check(t, a.Type(t.Context(), id, nil, testkit.Must(form.ParseRef("D9"))))
	a.send(id, "")
	l.allShow(id, "D9=1")
}

func TestSettlingTheDeadLeavesTheMissingOpen(t *testing.T) {
	l, a, _, id := newFlood(t)
	a.list(id, "Vàng A Chu", "GiaSuc", 1)
	a.send(id, "D8=1|D9=5")
	a.list(id, "Lò Văn Hòa", "Chet", 3)
	l.allShow(id, "D8=3 to 4|D9=2 to 5")
	a.send(id, "D8=3")
	l.allShow(id, "D8=3|D9=3 to 5")
}

func TestDeathsThatAreListedApartNeverRaiseTheMissing(t *testing.T) {
	l, a, b, id := newFlood(t)
	a.list(id, "Lò Văn Hòa", "Chet", 1)
	a.send(id, "D9=5")
	l.allShow(id, "D9=5")
	for head, m := range map[string]*site{"Hà Văn Một": a, "Hà Văn Hai": a, "Vàng A Chu": b, "Vàng A Dế": b} {
		m.list(id, head, "Chet", 1)
		m.recounts()
		l.Push(m.node, l.province.node)
	}
	l.province.shows(id, "D8=3 to 5|D9=1 to 5")
	l.allShow(id, "D8=5|D9=1 to 5")
}

func TestTheMissingThatWereSettledWithoutKnowingOfADeathAreOpenAgain(t *testing.T) {
	l, a, b, id := newFoundDead(t)
	a.send(id, "D9=1")
	b.list(id, "Vàng A Chu", "Chet", 1)
	b.recounts()
	l.allShow(id, "D8=4|D9=0 to 1")
}

// Release 1.0.0 takes every mark but a count for typing, and reads the range in it.
func TestTheLastReleaseCanReadTheRangeOfTheMissing(t *testing.T) {
	_, a, _, id := newFoundDead(t)
	r, cell := testkit.Must(a.find(id)), testkit.Must(form.ParseRef("D9"))
	last := testkit.Must(a.merge(t.Context(), r, r.own())).heads[0]
	m := decodeMark(last.changed[cell])
	testkit.Equal(t, "the cell", last.values[cell], "2")
	testkit.Equal(t, "a count", m.isCount(), false)
	testkit.Equal(t, "the range", m.span, &damages.Span{Value: 2, Low: 0, High: 2})
}

func TestARecountByTheLastReleaseGetsItsRangeFromAnUpdatedMachine(t *testing.T) {
	l, a, _, id := newFlood(t)
	a.list(id, "Lò Văn Hòa", "Chet", 1)
	a.send(id, "D9=2")
	a.list(id, "Vàng A Chu", "Chet", 2)
	r := testkit.Must(a.find(id))
	sent := testkit.Must(a.merge(t.Context(), r, r.own()))
	testkit.Check(t, a.saveAtOffice(t.Context(), recountAuthor, r, answers.Create(append(
		answerValues(id, 2, testkit.Must(form.Decode("D8=3|D9=2|D11=2"))), answers.Recount.Set(true),
		answers.Seen.Set(chunks(sent.seen())), answers.Changed.Set(chunks("|D8=c|D11=c")),
		answers.Covers.Set([]string{id}),
		answers.Basis.Set(testkit.Must(a.countHouseholds(t.Context(), r, sent)).basis),
	)...)))
	l.allShow(id, "D8=3|D9=0 to 2")
}
