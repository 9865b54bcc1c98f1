package search

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/facts"
)

// indexStatus rows list the records that show a derived status: its code and 0. Finished work has none, so they are few.
const indexStatus = 'S'

// NoStatus is the [Query.Status] of the records that show none.
const NoStatus = "_none"

func (s *search) asksDerivedStatus() bool {
	return slices.ContainsFunc(facts.DerivedStatuses(s.c), func(d facts.ShownStatus) bool { return d.Code == s.q.Status })
}

// addStatus appends to all the index range of the status that the query asks for.
func (s *search) addStatus(all *[]band) error {
	switch {
	case s.q.Status == "":
		return nil
	case s.q.Status == NoStatus:
		return s.filter(Filter{Field: s.c.StatusField, Op: Missing}, nil, all)
	case !s.asksDerivedStatus():
		return s.filter(Filter{Field: s.c.StatusField, Op: Equal, Value: s.q.Status}, nil, all)
	}
	*all = append(*all, s.exact(indexStatus, []byte(s.q.Status), []byte{0}))
	return nil
}

// showingOtherStatus returns the records that may have the query's status stored, and show a derived one instead.
func (s *search) showingOtherStatus() ([]crdt.RecordID, error) {
	if s.q.Status == "" || s.asksDerivedStatus() || len(facts.DerivedStatuses(s.c)) == 0 {
		return nil, nil
	}
	rows := s.band(indexStatus)
	if err := s.current(rows.prefix); err != nil {
		return nil, err
	}
	return s.having(rows)
}
