package cash

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// amended returns the records with more than a plain payment, of which an entry counts or was saved in a period. A
// search by the day of payment would miss those entries.
func (s *Service) amended(c *schema.Collection, from, to int64) (found []crdt.RecordID, err error) {
	inPeriod := func(e feebook.Entry) bool {
		return from <= e.AtMS && e.AtMS <= to || from <= e.SavedMS && e.SavedMS <= to
	}
	ids, err := s.Unfiltered.Candidates(c, subset.Amended{FromMS: from, ToMS: to})
	for _, id := range ids {
		book, amended, err := s.Unfiltered.FeeBook(c, id)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return nil, err
		}
		if err != nil || amended && slices.ContainsFunc(book.Entries, inPeriod) { // A damaged one is reported.
			found = append(found, id)
		}
	}
	return found, err
}
