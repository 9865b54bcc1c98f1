package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// Inviting adds another machine to the office.
type Inviting interface {
	// Invite creates an invitation code, or returns the state of the current invitation.
	Invite(ctx context.Context, officer string) (Invitation, error)
	// Invited returns the state of the current invitation.
	Invited() Invitation
	// AgreeWords records whether the user sees the same confirmation words on the new machine.
	AgreeWords(same bool) error
	// InviteByStick admits a machine whose request is on a USB drive, and writes the answer and the records there.
	InviteByStick(ctx context.Context, officer string, o StickInvite) (Invitation, error)
	// Uninvite ends the invitation.
	Uninvite()
}

// Invitation is the state of an invitation for a new machine to join the office.
type Invitation struct {
	State     string          `json:"state" enum:"none,opening,waiting,words,joined,failed" doc:"opening: this machine is opening its port for others; ask again. words: compare them with those on the new machine."`
	Code      string          `json:"code" doc:"To be typed on the new machine."`
	Addresses list[string]    `json:"addresses" doc:"Of this machine, the likeliest first, where the new one doesn't find it by itself."`
	UntilMS   int64           `json:"until_ms" doc:"Until when the code is good."`
	Machine   string          `json:"machine" doc:"What people call the new machine, once it has called."`
	Words     list[string]    `json:"words"`
	Agreed    bool            `json:"agreed" doc:"The person here has said that the words are the same."`
	Device    string          `json:"device" doc:"The new machine, once it has joined."`
	Problem   optional[label] `json:"problem" doc:"Why it failed, or why the last try did; and what to do."`
}

// StickInvite is a request to admit a new machine by USB drive.
type StickInvite struct {
	Code string `json:"code" maxLength:"64" doc:"As the new machine shows it."`
	Path string `json:"path,omitempty" maxLength:"4096" doc:"Of the stick; left out: all that are plugged in are looked at."`
}

type stickInviteInput struct{ Body StickInvite }

type invitationOutput struct{ Body Invitation }

type sameWordsInput struct {
	Body struct {
		Same bool `json:"same" doc:"The four words are the same on both machines."`
	}
}

func (s *server) registerMachines(api huma.API) {
	s.registerFirewall(api)
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/office/invitation", "invite-machine",
		"Invite another machine into the office, or see how that is doing. The first time the machine opens its port for others: ask again while the state is opening."),
		func(ctx context.Context, _ *struct{}) (*invitationOutput, error) {
			i, err := s.Inviting.Invite(ctx, sessionOf(ctx).Officer.Name)
			return &invitationOutput{i}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/office/invitation", "invitation", "How the invited machine is doing."),
		func(context.Context, *struct{}) (*invitationOutput, error) {
			return &invitationOutput{s.Inviting.Invited()}, nil
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPut, "/office/invitation/words", "agree-words", "Say whether the new machine shows the same words."),
		func(_ context.Context, in *sameWordsInput) (*invitationOutput, error) {
			err := s.Inviting.AgreeWords(in.Body.Same)
			return &invitationOutput{s.Inviting.Invited()}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/office/invitation/stick", "invite-by-stick",
		"Take a machine in whose request is on a stick, and write the answer and the records there. While the state is opening, ask again."),
		func(ctx context.Context, in *stickInviteInput) (*invitationOutput, error) {
			i, err := s.Inviting.InviteByStick(ctx, sessionOf(ctx).Officer.Name, in.Body)
			return &invitationOutput{i}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodDelete, "/office/invitation", "uninvite-machine", "End the invitation. A machine that has joined stays."),
		func(context.Context, *struct{}) (*struct{}, error) {
			s.Inviting.Uninvite()
			return nil, nil
		})
}
