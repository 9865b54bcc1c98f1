package workspace

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file serves an officer's reminders, and the links between a record and the work that came from it.
// Package workflow has the rules.

// Handlers has what the routes of reminders and links need.
type Handlers struct {
	*Workspace
}

// Routes returns the routes of reminders and links.
func (h Handlers) Routes() []route.Route {
	return route.Group(route.TagRecords, route.Everywhere,
		route.New(route.Get("/collections/{c}/records/{id}/links", schema.Read, "links",
			"Where a record came from, and what came from it."), h.links),
		route.New(route.Get("/reminders", schema.Read, "reminders",
			"What is soon due, overdue or with nobody, as far as it has reached the officer."), h.reminders),
	)
}

type linksAnswer struct {
	Origins  jsontype.List[linkOrigin] `json:"origins" doc:"The nearest first."`
	Groups   jsontype.List[linkGroup]  `json:"groups" doc:"One for each link that points at the record's register."`
	Progress *LinkProgress             `json:"progress,omitempty"`
}

type linkOrigin struct {
	Label  jsontype.Label          `json:"label"`
	Record jsontype.Optional[Task] `json:"record" doc:"null: deleted, not here yet, or not for this officer."`
}

type linkGroup struct {
	Collection string                   `json:"collection"`
	Field      string                   `json:"field" doc:"Create a record with the origin's id here, and it joins the group."`
	Proposed   map[string]any           `json:"proposed" doc:"What such a record has unless something else is said."`
	Children   jsontype.List[linkChild] `json:"children"`
}

type linkChild struct {
	Record   Task          `json:"record"`
	Ordinal  int64         `json:"ordinal" doc:"0: they aren't numbered."`
	Progress *LinkProgress `json:"progress,omitempty"`
}

func (h Handlers) links(ctx context.Context, _ route.Caller, in *RecordInput) (linksAnswer, error) {
	c, v, err := h.View(ctx, in.C, in.ID)
	if err != nil {
		return linksAnswer{}, err
	}
	office, out := h.Registers(ctx), linksAnswer{}
	origins, err := office.Origins(ctx, v)
	if err != nil {
		return linksAnswer{}, err
	}
	for _, o := range origins {
		origin := linkOrigin{Label: jsontype.Label(o.Field.Label)}
		if from, _ := h.Pack().Collection(o.Field.Link.To); o.View != nil {
			origin.Record.Value = new(h.TaskWords(from, o.View))
		}
		out.Origins = append(out.Origins, origin)
	}
	for _, link := range h.Pack().LinksTo(c.ID) {
		group, err := h.linkGroupOf(ctx, office, link, v)
		if err != nil {
			return linksAnswer{}, err
		}
		out.Groups = append(out.Groups, group)
	}
	out.Progress, err = ProgressOf(ctx, office, v)
	return out, err
}

func (h Handlers) linkGroupOf(
	ctx context.Context, office *workflow.Office, link schema.Backlink, v *engine.View,
) (g linkGroup, err error) {
	g = linkGroup{Collection: link.Collection.ID, Field: link.Field.Name}
	if g.Proposed, err = office.Propose(link, v); err != nil {
		return g, err
	}
	for name, value := range g.Proposed {
		f, _ := link.Collection.Field(name)
		g.Proposed[name] = f.Present(value)
	}
	children, err := office.Children(ctx, link, v.ID)
	for _, child := range children {
		progress, err := ProgressOf(ctx, office, child)
		if err != nil {
			return g, err
		}
		g.Children = append(g.Children, linkChild{
			h.NamedTask(ctx, link.Collection, child), workflow.Ordinal(link, child), progress,
		})
	}
	return g, err
}

type remindersInput struct {
	Everyone bool `query:"everyone" doc:"What anybody in the office is told of."`
	Limit    int  `query:"limit" minimum:"1" maximum:"1000" default:"1000"`
}

type remindersAnswer struct {
	AsOfMS  int64                   `json:"as_of_ms"`
	Items   jsontype.List[reminder] `json:"items" doc:"The most urgent first."`
	Counts  map[string]int          `json:"counts" doc:"By reason, of all."`
	Total   int                     `json:"total"`
	Partial bool                    `json:"partial" doc:"A register has more open records than were looked at."`
}

type reminder struct {
	Record Task   `json:"record"`
	Reason string `json:"reason" enum:"overdue,nobody,unaccepted,approval,soon,undated"`
	Level  string `json:"level" enum:"holder,head,chairman" doc:"How far up it has gone."`
	DueMS  *int64 `json:"due_ms"`
}

var reminderLevels = [...]string{workflow.Holder: "holder", workflow.Head: "head", workflow.Chairman: "chairman"}

func (h Handlers) reminders(ctx context.Context, _ route.Caller, in *remindersInput) (remindersAnswer, error) {
	all, partial, err := h.Registers(ctx).Reminders(ctx, in.Everyone)
	out := remindersAnswer{AsOfMS: h.Now().UnixMilli(), Counts: map[string]int{}, Total: len(all), Partial: partial}
	for i, r := range all {
		if out.Counts[string(r.Reason)]++; i < in.Limit {
			c, _ := h.Pack().Collection(r.View.Collection)
			out.Items = append(out.Items, reminder{
				h.TaskWords(c, r.View), string(r.Reason), reminderLevels[r.Level], c.Moment(c.KPI.Due, r.View.Values),
			})
		}
	}
	return out, err
}
