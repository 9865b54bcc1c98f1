package figures

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
)

// In the table, a dossier's kind is its procedure's code, followed by its written sector and the written name of an
// unlisted procedure, if it has either. So the sums need no catalogue, which can change without a recount.

const filingSeparator = "\x00"

// keepsNames reports whether unlisted procedures are kept apart. Only an office does that: the names differ between
// communes, and a province would need memory for all of them.
func (f *Figures) keepsNames() bool {
	return len(f.of.Scopes) > 0 && strings.HasPrefix(string(f.of.Scopes[0]), "c/")
}

// addFiling extends the kind of a record's row and of its parts.
func (f *Figures) addFiling(row *tally.Row, r *views.Record) {
	c, kind := r.Collection, Query{By: "kind"}.dimension()
	filing := c.FilingOf(r.Values)
	if filing.Code != schema.UnlistedProcedure || !f.keepsNames() ||
		slices.Contains(c.Privacy.Personal, c.FilingFields().Name) {
		filing.Name = ""
	}
	if filing.Code == "" || filing.Code != row.Keys[kind] || filing.Sector+filing.Name == "" {
		return
	}
	row.Keys[kind] = filing.Code + filingSeparator + filing.Sector + filingSeparator + filing.Name
	for _, part := range row.Parts {
		part.Keys[kind] = row.Keys[kind]
	}
}

// FilingOf reads the key that Regroup gets in a query [BySector].
func FilingOf(key string) (filing schema.Filing) {
	filing.Code, key, _ = strings.Cut(key, filingSeparator)
	filing.Sector, filing.Name, _ = strings.Cut(key, filingSeparator)
	return filing
}

// kindOf returns the kind under which a key of the table is shown: a written name, or else a code. A query that asks
// for the code of unlisted procedures gets them all.
func (q Query) kindOf(key string) string {
	filing := FilingOf(key)
	if filing.Name == "" || slices.Contains(q.Keys, filing.Code) {
		return filing.Code
	}
	return filing.Name
}

// Filings returns the distinct codes and written sectors of the dossiers that have been counted with such a sector.
func (f *Figures) Filings() []schema.Filing {
	found := map[schema.Filing]bool{}
	note := func(key string) bool {
		if filing := FilingOf(key); filing.Sector != "" {
			found[schema.Filing{Code: filing.Code, Sector: filing.Sector}] = true
		}
		return false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, counted := range f.of.Pack.Counted {
		if counted.Collection.Clock == nil {
			continue
		}
		for _, scope := range f.table.Scopes() {
			for range f.table.Split(counted.Measures[0], nil, scope, Query{By: "kind"}.dimension(), note) {
			}
		}
	}
	return slices.Collect(maps.Keys(found))
}
