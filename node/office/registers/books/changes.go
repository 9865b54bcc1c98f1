package books

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// change is an entry of a closed book that waits for a leader, because it differs or is unlocked.
type change struct {
	closedbooks.Key
	closedbooks.Difference
	id       crdt.RecordID
	known    []crdt.Pos
	unlocked bool
	reopened bool // its book is open again
}

// watch has the changes of one register, as of a revision of the events and of its records.
type watch struct {
	events, records uint64
	changes         []change
}

// changes returns what waits in a register's closed and reopened years. After a save it reads only the saved records.
func (s *Service) changes(c *schema.Collection) ([]change, error) {
	s.watching.Lock()
	defer s.watching.Unlock()
	next := &watch{events: s.Unfiltered.Revision(closedbooks.Collection), records: s.Unfiltered.Revision(c.ID)}
	all, err := s.Unfiltered.Books()
	var closed []closedbooks.Book
	for _, b := range all {
		if b = lastClosed(b); b.Register == c.ID && b.Closed() {
			closed = append(closed, b)
		}
	}
	if err != nil || len(closed) == 0 {
		return nil, err
	}
	last := s.watches[c.ID]
	stale, known := s.staleSince(c, last, all)
	if known {
		next.changes = slices.DeleteFunc(slices.Clone(last.changes), func(old change) bool {
			return slices.Contains(stale, old.id)
		})
	} else if stale, err = s.touchedSince(c, closed); err != nil {
		return nil, err
	}
	err = s.eachEntry(c, stale, func(e closedbooks.Entry) {
		for _, b := range concerning(e, closed) {
			_, unlocked := b.Unlocked[e.ID]
			d, differs := b.Compare(e)
			reopened := !all[b.Key].Closed()
			if reopened { // An entry that is added to a reopened book shows in the next total.
				differs, unlocked = differs && !d.Added, false
			}
			if differs || unlocked {
				next.changes = append(next.changes, change{b.Key, d, e.ID, e.Known(), unlocked, reopened})
			}
		}
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(next.changes, func(a, b change) int { return cmp.Or(a.Year-b.Year, compareIDs(a.id, b.id)) })
	if s.watches == nil {
		s.watches = map[string]*watch{}
	}
	s.watches[c.ID] = next
	return next.changes, nil
}

// concerning returns those of some books in which an entry may ever have been, or is unlocked. Comparing it with each
// would read its history once for every year.
func concerning(e closedbooks.Entry, all []closedbooks.Book) []closedbooks.Book {
	c := e.Register
	date, _ := c.Field(c.Book.Date)
	year, writes := 0, 0
	if ms := c.Moment(date.Name, e.Values); ms != nil {
		year, writes = time.UnixMilli(*ms).In(c.Zone()).Year(), 1
	}
	if len(all) < 2 || len(e.Values) == 0 || len(e.WritesAfter(date, nil)) != writes { // It may have had another date.
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(b closedbooks.Book) bool {
		_, unlocked := b.Unlocked[e.ID]
		return b.Year != year && !unlocked
	})
}

// touchedSince returns the entries of some closed books that were saved or unlocked after a closing.
func (s *Service) touchedSince(c *schema.Collection, closed []closedbooks.Book) (ids []crdt.RecordID, err error) {
	var written []subset.Subset
	for _, b := range closed {
		ids = slices.AppendSeq(ids, maps.Keys(b.Unlocked))
		for _, event := range b.Closings {
			written = append(written, subset.WrittenBeyond{Year: b.Year, Seen: event.Seen})
		}
	}
	saved, err := s.Unfiltered.Candidates(c, written...)
	return slices.Compact(slices.SortedFunc(slices.Values(append(ids, saved...)), compareIDs)), err
}

// lastClosed returns a book as if it hadn't been reopened since its last closing.
func lastClosed(b closedbooks.Book) closedbooks.Book {
	if b.Closed() {
		return b
	}
	events := slices.Clone(b.Events)
	for i := len(events) - 1; i >= 0 && events[i].Action != closedbooks.Close; i-- {
		if events[i].Action == closedbooks.Reopen {
			events = slices.Delete(events, i, i+1)
		}
	}
	return closedbooks.Replay(events)[b.Key]
}

// refuseUnconfirmed refuses while a change or a removal waits, because the next closing would cover it without a trace.
func (s *Service) refuseUnconfirmed(c *schema.Collection, key closedbooks.Key) error {
	changes, err := s.changes(c)
	waits := func(ch change) bool { return ch.Key == key && (ch.Removed || len(ch.Fields) > 0) }
	if slices.ContainsFunc(changes, waits) {
		return node.Errorf(node.Conflict,
			"Sổ còn mục bị sửa hoặc xóa sau khi khóa. Hãy xác nhận các mục đó ở trang Sổ theo năm trước.",
			"entries were changed or deleted after the closing; confirm them under Book by year first")
	}
	return err
}

// staleSince returns the entries that were saved, unlocked or accepted since a watch was made. If known is false, any
// entry may be affected.
func (s *Service) staleSince(
	c *schema.Collection, last *watch, all closedbooks.Books,
) (ids []crdt.RecordID, known bool) {
	if last == nil {
		return nil, false
	}
	ids, _, knowsRecords := s.Unfiltered.ChangedSince(c.ID, last.records)
	events, _, knowsEvents := s.Unfiltered.ChangedSince(closedbooks.Collection, last.events)
	for _, b := range all {
		for _, e := range b.Events {
			if i := slices.Index(events, e.ID); i >= 0 && b.Register != c.ID {
				events = slices.Delete(events, i, i+1)
			} else if i >= 0 && (e.Action == closedbooks.Unlock || e.Action == closedbooks.Accept) {
				events, ids = slices.Delete(events, i, i+1), append(ids, e.Entry)
			}
		}
	}
	slices.SortFunc(ids, compareIDs)
	return slices.Compact(ids), knowsRecords && knowsEvents && len(events) == 0
}

func compareIDs(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) }

// text says what has happened to the entry. It names fields, and never their values.
func (ch change) text() node.Text {
	var vi, en []string
	for _, f := range ch.Fields {
		vi, en = append(vi, f.Label.VI), append(en, f.Label.EN)
	}
	switch {
	case ch.Added:
		return node.Text{VI: "vào sổ sau khi khóa", EN: "arrived after the closing"}
	case ch.Removed:
		return node.Text{
			VI: "bị xóa hoặc chuyển khỏi năm này sau khi khóa", EN: "was deleted or moved out of the year after the closing",
		}
	case len(vi) > 0:
		return node.Textf("được sửa sau khi khóa (%s)", "was changed after the closing (%s)",
			node.Text{VI: strings.Join(vi, ", "), EN: strings.Join(en, ", ")})
	}
	return node.Text{VI: "đang được mở khóa để sửa", EN: "is unlocked for a correction"}
}

// findings asks a leader about every change in a closed book.
func (s *Service) findings(context.Context) (all []findings.Finding, err error) {
	for _, c := range s.Pack().Collections {
		if c.Book == nil {
			continue
		}
		changes, err := s.changes(c)
		if err != nil {
			return nil, err
		}
		for _, ch := range changes {
			// The ID names the entry's version, so that nobody accepts a further change unseen.
			choice := findings.Choice{
				ID:    fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, ch.known))),
				Text:  node.Text{VI: "Xác nhận và khóa mục như hiện tại", EN: "Confirm and lock the entry as it is"},
				Check: s.checkLeader,
				Apply: func(ctx context.Context, caller route.Caller) error { return s.accept(ctx, caller, ch) },
			}
			advice := node.Text{VI: "Nếu sai, lãnh đạo mở khóa mục để sửa.", EN: "If that is wrong, a leader unlocks it."}
			if ch.unlocked {
				advice = node.Text{VI: "Sửa xong, lãnh đạo khóa lại.", EN: "A leader locks it when it is right."}
			}
			state := node.Text{VI: "đã khóa", EN: "is closed"}
			if ch.reopened {
				state = node.Text{VI: "đang mở lại", EN: "was reopened"}
				advice = node.Text{VI: "Nếu sai, hãy sửa lại mục.", EN: "If that is wrong, correct the entry."}
				choice.Text = node.Text{VI: "Xác nhận mục như hiện tại", EN: "Confirm the entry as it is"}
			}
			all = append(all, findings.Finding{
				Kind: "closed_book", Records: []findings.Record{{Collection: c.ID, ID: ch.id}},
				Question: node.Textf("Sổ năm %d %s. Mục này %s. %s", "The book of %d %s. This entry %s. %s",
					ch.Year, state, ch.text(), advice),
				Choices: []findings.Choice{choice},
			})
		}
	}
	return all, nil
}

// accept locks an entry as the leader has seen it. What had happened to it is noted as the event's reason.
func (s *Service) accept(ctx context.Context, caller route.Caller, ch change) error {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	_, b, err := s.book(ch.Key)
	if err != nil {
		return err
	}
	return s.save(ctx, caller, b, ch.acceptance())
}

func (ch change) differs() bool { return ch.Added || ch.Removed || len(ch.Fields) > 0 }

func (ch change) acceptance() closedbooks.Event {
	event := closedbooks.Event{Key: ch.Key, Action: closedbooks.Accept, Entry: ch.id, Seen: ch.known}
	if ch.differs() {
		event.Reason = fmt.Sprintf("Mục %.280s", ch.text().VI)
	}
	return event
}

// confirmable returns the changed entries of a book that the caller may see, and a digest of their versions.
func (s *Service) confirmable(
	ctx context.Context, caller route.Caller, c *schema.Collection, key closedbooks.Key,
) (shown []change, digest string, _ error) {
	changes, err := s.changes(c)
	if err != nil {
		return nil, "", err
	}
	var versions []byte
	for _, ch := range changes {
		if ch.Key != key || !ch.differs() {
			continue
		}
		v, err := lastView(ctx, caller.Records, c, ch.id)
		if err != nil && !isHidden(err) {
			return nil, "", err
		}
		if err == nil && !c.IsSecret(v.Values) { // The book doesn't name a restricted entry.
			shown, versions = append(shown, ch), fmt.Append(versions, ch.id, ch.known)
			digest = fmt.Sprintf("%.8x", sha256.Sum256(versions))
		}
	}
	return shown, digest, nil
}

// acceptAll accepts the changes that a leader has seen in a book, and returns the book. The caller holds s.deciding.
func (s *Service) acceptAll(
	ctx context.Context, caller route.Caller, c *schema.Collection, b closedbooks.Book, seen string,
) (closedbooks.Book, error) {
	changes, digest, err := s.confirmable(ctx, caller, c, b.Key)
	if err != nil {
		return b, err
	}
	if digest != seen {
		return b, node.Errorf(node.Conflict, "Sổ vừa có thay đổi khác. Hãy xem lại rồi xác nhận.",
			"the book has just changed again; look at it, and then confirm")
	}
	var events []closedbooks.Event
	for _, ch := range changes {
		event := ch.acceptance()
		event.Seq = b.NextSeq()
		events = append(events, event)
	}
	const eventsPerSave = 50
	for batch := range slices.Chunk(events, eventsPerSave) {
		if err := s.saveAll(ctx, caller, batch...); err != nil {
			return b, err
		}
	}
	_, b, err = s.book(b.Key)
	return b, err
}
