package requests

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap"
)

// Handlers has what the routes need. A server has Communes and Asking, and an office has the rest.
type Handlers struct {
	Communes downlink.Communes
	Asking   *Province
	Pack     func() *schema.Pack
	Rules    *rules.Book
	Asked    *Office
	OnRoad   *roadmap.Office
}

// Routes returns the routes of both sides.
func (h Handlers) Routes() []route.Route { return append(h.provinceRoutes(), h.officeRoutes()...) }

// provinceRoutes returns the routes by which a server asks its offices, and answers their requests for help.
func (h Handlers) provinceRoutes() []route.Route {
	return route.Group(route.TagReports, route.Servers,
		route.New(route.Get("/province/asks", schema.Manage, "province-asks",
			"What the province has asked its offices, and their requests for help."), h.provinceAsks),
		route.New(route.Post("/province/asks", schema.Manage, "ask-offices",
			"Queue a question, a message, or a request for a backup, a log or a check.").
			With(route.Policy{Idempotency: route.CachedKey}), h.askOffices),
		route.New(route.Get("/province/asks/{id}", schema.Manage, "province-ask",
			"One ask, with each office's state and replies."), h.provinceAsk),
		route.Raw(route.Delete("/province/asks/{id}", schema.Manage, "withdraw-ask",
			"Withdraw an ask. Its replies stay."), h.withdrawAsk),
		route.Raw(route.Put("/province/help/{id}", schema.Manage, "answer-help",
			"Answer a request for help."), h.answerHelp),
	)
}

// officeRoutes returns the routes by which an office answers, and asks for help.
func (h Handlers) officeRoutes() []route.Route {
	return route.Group(route.TagReports, route.Office,
		route.New(route.Get("/asks", route.Anyone, "office-asks",
			"What the province has asked this office, and this officer's requests for help."), h.officeAsks),
		route.Raw(route.Post("/asks/{id}/replies", route.Anyone, "reply-to-province",
			"Answer a question, or confirm a message.").
			With(route.Policy{Idempotency: route.CachedKey}), h.replyToProvince),
		route.Raw(route.Post("/help", route.Anyone, "ask-help",
			"Send the province an officer's words and this machine's state.").
			With(route.Policy{Idempotency: route.CachedKey}), h.askHelp),
		route.Raw(route.Post("/help/{id}/read", route.Anyone, "read-help",
			"Note that the officer has read the answer."), h.readHelp),
	)
}

// maxAsks is the maximum number of the province's requests, or of requests for help, in one response.
const maxAsks = 500

type asksAnswer struct {
	Asks        jsontype.List[*Ask]        `json:"asks" doc:"Open ones first, then the newest. They list their offices if the answer is about one commune."`
	Helps       jsontype.List[HelpRequest] `json:"helps" doc:"Unanswered ones first."`
	UnseenRules int                        `json:"unseen_rules" doc:"In an office: rules of the province that no officer has looked at."`
	Roadmap     *roadmap.OfficePhase       `json:"roadmap,omitempty" doc:"In an office that its province has given a phase."`
}

func asksOf(all []*Ask, helps []HelpRequest, unseen int) asksAnswer {
	return asksAnswer{Asks: all[:min(len(all), maxAsks)], Helps: helps[:min(len(helps), maxAsks)], UnseenRules: unseen}
}

type provinceAsksInput struct {
	Commune string `query:"commune" maxLength:"16" doc:"Absent: all."`
}

func (h Handlers) provinceAsks(_ context.Context, _ route.Caller, in *provinceAsksInput) (asksAnswer, error) {
	all, err := h.Asking.Asks(in.Commune)
	if err != nil {
		return asksAnswer{}, err
	}
	if in.Commune == "" {
		for _, a := range all {
			a.Offices = nil
		}
	}
	helps, err := h.Asking.Helps(in.Commune)
	return asksOf(all, helps, 0), err
}

type askOrder struct {
	Kind     string   `json:"kind" enum:"question,message,backup,log,doctor,verify,files"`
	Text     string   `json:"text,omitempty" maxLength:"2000"`
	Due      string   `json:"due" format:"date" doc:"The last day for a reply."`
	Communes []string `json:"communes,omitempty" maxItems:"256" nullable:"false" doc:"None: all that have joined."`
}

type oneAskInput struct {
	ID string `path:"id" maxLength:"64"`
}

func (h Handlers) askOffices(ctx context.Context, caller route.Caller, in *struct{ Body askOrder }) (*Ask, error) {
	to, err := downlink.Chosen(h.Communes, in.Body.Communes)
	if err != nil {
		return nil, err
	}
	ask := Ask{Kind: in.Body.Kind, Text: in.Body.Text, Due: in.Body.Due, By: caller.Officer.Name}
	id, err := h.Asking.Send(ctx, ask, to)
	if err != nil {
		return nil, err
	}
	return h.provinceAsk(ctx, caller, &oneAskInput{id})
}

func (h Handlers) provinceAsk(_ context.Context, _ route.Caller, in *oneAskInput) (*Ask, error) {
	return h.Asking.Ask(in.ID)
}

func (h Handlers) withdrawAsk(ctx context.Context, caller route.Caller, in *oneAskInput) (*struct{}, error) {
	return nil, h.Asking.Withdraw(ctx, caller.Officer.Name, in.ID)
}

// AskReplyInput is an officer's text about something that the other side has sent.
type AskReplyInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Text string `json:"text" maxLength:"2000"`
	}
}

func (h Handlers) answerHelp(ctx context.Context, caller route.Caller, in *AskReplyInput) (*struct{}, error) {
	return nil, h.Asking.Answer(ctx, caller.Officer.Name, in.ID, in.Body.Text)
}

// observes reports whether the caller only follows the office's figures, and so doesn't speak for the office.
func (h Handlers) observes(caller route.Caller) bool {
	return h.Pack().OnlyFigures(caller.Current().Roles)
}

func (h Handlers) officeAsks(ctx context.Context, caller route.Caller, _ *struct{}) (asksAnswer, error) {
	all, err := h.Asked.Asks("")
	if err != nil {
		return asksAnswer{}, err
	}
	helps, err := h.Asked.Helps(ctx, caller.Officer.ID)
	if err != nil {
		return asksAnswer{}, err
	}
	unseen, err := h.Rules.Unseen()
	if err != nil {
		return asksAnswer{}, err
	}
	if h.observes(caller) { // A question or a reply may name a citizen.
		all, unseen = nil, 0
	}
	out := asksOf(all, helps, unseen)
	out.Roadmap, err = h.OnRoad.Read()
	return out, err
}

func (h Handlers) replyToProvince(ctx context.Context, caller route.Caller, in *AskReplyInput) (*struct{}, error) {
	if h.observes(caller) {
		return nil, route.ErrNoRight
	}
	return nil, h.Asked.Reply(ctx, caller.Officer.Name, in.ID, in.Body.Text)
}

type askHelpInput struct {
	Body struct {
		Text string `json:"text" maxLength:"2000"`
		Page string `json:"page,omitempty" maxLength:"100" doc:"Where the officer is."`
	}
}

func (h Handlers) askHelp(ctx context.Context, caller route.Caller, in *askHelpInput) (*struct{}, error) {
	officer := caller.Officer
	return nil, h.Asked.AskHelp(ctx, officer.ID, officer.Name, in.Body.Page, in.Body.Text)
}

func (h Handlers) readHelp(ctx context.Context, caller route.Caller, in *oneAskInput) (*struct{}, error) {
	return nil, h.Asked.MarkRead(ctx, caller.Officer.ID, in.ID)
}
