package api

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// openFinding is a question that has arisen because machines worked apart.
type openFinding struct {
	ID       string              `json:"id" doc:"It changes whenever the question or its choices do."`
	Kind     string              `json:"kind" doc:"The rule that asks."`
	Question label               `json:"question"`
	Records  list[findingRecord] `json:"records"`
	Fields   list[string]        `json:"fields" doc:"The first record's conflicts that a choice settles too."`
	Choices  list[findingChoice] `json:"choices" doc:"Empty if it is settled by editing the record."`
}

type findingRecord struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Title      string `json:"title"`
}

type findingChoice struct {
	ID      string `json:"id"`
	Text    label  `json:"text"`
	Refusal *label `json:"refusal,omitempty" doc:"Why this officer may not choose it."`

	Values map[string]any `json:"values,omitempty" doc:"What the first record will hold, where the choices differ."`
}

type openFindings struct {
	Items list[openFinding] `json:"items"`
}

type settleInput struct {
	C    string `path:"c" maxLength:"48"`
	ID   string `path:"id" maxLength:"64"`
	Body settleBody
}

type settleBody struct {
	Finding string `json:"finding" maxLength:"64"`
	Choice  string `json:"choice" maxLength:"256"`
}

func (s *server) registerFindings() {
	add := s.group(route.TagRecords, route.Everywhere)
	add(route.New(route.Get("/collections/{c}/records/{id}/findings", schema.Read, "findings",
		"What a person has to decide about a record, because machines worked apart."), s.recordFindings))
	add(route.Raw(route.Post("/collections/{c}/records/{id}/settle", schema.Write, "settle",
		"Settle one of a record's findings by one of its choices."), s.settle))
}

func (s *server) recordFindings(ctx context.Context, _ route.Caller, in *recordInput) (out openFindings, err error) {
	open, err := s.findingsOf(ctx, in.C, in.ID)
	if err == nil {
		out.Items, err = s.presentFindings(ctx, open)
	}
	return out, err
}

func (s *server) settle(ctx context.Context, caller route.Caller, in *settleInput) (*struct{}, error) {
	open, err := s.findingsOf(ctx, in.C, in.ID)
	if err != nil {
		return nil, err
	}
	return nil, findings.Settle(ctx, caller, open, in.Body.Finding, in.Body.Choice)
}

// findingsOf returns the findings that involve the record that a path names. It may have been deleted.
func (s *server) findingsOf(ctx context.Context, collection, record string) ([]findings.Finding, error) {
	c, id, err := s.address(collection, record)
	if err != nil {
		return nil, err
	}
	own := findings.Record{Collection: c.ID, ID: id}
	v, err := involvedRecord(ctx, s.Engine, own)
	if err != nil {
		return nil, err
	}
	shared, err := s.findingsInSight(ctx, func(f findings.Finding) bool { return slices.Contains(f.Records, own) })
	return append(s.saver(ctx).Findings(c, v), shared...), err
}

func anyFinding(findings.Finding) bool { return true }

// findingsInSight returns the wanted findings of the features' rules, as far as the officer may read all their records.
func (s *server) findingsInSight(
	ctx context.Context, wanted func(findings.Finding) bool,
) (visible []findings.Finding, err error) {
	all, err := findings.All(ctx, s.Findings)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		show := wanted(f)
		for i := 0; show && i < len(f.Records); i++ {
			// She hasn't asked for this record, so the access log has nothing to note.
			v, err := involvedRecord(ctx, s.sight.Engine, f.Records[i])
			if code := node.CodeOf(err); err != nil && code != node.NotFound && code != node.Damaged {
				return nil, err
			}
			show = err == nil && s.sight.sees(ctx, v.Collection, v.Values)
		}
		if show {
			visible = append(visible, f)
		}
	}
	return visible, nil
}

// involvedRecord reads a finding's record, also if it was deleted.
func involvedRecord(ctx context.Context, records Engine, r findings.Record) (*engine.View, error) {
	v, err := records.Get(ctx, r.Collection, r.ID)
	if node.CodeOf(err) != node.NotFound {
		return v, err
	}
	deleted, err := records.DeletedRecord(ctx, r.Collection, r.ID)
	if err != nil {
		return nil, err
	}
	return &deleted.View, nil
}

func (s *server) presentFindings(ctx context.Context, open []findings.Finding) (all list[openFinding], err error) {
	for _, f := range open {
		out := openFinding{ID: f.ID(), Kind: f.Kind, Question: labelOf(f.Question), Fields: f.Fields}
		for _, r := range f.Records {
			v, errRecord := involvedRecord(ctx, s.Engine, r)
			c, errCollection := route.Collection(s.Pack(), r.Collection)
			if err := errors.Join(errRecord, errCollection); err != nil {
				return nil, err
			}
			out.Records = append(out.Records, findingRecord{c.ID, r.ID.String(), s.ws.TitleOf(c, v.Values)})
		}
		for _, choice := range f.Choices {
			offered := findingChoice{ID: choice.ID, Text: labelOf(choice.Text), Values: choice.Values}
			err := choice.Refusal(ctx, s.caller(sessionOf(ctx)))
			if refusal, ok := errors.AsType[*node.Error](err); ok {
				offered.Refusal = new(labelOf(refusal.Message))
			} else if err != nil {
				return nil, err
			}
			out.Choices = append(out.Choices, offered)
		}
		all = append(all, out)
	}
	return all, nil
}

// featureFindings lists the findings of the features' rules as items of the inbox.
func (s *server) featureFindings(ctx context.Context, cursor string, limit int) ([]inboxItem, string, error) {
	open, err := s.findingsInSight(ctx, anyFinding)
	if err != nil {
		return nil, "", err
	}
	// If the cursor's finding has been settled, the list begins again, so that none is passed over.
	open = open[slices.IndexFunc(open, func(f findings.Finding) bool { return f.ID() == cursor })+1:]
	var next string
	if len(open) > limit {
		open, next = open[:limit], open[limit-1].ID()
	}
	page, err := s.presentFindings(ctx, open)
	var items []inboxItem
	for _, f := range page {
		first := f.Records[0]
		items = append(items, inboxItem{
			Kind: "conflict", ID: f.ID, Collection: first.Collection, Record: first.ID, Title: first.Title,
			Findings: list[openFinding]{f},
		})
	}
	return items, next, err
}
