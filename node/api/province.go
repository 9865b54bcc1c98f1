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

// ProvinceCommunes lists a province's communes with their progress in joining, and the settings for admitting them.
type ProvinceCommunes struct {
	Name     string                `json:"name"`
	Address  string                `json:"address" doc:"Where offices call the province: a name or an IP address."`
	Ports    list[string]          `json:"ports" doc:"Those that a firewall has to let in, as tcp/8740."`
	Key      string                `json:"key" enum:"here,away" doc:"Where the province's key lies, sealed: on this machine or one of its sticks, or elsewhere."`
	OpenMS   *int64                `json:"open_ms" doc:"Until when the key is open; null: it is sealed, and who joins waits."`
	Communes list[ProvinceCommune] `json:"communes"`
	Requests int                   `json:"requests" doc:"Files on the sticks that are plugged in, by which offices ask to join."`
}

// ProvinceCommune is one commune's progress in joining the province.
type ProvinceCommune struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	State    string `json:"state" enum:"uninvited,invited,old,waits,joined,invited-anew"`
	UntilMS  *int64 `json:"until_ms" doc:"How long its invitation lasts, or lasted."`
	AskedMS  *int64 `json:"asked_ms" doc:"When its office came with the invitation."`
	JoinedMS *int64 `json:"joined_ms" doc:"When its office joined first."`
	Machine  string `json:"machine" doc:"The name of the machine that came."`
	Others   uint   `json:"others" doc:"How often somebody else came with the same code afterwards: it may have been copied."`
	LastMS   *int64 `json:"last_ms,omitempty" doc:"When its office was last in touch, by any carrier."`
	NoMain   bool   `json:"no_main,omitempty" doc:"Its main machine is revoked, and no other has taken its place."`
}

// InviteOrder is a request to invite communes to join the province.
type InviteOrder struct {
	Communes []string `json:"communes" maxItems:"256" nullable:"false" doc:"Codes; none: all that have neither joined nor an invitation that still holds."`
	Days     int      `json:"days" minimum:"1" maximum:"365"`
	Address  string   `json:"address,omitempty" maxLength:"255" doc:"Where offices call the province; absent: as before."`
}

// Invited lists the communes for which invitations were created.
type Invited struct {
	Communes list[string] `json:"communes"`
}

// CertifyOrder is a request to certify the offices that are waiting to join.
type CertifyOrder struct {
	Passphrase string `json:"passphrase,omitempty" maxLength:"256" doc:"Opens the province's key for an hour; absent: only sticks are read."`
	Stick      string `json:"stick,omitempty" maxLength:"4096" doc:"A directory that brings requests, besides the sticks that are plugged in."`
}

// Certifying is the result of certifying the waiting offices.
type Certifying struct {
	Certified int         `json:"certified" doc:"Offices that had waited."`
	Answers   int         `json:"answers" doc:"Answers that were written on sticks, for the way back."`
	Problems  list[label] `json:"problems" doc:"What sticks brought and can't be taken."`
	Admitted  []Admitted  `json:"admitted,omitempty" doc:"The offices that were certified."`
}

// Admitted is an office that was certified.
type Admitted struct {
	Code    string `json:"code"`
	Name    string `json:"name"`
	Machine string `json:"machine" doc:"The name of the machine that asked."`
	Again   bool   `json:"again,omitempty" doc:"The commune had joined before."`
}

// Told adds a message to the result's problems.
func (c *Certifying) Told(t node.Text) { c.Problems = append(c.Problems, labelOf(t)) }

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
