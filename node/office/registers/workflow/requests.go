package workflow

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ApprovalQueue is one kind of thing that waits for approval in a register: a status, or a request.
type ApprovalQueue struct {
	Query engine.Query // finds the records that wait

	c               *schema.Collection
	status, request string // one of them is set
}

// ApprovalQueues returns the queues of a register.
func ApprovalQueues(c *schema.Collection) (queues []ApprovalQueue) {
	for _, status := range c.Working().Approval {
		waits := []engine.Filter{{Field: c.StatusField, Op: engine.Equal, Value: status}}
		query := engine.Query{Collection: c.ID, Filters: waits, SortField: c.Sort.Field}
		queues = append(queues, ApprovalQueue{Query: query, c: c, status: status})
	}
	for _, m := range c.Moves {
		if m.Requests != "" {
			waits := []engine.Filter{{Field: m.Requests, Op: engine.From, Value: int64(0)}}
			query := engine.Query{Collection: c.ID, Filters: waits, SortField: m.Requests, Open: true}
			queues = append(queues, ApprovalQueue{Query: query, c: c, request: m.Requests})
		}
	}
	return queues
}

// DecidedBy reports whether a move takes a record out of the queue.
func (q ApprovalQueue) DecidedBy(m *schema.Move) bool {
	return q.request == "" && m.Approves || q.request != "" && m.Decides == q.request
}

// MayDecideIn reports whether any record of a queue could be the officer's to decide.
func (o *Office) MayDecideIn(q ApprovalQueue) bool {
	openToOthers := func(m *schema.Move) bool { return q.DecidedBy(m) && !m.ForLeader() }
	return o.decides() || slices.ContainsFunc(q.c.Moves, openToOthers)
}

// Says returns what a record of the queue waits for, and what was said when it was submitted.
func (q ApprovalQueue) Says(values map[string]any) (says []node.Text) {
	if f, ok := q.c.Field(q.request); ok {
		return append([]node.Text{f.Label}, RequestDetails(q.c, q.request, values)...)
	}
	for _, m := range q.c.Moves {
		for _, name := range m.Asks {
			if said := fields.Text(name).Get(values); m.To == q.status && said != "" {
				says = append(says, node.Text{VI: said, EN: said})
			}
		}
	}
	return says
}

// RequestDetails returns the dates and texts of a request in readable form.
func RequestDetails(c *schema.Collection, request string, values map[string]any) (details []node.Text) {
	held := c.Held(request, values)
	for _, f := range c.Fields {
		if ms := c.Moment(f.Name, held); ms != nil {
			at := time.UnixMilli(*ms).In(c.Zone()).Format("15:04 02/01/2006")
			at = strings.TrimPrefix(at, "23:59 ") // a deadline without an hour ends with its day
			details = append(details, node.Text{VI: "đến " + at, EN: "until " + at})
		} else if said := fields.Text(f.Name).Get(held); said != "" {
			details = append(details, node.Text{VI: said, EN: said})
		}
	}
	return details
}

// endRequests withdraws the requests of a record that is finished or goes back to the citizen.
func (s *saving) endRequests(context.Context) error {
	after := s.after()
	for _, m := range s.c.Moves {
		// Another machine may have asked meanwhile, and that request must not come back when the work goes on.
		resumes := s.changes(s.c.StatusField) && !s.changes(m.Requests) && (s.c.Done(s.before) || s.c.Awaits(s.before))
		if m.Requests != "" && (resumes || after[m.Requests] != nil && (s.c.Done(after) || s.c.Awaits(after))) {
			s.c.EndRequest(m.Requests, s.said)
		}
	}
	return nil
}

// guardDeadline refuses a direct edit of a due date that would bypass a leader's approval. Anybody may still correct a
// due date on the day of receipt, replace an impossible one, settle a conflict, or change it together with what it
// follows from. What that does to the first deadline is for [saving.guardFirst] to judge.
func (s *saving) guardDeadline(context.Context) error {
	if !s.reservesExtensions() || s.id == nil || s.c.Clock == nil || s.decides() || s.c.Done(s.before) {
		return nil
	}
	dates := s.c.KPI
	received, _, _ := s.c.Fact(s.before)
	was, next := s.c.Moment(dates.Due, s.before), s.c.Moment(dates.Due, s.after())
	causes := []string{dates.Received, dates.Complete, s.c.Clock.Procedure, s.c.Clock.Elsewhere}
	switch {
	case was == nil || next != nil && *next <= *was || slices.Contains(s.conflicts, dates.Due):
		return nil
	case received == nil || *was < *received || s.isToday(*received):
		return nil
	case slices.ContainsFunc(causes, s.changes):
		return nil
	}
	return refuseExtension(dates.Due)
}

// reservesExtensions reports whether only a leader may extend the register's deadlines.
func (s *saving) reservesExtensions() bool {
	return slices.ContainsFunc(s.c.Moves, func(m *schema.Move) bool {
		return m.Clock == schema.ClockExtend && m.ForLeader()
	})
}

func (s *saving) isToday(ms int64) bool {
	day := func(t time.Time) string { return t.In(s.c.Zone()).Format(time.DateOnly) }
	return day(time.UnixMilli(ms)) == day(s.Desk.Now())
}

func refuseExtension(field string) error {
	return refuse(field, "lùi ngày hẹn là gia hạn, cần lãnh đạo duyệt; hãy chọn “Xin gia hạn” trong hồ sơ",
		"a later date is an extension, which a leader approves; ask for one on the record's page")
}
