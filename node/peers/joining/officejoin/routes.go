package officejoin

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns the routes by which an office invites another machine.
func (v *Inviter) Routes() []route.Route {
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Post("/office/invitation/code", schema.Manage, "add-machine",
			"Add the machine that shows a code, as soon as it calls. While the state is opening, ask again."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body NewMachine }) (Invitation, error) {
				return v.Add(ctx, caller.Officer.Name, in.Body)
			}),
		route.New(route.Post("/office/invitation", schema.Manage, "invite-machine",
			"Invite another machine into the office, or see how that is doing. "+
				"The first time the machine opens its port for others: ask again while the state is opening."),
			func(ctx context.Context, caller route.Caller, _ *struct{}) (Invitation, error) {
				return v.Invite(ctx, caller.Officer.Name)
			}),
		route.New(route.Get("/office/invitation", schema.Manage, "invitation", "How the invited machine is doing."),
			func(context.Context, route.Caller, *struct{}) (Invitation, error) {
				return v.Invited(), nil
			}),
		route.New(route.Put("/office/invitation/words", schema.Manage, "agree-words",
			"Say whether the new machine shows the same words."),
			func(_ context.Context, _ route.Caller, in *SameWordsInput) (Invitation, error) {
				err := v.AgreeWords(in.Body.Same)
				return v.Invited(), err
			}),
		route.New(route.Post("/office/invitation/stick", schema.Manage, "invite-by-stick",
			"Add a machine whose request is on a USB drive, and write the answer and the records there. "+
				"While the state is opening, ask again."),
			func(
				ctx context.Context, caller route.Caller, in *struct{ Body StickInvite },
			) (Invitation, error) {
				return v.InviteByStick(ctx, caller.Officer.Name, in.Body)
			}),
		route.Raw(route.Delete("/office/invitation", schema.Manage, "uninvite-machine",
			"End the invitation. A machine that has joined stays."),
			func(context.Context, route.Caller, *struct{}) (*struct{}, error) {
				v.Uninvite()
				return nil, nil
			}),
	)
}

// SameWordsInput is what the person at either machine says about the confirmation words.
type SameWordsInput struct {
	Body struct {
		Same bool `json:"same" doc:"The four words are the same on both machines."`
	}
}
