// Package remains reads all that can still be read in a node's directory, so that a test can look for erased words
// there.
package remains

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
)

// Walk calls visit with every file as it is, with the decrypted content of every store, including the old versions of
// its items, and with every decrypted attachment. A protected node needs secrets. The store of a province's uplink has
// a key of its own, and isn't decrypted.
func Walk(t *testing.T, dir string, visit func(place string, content []byte), secrets ...keyring.Secret) {
	t.Helper()
	keys := testkit.Must(keyring.ReadOnly(dir, secrets...)).Keys()
	storeKey := keys.Derive("badger 1")
	testkit.Check(t, filepath.WalkDir(dir, func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		content, err := os.ReadFile(name)
		visit(name, content)
		ofUplink := strings.HasPrefix(name, filepath.Join(dir, uplink.NodeDir))
		if generation := filepath.Dir(name); e.Name() == badger.ManifestFilename && !ofUplink {
			visit(filepath.Base(filepath.Dir(generation)), allVersions(t, generation, storeKey[:]))
		}
		return err
	}))
	attachments := testkit.Must(attach.OpenStore(filepath.Join(dir, "attachments"), attach.Options{Keys: keys}))
	testkit.Check(t, attachments.Each(t.Context(), func(h attach.Hash) error {
		f, err := attachments.Open(h)
		if err != nil {
			return err
		}
		content, err := io.ReadAll(f)
		visit("attachments", content)
		return errors.Join(err, f.Close())
	}, func(f attach.Finding) { t.Errorf("%+v", f) }))
}

func allVersions(t *testing.T, generation string, key []byte) (content []byte) {
	t.Helper()
	options := badger.DefaultOptions(Copy(t, generation))
	db := testkit.Must(badger.Open(options.WithLogger(nil).WithEncryptionKey(key).WithIndexCacheSize(1 << 20)))
	err := db.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{AllVersions: true})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			value, err := it.Item().ValueCopy(nil)
			if err != nil {
				return err
			}
			content = append(append(content, it.Item().Key()...), value...)
		}
		return nil
	})
	testkit.Check(t, errors.Join(err, db.Close()))
	return content
}

// Raft returns the entries in a server's Raft log and snapshot.
func Raft(t *testing.T, dir string, secrets ...keyring.Secret) []byte {
	t.Helper()
	s, keys := &raftStore{}, testkit.Must(keyring.ReadOnly(dir, secrets...)).Keys()
	testkit.Check(t, hub.Drain(hub.Config{
		Dir: Copy(t, filepath.Join(dir, datadir.DirRaft)), Store: s, Items: s,
		Sealer: datadir.RaftSealer{Keys: keys}, Log: slog.New(slog.DiscardHandler),
	}))
	return s.entries
}

// raftStore is an empty store that Raft's files are replayed into.
type raftStore struct {
	applied uint64
	entries []byte
}

func (s *raftStore) Applied() (uint64, error)                 { return s.applied, nil }
func (s *raftStore) Segments(func(*wire.Segment) error) error { return nil }
func (s *raftStore) Knows(string) bool                        { return true }
func (s *raftStore) Item(string, string) ([]byte, error)      { return nil, nil }
func (s *raftStore) PutItem(hub.Item) error                   { return nil }
func (s *raftStore) Items(func(hub.Item) error) error         { return nil }

func (s *raftStore) ApplySegments(index uint64, segments []*wire.Segment) error {
	s.applied = index
	for _, segment := range segments {
		s.entries = append(s.entries, bytes.Join(segment.Entries, nil)...)
	}
	return nil
}

// Copy returns a temporary copy of a directory, which only its owner can read.
func Copy(t *testing.T, dir string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "copy")
	testkit.Check(t, os.CopyFS(to, os.DirFS(dir)))
	testkit.Check(t, filepath.WalkDir(to, func(name string, _ fs.DirEntry, err error) error {
		return errors.Join(err, os.Chmod(name, 0o700))
	}))
	return to
}
