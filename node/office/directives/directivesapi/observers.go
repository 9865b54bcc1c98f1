package directivesapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/records/schema"
)

// observerRoutes show an office's directives to those who may see figures and no records, such as the Party secretary.
// A directive to chosen officers has figures by officer, and so is left out.
func (h Handlers) observerRoutes() []route.Route {
	return route.Group(route.TagReports, route.Office,
		route.New(route.Get("/overview/directives", schema.Figures, "overview-directives",
			"The newest directives, without those to chosen officers."), withBook(h, listForObserver)),
		route.New(route.Get("/overview/directives/{id}", schema.Figures, "overview-directive",
			"One of those directives."), withBook(h, getForObserver)),
	)
}

func isToOfficers(d directives.Directive) bool { return d.By == "officer" }

func listForObserver(ctx context.Context, book *directives.Book, in *directivesInput) (directiveList, error) {
	for limit := in.Limit; ; limit *= 2 {
		all, err := book.List(ctx, limit)
		exhausted := len(all) < limit
		if all = slices.DeleteFunc(all, isToOfficers); err != nil || exhausted || len(all) >= in.Limit {
			return directiveList{Directives: all[:min(len(all), in.Limit)]}, err
		}
	}
}

func getForObserver(ctx context.Context, book *directives.Book, in *directiveInput) (directives.Directive, error) {
	d, err := book.Get(ctx, in.ID)
	if isToOfficers(d) {
		return directives.Directive{}, route.ErrNoRight
	}
	return d, err
}
