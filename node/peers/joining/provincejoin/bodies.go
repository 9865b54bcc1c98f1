package provincejoin

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// Certifying is the result of certifying the waiting offices.
type Certifying struct {
	Certified int                           `json:"certified" doc:"Offices that had waited."`
	Answers   int                           `json:"answers" doc:"Answers that were written on USB drives, for the way back."`
	Problems  jsontype.List[jsontype.Label] `json:"problems" doc:"What USB drives brought and can't be taken."`
	Admitted  []Admitted                    `json:"admitted,omitempty" doc:"The offices that were certified."`
}

// Admitted is an office that was certified.
type Admitted struct {
	Code    string `json:"code"`
	Name    string `json:"name"`
	Machine string `json:"machine" doc:"The name of the machine that asked."`
	Again   bool   `json:"again,omitempty" doc:"The commune had joined before."`
}

// Told adds a message to the result's problems.
func (c *Certifying) Told(t node.Text) { c.Problems = append(c.Problems, jsontype.Label(t)) }

// JoiningState is an office's progress in joining its province.
type JoiningState struct {
	Province string                            `json:"province" doc:"The province that the office has joined; empty: none."`
	Can      bool                              `json:"can" doc:"This machine has the office's key, so it can ask."`
	SinceMS  *int64                            `json:"since_ms" doc:"Since when a code waits here; null: none does."`
	Why      jsontype.Optional[jsontype.Label] `json:"why" doc:"What it waits for. Without a code, at a province: that its way to the centre is another member's, or lost."`
	Offer    string                            `json:"offer" doc:"The province that has answered, as its key names it, and that somebody has to agree to; else empty."`
	OnStick  string                            `json:"on_stick" doc:"The USB drive on which the request was just written; else empty."`
	Clock    jsontype.Optional[jsontype.Label] `json:"clock" doc:"That this machine's clock is far from the province's."`
}
