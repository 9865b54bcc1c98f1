package residents

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// This file works out what finished birth and death dossiers propose. It stores nothing.

const (
	dossiers       = "dossiers"
	birthProcedure = "1.001193"
	deathProcedure = "1.000656"

	birth = "birth"
	death = "death"
)

// finishedStatuses are those of a dossier that has a result.
var finishedStatuses = []string{"9", "10"}

// listLagDays is how long a list may lag behind the civil register. Dossiers that were finished earlier than that
// before the list's date propose nothing.
const listLagDays = 90

// LifeEvent is the birth or the death in a dossier.
type LifeEvent struct {
	Dossier string `json:"dossier"`
	Code    string `json:"code" doc:"The dossier's number."`
	Kind    string `json:"kind" enum:"birth,death"`
	Name    string `json:"name" doc:"Of the child or the deceased, as the dossier has it."`
	Number  string `json:"number"`
	Born    string `json:"born"`
	Died    string `json:"died" doc:"The day of death; may be empty."`

	// Machines that were out of touch may have chosen different residents for one death.
	Candidates []ResidentCard `json:"candidates" nullable:"false" doc:"The deceased or a parent; later, who changed."`
	Sure       bool           `json:"sure" doc:"The only candidate has the dossier's identity number and name."`

	Verdict   Verdict `json:"verdict" enum:"open,accepted,dismissed"`
	DecidedBy string  `json:"decided_by"`
	Resident  string  `json:"resident" doc:"The record that an acceptance has added or changed."`
}

// LifeEvents are open proposals, followed by decided ones.
type LifeEvents struct {
	Events []LifeEvent `json:"events" nullable:"false"`
}

// Events returns the open proposals and the recent decisions, or only what belongs to one dossier.
func (s *Service) Events(ctx context.Context, records *visible.Records, dossier string) (LifeEvents, error) {
	all := LifeEvents{Events: []LifeEvent{}}
	list, err := households.SourceOf(s.cfg.Unfiltered, s.cfg.Pack(), households.ResidentList, "")
	if err != nil || list.Oldest == "" {
		return all, err
	}
	r, err := s.reader(ctx, records)
	if err != nil {
		return all, err
	}
	decided, err := s.decisions()
	if err != nil {
		return all, err
	}
	var found []*engine.View
	if dossier == "" {
		found, err = r.recentDossiers(list.Oldest, decided, s.cfg.Now())
	} else {
		found = make([]*engine.View, 1)
		if found[0], err = r.open(dossiers, dossier); node.CodeOf(err) == node.NotFound {
			return all, nil // The page of a deleted dossier asks too.
		}
	}
	if err != nil {
		return all, err
	}
	for _, v := range found {
		event, proposes := r.eventIn(v), false
		d, isDecided := decided[v.ID]
		if isDecided {
			err = r.describeDecision(&event, v.ID, d)
		} else {
			proposes, err = r.propose(&event, v, list.Oldest)
		}
		if err != nil {
			return all, err
		}
		if event.Kind != "" && (isDecided || proposes) {
			all.Events = append(all.Events, event)
		}
	}
	return all, nil
}

func (r reader) describeDecision(event *LifeEvent, dossier households.ID, d decision) error {
	event.Verdict, event.DecidedBy, event.Resident = d.verdict, d.by, d.resident
	changed, err := r.changedBy(dossier)
	if err == nil {
		event.Candidates, err = r.cards(changed)
	}
	return err
}

// recentDossiers returns the undecided birth and death dossiers that a list may lack, and then the recently decided.
func (r reader) recentDossiers(listDate string, decided decisions, now time.Time) (all []*engine.View, err error) {
	day, err := time.ParseInLocation(time.DateOnly, listDate, r.pack.Zone())
	if err != nil {
		return nil, err
	}
	codes := r.pack.Successors.Procedures.WithSuccessors(birthProcedure, deathProcedure)
	q := engine.Query{Collection: dossiers, Limit: engine.MaxPage, Filters: []engine.Filter{
		{Field: "MaTTHC", Op: search.AnyOf, Value: codes},
		{Field: "NgayKetThucXuLy", Op: engine.From, Value: day.AddDate(0, 0, -listLagDays).UnixMilli()},
	}}
	for more := true; more; more = q.Cursor != "" {
		page, err := r.records.Search(r.ctx, q)
		if err != nil {
			return nil, err
		}
		all, q.Cursor = append(all, page.Items...), page.Next
	}
	all = slices.DeleteFunc(all, func(v *engine.View) bool { return decided[v.ID].verdict != "" })
	for _, id := range decided.since(now.AddDate(0, 0, -shownDays)) {
		values, err := r.values(dossiers, id)
		if err != nil {
			return nil, err
		}
		all = append(all, &engine.View{ID: id, Values: values})
	}
	return all, nil
}

// eventIn returns what a dossier says. Its Kind is empty for any other procedure.
func (r reader) eventIn(dossier *engine.View) LifeEvent {
	v := dossier.Values
	event := LifeEvent{Dossier: dossier.ID.String(), Verdict: Open, Candidates: []ResidentCard{}}
	event.Code = fields.Text("MaHoSo").Get(v)
	var whose string // the ending of the fields' names
	switch r.pack.Successors.Procedures.Among(fields.Text("MaTTHC").Get(v), birthProcedure, deathProcedure) {
	case birthProcedure:
		event.Kind, whose = birth, "Tre"
	case deathProcedure:
		event.Kind, whose, event.Died = death, "NguoiMat", fields.Text("NgayMat").Get(v)
	default:
		return event
	}
	event.Name, event.Born = fields.Text("Ten"+whose).Get(v), fields.Text("NgaySinh"+whose).Get(v)
	event.Number = schema.Number(fields.Text("SoDinhDanh" + whose).Get(v))
	if year, known := fields.Number("NamSinh" + whose).Lookup(v); known && event.Born == "" {
		event.Born = strconv.FormatInt(year, 10)
	}
	return event
}

// propose adds the candidates to an event, and reports whether the copy still lacks it.
func (r reader) propose(event *LifeEvent, dossier *engine.View, listDate string) (proposes bool, err error) {
	if event.Name == "" || !slices.Contains(finishedStatuses, fields.Text("TrangThaiHoSo").Get(dossier.Values)) {
		return false, nil
	}
	people, sure, err := r.match(event.Name, event.Number)
	if err != nil {
		return false, err
	}
	if event.Kind == birth {
		isChild := func(p households.Resident) bool { return sure || event.Born != "" && string(p.Born) == event.Born }
		if slices.ContainsFunc(people, isChild) {
			return false, nil
		}
		people, sure, err = r.parents(dossier.Values)
	} else {
		living := slices.DeleteFunc(slices.Clone(people), hasDied)
		isRecorded := func(p households.Resident) bool {
			return hasDied(p) && (sure || p.Since == event.Died && p.Since != "")
		}
		droppedFromList := len(living) == 0 && event.Died != "" && event.Died <= listDate
		if droppedFromList || slices.ContainsFunc(people, isRecorded) {
			return false, nil
		}
		people = living
	}
	if err == nil {
		event.Sure = sure
		event.Candidates, err = r.cards(people)
	}
	return true, err
}

// match returns the residents who may be somebody that a dossier names. It is sure only of the one holder of her
// identity number, and only if the name agrees too, because a number may have been mistyped.
func (r reader) match(name, number string) (people []households.Resident, sure bool, err error) {
	people, err = r.withNumber(number)
	if err != nil || len(people) == 1 && names.Same(people[0].Name, name) {
		return people, err == nil, err
	}
	namesakes, err := r.search(name, engine.MaxPage, func(p households.Resident) bool {
		return names.Same(p.Name, name) && !households.NumbersDiffer(schema.Number(number), p.Number)
	})
	for _, p := range namesakes {
		if !slices.Contains(people, p) {
			people = append(people, p)
		}
	}
	return people, false, err
}

// parents returns the living residents who may be a child's mother or father, one for each household. It is sure if a
// parent is known by her number, and the other one isn't known to live elsewhere.
func (r reader) parents(dossier map[string]any) (people []households.Resident, sure bool, err error) {
	var known, possible []households.Resident
	for _, whose := range []string{"Me", "Cha"} {
		name, number := fields.Text("Ten"+whose), fields.Text("SoDinhDanh"+whose)
		found, isSure, err := r.match(name.Get(dossier), number.Get(dossier))
		if err != nil {
			return nil, false, err
		}
		found = slices.DeleteFunc(found, func(p households.Resident) bool {
			return p.Status != households.Present || p.Household == households.ID{}
		})
		if isSure {
			known = append(known, found...)
		} else {
			possible = append(possible, found...)
		}
	}
	if len(known) > 0 {
		possible = known
	}
	for _, p := range possible {
		if !slices.ContainsFunc(people, func(other households.Resident) bool { return other.Household == p.Household }) {
			people = append(people, p)
		}
	}
	return people, len(known) > 0 && len(people) == 1, nil
}

// child returns the resident whom a birth adds to a parent's household.
func child(event LifeEvent, dossier *engine.View, parent households.Resident) households.Resident {
	return livingWith(parent, households.Resident{
		Name: event.Name, Born: households.Born(event.Born), Number: event.Number,
		Sex: fields.Text("GioiTinhTre").Get(dossier.Values), Ethnicity: fields.Text("DanTocTre").Get(dossier.Values),
		Hamlet: fields.Text(households.FieldHamlet).Get(dossier.Values), Dossier: dossier.ID,
	})
}

// livingWith returns a child as a member of her parent's household.
func livingWith(parent, child households.Resident) households.Resident {
	relations := map[string]string{
		households.RelationHead: "Con", "Vợ": "Con", "Chồng": "Con", "Con": "Cháu", "Con dâu": "Cháu", "Con rể": "Cháu",
	}
	child.Household, child.Relation = parent.Household, relations[parent.Relation]
	child.Hamlet = cmp.Or(parent.Hamlet, child.Hamlet)
	return child
}
