package search

import (
	"bytes"
	"maps"
	"runtime"
	"testing"
	"weak"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

func shippedPack(t *testing.T) *schema.Pack {
	t.Helper()
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	return pack
}

func mustParts(t *testing.T, pack *schema.Pack, byScope bool) *parts {
	t.Helper()
	p, err := partsOf(pack, byScope)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// withCopiedCollections returns an equal pack for which nothing is cached.
func withCopiedCollections(pack schema.Pack) *schema.Pack {
	all := pack.Collections
	pack.Collections = nil
	for _, c := range all {
		pack.Collections = append(pack.Collections, new(*c))
	}
	return &pack
}

func TestCachedDigestsEqualComputedOnes(t *testing.T) {
	shipped := *shippedPack(t)
	elsewhere, uncounted := shipped, shipped
	elsewhere.OffsetMinutes, uncounted.Figures = 0, nil
	for i, pack := range []schema.Pack{shipped, elsewhere, uncounted, *shipped.ForProvince()} {
		for _, byScope := range []bool{false, true} {
			clear(mustParts(t, &pack, byScope).digests) // No other caller may notice this.
			got, want := mustParts(t, &pack, byScope), mustParts(t, withCopiedCollections(pack), byScope)
			if !maps.Equal(got.digests, want.digests) || !bytes.Equal(got.bytes, want.bytes) {
				t.Errorf("the digests of pack %d differ, with byScope %v", i, byScope)
			}
		}
	}
}

func TestRareFiguresHaveTheirDigest(t *testing.T) {
	pack := shippedPack(t)
	c, _ := pack.Collection("dossiers")
	want, err := views.DigestOf(pack, rareForm(c, rareFigures(pack)[c.ID]))
	if got := mustParts(t, pack, false).digests[string(store.Row(c.ID, []byte{indexRare}))]; err != nil || got != want {
		t.Errorf("got %x, want %x (%v)", got, want, err)
	}
}

func TestCollectionsAreDigestedOnce(t *testing.T) {
	pack := shippedPack(t)
	first := testing.AllocsPerRun(1, func() { mustParts(t, withCopiedCollections(*pack), false) })
	if again := testing.AllocsPerRun(1, func() { mustParts(t, pack, false) }); 2*again > first {
		t.Errorf("%v allocations at first, and %v again", first, again)
	}
}

func TestDigestsAreDroppedWithTheirCollection(t *testing.T) {
	pack := withCopiedCollections(*shippedPack(t))
	key := digestedKey{weak.Make(pack.Collections[0]), pack.OffsetMinutes, false}
	isCached := func() bool { _, found := digested.Load(key); return found }
	if mustParts(t, pack, false); !isCached() {
		t.Fatal("nothing was cached")
	}
	runtime.KeepAlive(pack)
	for collections := 0; isCached(); collections++ {
		if collections == 10_000 {
			t.Fatal("the digests outlive their collection")
		}
		runtime.GC()
	}
}
