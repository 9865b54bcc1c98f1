//go:build linux && integration

package systemtest

import (
	"bytes"
	"crypto/rand"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// loseKeys removes the keys that lost picks from the store of a stopped node, with all their older versions.
func loseKeys(t *testing.T, p *place, lost func(key []byte) bool) {
	t.Helper()
	ring := testkit.Must(keyring.Open(p.dir, rand.Reader))
	s := testkit.Must(store.Open(filepath.Join(p.dir, "store"), store.Options{Log: testkit.Log, Keys: ring.Keys()}))
	var keys [][]byte
	testkit.Check(t, s.Loaded(func(key, _ []byte) error {
		if lost(key) {
			keys = append(keys, bytes.Clone(key))
		}
		return nil
	}))
	testkit.Check(t, s.Update(func(tx *store.Tx) error {
		for _, key := range keys {
			testkit.Check(t, tx.Delete(key))
		}
		return nil
	}))
	testkit.Must(s.Purge())
	testkit.Check(t, s.Close())
}

func TestARepairedOfficeGetsItsLostEntriesBackBySyncing(t *testing.T) {
	t.Parallel()
	for name, lost := range map[string]func(key []byte) bool{
		"the beginning of each log": func(key []byte) bool { return key[0] == 'e' && key[len(key)-1] <= 2 },
		"all logs":                  func(key []byte) bool { return key[0] <= 'n' },
	} {
		t.Run(name, func(t *testing.T) {
			c := filled(t, 5)
			c.settled()
			c.stop()
			loseKeys(t, c.box, lost)
			command(t, "--lang", "en", "verify", "--dir", c.box.dir).says(t, 4, "Entries of a log are missing")
			command(t, "--lang", "en", "repair", "--dir", c.box.dir).says(t, 4, "whose entries are lost were kept")
			c.run()
			wellAgain(t, c.box)
			// The box has begun a new log. The laptop has its first entries once it has this later one.
			if _, err := c.box.page.create("petitions", values{"NoiDung": "Cầu gãy"}); err != nil {
				t.Fatal(err)
			}
			c.settled()
			c.stop()
			c.sameLogs()
			command(t, "--lang", "en", "verify", "--dir", c.box.dir).says(t, 0, "Everything is as it was written")
		})
	}
}
