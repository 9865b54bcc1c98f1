package province

import (
	"context"
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/schema"
)

type inviteInput struct{ Body InviteOrder }

type lettersInput struct {
	Body struct {
		Communes []string `json:"communes" maxItems:"256" nullable:"false" doc:"None: all."`
	}
}

type lettersAnswer struct {
	HTML string `json:"html" doc:"A whole document of A4. It asks nobody for anything."`
}

// InvitationHandlers has what the routes of invitations need.
type InvitationHandlers struct {
	Desk *Desk
}

// Routes returns the routes that invite and certify offices.
func (h InvitationHandlers) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province", schema.Manage, "province",
			"The province's communes: who has joined, who waits, whose invitation is old."),
			func(context.Context, route.Caller, *struct{}) (ProvinceCommunes, error) {
				return h.Desk.Communes()
			}),
		route.New(route.Post("/province/invitations", schema.Manage, "invite",
			"Invite communes, each by a code of its own. One that nobody has used is replaced."),
			func(_ context.Context, caller route.Caller, in *inviteInput) (Invited, error) {
				return h.Desk.Invite(caller.Officer.Name, in.Body)
			}, route.Audit(audit.Invite, func(_ *inviteInput, out Invited) string {
				return communeNames(out.Communes)
			})),
		route.New(route.Post("/province/letters", schema.Manage, "letters",
			"The letters of invitations that still hold, to print."),
			func(_ context.Context, _ route.Caller, in *lettersInput) (lettersAnswer, error) {
				html, err := h.Desk.Letters(in.Body.Communes)
				return lettersAnswer{html}, err
			}),
		route.New(route.Post("/province/certify", schema.Manage, "certify",
			"Certify the offices that wait, also those that ask by a USB drive."),
			func(
				_ context.Context, _ route.Caller, in *struct{ Body CertifyOrder },
			) (provincejoin.Certifying, error) {
				return h.Desk.Certify(in.Body)
			}, route.Audit(audit.Certify, func(_ *struct{ Body CertifyOrder }, out provincejoin.Certifying) string {
				if out.Certified == 0 {
					return ""
				}
				return fmt.Sprint(out.Certified)
			})),
	)
}

// communeNames returns the names of a few communes, or only their number if there are many.
func communeNames(codes []string) string {
	const few = 5
	if len(codes) > few {
		if c, _ := places.Member(codes[0]); c.Province == places.Country {
			return fmt.Sprintf("%d tỉnh", len(codes))
		}
		return fmt.Sprintf("%d xã", len(codes))
	}
	var names []string
	for _, code := range codes {
		if c, known := places.Member(code); known {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, ", ")
}
