package api

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
)

type similarAnswer struct {
	Records list[recordAnswer] `json:"records" doc:"Newest first."`
}

func (s *server) similar(ctx context.Context, _ route.Caller, in *workspace.CreateInput) (similarAnswer, error) {
	c, err := route.Collection(s.Pack(), in.C)
	if err != nil {
		return similarAnswer{}, err
	}
	values := map[string]any{}
	for name, given := range in.Body.Values {
		if f, ok := c.Field(name); ok {
			if value, fault := f.Parse(given); fault == nil { // incomplete input is ignored
				values[name] = value
			}
		}
	}
	views, err := s.desk().Similar(ctx, c, values)
	out := similarAnswer{}
	for _, v := range views {
		out.Records = append(out.Records, s.recordOf(c, v))
	}
	return out, err
}
