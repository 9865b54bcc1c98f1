package hamletquestions

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// HamletRequestSaved names the request that was saved or changed.
type HamletRequestSaved struct {
	ID string `json:"id"`
}

// HamletRequestAction closes or withdraws a request, or takes back an answer that was typed in.
type HamletRequestAction struct {
	Action string `json:"action" enum:"close,withdraw,take_back"`
	Answer string `json:"answer,omitempty" maxLength:"64" doc:"For take_back."`
}

type (
	listInput struct {
		Cursor string `query:"cursor" maxLength:"1000"`
	}
	idInput struct {
		ID string `path:"id" maxLength:"64"`
	}
	bodyInput[Body any] struct {
		ID   string `path:"id" maxLength:"64"`
		Body Body
	}
)

// Routes returns the feature's routes at an office.
func (s *Service) Routes() []route.Route {
	const all, one = "/hamlet-questions", "/hamlet-questions/{id}"
	return route.Group(route.TagWork, route.Office,
		route.New(route.Get(all, schema.Read, "hamlet-requests", "What the hamlets were asked, the newest first."),
			func(ctx context.Context, _ route.Caller, in *listInput) (HamletRequests, error) {
				return s.List(ctx, in.Cursor)
			}),
		route.New(route.Get(one, schema.Read, "hamlet-grid", "A request with each hamlet's answers, and their totals."),
			func(ctx context.Context, _ route.Caller, in *idInput) (HamletGrid, error) { return s.View(ctx, in.ID) }),
		route.New(route.Post(all, schema.Write, "ask-hamlets", "Ask some hamlets, or send them a notice.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(ctx context.Context, by route.Caller, in *struct{ Body NewHamletRequest }) (HamletRequestSaved, error) {
				id, err := s.Ask(ctx, by.Officer.Name, in.Body)
				return HamletRequestSaved{id}, err
			}),
		route.New(route.Post(one+"/answers", schema.Write, "answer-for-hamlet", "Type in a hamlet's answer."),
			func(ctx context.Context, by route.Caller, in *bodyInput[HamletAnswerEntry]) (HamletRequestSaved, error) {
				return HamletRequestSaved{in.ID}, s.TypeIn(ctx, by.Officer.Name, in.ID, in.Body)
			}),
		route.New(route.Post(one, schema.Write, "change-hamlet-request",
			"Close or withdraw a request for good, or take back an answer that was typed in."),
			func(ctx context.Context, by route.Caller, in *bodyInput[HamletRequestAction]) (HamletRequestSaved, error) {
				if in.Body.Action == "take_back" {
					return HamletRequestSaved{in.ID}, s.TakeBack(ctx, by.Officer.Name, in.ID, in.Body.Answer)
				}
				return HamletRequestSaved{in.ID}, s.Close(ctx, by.Officer.Name, in.ID, in.Body.Action == "withdraw")
			}),
	)
}
