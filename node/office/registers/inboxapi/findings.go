package inboxapi

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// openFinding is a question that has arisen because machines worked apart.
type openFinding struct {
	ID       string                       `json:"id" doc:"It changes whenever the question or its choices do."`
	Kind     string                       `json:"kind" doc:"The rule that asks."`
	Question jsontype.Label               `json:"question"`
	Records  jsontype.List[findingRecord] `json:"records"`
	Fields   jsontype.List[string]        `json:"fields" doc:"The first record's conflicts that a choice settles too."`
	Choices  jsontype.List[findingChoice] `json:"choices" doc:"Empty if it is settled by editing the record."`
}

type findingRecord struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Title      string `json:"title"`
	Caption    string `json:"caption,omitempty" doc:"What a row shows for the title."`
}

type findingChoice struct {
	ID      string          `json:"id"`
	Text    jsontype.Label  `json:"text"`
	Refusal *jsontype.Label `json:"refusal,omitempty" doc:"Why this officer may not choose it."`

	Values map[string]any `json:"values,omitempty" doc:"What the first record will hold, where the choices differ."`
}

type openFindings struct {
	Items jsontype.List[openFinding] `json:"items"`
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

func (h Handlers) findingRoutes() []route.Route {
	return route.Group(route.TagRecords, route.Everywhere,
		route.New(route.Get("/collections/{c}/records/{id}/findings", schema.Read, "findings",
			"What a person has to decide about a record, because machines worked apart."), h.recordFindings),
		route.Raw(route.Post("/collections/{c}/records/{id}/settle", schema.Write, "settle",
			"Settle one of a record's findings by one of its choices."), h.settle),
	)
}

func (h Handlers) recordFindings(
	ctx context.Context, _ route.Caller, in *workspace.RecordInput,
) (out openFindings, err error) {
	open, err := h.findingsOf(ctx, in.C, in.ID)
	if err == nil {
		out.Items, err = h.presentFindings(ctx, open)
	}
	return out, err
}

func (h Handlers) settle(ctx context.Context, caller route.Caller, in *settleInput) (*struct{}, error) {
	open, err := h.findingsOf(ctx, in.C, in.ID)
	if err != nil {
		return nil, err
	}
	return nil, findings.Settle(ctx, caller, open, in.Body.Finding, in.Body.Choice)
}

// findingsOf returns the findings that involve the record that a path names. It may have been deleted.
func (h Handlers) findingsOf(ctx context.Context, collection, record string) ([]findings.Finding, error) {
	c, id, err := h.Address(collection, record)
	if err != nil {
		return nil, err
	}
	own := findings.Record{Collection: c.ID, ID: id}
	v, err := involvedRecord(ctx, h.Records, own)
	if err != nil {
		return nil, err
	}
	shared, err := h.findingsInSight(ctx, func(f findings.Finding) bool { return slices.Contains(f.Records, own) })
	return append(h.Saver(ctx).Findings(c, v), shared...), err
}

func anyFinding(findings.Finding) bool { return true }

// findingsInSight returns the wanted findings of the features' rules, as far as the officer may read all their records.
func (h Handlers) findingsInSight(
	ctx context.Context, wanted func(findings.Finding) bool,
) (visible []findings.Finding, err error) {
	all, err := findings.All(ctx, h.Findings)
	if err != nil {
		return nil, err
	}
	for _, f := range all {
		show := wanted(f)
		for i := 0; show && i < len(f.Records); i++ {
			// She hasn't asked for this record, so the access log has nothing to note.
			v, err := involvedRecord(ctx, h.Unfiltered, f.Records[i])
			if code := node.CodeOf(err); err != nil && code != node.NotFound && code != node.Damaged {
				return nil, err
			}
			show = err == nil && h.Records.Sees(ctx, v.Collection, v.Values)
		}
		if show {
			visible = append(visible, f)
		}
	}
	return visible, nil
}

// involvedRecord reads a finding's record, also if it was deleted.
func involvedRecord(ctx context.Context, records recordReader, r findings.Record) (*engine.View, error) {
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

func (h Handlers) presentFindings(
	ctx context.Context, open []findings.Finding,
) (all jsontype.List[openFinding], err error) {
	for _, f := range open {
		out := openFinding{ID: f.ID(), Kind: f.Kind, Question: jsontype.Label(f.Question), Fields: f.Fields}
		for _, r := range f.Records {
			v, errRecord := involvedRecord(ctx, h.Records, r)
			c, errCollection := route.Collection(h.Pack(), r.Collection)
			if err := errors.Join(errRecord, errCollection); err != nil {
				return nil, err
			}
			out.Records = append(out.Records, findingRecord{
				c.ID, r.ID.String(), h.TitleOf(c, v.Values), h.CaptionOf(c, v.Values),
			})
		}
		for _, choice := range f.Choices {
			offered := findingChoice{ID: choice.ID, Text: jsontype.Label(choice.Text), Values: choice.Values}
			err := choice.Refusal(ctx, h.Caller(ctx))
			if refusal, ok := errors.AsType[*node.Error](err); ok {
				offered.Refusal = new(jsontype.Label(refusal.Message))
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
func (h Handlers) featureFindings(ctx context.Context, cursor string, limit int) ([]inboxItem, string, error) {
	open, err := h.findingsInSight(ctx, anyFinding)
	if err != nil {
		return nil, "", err
	}
	// If the cursor's finding has been settled, the list begins again, so that none is passed over.
	open = open[slices.IndexFunc(open, func(f findings.Finding) bool { return f.ID() == cursor })+1:]
	var next string
	if len(open) > limit {
		open, next = open[:limit], open[limit-1].ID()
	}
	page, err := h.presentFindings(ctx, open)
	var items []inboxItem
	for _, f := range page {
		first := f.Records[0]
		items = append(items, inboxItem{
			Kind: "conflict", ID: f.ID, Collection: first.Collection, Record: first.ID, Title: first.Title,
			Caption:  first.Caption,
			Findings: jsontype.List[openFinding]{f},
		})
	}
	return items, next, err
}
