package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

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

type sendUpInput struct{ Body SendOrder }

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
