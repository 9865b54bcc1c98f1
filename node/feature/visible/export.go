package visible

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ForExport returns the records from which a list's file is made. A file gets passed around, so they include the
// caller's restricted records only if she has asked for those. omitted counts the rows of her list that it then lacks.
func (r *Records) ForExport(ctx context.Context, list engine.Query, asked bool) (_ *Records, omitted int, err error) {
	if asked {
		return r, 0, nil
	}
	cfg := r.cfg
	cfg.Viewer = func(ctx context.Context) *schema.Viewer {
		viewer := *cmp.Or(r.cfg.Viewer(ctx), &schema.Viewer{SeesResidents: true})
		viewer.NoSecrets = true
		return &viewer
	}
	if c, known := cfg.Pack().Collection(list.Collection); !known || c.Secret == nil {
		return New(cfg), 0, nil
	}
	all, err := count(ctx, r.cfg, list)
	if err != nil {
		return nil, 0, err
	}
	kept, err := count(ctx, cfg, list)
	return New(cfg), max(0, all-kept), err
}

// count returns a list's length. It shows no record, so the access log gets none.
func count(ctx context.Context, cfg Config, list engine.Query) (int, error) {
	cfg.Saw = func(context.Context, bool, ...*engine.View) {}
	list.Cursor, list.Limit = "", 1
	page, err := New(cfg).Search(ctx, list)
	return page.Total, err
}
