package restricted

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	scope  = crdt.Scope("c/01290")
	marker = "quagga"
)

var (
	check, equal, refused = testkit.Check, testkit.Equal, testkit.Refused
	admin                 = auth.Officer{ID: "hoa", Name: "Hoa"}
)

type world struct {
	t         *testing.T
	pack      *schema.Pack // of the machines that are added from now on
	authority *testkit.Authority
	files     *attach.Store // shared, as if attachments arrived at once
	lost      map[crdt.Device]bool
	told      []string
}

type machine struct {
	*Vault
	w      *world
	engine *engine.Bare
	eraser *erasures.Service
	id     string
}

// newWorld returns an office and its main machine.
func newWorld(t *testing.T) (*world, *machine) {
	t.Parallel()
	w := &world{t: t, pack: testkit.Pack(t), authority: testkit.NewAuthority(t), lost: map[crdt.Device]bool{}}
	w.files = testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	main := w.laptop("main")
	main.cfg.Self.Keys.Office = w.authority.Key
	main.cfg.Self.Directory.ObeyBlocks(func(d crdt.Device) bool { return w.lost[d] })
	return w, main
}

func (w *world) laptop(name string) *machine { return w.add(name, identity.RoleLaptop, scope) }
func (w *world) province() *machine          { return w.add("province", identity.RoleHub, "p/04", scope) }
func (w *world) lose(m *machine)             { w.lost[m.cfg.Self.Claims.Device] = true }

func (w *world) add(name string, role identity.Role, scopes ...crdt.Scope) *machine {
	self := w.authority.Certify(name, role, scopes...)
	m := &machine{w: w, engine: testkit.EngineWith(w.t, self, w.pack), id: self.Claims.Device.String()}
	m.eraser = erasures.New(erasures.Config{
		Env: part.Env{Unfiltered: m.engine.Engine, Now: testkit.Now}, LoadedPack: w.pack,
		Device: self.Claims.Device, Silent: true,
		Machines: func(crdt.Scope) []erasures.Machine { return nil },
	})
	m.Vault = testkit.Must(Open(Config{
		Env: part.Env{
			Unfiltered: m.engine.Engine, Rand: rand.Reader,
			Audit: func(context.Context, audit.Act) error { return nil },
		},
		Self: self, LoadedPack: w.pack, Attachments: w.files,
		Erasures: func() *erasures.Service { return m.eraser },
		SaveIn:   testkit.SaveIn(m.engine),
		Notify: func(_ context.Context, n notices.Notice) error {
			w.told = append(w.told, n.Text.EN)
			return nil
		},
	}))
	return m
}

// push gives another machine this one's entries, and runs none of its loops.
func (m *machine) push(to *machine) {
	held := testkit.Must(to.engine.Heads(scope))
	for log, head := range testkit.Must(m.engine.Heads(scope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(m.engine.Segment(log, seq, head.Seq))
			check(m.w.t, to.engine.Ingest(m.w.t.Context(), []*wire.Segment{segment}))
			seq = segment.Last()
		}
	}
}

func (m *machine) runLoops() {
	ctx := m.w.t.Context()
	check(m.w.t, errors.Join(m.eraser.Apply(ctx), m.Share(ctx), m.Sweep(ctx)))
}

// meet lets machines sync and run their loops until nothing is left to do.
func (w *world) meet(all ...*machine) {
	w.t.Helper()
	for range 8 {
		var moved uint64
		for _, from := range all {
			moved -= from.engine.Position()
		}
		for _, from := range all {
			for _, to := range all {
				from.push(to)
			}
		}
		for _, m := range all {
			m.runLoops()
			moved += m.engine.Position()
		}
		if moved == 0 {
			return
		}
	}
	w.t.Fatal("the machines keep writing")
}

func (m *machine) mark(other *machine) {
	m.w.t.Helper()
	check(m.w.t, m.Mark(m.w.t.Context(), admin, other.id))
}

func (m *machine) try(change engine.Change) (id crdt.RecordID, err error) {
	change.Collection = "petitions"
	save := engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{change}}
	ids, err := m.engine.Save(m.w.t.Context(), save)
	if err != nil {
		return id, err
	}
	return ids[0], nil
}

func (m *machine) complain(text string) crdt.RecordID {
	values := map[string]any{"NoiDung": text, "NguoiGui": marker, "VeCanBo": "minh", "TrangThai": "received"}
	return testkit.Must(m.try(engine.Change{Values: values}))
}

func (m *machine) edit(id crdt.RecordID, values map[string]any) {
	m.w.t.Helper()
	_, err := m.try(engine.Change{Record: &id, Values: values})
	check(m.w.t, err)
}

func (m *machine) get(id crdt.RecordID) *engine.View {
	return testkit.Must(m.engine.Get(m.w.t.Context(), "petitions", id))
}

func (m *machine) text(id crdt.RecordID) any { return m.get(id).Values["NoiDung"] }

// texts returns the values that stand side by side in the record's text, the shown one first.
func (m *machine) texts(id crdt.RecordID) (all []any) {
	for _, s := range m.get(id).Cells["NoiDung"].Siblings {
		all = append(all, s.Value)
	}
	return all
}

func (m *machine) sortedTexts(id crdt.RecordID) (all []string) {
	for _, text := range m.texts(id) {
		all = append(all, fmt.Sprint(text))
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// holdsMarker reports whether any entry of the machine's logs has the marker readable.
func (m *machine) holdsMarker() bool {
	for log, head := range testkit.Must(m.engine.Heads(scope)) {
		for seq := uint64(1); seq <= head.Seq; seq++ {
			if bytes.Contains(testkit.Must(m.engine.Entry(log, seq)), []byte(marker)) {
				return true
			}
		}
	}
	return false
}

func (w *world) readableFile(name, content string) schema.File {
	hash, size, err := w.files.Put(w.t.Context(), strings.NewReader(content))
	check(w.t, err)
	return schema.File{Hash: hash, Size: size, Type: "text/plain", Name: name}
}

// readFile returns the name and the content of an encrypted attachment.
func (m *machine) readFile(item string) (string, error) {
	file, content, err := m.OpenFile(testkit.Must(schema.ParseFile(item)))
	if err != nil {
		return "", err
	}
	return file.Name + ": " + string(testkit.Must(io.ReadAll(content))), content.Close()
}
