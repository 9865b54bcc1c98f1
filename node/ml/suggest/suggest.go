// Package suggest feeds an office's own records to the tasks of package ml: the petitions that it has classified,
// and the work that it has finished. It saves nothing.
package suggest

import (
	"context"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Records are the office's records; the engine implements it.
type Records interface {
	ml.Records
	Search(context.Context, engine.Query) (engine.Page, error)
}

// each calls f with the records that a query finds, a page at a time, and stops after about most of them.
func each(ctx context.Context, records Records, q engine.Query, most int, f func(*engine.View)) error {
	q.Limit = min(most, engine.MaxPage)
	for ; most > 0; most -= q.Limit {
		page, err := records.Search(ctx, q)
		if err != nil {
			return err
		}
		for _, v := range page.Items {
			f(v)
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	return nil
}
