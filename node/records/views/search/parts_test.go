package search

import (
	"testing"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Earlier releases took some apostrophes for letters, so the words in their indexes can't be used.
func TestWordsOfAnEarlierIndexAreRebuilt(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	c, _ := pack.Collection("residents")
	var searched []schema.Field
	for _, f := range c.Fields {
		if f.Search {
			searched = append(searched, views.FieldForm(f))
		}
	}
	digest, err := views.DigestOf(pack, []any{searched, packing, 2})
	if err != nil {
		t.Fatal(err)
	}
	today, err := partsOf(pack, false)
	if err != nil {
		t.Fatal(err)
	}
	words := store.Row(c.ID, []byte{indexToken})
	if earlier := (&parts{digests: map[string]views.Digest{string(words): digest}}); earlier.has(today, words) {
		t.Error("the earlier words count as today's")
	}
}

// Earlier releases left records without a date of receipt out of the open ones. The figures' digest has the same part.
func TestOpenRecordsOfAnEarlierIndexAreRebuilt(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	c, _ := pack.Collection("tasks")
	dates := views.Dates(c).([]any)
	dates[0] = 2
	digest, err := views.DigestOf(pack, dates)
	if err != nil {
		t.Fatal(err)
	}
	today, err := partsOf(pack, false)
	if err != nil {
		t.Fatal(err)
	}
	open := store.Row(c.ID, []byte{indexOpen})
	if earlier := (&parts{digests: map[string]views.Digest{string(open): digest}}); earlier.has(today, open) {
		t.Error("the earlier open records count as today's")
	}
}
