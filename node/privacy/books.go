package privacy

import (
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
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
	err = s.cfg.Unfiltered.EachHeld(c, s.cfg.OfficeScope, func(held engine.Held) {
		if r := (record{Held: held, c: c}); r.isBookReason() && !r.erased() {
			open = append(open, r)
		}
	})
	isHidden := func(ref string) bool {
		entry, failed := s.get(ref)
		if node.CodeOf(failed) != node.NotFound {
			err = errors.Join(err, failed)
		}
		return failed != nil || entry.restricted()
	}
	open = slices.DeleteFunc(open, func(r record) bool { return slices.ContainsFunc(s.origins(r), isHidden) })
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
