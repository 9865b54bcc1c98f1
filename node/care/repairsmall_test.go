package care

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
)

func TestARepairKeepsMoreDraftsThanFitATransaction(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{Keys: keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}, Ballast: -1})
	testkit.Check(t, err)
	defer s.Close()
	var drafts []localItem
	for i := range 21 {
		drafts = append(drafts, localItem{"draft", fmt.Sprint(i), make([]byte, 64<<10)})
	}
	testkit.Check(t, new(mender).takeAllSmall(s, drafts, true))
	kept := 0
	err = s.View(func(tx *store.Tx) error {
		return tx.Locals("draft", func(string, []byte) error { kept++; return nil })
	})
	if err != nil || kept != len(drafts) {
		t.Errorf("%d drafts of %d are kept: %v", kept, len(drafts), err)
	}
}
