package dispatch

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// Cao Bằng, three of its communes that have joined, and one that hasn't.
const (
	caoBang                  = "04"
	baoLam, second, third    = "01290", "01273", "01279"
	latecomer, otherProvince = "01294", "00004"
)

// machine is a node with the feature, and an officer who is signed in there.
type machine struct {
	*Service
	node   *testkit.Node
	eraser *erasures.Service
	caller route.Caller
	t      *testing.T
}

// network is a province with three offices.
type network struct {
	*testkit.World
	t       *testing.T
	joined  []string
	server  *machine
	a, b, c *machine // of baoLam, second and third
}

func newNetwork(t *testing.T) *network {
	t.Parallel()
	n := &network{World: testkit.NewWorld(t), t: t, joined: []string{baoLam, second, third}}
	n.server = n.serveProvince(n.Province(baoLam, second, third, latecomer))
	n.a, n.b, n.c = n.serve(n.Box(baoLam), baoLam), n.serve(n.Box(second), second), n.serve(n.Box(third), third)
	return n
}

func (n *network) serve(at *testkit.Node, commune string) *machine {
	pack := testkit.Pack(n.t)
	return &machine{
		Service: &Service{
			Env: part.Env{
				Unfiltered: at.Engine,
				Pack:       func() *schema.Pack { return pack },
				Scope:      downlink.ScopeOf(commune), Now: n.Now,
			},
			InProvince: func() bool { return true },
		},
		eraser: erasures.New(erasures.Config{
			Env: part.Env{Unfiltered: at.Engine, Now: n.Now}, LoadedPack: pack, SaveIn: at.SaveIn,
		}),
		node: at, t: n.t, caller: route.Caller{Officer: auth.Officer{Name: "Lý Văn Sơn"}, Records: visibletest.All(at)},
	}
}

func (n *network) serveProvince(at *testkit.Node) *machine {
	m := n.serve(at, "")
	store := testkit.Must(attach.OpenStore(n.t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	m.Scope, m.Province = testkit.ProvinceScope, &Province{
		Code: caoBang, SaveIn: at.SaveIn, ApplyErasures: m.eraser.Apply,
		PutFile: store.Put,
		Joined: func() (all []places.Commune, err error) {
			for _, code := range n.joined {
				all = append(all, places.Commune{Code: code})
			}
			return all, nil
		},
	}
	return m
}

// call has machines sync with the province one after the other, as long as a connection would last.
func (n *network) call(machines ...*machine) {
	n.t.Helper()
	for _, m := range machines {
		for range 2 {
			n.Sync(m.node, n.server.node)
			n.relay()
		}
		n.Sync(m.node, n.server.node)
	}
}

func (n *network) relay() {
	n.t.Helper()
	testkit.Check(n.t, n.server.eraser.Apply(n.t.Context()))
	testkit.Check(n.t, n.server.Relay(n.t.Context()))
}

func file(name string) schema.File {
	return schema.File{Hash: sha256.Sum256([]byte(name)), Size: 9, Type: "application/pdf", Name: name}
}

func hashOf(name string) string { return attach.Hash(file(name).Hash).String() }

const signedCopy, wordDraft = "da-ky.pdf", "du-thao.docx"

// issue saves an issued outgoing document with two files.
func (m *machine) issue(more values) crdt.RecordID {
	m.t.Helper()
	all := values{
		"Loai": "QĐ", "TrichYeu": "Phối hợp sửa đường", "SoDi": "12/QĐ-UBND", "NgayBanHanh": "2026-11-20",
		"TrangThai": "issued", "TepDinhKem": []string{file(signedCopy).Item(), file(wordDraft).Item()},
	}
	maps.Copy(all, more)
	return m.node.Create("outgoing", all)
}

func (m *machine) send(id crdt.RecordID, to ...string) error {
	return m.Send(m.t.Context(), m.caller, id, DispatchRequest{To: to, Files: []string{hashOf(signedCopy)}})
}

// sent issues a document and sends it.
func (m *machine) sent(more values, to ...string) crdt.RecordID {
	m.t.Helper()
	id := m.issue(more)
	testkit.Check(m.t, m.send(id, to...))
	return id
}

// writeDispatch saves a dispatch without the checks of Send, as a changed program could.
func (m *machine) writeDispatch(document crdt.RecordID, to string, hashes ...string) {
	m.t.Helper()
	testkit.Check(m.t, dispatches.Save(m.t.Context(), m.Unfiltered, "", dispatches.Put(dispatchKey(document, to, 0),
		dispatches.Document.Set(document.String()), dispatches.To.Set(to), dispatches.Hashes.Set(hashes))))
}

// only returns the one record of an office's incoming register.
func (m *machine) only() engine.Placed {
	m.t.Helper()
	all := m.node.All("documents")
	if len(all) != 1 {
		m.t.Fatalf("the register has %d documents", len(all))
	}
	return all[0]
}

func (m *machine) edit(v values) { m.node.Edit("documents", m.only().ID, v) }

func (m *machine) status(id crdt.RecordID) DispatchStatus {
	m.t.Helper()
	if m.Province != nil {
		return testkit.Must(m.IssueStatus(m.t.Context(), m.caller, id))
	}
	return testkit.Must(m.Status(m.t.Context(), m.caller, id))
}

// states describes each addressee as "CODE STATE NUMBER REASON REPLIES", without what is empty.
func (m *machine) states(id crdt.RecordID) string {
	m.t.Helper()
	var all []string
	for _, a := range m.status(id).Addressees {
		text := fmt.Sprint(a.Code, " ", a.State, " ", a.Number, " ", a.Reason)
		for _, reply := range a.Replies {
			text += " reply " + reply.Number
		}
		all = append(all, strings.Join(strings.Fields(text), " "))
	}
	return strings.Join(all, "; ")
}

func (m *machine) origin() DispatchOrigin {
	m.t.Helper()
	return testkit.Must(m.Origin(m.t.Context(), m.caller, m.only().ID))
}

func (m *machine) notices() (texts []string) {
	for _, notice := range m.node.All("notices") {
		texts = append(texts, fmt.Sprint(notice.Values["NoiDungAnh"], " ", notice.Values["GuiCanBo"]))
	}
	return texts
}

func (m *machine) erase(collection string, id crdt.RecordID) {
	m.t.Helper()
	target := erasures.Target{Collection: collection, Record: id, Fields: []string{"TrichYeu", "TepDinhKem"}}
	testkit.Must(m.eraser.Order(m.t.Context(), erasures.Request{Targets: []erasures.Target{target}}))
}
