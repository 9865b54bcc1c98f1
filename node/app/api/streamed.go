package api

import (
	"context"
	"reflect"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/exports"
)

// describeStream adds the lines of a streamed answer to the OpenAPI document.
func (s *server) describeStream(r route.Route) {
	doc := s.described.OpenAPI()
	of := func(t reflect.Type) *huma.Schema { return doc.Components.Schemas.Schema(t, true, "") }
	line := &huma.MediaType{Schema: &huma.Schema{
		Type: huma.TypeObject,
		Description: "One of these a line. The last has a result or a problem; " +
			"without one, the answer is incomplete.",
		Properties: map[string]*huma.Schema{
			"alive": {Type: huma.TypeBoolean}, "line": of(reflect.TypeFor[exports.Piece]()),
			"result": of(r.StreamResult), "problem": of(problemType),
		},
	}}
	doc.Paths[prefix+r.Path].Post.Responses["200"].Content = map[string]*huma.MediaType{
		"application/x-ndjson": line,
	}
}

// streamed runs long work for the page and streams its output, until the client disconnects or the node stops.
func (s *server) streamed(ctx context.Context, work func(context.Context, func(any) error) (any, error)) *huma.StreamResponse {
	return &huma.StreamResponse{Body: func(h huma.Context) {
		ctx, stop := context.WithCancel(ctx)
		defer stop()
		go func() {
			select {
			case <-s.Done:
				stop()
			case <-ctx.Done():
			}
		}()
		r, w := humago.Unwrap(h)
		s.answerInLines(w, r.WithContext(ctx), func(ctx context.Context, tell func(any) error) (any, error) {
			result, err := work(ctx, tell)
			if ctx.Err() != nil {
				return nil, errInterrupted
			}
			return result, err
		})
	}}
}

var errInterrupted = node.Errorf(node.Unavailable, "Việc này bị dừng giữa chừng. Hãy làm lại.", "this was interrupted; do it again")
