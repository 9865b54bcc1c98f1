package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerAsks(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/asks", "province-asks", "What the province has asked its offices, and their requests for help."), provinceOnly(s, s.provinceAsks))
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/asks", "ask-offices", "Queue a question, a message, or a request for a backup or a log."), provinceOnly(s, s.askOffices))
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/asks/{id}", "province-ask", "One ask, with each office's state and replies."), provinceOnly(s, s.provinceAsk))
	add(s, api, s.signedIn(schema.Manage, http.MethodDelete, "/province/asks/{id}", "withdraw-ask", "Withdraw an ask. Its replies stay."), provinceOnly(s, s.withdrawAsk))
	add(s, api, s.signedIn(schema.Manage, http.MethodPut, "/province/help/{id}", "answer-help", "Answer a request for help."), provinceOnly(s, s.answerHelp))
	add(s, api, s.signedIn(anyone, http.MethodGet, "/asks", "office-asks", "What the province has asked this office, and this officer's requests for help."), officeOnly(s, s.officeAsks))
	add(s, api, s.signedIn(anyone, http.MethodPost, "/asks/{id}/replies", "reply-to-province", "Answer a question, or confirm a message."), officeOnly(s, s.replyToProvince))
	add(s, api, s.signedIn(anyone, http.MethodPost, "/help", "ask-help", "Send the province an officer's words and this machine's state."), officeOnly(s, s.askHelp))
	add(s, api, s.signedIn(anyone, http.MethodPost, "/help/{id}/read", "read-help", "Note that the officer has read the answer."), officeOnly(s, s.readHelp))
}

func provinceOnly[I, O any](s *server, f func(context.Context, *I) (*O, error)) func(context.Context, *I) (*O, error) {
	if s.Asking != nil {
		return f
	}
	return func(context.Context, *I) (*O, error) { return nil, errNoProvince }
}

func officeOnly[I, O any](s *server, f func(context.Context, *I) (*O, error)) func(context.Context, *I) (*O, error) {
	if s.Asked != nil {
		return f
	}
	return func(context.Context, *I) (*O, error) {
		return nil, node.Errorf(node.NotFound, "Việc này chỉ làm ở máy của xã.", "this is done at an office's machine")
	}
}

// maxAsks is the maximum number of the province's requests, or of requests for help, in one response.
const maxAsks = 500

type asksAnswer struct {
	Asks        list[*asks.Ask]        `json:"asks" doc:"Open ones first, then the newest. They list their offices if the answer is about one commune."`
	Helps       list[asks.HelpRequest] `json:"helps" doc:"Unanswered ones first."`
	UnseenRules int                    `json:"unseen_rules" doc:"In an office: rules of the province that no officer has looked at."`
	Roadmap     *roadmap.OfficePhase   `json:"roadmap,omitempty" doc:"In an office that its province has given a phase."`
}

type asksOutput struct{ Body asksAnswer }

func asksOf(all []*asks.Ask, helps []asks.HelpRequest, unseen int) *asksOutput {
	return &asksOutput{asksAnswer{Asks: all[:min(len(all), maxAsks)], Helps: helps[:min(len(helps), maxAsks)], UnseenRules: unseen}}
}

type provinceAsksInput struct {
	Commune string `query:"commune" maxLength:"8" doc:"Absent: all."`
}

func (s *server) provinceAsks(_ context.Context, in *provinceAsksInput) (*asksOutput, error) {
	all, err := s.Asking.Asks(in.Commune)
	if err != nil {
		return nil, err
	}
	if in.Commune == "" {
		for _, a := range all {
			a.Offices = nil
		}
	}
	helps, err := s.Asking.Helps(in.Commune)
	return asksOf(all, helps, 0), err
}

type askOrder struct {
	Kind     string   `json:"kind" enum:"question,message,backup,log"`
	Text     string   `json:"text,omitempty" maxLength:"2000"`
	Due      string   `json:"due" format:"date" doc:"The last day for a reply."`
	Communes []string `json:"communes,omitempty" maxItems:"256" nullable:"false" doc:"None: all that have joined."`
}

type askOfficesInput struct{ Body askOrder }

type oneAskInput struct {
	ID string `path:"id" maxLength:"64"`
}

type oneAskOutput struct{ Body *asks.Ask }

func (s *server) askOffices(ctx context.Context, in *askOfficesInput) (*oneAskOutput, error) {
	to, err := s.chosen(in.Body.Communes)
	if err != nil {
		return nil, err
	}
	id, err := s.Asking.Send(ctx, asks.Ask{Kind: in.Body.Kind, Text: in.Body.Text, Due: in.Body.Due, By: sessionOf(ctx).Officer.Name}, to)
	if err != nil {
		return nil, err
	}
	return s.provinceAsk(ctx, &oneAskInput{id})
}

func (s *server) provinceAsk(_ context.Context, in *oneAskInput) (*oneAskOutput, error) {
	a, err := s.Asking.Ask(in.ID)
	return &oneAskOutput{a}, err
}

func (s *server) withdrawAsk(ctx context.Context, in *oneAskInput) (*struct{}, error) {
	return nil, s.Asking.Withdraw(ctx, sessionOf(ctx).Officer.Name, in.ID)
}

type askReplyInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Text string `json:"text" maxLength:"2000"`
	}
}

func (s *server) answerHelp(ctx context.Context, in *askReplyInput) (*struct{}, error) {
	return nil, s.Asking.Answer(ctx, sessionOf(ctx).Officer.Name, in.ID, in.Body.Text)
}

func (s *server) officeAsks(ctx context.Context, _ *struct{}) (*asksOutput, error) {
	all, err := s.Asked.Asks("")
	if err != nil {
		return nil, err
	}
	helps, err := s.Asked.Helps(ctx, sessionOf(ctx).Officer.ID)
	if err != nil {
		return nil, err
	}
	unseen, err := s.Rules.Unseen()
	if err != nil {
		return nil, err
	}
	out := asksOf(all, helps, unseen)
	out.Body.Roadmap, err = s.OnRoad.Read()
	return out, err
}

func (s *server) replyToProvince(ctx context.Context, in *askReplyInput) (*struct{}, error) {
	return nil, s.Asked.Reply(ctx, sessionOf(ctx).Officer.Name, in.ID, in.Body.Text)
}

type askHelpInput struct {
	Body struct {
		Text string `json:"text" maxLength:"2000"`
		Page string `json:"page,omitempty" maxLength:"100" doc:"Where the officer is."`
	}
}

func (s *server) askHelp(ctx context.Context, in *askHelpInput) (*struct{}, error) {
	officer := sessionOf(ctx).Officer
	return nil, s.Asked.AskHelp(ctx, officer.ID, officer.Name, in.Body.Page, in.Body.Text)
}

func (s *server) readHelp(ctx context.Context, in *oneAskInput) (*struct{}, error) {
	return nil, s.Asked.MarkRead(ctx, sessionOf(ctx).Officer.ID, in.ID)
}
