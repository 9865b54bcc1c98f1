package api

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

// registerRegisters registers the routes for links between records, and for reminders.
func (s *server) registerRegisters() {
	add := s.group(route.TagRecords, route.Everywhere)
	add(route.New(route.Get("/collections/{c}/records/{id}/links", schema.Read, "links",
		"Where a record came from, and what came from it."), s.links))
	add(route.New(route.Get("/reminders", schema.Read, "reminders",
		"What is soon due, overdue or with nobody, as far as it has reached the officer."), s.reminders))
}

func (s *server) registers(ctx context.Context) *registers.Office {
	o := &registers.Office{Engine: s.Engine, Whole: s.sight.Engine, Desk: s.desk(), Officers: s.Auth.Officers()}
	o.History = s.sight.Engine.History // only read for a record that the officer is saving
	if session := sessionOf(ctx); session != nil {
		o.Me, o.Relays = s.Auth.Officer(session), programOf(ctx) != nil
	}
	return o
}

type fieldLink struct {
	To     string       `json:"to" doc:"The register of the record whose id the field holds."`
	Label  label        `json:"label" doc:"Of the button that makes a record from one of those."`
	Asks   list[string] `json:"asks" doc:"Fields of that button's form."`
	Counts bool         `json:"counts" doc:"The records of one origin are numbered."`
}

type printedRegister struct {
	Title   label               `json:"title" doc:"The heading of the printed register."`
	Columns list[printedColumn] `json:"columns" doc:"Its columns, from left to right."`
}

type printedColumn struct {
	Field  string `json:"field" doc:"Empty in a column with serial or text."`
	Label  label  `json:"label" doc:"Its name for people."`
	Serial bool   `json:"serial,omitempty" doc:"The column numbers the rows."`
	Text   string `json:"text,omitempty" doc:"What stands in every row."`
	After  string `json:"after,omitempty" doc:"A second field, whose value the cell begins with."`
}

func printedRegisterOf(c *schema.Collection) *printedRegister {
	out := &printedRegister{Title: labelOf(c.Label)}
	if c.Printed != nil {
		out.Title = labelOf(c.Printed.Title)
	}
	for _, column := range c.PaperColumns() {
		out.Columns = append(out.Columns, printedColumn{
			column.Field, labelOf(column.Label), column.Serial, column.Text, column.After,
		})
	}
	return out
}

type linkProgress struct {
	Done  int `json:"done" doc:"How many of the records that came from it are finished."`
	Total int `json:"total" doc:"How many records came from it."`
}

// progressOf returns the progress of the records that were created from v, or nil if there are none.
func progressOf(ctx context.Context, office *registers.Office, v *engine.View) (*linkProgress, error) {
	p, err := office.Progress(ctx, v)
	if err != nil || p.Total == 0 {
		return nil, err
	}
	return new(linkProgress(p)), nil
}

type linksAnswer struct {
	Origins  list[linkOrigin] `json:"origins" doc:"The nearest first."`
	Groups   list[linkGroup]  `json:"groups" doc:"One for each link that points at the record's register."`
	Progress *linkProgress    `json:"progress,omitempty"`
}

type linkOrigin struct {
	Label  label                    `json:"label"`
	Record optional[workspace.Task] `json:"record" doc:"null: deleted, not here yet, or not for this officer."`
}

type linkGroup struct {
	Collection string          `json:"collection"`
	Field      string          `json:"field" doc:"Create a record with the origin's id here, and it joins the group."`
	Proposed   map[string]any  `json:"proposed" doc:"What such a record has unless something else is said."`
	Children   list[linkChild] `json:"children"`
}

type linkChild struct {
	Record   workspace.Task `json:"record"`
	Ordinal  int64          `json:"ordinal" doc:"0: they aren't numbered."`
	Progress *linkProgress  `json:"progress,omitempty"`
}

func (s *server) links(ctx context.Context, _ route.Caller, in *recordInput) (linksAnswer, error) {
	c, v, err := s.view(ctx, in.C, in.ID)
	if err != nil {
		return linksAnswer{}, err
	}
	office, out := s.registers(ctx), linksAnswer{}
	origins, err := office.Origins(ctx, v)
	if err != nil {
		return linksAnswer{}, err
	}
	for _, o := range origins {
		origin := linkOrigin{Label: labelOf(o.Field.Label)}
		if from, _ := s.Pack().Collection(o.Field.Link.To); o.View != nil {
			origin.Record.Value = new(s.ws.TaskWords(from, o.View))
		}
		out.Origins = append(out.Origins, origin)
	}
	for _, link := range s.Pack().LinksTo(c.ID) {
		group, err := s.linkGroupOf(ctx, office, link, v)
		if err != nil {
			return linksAnswer{}, err
		}
		out.Groups = append(out.Groups, group)
	}
	out.Progress, err = progressOf(ctx, office, v)
	return out, err
}

func (s *server) linkGroupOf(ctx context.Context, office *registers.Office, link schema.Backlink, v *engine.View) (g linkGroup, err error) {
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
		progress, err := progressOf(ctx, office, child)
		if err != nil {
			return g, err
		}
		g.Children = append(g.Children, linkChild{s.ws.TaskWords(link.Collection, child), registers.Ordinal(link, child), progress})
	}
	return g, err
}

type remindersInput struct {
	Everyone bool `query:"everyone" doc:"What anybody in the office is told of."`
	Limit    int  `query:"limit" minimum:"1" maximum:"1000" default:"1000"`
}

type remindersAnswer struct {
	AsOfMS  int64          `json:"as_of_ms"`
	Items   list[reminder] `json:"items" doc:"The most urgent first."`
	Counts  map[string]int `json:"counts" doc:"By reason, of all."`
	Total   int            `json:"total"`
	Partial bool           `json:"partial" doc:"A register has more open records than were looked at."`
}

type reminder struct {
	Record workspace.Task `json:"record"`
	Reason string         `json:"reason" enum:"overdue,nobody,unaccepted,approval,soon,undated"`
	Level  string         `json:"level" enum:"holder,head,chairman" doc:"How far up it has gone."`
	DueMS  *int64         `json:"due_ms"`
}

var reminderLevels = [...]string{registers.Holder: "holder", registers.Head: "head", registers.Chairman: "chairman"}

func (s *server) reminders(ctx context.Context, _ route.Caller, in *remindersInput) (remindersAnswer, error) {
	all, partial, err := s.registers(ctx).Reminders(ctx, in.Everyone)
	out := remindersAnswer{AsOfMS: s.Now().UnixMilli(), Counts: map[string]int{}, Total: len(all), Partial: partial}
	for i, r := range all {
		if out.Counts[string(r.Reason)]++; i < in.Limit {
			c, _ := s.Pack().Collection(r.View.Collection)
			out.Items = append(out.Items, reminder{s.ws.TaskWords(c, r.View), string(r.Reason), reminderLevels[r.Level], c.Moment(c.KPI.Due, r.View.Values)})
		}
	}
	return out, err
}
