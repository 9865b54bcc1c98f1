// Package cash adds up the fees that an office has taken, by day and officer, so that each can count her cash.
//
// It reads every register that has the key fee in the pack, such as dossiers and certified copies. It stores nothing:
// package feebook reads each record's payments, refunds and corrections from its saves. It prints no receipt either,
// because official receipts are electronic and come from another system.
package cash

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxDays is the longest period that is added up at once.
const maxDays = 31

// Service answers from the records that the caller may see.
type Service struct{ part.Env }

// Payment is one entry of the cash: a fee that was taken, a refund or a correction.
type Payment struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Code       string `json:"code" doc:"The record's number."`
	PaidMS     int64  `json:"paid_ms"`
	Officer    string `json:"officer" doc:"Empty if the record doesn't say."`
	Amount     int64  `json:"amount" doc:"In đồng. Negative if the cash falls."`
	Receipt    string `json:"receipt" doc:"The number of the electronic receipt; may be empty."`

	Payer   string       `json:"payer,omitempty" doc:"The citizen whom the record names, unless it has been deleted."`
	Kind    feebook.Kind `json:"kind,omitempty" enum:"payment,refund,correction"`
	SavedMS int64        `json:"saved_ms,omitempty" doc:"When it was entered. It counts at paid_ms."`
	SavedBy string       `json:"saved_by,omitempty" doc:"The officer or the program that entered it."`
	Reason  string       `json:"reason,omitempty"`
	Booking string       `json:"booking,omitempty" doc:"The id by which it can be cancelled, if it can."`
	Removed bool         `json:"removed,omitempty" doc:"Its record has been deleted."`

	// Every kind of doubt leaves the payment in the sums, because only an officer can tell what was really taken.
	Repeats  string `json:"repeats,omitempty" doc:"The number of an entry in a register that may be the same payment."`
	Conflict bool   `json:"conflict,omitempty" doc:"Machines recorded it differently. One version counts, unless twice."`
	Twice    bool   `json:"twice,omitempty" doc:"Several machines took this fee. Each payment is listed and counted."`
	Deleted  bool   `json:"deleted,omitempty" doc:"Another machine deleted the record. It waits in the inbox."`

	Overdrawn bool `json:"overdrawn,omitempty" doc:"The refunds exceed the payments, or two machines booked some."`

	day    string
	payer  string // the citizen's name, folded
	inBook bool   // it is an entry in a book of certification
}

// Takings is what one officer took on one day.
type Takings struct {
	Day          string           `json:"day"`
	Officer      string           `json:"officer"`
	ByCollection map[string]int64 `json:"by_collection"`
	Amount       int64            `json:"amount"`
}

// Cash is what the office took in a period.
type Cash struct {
	Total    int64     `json:"total"`
	Takings  []Takings `json:"takings" nullable:"false" doc:"By day, then by officer."`
	Payments []Payment `json:"payments" nullable:"false" doc:"Oldest first."`
	Damaged  int       `json:"damaged" doc:"Records of the period that can't be read, and are missing from the sums."`

	OtherDays []Payment `json:"other_days,omitempty" doc:"Corrections made in the period that count outside it."`
}

// Period is some days of the office's calendar.
type Period struct {
	From string `query:"from" required:"true" doc:"The first day, as 2026-11-23."`
	To   string `query:"to" doc:"The last day; absent: the first. At most 31 days are added up."`
}

// New returns an office's service.
func New(env part.Env) *Service { return &Service{Env: env} }

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagReception, route.Office,
		route.New(route.Get("/cash", schema.Read, "cash",
			"The fees that were taken in all registers, by day and officer."), s.Count),
		route.New(route.Get("/collections/{c}/records/{id}/cash", schema.Read, "record-cash",
			"A record's payments, refunds and corrections."), s.ofRecord),
	)
}

// Count adds up a period's payments.
func (s *Service) Count(ctx context.Context, caller route.Caller, period *Period) (Cash, error) {
	pack := s.Pack()
	from, to, err := period.Span(pack.Zone())
	if err != nil {
		return Cash{}, err
	}
	cash := Cash{Takings: []Takings{}, Payments: []Payment{}}
	for _, c := range pack.Collections {
		if c.Fee == nil {
			continue
		}
		if err := s.read(ctx, caller.Records, c, from, to, &cash); err != nil {
			return Cash{}, err
		}
	}
	slices.SortStableFunc(cash.Payments, func(a, b Payment) int { return cmp.Compare(a.PaidMS, b.PaidMS) })
	for _, payment := range cash.Payments {
		cash.add(payment)
	}
	markRepeats(cash.Payments)
	slices.SortFunc(cash.Takings, func(a, b Takings) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Officer, b.Officer))
	})
	return cash, nil
}

// Span returns the period's first and last millisecond.
func (p *Period) Span(zone *time.Location) (from, to int64, err error) {
	first, errFirst := time.ParseInLocation(time.DateOnly, p.From, zone)
	last, errLast := time.ParseInLocation(time.DateOnly, cmp.Or(p.To, p.From), zone)
	if errFirst != nil || errLast != nil || last.Before(first) || !last.Before(first.AddDate(0, 0, maxDays)) {
		return 0, 0, node.Errorf(node.Invalid, "Hãy chọn một khoảng từ 1 đến %d ngày.",
			"choose a period of 1 to %d days, written as 2026-11-23", maxDays)
	}
	return first.UnixMilli(), last.AddDate(0, 0, 1).UnixMilli() - 1, nil
}

// markRepeats marks each dossier's payment for which a book has an entry of the same citizen, day and amount. That is
// what an officer leaves who records one fee in both places.
func markRepeats(payments []Payment) {
	type key struct {
		day, payer string
		amount     int64
	}
	entries := map[key]string{}
	for _, p := range payments {
		if p.inBook && p.payer != "" && p.Amount > 0 {
			entries[key{p.day, p.payer, p.Amount}] = p.Code
		}
	}
	for i, p := range payments {
		if !p.inBook {
			payments[i].Repeats = entries[key{p.day, p.payer, p.Amount}]
		}
	}
}

func (cash *Cash) add(payment Payment) {
	day := payment.day
	i := slices.IndexFunc(cash.Takings, func(t Takings) bool { return t.Day == day && t.Officer == payment.Officer })
	if i < 0 {
		i = len(cash.Takings)
		first := Takings{Day: day, Officer: payment.Officer, ByCollection: map[string]int64{}}
		cash.Takings = append(cash.Takings, first)
	}
	cash.Takings[i].ByCollection[payment.Collection] += payment.Amount
	cash.Takings[i].Amount += payment.Amount
	cash.Total += payment.Amount
}
