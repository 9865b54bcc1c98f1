package relay

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/rules"
)

// Message is the view model of something that the centre has sent to this province.
type Message struct {
	Status
	ID        string   `json:"id"`
	Kind      string   `json:"kind" enum:"directive,report,rule,calendar"`
	Title     string   `json:"title" doc:"For a calendar, its year."`
	SentMS    int64    `json:"sent_ms" doc:"By the centre's clock."`
	Withdrawn bool     `json:"withdrawn" doc:"The centre has withdrawn or closed it."`
	Amended   bool     `json:"amended" doc:"Communes have an earlier edition."`
	DecidedBy string   `json:"decided_by,omitempty"`
	Holders   []string `json:"holders,omitempty" doc:"The codes of the communes in which it stands."`
	Chosen    []string `json:"chosen,omitempty" doc:"The communes that it last went to, unless that was all."`
	Opens     string   `json:"opens,omitempty" doc:"The ID of the province's directive or report, once passed on."`

	DueMS         int64         `json:"due_ms,omitempty" doc:"The centre's deadline."`
	Owner         string        `json:"owner,omitempty"`
	Targets       []Target      `json:"targets,omitempty"`
	From          string        `json:"from,omitempty" doc:"The first day of a report's period."`
	To            string        `json:"to,omitempty"`
	CommunesDueMS int64         `json:"communes_due_ms,omitempty" doc:"The deadline that communes keep or would get."`
	RemindedMS    int64         `json:"reminded_ms,omitempty"`
	Rules         []*rules.Rule `json:"rules,omitempty" doc:"The rule, or the days of a calendar."`
}

// Target is the value that a directive sets for a figure.
type Target struct {
	Figure overview.About `json:"figure"`
	Value  float64        `json:"value"`
}

// List returns the centre's messages, the newest first.
func (p *Province) List() ([]Message, error) {
	up := p.Uplink()
	all, err := p.read(up)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	joined, errJoined := p.Communes.Joined()
	listed, errRules := (&rules.Book{Pack: p.Pack(), Engine: up}).List()
	if err := cmp.Or(errJoined, errRules); err != nil {
		return nil, err
	}
	byRecord := map[string]*rules.Rule{}
	for _, rule := range listed {
		byRecord[rule.Record] = rule
	}
	list := make([]Message, len(all))
	for i, r := range all {
		list[i] = p.describe(r, byRecord)
		list[i].Status = r.status(joined)
		if list[i].Communes < len(joined) && r.kind() != kindCalendar {
			list[i].Chosen = communesOf(r.latest())
		}
	}
	slices.SortFunc(list, func(a, b Message) int {
		return cmp.Or(cmp.Compare(b.SentMS, a.SentMS), cmp.Compare(a.ID, b.ID))
	})
	return list, nil
}

func (p *Province) describe(r *received, rulesByRecord map[string]*rules.Rule) Message {
	m := Message{
		ID: r.id, Kind: r.kind(), Withdrawn: r.withdrawn(), Amended: r.amended(), Holders: communesOf(r.held()),
	}
	if decisions.Edition.Get(r.decision) == r.edition() {
		m.DecidedBy = decisions.By.Get(r.decision)
	}
	for _, record := range r.records {
		m.SentMS = max(m.SentMS, record.MadeMS)
		rule := rulesByRecord[record.ID.String()]
		if rule != nil && (m.Withdrawn || !r.source.withdrawn(record.Values)) {
			m.Rules = append(m.Rules, rule)
		}
	}
	slices.SortFunc(m.Rules, func(a, b *rules.Rule) int { return cmp.Compare(a.From, b.From) })
	switch v := r.records[0].Values; m.Kind {
	case kindDirective:
		m.Title, m.Owner = directiveRecords.Text.Get(v), directiveRecords.Owner.Get(v)
		m.DueMS, m.Targets = directiveRecords.DueMS.Get(v), p.targets(v)
		if len(r.copies) > 0 {
			m.Opens = r.latest()[0].ID.String()
		}
	case kindReport:
		m.Title, m.From, m.To = requestRecords.Title.Get(v), requestRecords.From.Get(v), requestRecords.To.Get(v)
		m.DueMS, m.RemindedMS = requestRecords.DueMS.Get(v), requestRecords.RemindedMS.Get(v)
		m.CommunesDueMS = r.communesDueMS()
		if len(r.copies) > 0 {
			m.Opens = requestRecords.Key.Get(v)
		}
	case kindRule:
		m.Title = rules.TitleOf(v)
	case kindCalendar:
		_, m.Title, _ = strings.Cut(r.id, "/")
	}
	return m
}

// targets returns those of a directive's aims that this program can read.
func (p *Province) targets(directive values) (targets []Target) {
	var aims []directives.Aim
	if json.Unmarshal([]byte(directiveRecords.Aims.Get(directive)), &aims) != nil {
		return nil
	}
	for _, aim := range aims {
		if figure, known := p.Pack().Figure(aim.Figure); known {
			targets = append(targets, Target{overview.AboutOf(figure), aim.Target})
		}
	}
	return targets
}
