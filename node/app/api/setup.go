package api

import (
	"context"
	"crypto/subtle"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
)

// setupHeader carries the secret of the setup link, which the program prints while there is no office. Knowing it
// proves that the user is at the machine.
const setupHeader = "X-Vungxa-Setup"

type setupAnswer struct {
	Machine  string               `json:"machine,omitempty" doc:"Whose page this is: it may be seen from another machine."`
	Office   string               `json:"office,omitempty"`
	Needed   bool                 `json:"needed" doc:"There is no office here yet: found one."`
	Arriving *officejoin.Arriving `json:"arriving,omitempty" doc:"The machine has joined an office, and its records are coming."`

	NamesHidden bool   `json:"names_hidden,omitempty" doc:"The officers aren't listed, so each types her name to sign in."`
	Revoked     *label `json:"revoked,omitempty" doc:"Why nobody can sign in: the province has revoked this machine."`
	RevokedMain bool   `json:"revoked_main,omitempty" doc:"The revoked machine was its office's main machine."`
	Locked      bool   `json:"locked,omitempty" doc:"The machine is protected, and waits for /unlock."`
	Proxied     bool   `json:"proxied,omitempty" doc:"The request came through a proxy, so /recovery is refused."`
	Demo        bool   `json:"demo,omitempty" doc:"The node is a demo's, so its page follows the browser's language."`
	Practice    bool   `json:"practice,omitempty" doc:"The node is for practice or a demo's, which every page says."`
}

func (s *server) registerSetup() {
	add := s.group(route.TagJoining, route.Everywhere)
	add(route.New(route.Open(http.MethodGet, "/setup", "setup", "Whether an office is still to be founded here."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (setupAnswer, error) {
			out := setupAnswer{Needed: s.SetupSecret != "", NamesHidden: s.hidesNames() || route.IsProxied(ctx)}
			out.Proxied, out.Practice = route.IsProxied(ctx), s.Practice
			if s.SetupSecret == "" {
				i := s.Node.Info()
				out.Machine, out.Demo, out.Arriving = i.Name, i.Demo, s.Node.Arriving()
				if i.Commune != nil {
					out.Office = i.Commune.Name
				}
			}
			if err := s.whyRevoked(); err != nil {
				why := node.Reason(err)
				out.Revoked, out.RevokedMain = &label{VI: sentence(why.VI), EN: sentence(why.EN)}, s.Node.Info().Main
			}
			return out, nil
		}))
}

// requireSetupLink admits only requests with the secret of the setup link, and only while there is no office. With
// afterwards, it admits everybody once there is one.
func (s *server) requireSetupLink(afterwards bool) middleware {
	return func(ctx huma.Context, next func(huma.Context)) {
		r, w := humago.Unwrap(ctx)
		switch {
		case s.SetupSecret == "" && afterwards:
			next(ctx)
		case s.SetupSecret == "":
			writeProblem(w, r, node.Errorf(node.Conflict, "Văn phòng trên máy này đã được lập. Hãy đăng nhập.",
				"the office on this machine is founded already; sign in"))
		case subtle.ConstantTimeCompare([]byte(r.Header.Get(setupHeader)), []byte(s.SetupSecret)) != 1:
			writeProblem(w, r, node.Errorf(node.Unauthenticated,
				"Hãy mở trang bằng liên kết mà chương trình vừa in ra trên máy này.",
				"open the page by the link that the program has just printed on this machine"))
		default:
			next(ctx)
		}
	}
}
