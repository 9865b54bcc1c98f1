package recovery

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestARepairKeepsMoreDraftsThanFitATransaction(t *testing.T) {
	s := testkit.Store(t, testkit.Now)
	var drafts []localItem
	for i := range 21 {
		drafts = append(drafts, localItem{"draft", fmt.Sprint(i), make([]byte, 64<<10)})
	}
	testkit.Check(t, new(mender).takeAllSmall(s, drafts, true))
	kept := 0
	err := s.View(func(tx *store.Tx) error {
		return tx.Locals("draft", func(string, []byte) error { kept++; return nil })
	})
	if err != nil || kept != len(drafts) {
		t.Errorf("%d drafts of %d are kept: %v", kept, len(drafts), err)
	}
}
