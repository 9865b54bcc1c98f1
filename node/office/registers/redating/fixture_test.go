package redating

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

const (
	day   = 24 * time.Hour
	year  = 365 * day
	birth = "1.001193" // due on the same day
)

var (
	check, equal = testkit.Check, testkit.Equal
	chairman     = auth.Officer{ID: "pao", Name: "Páo", Roles: []string{"lanh-dao"}}
	deputy       = auth.Officer{ID: "son", Name: "Sơn", Roles: []string{"lanh-dao"}}
	noBattery    = time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC)
)

// office begins on Monday, 23 November 2026, at 09:30.
type office struct {
	*testkit.World
	t        *testing.T
	machines []*machine
}

// machine has a real engine and a real clock.
type machine struct {
	*office
	*Service
	node  *testkit.Node
	clock *clocktest.Machine
	desk  *reception.Desk
}

func newOffice(t *testing.T) *office {
	o := &office{World: testkit.NewWorld(t), t: t}
	o.Pack = testkit.Pack(t)
	return o
}

// add starts a machine whose system clock is ahead by some time.
func (o *office) add(ahead time.Duration) *machine {
	m := &machine{office: o, node: o.Laptop("03646"), clock: clocktest.New(o.t, o.Now().Add(ahead))}
	m.desk = &reception.Desk{Engine: m.node, Pack: func() *schema.Pack { return o.Pack }, Now: m.node.Clock.Now}
	o.machines = append(o.machines, m)
	m.start()
	return m
}

func (o *office) pass(d time.Duration) {
	o.Advance(d)
	for _, m := range o.machines {
		m.clock.Pass(d)
	}
}

func (m *machine) start() {
	env := part.Env{Unfiltered: m.node.Engine, Pack: m.desk.Pack, Clock: m.clock.Clock, Scope: "c/03646"}
	m.Service = New(Config{env, m.node.ID, crdt.Device.String})
	m.publish()
}

// tellEngine gives the engine the clock's time and doubt.
func (m *machine) tellEngine() {
	m.node.Clock.Shift(m.clock.Now().Sub(m.Now()))
	m.node.Clock.Doubt(m.clock.Doubted())
}

func (m *machine) publish() {
	m.tellEngine()
	check(m.t, m.Publish(m.t.Context()))
}

// reboot turns the machine off for a while, after which its system clock is ahead by some time.
func (m *machine) reboot(off, ahead time.Duration) {
	m.Advance(off)
	for _, other := range m.machines {
		if other != m {
			other.clock.Pass(off)
		}
	}
	m.clock.Reboot(m.Now().Add(ahead))
	m.start()
}

// answer gives the clock a person's word, which is ahead of the truth by some time.
func (m *machine) answer(ahead time.Duration) {
	check(m.t, m.clock.Set(m.Now().Add(ahead)))
	m.publish()
}

func (m *machine) hearProvince(ahead time.Duration) {
	m.clock.Hear(clock.Peer{Device: "province", IsServer: true, Time: m.Now().Add(ahead)})
	m.publish()
}

func (m *machine) meet(other *machine) { m.Sync(m.node, other.node) }

func (m *machine) register(id string) *schema.Collection {
	c, _ := m.Pack.Collection(id)
	return c
}

func (m *machine) saver() saving.Saver {
	return saving.Saver{SaveUnfiltered: m.node.Save, Unfiltered: m.node, Author: chairman.Name, Office: &workflow.Office{
		Engine: m.node, Whole: m.node, Desk: m.desk, Officers: []auth.Officer{chairman, deputy}, Me: chairman,
	}}
}

func (m *machine) create(register string, said values) *engine.View {
	defer m.pass(time.Second)
	return testkit.Must(m.saver().Save(m.t.Context(), m.register(register), engine.Change{Values: said}))
}

// receive saves a dossier as the reception's page does.
func (m *machine) receive(more values) *engine.View {
	said := testkit.Must(m.desk.Due(reception.Ask{Procedure: birth})).Values(m.register("dossiers"))
	said["MaTTHC"], said["ChuHoSo"] = birth, "Vàng Thị Thử"
	maps.Copy(said, more)
	return m.create("dossiers", said)
}

func (m *machine) move(v *engine.View, move string, said values) {
	change := engine.Change{Record: &v.ID, Seen: m.get(v).Version, Values: said}
	testkit.Must(m.saver().Move(m.t.Context(), m.register(v.Collection), move, change))
	m.pass(time.Second)
}

func (m *machine) get(v *engine.View) *engine.View {
	return testkit.Must(m.node.Get(m.t.Context(), v.Collection, v.ID))
}

func (o *office) show(ms int64) string {
	return time.UnixMilli(ms).In(o.Pack.Zone()).Format("2006-01-02 15:04")
}

func (m *machine) expect(v *engine.View, field, want string) {
	m.t.Helper()
	equal(m.t, field, m.show(momentOf(m.register(v.Collection), field, m.get(v).Values)), want)
}

func (m *machine) leader() route.Caller {
	return route.Caller{Officer: chairman, Records: visibletest.All(m.node)}
}

func (m *machine) list() []MisdatedRecord {
	m.t.Helper()
	m.publish()
	records := testkit.Must(m.List(m.t.Context(), m.leader(), nil)).Records
	equal(m.t, "the leader is told", testkit.Must(m.Waiting(m.t.Context(), m.leader(), nil)).Waiting, len(records) > 0)
	return records
}

func (m *machine) expectListed(want ...Reason) {
	m.t.Helper()
	var reasons []Reason
	for _, r := range m.list() {
		reasons = append(reasons, r.Reason)
	}
	equal(m.t, "listed", reasons, want)
}

func (m *machine) try(said DateDecision, records ...MisdatedRecord) (DatesDecided, error) {
	for _, r := range records {
		said.Keys = append(said.Keys, r.Key)
	}
	return m.Decide(m.t.Context(), m.leader(), &struct{ Body DateDecision }{said})
}

func (m *machine) decideAll(said DateDecision) {
	m.t.Helper()
	records := m.list()
	equal(m.t, "outcome", testkit.Must(m.try(said, records...)), DatesDecided{Decided: max(1, len(records))})
	m.expectListed()
}

func (m *machine) acceptAll() {
	m.t.Helper()
	m.decideAll(DateDecision{})
}

func (m *machine) heads() map[crdt.LogID]crdt.Head { return testkit.Must(m.node.Heads("c/03646")) }
