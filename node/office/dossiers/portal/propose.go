package portal

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// mostProposed is how many dossiers are offered for one row.
const mostProposed = 3

// match is a dossier that may belong to a row.
type match struct {
	row    imports.Row
	v      *engine.View
	by     By
	points int // of what agrees beside the person: the procedure and the day
	doubt  Doubt
}

// propose suggests matches between the portal's rows whose code no dossier has, and the dossiers without a code.
// It returns the rows without a match.
func (p *comparing) propose(rows []imports.Row, waiting []*engine.View) (missing []imports.Row) {
	people := map[string][]*engine.View{} // by number, and by name
	for _, v := range waiting {
		for _, key := range p.keys(v.Values) {
			people[key] = append(people[key], v)
		}
	}
	matches := map[int][]match{}
	claims := map[crdt.RecordID]int{}
	for _, row := range rows {
		if schema.OfficialCode(row.Key) == "" {
			continue
		}
		var found []match
		var same []*engine.View
		for _, key := range p.keys(row.Values) {
			same = append(same, people[key]...)
		}
		for i, v := range same {
			if slices.Contains(same[:i], v) {
				continue
			}
			if m, ok := p.mayMean(row, v); ok {
				found = append(found, m)
			}
		}
		slices.SortStableFunc(found, func(a, b match) int { return cmp.Compare(b.points, a.points) })
		found = slices.DeleteFunc(found, func(m match) bool { return m.points < found[0].points })
		matches[row.Number] = found[:min(len(found), mostProposed)]
		for _, m := range matches[row.Number] {
			claims[m.v.ID]++
		}
	}
	minutes := map[string][]*engine.View{}
	for _, v := range waiting {
		if minute := p.receipt(imports.Row{Values: v.Values}); claims[v.ID] == 0 {
			minutes[minute] = append(minutes[minute], v)
		}
	}
	for _, row := range rows {
		if v := p.soleOfMinute(row, minutes); v != nil && len(matches[row.Number]) == 0 {
			matches[row.Number] = []match{{row: row, v: v, by: ByMinute, doubt: OtherPerson}}
			claims[v.ID]++
		}
	}
	for _, row := range rows {
		for _, m := range matches[row.Number] {
			if len(matches[row.Number]) > 1 || claims[m.v.ID] > 1 {
				m.doubt = Several
			}
			p.add(row, m.v, m.by, m.doubt, []Change{{p.c.OfficialField, row.Key, true}})
		}
		if len(matches[row.Number]) == 0 {
			missing = append(missing, row)
		}
	}
	return missing
}

// soleOfMinute returns the only dossier of a row's procedure that was received in its minute, or nil.
func (p *comparing) soleOfMinute(row imports.Row, minutes map[string][]*engine.View) *engine.View {
	minute := p.receipt(row)
	if minute == "" || strings.HasSuffix(minute, " 00:00") || schema.OfficialCode(row.Key) == "" {
		return nil
	}
	same := slices.DeleteFunc(slices.Clone(minutes[minute]), func(v *engine.View) bool {
		return p.agreeOnProcedure(row, v) != yes && p.sameProcedure(row.Defaults, v.Values) != yes
	})
	if len(same) != 1 {
		return nil
	}
	return same[0]
}

// keys returns the keys by which a person is looked up: their identity number and their name.
func (p *comparing) keys(values map[string]any) (keys []string) {
	for _, field := range []string{p.c.Person.Number, p.c.Person.Name} {
		text := fields.Text(field).Get(values)
		if field == p.c.Person.Number {
			text = households.WithoutFiller(text)
		}
		if plain(text) != "" {
			keys = append(keys, field+" "+plain(text))
		}
	}
	return keys
}

// mayMean reports whether a row may belong to a dossier: the same person, by number or name, the same procedure, and a
// plausible time of receipt.
func (p *comparing) mayMean(row imports.Row, v *engine.View) (match, bool) {
	m := match{row: row, v: v, by: ByName}
	number, _ := p.sameNumber(row.Values, v.Values)
	if number == yes {
		m.by = ByNumber
	}
	if number == no { // two people of one name
		return m, false
	}
	procedure, day := p.agreeOnProcedure(row, v), p.sameDay(row.Values, v.Values)
	if procedure == no || day == no {
		return m, false
	}
	m.points = int(procedure) + int(day)
	switch {
	case procedure == perhaps || p.received(row.Values) == nil || p.received(v.Values) == nil:
		m.doubt = Unsaid
	case day == perhaps:
		m.doubt = OtherDay
	case m.by == ByName:
		m.doubt = NameOnly
	}
	return m, true
}

// agreeOnProcedure returns how surely a row and a dossier are for one procedure, however the row words it.
func (p *comparing) agreeOnProcedure(row imports.Row, v *engine.View) answer {
	procedure := p.sameProcedure(row.Values, v.Values)
	if procedure == no && row.Defaults != nil { // The catalogue knows the row's procedure under another name.
		procedure = p.sameProcedure(row.Defaults, v.Values)
	}
	code := cmp.Or(row.Values[p.c.Clock.Procedure], row.Defaults[p.c.Clock.Procedure])
	if procedure == no && (code == nil || code == unlisted) { // An unknown name may be another wording of ours.
		return perhaps
	}
	return procedure
}

// answer is how certain it is that two values agree.
type answer int

const (
	no answer = iota - 1
	perhaps
	yes
)

// asked returns the name of the procedure in a row or a dossier.
func (p *comparing) asked(values map[string]any) string {
	return p.c.FilingOf(values).Name
}

// sameProcedure returns how surely a row (theirs) and a dossier (ours) are for the same procedure. It compares the
// national part of the codes, such as 1.001193, or else the names, of which one may be longer.
func (p *comparing) sameProcedure(theirs, ours map[string]any) answer {
	code := func(values map[string]any) string {
		return naturalkey.NationalCode(fields.Text(p.c.Clock.Procedure).Get(values))
	}
	among := p.desk.Pack().Successors.Procedures.Among // One side may have changed to a new code before the other.
	if a, b := code(theirs), code(ours); a != unlisted && (among(a, b) != "" || among(b, a) != "") {
		return yes
	}
	a, b := plain(p.asked(theirs)), plain(p.asked(ours))
	switch {
	case a == "" || b == "":
		return perhaps
	case strings.Contains(a, b) || strings.Contains(b, a):
		return yes
	}
	return no
}

func (p *comparing) received(values map[string]any) *int64 {
	return p.c.Moment(p.c.KPI.Received, values)
}

// sameDay reports how surely a row and a dossier were received on the same day. The portal's entry may be later.
func (p *comparing) sameDay(theirs, ours map[string]any) answer {
	there, here := p.received(theirs), p.received(ours)
	if there == nil || here == nil {
		return perhaps
	}
	if p.day(*there) == p.day(*here) {
		return yes
	}
	if !naturalkey.TypedInTime(p.at(*here), p.at(*there)) {
		return no
	}
	return perhaps
}
