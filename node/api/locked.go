package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
)

// Locked describes a protected node that waits for a password. With it a Config needs only UI, Now, Log and Hosts, and
// only the page and the public Routes are served.
type Locked struct {
	Machine, Office string
}

var errLocked = node.Errorf(node.Unauthenticated,
	"Máy đang khóa. Hãy mở trang của nó và gõ mật khẩu.", "the machine is locked; open its page and type a password")

func (s *server) registerLocked(api huma.API) {
	add(s, api, open(http.MethodGet, "/setup", "setup", "Says that the node is locked."),
		func(ctx context.Context, _ *struct{}) (*setupOutput, error) {
			return &setupOutput{setupAnswer{
				Machine: s.Locked.Machine, Office: s.Locked.Office, Locked: true, Proxied: isProxied(ctx),
			}}, nil
		})
	s.registerParts(api)
}

// refuseLocked answers everything else, so that a page which was open before a restart asks for a password.
func refuseLocked(w http.ResponseWriter, r *http.Request) { writeProblem(w, r, errLocked) }
