package lostfiles

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/peers/attachsync"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

var check, equal = testkit.Check, testkit.Equal

type machine struct {
	*Service
	t          *testing.T
	node       *testkit.Node
	dir        string
	caller     route.Caller
	offered    []attach.Hash
	audited    []int
	heartbeats int
}

func newMachine(t *testing.T) *machine {
	m := &machine{t: t, node: testkit.NewWorld(t).Box(testkit.Commune), dir: t.TempDir()}
	m.caller.Records = visibletest.All(m.node.Engine)
	files := &attachsync.Files{
		Attachments: testkit.Must(attach.OpenStore(m.dir, attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}})),
		Engine:      func() *engine.Engine { return m.node.Engine }, Scopes: []crdt.Scope{testkit.CommuneScope},
	}
	m.Service = New(Config{
		Index: m.node.AttachmentIndex(), Attachments: files.Attachments, Restore: files.Restore, Log: testkit.Log,
		Offer: func(h attach.Hash) { m.offered = append(m.offered, h) }, SendHeartbeat: func() { m.heartbeats++ },
		Audit: func(_ context.Context, _ string, count int) error { m.audited = append(m.audited, count); return nil },
	})
	return m
}

func (m *machine) put(content string) attach.Hash {
	h, _, err := m.cfg.Attachments.Put(m.t.Context(), strings.NewReader(content))
	check(m.t, err)
	return h
}

// lose saves a petition with a scan, and removes the whole folder.
func (m *machine) lose(content string) (crdt.RecordID, attach.Hash) {
	file := schema.File{Hash: m.put(content), Size: 1, Type: "text/plain", Name: "scan.txt"}
	id := m.node.Create("petitions", map[string]any{"NoiDung": "Rác", "TepDinhKem": []string{file.Item()}})
	check(m.t, os.RemoveAll(m.dir))
	check(m.t, m.Check(m.t.Context()))
	return id, file.Hash
}

func TestAFileThatIsErasedWhileItsBackupIsReadDoesNotReturn(t *testing.T) {
	m := newMachine(t)
	_, kept := m.lose("kept")
	id, erased := m.lose("erased")
	m.cfg.Copies = func(ctx context.Context, _ []attach.Hash, found func(attach.Hash, []byte) error) error {
		check(t, m.node.Erase(testkit.Must(m.node.ErasureOf(ctx, "1/QĐ", "petitions", id))))
		check(t, found(erased, []byte("erased")))
		return found(kept, []byte("kept"))
	}
	check(t, m.recoverAll(t.Context()))
	equal(t, "the kept file is back", testkit.Must(m.cfg.Attachments.Has(kept)), true)
	equal(t, "the erased file is back", testkit.Must(m.cfg.Attachments.Has(erased)), false)
	equal(t, "losses", testkit.Must(m.Count()), 0)
}

func TestAnAdministratorAcceptsOnlyTheLossesThatSheHasSeen(t *testing.T) {
	m := newMachine(t)
	id, h := m.lose("first")
	seen := testkit.Must(m.list(t.Context(), m.caller, nil))
	equal(t, "the list", seen.Files, []LostFile{{"petitions", id.String(), h.String()}})
	deleted, _ := m.lose("second")
	m.node.Write(engine.Change{Collection: "petitions", Record: &deleted, Delete: true})
	_, err := m.accept(t.Context(), m.caller, &acceptRequest{LossAcceptance{seen.Mark}})
	equal(t, "with an outdated list", node.CodeOf(err), node.Conflict)
	equal(t, "on its record", testkit.Must(m.State(testkit.CommuneScope, h)), "lost")

	seen = testkit.Must(m.list(t.Context(), m.caller, nil))
	left := testkit.Must(m.accept(t.Context(), m.caller, &acceptRequest{LossAcceptance{seen.Mark}}))
	equal(t, "left, and audited", []any{left.Count, m.audited}, "[0 [2]]")
	equal(t, "on its record then", testkit.Must(m.State(testkit.CommuneScope, h)), "accepted")
}

func TestAFileThatIsAttachedAgainIsOfferedAndReported(t *testing.T) {
	m := newMachine(t)
	_, h := m.lose("scan")
	check(t, m.report(t.Context()))
	check(t, m.report(t.Context()))
	equal(t, "heartbeats and offers", []int{m.heartbeats, len(m.offered)}, "[1 0]")
	m.put("scan")
	check(t, m.report(t.Context()))
	equal(t, "once it is back", []any{m.heartbeats, m.offered}, []any{2, []attach.Hash{h}})
}
