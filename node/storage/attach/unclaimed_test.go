package attach

import (
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/storage/keyring"
)

func TestCollectUnclaimedLooksAtEachNewFileOnce(t *testing.T) {
	dir := t.TempDir()
	reopen := func() *Store {
		s, err := OpenStore(dir, Options{Keys: keyring.Keys{Data: [32]byte{1}}, TrackPuts: true})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s := reopen()
	used, _, err := s.Put(t.Context(), strings.NewReader("used"))
	if err == nil {
		_, _, err = s.Put(t.Context(), strings.NewReader("unused"))
	}
	if err != nil {
		t.Fatal(err)
	}

	// The unused file stays during the run in which it was put, since its form may still be open.
	for run, want := range []struct{ asked, left int }{{2, 2}, {1, 1}, {0, 1}} {
		asked := 0
		_, err := s.CollectUnclaimed(t.Context(), &sync.Mutex{}, func(h Hash) (bool, error) {
			asked++
			return h == used, nil
		})
		left, _, usageErr := s.Usage(t.Context())
		if err != nil || usageErr != nil || asked != want.asked || left != want.left {
			t.Errorf("run %d: asked about %d and left %d (%v, %v), want %+v", run, asked, left, err, usageErr, want)
		}
		s = reopen()
	}
	if has, err := s.Has(used); err != nil || !has {
		t.Errorf("the used file is there: %v, %v", has, err)
	}
}
