package handouts

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/office/people/damages"
)

// taking is a listing that has taken amounts from the register of damage. Its counted names the household's entries
// in that register, and the earlier takings that it has deducted.
type taking struct {
	*entry
	handout string
}

func (e *entry) isTaking() bool { return e.kind == listed && e.damage != "" && len(e.counted) > 0 }

// takingsOf returns the takings from some entries of the register of damage, without those of unfinished hand-outs.
func (s *Service) takingsOf(sources []string) (found []taking, err error) {
	all, err := s.takings.Get(memo.Revision(s.Unfiltered, Collection, Entries), s.readTakings)
	for _, id := range sources {
		for _, t := range all[id] {
			if !slices.Contains(found, t) {
				found = append(found, t)
			}
		}
	}
	return found, err
}

func (s *Service) readTakings() (map[string][]taking, error) {
	all, made := map[string][]taking{}, map[string]bool{}
	err := s.Unfiltered.EachRecord(Collection, func(id crdt.RecordID, _ int64, _ map[string]any) error {
		made[id.String()] = true
		return nil
	})
	if err != nil {
		return nil, err
	}
	return all, s.Unfiltered.EachRecord(Entries, func(id crdt.RecordID, _ int64, values map[string]any) error {
		if t := (taking{entryIn(id, values), text(values, FieldHandout)}); t.isTaking() && made[t.handout] {
			for _, source := range t.counted {
				all[source] = append(all[source], t)
			}
		}
		return nil
	})
}

// untaken returns what no hand-out has taken of a household's stored amounts, and the counted of a listing for it.
func (s *Service) untaken(home *damages.Household, stored amount) (left amount, counted []string, err error) {
	for _, e := range home.Entries {
		counted = append(counted, e.ID.String())
	}
	earlier, err := s.takingsOf(counted)
	for _, t := range earlier {
		stored, counted = amount{max(0, stored.money-t.money), max(0, stored.goods-t.goods)}, append(counted, t.id)
	}
	return stored, counted, err
}

// rivals returns the listings by which other hand-outs took a row's stored amounts while the machines were apart.
// books keeps the hand-outs that it has read.
func (s *Service) rivals(handout string, r *row, books map[string]*book) (found []string, err error) {
	counts := func(r *row) bool { return r != nil && (!r.removed || len(r.ticks) > 0) }
	for _, own := range where(r.entries, (*entry).isTaking) {
		others, err := s.takingsOf(own.counted)
		if err != nil || !counts(r) {
			return nil, err
		}
		for _, t := range others {
			if t.handout == handout || slices.Contains(own.counted, t.id) || slices.Contains(t.counted, own.id) ||
				(own.money == 0 || t.money == 0) && (own.goods == 0 || t.goods == 0) {
				continue
			}
			if books[t.handout] == nil {
				if books[t.handout], err = s.read(t.handout); err != nil {
					return nil, err
				}
			}
			if counts(books[t.handout].rows[t.row]) {
				found = append(found, t.id)
			}
		}
	}
	slices.Sort(found)
	return found, nil
}
