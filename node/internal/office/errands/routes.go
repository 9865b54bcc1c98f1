package errands

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/asks"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/node/rules"
	"github.com/vungxa/vungxa/node/schema"
)

// Handlers has what the routes of requests, rules and the roadmap need. A server has Communes, Asking and Roadmap, an
// office has Asked and OnRoad, and both have the rest.
type Handlers struct {
	Pack     func() *schema.Pack
	Now      func() time.Time
	Rules    *rules.Book
	Communes downlink.Communes
	Asking   *asks.Province
	Roadmap  *roadmap.Province
	Asked    *asks.Office
	OnRoad   *roadmap.Office
}

// YearCalendar is a year's days off as the government has announced them.
type YearCalendar struct {
	Days  []rules.YearDay `json:"days" maxItems:"60" nullable:"false"`
	Basis string          `json:"basis" maxLength:"300" doc:"The number, date and issuer of the announcement."`
}

type confirmYearInput struct {
	Year int `path:"year" minimum:"1900" maximum:"9999"`
	Body YearCalendar
}

// Routes returns a province's routes. book may be nil if they are only described.
func Routes(book *rules.Book) []route.Route {
	return route.Group(route.TagRules, route.Servers,
		route.New(route.Put("/province/calendar/{year}", schema.Manage, "confirm-year",
			"Confirm a year's days off for all communes, in place of the proposed ones."),
			func(ctx context.Context, caller route.Caller, in *confirmYearInput) (YearCalendar, error) {
				return in.Body, book.ConfirmYear(ctx, caller.Officer.Name, in.Year, in.Body.Days, in.Body.Basis)
			}),
	)
}
