package books

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
)

const pageRows = 100

// YearBook is a book as an officer sees it.
type YearBook struct {
	Title      string        `json:"title"`
	Year       int           `json:"year"`
	Years      []int         `json:"years" nullable:"false" doc:"Those that have a book, and the present one."`
	Over       bool          `json:"over" doc:"The year has ended, by this machine's clock."`
	Leads      bool          `json:"leads" doc:"The officer may close and reopen it."`
	Total      int           `json:"total"`
	Unfinished int           `json:"unfinished"`
	Restricted int           `json:"restricted" doc:"These count in the total, and have no row."`
	Closings   []BookEvent   `json:"closings,omitempty" nullable:"false" doc:"Those in force; absent: it is open."`
	Events     []BookEvent   `json:"events,omitempty" nullable:"false"`
	Changes    []BookChange  `json:"changes,omitempty" nullable:"false" doc:"What waits for a leader."`
	Machines   []BookMachine `json:"machines,omitempty" nullable:"false"`
	Headings   []string      `json:"headings" nullable:"false"`
	Fields     []string      `json:"fields" nullable:"false" doc:"The field under each heading; empty if it has none."`
	Rows       []BookRow     `json:"rows,omitempty" nullable:"false" doc:"Those of one page that she may see."`
	Next       int           `json:"next,omitempty" doc:"The offset of the next page."`

	Uncollected int `json:"uncollected,omitempty" doc:"Ended, with a result that awaits the citizen."`

	Reasons []node.Text `json:"reasons,omitempty" nullable:"false" doc:"If any, reopening takes one's Vietnamese."`

	ChangesSeen string `json:"changes_seen,omitempty" doc:"Names the changes that she can confirm together."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

// BookEvent is a leader's decision. One about a restricted entry has no number and no reason.
type BookEvent struct {
	Action     closedbooks.Action `json:"action" enum:"close,reopen,unlock,accept"`
	Leader     string             `json:"leader"`
	AtMS       int64              `json:"at_ms"`
	Number     string             `json:"number,omitempty"`
	Reason     string             `json:"reason,omitempty"`
	Total      int                `json:"total,omitempty"`
	Unfinished int                `json:"unfinished,omitempty"`
	Unheard    []string           `json:"unheard,omitempty" nullable:"false"`
}

// BookChange is an entry that waits for a leader. A restricted one has no id and no number.
type BookChange struct {
	ID     string `json:"id,omitempty"`
	Number string `json:"number,omitempty"`
	VI     string `json:"vi"`
	EN     string `json:"en"`
}

// BookRow is an entry in the book's columns.
type BookRow struct {
	ID    string   `json:"id"`
	Cells []string `json:"cells" nullable:"false"`
}

// reading is one officer's reading of a book.
type reading struct {
	YearBook
	form    *printed.Layout
	cash    *cash.Service
	entries []entry
	caller  route.Caller
	whole   *engine.Engine
}

// read returns a book without its rows.
func (s *Service) read(ctx context.Context, caller route.Caller, key closedbooks.Key) (*reading, error) {
	c, b, err := s.book(key)
	if err != nil {
		return nil, err
	}
	found, err := s.contentsOf(c, key.Year)
	if err != nil {
		return nil, err
	}
	r := &reading{form: s.layoutOf(c, key.Year), cash: s.Cash, entries: found.entries, caller: caller, whole: s.Unfiltered}
	r.YearBook = YearBook{
		Title: formOf(c).Title.VI, Year: key.Year,
		Over: key.Year < s.now().Year(), Leads: s.checkLeader(ctx, caller) == nil,
		Total: len(found.entries), Unfinished: found.unfinished, Headings: r.form.Headings(),
		Uncollected: found.uncollected, Reasons: reopeningReasons(c),
	}
	for _, column := range r.form.Columns {
		r.Fields = append(r.Fields, column.Field)
	}
	r.Restricted = r.Total - len(r.listed())
	if r.Machines, err = s.machines(key.Year); err != nil {
		return nil, err
	}
	reach, err := portallists.ReadReach(s.Unfiltered, s.Pack(), s.now())
	if err != nil {
		return nil, err
	}
	r.ShortSources = reach.Of(nil, c).Short(fmt.Sprintf("%04d-01-01", key.Year), fmt.Sprintf("%04d-12-31", key.Year))
	if _, r.ChangesSeen, err = s.confirmable(ctx, caller, c, key); err != nil {
		return nil, err
	}
	if err := r.addEvents(ctx, b); err != nil {
		return nil, err
	}
	changes, err := s.changes(c)
	for _, ch := range changes {
		if ch.Key != key {
			continue
		}
		v, err := r.quotable(ctx, ch.id)
		if err != nil {
			return nil, err
		}
		shown := BookChange{VI: ch.text().VI, EN: ch.text().EN}
		if v != nil {
			shown.ID, shown.Number = v.ID.String(), printed.Number(c, v.Values)
		}
		r.Changes = append(r.Changes, shown)
	}
	return r, err
}

func (r *reading) addEvents(ctx context.Context, b closedbooks.Book) error {
	for _, e := range b.Events {
		shown := BookEvent{e.Action, e.Leader, e.AtMS, "", e.Reason, e.Total, e.Unfinished, e.Unheard}
		if e.Action == closedbooks.Unlock || e.Action == closedbooks.Accept {
			v, err := r.quotable(ctx, e.Entry)
			if err != nil {
				return err
			}
			if v != nil {
				shown.Number = printed.Number(r.form.Register, v.Values)
			}
			if v == nil || len(v.Erased) > 0 { // A reason may repeat what the entry said.
				shown.Reason = ""
			} else if e.Action == closedbooks.Unlock && e.Reason == "" { // The entry may have been restricted once.
				if shown.Reason, err = r.whole.EncryptedReason(r.form.Register, e); err != nil {
					return err
				}
			}
		}
		r.Events = append(r.Events, shown)
		if slices.ContainsFunc(b.Closings, func(inForce closedbooks.Event) bool { return inForce.ID == e.ID }) {
			r.Closings = append(r.Closings, shown)
		}
	}
	return nil
}

// quotable returns a record, or nil if it is restricted or the officer may not see it.
func (r *reading) quotable(ctx context.Context, id crdt.RecordID) (*engine.View, error) {
	v, err := lastView(ctx, r.caller.Records, r.form.Register, id)
	if isHidden(err) || err == nil && (v.Locked || r.form.Register.IsSecret(v.Values)) {
		return nil, nil
	}
	return v, err
}

// listed returns the entries that aren't restricted.
func (r *reading) listed() []entry {
	return slices.DeleteFunc(slices.Clone(r.entries), func(e entry) bool { return e.restricted })
}

// eachRow calls f with those of the listed entries from..to that the officer may see.
func (r *reading) eachRow(ctx context.Context, from, to int, f func(v *engine.View, cells []any)) error {
	listed := r.listed()
	for i := from; i < min(to, len(listed)) && ctx.Err() == nil; i++ {
		v, err := r.quotable(ctx, listed[i].id)
		if err != nil {
			return err
		}
		if v != nil {
			if err := r.form.ReadLinks(ctx, r.caller.Records, []*engine.View{v}); err != nil {
				return err
			}
			f(v, r.form.Row(v, i+1))
		}
	}
	return ctx.Err()
}

// eachMoneyRow calls f with the year's refunds and further payments, which follow the last entry.
func (r *reading) eachMoneyRow(ctx context.Context, f func(v *engine.View, cells []any)) error {
	if !r.form.HasFees() {
		return nil
	}
	amended, err := r.cash.Amended(ctx, r.caller.Records, r.form.Register, r.form.FromMS, r.form.ToMS)
	r.form.Sort(amended)
	for _, v := range amended {
		for _, cells := range r.form.MoneyRows(v) {
			f(v, cells)
		}
	}
	return err
}

// page returns a book with the rows from an offset on.
func (s *Service) page(ctx context.Context, caller route.Caller, key closedbooks.Key, offset int) (YearBook, error) {
	r, err := s.read(ctx, caller, key)
	if err != nil {
		return YearBook{}, err
	}
	years, err := s.yearsOf(r.form.Register, 1, 9999)
	if err != nil {
		return YearBook{}, err
	}
	years[key.Year], years[s.now().Year()] = true, true
	r.Years = slices.Sorted(maps.Keys(years))
	if offset+pageRows < r.Total-r.Restricted {
		r.Next = offset + pageRows
	}
	access.NotePage(ctx, r.Total-r.Restricted, r.Next == 0)
	add := func(v *engine.View, cells []any) {
		r.Rows = append(r.Rows, BookRow{v.ID.String(), r.form.Texts(cells)})
	}
	if err = r.eachRow(ctx, offset, offset+pageRows, add); err == nil && r.Next == 0 {
		err = r.eachMoneyRow(ctx, add)
	}
	return r.YearBook, err
}

// BookLock says whether a closed book holds a record.
type BookLock struct {
	Year       int  `json:"year" doc:"Of the book; 0 if there is none, or the entry is unlocked."`
	Unfinished bool `json:"unfinished" doc:"Work on it goes on, but it can't leave the book."`
	Leads      bool `json:"leads" doc:"The officer may unlock it."`
}

func (s *Service) lockOf(
	ctx context.Context, caller route.Caller, register string, id crdt.RecordID,
) (BookLock, error) {
	lock := BookLock{Leads: s.checkLeader(ctx, caller) == nil}
	c, _, err := s.book(closedbooks.Key{Register: register})
	if err != nil {
		return lock, err
	}
	v, err := lastView(ctx, caller.Records, c, id)
	if err != nil {
		return lock, err
	}
	all, err := s.Unfiltered.Books()
	if err != nil {
		return lock, err
	}
	err = s.Unfiltered.EachBookEntry(c, func(e closedbooks.Entry) {
		for _, b := range concerning(e, slices.Collect(maps.Values(all))) {
			if _, unlocked := b.Unlocked[id]; unlocked || b.Register != c.ID || !b.Closed() || b.Year < lock.Year {
				continue
			}
			// An entry that was moved out of a book has to be unlocked there before it can return.
			if d, _ := b.Compare(e); d.Removed || b.Year == closedbooks.YearOf(c, v.Values) {
				lock.Year, lock.Unfinished = b.Year, b.Year == closedbooks.YearOf(c, e.Values) && !b.Locks(e)
			}
		}
	}, id)
	return lock, err
}
