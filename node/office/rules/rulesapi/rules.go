// Package rulesapi has the routes by which a province tries, sends and ends its rules, and its offices read them.
//
// Package node/office/rules defines the rules. An office's machine confirms their arrival among the errands of
// server/requests.
package rulesapi

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Server is what rules add to a province's or the centre's server.
type Server struct{ Book *rules.Book }

// YearCalendar is a year's days off as the government has announced them.
type YearCalendar struct {
	Days  []rules.YearDay `json:"days" maxItems:"60" nullable:"false"`
	Basis string          `json:"basis" maxLength:"300" doc:"The number, date and issuer of the announcement."`
}

type confirmYearInput struct {
	Year int `path:"year" minimum:"1900" maximum:"9999"`
	Body YearCalendar
}

// Routes returns a province's routes.
func (s Server) Routes() []route.Route {
	return route.Group(route.TagRules, route.Servers,
		route.New(route.Put("/province/calendar/{year}", schema.Manage, "confirm-year",
			"Confirm a year's days off for all communes, in place of the proposed ones."),
			func(ctx context.Context, caller route.Caller, in *confirmYearInput) (YearCalendar, error) {
				return in.Body, s.Book.ConfirmYear(ctx, caller.Officer.Name, in.Year, in.Body.Days, in.Body.Basis)
			}),
	)
}
