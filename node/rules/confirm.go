package rules

import (
	"context"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
)

// In these fields an office notes which edition of a rule its program follows, and which one
// an officer has seen. A receipt wouldn't do: a program also signs for what it can't read.
const appliedField, seenField = "DaApDung", "DaXem"

// edition changes whenever the province sends a rule again or ends it.
func edition(p engine.Placed) string {
	return strconv.FormatInt(p.MadeMS, 36) + text(p.Values, "DenNgay")
}

func marked(p engine.Placed, field string) bool { return text(p.Values, field) == edition(p) }

// Confirm tells the province which rules this office follows.
func (b *Book) Confirm(ctx context.Context) error { return b.mark(ctx, Keeper, appliedField) }

// MarkSeen notes that an officer has looked at the rules as they stand.
func (b *Book) MarkSeen(ctx context.Context, by string) error { return b.mark(ctx, by, seenField) }

// Unseen counts the rules that are new or have changed since an officer looked.
func (b *Book) Unseen() (int, error) {
	changes, err := b.unmarked(seenField)
	return len(changes), err
}

func (b *Book) unmarked(field string) (changes []engine.Change, err error) {
	err = b.Engine.EachPlaced(Collection, func(p engine.Placed) error {
		if _, _, known := b.kind(text(p.Values, "Loai")); known && !marked(p, field) {
			changes = append(changes, engine.Change{Collection: Collection, Record: &p.ID, Values: map[string]any{field: edition(p)}})
		}
		return nil
	})
	return changes, err
}

const marksPerSave = 100

func (b *Book) mark(ctx context.Context, by, field string) error {
	changes, err := b.unmarked(field)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(changes, marksPerSave) {
		if _, err := b.Engine.Save(ctx, engine.Save{Officer: by, Keeper: Keeper, Class: crdt.ClassRecords, Changes: some}); err != nil {
			return err
		}
	}
	return nil
}
