package api

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Province lets a province invite and certify its offices. Only the province's hub implements it.
type Province interface {
	// Communes returns each commune's progress in joining.
	Communes() (ProvinceCommunes, error)
	// Invite creates invitations on behalf of the officer by, and remembers the address that they name.
	Invite(by string, order InviteOrder) (Invited, error)
	// Code returns the code on the letter of a commune whose invitation is still valid.
	Code(commune string) (string, error)
	// Letters returns a printable document with one page for each commune whose invitation is still valid.
	Letters(communes []string) (html string, err error)
	// Certify reads requests from USB drives, certifies all waiting offices, and writes the answers.
	Certify(order CertifyOrder) (Certifying, error)
}

type inviteInput struct{ Body InviteOrder }

type lettersInput struct {
	Body struct {
		Communes []string `json:"communes" maxItems:"256" nullable:"false" doc:"None: all."`
	}
}

type lettersAnswer struct {
	HTML string `json:"html" doc:"A whole document of A4. It asks nobody for anything."`
}

func (s *server) registerProvince() {
	add := s.groupIf(s.Province != nil, route.TagFleet, route.Servers)
	add(route.New(route.Get("/province", schema.Manage, "province",
		"The province's communes: who has joined, who waits, whose invitation is old."),
		func(context.Context, route.Caller, *struct{}) (ProvinceCommunes, error) {
			return s.Province.Communes()
		}))
	add(route.New(route.Post("/province/invitations", schema.Manage, "invite",
		"Invite communes, each by a code of its own. One that nobody has used is replaced."),
		func(_ context.Context, caller route.Caller, in *inviteInput) (Invited, error) {
			return s.Province.Invite(caller.Officer.Name, in.Body)
		},
		route.Audit(acts.Invite, func(_ *inviteInput, out Invited) string { return communes(out.Communes) })))
	add(route.New(route.Post("/province/letters", schema.Manage, "letters",
		"The letters of invitations that still hold, to print."),
		func(_ context.Context, _ route.Caller, in *lettersInput) (lettersAnswer, error) {
			html, err := s.Province.Letters(in.Body.Communes)
			return lettersAnswer{html}, err
		}))
	add(route.New(route.Post("/province/certify", schema.Manage, "certify",
		"Certify the offices that wait, also those that ask by a USB drive."),
		func(_ context.Context, _ route.Caller, in *struct{ Body CertifyOrder }) (Certifying, error) {
			return s.Province.Certify(in.Body)
		},
		route.Audit(acts.Certify, func(_ *struct{ Body CertifyOrder }, out Certifying) string {
			if out.Certified == 0 {
				return ""
			}
			return fmt.Sprint(out.Certified)
		})))
}
