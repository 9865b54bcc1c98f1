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
	p.officers = p.list.remembered(officerField, writtenKey)
	for _, text := range slices.Sorted(maps.Keys(p.by.Officers)) {
		id, m := p.by.Officers[text], p.officers[writtenKey(text)]
		if id != "" && !slices.ContainsFunc(p.list.officers(), func(o schema.Item) bool { return o.Code == id }) {
			return node.Errorf(node.Invalid, "Xã không có cán bộ với tên đăng nhập này.",
				"the office has no officer with this sign-in name")
		}
		m.code, m.answered = id, true
		p.officers[writtenKey(text)] = m
	}
	before, isOnlySource := p.layouts.ByID[layouts.ID(p.Preview)], true
	for _, l := range p.layouts.ByID { // A listing doesn't say which source has named its officer.
		if l.System != before.System && slices.Contains(slices.Collect(maps.Values(l.Columns)), officerField) {
			isOnlySource = false
		}
	}
	for _, c := range p.Preview.Columns {
		if isOnlySource && before.Columns[c.Letter] == officerField && c.Field != officerField {
			p.forgetsListings = true
		}
		if p.OfficerColumn == "" && columnOf(p.Preview.Columns, officerField) < 0 && p.list.mayNameOfficers(c) {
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
			name := OfficerName{Text: text, Answered: p.officers[key].answered, Proposed: p.list.officerNamed(text)}
			if name.Answered {
				name.Officer = p.officers[key].code
			}
			places[key], p.Officers = len(p.Officers), append(p.Officers, name)
		}
		p.Officers[places[key]].Rows++
	}
	slices.SortStableFunc(p.Officers, func(a, b OfficerName) int { return b.Rows - a.Rows })
	p.Officers = p.Officers[:min(len(p.Officers), maxOfficerNames)]
	for _, m := range p.list.shared {
		_, changed := p.listingsAfter(m.row, m.v.Values)
		if text := p.list.holders[m.row.Number]; changed && (text == "" || p.officers[writtenKey(text)].answered) {
			p.Credited = append(p.Credited, p.list.missing(m.row))
		}
	}
}

// answeredOfficers returns the words that remember the officer's answers.
func (p *Plan) answeredOfficers() (words []imports.Word) {
	for _, n := range p.Officers {
		m := p.officers[writtenKey(n.Text)]
		differs := func(w imports.Word) bool { return w.Meaning != m.code }
		if m.answered && (m.words == nil || slices.ContainsFunc(m.words, differs)) {
			words = append(words,
				imports.Word{Collection: p.list.c.ID, Field: officerField, Text: n.Text, Meaning: m.code})
		}
	}
	return words
}

// currentListings returns a dossier's listings with the officers whom their names mean now.
func (p *Plan) currentListings(values map[string]any) (all []facts.Listing) {
	for _, l := range facts.Listings(p.list.c, values) {
		m := p.officers[l.Written]
		if m.answered {
			l.Officer = m.code
		}
		if l.Officer != "" || !m.answered {
			all = append(all, l)
		}
	}
	return all
}

// listingsAfter returns a dossier's listings once a row is imported. The first officer has it from its receipt, and a
// later one from the row's ending, or else from the list's day. Finished work stays with whoever was named first, since
// a system may go on to name the clerk who hands the result over. A later name that nobody has explained holds its
// place until somebody does.
func (p *Plan) listingsAfter(row imports.Row, stored map[string]any) (entries []string, changed bool) {
	c, all := p.list.c, p.currentListings(stored)
	if p.forgetsListings {
		all = nil
	}
	text := p.list.holders[row.Number]
	if m := p.officers[writtenKey(text)]; m.answered && m.code != "" || !m.answered && text != "" && len(all) > 0 {
		next := facts.Listing{Written: writtenKey(text)}
		if m.answered {
			next.Officer = m.code
		}
		endedMS := fields.Number(c.KPI.Resolved).Get(row.Values)
		switch last := len(all) - 1; {
		case last < 0:
			next.SinceMS = cmp.Or(fields.Number(c.KPI.Received).Get(row.Values), p.list.dayInCode(row.Key))
			all = append(all, next)
		case all[last].Written == next.Written || m.answered && all[last].Officer == m.code:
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
	}
	for _, l := range all[max(0, len(all)-maxListings):] {
		entries = append(entries, l.String())
	}
	return entries, !slices.Equal(entries, listingsField.Get(stored))
}

// noteRelisted notes a dossier that has a listing whose name now means somebody else.
func (p *Plan) noteRelisted(h engine.Held) {
	if !h.Deleted && !slices.Equal(p.currentListings(h.Values), facts.Listings(p.list.c, h.Values)) &&
		p.by.Sees(h.Values) {
		p.relisted = append(p.relisted, h)
	}
}

func (p *Plan) noteRenamedOfficers(notes dossierNotes) {
	for _, h := range p.relisted {
		var entries []string
		for _, l := range p.currentListings(h.Values) {
			entries = append(entries, l.String())
		}
		notes.set(h.ID, listingsField.Set(entries))
	}
}
