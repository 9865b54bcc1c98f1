package portal

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	maxNames      = 400 // in a preview; a commune has some 320 procedures
	maxResembling = 4
	maxSearched   = 2
)

// Name is a procedure's name as the portal writes it, and the catalogue doesn't.
type Name struct {
	Text        string
	New, Stored int  // how many of the list's new rows have it, and how many dossiers that earlier lists made
	Closed      int  // how many further dossiers have it, and stay as they are because their year is closed
	Answered    bool // an officer has said what it means
	// Code is that meaning. It is empty if the name is none of the catalogue's procedures.
	Code string
	// Proposals are the procedures that it may mean, the likeliest first. An answered name has only that of Code.
	Proposals []procedures.Found
}

// These entries of a dossier's keptField say where the code comes from with which it was created. A code that the
// catalogue has under the dossier's name needs none, and releases up to 1.3.0 write none.
const (
	codeFromRow  = "=row"
	codeFromName = "=name " // precedes the code, which other dossiers of that name have
)

// originOfCode returns such an entry for a row that becomes a dossier with a code.
func (p *Plan) originOfCode(row imports.Row, code string) []string {
	switch field := p.dossiers.Clock.Procedure; {
	case code == unlisted:
	case row.Values[field] != nil:
		return []string{codeFromRow}
	case row.Defaults[field] == nil:
		return []string{codeFromName + code}
	}
	return nil
}

// withOrigin returns a dossier's new answers together with such an entry.
func withOrigin(values map[string]any, answers []string) []string {
	isOrigin := func(entry string) bool { return strings.HasPrefix(entry, "=") }
	origin := slices.DeleteFunc(slices.Clone(keptField.Get(values)), func(entry string) bool { return !isOrigin(entry) })
	return append(origin, slices.DeleteFunc(answers, isOrigin)...)
}

// readMeanings reads the remembered meanings, and lets the officer's answers overrule them. A meaning in turn
// overrules the procedure that the reader has found for the name in the catalogue.
func (p *Plan) readMeanings() error {
	for _, text := range slices.Sorted(maps.Keys(p.by.Procedures)) {
		code, m := p.by.Procedures[text], p.meanings[plain(text)]
		if known, err := p.by.Desk.Procedure(code); err != nil {
			return err
		} else if known == nil && code != "" {
			return node.Errorf(node.Invalid, "Danh mục không có thủ tục mã %q.",
				"the catalogue has no procedure with the code %q", code)
		}
		m.code, m.answered = code, true
		p.meanings[plain(text)] = m
	}
	for i, row := range p.list.rows {
		name := plain(p.list.asked(row.Values))
		if _, isExplained := p.meanings[name]; isExplained && name != "" {
			p.list.rows[i].Defaults = nil
		}
	}
	return nil
}

// procedureOf returns a dossier's procedure, unless its row, an officer or a signature has settled that. While two
// machines' answers disagree, the name is none of the catalogue's.
func (g *glossary) procedureOf(h engine.Held) (follower, bool) {
	c, field := g.dossiers, g.dossiers.Clock.Procedure
	filing, kept := c.FilingOf(h.Values), keptField.Get(h.Values)
	if filing.Name == "" || h.Deleted || slices.Contains(h.ByHand, field) || c.SignedFingerprint(h.Values) != "" ||
		slices.Contains(kept, codeFromRow) || !naturalkey.DossierOf(c, h.Values).FromList {
		return follower{}, false
	}
	f := g.newFollower(h, field, filing.Name)
	f.mayBeOwn = filing.Code != unlisted && !slices.Contains(kept, codeFromName+filing.Code)
	m, isExplained := g.meanings[plain(filing.Name)]
	if code := cmp.Or(m.code, unlisted); isExplained && (code != filing.Code || slices.Contains(h.Conflicts, field)) {
		f.due = map[string]any{field: code}
	}
	return f, true
}

func (g *glossary) procedure(code string) (known *procedures.Procedure, err error) {
	known, isCached := g.catalogue[code]
	if !isCached {
		known, err = g.importer.Desk.Procedure(code)
		g.catalogue[code] = known
	}
	return known, err
}

// hasOwnProcedure reports whether a dossier's code is neither its name's in the catalogue, nor an earlier meaning.
func (g *glossary) hasOwnProcedure(f follower) (bool, error) {
	code, _ := f.was.(string)
	known, err := g.procedure(code)
	if err != nil {
		return false, err
	}
	filing := schema.Filing{Code: code, Name: f.of}
	if _, isCached := g.isCatalogued[filing]; !isCached {
		g.isCatalogued[filing] = known != nil && imports.IsProcedureName(f.of, known)
	}
	if g.isCatalogued[filing] {
		return false, nil
	}
	isMeant, err := g.importer.Store.IsReinterpreted(g.dossiers, f.id, f.field)
	return !isMeant, err
}

// withKnownProcedures leaves out the followers of a meaning that this machine's catalogue lacks. It may be mistyped in
// the settings, or known to a newer release, whose writes mustn't be undone.
func (g *glossary) withKnownProcedures(due []follower) (all []follower, _ error) {
	for _, f := range due {
		code := fields.Text(f.field).Get(f.due)
		if known, err := g.procedure(code); err != nil {
			return nil, err
		} else if known != nil || code == unlisted {
			all = append(all, f)
		}
	}
	return all, nil
}

// noteFollower notes a dossier whose procedure may follow its name, and that name if it is to be listed.
func (p *Plan) noteFollower(h engine.Held) {
	if f, ok := p.procedureOf(h); ok {
		if p.followers = append(p.followers, f); p.by.Sees(h.Values) {
			p.noteName(f.of, f.was == unlisted)
		}
	}
}

// noteName notes a name that has a meaning, or for which a dossier has no code.
func (p *Plan) noteName(text string, isUnlisted bool) {
	key := plain(text)
	if m, isExplained := p.meanings[key]; p.names[key] == nil && text != "" && (isUnlisted || isExplained) {
		p.names[key] = &Name{Text: text, Answered: m.answered, Code: m.code}
	}
}

// listNames fills p.Names: first those without an answer, and then the most frequent. Each counts all dossiers that an
// answer would reach, including those that were recognised by their name, and those that the officer may not see.
func (p *Plan) listNames() error {
	added := map[string]int{}
	for _, row := range p.list.rows {
		filing := p.list.c.FilingOf(p.newValues(row))
		isByName := filing.Code == unlisted || row.Values[p.list.c.Clock.Procedure] == nil
		if p.unknown[row.Number] && !p.refused[row.Number] && !p.isForeign(row) && isByName {
			p.noteName(filing.Name, filing.Code == unlisted)
			added[plain(filing.Name)]++
		}
	}
	isUnasked := func(f follower) bool { return p.names[plain(f.of)] == nil }
	followers, err := p.confirm(slices.DeleteFunc(p.followers, isUnasked))
	if err != nil {
		return err
	}
	for _, f := range followers {
		if n := p.names[plain(f.of)]; f.isClosed {
			n.Closed++
		} else {
			n.Stored++
		}
	}
	for key, n := range p.names {
		if n.New = added[key]; n.New+n.Stored+n.Closed > 0 {
			p.Names = append(p.Names, *n)
		}
	}
	rank := map[bool]int{true: 1}
	slices.SortFunc(p.Names, func(a, b Name) int {
		return cmp.Or(rank[a.Answered]-rank[b.Answered], b.New+b.Stored-a.New-a.Stored, strings.Compare(a.Text, b.Text))
	})
	p.Names = p.Names[:min(len(p.Names), maxNames)]
	catalogue, err := procedures.Known(p.by.Desk.Pack())
	for i := 0; i < len(p.Names) && err == nil; i++ {
		p.Names[i].Proposals, err = p.proposals(catalogue, p.Names[i])
	}
	return err
}

// proposals returns a name's meaning, or else the procedures that resemble it and those that the counter finds for it.
func (p *Plan) proposals(catalogue *procedures.List, n Name) (all []procedures.Found, _ error) {
	add := func(f procedures.Found) {
		if !slices.ContainsFunc(all, func(other procedures.Found) bool { return other.Code == f.Code }) {
			all = append(all, f)
		}
	}
	if n.Answered {
		known, err := p.by.Desk.Procedure(n.Code)
		if known != nil {
			add(procedures.Found{Code: n.Code, Name: known.Name})
		}
		return all, err
	}
	for _, f := range catalogue.Resembling(n.Text, maxResembling) {
		add(f)
	}
	found, err := p.by.Desk.Procedures(n.Text, maxSearched)
	for _, f := range found {
		add(f.Found)
	}
	return all, err
}

// answeredNames returns the words that remember the officer's answers.
func (p *Plan) answeredNames() (words []imports.Word) {
	for _, key := range slices.Sorted(maps.Keys(p.meanings)) {
		if m, n := p.meanings[key], p.names[key]; m.answered && (n != nil || m.words != nil) {
			words = append(words, p.wordsFor(procedureName, cmp.Or(n, &Name{}).Text, m)...)
		}
	}
	return words
}
