package setup

import (
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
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
	Sticks() []usbdrive.StickPlace
	// EnterByStick writes a request to a USB drive, or reads the office's answer from it.
	EnterByStick(context.Context, EnterByStick) (Entering, error)
}

type showCodeInput struct {
	Body struct {
		Address *string `json:"address,omitempty" maxLength:"255" doc:"Of the main machine, or empty to search for it."`
	}
}

// openAfterwards lifts a setup route's guard once the node has opened, so that a waiting page can be told that.
func openAfterwards(op route.Operation) route.Operation {
	op.Guard.OpenAfterSetup = true
	return op
}

func newcomerRoutes(f *FirstStart) []route.Route {
	answer := func(err error) (Entering, error) {
		if err != nil {
			return Entering{}, err
		}
		return f.Newcomer.Entering(), nil
	}
	op := route.Setup(http.MethodGet, "/setup/join", "entering",
		"How the joining is doing. Once the node has opened, everybody is told that it has.")
	return route.Group(route.TagJoining, route.Everywhere,
		route.New(route.Setup(http.MethodPost, "/setup/join", "enter-office",
			"Have this machine join an office that is there, by a code that the office's machine shows."),
			func(_ context.Context, _ route.Caller, in *struct{ Body EnterOrder }) (Entering, error) {
				return answer(f.Newcomer.Enter(in.Body))
			}),
		route.New(openAfterwards(route.Setup(http.MethodPost, "/setup/join/code", "show-code",
			"The code to type on an office's main machine. "+
				"From the first request on, this machine looks for that one.")),
			func(_ context.Context, _ route.Caller, in *showCodeInput) (Entering, error) {
				if f == nil {
					return Entering{State: "joined"}, nil
				}
				return f.ShowCode(in.Body.Address)
			}),
		route.New(route.Setup(http.MethodGet, "/setup/sticks", "enter-sticks", "USB drives that are plugged in."),
			func(context.Context, route.Caller, *struct{}) (jsontype.List[usbdrive.StickPlace], error) {
				return f.Newcomer.Sticks(), nil
			}),
		route.New(route.Setup(http.MethodPost, "/setup/join/stick", "enter-by-stick",
			"Join by a USB drive: write the request on it, or take the office's answer from it."),
			func(
				ctx context.Context, _ route.Caller, in *struct{ Body EnterByStick },
			) (Entering, error) {
				return f.Newcomer.EnterByStick(ctx, in.Body)
			}),
		route.New(openAfterwards(op), func(context.Context, route.Caller, *struct{}) (Entering, error) {
			if f == nil {
				return Entering{State: "joined"}, nil
			}
			return answer(nil)
		}),
		route.New(route.Setup(http.MethodPut, "/setup/join/words", "join-words",
			"Say whether the office's machine shows the same words."),
			func(_ context.Context, _ route.Caller, in *officejoin.SameWordsInput) (Entering, error) {
				return answer(f.Newcomer.SameWords(in.Body.Same))
			}),
	)
}
