package benefits

import (
	"slices"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// matchRows finds the owners of each row, or else its candidates.
func (c *commune) matchRows() {
	byID := map[households.ID]*person{}
	byText := map[string][]*person{} // by the name's key, and by number
	for _, p := range c.people {
		for _, id := range p.records {
			byID[id] = p
		}
		for _, text := range slices.Concat(p.names, p.numbers) {
			byText[text] = append(byText[text], p)
		}
	}
	delete(byText, "") // A name without a letter must not match every row without a number.
	c.owned = map[*person][]*row{}
	for _, r := range c.rows {
		// A confirmation lapses if a newer list gives the row an identity number that isn't hers.
		p := byID[r.Resident]
		if p != nil && !isContradicted(r.Payment) && !r.isDeniedFor(p) && !r.hasOtherNumberThan(p) {
			r.owners = []*person{p}
		} else {
			r.match(byText[schema.Number(r.Number)], byText[names.Key(r.Name)])
		}
		for _, p := range r.owners {
			c.owned[p] = append(c.owned[p], r)
		}
	}
}

// possibleRows returns the rows that may be each person's.
func (c *commune) possibleRows() map[*person][]*row {
	possible := map[*person][]*row{}
	for _, r := range c.rows {
		for _, p := range r.candidates {
			possible[p] = append(possible[p], r)
		}
	}
	return possible
}

// match takes an identity number as proof only together with the name, because numbers get mistyped.
func (r *row) match(sameNumber, sameName []*person) {
	for _, p := range sameNumber {
		switch {
		case r.isDeniedFor(p):
		case slices.Contains(sameName, p):
			r.owners = append(r.owners, p)
		default:
			r.candidates = append(r.candidates, p)
		}
	}
	if len(r.owners) > 0 {
		r.candidates = nil
		return
	}
	for _, p := range sameName {
		if !r.isDeniedFor(p) && r.couldBe(p) {
			r.candidates = append(r.candidates, p)
		}
	}
}

func (r *row) isDeniedFor(p *person) bool {
	return slices.ContainsFunc(r.NotResident, func(id households.ID) bool {
		return id != r.Resident && slices.Contains(p.records, id)
	})
}

// isContradicted reports whether one machine has confirmed the person whom another has ruled out. Neither answer then
// counts, so the question is asked again.
func isContradicted(p households.Payment) bool { return slices.Contains(p.NotResident, p.Resident) }

// couldBe reports whether nothing tells a namesake and the row's person apart.
func (r *row) couldBe(p *person) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	return !differ(r.Born.Year(), p.Born.Year()) && !differ(r.Sex, p.Sex) && !differ(r.Hamlet, p.Hamlet) &&
		!r.hasOtherNumberThan(p)
}

func (r *row) hasOtherNumberThan(p *person) bool {
	return slices.ContainsFunc(p.numbers, func(number string) bool { return households.NumbersDiffer(r.Number, number) })
}

// runsIn reports whether the row is paid for a month, or for a later one.
func (r *row) runsIn(month string) bool { return r.Until == "" || r.Until >= month }
