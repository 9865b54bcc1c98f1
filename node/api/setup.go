package api

import (
	"context"
	"crypto/subtle"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/places"
)

// setupHeader carries the secret of the setup link, which the program prints while there is no office. Knowing it
// proves that the user is at the machine.
const setupHeader = "X-Vungxa-Setup"

// Setup founds an office where there is none yet. With it a Config needs only UI, Now,
// Log and Hosts, and only the page and the routes for founding are served.
type Setup struct {
	Secret string
	// Found creates the office, and returns its first officer's handle.
	Found func(context.Context, Founding) (officer string, err error)
	// Newcomer joins an existing office instead.
	Newcomer Newcomer
	// ShowCode returns the code by which an office can add this machine. address is nil unless it has changed.
	ShowCode func(address *string) (Entering, error)
	// FoundProvince creates a province's server, and returns its first administrator's handle.
	FoundProvince func(context.Context, ProvinceFounding) (officer string, err error)
	// SafeDocument returns what the keeper of that server prints beforehand. It may be nil.
	SafeDocument func(province string) (payload.SafeDocument, error)
}

type setupAnswer struct {
	Machine  string    `json:"machine,omitempty" doc:"Whose page this is: it may be seen from another machine."`
	Office   string    `json:"office,omitempty"`
	Needed   bool      `json:"needed" doc:"There is no office here yet: found one."`
	Arriving *Arriving `json:"arriving,omitempty" doc:"The machine has joined an office, and its records are coming."`

	NamesHidden bool   `json:"names_hidden,omitempty" doc:"The officers aren't listed, so each types her name to sign in."`
	Revoked     *label `json:"revoked,omitempty" doc:"Why nobody can sign in: the province has revoked this machine."`
	RevokedMain bool   `json:"revoked_main,omitempty" doc:"The revoked machine was its office's main machine."`
	Locked      bool   `json:"locked,omitempty" doc:"The machine is protected, and waits for /unlock."`
	Proxied     bool   `json:"proxied,omitempty" doc:"The request came through a proxy, so /recovery is refused."`
	Demo        bool   `json:"demo,omitempty" doc:"The node is a demo's, so its page follows the browser's language."`
}

type setupCommune struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	Province string `json:"province"`
}

type communesInput struct {
	Q string `query:"q" maxLength:"200" doc:"Of the name, the province or the code; without accents too."`
}

type foundedAnswer struct {
	Officer string `json:"officer" doc:"The handle by which the first officer signs in, with the password, as soon as needed is false."`
}

type firstPassword struct {
	Name     string `json:"name" maxLength:"256" doc:"The first officer's."`
	Password string `json:"password" maxLength:"256"`
}

type firstPasswordInput struct{ Body firstPassword }

type passwordVerdict struct {
	Guessable bool `json:"guessable" doc:"A protected machine refuses it."`
}

// communesShown is the maximum number of communes that setup suggests.
const communesShown = 20

func (s *server) registerSetup() {
	add := s.group(route.TagJoining, route.Everywhere)
	add(route.New(route.Open(http.MethodGet, "/setup", "setup", "Whether an office is still to be founded here."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (setupAnswer, error) {
			out := setupAnswer{Needed: s.Setup != nil, NamesHidden: s.hidesNames() || isProxied(ctx)}
			out.Proxied, out.Demo = isProxied(ctx), s.Lines != nil
			if s.Setup == nil {
				i := s.Node.Info()
				out.Machine = i.Name
				if i.Commune != nil {
					out.Office = i.Commune.Name
				}
			}
			if err := s.whyRevoked(); err != nil {
				why := node.Reason(err)
				out.Revoked, out.RevokedMain = &label{VI: sentence(why.VI), EN: sentence(why.EN)}, s.Node.Info().Main
			}
			if s.Arriving != nil {
				out.Arriving = s.Arriving()
			}
			return out, nil
		}))
	add(route.New(s.atSetup(http.MethodGet, "/setup/communes", "setup-communes",
		"Communes of the national list, the best first."),
		func(_ context.Context, _ route.Caller, in *communesInput) (list[setupCommune], error) {
			out := list[setupCommune]{}
			for _, c := range places.Search(in.Q, communesShown) {
				out = append(out, setupCommune{c.Code, c.Name, c.Province.Name})
			}
			return out, nil
		}))
	check := s.atSetup(http.MethodPost, "/setup/password-check", "setup-password-check",
		"Whether the first officer's password is too easy to guess. Nothing is stored.")
	check.MaxBodyBytes = maxSignIn
	add(route.New(check, func(_ context.Context, _ route.Caller, in *firstPasswordInput) (passwordVerdict, error) {
		return passwordVerdict{auth.RefuseCommon(in.Body.Password, in.Body.Name) != nil}, nil
	}))
	s.registerSetupProvince()
	op := s.atSetup(http.MethodPost, "/setup", "found", "Found an office on this machine.")
	op.MaxBodyBytes = maxSignIn
	add(route.New(op, func(ctx context.Context, _ route.Caller, in *struct{ Body Founding }) (foundedAnswer, error) {
		officer, err := s.Setup.Found(ctx, in.Body)
		return foundedAnswer{officer}, err
	}))
	s.registerNewcomer()
}

// atSetup describes an operation that needs the setup link, and works only while there is no office.
func (s *server) atSetup(method, path, id, summary string) route.Operation {
	op := route.Open(method, path, id, summary)
	op.MaxBodyBytes, op.Guard.Scheme = maxBody, route.SetupScheme
	op.Guard.Check = func(ctx huma.Context, next func(huma.Context)) {
		r, w := humago.Unwrap(ctx)
		switch {
		case s.Setup == nil:
			writeProblem(w, r, node.Errorf(node.Conflict, "Văn phòng trên máy này đã được lập. Hãy đăng nhập.",
				"the office on this machine is founded already; sign in"))
		case subtle.ConstantTimeCompare([]byte(r.Header.Get(setupHeader)), []byte(s.Setup.Secret)) != 1:
			writeProblem(w, r, node.Errorf(node.Unauthenticated, "Hãy mở trang bằng liên kết mà chương trình vừa in ra trên máy này.",
				"open the page by the link that the program has just printed on this machine"))
		default:
			next(ctx)
		}
	}
	return op
}
