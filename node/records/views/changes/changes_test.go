package changes_test

import (
	"cmp"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/changes"
	"github.com/vungxa/vungxa/node/testkit"
)

// The engine writes the journal, so these tests read it through the engine.

// reader follows the petitions of one node.
type reader struct {
	*testkit.Node
	t     *testing.T
	query changes.Query
}

func newReader(t *testing.T, w *testkit.World) *reader {
	c, _ := testkit.Pack(t).Collection("petitions")
	return &reader{w.Box("00001"), t, changes.Query{Collections: []*schema.Collection{c}, Limit: 2}}
}

func (r *reader) save(text string) crdt.RecordID {
	return r.Create("petitions", map[string]any{"NoiDung": text})
}

// next reads all pages, and returns their texts in order of the alphabet. "reset" stands for a new beginning.
func (r *reader) next() (told []string) {
	for more := true; more; {
		page := testkit.Must(r.Changes(r.t.Context(), r.query))
		if page.Anew {
			told = append(told, "reset")
		}
		for _, change := range page.Changes {
			text, _ := change.Values["NoiDung"].(string)
			told = append(told, cmp.Or(text, "gone"))
		}
		r.query.Since, more = page.Position, page.More
	}
	return slices.Sorted(slices.Values(told))
}

func TestAReaderGetsEveryRecordAndThenOnlyWhatHasChanged(t *testing.T) {
	r := newReader(t, testkit.NewWorld(t))
	a, b := r.save("A"), r.save("B")
	r.save("C")
	testkit.Equal(t, "at first", r.next(), "[A B C reset]")
	r.Create("office_days", map[string]any{"Ngay": "2027-01-01", "Ten": "Tết"})
	testkit.Equal(t, "after a save elsewhere", r.next(), "[]")
	r.Edit("petitions", a, map[string]any{"NoiDung": "A1"})
	r.Edit("petitions", a, map[string]any{"NoiDung": "A2"})
	r.Write(engine.Change{Collection: "petitions", Record: &b, Delete: true})
	r.Restart()
	testkit.Equal(t, "after two edits, a deletion and a restart", r.next(), "[A2 gone]")
}

func TestARestrictedRecordIsNeverMentionedAndOneThatBecomesSoIsGone(t *testing.T) {
	r := newReader(t, testkit.NewWorld(t))
	open, restricted := r.save("A"), r.Create("petitions", map[string]any{"NoiDung": "B", "HanChe": true})
	testkit.Equal(t, "at first", r.next(), "[A reset]")
	r.Edit("petitions", restricted, map[string]any{"NoiDung": "B1"})
	r.Edit("petitions", open, map[string]any{"HanChe": true})
	testkit.Equal(t, "afterwards", r.next(), "[gone]")
}

func TestAPositionOfAnotherStoreOrQueryBeginsAgainAndAnUnreadableOneIsRefused(t *testing.T) {
	w := testkit.NewWorld(t)
	r, other := newReader(t, w), newReader(t, w)
	r.save("A")
	other.save("B")
	other.next()
	r.query.Since = other.query.Since
	testkit.Equal(t, "another store's", r.next(), "[A reset]")
	dossiers, _ := testkit.Pack(t).Collection("dossiers")
	r.query.Collections = append(r.query.Collections, dossiers)
	testkit.Equal(t, "with one more collection", r.next(), "[A reset]")
	r.query.Since = "?"
	_, err := r.Changes(t.Context(), r.query)
	testkit.Refused(t, "an unreadable position", err, node.Invalid)
}
