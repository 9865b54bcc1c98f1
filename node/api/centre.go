package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/schema"
)

// Upwards is what a province sends to the centre.
type Upwards interface {
	// ForCentre lists what goes by itself, and the records that wait for somebody to agree.
	ForCentre() (centre.List, error)
	// SendToCentre sends the records of some marks, in an officer's name.
	SendToCentre(ctx context.Context, by string, o SendOrder) (SentUp, error)
}

// SendOrder names records that somebody has seen.
type SendOrder struct {
	Marks []string `json:"marks" minItems:"1" maxItems:"500" nullable:"false" doc:"From the list. A record that has changed since stays."`
}

// SentUp says how many went.
type SentUp struct {
	Sent int `json:"sent"`
}

type sendUpInput struct{ Body SendOrder }

// ErrNoProvince refuses what only a province sends.
var ErrNoProvince = node.Errorf(node.NotFound, "Chỉ máy chủ của tỉnh mới gửi lên trung ương.", "only a province's server sends to the centre")

func (s *server) registerCentre(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/centre", "for-centre", "What goes to the centre, and the records that wait for an administrator."),
		func(context.Context, *struct{}) (*answered[centre.List], error) {
			if s.Upwards == nil {
				return nil, ErrNoProvince
			}
			return answerWith(s.Upwards.ForCentre())
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPost, "/province/centre", "send-to-centre", "Send records of the list to the centre."),
		func(ctx context.Context, in *sendUpInput) (*answered[SentUp], error) {
			if s.Upwards == nil {
				return nil, ErrNoProvince
			}
			return answerWith(s.Upwards.SendToCentre(ctx, sessionOf(ctx).Officer.Name, in.Body))
		})
}

// Raised is the state in the words of a province that joins the centre.
//
// Deprecated: The state that a province returns has these words already.
func (j JoiningState) Raised() JoiningState {
	for _, said := range []*optional[label]{&j.Why, &j.Clock} {
		if l, ok := said.Get(); ok {
			*said = Trouble(&node.Error{Message: node.Text{VI: centre.Raise(l.VI), EN: centre.Raise(l.EN)}})
		}
	}
	return j
}
