package remotepage

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

// Visited is the local address at which another node's page has been opened.
type Visited struct {
	Name string `json:"name" doc:"Of the other node."`
	URL  string `json:"url" doc:"Its page, at this machine alone; officers of the other node sign in there."`
}

type visitInput struct {
	Body struct {
		To string `json:"to" minLength:"1" maxLength:"128" doc:"The other node: its number or name, or the name of its office."`
	}
}

// Routes returns the route that opens another node's page.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Post("/visits", route.Anyone, "visit",
			"Open the page of another node, over the existing connections."), s.serveVisit),
	)
}

func (s *Service) serveVisit(ctx context.Context, _ route.Caller, in *visitInput) (Visited, error) {
	if route.IsVisit(ctx) {
		return Visited{}, node.Errorf(node.Unavailable,
			"Trang này đang được xem từ máy khác. Hãy mở trang của máy thứ ba từ chính máy của bạn.",
			"this page is being seen from another machine; open a third one's from your own")
	}
	if route.IsProxied(ctx) { // It would open at this node's machine, where the browser isn't.
		return Visited{}, node.Errorf(node.Unavailable,
			"Trang này đang mở qua mạng. "+
				"Trang của máy khác chỉ mở được khi ngồi ở chính máy chạy chương trình.",
			"this page is open over the network; another machine's can be opened only at the machine itself on "+
				"which the program runs")
	}
	return s.Visit(ctx, in.Body.To)
}
