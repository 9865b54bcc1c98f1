package lists

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// A row of a poverty list that fits no household, or several, is kept as a review with its person's name and without a
// household. An officer gives it to one on the households' page, and later imports for that year follow her choice.

// keptRows are those reviews of the list's year, by [person.rowKey].
type keptRows map[string][]*record

func (p *person) rowKey() string { return p.key + "/" + p.born.Year() + "/" + p.hamletToday }

func (p *planner) keptRowsIn(reviews *register) keptRows {
	kept := keptRows{}
	for _, s := range reviews.live {
		if s.name != "" && yearOf(s) == p.preview.Year {
			kept[s.rowKey()] = append(kept[s.rowKey()], s)
		}
	}
	return kept
}

// claim returns the review that was kept for a row, or nil. Of namesakes' it prefers one with the row's class.
func (kept keptRows) claim(r *row) *record {
	free := slices.DeleteFunc(slices.Clone(kept[r.rowKey()]), func(s *record) bool { return s.matched })
	if len(free) == 0 {
		return nil
	}
	s := free[max(0, slices.IndexFunc(free, func(s *record) bool { return string(classOf(s)) == r.group }))]
	s.matched = true
	return s
}

// keepUnmatched plans the review for a row without a household. earlier is the one that it has already, or nil.
func (p *planner) keepUnmatched(reviews *register, r *row, earlier *record, why *node.Text) {
	r.unmatched = true
	review := households.Review{
		Name: r.name, Born: r.born, Number: r.number, Hamlet: r.hamlet,
		Year: p.preview.Year, Class: households.Class(r.group), Copy: p.copyID(),
	}
	switch own := reviews.byID[p.idOf(households.Reviews, r)]; {
	case earlier != nil:
		after := earlier.value.(households.Review)
		after.Class, after.Household = review.Class, households.ID{}
		p.write(earlier, households.Update(earlier.value, after))
	case own != nil && own.name == "":
		p.refuseErased(r)
		return
	case own != nil:
		r.refuse(new(node.Textf("Không tìm thấy hộ này, và dòng này đã bị xóa sau lần nhập trước.",
			"This household wasn't found, and the row was deleted after the earlier import.")))
		return
	case p.admits(p.residents, r):
		p.create(reviews, r, review)
	default:
		return
	}
	p.report(outcomeUnmatched, p.lineOf(r), why)
}

// dropSettledRows deletes the kept rows without a household that the list no longer has, or that now fit one.
func (p *planner) dropSettledRows(reviews *register, placed map[*record]*row) {
	nowFits := map[string]bool{}
	for _, r := range placed {
		nowFits[r.rowKey()] = true
	}
	for _, s := range reviews.live {
		waits := s.name != "" && s.household == households.ID{} && yearOf(s) == p.preview.Year
		if waits && !s.matched && (nowFits[s.rowKey()] || p.includes(p.covers, s.hamlet, string(classOf(s)))) {
			p.saves = append(p.saves, func() engine.Change {
				return engine.Change{Collection: households.Reviews, Record: &s.id, Delete: true}
			})
		}
	}
}
