package overview_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/fleet"
)

var connectedBox = overview.Machine{Commune: "03646", Connected: true}

func (o *office) saveCopies(n int, collection string, values map[string]any) {
	o.t.Helper()
	changes := slices.Repeat([]engine.Change{{Collection: collection, Values: values}}, n)
	_, err := o.Save(o.t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: changes})
	o.must(err)
}

// officeWithBacklog has petitions of one hamlet that were resolved in time, and overdue ones of another.
func officeWithBacklog(t *testing.T, inTime, overdue int) *office {
	o := newOffice(t)
	now := o.now.Add(10 * 24 * hourMS)
	petitions, _ := o.pack.Collection("petitions")
	dates := petitions.KPI
	o.saveCopies(inTime, "petitions", map[string]any{"NoiDung": "Đèn hỏng", "Thon": "Nà Ca", "TrangThai": "resolved",
		dates.Received: now - 99*hourMS, dates.Due: now - 50*hourMS, dates.Resolved: now - 60*hourMS})
	o.saveCopies(overdue, "petitions", map[string]any{"NoiDung": "Đèn hỏng", "Thon": "Nà Pù",
		dates.Received: now - 99*hourMS, dates.Due: now - 50*hourMS})
	return o
}

// standing describes the first commune's value, cases, and band or reason to stand apart.
func (o *office) standing(desk *overview.Desk, question overview.Question, id string) string {
	q, err := desk.Query(question)
	o.must(err)
	offices, err := desk.OfficesWithin(o.t.Context(), q, []string{id})
	o.must(err)
	s := offices[0].Standings[0]
	text := fmt.Sprint(shown(offices[0].Values[0].Value))
	if s.Cases != nil {
		text += fmt.Sprint(" of ", *s.Cases)
	}
	return text + ":" + s.Apart + s.Band
}

func TestOfficesCountOverdueWorkAndSetFewCasesApart(t *testing.T) {
	o := officeWithBacklog(t, 2, 18)
	desk := o.desk(connectedBox)
	for id, want := range map[string]string{
		"petitions.punctual": "10 of 20:poor",
		"all.punctual":       "10 of 20:poor",
		"petitions.on_time":  "100 of 2:few",
		"petitions.days":     "1.625 of 2:few",
		"petitions.overdue":  "18:",
		"dossiers.punctual":  "<nil> of 0:no_value",
		"qd766.satisfied":    "6 of 0:few",
		"qd766.measured":     "6.6 of 20:",
	} {
		if got := o.standing(desk, overview.Question{}, id); got != want {
			t.Errorf("%s is %q, want %q", id, got, want)
		}
	}
	if got := o.standing(desk, overview.Question{By: "hamlet", Key: "Nà Pù"}, "all.punctual"); got != "0 of 18:few" {
		t.Errorf("one hamlet has %q", got)
	}
	for _, f := range o.pack.Figures {
		offices, err := desk.Offices(t.Context(), desk.Clock.Today().Month(), []string{f.ID})
		o.must(err)
		if f.Unit == "percent" && offices[0].Standings[0].Cases == nil {
			t.Errorf("the share %s has no number of cases", f.ID)
		}
	}
}

func TestOfficesWithAKeyAgreeWithTheCommunesOwnFigures(t *testing.T) {
	o := newOffice(t)
	for range 40 {
		o.now.Add(12 * hourMS)
		o.happen()
	}
	desk, ids := o.desk(connectedBox), []string{"all.received", "all.punctual"}
	for _, by := range []string{"sector", "kind", "hamlet"} {
		question := overview.Question{By: by}
		answers, err := desk.Answer(t.Context(), overview.Order{Question: question, IDs: ids[:1]})
		o.must(err)
		for _, part := range answers[0].Split {
			question.Key = part.Key
			q, err := desk.Query(question)
			o.must(err)
			want, err := desk.Values(t.Context(), q, q.Range, ids...)
			o.must(err)
			offices, err := desk.OfficesWithin(t.Context(), q, ids)
			o.must(err)
			for i, got := range offices[0].Values {
				if !reflect.DeepEqual(got, overview.AmountOf(want[i])) {
					t.Errorf("%s of %s %s is %v, want %v", ids[i], by, part.Key, shown(got.Value), want[i])
				}
			}
		}
	}
}

func TestOfficesSetAnIncompleteCommuneApart(t *testing.T) {
	o := officeWithBacklog(t, 19, 1)
	desk := o.desk(overview.Machine{Commune: "03646", HeardMS: new(o.now.Load())})
	for state, want := range map[fleet.State]string{fleet.Due: "95 of 20:good", fleet.Silent: "95 of 20:incomplete"} {
		desk.Contacts = map[string]overview.Contact{"03646": {State: state, LastMS: new(o.now.Load())}}
		if got := o.standing(desk, overview.Question{}, "petitions.punctual"); got != want {
			t.Errorf("a commune that is %s has %q, want %q", state, got, want)
		}
	}
}

func TestOwnTargetRatesTheCardButNotTheRanking(t *testing.T) {
	o := officeWithBacklog(t, 18, 2)
	const id = "petitions.punctual"
	o.saveCopies(1, "targets", map[string]any{"ChiSo": id, "MucTieu": int64(85), "TuNgay": "2025-01-01"})
	desk := o.desk(connectedBox, overview.Machine{Commune: "03649"})
	order := overview.Order{Question: overview.Question{Commune: "03646"}, IDs: []string{id}}
	answers, err := desk.Answer(t.Context(), order)
	o.must(err)
	if got := answers[0].Card.Band; got != "good" {
		t.Errorf("90%% is %s beside a target of 85%%", got)
	}
	offices, err := desk.Offices(t.Context(), desk.Clock.Today().Month(), order.IDs)
	o.must(err)
	if s := offices[0].Standings[0]; s.Band != "fair" || s.OwnTarget == nil || *s.OwnTarget != 85 {
		t.Errorf("among the communes it has %+v", s)
	}
}

func TestTheMorningKeepsItsReleasedCardsAndTheirTargets(t *testing.T) {
	o := officeWithBacklog(t, 18, 2)
	for id, target := range map[string]int64{"petitions.on_time": 85, "dossiers.on_time": 80, "dossiers.punctual": 70} {
		o.saveCopies(1, "targets", map[string]any{"ChiSo": id, "MucTieu": target, "TuNgay": "2025-01-01"})
	}
	desk := o.desk(connectedBox)
	q, err := desk.Query(overview.Question{})
	o.must(err)
	board, err := desk.Board(t.Context(), q, "morning")
	o.must(err)
	targets := map[string]*float64{}
	for _, card := range board.Cards {
		targets[card.ID] = card.Target
	}
	for id, want := range map[string]float64{
		"petitions.on_time": 85, "petitions.punctual": 85, "dossiers.on_time": 80, "dossiers.punctual": 70,
	} {
		if got := targets[id]; got == nil || *got != want {
			t.Errorf("%s has the target %v, want %v", id, shown(got), want)
		}
	}
}
