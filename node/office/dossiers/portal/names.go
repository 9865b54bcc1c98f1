package portal

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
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
	Answered    bool // an officer has said what it means
	// Code is that meaning. It is empty if the name is none of the catalogue's procedures.
	Code string
	// Proposals are the procedures that it may mean, the likeliest first. An answered name has only that of Code.
	Proposals []procedures.Found
}

// meaning is what officers have said about a written name.
type meaning struct {
	words    []imports.Word // as they are stored; two machines may each have stored one
	code     string
	answered bool // false if the stored words disagree, until she answers again
}

// follower is a dossier that a list made, and whose procedure follows the meaning of its written name.
type follower struct{ key, name, code string }

// remembered returns the stored meanings of a field's words, by the key of each word.
func (p *comparing) remembered(field string, keyOf func(string) string) map[string]meaning {
	all := map[string]meaning{}
	for _, w := range p.job.Remembered {
		if w.Collection == p.c.ID && w.Field == field {
			m := all[keyOf(w.Text)]
			m.answered = m.words == nil || m.answered && m.code == w.Meaning
			m.words, m.code = append(m.words, w), w.Meaning
			all[keyOf(w.Text)] = m
		}
	}
	return all
}

// readMeanings reads the remembered meanings, and lets the officer's answers overrule them. A meaning in turn
// overrules the procedure that the reader has found for the name in the catalogue.
func (p *Plan) readMeanings() error {
	p.meanings = p.list.remembered(procedureName, plain)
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

// noteFollower notes a dossier whose code is unlisted, or came from a meaning. A code that an officer typed stays.
func (p *Plan) noteFollower(h engine.Held) {
	c := p.list.c
	filing := c.FilingOf(h.Values)
	cameFrom := func(w imports.Word) bool { return w.Meaning == filing.Code }
	if filing.Name != "" && !h.Deleted && !slices.Contains(h.ByHand, c.Clock.Procedure) &&
		(filing.Code == unlisted || slices.ContainsFunc(p.meanings[plain(filing.Name)].words, cameFrom)) &&
		naturalkey.DossierOf(c, h.Values).FromList && p.by.Sees(h.Values) {
		p.followers = append(p.followers, follower{h.ID.String(), filing.Name, filing.Code})
	}
}

// listNames fills p.Names: first those without an answer, and then the most frequent.
func (p *Plan) listNames() error {
	byWords := map[string]*Name{}
	named := func(text string) *Name {
		key := plain(text)
		if m := p.meanings[key]; byWords[key] == nil {
			if byWords[key] = (&Name{Text: text, Answered: m.answered}); m.answered {
				byWords[key].Code = m.code
			}
		}
		return byWords[key]
	}
	for _, row := range p.list.rows {
		if p.unknown[row.Number] && !p.refused[row.Number] && !p.isForeign(row) {
			if filing := p.list.c.FilingOf(p.newValues(row)); filing.Code == unlisted && filing.Name != "" {
				named(filing.Name).New++
			}
		}
	}
	for _, f := range p.followers {
		named(f.name).Stored++
	}
	for _, n := range byWords {
		p.Names = append(p.Names, *n)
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

// applyMeanings gives the followers and the dossiers just created the code that their name means, and returns the IDs
// of the followers that changed. It writes nothing else, so no deadline or fee is computed. A dossier whose procedure
// can't change, such as a signed one, keeps its code.
func (p *Plan) applyMeanings(ctx context.Context, created []imports.Row) (changed []string, _ error) {
	field, all := p.list.c.Clock.Procedure, slices.Clone(p.followers)
	for _, row := range created {
		if filing := p.list.c.FilingOf(row.Values); filing.Code == unlisted {
			all = append(all, follower{row.Key, filing.Name, unlisted})
		}
	}
	var rows []engine.Row
	for _, f := range all {
		m := p.meanings[plain(f.name)]
		// After a disagreement, a dossier may hold the other code beside the one that it shows.
		differs := func(w imports.Word) bool { return w.Meaning != m.code }
		if code := cmp.Or(m.code, unlisted); m.answered && (code != f.code || slices.ContainsFunc(m.words, differs)) {
			unchanged := func(stored, _ map[string]any) error {
				if stored[field] != f.code {
					return &node.Error{Code: node.Conflict, Message: changedMeanwhile}
				}
				return nil
			}
			rows = append(rows, engine.Row{
				Key: f.key, Values: map[string]any{field: code}, Allow: unchanged, Overwrite: true, Reinterprets: true,
			})
		}
	}
	for batch := range slices.Chunk(rows, rowsPerSave) {
		outcomes, err := p.by.Store.Upsert(ctx, p.by.Officer, p.list.c.ID, batch, false)
		if err != nil {
			return changed, err
		}
		for i, o := range outcomes {
			if o.Changed && batch[i].Key == o.Record.String() {
				changed = append(changed, batch[i].Key)
			}
		}
	}
	return changed, nil
}

// answeredNames returns the words that remember the officer's answers, under every spelling that is stored already.
func (p *Plan) answeredNames() (words []imports.Word) {
	for _, n := range p.Names {
		m := p.meanings[plain(n.Text)]
		if m.answered && m.words == nil {
			m.words = []imports.Word{{Collection: p.list.c.ID, Field: procedureName, Text: n.Text, Meaning: unlisted}}
		}
		for _, w := range m.words {
			isListed := func(other imports.Word) bool { return strings.EqualFold(other.Text, w.Text) }
			if m.answered && w.Meaning != m.code && !slices.ContainsFunc(words, isListed) {
				w.Meaning = m.code
				words = append(words, w)
			}
		}
	}
	return words
}
