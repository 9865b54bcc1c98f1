package invitations

import (
	"crypto/rand"
	"os"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestReplaceKeyKeepsTheOldKeyUntilTheNewOneIsSealed(t *testing.T) {
	const forgotten, chosen = "câu đã quên mất", "một câu mới dễ nhớ"
	dir, key := t.TempDir(), testkit.Must(newKey())
	open := func(passphrase string) error {
		_, err := OpenKey([]string{dir}, identity.Public(key), passphrase, rand.Reader)
		return err
	}
	testkit.Check(t, ReplaceKey(dir, key, forgotten, rand.Reader))
	if err := ReplaceKey(dir, key, "ngắn", rand.Reader); node.CodeOf(err) != node.Invalid {
		t.Errorf("a short passphrase: %v", err)
	}
	if err := ReplaceKey(dir, key, chosen, iotest.ErrReader(os.ErrClosed)); err == nil {
		t.Error("the key was sealed without randomness")
	}
	if err := open(forgotten); err != nil {
		t.Fatalf("after two failed attempts: %v", err)
	}
	testkit.Check(t, ReplaceKey(dir, key, chosen, rand.Reader))
	if err := open(chosen); err != nil {
		t.Errorf("the new passphrase: %v", err)
	}
	if err := open(forgotten); node.CodeOf(err) != node.Forbidden || !strings.Contains(err.Error(), "key enter") {
		t.Errorf("the old passphrase: %v; want a refusal that points to the paper", err)
	}
	if left := testkit.Must(os.ReadDir(dir)); len(left) != 1 {
		t.Errorf("the directory holds %v; want only the key's folder", left)
	}
}
