package privacy

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ErasureOverview is what the administrator's page shows.
type ErasureOverview struct {
	Requests []ErasureRequest `json:"requests" nullable:"false"`
	Terms    []RetentionTerm  `json:"terms" nullable:"false"`
	Expired  []RecordSummary  `json:"expired" nullable:"false" doc:"The oldest 200 records that are past their term."`
	Orders   []ErasureStatus  `json:"orders" nullable:"false" doc:"The newest first."`
}

// RetentionTerm is how long a register's personal data are kept.
type RetentionTerm struct {
	Register node.Text `json:"register"`
	Forever  bool      `json:"forever"`
	Years    int       `json:"years" doc:"0 if no term is known."`
	Source   string    `json:"source"`
	Expired  int       `json:"expired" doc:"How many records are past it."`
}

// ErasureStatus is an order, with the machines that haven't confirmed it.
type ErasureStatus struct {
	Number  string           `json:"number"`
	AtMS    int64            `json:"at_ms"`
	By      string           `json:"by"`
	Reason  string           `json:"reason"`
	Records int              `json:"records"`
	Waiting []WaitingMachine `json:"waiting" nullable:"false"`

	Missed []RecordSummary `json:"missed,omitempty" nullable:"false" doc:"Made from its records, and not erased."`
}

// WaitingMachine is a machine that isn't known to have obeyed an order.
type WaitingMachine struct {
	Name    string `json:"name"`
	Lost    bool   `json:"lost" doc:"It is revoked or blocked, so the order doesn't reach it."`
	Program string `json:"program,omitempty" doc:"Its version, if that isn't this machine's."`
}

// Overview returns the waiting requests, the retention terms with what is past them, and the orders.
func (s *Service) Overview(ctx context.Context) (o ErasureOverview, err error) {
	if err := s.atOffice(); err != nil {
		return o, err
	}
	if o.Requests, err = s.Requests(); err != nil {
		return o, err
	}
	if o.Terms, o.Expired, err = s.retention(ctx); err != nil {
		return o, err
	}
	missed, err := s.missed()
	if err != nil {
		return o, err
	}
	statuses, err := s.cfg.Erasures.Statuses()
	if err != nil {
		return o, err
	}
	left, err := s.leftPhrases(statuses)
	byOrder := map[crdt.RecordID][]RecordSummary{}
	for _, m := range append(missed, left...) {
		if !m.isGuess() || m.requested { // One button erases all that are listed, so a guess waits for an officer.
			byOrder[m.order] = append(byOrder[m.order], s.summary(m.record))
		}
	}
	o.Orders = []ErasureStatus{}
	for _, order := range statuses {
		status := ErasureStatus{
			Number: erasures.Number(order.ID), AtMS: order.AtMS, By: order.By, Reason: order.Reason,
			Records: len(order.Rules), Waiting: []WaitingMachine{}, Missed: byOrder[order.ID],
		}
		for _, m := range order.Waiting {
			status.Waiting = append(status.Waiting, WaitingMachine{m.Name, m.Lost, m.Program})
		}
		o.Orders = append(o.Orders, status)
	}
	return o, err
}

// retention returns each register's term, and the oldest records that are past theirs. It only proposes them.
func (s *Service) retention(ctx context.Context) (terms []RetentionTerm, expired []RecordSummary, err error) {
	terms, expired = []RetentionTerm{}, []RecordSummary{}
	counts := map[string]int{}
	hasTerm := func(c *schema.Collection) bool { return c.Privacy.Years > 0 }
	pack := s.cfg.Pack()
	err = s.each(ctx, s.cfg.OfficeScope, hasTerm, func(r record) {
		if r.expiredAt(s.cfg.Now()) && r.refusal() == nil && !s.cfg.Clock.Or(s.cfg.Now).Doubted() {
			counts[r.c.ID]++
			expired = append(expired, s.summary(r))
		}
	})
	for _, c := range pack.Collections {
		if p := c.Privacy; len(c.PersonalFields()) > 0 {
			terms = append(terms, RetentionTerm{c.Label, p.Keep == schema.KeepForever, p.Years, p.Source, counts[c.ID]})
		}
	}
	slices.SortStableFunc(expired, func(a, b RecordSummary) int { return cmp.Compare(a.AtMS, b.AtMS) })
	return terms, expired[:min(len(expired), maxRecords)], err
}

// expiredAt reports whether the record's term has ended. It runs from the day on which the record was finished, or
// else from its creation. It doesn't run for unfinished work.
func (r record) expiredAt(now time.Time) bool {
	since := r.MadeMS
	if _, resolved, _ := r.c.Fact(r.Values); resolved != nil {
		since = *resolved
	}
	if r.MadeMS != 0 && !clock.IsPossible(time.UnixMilli(r.MadeMS)) && !clock.IsPossible(time.UnixMilli(since)) {
		return false // A clock without a battery has dated it.
	}
	return since != 0 && !r.unfinished() && time.UnixMilli(since).AddDate(r.c.Privacy.Years, 0, 0).Before(now)
}
