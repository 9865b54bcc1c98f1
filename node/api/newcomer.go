package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/internal/feature/route"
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

type showCodeInput struct {
	Body struct {
		Address *string `json:"address,omitempty" maxLength:"255" doc:"Of the main machine, or empty to search for it."`
	}
}

// untilOpened lifts the guard of a setup operation once the node has opened, so that a waiting page can be told that.
func (s *server) untilOpened(op route.Operation) route.Operation {
	guard := op.Guard.Check
	op.Guard.Check = func(ctx huma.Context, next func(huma.Context)) {
		if s.Setup == nil {
			next(ctx)
			return
		}
		guard(ctx, next)
	}
	return op
}

func (s *server) registerNewcomer() {
	add := s.group(route.TagJoining, route.Everywhere)
	answer := func(err error) (Entering, error) {
		if err != nil {
			return Entering{}, err
		}
		return s.Setup.Newcomer.Entering(), nil
	}
	add(route.New(s.atSetup(http.MethodPost, "/setup/join", "enter-office",
		"Have this machine join an office that is there, by a code that the office's machine shows."),
		func(_ context.Context, _ route.Caller, in *struct{ Body EnterOrder }) (Entering, error) {
			return answer(s.Setup.Newcomer.Enter(in.Body))
		}))
	add(route.New(s.untilOpened(s.atSetup(http.MethodPost, "/setup/join/code", "show-code",
		"The code to type on an office's main machine. From the first request on, this machine looks for that one.")),
		func(_ context.Context, _ route.Caller, in *showCodeInput) (Entering, error) {
			if s.Setup == nil {
				return Entering{State: "joined"}, nil
			}
			return s.Setup.ShowCode(in.Body.Address)
		}))
	add(route.New(s.atSetup(http.MethodGet, "/setup/sticks", "enter-sticks", "USB drives that are plugged in."),
		func(context.Context, route.Caller, *struct{}) (list[StickPlace], error) {
			return s.Setup.Newcomer.Sticks(), nil
		}))
	add(route.New(s.atSetup(http.MethodPost, "/setup/join/stick", "enter-by-stick",
		"Join by a USB drive: write the request on it, or take the office's answer from it."),
		func(ctx context.Context, _ route.Caller, in *struct{ Body EnterByStick }) (Entering, error) {
			return s.Setup.Newcomer.EnterByStick(ctx, in.Body)
		}))
	op := s.atSetup(http.MethodGet, "/setup/join", "entering",
		"How the joining is doing. Once the node has opened, everybody is told that it has.")
	add(route.New(s.untilOpened(op), func(context.Context, route.Caller, *struct{}) (Entering, error) {
		if s.Setup == nil {
			return Entering{State: "joined"}, nil
		}
		return answer(nil)
	}))
	add(route.New(s.atSetup(http.MethodPut, "/setup/join/words", "join-words",
		"Say whether the office's machine shows the same words."),
		func(_ context.Context, _ route.Caller, in *sameWordsInput) (Entering, error) {
			return answer(s.Setup.Newcomer.SameWords(in.Body.Same))
		}))
}
