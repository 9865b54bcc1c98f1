package form

import (
	"maps"
	"slices"
)

// An empty cell usually means 0. In a ratio it would compare all communes' results with only some of their plans, so
// there it makes its sum incomplete. The ratio inherits that mark, also at the centre.

// ratioGroups returns the sets of inputs that a ratio needs together: those that it reads in one row, and those of
// which it reads one in each row.
func (s *rules) ratioGroups() (groups [][]*Input) {
	c := newCalculator(s.form.bookWithoutFile(nil))
	for _, r := range s.formulas {
		if s.natures[r].rule != ratio {
			continue
		}
		read, rows := map[Ref]bool{}, map[Ref][]*Input{}
		c.addCellsRead(r, read)
		for cell := range read {
			if in := s.described[cell]; s.read[cell] && (in.Kind == Number || in.Kind == Rate) && !in.Hidden {
				cell.Col = 0
				rows[cell] = append(rows[cell], in)
			}
		}
		var single []*Input
		for _, row := range rows {
			if len(row) > 1 {
				groups = append(groups, row)
			} else if !row[0].Table.Grows() && row[0].Commune == "" {
				single = append(single, row[0])
			}
		}
		if len(single) > 1 {
			groups = append(groups, single)
		}
	}
	return groups
}

// addCellsRead adds the cells that a formula reads, also through other formulas.
func (c *calculator) addCellsRead(at Ref, read map[Ref]bool) {
	rewrite(c.formulas[at], func(u *span) {
		cells, _ := c.cells(*u, at) // A formula with a range that can't be read is no ratio.
		for _, r := range cells {
			if !read[r] {
				read[r] = true
				c.addCellsRead(r, read)
			}
		}
	})
}

// blanks returns the cells that an office has left empty in a group of which it has answered another.
func (s *rules) blanks(v Values) map[Ref]gap {
	found, added := map[Ref]gap{}, s.form.extra(v)
	for _, group := range s.groups() {
		copies := 0
		if t := group[0].Table; t.Grows() && group[0].Row == t.Last {
			copies = added[t]
		}
		for extra := range copies + 1 {
			at := func(in *Input) Ref { return Ref{in.Sheet, in.Row, in.Col, extra} }
			answered := slices.ContainsFunc(group, func(in *Input) bool {
				n, _ := in.knownPart(v[at(in)])
				return n != 0
			})
			for _, in := range group {
				if answered && v[at(in)] == "" {
					found[at(in)] = atLeast
				}
			}
		}
	}
	return found
}

// blanksByOffice returns the blanks in each office's ratios. A province's sums have their marks already.
func (a *adder) blanksByOffice() map[*Part]map[Ref]gap {
	if a.ofSums {
		return nil
	}
	found := map[*Part]map[Ref]gap{}
	for i := range a.parts {
		for _, p := range a.parts[i].forms() {
			found[p] = a.blanks(p.Values)
		}
	}
	return found
}

// blanksInSums returns the inputs that any office has left blank in a ratio.
func (a *adder) blanksInSums() map[Ref]gap {
	all := map[Ref]gap{}
	for _, blanks := range a.blanksByOffice() {
		maps.Copy(all, blanks)
	}
	return all
}

// markBlanks marks the cells of a total in which a blank has ended up. The lists must have their rows.
func (a *adder) markBlanks(gaps map[Ref]gap) {
	byOffice := a.blanksByOffice()
	for _, blanks := range byOffice {
		for r, g := range blanks {
			if a.form.stackAt(r) == nil {
				gaps[r] = max(gaps[r], g)
			}
		}
	}
	for r, origins := range a.origins {
		t := a.form.stackAt(r)
		for r.Col = t.left; r.Col <= t.right; r.Col++ {
			for _, o := range origins {
				if g := byOffice[o.part][t.At(o.row, r.Col)]; g > gaps[r] {
					gaps[r] = g
				}
			}
		}
	}
}
