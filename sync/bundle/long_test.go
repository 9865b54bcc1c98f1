package bundle_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestALongSegmentIsWrittenOnlyForReadersThatHaveAnnouncedIt(t *testing.T) {
	box, province := newDesk(t, "box", identity.RoleBox), newDesk(t, "hub", identity.RoleHub)
	laptop := newDesk(t, "laptop", identity.RoleLaptop)
	know(t, box, province, laptop)
	s := stick(t, t.TempDir())
	box.save(3)
	for range 8 { // They get one seal.
		_, err := box.SaveValue(scope, crdt.ClassBulk, make([]byte, 60_000))
		must(t, err)
	}
	why := []reconcile.Text{bundle.WhyNextTrip}
	if out := box.export(s, bundle.Order{}, province); out.Entries != 3 || !slices.Equal(out.Withheld, why) {
		t.Fatalf("for a reader that has said nothing: %+v", out)
	}
	province.swap(s)
	box.imports(s)
	if out := box.export(stick(t, t.TempDir()), bundle.Order{}, province, laptop); !slices.Equal(out.Withheld, why) {
		t.Fatalf("for two readers, of which one has said nothing: %+v", out)
	}
	if out := box.export(s, bundle.Order{}, province); out.Entries != 8 || len(out.Withheld) > 0 {
		t.Fatalf("after the reader's answer: %+v", out)
	}
	if province.imports(s); province.entries() != 11 {
		t.Errorf("the province has %d of 11 entries", province.entries())
	}
}
