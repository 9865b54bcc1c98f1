package schema_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/packs"
)

func TestZerosBeforeACountDoNotMakeAnotherNumber(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		collection, a, b string
		same             bool
	}{
		{"documents", "01/2026", "1/2026", true},
		{"documents", "7", "007", true},
		{"documents", "7-1/2026", "07-1/2026", true},
		{"petitions", "thu/05/TB", "thu/5/TB", true},
		{"documents", "10/2026", "1/2026", false},
		{"dossiers", "H99-01", "H99-1", false},
		{"code_items", "01", "1", false},
	} {
		collection, _ := pack.Collection(c.collection)
		if got := collection.NumberSpellings(c.a); slices.Contains(got, c.b) != c.same {
			t.Errorf("%s of %s is spelt %q", c.a, c.collection, got)
		}
	}
}

func TestLookAlikeLettersFoldAlike(t *testing.T) {
	if got := fold.Text("\u00d0inh V\u01cen \u0189ức \u00f0i"); got != "dinh van duc di" {
		t.Errorf("got %q", got)
	}
}
