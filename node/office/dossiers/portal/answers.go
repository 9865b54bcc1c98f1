package portal

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// keptField has a dossier's answers: a digest of each difference that an officer has left as it is. A name could be
// guessed from its digest, so they lie in the dossier, where an erasure removes them. See also codeFromRow.
const keptField = fields.List("KhacDanhSach")

// mostKept is how many answers a dossier keeps. The oldest give way.
const mostKept = 48

// refusal ends the answer to a change that was proposed. Any other answer holds only while the change isn't proposed.
const refusal = "!"

// digest returns a short fingerprint of some texts or values.
func digest(parts ...any) string {
	return fmt.Sprintf("%.6x", sha256.Sum256(fmt.Appendf(nil, "%#v", parts)))
}

// answersOf returns a dossier's answers, unless the officer wants to be asked about its row again.
func (p *comparing) answersOf(code string, v *engine.View) []string {
	if slices.Contains(p.forget, code) {
		return nil
	}
	return keptField.Get(v.Values)
}

func differenceKey(line Line, change Change) string {
	return digest(line.Code, change.Field, change.Theirs, line.Record.Values[change.Field])
}

// doubtKeys returns the answers that it takes for a row to be that of a dossier with some values: one if it seems to be
// about somebody else, and one if it is for another procedure.
func (p *comparing) doubtKeys(row imports.Row, v *engine.View, values map[string]any) (keys []string) {
	theirs := func(field string) string { return plain(fields.Text(field).Get(row.Values)) }
	ours := func(field string) string { return plain(fields.Text(field).Get(values)) }
	if name, number := p.c.Person.Name, p.c.Person.Number; p.namesAnother(row, v, values) {
		keys = append(keys,
			digest(row.Key, theirs(name), theirs(number), theirs(procedureName), ours(name), ours(number)))
	}
	if other := p.otherProcedure(row, values); other != nil {
		keys = append(keys, digest(row.Key, other[0].Theirs, ours(p.c.Clock.Procedure)))
	}
	return keys
}

// holdKept moves the differences that have an answer from the lines to p.Kept.
func (p *Plan) holdKept() {
	var open []Line
	for _, line := range p.Lines {
		answers, kept := p.list.answersOf(line.Code, line.Record), line
		kept.Changes, kept.Safe = nil, nil
		line.Changes = slices.DeleteFunc(slices.Clone(line.Changes), func(change Change) bool {
			key := differenceKey(line, change)
			isKept := line.IsCertain() &&
				(slices.Contains(answers, key+refusal) || !change.Take && slices.Contains(answers, key))
			if isKept {
				kept.Changes = append(kept.Changes, Change{Field: change.Field, Theirs: change.Theirs})
			}
			return isKept
		})
		if kept.Changes != nil {
			p.Kept = append(p.Kept, kept)
		}
		if len(line.Changes) > 0 {
			open = append(open, line)
		} else {
			p.Same++
		}
	}
	p.Lines, p.Older = open, p.Older && slices.ContainsFunc(open, Line.IsCertain)
}

// newKeys returns the answers that a choice gives about a line. She has to have seen the dossier as it is.
func (p *Plan) newKeys(line Line, choice Choice) (keys []string) {
	if choice.Version != line.Record.Version {
		return nil
	}
	person, after := p.list.c.Person, maps.Clone(line.Record.Values)
	for _, change := range line.Changes {
		key := differenceKey(line, change)
		switch isOfPerson := change.Field == person.Name || change.Field == person.Number; {
		case slices.Contains(choice.Fields, change.Field):
			after[change.Field] = change.Theirs
		case change.Take || !line.IsCertain() && (isOfPerson || slices.Contains(line.Safe, change.Field)):
			keys = append(keys, key+refusal)
		default:
			keys = append(keys, key)
		}
	}
	if !line.IsCertain() {
		keys = append(keys, p.list.doubtKeys(p.list.row(line.Row), line.Record, after)...)
	}
	return keys
}

// questionAbout returns a digest of what is asked about a row, or "" if it is a known dossier's and can be read. It
// covers nothing personal, since such a row has no dossier whose erasure could remove it.
func (p *Plan) questionAbout(row imports.Row, kinds map[int]string) string {
	if kinds[row.Number] == "" {
		return ""
	}
	parts := []any{kinds[row.Number], p.list.receipt(row), plain(p.list.asked(row.Values))}
	if p.held.exists[row.Key] && kinds[row.Number] == "fault" { // The dossier would otherwise miss its ending unseen.
		parts = append(parts, p.list.c.Closed(row.Values))
	}
	return digest(parts...)
}

// kindsOfRows says of the rows that can be skipped what would otherwise become of them.
func (p *Plan) kindsOfRows() map[int]string {
	kinds := map[int]string{}
	for _, m := range p.Missing {
		kinds[m.Row] = "new"
	}
	for _, m := range p.Doubtful {
		kinds[m.Row] = "doubtful"
	}
	for _, line := range p.Lines {
		if !line.IsCertain() {
			kinds[line.Row] = "match"
		}
	}
	for _, row := range p.list.unread() {
		kinds[row.Number] = "fault"
	}
	for _, fault := range p.Faults {
		kinds[fault.Row] = "fault"
	}
	for row := range p.refused {
		kinds[row] = "fault"
	}
	return kinds
}

// holdSkipped takes the rows out of the plan that an officer has skipped, now or in an earlier list.
func (p *Plan) holdSkipped() error {
	stored, err := portallists.Skipped(p.by.Store)
	if err != nil {
		return err
	}
	kinds := p.kindsOfRows()
	_, keys := p.accountFor(nil, nil)
	for _, row := range p.list.all {
		key, question := keys[row.Number], p.questionAbout(row, kinds)
		lasts := p.isRecognisable(row, key)
		holds := lasts && stored[key] == question && !slices.Contains(p.by.Forget, key)
		if question == "" || !holds && !slices.Contains(p.by.Skip, row.Number) {
			question = ""
		} else {
			m := p.list.missing(row)
			p.Skipped, p.skipped[row.Number] = append(p.Skipped, SkippedRow{m, key}), true
			delete(p.unknown, row.Number)
		}
		if lasts && question != stored[key] {
			p.skips[key] = question
		}
	}
	isSkipped := func(m Missing) bool { return p.skipped[m.Row] }
	p.Missing, p.Doubtful = slices.DeleteFunc(p.Missing, isSkipped), slices.DeleteFunc(p.Doubtful, isSkipped)
	p.Lines = slices.DeleteFunc(p.Lines, func(line Line) bool { return p.skipped[line.Row] && !line.IsCertain() })
	p.Remarks = slices.DeleteFunc(p.Remarks, func(e imports.RowError) bool { return p.skipped[e.Row] })
	dropped := map[int]bool{}
	p.Faults = slices.DeleteFunc(p.Faults, func(e imports.RowError) bool {
		if p.skipped[e.Row] || p.isForeign(p.list.row(e.Row)) {
			dropped[e.Row] = true
		}
		return dropped[e.Row]
	})
	p.Rejected -= len(dropped)
	return nil
}

// isRecognisable reports whether a row's key finds it in a later list. Without a code, it takes a receipt and a person
// to tell one row from another.
func (p *Plan) isRecognisable(row imports.Row, key string) bool {
	if !strings.HasPrefix(key, portallists.NoCode) {
		return key != ""
	}
	return p.list.receipt(row) != "" && p.list.keys(row.Values) != nil
}

// SkippedRow is a row that an officer has said isn't to be imported.
type SkippedRow struct {
	Missing
	Key string // for [Importer].Forget
}

// rememberRows stores in the dossiers what this list and the officer have said about them. It returns the IDs of those
// whose officer has changed.
func (p *Plan) rememberRows(ctx context.Context, choices []Choice) (credited []string, _ error) {
	notes := dossierNotes{}
	p.noteLacking(notes)
	for _, id := range p.list.forgotten {
		h, err := p.by.Store.GetHeld(p.list.c, id)
		if err != nil {
			return nil, err
		}
		notes.set(id, keptField.Set(withOrigin(h.Values, nil)))
	}
	for _, m := range p.list.shared {
		p.noteListed(notes, m.row, &engine.View{ID: m.id, Values: m.stored()})
	}
	for _, line := range p.Lines {
		choice, ok := choiceFor(line, choices)
		if !ok || p.refused[line.Row] || !p.confirms(line, choice) {
			continue
		}
		if keys := p.newKeys(line, choice); keys != nil && line.Record.Erased == nil {
			keys = slices.Concat(p.list.answersOf(line.Code, line.Record), keys)
			keys = withOrigin(line.Record.Values, keys[max(0, len(keys)-mostKept):])
			notes.set(line.Record.ID, keptField.Set(keys))
		}
		if p.confirmed[line.Row] = true; !line.IsCertain() {
			p.noteListed(notes, p.list.row(line.Row), line.Record)
		}
	}
	return p.saveNotes(ctx, notes)
}

// confirms reports whether a choice treats a line's row as its dossier's.
func (p *Plan) confirms(line Line, choice Choice) bool {
	if line.By != ByCode {
		return slices.Contains(choice.Fields, p.list.c.OfficialField)
	}
	return line.IsCertain() || choice.Same || len(choice.Fields) > 0
}

func choiceFor(line Line, choices []Choice) (Choice, bool) {
	id := line.Record.ID.String()
	if i := slices.IndexFunc(choices, func(c Choice) bool { return c.Row == line.Row && c.ID == id }); i >= 0 {
		return choices[i], true
	}
	return Choice{}, false
}
