package sources

import (
	"slices"

	"github.com/vungxa/vungxa/node/office/reports/form"
)

// books are the registers in which a sector's work is entered without a dossier, as certified copies are.
type books struct {
	registers []*register
	sector    string
}

// addBooks makes the cells of a sector count its books too. So do the totals in the same part of
// their table, which would otherwise be smaller than their rows.
func (p *Plan) addBooks() {
	type part struct {
		table    *form.Table
		section  string
		register *register
	}
	found, cells := map[part]books{}, map[part][]*Source{}
	for _, in := range p.form.Inputs(nil) {
		s := p.sources[in.Ref]
		if s == nil || s.register == nil {
			continue
		}
		at := part{in.Table, in.Section, s.register}
		for name, ids := range s.register.Books {
			if s.namesSector(name) {
				s.books = books{p.known(ids), name}
				found[at] = s.books
			}
		}
		if in.Table != nil && !slices.ContainsFunc(s.where, isByProcedure) {
			cells[at] = append(cells[at], s)
		}
	}
	for at, b := range found {
		for _, s := range cells[at] {
			s.books = b
		}
	}
}

// known returns those of some registers that the pack has.
func (p *Plan) known(ids []string) (all []*register) {
	for _, id := range ids {
		if r := p.register(id); r != nil {
			all = append(all, r)
		}
	}
	return all
}

func (s *Source) namesSector(name string) bool {
	return slices.ContainsFunc(s.where, func(c condition) bool {
		return c.field == sector && !c.not && slices.Contains(c.codes, name)
	})
}

func isByProcedure(c condition) bool { return c.field == sector || c.field == procedure }
