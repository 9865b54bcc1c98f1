package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/feature/route"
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

func (s *server) registerVisits() {
	add := s.group(route.TagMachine, route.Everywhere)
	add(route.New(route.Post("/visits", route.Anyone, "visit",
		"Open the page of another node, over the existing connections."),
		func(ctx context.Context, _ route.Caller, in *visitInput) (Visited, error) {
			if s.Visit == nil {
				return Visited{}, node.Errorf(node.Unavailable,
					"Trang này đang được xem từ máy khác. Hãy mở trang của máy thứ ba từ chính máy của bạn.",
					"this page is being seen from another machine; open a third one's from your own")
			}
			if route.IsProxied(ctx) { // it would open at this node's machine, where the browser isn't
				return Visited{}, node.Errorf(node.Unavailable,
					"Trang này đang mở qua mạng. "+
						"Trang của máy khác chỉ mở được khi ngồi ở chính máy chạy chương trình.",
					"this page is open over the network; another machine's can be opened only at the machine itself on which the program runs")
			}
			return s.Visit(ctx, in.Body.To)
		}))
}

// Unreachable is the handler that answers for another node's page while the connection to that node is down.
func Unreachable(w http.ResponseWriter, r *http.Request) {
	err := node.Errorf(node.Unavailable, "Đường truyền tới máy kia đang đứt. Trang sẽ tiếp tục khi có lại đường truyền.",
		"the connection to the other machine is down; the page goes on when it is back")
	if strings.HasPrefix(r.URL.Path, "/api/") {
		writeProblem(w, r, err)
		return
	}
	w.Header().Set("Retry-After", "5")
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(http.StatusServiceUnavailable)
	_, _ = w.Write([]byte(problemOf(err, tongueOf(r.Header.Get("Accept-Language"))).Detail + "\n"))
}
