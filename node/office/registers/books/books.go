// Package books lets a leader close the year of a numbered register, points out what has changed in it since, and hands
// the book out on paper and as a folder. Package closedbooks has the rules, and DESIGN.md the reasons and limits.
package books

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Service keeps the books of one office. It is safe for concurrent use.
type Service struct {
	part.Env
	Cash *cash.Service
	// Doubted reports whether Now is in doubt.
	Doubted    func() bool
	Colleagues func() ([]roster.Colleague, error)
	// Letterhead returns the office's "name", and the body "above" it.
	Letterhead func() (map[string]string, error)
	Notify     func(context.Context, notices.Notice) error

	deciding sync.Mutex // held from reading a book's state to saving an event
	watching sync.Mutex // guards watches
	watches  map[string]*watch
	scanning sync.Mutex // guards scanned
	scanned  memo.Cache[scanKey, contents]
}

// Part returns what books add to an office's machine.
func (s *Service) Part() part.Part {
	return part.Part{Name: "books", Findings: []findings.Rule{s.findings}, Queues: []queues.Source{s.waitingBooks}}
}

// BookMachine is another machine of the office.
type BookMachine struct {
	Name    string `json:"name"`
	LastMS  int64  `json:"last_ms" doc:"When it was last heard; 0: never."`
	Unheard bool   `json:"unheard" doc:"Not all of its saves of that year are known to be here."`
}

// BookDecision is a leader's request.
type BookDecision struct {
	Action closedbooks.Action `json:"action" enum:"close,reopen,unlock,accept"`
	Total  int                `json:"total,omitempty" doc:"To close: the number of entries that she has seen."`
	Entry  string             `json:"entry,omitempty" maxLength:"64" doc:"To unlock: the record's id."`
	Reason string             `json:"reason,omitempty" doc:"Needed to reopen and to unlock."`
	Seen   string             `json:"seen,omitempty" maxLength:"32" doc:"To accept or reopen: the book's changes_seen."`
}

var (
	errNotLeader = node.Errorf(node.Forbidden, "Chỉ lãnh đạo mới khóa sổ, mở khóa và xác nhận thay đổi trong sổ.",
		"only a leader closes a book, unlocks it and confirms changes in it")
	errNotClosed = node.Errorf(node.Conflict, "Sổ của năm này chưa khóa.", "this year's book isn't closed")
)

func (s *Service) checkLeader(_ context.Context, caller route.Caller) error {
	if !s.Pack().Oversees(caller.Current().Roles) {
		return errNotLeader
	}
	return nil
}

// book returns a register, and the state of one of its years.
func (s *Service) book(key closedbooks.Key) (*schema.Collection, closedbooks.Book, error) {
	c, ok := s.Pack().Collection(key.Register)
	if !ok || c.Book == nil {
		return nil, closedbooks.Book{}, node.Errorf(node.NotFound,
			"Sổ này không lập theo năm.", "this register isn't kept by the year")
	}
	all, err := s.Unfiltered.Books()
	b := all[key]
	b.Key = key
	return c, b, err
}

// decide closes or reopens a book, unlocks one of its entries, or accepts all its changes.
func (s *Service) decide(ctx context.Context, caller route.Caller, key closedbooks.Key, d BookDecision) error {
	if d.Action == closedbooks.Close {
		return s.closeAll(ctx, caller, key.Year, map[string]int{key.Register: d.Total})
	}
	s.deciding.Lock()
	defer s.deciding.Unlock()
	c, b, err := s.book(key)
	if err := cmp.Or(s.checkLeader(ctx, caller), err); err != nil {
		return err
	}
	if d.Action == closedbooks.Accept {
		_, err := s.acceptAll(ctx, caller, c, b, d.Seen)
		return err
	}
	if !b.Closed() {
		return errNotClosed
	}
	event := closedbooks.Event{Action: d.Action}
	if event.Reason, err = s.parseReason(d.Reason); err != nil {
		return err
	}
	if d.Action == closedbooks.Reopen {
		isGiven := func(reason node.Text) bool { return reason.VI == event.Reason }
		if all := reopeningReasons(c); all != nil && !slices.ContainsFunc(all, isGiven) {
			return node.Errorf(node.Invalid, "Sổ này có thể có hồ sơ hạn chế, nên hãy chọn một lý do có sẵn.",
				"this register may have restricted records, so choose one of the given reasons")
		}
		if d.Seen != "" {
			if b, err = s.acceptAll(ctx, caller, c, b, d.Seen); err != nil {
				return err
			}
		}
		return s.reopen(ctx, caller, c, b, event)
	}
	if event.Entry, err = route.RecordID(d.Entry); err != nil {
		return err
	}
	if _, err := lastView(ctx, caller.Records, c, event.Entry); err != nil {
		return err
	}
	return s.save(ctx, caller, b, event)
}

// reopeningReasons returns the only reasons for reopening a register's book, or nil if a leader types her own. A reason
// belongs to no record and stays readable, so it must not be able to name a complainant.
func reopeningReasons(c *schema.Collection) []node.Text {
	if c.Secret == nil {
		return nil
	}
	return []node.Text{
		{VI: "Ghi bổ sung mục bị sót", EN: "An entry was forgotten"},
		{VI: "Sửa các mục ghi sai", EN: "Entries need correcting"},
		{VI: "Khóa nhầm sổ", EN: "The book was closed by mistake"},
		{VI: "Lý do khác", EN: "Another reason"},
	}
}

func (s *Service) reopen(
	ctx context.Context, caller route.Caller, c *schema.Collection, b closedbooks.Book, event closedbooks.Event,
) error {
	if err := s.refuseUnconfirmed(c, b.Key); err != nil {
		return err
	}
	err := s.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"%s đã mở lại sổ “%s” năm %d. Lý do ghi ở trang Sổ theo năm.",
		"%s has reopened the book “%s” of %d. The reason is under Book by year.",
		caller.Current().Name, c.Label, b.Year)})
	if err != nil {
		return err
	}
	return s.save(ctx, caller, b, event)
}

func (s *Service) parseReason(typed string) (string, error) {
	events, err := route.Collection(s.Pack(), closedbooks.Collection)
	if err != nil {
		return "", err
	}
	field, _ := events.Field("LyDo")
	value, fault := field.Parse(typed)
	reason, _ := value.(string)
	if fault != nil || reason == "" {
		return "", node.Errorf(node.Invalid, "Hãy ghi lý do trên một dòng, tối đa %d ký tự.",
			"give a reason on one line, of at most %d characters", field.Max)
	}
	return reason, nil
}

// closingOf returns the event that closes a book, or why it can't be closed.
func (s *Service) closingOf(c *schema.Collection, b closedbooks.Book, total int) (event closedbooks.Event, _ error) {
	var seen []crdt.Pos
	found, err := scan(c, b.Year, func(f func(closedbooks.Entry)) error {
		// The positions must also cover the records that have left the year.
		return s.Unfiltered.EachBookEntry(c, func(e closedbooks.Entry) {
			seen = closedbooks.Union(seen, e.Known())
			f(e)
		})
	})
	switch {
	case err != nil:
		return event, err
	case b.Closed():
		return event, node.Errorf(node.Conflict, "%s đã khóa sổ này.",
			"%s has already closed it", b.Closings[0].Leader)
	case s.Doubted():
		return event, node.Errorf(node.Conflict, "Ngày giờ của máy chưa chắc đúng. Hãy xác nhận ngày giờ rồi khóa sổ.",
			"this machine's time is in doubt; confirm it before you close a book")
	case b.Year >= s.now().Year():
		return event, node.Errorf(node.Conflict, "Năm %d chưa hết nên chưa khóa sổ được.",
			"%d isn't over, so its book can't be closed yet", b.Year)
	case len(found.entries) == 0:
		return event, node.Errorf(node.Conflict, "Sổ năm %d không có mục nào.",
			"the book of %d has no entries", b.Year)
	case len(found.entries) != total:
		return event, node.Errorf(node.Conflict, "Sổ vừa thay đổi, nay có %d mục. Hãy xem lại rồi khóa.",
			"the book has just changed, and its total is now %d; look at it again", len(found.entries))
	}
	if err := s.refuseUnconfirmed(c, b.Key); err != nil {
		return event, err
	}
	machines, err := s.machines(b.Year)
	if err != nil {
		return event, err
	}
	unlocked := found.unfinished + found.uncollected
	event = closedbooks.Event{Action: closedbooks.Close, Seen: seen, Total: total, Unfinished: unlocked}
	for _, m := range machines {
		if m.Unheard {
			event.Unheard = append(event.Unheard, m.Name)
		}
	}
	return event, nil
}

// machines returns the other machines, and which of them may still hold entries of a year.
func (s *Service) machines(year int) (all []BookMachine, err error) {
	end := time.Date(year+1, 1, 1, 0, 0, 0, 0, s.Pack().Zone())
	colleagues, err := s.Colleagues()
	for _, c := range colleagues {
		all = append(all, BookMachine{Name: c.Name, LastMS: c.HeardMS, Unheard: c.IsUnheard(end, s.Now())})
	}
	return all, err
}

// save adds an event to a book. The caller holds s.deciding.
func (s *Service) save(ctx context.Context, caller route.Caller, b closedbooks.Book, event closedbooks.Event) error {
	event.Key, event.Seq = b.Key, b.NextSeq()
	return s.saveAll(ctx, caller, event)
}

// saveAll stores events, which have their books and numbers, in one save.
func (s *Service) saveAll(ctx context.Context, caller route.Caller, events ...closedbooks.Event) error {
	save := engine.Save{Officer: caller.Current().Name, Class: crdt.ClassRecords, Keeper: closedbooks.Keeper}
	for _, event := range events {
		event.Leader, event.AtMS = save.Officer, s.Now().UnixMilli()
		values, err := event.Values()
		if err != nil {
			return err
		}
		save.Changes = append(save.Changes, engine.Change{Collection: closedbooks.Collection, Values: values})
	}
	_, err := s.Unfiltered.Save(ctx, save)
	return err
}

func (s *Service) now() time.Time { return s.Now().In(s.Pack().Zone()) }

// lastView returns a record, or its last values if it is deleted.
func lastView(
	ctx context.Context, from *visible.Records, c *schema.Collection, id crdt.RecordID,
) (*engine.View, error) {
	v, err := from.Get(ctx, c.ID, id)
	if node.CodeOf(err) != node.NotFound {
		return v, err
	}
	deleted, err := from.DeletedRecord(ctx, c.ID, id)
	if err != nil {
		return nil, err
	}
	return &deleted.View, nil
}

// isHidden reports whether an error means that the officer may not see a record.
func isHidden(err error) bool {
	return node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Forbidden
}
