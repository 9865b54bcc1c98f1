package rulesapi

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/office/rules/trial"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the routes need. Only a server has Communes.
type Handlers struct {
	Pack     func() *schema.Pack
	Now      func() time.Time
	Rules    *rules.Book
	Communes downlink.Communes
	// SendInWaves sends a rule by the roadmap, and returns its ID. It is nil unless this node runs one.
	SendInWaves func(ctx context.Context, by string, d rules.Draft) (string, error)
	// Office returns the office whose settings apply here. It is nil on a server.
	Office func() Office
}

// Routes returns the routes of both sides.
func (h Handlers) Routes() []route.Route {
	return slices.Concat(h.listRoutes(), h.officeRoutes(), h.provinceRoutes())
}

// listRoutes returns the routes that list the rules and what is in force, on both sides.
func (h Handlers) listRoutes() []route.Route {
	return route.Group(route.TagRules, route.Office|route.Servers,
		route.New(route.Get("/rules", route.Anyone, "rules",
			"The province's rules, and who has them."), h.listRules),
		route.New(route.Get("/rules/in-force", route.Anyone, "settings-in-force",
			"The settings as they apply today, who set each, and the changes to come."), h.listInForce),
	)
}

// officeRoutes returns the route by which an office notes that it has seen the rules.
func (h Handlers) officeRoutes() []route.Route {
	return route.Group(route.TagRules, route.Office,
		route.Raw(route.Post("/rules/seen", route.Anyone, "see-rules",
			"Note that an officer has looked at the rules."), h.seeRules),
	)
}

// provinceRoutes returns the routes by which a server tries, sends and ends rules.
func (h Handlers) provinceRoutes() []route.Route {
	return route.Group(route.TagRules, route.Servers,
		route.New(route.Post("/province/rules/try", schema.Manage, "try-rule",
			"Try a rule on an example. Nothing is saved."), h.tryRule),
		route.New(route.Post("/province/rules", schema.Manage, "send-rule",
			"Send a rule with each office's next sync session.").
			With(route.Policy{Idempotency: route.CachedKey}), h.sendRule),
		route.Raw(route.Post("/province/rules/{id}/end", schema.Manage, "end-rule",
			"Give a rule its last day, or withdraw it."), h.endRule),
	)
}

type ruleKind struct {
	ID     string                `json:"id" doc:"A register of the settings."`
	Fields jsontype.List[string] `json:"fields" doc:"Those that a rule has besides its days and basis."`
	OneDay bool                  `json:"one_day" doc:"A rule is about its first day alone."`
}

type rulesAnswer struct {
	Rules jsontype.List[*rules.Rule] `json:"rules"`
	Kinds jsontype.List[ruleKind]    `json:"kinds"`
	Slips map[string]string          `json:"slips" doc:"The text of each slip as it ships, to start from."`
}

func (h Handlers) listRules(ctx context.Context, caller route.Caller, _ *struct{}) (out rulesAnswer, err error) {
	out = rulesAnswer{}
	for _, k := range h.Rules.Kinds() {
		c, _ := h.Rules.Pack.Collection(k.Collection)
		out.Kinds = append(out.Kinds, ruleKind{k.Collection, k.Fields(c), k.OneDay()})
	}
	if out.Slips, err = slips.Texts(h.Now()); err != nil {
		return rulesAnswer{}, err
	}
	out.Rules, err = h.Rules.List()
	if caller.SeesOnlyFigures(ctx) {
		for _, rule := range out.Rules {
			rule.By = ""
		}
	}
	return out, err
}

func (h Handlers) seeRules(ctx context.Context, caller route.Caller, _ *struct{}) (*struct{}, error) {
	if h.Pack().OnlyFigures(caller.Current().Roles) {
		return nil, route.ErrNoRight
	}
	return nil, h.Rules.MarkSeen(ctx, caller.Officer.Name)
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
func (h Handlers) ruleDraftOf(in ruleDraft) (d rules.Draft, e trial.Example, err error) {
	c, err := route.Collection(h.Pack(), in.Kind)
	if err != nil {
		return d, e, err
	}
	to, err := downlink.Chosen(h.Communes, in.Communes)
	if err != nil {
		return d, e, err
	}
	d = rules.Draft{
		Kind: in.Kind, From: in.From, Until: in.Until, Basis: in.Basis, Communes: in.Communes, Replaces: in.Replaces,
	}
	d.Values, err = route.ParseValues(c, in.Values)
	return d, trial.Example{Commune: append(to, h.Rules.Communes[0])[0]}, route.At("values.", err)
}

type ruleExample struct {
	Commune   string    `json:"commune,omitempty" maxLength:"16" doc:"Whose own settings count. Absent: the first of the rule's communes."`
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
	Label  jsontype.Label `json:"label"`
	Before jsontype.Label `json:"before"`
	After  jsontype.Label `json:"after"`
}

type ruleTrial struct {
	Commune    string                        `json:"commune" doc:"Its name."`
	ReceivedMS int64                         `json:"received_ms"`
	Lines      jsontype.List[ruleTrialLine]  `json:"lines"`
	Steps      jsontype.List[jsontype.Label] `json:"steps" doc:"How the due date is counted with the rule."`
	Slip       string                        `json:"slip" doc:"A whole HTML document, if the rule is a slip."`
}

func (h Handlers) tryRule(_ context.Context, _ route.Caller, in *tryRuleInput) (ruleTrial, error) {
	d, e, err := h.ruleDraftOf(in.Body.Rule)
	if err != nil {
		return ruleTrial{}, err
	}
	given := in.Body.Example
	e.Received, e.Procedure, e.Pages = given.Received, given.Procedure, given.Pages
	if given.Commune != "" {
		one, err := downlink.Chosen(h.Communes, []string{given.Commune})
		if err != nil {
			return ruleTrial{}, err
		}
		e.Commune = one[0]
	}
	tried, err := trial.Try(h.Rules, d, e)
	out := ruleTrial{Commune: e.Commune.Name, ReceivedMS: tried.Received.UnixMilli(), Slip: tried.Slip}
	for _, l := range tried.Lines {
		out.Lines = append(out.Lines, ruleTrialLine{
			jsontype.Label(l.Label), jsontype.Label(l.Before), jsontype.Label(l.After),
		})
	}
	for _, step := range tried.Steps {
		out.Steps = append(out.Steps, jsontype.Label(step))
	}
	return out, route.At("values.", err)
}

type sentRule struct {
	ID string `json:"id"`
}

func (h Handlers) sendRule(ctx context.Context, caller route.Caller, in *struct{ Body ruleDraft }) (sentRule, error) {
	d, _, err := h.ruleDraftOf(in.Body)
	if err != nil {
		return sentRule{}, err
	}
	// In no commune, so that no office's own setting hides a rule that would fail elsewhere.
	if _, err := trial.Try(h.Rules, d, trial.Example{}); err != nil {
		return sentRule{}, route.At("values.", err)
	}
	send := h.Rules.Send
	if in.Body.Waves {
		if h.SendInWaves == nil {
			return sentRule{}, route.ErrServerOnly
		}
		send = h.SendInWaves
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

func (h Handlers) endRule(ctx context.Context, caller route.Caller, in *endRuleInput) (*struct{}, error) {
	return nil, h.Rules.End(ctx, caller.Officer.Name, in.ID, in.Body.Until)
}
