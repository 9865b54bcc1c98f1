package reports

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// land is a centre, one province and its communes. Nothing syncs or recounts until a test says so.
// In the built-in form, D8 has the dead, D9 the missing, D10 the injured, and D15 to D19 the classes of houses.
type land struct {
	*testing.T
	*testkit.World
	centre, province *site
	uplink           *testkit.Node
	totals           *Totals
	communes         [][]*site // the machines of each
}

// site is one machine with its reports.
type site struct {
	*Desk
	t     *testing.T
	node  *testkit.Node
	scope crdt.Scope
}

// newLand makes a commune for each number, with so many machines.
func newLand(t *testing.T, machines ...int) *land {
	t.Parallel()
	l, pack := &land{T: t, World: testkit.NewWorld(t)}, testkit.Pack(t)
	open := func(n *testkit.Node, code string) *site {
		desk := &Desk{Engine: n, Pack: func() *schema.Pack { return pack }, Now: n.Clock.Now}
		if code == "" {
			desk.SaveIn = n.SaveIn
		}
		return &site{desk, t, n, crdt.Scope("c/" + code)}
	}
	var codes []string
	for i, n := range machines {
		code := fmt.Sprintf("%05d", i+1)
		codes, l.communes = append(codes, code), append(l.communes, nil)
		for range n {
			l.communes[i] = append(l.communes[i], open(l.Laptop(code), code))
		}
	}
	l.centre, l.province, l.uplink = open(l.Province("04"), ""), open(l.Province(codes...), ""), l.Box("04")
	l.centre.Centre = true
	l.totals = &Totals{
		Desk: l.province.Desk, Province: "Tỉnh Thử", Scope: testkit.ProvinceScope,
		Uplink: func() *engine.Engine { return l.uplink.Engine },
	}
	return l
}

// settle syncs and recounts until nothing changes.
func (l *land) settle() {
	l.Helper()
	for _, machines := range l.communes {
		for round, recounted := 0, true; recounted; round++ {
			if round > 3 {
				l.Fatal("the machines keep recounting")
			}
			for range 2 {
				for _, m := range machines {
					l.Sync(m.node, l.province.node)
				}
			}
			recounted = false
			for _, m := range machines {
				recounted = m.recounts() || recounted
			}
		}
	}
	l.sendUp()
}

func (l *land) sendUp() {
	l.Sync(l.uplink, l.centre.node)
	testkit.Check(l.T, l.totals.SendNotices(l.Context(), l.uplink.Engine))
	testkit.Check(l.T, l.totals.Send(l.Context(), l.uplink.Engine))
	l.Sync(l.uplink, l.centre.node)
}

// pushUrgent is a link that fails after the urgent logs.
func (l *land) pushUrgent(from, to *site, scope crdt.Scope) {
	held := testkit.Must(to.node.Heads(scope))
	for log, head := range testkit.Must(from.node.Heads(scope)) {
		for after := held[log].Seq; log.Class == crdt.ClassUrgent && after < head.Seq; {
			segment := testkit.Must(from.node.Segment(log, after, head.Seq))
			testkit.Check(l.T, to.node.Ingest(l.Context(), []*wire.Segment{segment}))
			after = testkit.Must(to.node.Heads(scope))[log].Seq
		}
	}
}

func (l *land) ago(hours int) time.Time { return testkit.Start.Add(-time.Duration(hours) * time.Hour) }

func (l *land) tell(id string, on bool) {
	testkit.Check(l.T, l.totals.Tell(l.Context(), "Lan", id, on))
	l.sendUp()
}

// askFromCentre asks the province, which asks all communes.
func (l *land) askFromCentre(kind string, began time.Time) string {
	id := l.centre.begin(kind, began, "c/04")
	for _, machines := range l.communes {
		l.province.begin(kind, began, machines[0].scope)
	}
	l.settle()
	return id
}

func (l *land) approve(id string) {
	version := testkit.Must(l.totals.Preview(l.Context(), id, nil)).Version
	testkit.Check(l.T, l.totals.Approve(l.Context(), "Lan", id, version, nil))
	l.sendUp()
}

func (s *site) begin(kind string, began time.Time, asked ...crdt.Scope) string {
	return testkit.Must(s.BeginDisasterOf(s.t.Context(), "Hoa", kind, began, asked))
}

func (s *site) page(id string) *ReportPage { return testkit.Must(s.Open(s.t.Context(), id, "", 0)) }

func (s *site) enter(id, cells string) {
	testkit.Check(s.t, s.Type(s.t.Context(), id, testkit.Must(form.Decode(cells))))
}

func (s *site) send(id, cells string) {
	s.enter(id, cells)
	version := testkit.Must(s.fill(s.t.Context(), testkit.Must(s.find(id)))).version()
	testkit.Check(s.t, s.Send(s.t.Context(), "Hoa", id, version, false))
}

func (s *site) sendList(id string) {
	testkit.Check(s.t, s.TakeList(s.t.Context(), id))
	s.send(id, "")
}

// list enters a household as the page does.
func (s *site) list(id, head, field string, value any) crdt.RecordID {
	_, disaster, err := s.Households(s.t.Context(), id)
	testkit.Check(s.t, err)
	if n, is := value.(int); is {
		value = int64(n)
	}
	return s.node.Create("damages",
		map[string]any{"ChuHo": head, "Ngay": disaster.FirstDay, "Dot": disaster.ID, field: value})
}

func (s *site) correct(entry crdt.RecordID, field string, n int) {
	s.node.Edit("damages", entry, map[string]any{field: int64(n)})
}

// recounts runs a recount, and reports whether it has sent anything.
func (s *site) recounts() bool {
	before := s.node.Revision(answersCollection)
	testkit.Must(s.recountAll(s.t.Context()))
	return s.node.Revision(answersCollection) != before
}

func (s *site) file(id, action, commune string, others ...string) string {
	return testkit.Must(s.File(s.t.Context(), "Lan", id, Filing{action, others, commune})).ID
}

// shows compares cells with what a person reads in them.
func (s *site) shows(id, cells string) {
	s.t.Helper()
	page := s.page(id)
	got := cellTexts(page.Blocks)
	for _, r := range page.Ranges {
		got[r.Ref] = r.Low + " to " + r.High
	}
	for ref, want := range testkit.Must(form.Decode(cells)) {
		testkit.Equal(s.t, ref.String(), got[ref.String()], want)
	}
}

func (s *site) dead(id string) damages.Span { return s.page(id).Disaster.Toll.Dead.Span }

// alerts returns the waiting messages, and then the red line's sums.
func (s *site) alerts() string {
	open := testkit.Must(s.Emergencies(s.t.Context()))
	var texts []string
	for _, e := range open {
		texts = append(texts, e.Summary.EN)
	}
	return strings.Join(append(texts, "= "+testkit.Must(s.Casualties(s.t.Context(), open)).Summary.EN), " | ")
}

func (s *site) acknowledgeAll() {
	for _, e := range testkit.Must(s.Emergencies(s.t.Context())) {
		testkit.Check(s.t, s.Acknowledge(s.t.Context(), "Lan", e.Report, e.Commune, e.Answers))
	}
}

func (s *site) questions() int { return len(testkit.Must(s.sentDifferently(s.t.Context()))) }

// sendAsReleased saves an answer as f83b1fc does. Without cells, it begins a disaster.
func (s *site) sendAsReleased(began time.Time, number int64, cells, changed string, seen ...string) string {
	id := began.UTC().Format(eventID)
	change := answers.Create(answers.Report.Set(id))
	if cells != "" {
		change = answers.Create(append(answerValues(id, number, testkit.Must(form.Decode(cells))),
			answers.Changed.Set(chunks("|"+changed)), answers.Seen.Set(chunks(strings.Join(seen, " "))))...)
	}
	return testkit.Must(s.node.Save(s.t.Context(), answers.NewSave("Hoa", change)))[0].String()
}
