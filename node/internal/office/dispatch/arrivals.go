package dispatch

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
)

// DispatchArrivals are the delivered documents that nobody has registered or returned.
type DispatchArrivals struct {
	Total int              `json:"total"`
	First []DispatchRecord `json:"first" nullable:"false" doc:"The five that have waited longest."`
}

// Arrivals returns the documents that wait for the clerk.
func (s *Service) Arrivals(ctx context.Context, caller route.Caller) (DispatchArrivals, error) {
	page, err := caller.Records.Search(ctx, engine.Query{
		Collection: incoming.Name(), Scope: s.Scope, SortField: incoming.Received.Name(), Limit: 5,
		Filters: []engine.Filter{
			{Field: incoming.Status.Name(), Op: engine.Equal, Value: statusNew},
			{Field: incoming.Sender.Name(), Op: engine.From, Value: "0"},
			{Field: incoming.Entered.Name(), Op: engine.Missing},
			{Field: incoming.Consecutive.Name(), Op: engine.Missing},
		},
	})
	arrivals := DispatchArrivals{Total: page.Total, First: []DispatchRecord{}}
	for _, v := range page.Items {
		arrivals.First = append(arrivals.First, incomingRecord(v))
	}
	return arrivals, err
}

// DispatchOrigin says how an incoming document came. It is empty for one that was typed.
type DispatchOrigin struct {
	Sender  *DispatchOffice `json:"sender,omitempty"`
	Answers *DispatchRecord `json:"answers,omitempty" doc:"The outgoing document that it replies to."`
	Recalls []string        `json:"recalls" nullable:"false" enum:"erased,restricted,withdrawn" doc:"By the sender."`
}

// Origin returns who has sent an incoming document, what it answers, and what the sender has said about it since.
func (s *Service) Origin(ctx context.Context, caller route.Caller, id crdt.RecordID) (DispatchOrigin, error) {
	origin := DispatchOrigin{Recalls: []string{}}
	v, err := caller.Records.Get(ctx, incoming.Name(), id)
	if err != nil {
		return origin, err
	}
	d, delivered := deliveryOf(v.Scope, v.Values)
	if !delivered {
		return origin, nil
	}
	origin.Sender = new(s.office(d.from))
	for _, recall := range recalls {
		if told, err := s.isTold(d, recall); err != nil {
			return origin, err
		} else if told {
			origin.Recalls = append(origin.Recalls, recall)
		}
	}
	if !incoming.Answers.Has(v.Values) {
		return origin, nil
	}
	answered, err := caller.Records.Get(ctx, outgoing.Name(), idIn(incoming.Answers.Get(v.Values)))
	if err == nil && answered.Scope == v.Scope {
		origin.Answers = new(outgoingRecord(answered))
	} else if node.CodeOf(err) == node.NotFound { // This officer may not see it.
		err = nil
	}
	return origin, err
}
