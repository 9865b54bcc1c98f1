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
