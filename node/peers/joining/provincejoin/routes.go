package provincejoin

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Joining lets an office join its province.
type Joining interface {
	// Joining returns the office's progress in joining.
	Joining() (JoiningState, error)
	// Join contacts the province with the code from its invitation letter. If the province is unreachable or has yet to
	// certify the office, the node keeps trying in the background.
	Join(ctx context.Context, code string) (JoiningState, error)
	// JoinByStick reads the province's answer from a USB drive, or writes the request to it.
	JoinByStick(ctx context.Context, path string) (JoiningState, error)
	// EnterProvince joins the province that has answered. name is the province's name as a person confirmed it.
	EnterProvince(name string) (JoiningState, error)
	// StopJoining forgets the code.
	StopJoining() error
}

type joinInput struct {
	Body struct {
		Code string `json:"code" minLength:"1" maxLength:"400" doc:"As on the letter: the address, a slash, the letters."`
	}
}

type joinStickInput struct {
	Body struct {
		Path string `json:"path" minLength:"1" maxLength:"4096"`
	}
}

type enterProvinceInput struct {
	Body struct {
		Province string `json:"province" minLength:"1" maxLength:"400" doc:"The name in offer."`
	}
}

// Handlers has what the routes of joining need.
type Handlers struct {
	Joiner Joining
}

// Routes returns the routes by which an office joins its province, or a province the centre.
func (h Handlers) Routes() []route.Route {
	op := route.Post("/office/province", schema.Manage, "join-province", "Join the province by the code on its letter.")
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Get("/office/province", schema.Manage, "joining",
			"The province that the office has joined, or how far that has come."),
			func(context.Context, route.Caller, *struct{}) (JoiningState, error) {
				return h.Joiner.Joining()
			}),
		route.New(op, func(ctx context.Context, _ route.Caller, in *joinInput) (JoiningState, error) {
			return h.Joiner.Join(ctx, in.Body.Code)
		}, route.Audit(audit.Join, func(_ *joinInput, out JoiningState) string { return out.Province })),
		route.New(route.Post("/office/province/stick", schema.Manage, "join-by-stick",
			"Take the province's answer from a USB drive, or write the request on it."),
			func(ctx context.Context, _ route.Caller, in *joinStickInput) (JoiningState, error) {
				return h.Joiner.JoinByStick(ctx, in.Body.Path)
			}, route.Audit(audit.Join, func(_ *joinStickInput, out JoiningState) string {
				return out.Province
			})),
		route.New(route.Put("/office/province", schema.Manage, "enter-province",
			"Agree to the province that has answered: the office's records go to it from then on."),
			func(_ context.Context, _ route.Caller, in *enterProvinceInput) (JoiningState, error) {
				return h.Joiner.EnterProvince(in.Body.Province)
			}, route.Audit(audit.Join, func(_ *enterProvinceInput, out JoiningState) string {
				return out.Province
			})),
		route.New(route.Delete("/office/province", schema.Manage, "stop-joining", "Forget the code that waits here."),
			func(context.Context, route.Caller, *struct{}) (JoiningState, error) {
				if err := h.Joiner.StopJoining(); err != nil {
					return JoiningState{}, err
				}
				return h.Joiner.Joining()
			}),
	)
}
