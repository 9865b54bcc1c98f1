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

// EnterByStick names the USB drive that carries a request to join an office, or the office's answer.
type EnterByStick struct {
	Path    string `json:"path" minLength:"1" maxLength:"4096"`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"Needed to join a protected office, and otherwise not used."`
}

type enterByStickInput struct{ Body EnterByStick }

type enterSticksOutput struct{ Body list[StickPlace] }

// EnterOrder is a request to join this machine to an existing office.
type EnterOrder struct {
	Code    string `json:"code" maxLength:"64" doc:"As the office's machine shows it."`
	Address string `json:"address,omitempty" maxLength:"255" doc:"Of that machine; left out: it is looked for on the local network."`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"Needed to join a protected office, and otherwise not used."`
}

// Entering is this machine's progress in joining an office.
type Entering struct {
	State   string          `json:"state" enum:"none,looking,words,waiting,stick,joined,failed" doc:"words: compare them with those on the office's machine. waiting: for the person there. stick: the request is on a stick; take that to the office's machine, type the code there, and bring it back. joined: the node opens, ask /setup."`
	Office  string          `json:"office" doc:"The commune's name, once the office's machine has answered."`
	Words   list[string]    `json:"words"`
	Code    string          `json:"code" doc:"To be typed on the office's machine, where a stick goes there."`
	Problem optional[label] `json:"problem" doc:"Why it failed, and what to do."`

	NeedsSheet bool `json:"needs_sheet,omitempty" doc:"The office is protected: send the request again with a sheet."`
}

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
