package api

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/feature/route"
	receptionpart "github.com/vungxa/vungxa/node/internal/office/reception"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/schema"
)

// registerPeople registers the routes that answer with the records of one person.
func (s *server) registerPeople() {
	add := s.group(route.TagReception, route.Everywhere)
	add(route.New(route.Get("/people/one", schema.Read, "person",
		"Everything that a person has here, newest first."), s.person))
	add(route.New(route.Post("/collections/{c}/similar", schema.Write, "similar",
		"Records in which the person of a form that is being filled asks for the same: open ones, and those of the "+
			"last 30 days."),
		s.similar))
	add(route.New(receptionpart.SearchByBody("/people/one", "person-by-body", "/people/one"), s.personByBody))
}

type personInput struct {
	Name    string `query:"name" maxLength:"200"`
	Number  string `query:"number" maxLength:"32"`
	Phone   string `query:"phone" maxLength:"32"`
	Address string `query:"address" maxLength:"300"`
}

func (s *server) person(ctx context.Context, _ route.Caller, in *personInput) (list[recordAnswer], error) {
	views, err := s.desk().Records(ctx, reception.Person{Name: in.Name, Number: in.Number, Phone: in.Phone, Address: in.Address})
	if err == nil && len(views) == 0 { // the name only chooses among the people who have the number
		views, err = s.desk().Records(ctx, reception.Person{Number: in.Number})
	}
	out := list[recordAnswer]{}
	for _, v := range views {
		c, _ := s.Pack().Collection(v.Collection)
		out = append(out, s.recordOf(c, v))
	}
	return out, err
}

type searchedPerson struct {
	Name    string `json:"name,omitempty" maxLength:"200"`
	Number  string `json:"number,omitempty" maxLength:"32"`
	Phone   string `json:"phone,omitempty" maxLength:"32"`
	Address string `json:"address,omitempty" maxLength:"300"`
}

func (s *server) personByBody(
	ctx context.Context, caller route.Caller, in *struct{ Body searchedPerson },
) (list[recordAnswer], error) {
	person := personInput(in.Body)
	return s.person(ctx, caller, &person)
}

type similarAnswer struct {
	Records list[recordAnswer] `json:"records" doc:"Newest first."`
}

func (s *server) similar(ctx context.Context, _ route.Caller, in *createInput) (similarAnswer, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return similarAnswer{}, err
	}
	values := map[string]any{}
	for name, given := range in.Body.Values {
		if f, ok := c.Field(name); ok {
			if value, fault := f.Parse(given); fault == nil { // incomplete input is ignored
				values[name] = value
			}
		}
	}
	views, err := s.desk().Similar(ctx, c, values)
	out := similarAnswer{}
	for _, v := range views {
		out.Records = append(out.Records, s.recordOf(c, v))
	}
	return out, err
}
