package payload

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/base/jsontype"
)

// JoiningState is an office's progress in joining its province.
type JoiningState struct {
	Province string                   `json:"province" doc:"The province that the office has joined; empty: none."`
	Can      bool                     `json:"can" doc:"This machine has the office's key, so it can ask."`
	SinceMS  *int64                   `json:"since_ms" doc:"Since when a code waits here; null: none does."`
	Why      jsontype.Optional[Label] `json:"why" doc:"What it waits for. Without a code, at a province: that its way to the centre is another member's, or lost."`
	Offer    string                   `json:"offer" doc:"The province that has answered, as its key names it, and that somebody has to agree to; else empty."`
	OnStick  string                   `json:"on_stick" doc:"The USB drive on which the request was just written; else empty."`
	Clock    jsontype.Optional[Label] `json:"clock" doc:"That this machine's clock is far from the province's."`
}

// Raised is the state in the words of a province that joins the centre.
//
// Deprecated: The state that a province returns has these words already.
func (j JoiningState) Raised() JoiningState {
	for _, said := range []*jsontype.Optional[Label]{&j.Why, &j.Clock} {
		if l, ok := said.Get(); ok {
			*said = Trouble(&node.Error{Message: node.Text{VI: centre.Raise(l.VI), EN: centre.Raise(l.EN)}})
		}
	}
	return j
}
