package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
)

// Newcomer joins this machine to an existing office.
type Newcomer interface {
	// Enter starts joining.
	Enter(EnterOrder) error
	// Entering returns the progress of joining.
	Entering() Entering
	// SameWords records whether the user sees the same confirmation words on the office's machine.
	SameWords(same bool) error
	// Sticks lists the USB drives that are plugged in.
	Sticks() []StickPlace
	// EnterByStick writes a request to a USB drive, or reads the office's answer from it.
	EnterByStick(context.Context, EnterByStick) (Entering, error)
}

type enterByStickInput struct{ Body EnterByStick }

type enterSticksOutput struct{ Body list[StickPlace] }

type enterInput struct{ Body EnterOrder }

type enteringOutput struct{ Body Entering }

func (s *server) registerNewcomer(api huma.API) {
	answer := func(err error) (*enteringOutput, error) {
		if err != nil {
			return nil, err
		}
		return &enteringOutput{s.Setup.Newcomer.Entering()}, nil
	}
	add(s, api, s.atSetup(http.MethodPost, "/setup/join", "enter-office", "Have this machine join an office that is there, by a code that the office's machine shows."),
		func(_ context.Context, in *enterInput) (*enteringOutput, error) {
			return answer(s.Setup.Newcomer.Enter(in.Body))
		})
	add(s, api, s.atSetup(http.MethodGet, "/setup/sticks", "enter-sticks", "Sticks that are plugged in."),
		func(context.Context, *struct{}) (*enterSticksOutput, error) {
			return &enterSticksOutput{s.Setup.Newcomer.Sticks()}, nil
		})
	add(s, api, s.atSetup(http.MethodPost, "/setup/join/stick", "enter-by-stick", "Join by a stick: write the request on it, or take the office's answer from it."),
		func(ctx context.Context, in *enterByStickInput) (*enteringOutput, error) {
			state, err := s.Setup.Newcomer.EnterByStick(ctx, in.Body)
			return &enteringOutput{state}, err
		})
	op := s.atSetup(http.MethodGet, "/setup/join", "entering", "How the joining is doing. Once the node has opened, everybody is told that it has.")
	guard := op.Middlewares[0]
	op.Middlewares = huma.Middlewares{func(ctx huma.Context, next func(huma.Context)) {
		if s.Setup == nil {
			next(ctx)
			return
		}
		guard(ctx, next)
	}}
	add(s, api, op, func(context.Context, *struct{}) (*enteringOutput, error) {
		if s.Setup == nil {
			return &enteringOutput{Entering{State: "joined"}}, nil
		}
		return answer(nil)
	})
	add(s, api, s.atSetup(http.MethodPut, "/setup/join/words", "join-words", "Say whether the office's machine shows the same words."),
		func(_ context.Context, in *sameWordsInput) (*enteringOutput, error) {
			return answer(s.Setup.Newcomer.SameWords(in.Body.Same))
		})
}
