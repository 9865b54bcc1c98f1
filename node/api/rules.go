package api

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/rules/trial"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/slips"
)

func (s *server) registerRules() {
	atServer := s.groupIf(s.Asking != nil, route.TagRules, route.Servers)
	atOffice := s.groupIf(s.Asked != nil, route.TagRules, route.Office)
	anywhere := s.groupIf(s.Asking != nil || s.Asked != nil, route.TagRules, route.Office|route.Servers)
	anywhere(route.New(route.Get("/rules", route.Anyone, "rules",
		"The province's rules, and who has them."), s.listRules))
	atOffice(route.Raw(route.Post("/rules/seen", route.Anyone, "see-rules",
		"Note that an officer has looked at the rules."), s.seeRules))
	atServer(route.New(route.Post("/province/rules/try", schema.Manage, "try-rule",
		"Try a rule on an example. Nothing is saved."), s.tryRule))
	atServer(route.New(route.Post("/province/rules", schema.Manage, "send-rule",
		"Send a rule with each office's next sync session.").
		With(route.Policy{Idempotency: route.CachedKey}), s.sendRule))
	atServer(route.Raw(route.Post("/province/rules/{id}/end", schema.Manage, "end-rule",
		"Give a rule its last day, or withdraw it."), s.endRule))
}

type ruleKind struct {
	ID     string       `json:"id" doc:"A register of the settings."`
	Fields list[string] `json:"fields" doc:"Those that a rule has besides its days and basis."`
	OneDay bool         `json:"one_day" doc:"A rule is about its first day alone."`
}

type rulesAnswer struct {
	Rules list[*rules.Rule] `json:"rules"`
	Kinds list[ruleKind]    `json:"kinds"`
	Slips map[string]string `json:"slips" doc:"The text of each slip as it ships, to start from."`
}

func (s *server) listRules(ctx context.Context, _ route.Caller, _ *struct{}) (out rulesAnswer, err error) {
	out = rulesAnswer{}
	for _, k := range rules.Kinds {
		c, _ := s.Rules.Pack.Collection(k.Collection)
		out.Kinds = append(out.Kinds, ruleKind{k.Collection, k.Fields(c), k.OneDay()})
	}
	if out.Slips, err = slips.Texts(s.Now()); err != nil {
		return rulesAnswer{}, err
	}
	out.Rules, err = s.Rules.List()
	if s.seesOnlyFigures(ctx) {
		for _, rule := range out.Rules {
			rule.By = ""
		}
	}
	return out, err
}

func (s *server) seeRules(ctx context.Context, caller route.Caller, _ *struct{}) (*struct{}, error) {
	return nil, s.Rules.MarkSeen(ctx, caller.Officer.Name)
}

type ruleDraft struct {
	Kind     string         `json:"kind" maxLength:"48"`
	Values   map[string]any `json:"values" maxProperties:"64"`
	From     string         `json:"from" format:"date"`
	Until    string         `json:"until,omitempty" format:"date"`
	Basis    string         `json:"basis" maxLength:"300"`
	Communes []string       `json:"communes,omitempty" maxItems:"256" nullable:"false" doc:"None: the whole province, including offices that join later."`
	Replaces string         `json:"replaces,omitempty" maxLength:"64" doc:"A rule that ends where this one begins."`
	Waves    bool           `json:"waves,omitempty" doc:"Send it in waves, which the roadmap follows."`
}

// ruleDraftOf parses a request's draft of a rule, and picks its first commune as the example for trying it out.
func (s *server) ruleDraftOf(in ruleDraft) (d rules.Draft, e trial.Example, err error) {
	c, err := s.collection(in.Kind)
	if err != nil {
		return d, e, err
	}
	to, err := s.chosen(in.Communes)
	if err != nil {
		return d, e, err
	}
	d = rules.Draft{Kind: in.Kind, From: in.From, Until: in.Until, Basis: in.Basis, Communes: in.Communes, Replaces: in.Replaces}
	d.Values, err = parseValues(c, in.Values)
	return d, trial.Example{Commune: append(to, s.Rules.Communes[0])[0]}, at("values.", err)
}

type ruleExample struct {
	Commune   string    `json:"commune,omitempty" maxLength:"8" doc:"Whose own settings count. Absent: the first of the rule's communes."`
	Received  time.Time `json:"received,omitempty" doc:"Absent: a moment at which the rule matters."`
	Procedure string    `json:"procedure,omitempty" maxLength:"64" doc:"For days off and hours. Absent: one of three working days."`
	Pages     int64     `json:"pages,omitempty" minimum:"1" maximum:"10000" doc:"Of a certified copy. Absent: 5."`
}

type tryRuleInput struct {
	Body struct {
		Rule    ruleDraft   `json:"rule"`
		Example ruleExample `json:"example,omitempty"`
	}
}

type ruleTrialLine struct {
	Label  label `json:"label"`
	Before label `json:"before"`
	After  label `json:"after"`
}

type ruleTrial struct {
	Commune    string              `json:"commune" doc:"Its name."`
	ReceivedMS int64               `json:"received_ms"`
	Lines      list[ruleTrialLine] `json:"lines"`
	Steps      list[label]         `json:"steps" doc:"How the due date is counted with the rule."`
	Slip       string              `json:"slip" doc:"A whole HTML document, if the rule is a slip."`
}

func (s *server) tryRule(_ context.Context, _ route.Caller, in *tryRuleInput) (ruleTrial, error) {
	d, e, err := s.ruleDraftOf(in.Body.Rule)
	if err != nil {
		return ruleTrial{}, err
	}
	given := in.Body.Example
	e.Received, e.Procedure, e.Pages = given.Received, given.Procedure, given.Pages
	if given.Commune != "" {
		one, err := s.chosen([]string{given.Commune})
		if err != nil {
			return ruleTrial{}, err
		}
		e.Commune = one[0]
	}
	tried, err := trial.Try(s.Rules, d, e)
	out := ruleTrial{Commune: e.Commune.Name, ReceivedMS: tried.Received.UnixMilli(), Slip: tried.Slip}
	for _, l := range tried.Lines {
		out.Lines = append(out.Lines, ruleTrialLine{labelOf(l.Label), labelOf(l.Before), labelOf(l.After)})
	}
	for _, step := range tried.Steps {
		out.Steps = append(out.Steps, labelOf(step))
	}
	return out, at("values.", err)
}

type sentRule struct {
	ID string `json:"id"`
}

func (s *server) sendRule(ctx context.Context, caller route.Caller, in *struct{ Body ruleDraft }) (sentRule, error) {
	d, _, err := s.ruleDraftOf(in.Body)
	if err != nil {
		return sentRule{}, err
	}
	// In no commune, so that no office's own setting hides a rule that would fail elsewhere.
	if _, err := trial.Try(s.Rules, d, trial.Example{}); err != nil {
		return sentRule{}, at("values.", err)
	}
	send := s.Rules.Send
	if in.Body.Waves {
		if s.Roadmap == nil {
			return sentRule{}, errNoProvince
		}
		send = s.Roadmap.SendRule
	}
	id, err := send(ctx, caller.Officer.Name, d)
	return sentRule{id}, err
}

type endRuleInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Until string `json:"until,omitempty" format:"date" doc:"Absent: withdraw it."`
	}
}

func (s *server) endRule(ctx context.Context, caller route.Caller, in *endRuleInput) (*struct{}, error) {
	return nil, s.Rules.End(ctx, caller.Officer.Name, in.ID, in.Body.Until)
}
