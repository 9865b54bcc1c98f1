package rules

import (
	"context"
	"strconv"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// edition returns a rule's version stamp, which changes whenever the province sends it again or ends it.
// Offices with an earlier release compute it too, so it comes from the stamp.
func edition(p engine.Placed) string {
	return strconv.FormatInt(p.Stamp.Millis(), 36) + stored.Until.Get(p.Values)
}

func marked(p engine.Placed, field fields.Text) bool { return field.Get(p.Values) == edition(p) }

// Confirm tells the province which rules this office follows.
func (b *Book) Confirm(ctx context.Context) error { return b.mark(ctx, Keeper, stored.Applied) }

// MarkSeen notes that an officer has looked at the rules as they stand.
func (b *Book) MarkSeen(ctx context.Context, by string) error { return b.mark(ctx, by, stored.Seen) }

// Unseen counts the rules that are new or have changed since an officer looked.
func (b *Book) Unseen() (int, error) {
	changes, err := b.unmarked(stored.Seen)
	return len(changes), err
}

// unmarked returns the changes that write each known rule's current edition into a field (applied or seen).
func (b *Book) unmarked(field fields.Text) (changes []engine.Change, err error) {
	key := "rules without " + field.Name()
	editions, err := tableOf(b, key, []string{Collection}, func(_ string, p engine.Placed) (string, bool) {
		_, _, known := b.kind(collectionOf(p.Values))
		return edition(p), known && !marked(p, field)
	})
	for _, id := range derived.InOrder(editions) {
		changes = append(changes, stored.Update(id, field.Set(editions[id])))
	}
	return changes, err
}

func (b *Book) mark(ctx context.Context, by string, field fields.Text) error {
	changes, err := b.unmarked(field)
	if err != nil {
		return err
	}
	return stored.Save(ctx, b.Engine, by, changes...)
}
