package receptionapi

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/suggestapi"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) findRoutes() []route.Route {
	return route.Group(route.TagRecords, route.Everywhere,
		route.New(route.Post("/questions", schema.Figures, "read-question",
			"The figure, list or page that answers a leader's question. It saves nothing."), h.question),
		route.New(route.Get("/collections/{c}/records/{id}/person", schema.Read, "person-of",
			"Whom a record is about, and all that they have here."), h.personOf),
	)
}

const (
	groupPeople     = "people"
	groupRecords    = "records"
	groupProcedures = "procedures"
)

// FindAnswer is what the search bar has found.
type FindAnswer struct {
	Groups   jsontype.List[findGroup] `json:"groups" doc:"None is empty."`
	Readings jsontype.List[Reading]   `json:"readings" doc:"If the words are a question: the lists or figures that they may ask for."`
}

type findGroup struct {
	Kind       string                  `json:"kind" enum:"people,records,procedures"`
	Collection string                  `json:"collection" doc:"Of records; of procedures, where one is received. Empty: none."`
	Total      int                     `json:"total" doc:"How many records there are. Of the others, as many as are named."`
	Items      jsontype.List[findItem] `json:"items"`
}

type findItem struct {
	Collection string                            `json:"collection" doc:"Of the record; of a person, of their newest."`
	ID         string                            `json:"id" doc:"The record's, or the procedure's code."`
	Title      string                            `json:"title"`
	Detail     string                            `json:"detail"`
	Due        jsontype.Optional[workspace.Mark] `json:"due"`
	Suggested  *suggestapi.Sureness              `json:"suggested,omitempty" doc:"Present if the machine has guessed it from the words."`
	Unsure     bool                              `json:"unsure,omitempty" doc:"It may well not be what was meant: don't preselect it."`
	Passage    *workspace.Passage                `json:"passage,omitempty" doc:"Where the record's files have the words."`
	Task       *workspace.Task                   `json:"task,omitempty" doc:"A record as a row, without its next step."`
}

func (h Handlers) find(ctx context.Context, _ route.Caller, in *wordsInput) (FindAnswer, error) {
	found, err := h.Desk().Find(ctx, in.Body.Q, in.limit())
	if err != nil {
		return FindAnswer{}, err
	}
	people := findGroup{Kind: groupPeople, Total: len(found.People)}
	for _, p := range found.People {
		people.Items = append(people.Items, findItem{
			Collection: p.Last.Collection, ID: p.Last.ID.String(), Title: p.Name,
			Detail: workspace.Joined(p.Born[:min(4, len(p.Born))], p.Address, p.Phone, p.Number),
		})
	}
	asked := findGroup{Kind: groupProcedures, Collection: h.receives(), Total: len(found.Procedures)}
	for _, p := range found.Procedures {
		asked.Items = append(asked.Items, findItem{
			ID: p.Code, Title: p.Name, Detail: workspace.Joined(p.Short, p.Field, p.Code, replacedCode(p.Replaces)),
			Suggested: suggestapi.SurenessOf(p.Guess), Unsure: p.Unsure,
		})
	}
	groups := []findGroup{people}
	for _, r := range found.Records {
		group := findGroup{Kind: groupRecords, Collection: r.Collection.ID, Total: r.Total}
		for _, v := range r.Views {
			item := h.foundRecord(r.Collection, v)
			if item.Passage, err = h.PassageOf(r.Collection, v, in.Body.Q); err != nil {
				return FindAnswer{}, err
			}
			group.Items = append(group.Items, item)
		}
		groups = append(groups, group)
	}
	guessed := len(asked.Items) > 0 && asked.Items[0].Suggested != nil
	if at := len(groups); guessed || strings.ContainsAny(in.Body.Q, "0123456789") { // a number means a person or a record, and a guess yields to a match
		groups = slices.Insert(groups, at, asked)
	} else {
		groups = slices.Insert(groups, 1, asked)
	}
	groups = slices.DeleteFunc(groups, func(g findGroup) bool { return len(g.Items) == 0 })
	readings, err := h.readings(ctx, leaderQuestion{Q: in.Body.Q}, nil)
	return FindAnswer{groups, readings}, err
}

// replacedCode returns a note about the old code by which a procedure was found, if any.
func replacedCode(old string) string {
	if old == "" {
		return ""
	}
	return "thay cho mã " + old
}

// receives returns the collection that holds applications for procedures.
func (h Handlers) receives() string {
	for _, c := range h.Pack().Collections {
		if c.Clock != nil && c.Clock.Procedure != "" {
			return c.ID
		}
	}
	return ""
}

func (h Handlers) foundRecord(c *schema.Collection, v *engine.View) findItem {
	t := h.TaskWords(c, v)
	item := findItem{Collection: c.ID, ID: t.ID, Title: t.Who, Detail: workspace.Joined(t.About, t.Code), Due: t.Due}
	item.Task = &t
	if item.Title == "" {
		item.Title, item.Detail = t.About, t.Code
	}
	return item
}

// PersonOfAnswer is the person whom a record is about, with all their records.
type PersonOfAnswer struct {
	Name    string                        `json:"name"`
	Number  string                        `json:"number"`
	Phone   string                        `json:"phone"`
	Address string                        `json:"address"`
	Email   string                        `json:"email"`
	Born    string                        `json:"born" doc:"As 1996-12-23, or the year alone; empty: unknown."`
	Tasks   jsontype.List[workspace.Task] `json:"tasks" doc:"Everything that they have here, newest first."`

	Commune string `json:"commune,omitempty" doc:"At a province: the name of the commune whose record it is."`
}

func (h Handlers) personOf(ctx context.Context, _ route.Caller, in *workspace.RecordInput) (PersonOfAnswer, error) {
	_, v, err := h.View(ctx, in.C, in.ID)
	if err != nil {
		return PersonOfAnswer{}, err
	}
	p, views, err := h.Desk().PersonOf(ctx, v)
	if err != nil {
		return PersonOfAnswer{}, err
	}
	out := PersonOfAnswer{
		Name: p.Name, Number: p.Number, Phone: p.Phone, Address: p.Address, Email: p.Email, Born: p.Born,
	}
	if h.Communes != nil {
		out.Commune = h.CommuneOf(v)
	}
	for _, v := range views {
		t, err := h.TaskOf(ctx, v)
		if err != nil {
			return PersonOfAnswer{}, err
		}
		out.Tasks = append(out.Tasks, t)
	}
	return out, nil
}
