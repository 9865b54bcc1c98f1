package api

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/office/batch"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/schema"
)

// registerBatches registers the routes of package batch, which saves as the routes of single records do.
func (s *server) registerBatches() {
	runner := func(ctx context.Context) batch.Runner {
		return batch.Runner{Saver: s.saver(ctx), Name: s.rowName, Log: s.Log}
	}
	for _, r := range batch.Routes(runner) {
		s.add(r)
	}
}

func (s *server) rowName(c *schema.Collection, v *engine.View) string {
	t := s.ws.TaskWords(c, v)
	if t.Secret {
		return t.Code
	}
	return workspace.Joined(t.Code, cmp.Or(t.Subject, t.Who), t.About)
}
