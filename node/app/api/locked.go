package api

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

// Locked describes a protected node that waits for a password. With it a Config needs only UI, Now, Log and Hosts, and
// only the page and the public Routes are served.
type Locked struct {
	Machine, Office string
}

var errLocked = node.Errorf(node.Unauthenticated,
	"Máy đang khóa. Hãy mở trang của nó và gõ mật khẩu.", "the machine is locked; open its page and type a password")

func (s *server) registerLocked() {
	add := s.group(route.TagJoining, route.Everywhere)
	add(route.New(route.Open(http.MethodGet, "/setup", "setup", "Says that the node is locked."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (setupAnswer, error) {
			return setupAnswer{
				Machine: s.Locked.Machine, Office: s.Locked.Office, Locked: true, Proxied: route.IsProxied(ctx),
				Practice: s.Practice,
			}, nil
		}))
	s.add(s.Routes...)
}

// refuseLocked refuses an API request while the node is locked, so that a page left open asks for the password.
func refuseLocked(w http.ResponseWriter, r *http.Request) { writeProblem(w, r, errLocked) }
