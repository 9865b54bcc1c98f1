package attachrefs_test

import (
	"errors"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheListsOfWaitingFilesFollowTheStore(t *testing.T) {
	const files = 150 // Lacked takes several steps for so many.
	box := testkit.NewWorld(t).Box(testkit.Commune)
	own := []crdt.Scope{"c/1"}
	name := func(i byte) string { return "c/1/" + attach.Hash{i}.String() }
	kinds := []string{attachrefs.KindLacked, attachrefs.KindUnsure, "filelost"}
	marks := map[string]*[files]byte{kinds[0]: {}, kinds[1]: {}, kinds[2]: {}}
	rapid.Check(t, func(t *rapid.T) {
		kind, mark := rapid.SampledFrom(kinds).Draw(t, "kind"), rapid.ByteMax(3).Draw(t, "mark")
		some := rapid.SliceOfN(rapid.ByteMax(files-1), 30, 90).Draw(t, "files")
		err := store.UpdateEach(box.Store, some, func(tx *store.Tx, i byte) error {
			if marks[kind][i] = mark; mark == 0 {
				return tx.DeleteLocal(kind, name(i))
			}
			return tx.PutLocal(kind, name(i), []byte{mark})
		})
		var lacked, held, absent []attach.Hash
		for i := range byte(files) {
			if marks[attachrefs.KindLacked][i] != 0 {
				lacked = append(lacked, attach.Hash{i})
			}
			switch {
			case marks[attachrefs.KindUnsure][i] == 0:
			case marks[attachrefs.KindLacked][i] == 1 || marks["filelost"][i] != 0:
				absent = append(absent, attach.Hash{i})
			default:
				held = append(held, attach.Hash{i})
			}
		}
		for what, index := range map[string]*attachrefs.Index{"running": box.AttachmentIndex(), "new": {Store: box.Store}} {
			var got []attach.Hash
			unsure, failed := index.Unsure(own, files)
			err := errors.Join(err, failed, index.Lacked(own, func(h attach.Hash, bad bool) (bool, error) {
				if got = append(got, h); bad != (marks[attachrefs.KindLacked][h[0]] == 2) {
					t.Errorf("a %s index says of file %d that it is damaged: %v", what, h[0], bad)
				}
				return true, nil
			}))
			if err != nil || !slices.Equal(got, lacked) || !slices.Equal(unsure, slices.Concat(held, absent)) {
				t.Fatalf("a %s index lacks %v, and is unsure of %v: %v", what, got, unsure, err)
			}
		}
	})
}
