package numbering

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const incoming, outgoing = "documents", "outgoing"

var check, equal, refused = testkit.Check, testkit.Equal, testkit.Refused

// office is some machines with real engines, which meet only when a test says so.
type office struct {
	*testkit.World
	t        *testing.T
	machines []NumberingMachine
	rand     *rand.ChaCha8
}

type machine struct {
	*Service
	*office
	node  *testkit.Node
	ahead time.Duration // how wrong its clock is
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	return &office{World: testkit.NewWorld(t), t: t, rand: rand.NewChaCha8([32]byte{})}
}

func (o *office) add(name string) *machine {
	n := o.Laptop("00001")
	o.machines = append(o.machines, NumberingMachine{n.ID.String(), name})
	return o.run(n)
}

func (o *office) run(n *testkit.Node) *machine {
	m, pack := &machine{office: o, node: n}, testkit.Pack(o.t)
	m.Service = New(Config{
		Env: part.Env{
			Unfiltered: n.Engine,
			Pack:       func() *schema.Pack { return pack },
			Scope:      "c/00001", Rand: o.rand,
			Now: func() time.Time { return o.Now().Add(m.ahead) },
		},
		Device:   n.ID.String(),
		Machines: func() []NumberingMachine { return o.machines },
	})
	return m
}

// backup returns a function that starts a copy of the machine as it is now.
func (m *machine) backup() func() *machine {
	open := m.node.Backup()
	m.Service = New(m.cfg)
	m.cfg.Unfiltered = m.node.Engine // which was opened again
	return func() *machine { return m.run(open()) }
}

// meet syncs two machines until their loops have nothing more to say.
func (m *machine) meet(other *machine) {
	for range 2 {
		m.Push(m.node, other.node)
		other.give()
		m.Push(other.node, m.node)
		m.give()
	}
}

func (m *machine) give() { check(m.t, m.Give(m.t.Context())) }

func (m *machine) appoint(id string, holder *machine) {
	m.t.Helper()
	check(m.t, m.Appoint(m.t.Context(), "minh", id, holder.cfg.Device))
}

func (m *machine) tryConfirm(id string, said NumberConfirmation) error {
	defer m.give()
	return m.Confirm(m.t.Context(), "lan", id, said)
}

func (m *machine) confirm(id string, last int64) {
	m.t.Helper()
	check(m.t, m.tryConfirm(id, NumberConfirmation{Last: last}))
}

// issue saves an outgoing document that waits for its number.
func (m *machine) issue(kind string) crdt.RecordID {
	return m.ask(outgoing, map[string]any{"Loai": kind, "KyHieu": kind + "-UBND", "TrangThai": "numbering"})
}

// receive saves an incoming document that waits for its number.
func (m *machine) receive() crdt.RecordID {
	return m.ask(incoming, map[string]any{"NgayDen": m.cfg.Now().UnixMilli()})
}

func (m *machine) ask(register string, values map[string]any) crdt.RecordID {
	m.Advance(time.Second)
	values["TrichYeu"], values["XinSoLuc"] = "Thử", m.Now().UnixMilli()
	id := m.node.Create(register, values)
	m.give()
	return id
}

func (m *machine) view(register string, id crdt.RecordID) *engine.View {
	return testkit.Must(m.node.Get(m.t.Context(), register, id))
}

func (m *machine) number(id crdt.RecordID) any  { return m.view(outgoing, id).Values["SoDi"] }
func (m *machine) arrival(id crdt.RecordID) any { return m.view(incoming, id).Values["SoDen"] }

func (m *machine) status() NumberingStatus { return testkit.Must(m.Status()) }

func (m *machine) series(id string) NumberSeries {
	for _, sr := range m.status().Series {
		if sr.ID == id {
			return sr
		}
	}
	return NumberSeries{}
}

func (m *machine) renumber(register string, id crdt.RecordID, typed string) error {
	defer m.give()
	v := m.view(register, id)
	return m.Renumber(m.t.Context(), "lan", v, v.Version, typed)
}
