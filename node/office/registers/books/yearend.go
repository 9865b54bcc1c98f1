package books

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
)

// namedUnsigned is how many of a book's entries without a signer are named.
const namedUnsigned = 10

// BooksDue is the year's end as an item of a leader's queue.
type BooksDue struct {
	Year int `json:"year" doc:"The last one that has ended."`
	Open int `json:"open" doc:"Its unclosed books with entries. It is 0 unless the officer can close them now."`
}

// YearEnd is what a leader checks before she closes a year's books.
type YearEnd struct {
	Over     bool                       `json:"over" doc:"The year has ended, by this machine's clock."`
	Leads    bool                       `json:"leads" doc:"The officer may close books."`
	Books    jsontype.List[BookSummary] `json:"books" doc:"Those that have entries or are closed."`
	Machines jsontype.List[BookMachine] `json:"machines"`
}

// BookSummary is one book at the year's end.
type BookSummary struct {
	Register      string                   `json:"register"`
	Title         string                   `json:"title"`
	Closed        bool                     `json:"closed"`
	Total         int                      `json:"total"`
	Unfinished    int                      `json:"unfinished"`
	Unsigned      int                      `json:"unsigned" doc:"Entries without a signer, except restricted ones."`
	FirstUnsigned jsontype.List[BookEntry] `json:"first_unsigned" doc:"Up to ten of them that she may see."`

	Uncollected int `json:"uncollected,omitempty" doc:"Ended, with a result that awaits the citizen."`
	LeftOut     int `json:"left_out,omitempty" doc:"Rows of the portal's lists that it lacks."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

// BookEntry names an entry of a book.
type BookEntry struct {
	ID     string `json:"id"`
	Number string `json:"number"`
}

// due counts last year's open books. Every page of a leader asks for it, so it reads the index and no whole register.
func (s *Service) due(ctx context.Context, caller route.Caller, _ *struct{}) (BooksDue, error) {
	if s.checkLeader(ctx, caller) != nil || s.Doubted() {
		return BooksDue{Year: s.now().Year() - 1}, nil
	}
	return s.stillOpen()
}

var booksQueue = queues.Queue{
	ID: "books", Days: 40, Name: node.Text{VI: "Sổ của năm trước chưa khóa", EN: "Last year's books still open"},
}

func (s *Service) waitingBooks(_ context.Context, add func(queues.Item)) error {
	due, err := s.stillOpen()
	newYear := time.Date(due.Year+1, time.January, 1, 0, 0, 0, 0, s.Pack().Zone())
	for range due.Open {
		add(queues.Item{Queue: booksQueue, Scope: s.Scope, SinceMS: newYear.UnixMilli()})
	}
	return err
}

func (s *Service) stillOpen() (BooksDue, error) {
	due := BooksDue{Year: s.now().Year() - 1}
	all, err := s.Unfiltered.Books()
	if err != nil {
		return due, err
	}
	for _, c := range s.Pack().Collections {
		if c.Book == nil || all[closedbooks.Key{Register: c.ID, Year: due.Year}].Closed() {
			continue
		}
		years, err := s.yearsOf(c, due.Year, due.Year)
		if err != nil {
			return due, err
		}
		if years[due.Year] {
			due.Open++
		}
	}
	return due, nil
}

func (s *Service) yearEnd(ctx context.Context, caller route.Caller, year int) (out YearEnd, err error) {
	out = YearEnd{Over: year < s.now().Year(), Leads: s.checkLeader(ctx, caller) == nil}
	for _, c := range s.Pack().Collections {
		if c.Book == nil {
			continue
		}
		book, err := s.summary(ctx, caller, closedbooks.Key{Register: c.ID, Year: year})
		if err != nil {
			return out, err
		}
		book.LeftOut, err = portallists.LeftOut(s.Unfiltered, c, fmt.Sprint(year, "-01-01"), fmt.Sprint(year, "-12-31"))
		if err != nil {
			return out, err
		}
		if book.Total > 0 || book.Closed || book.LeftOut > 0 {
			out.Books = append(out.Books, book)
		}
	}
	out.Machines, err = s.machines(year)
	return out, err
}

func (s *Service) summary(ctx context.Context, caller route.Caller, key closedbooks.Key) (BookSummary, error) {
	r, err := s.read(ctx, caller, key)
	if err != nil {
		return BookSummary{}, err
	}
	unsigned := slices.DeleteFunc(r.listed(), func(e entry) bool { return !e.unsigned })
	book := BookSummary{
		Register: key.Register, Title: r.Title, Closed: len(r.Closings) > 0,
		Total: r.Total, Unfinished: r.Unfinished, Uncollected: r.Uncollected, Unsigned: len(unsigned),
		ShortSources: r.ShortSources,
	}
	for _, e := range unsigned[:min(len(unsigned), namedUnsigned)] {
		v, err := r.quotable(ctx, e.id)
		if err != nil {
			return book, err
		}
		if v != nil {
			book.FirstUnsigned = append(book.FirstUnsigned, BookEntry{e.id.String(), e.Number})
		}
	}
	return book, nil
}

// closeAll closes a year's books in one save, or none of them. totals has the number of entries that the leader has
// seen in each.
func (s *Service) closeAll(ctx context.Context, caller route.Caller, year int, totals map[string]int) error {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	if err := s.checkLeader(ctx, caller); err != nil {
		return err
	}
	var events []closedbooks.Event
	for _, register := range slices.Sorted(maps.Keys(totals)) {
		c, b, err := s.book(closedbooks.Key{Register: register, Year: year})
		if err != nil {
			return err
		}
		event, err := s.closingOf(c, b, totals[register])
		if refusal, ok := errors.AsType[*node.Error](err); ok && refusal.Code == node.Conflict {
			return node.Errorf(node.Conflict, "%s: %s", "%s: %s", formOf(c).Title, refusal.Message)
		}
		if err != nil {
			return err
		}
		event.Key, event.Seq = b.Key, b.NextSeq()
		events = append(events, event)
	}
	return s.saveAll(ctx, caller, events...)
}
