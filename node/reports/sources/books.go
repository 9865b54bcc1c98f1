package sources

import (
	"slices"

	"github.com/vungxa/vungxa/node/reports/form"
)

// book is a register in which a sector's work is entered without a dossier, as certified
// copies are.
type book struct {
	*register
	sector string
}

// addBooks makes the cells of a sector count its book too. So do the totals in the same part of
// their table, which would otherwise be smaller than their rows.
func (p *Plan) addBooks() {
	type part struct {
		table    *form.Table
		section  string
		register *register
	}
	books, cells := map[part]book{}, map[part][]*Source{}
	for _, in := range p.form.Inputs(nil) {
		s := p.sources[in.Ref]
		if s == nil || s.register == nil {
			continue
		}
		at := part{in.Table, in.Section, s.register}
		for name, id := range s.register.Books {
			if r := p.register(id); r != nil && s.namesSector(name) {
				s.book = book{r, name}
				books[at] = s.book
			}
		}
		if in.Table != nil && !slices.ContainsFunc(s.where, isByProcedure) {
			cells[at] = append(cells[at], s)
		}
	}
	for at, b := range books {
		for _, s := range cells[at] {
			s.book = b
		}
	}
}

func (s *Source) namesSector(name string) bool {
	return slices.ContainsFunc(s.where, func(c condition) bool {
		return c.field == sector && !c.not && slices.Contains(c.codes, name)
	})
}

func isByProcedure(c condition) bool { return c.field == sector || c.field == procedure }
