package journal

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var check, equal = testkit.Check, testkit.Equal

const scope = testkit.ProvinceScope

// site has what outlasts a server: the clock, the server's identity, and a drive with its set of backups.
type site struct {
	t     *testing.T
	now   time.Time
	set   backups.Set
	group identity.Group
}

// server is a real engine with a journal. Raft, and reopening the node, are only counted.
type server struct {
	*site
	Server
	journal *Journal
	bare    *engine.Bare
	dir     string
	sets    backups.Sets // what it finds connected

	epochs, reopenings int
	revoked            []crdt.Cut
}

var serverKey = testkit.Key("server")

func newServer(t *testing.T) *server {
	at := &site{t: t, now: testkit.Start}
	at.set = backups.Set{Dir: t.TempDir(), Oldest: 1, Newest: 1}
	at.set.JournalKeys = keyring.Keys{StoreID: [16]byte{1}, Data: [32]byte{2}}
	at.group = identity.Group{Epoch: 1, Scopes: []crdt.Scope{scope}}
	at.group.Members = append(at.group.Members, identity.Public(serverKey))
	return at.start(t.TempDir(), at.connected())
}

func (at *site) connected() backups.Sets {
	return backups.Sets{Destinations: 1, Own: []backups.Set{at.set}, Others: func() []string { return nil }}
}

func away() backups.Sets {
	return backups.Sets{Destinations: 1, Others: func() []string { return nil }}
}

// start opens a server as the daemon does.
func (at *site) start(dir string, sets backups.Sets) *server {
	s := &server{site: at, dir: dir, sets: sets}
	s.open()
	at.t.Cleanup(func() { check(at.t, s.bare.Close()) })
	return s
}

func (s *server) open() {
	now := func() time.Time { return s.now }
	s.bare = testkit.OpenEngine(s.t, filepath.Join(s.dir, "store"), serverKey, engine.Config{
		Scopes: []crdt.Scope{scope}, Now: now, Rand: rand.Reader, // As a box it may save petitions, which are simple.
	})
	device := identity.DeviceOf(identity.Public(serverKey))
	files := attach.Options{Keys: keyring.Keys{StoreID: [16]byte{3}, Data: [32]byte{4}}}
	s.Server = Server{
		Engine: s.bare.Engine, Device: device, Scopes: []crdt.Scope{scope},
		Attachments: testkit.Must(attach.OpenStore(filepath.Join(s.dir, "attachments"), files)),
		Rollback: testkit.Must(rollback.Load(rollback.Config{
			Store: s.bare.Store, Unfiltered: s.bare.Engine, Now: now,
		})),
		IsServer: func(d crdt.Device) bool { return d == device },
		Group:    func(crdt.Scope) (identity.Group, bool) { return s.group, true },
		Items: func() []part.Item {
			return []part.Item{{Kind: "watch"}, {Kind: "token"}, {Kind: "admission", Withheld: true}, {Kind: kindKey}}
		},
		Share: func(_ context.Context, kind, name string, value []byte) error {
			return s.Engine.StoreLocal(kind, name, value)
		},
		Revoke: func(_ context.Context, _ crdt.Scope, cuts []crdt.Cut) error {
			s.revoked = append(s.revoked, cuts...)
			return nil
		},
		BeginEpoch: func() error { s.epochs++; return nil },
		Reopen:     func(context.Context) error { s.reopenings++; return nil },
	}
	s.journal = New(Config{
		Store: s.bare.Store, Sets: func() (backups.Sets, error) { return s.sets, nil },
		Now: now, Rand: rand.Reader, Log: testkit.Log,
	})
	if s.journal.HasUnread() {
		s.journal.Take(s.t.Context(), s.Server)
	}
	check(s.t, s.journal.Start(s.Server))
}

func (s *server) restart() {
	check(s.t, s.bare.Close())
	s.open()
}

// snapshot returns a copy of the server's disk, in which nothing shows that it is a copy.
func (s *server) snapshot() (dir string) {
	dir = s.t.TempDir()
	check(s.t, s.bare.Close())
	check(s.t, os.CopyFS(dir, os.DirFS(s.dir)))
	s.open()
	return dir
}

func (s *server) run() error {
	s.now = s.now.Add(copyEvery)
	return s.journal.Run(s.t.Context(), s.Server)
}

func (s *server) pass() {
	s.t.Helper()
	check(s.t, s.run())
}

func (s *server) write(values map[string]any) crdt.RecordID {
	changes := []engine.Change{{Collection: "petitions", Values: values}}
	return testkit.Must(s.Engine.Save(s.t.Context(), engine.Save{Officer: "mau", Changes: changes}))[0]
}

func (s *server) decide(text string) crdt.RecordID { return s.write(map[string]any{"NoiDung": text}) }

func (s *server) decisions() (all []string) {
	check(s.t, s.Engine.Each("petitions", func(values map[string]any) error {
		if text, ok := values["NoiDung"].(string); ok {
			all = append(all, text)
		}
		return nil
	}))
	slices.Sort(all)
	return all
}

func (s *server) put(kind, name, value string) {
	check(s.t, s.Engine.StoreLocal(kind, name, []byte(value)))
}

func (s *server) item(kind, name string) string {
	return string(testkit.Must(s.Engine.Local(kind, name)))
}

// revoke signs a checkpoint that revokes a device, and names entries of it that the server doesn't hold.
func (s *server) revoke(device crdt.Device) {
	pins := []crdt.Pin{{Log: crdt.LogID{Device: device, Scope: scope}, Seq: 7, Hash: crdt.Hash{7}}}
	c := &crdt.Checkpoint{Scope: scope, At: crdt.Cite{Epoch: 1, Index: 1}, TimeMS: s.now.UnixMilli(), Heads: pins}
	c.Cuts = []crdt.Cut{{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: device}, Epoch: 1, Logs: pins}}
	if held := s.Engine.Authority(scope); held != nil {
		c.At.Index, c.Prev, c.Cuts[0].Epoch = held.Newest.Index+1, held.Hash(), held.Epoch+1
	}
	body := testkit.Must(wire.EncodeCheckpoint(c))
	b := reconcile.Believe{Chain: &identity.Chain{Epoch: 1, Checkpoints: [][]byte{body}}}
	check(s.t, b.Chain.Sign(s.Device, func(message []byte) []byte { return ed25519.Sign(serverKey, message) }))
	var err error
	b.Checkpoints, b.Hashes, err = b.Chain.Read()
	check(s.t, err)
	check(s.t, s.Engine.Believe(b))
}

func (s *server) isRevoked(device crdt.Device) bool {
	_, cut := s.Engine.Authority(scope).Cut(crdt.LogID{Device: device, Scope: scope})
	return cut
}

func (at *site) folder() folder { return folderIn(at.set.Dir, at.set.JournalKeys, true) }

// onDrive returns the content of each file in the set's directory, by its path.
func (at *site) onDrive() map[string]string {
	all := map[string]string{}
	check(at.t, filepath.WalkDir(at.set.Dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			all[path] = string(testkit.Must(os.ReadFile(path)))
		}
		return err
	}))
	return all
}

func (at *site) batchPaths() (paths []string) {
	for _, f := range testkit.Must(at.folder().filesFrom("")) {
		paths = append(paths, filepath.Join(at.folder().dayDir(f.day), f.name))
	}
	return paths
}

// journalHas reports whether someone with the key finds a text in an entry, an item or an attachment.
func (at *site) journalHas(text string) bool {
	var plain [][]byte
	for path := range at.onDrive() {
		f := file{numberOf(filepath.Base(filepath.Dir(path))), filepath.Base(path)}
		plain = append(plain, testkit.Must(at.folder().read(f)))
		if !strings.HasPrefix(f.name, "a") {
			for _, encoded := range testkit.Must(at.folder().readBatch(f)).Segments {
				plain = append(plain, testkit.Must(wire.DecodeSegment(encoded)).Entries...)
			}
		}
	}
	return slices.ContainsFunc(plain, func(b []byte) bool { return bytes.Contains(b, []byte(text)) })
}
