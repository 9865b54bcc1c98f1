package portal

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	// officerField is chosen for the column that names who did the work. The names go to listingsField instead, so that
	// they never replace a holder who was assigned here.
	officerField  = "GiaoCho"
	listingsField = fields.List("CanBoTheoDanhSach")

	maxOfficerNames = 100
	maxListings     = 24
)

// OfficerName is a name in the column of officers.
type OfficerName struct {
	Text     string
	Rows     int
	Answered bool   // somebody has said who it is
	Officer  string // her sign-in name, or "" if it is none of this office's officers
	Proposed string // the one officer who has that name, or ""
}

func (p *comparing) officers() []schema.Item {
	if f, ok := p.c.Field(officerField); ok && p.job.CodeLists[f.List] != nil {
		return p.job.CodeLists[f.List].Items
	}
	return nil
}

// officerNamed returns the sign-in name of the only officer with a full name, or "".
func (p *comparing) officerNamed(text string) string {
	namesakes := slices.DeleteFunc(slices.Clone(p.officers()), func(o schema.Item) bool {
		return !names.Same(o.Label.VI, text)
	})
	if len(namesakes) != 1 {
		return ""
	}
	return namesakes[0].Code
}

// mayNameOfficers reports whether a column is worth the question whether it names who did the work.
func (p *comparing) mayNameOfficers(c imports.Proposal) bool {
	return c.IsUnread() && c.By != imports.ByChoice && (strings.Contains(plain(c.Heading), "can bo") ||
		slices.Contains(p.officerColumns, c.Letter) ||
		slices.ContainsFunc(c.Samples, func(cell sheet.Cell) bool { return p.officerNamed(cell.Text) != "" }))
}

// writtenKey identifies a name as the list writes it. Accents count, since they tell Thúy from Thủy.
func writtenKey(name string) string {
	return digest(strings.ToLower(strings.Join(strings.Fields(name), " ")))
}

// readOfficers reads whom the written names mean, and lets the officer's answers overrule that.
func (p *Plan) readOfficers() error {
	for _, text := range slices.Sorted(maps.Keys(p.by.Officers)) {
		id, m := p.by.Officers[text], p.officers[writtenKey(text)]
		if id != "" && !slices.ContainsFunc(p.list.officers(), func(o schema.Item) bool { return o.Code == id }) {
			return node.Errorf(node.Invalid, "Xã không có cán bộ với tên đăng nhập này.",
				"the office has no officer with this sign-in name")
		}
		m.code, m.answered = id, true
		p.officers[writtenKey(text)] = m
	}
	id, letter, columns := layouts.ID(p.Preview), "", p.layouts.After(p.Preview, p.list.job.Choices).Columns
	if i := columnOf(p.Preview.Columns, officerField); i >= 0 {
		letter = p.Preview.Columns[i].Letter
	}
	for before, field := range p.columns[id] {
		if field == officerField && columns[before] != officerField {
			p.givenUp = columnKey(id, before)
		}
	}
	p.columns[id], p.officersKey = columns, columnKey(id, letter)
	for _, c := range p.Preview.Columns {
		if p.OfficerColumn == "" && letter == "" && p.list.mayNameOfficers(c) {
			p.OfficerColumn = c.Letter
		}
	}
	return nil
}

// listOfficers fills p.Officers and p.Credited.
func (p *Plan) listOfficers() {
	places := map[string]int{}
	for _, row := range p.list.rows {
		text := p.list.holders[row.Number]
		if text == "" || p.isForeign(row) || p.skipped[row.Number] {
			continue
		}
		key := writtenKey(text)
		if _, seen := places[key]; !seen {
			m := p.officers[key]
			name := OfficerName{Text: text, Answered: m.answered, Officer: m.code, Proposed: p.list.officerNamed(text)}
			places[key], p.Officers = len(p.Officers), append(p.Officers, name)
		}
		p.Officers[places[key]].Rows++
	}
	slices.SortStableFunc(p.Officers, func(a, b OfficerName) int { return b.Rows - a.Rows })
	p.Officers = p.Officers[:min(len(p.Officers), maxOfficerNames)]
	for _, m := range p.list.shared {
		stored := m.stored()
		changed := namesOthers(listingsField.Get(stored), p.listingsAfter(m.row, stored))
		if text := p.list.holders[m.row.Number]; changed && (text == "" || p.officers[writtenKey(text)].answered) {
			p.Credited = append(p.Credited, p.list.missing(m.row))
		}
	}
}

// answeredOfficers returns the words that remember the officer's answers.
func (p *Plan) answeredOfficers() (words []imports.Word) {
	for _, text := range slices.Sorted(maps.Keys(p.by.Officers)) {
		m := p.officers[writtenKey(text)]
		isListed := func(n OfficerName) bool { return writtenKey(n.Text) == writtenKey(text) }
		if m.words != nil || slices.ContainsFunc(p.Officers, isListed) {
			words = append(words, p.wordsFor(officerField, text, m)...)
		}
	}
	return words
}

// columnKey identifies a layout's column in a listing.
func columnKey(layout, letter string) string { return layout + ":" + letter }

// isRead reports whether the column that a listing is from still names the officers. Only an answer ends that, and not
// a layout in which another machine has left the question open.
func (g *glossary) isRead(l facts.Listing) bool {
	layout, letter, _ := strings.Cut(l.Column, ":")
	field, isAnswered := g.columns[layout][letter]
	return !isAnswered || field == officerField
}

// currentListings returns a dossier's listings with what their names mean now. Giving up a column also covers those
// of its system's other layouts, and those that name no column in the system's dossiers.
func (g *glossary) currentListings(values map[string]any) []facts.Listing {
	all := facts.ParseListings(listingsField.Get(values))
	givenUp, _, _ := strings.Cut(g.givenUp, ":")
	for i, l := range all {
		layout, _, _ := strings.Cut(l.Column, ":")
		system := g.layouts.ByID[layout].System
		if l.Column == "" {
			system = g.systemOf(values)
		}
		if givenUp != "" && layout != givenUp && system == g.layouts.ByID[givenUp].System {
			l.Column = g.givenUp
		}
		m, isExplained := g.officers[l.Written]
		if isExplained {
			l.Officer = m.code
		}
		l.Void = !g.isRead(l) || m.answered && m.code == ""
		all[i] = l
	}
	return all
}

// listingsOf returns a dossier's listings, if they aren't in step.
func (g *glossary) listingsOf(h engine.Held) (follower, bool) {
	all := g.currentListings(h.Values)
	if h.Deleted || slices.Equal(all, facts.ParseListings(listingsField.Get(h.Values))) {
		return follower{}, false
	}
	f := g.newFollower(h, listingsField.Name(), "")
	f.due = map[string]any{f.field: entriesOf(all)}
	return f, true
}

func entriesOf(listings []facts.Listing) (entries []string) {
	for _, l := range listings[max(0, len(listings)-maxListings):] {
		entries = append(entries, l.String())
	}
	return entries
}

// namesOthers reports whether two values of listingsField differ in whom a dossier counts for.
func namesOthers(before, after []string) bool {
	counted := func(entries []string) (all []facts.Listing) {
		for _, l := range facts.ParseListings(entries) {
			if !l.Void && (l.Officer != "" || all != nil) {
				all = append(all, facts.Listing{SinceMS: l.SinceMS, Officer: l.Officer})
			}
		}
		return all
	}
	return !slices.Equal(counted(before), counted(after))
}

// listingsAfter returns a dossier's listings once a row is imported. The first officer has it from its receipt, and a
// later one from the row's ending, or else from the list's day. Finished work stays with whoever was named first, since
// a system may go on to name the clerk who hands the result over. A name is noted whatever it means, so that any later
// answer reaches the dossier.
func (p *Plan) listingsAfter(row imports.Row, stored map[string]any) []string {
	c, all, text := p.list.c, p.currentListings(stored), p.list.holders[row.Number]
	if text == "" {
		return entriesOf(all)
	}
	all = slices.DeleteFunc(all, func(l facts.Listing) bool { return !p.isRead(l) })
	m := p.officers[writtenKey(text)]
	next := facts.Listing{Written: writtenKey(text), Officer: m.code, Column: p.officersKey}
	next.Void = m.answered && m.code == ""
	if c.Closed(stored) && !next.Void && !slices.ContainsFunc(all, func(l facts.Listing) bool { return !l.Void }) {
		all = nil // Only names that are nobody's came before hers.
	}
	endedMS := fields.Number(c.KPI.Resolved).Get(row.Values)
	switch last := len(all) - 1; {
	case last < 0:
		next.SinceMS = cmp.Or(fields.Number(c.KPI.Received).Get(row.Values), p.list.dayInCode(row.Key))
		all = append(all, next)
	case all[last].Written == next.Written || m.code != "" && all[last].Officer == m.code:
	case c.Closed(stored) || p.mayBeOlder && endedMS == 0:
	case endedMS != 0:
		// Whoever finished it replaces those who were named after that, by a list's day.
		isLater := func(l facts.Listing) bool { return l.SinceMS >= endedMS }
		next.SinceMS = endedMS
		all = append(slices.DeleteFunc(all, isLater), next)
	case p.exportedMS > all[last].SinceMS:
		next.SinceMS = p.exportedMS
		all = append(all, next)
	}
	return entriesOf(all)
}
