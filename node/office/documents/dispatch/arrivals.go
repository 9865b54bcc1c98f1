package dispatch

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// DispatchArrivals are the delivered documents that nobody has registered, returned or withdrawn.
type DispatchArrivals struct {
	Total int              `json:"total"`
	First []DispatchRecord `json:"first" nullable:"false" doc:"The five that have waited longest."`
}

// namedArrivals is how many of the waiting documents are named.
const namedArrivals = 5

// Arrivals returns the documents that wait for the clerk.
func (s *Service) Arrivals(ctx context.Context, caller route.Caller) (DispatchArrivals, error) {
	arrivals := DispatchArrivals{First: []DispatchRecord{}}
	err := s.eachArrival(ctx, caller.Records.Search, func(v *engine.View) {
		if arrivals.Total++; arrivals.Total <= namedArrivals {
			arrivals.First = append(arrivals.First, incomingRecord(v))
		}
	})
	return arrivals, err
}

var arrivalsQueue = queues.Queue{
	ID: "arrivals", Days: 3, Name: node.Text{VI: "Văn bản gửi đến chưa vào sổ", EN: "Delivered documents not registered"},
}

func (s *Service) waitingArrivals(ctx context.Context, add func(queues.Item)) error {
	return s.eachArrival(ctx, s.Unfiltered.Search, func(v *engine.View) {
		add(queues.Item{Queue: arrivalsQueue, Scope: v.Scope, SinceMS: v.CreatedMS, Collection: v.Collection, Record: v.ID})
	})
}

// eachArrival calls f with the documents that wait, the oldest first. A withdrawal leaves the addressee's record as it
// is, so each one's notice is looked for.
func (s *Service) eachArrival(
	ctx context.Context, search func(context.Context, engine.Query) (engine.Page, error), f func(*engine.View),
) error {
	query := engine.Query{
		Collection: incoming.Name(), Scope: s.Scope, SortField: incoming.Received.Name(), Limit: engine.MaxPage,
		Filters: []engine.Filter{
			{Field: incoming.Status.Name(), Op: engine.Equal, Value: statusNew},
			{Field: incoming.Sender.Name(), Op: engine.From, Value: "0"},
			{Field: incoming.Entered.Name(), Op: engine.Missing},
			{Field: incoming.Consecutive.Name(), Op: engine.Missing},
		},
	}
	for {
		page, err := search(ctx, query)
		if err != nil {
			return err
		}
		for _, v := range page.Items {
			d, _ := deliveryOf(v.Scope, v.Values)
			if withdrawn, err := s.isTold(d, recallWithdrawn); err != nil {
				return err
			} else if !withdrawn {
				f(v)
			}
		}
		if query.Cursor = page.Next; page.Next == "" {
			return nil
		}
	}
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
