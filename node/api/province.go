package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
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

type provinceOutput struct{ Body ProvinceCommunes }

type inviteInput struct{ Body InviteOrder }

type invitedOutput struct{ Body Invited }

type lettersInput struct {
	Body struct {
		Communes []string `json:"communes" maxItems:"256" nullable:"false" doc:"None: all."`
	}
}

type lettersAnswer struct {
	HTML string `json:"html" doc:"A whole document of A4. It asks nobody for anything."`
}

type lettersOutput struct{ Body lettersAnswer }

type certifyInput struct{ Body CertifyOrder }

type certifyOutput struct{ Body Certifying }

func (s *server) registerProvince(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province", "province", "The province's communes: who has joined, who waits, whose invitation is old."),
		func(context.Context, *struct{}) (*provinceOutput, error) {
			return atProvince(s, func(p Province) (*provinceOutput, error) {
				all, err := p.Communes()
				return &provinceOutput{all}, err
			})
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/invitations", "invite", "Invite communes, each by a code of its own. One that nobody has used is replaced."),
		func(ctx context.Context, in *inviteInput) (*invitedOutput, error) {
			return atProvince(s, func(p Province) (*invitedOutput, error) {
				made, err := p.Invite(sessionOf(ctx).Officer.Name, in.Body)
				return &invitedOutput{made}, err
			})
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/letters", "letters", "The letters of invitations that still hold, to print."),
		func(_ context.Context, in *lettersInput) (*lettersOutput, error) {
			return atProvince(s, func(p Province) (*lettersOutput, error) {
				html, err := p.Letters(in.Body.Communes)
				return &lettersOutput{lettersAnswer{html}}, err
			})
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/certify", "certify", "Certify the offices that wait, also those that ask by a stick."),
		func(_ context.Context, in *certifyInput) (*certifyOutput, error) {
			return atProvince(s, func(p Province) (*certifyOutput, error) {
				done, err := p.Certify(in.Body)
				return &certifyOutput{done}, err
			})
		})
}

// atProvince calls f with the Province, or returns node.NotFound if this node is no province's server.
func atProvince[O any](s *server, f func(Province) (*O, error)) (*O, error) {
	if s.Province == nil {
		return nil, node.Errorf(node.NotFound, "Chỉ máy chủ của tỉnh mời được các xã.", "only a province's server invites communes")
	}
	return f(s.Province)
}
