package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/schema"
)

// Upwards controls which data a province sends to the centre, the national server.
type Upwards interface {
	// ForCentre lists the data that is sent automatically, and the records that await approval.
	ForCentre() (centre.List, error)
	// SendToCentre sends the records that the request names, on behalf of the officer by.
	SendToCentre(ctx context.Context, by string, o SendOrder) (SentUp, error)
}

// SendOrder is a request to send reviewed records to the centre. Each mark identifies one version of a record.
type SendOrder struct {
	Marks []string `json:"marks" minItems:"1" maxItems:"500" nullable:"false" doc:"From the list. A record that has changed since stays."`
}

// SentUp counts the records that were sent to the centre.
type SentUp struct {
	Sent int `json:"sent"`
}

type sendUpInput struct{ Body SendOrder }

// ErrNoProvince is returned when a node other than a province's server is asked to send to the centre.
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
