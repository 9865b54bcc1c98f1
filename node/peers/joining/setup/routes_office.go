package setup

import (
	"context"
	"net/http"
	"slices"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
)

// FirstStart founds a node where there is none yet.
type FirstStart struct {
	// Found creates the office, and returns its first officer's handle.
	Found func(context.Context, Founding) (officer string, err error)
	// Newcomer joins an existing office instead.
	Newcomer Newcomer
	// ShowCode returns the code by which an office can add this machine. address is nil unless it has changed.
	ShowCode func(address *string) (Entering, error)
	// FoundProvince creates a province's server, and returns its first administrator's handle.
	FoundProvince func(context.Context, ProvinceFounding) (officer string, err error)
	// SafeDocument returns what the keeper of that server prints beforehand. It may be nil.
	SafeDocument func(province string) (SafeDocument, error)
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
	Place    string `json:"place,omitempty" maxLength:"16" doc:"The code of the commune or the province."`
}

type firstPasswordInput struct{ Body firstPassword }

type passwordVerdict struct {
	Guessable bool `json:"guessable" doc:"Founding refuses it."`
}

// communesShown is the maximum number of communes that setup suggests.
const communesShown = 20

// Routes returns the routes that found a node or join one. f is nil once there is an office, and their
// guard then refuses them.
func (f *FirstStart) Routes() []route.Route {
	return slices.Concat(officeRoutes(f), provinceRoutes(f), newcomerRoutes(f))
}

func officeRoutes(f *FirstStart) []route.Route {
	check := route.Setup(http.MethodPost, "/setup/password-check", "setup-password-check",
		"Whether the first officer's password is too easy to guess. Nothing is stored.")
	check.MaxBodyBytes = route.MaxPublicBytes
	op := route.Setup(http.MethodPost, "/setup", "found", "Found an office on this machine.")
	op.MaxBodyBytes = route.MaxPublicBytes
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Setup(http.MethodGet, "/setup/communes", "setup-communes",
			"Communes of the national list, the best first."),
			func(_ context.Context, _ route.Caller, in *communesInput) (jsontype.List[setupCommune], error) {
				out := jsontype.List[setupCommune]{}
				for _, c := range places.Search(in.Q, communesShown) {
					out = append(out, setupCommune{c.Code, c.Name, c.Province.Name})
				}
				return out, nil
			}),
		route.New(check, func(_ context.Context, _ route.Caller, in *firstPasswordInput) (passwordVerdict, error) {
			names := append(auth.PlaceNames(in.Body.Place), in.Body.Name)
			return passwordVerdict{auth.RefuseCommon(in.Body.Password, names...) != nil}, nil
		}),
		route.New(op, func(
			ctx context.Context, _ route.Caller, in *struct{ Body Founding },
		) (foundedAnswer, error) {
			officer, err := f.Found(ctx, in.Body)
			return foundedAnswer{officer}, err
		}),
	)
}
