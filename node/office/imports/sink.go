package imports

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
)

// EngineSink saves into an engine of this process.
type EngineSink struct {
	Engine interface {
		Upsert(ctx context.Context, officer, collection string, rows []engine.Row, dry bool) ([]engine.Outcome, error)
	}
	Officer, Collection string
	Dry                 bool
	Allow               func(stored, after map[string]any) error // nil: any record may be changed

	// Complete, unless it is nil, may add defaults to a batch before it is saved, such as the due dates of dossiers.
	Complete func(collection string, rows []engine.Row) error

	Cautious  bool // also hold back rows without a mark that might undo newer work
	Overwrite bool // hold no row back
}

// Upsert stores a batch as one bulk save.
func (s EngineSink) Upsert(ctx context.Context, rows []Row) ([]Outcome, error) {
	in := make([]engine.Row, len(rows))
	for i, row := range rows {
		in[i] = engine.Row{Key: row.Key, Values: row.Values, Defaults: row.Defaults, Allow: s.Allow}
		in[i].Mark, in[i].Cautious, in[i].Overwrite = row.Mark, s.Cautious, s.Overwrite
		in[i].FormerKeys, in[i].Corrects = row.FormerKeys, row.Corrects
	}
	if s.Complete != nil {
		if err := s.Complete(s.Collection, in); err != nil {
			return nil, err
		}
	}
	outcomes, err := s.Engine.Upsert(ctx, s.Officer, s.Collection, in, s.Dry)
	out := make([]Outcome, len(outcomes))
	for i, o := range outcomes {
		out[i] = Outcome{Flags: o.Flags, Concerns: o.Concerns, Deleted: o.Deleted}
		switch {
		case o.Err != nil:
			out[i].State, out[i].Reason, out[i].Fields = Refused, node.Reason(o.Err), node.FieldsOf(o.Err)
		case o.Held:
			out[i].State = Held
		case o.Created:
			out[i].State = Created
		case o.Changed:
			out[i].State = Changed
		default:
			out[i].State = Unchanged
		}
	}
	return out, err
}
