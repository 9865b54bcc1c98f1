package privacy

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file finds a person in the reasons that leaders have typed to unlock an entry or to reopen a book.

var bookReasonLabel = node.Text{VI: "Lý do của lãnh đạo", EN: "A leader's reason"}

// bookEvent returns the zero value for a record of another collection.
func (r record) bookEvent() closedbooks.Event {
	if r.c.ID == closedbooks.Collection {
		if event, ok := closedbooks.Parse(r.ID, r.Values); ok {
			return event
		}
	}
	return closedbooks.Event{}
}

func (r record) isBookReason() bool {
	action := r.bookEvent().Action
	return action == closedbooks.Unlock || action == closedbooks.Reopen
}

// bookReasons returns the reasons that aren't erased, without those whose entry is restricted or hasn't arrived.
func (s *Service) bookReasons() (open []record, err error) {
	c, has := s.cfg.Pack().Collection(closedbooks.Collection)
	if !has {
		return nil, nil
	}
	ids, err := s.cfg.Unfiltered.Candidates(c,
		subset.Equal{Field: closedbooks.FieldAction, Value: string(closedbooks.Unlock)},
		subset.Equal{Field: closedbooks.FieldAction, Value: string(closedbooks.Reopen)})
	if err != nil {
		return nil, err
	}
	err = s.eachOf(context.Background(), c, ids, func(r record) {
		if r.isBookReason() && !r.erased() {
			open = append(open, r)
		}
	})
	isHidden := func(r record) bool {
		event := r.bookEvent()
		if event.Action != closedbooks.Unlock {
			return false
		}
		entry, failed := s.get(event.Register + "/" + event.Entry.String())
		if node.CodeOf(failed) != node.NotFound {
			err = errors.Join(err, failed)
		}
		return failed != nil || entry.restricted()
	}
	open = slices.DeleteFunc(open, isHidden)
	return open, err
}

// inBookReasons returns the reasons that have a person's name or number.
func (s *Service) inBookReasons(clues []clue) (hits []hit, err error) {
	reasons, err := s.bookReasons()
	for _, r := range reasons {
		h := hit{record: r}
		if h.note(clues, bookReasonLabel, r.text(erasures.BookReason)); h.match != "" {
			hits = append(hits, h)
		}
	}
	return hits, err
}

// namedIn returns the reasons for reopening the record's register that name one of its people. A restricted record
// has none, since the answer would tell the administrator who has complained.
func (r record) namedIn(reasons []record) (naming []record) {
	var clues []clue
	for _, fields := range r.c.People() {
		clues = append(clues, r.person(fields).clues()...)
	}
	for _, reason := range reasons {
		event := reason.bookEvent()
		isNamed := slices.ContainsFunc(clues, func(c clue) bool { return names.Mentions(event.Reason, c.text) })
		if isNamed && event.Action == closedbooks.Reopen && event.Register == r.c.ID && !r.restricted() {
			naming = append(naming, reason)
		}
	}
	return naming
}

// readPrefix begins the items of a stored request that say "RECORD EVENT": the reason for a reopening was compared with
// the record's people before they were erased. Like keptPrefix, it makes no reference.
const readPrefix = "read "

func readItem(r record, reopening crdt.RecordID) string {
	return readPrefix + r.ID.String() + " " + reopening.String()
}

// isInReopened reports whether an event has reopened the book of a record that names people.
func (r record) isInReopened(event closedbooks.Event) bool {
	return event.Action == closedbooks.Reopen && event.Register == r.c.ID && r.c.Book != nil && len(r.c.People()) > 0 &&
		event.Year == closedbooks.YearOf(r.c, r.Values)
}

// comparedReasons returns the items that say which reasons for reopening a plan has compared with its records.
func comparedReasons(plan ErasurePlan) (items []string) {
	for _, reason := range plan.reasons {
		for _, r := range plan.records {
			if r.isInReopened(reason.bookEvent()) && !r.restricted() && !r.erased() {
				items = append(items, readItem(r, reason.ID))
			}
		}
	}
	return items
}

// uncomparedReasons returns the reasons for reopening an erased record's book that may name her. Those are the ones
// that its order hasn't compared, unless their machine had obeyed the order before. The caller holds s.cache.mu.
func (s *Service) uncomparedReasons() (missed []missedRecord, err error) {
	var reopenings []record
	stamps := map[crdt.RecordID]crdt.Stamp{}
	err = s.cfg.Unfiltered.EachPlaced(closedbooks.Collection, func(placed engine.Placed) error {
		if event, ok := closedbooks.Parse(placed.ID, placed.Values); ok && event.Action == closedbooks.Reopen {
			reason, err := s.readable([]string{closedbooks.Collection + "/" + placed.ID.String()})
			reopenings, stamps[placed.ID] = append(reopenings, reason...), placed.Stamp
			return err
		}
		return nil
	})
	reopenings = slices.DeleteFunc(reopenings, func(r record) bool { return r.bookEvent().Reason == "" })
	if err != nil || len(reopenings) == 0 {
		return nil, err
	}
	items, itemsErr := s.requestItems()
	confirmed, confirmedErr := s.cfg.Erasures.Confirmations()
	erased, erasedErr := s.readable(slices.Sorted(maps.Keys(s.cache.erasedBy)))
	for _, reason := range reopenings {
		saves, _ := engine.ParseVersion(reason.Version) // Without them, more is asked about.
		i := slices.IndexFunc(erased, func(r record) bool {
			knewOrder := func(save crdt.Pos) bool {
				obeyed := confirmed[[2]string{s.cache.erasedBy[r.ref()].String(), save.Log.Device.String()}]
				return obeyed != 0 && obeyed < stamps[reason.ID]
			}
			return r.isInReopened(reason.bookEvent()) && !items[readItem(r, reason.ID)] &&
				!slices.ContainsFunc(saves, knewOrder)
		})
		if i >= 0 {
			missed = append(missed, missedRecord{record: reason, order: s.cache.erasedBy[erased[i].ref()], of: erased[i].at()})
		}
	}
	return missed, errors.Join(itemsErr, confirmedErr, erasedErr)
}
