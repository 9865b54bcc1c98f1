//go:build integration

package daemon_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// This file gives an aged office a laptop that works apart from it, and its province further communes.

// neighbours are the communes besides the measured one. Their machines are bare engines.
var neighbours = []string{"01294", "01297", "01304"}

// otherMachines are those that no request is made to.
type otherMachines struct {
	world   *testkit.World
	laptop  *testkit.Node      // of the measured office
	offices [][2]*testkit.Node // two for each neighbour
	pairs   int                // how many have been entered in each commune
}

func newOtherMachines(t *testing.T) *otherMachines {
	m := &otherMachines{world: testkit.NewWorld(t)}
	m.laptop = m.world.Laptop(officeRequest().Commune)
	for _, code := range neighbours {
		m.offices = append(m.offices, [2]*testkit.Node{m.world.Box(code), m.world.Laptop(code)})
	}
	return m
}

func (m *otherMachines) setClock(now time.Time) { m.world.Advance(now.Sub(m.world.Now())) }

func agedCommunes() []string { return append([]string{officeRequest().Commune}, neighbours...) }

// missing returns the entries of a scope that one engine has and another lacks.
func missing(from, to *engine.Engine, scope crdt.Scope) (segments []*wire.Segment) {
	held := testkit.Must(to.Heads(scope))
	for log, head := range testkit.Must(from.Heads(scope)) {
		for seq := held[log].Seq; seq < head.Seq; seq = segments[len(segments)-1].Last() {
			segments = append(segments, testkit.Must(from.Segment(log, seq, head.Seq)))
		}
	}
	return segments
}

func (n *stillNode) takeFrom(from *engine.Engine, scope crdt.Scope) {
	for _, segment := range missing(from, n.Engine(), scope) {
		must(n.t, n.TakeIn(n.t.Context(), []*wire.Segment{segment}))
	}
}

// syncNeighbours brings their work to the province, and the province's to their main machines.
func (o *agedOffice) syncNeighbours() {
	for i, machines := range o.others.offices {
		scope := downlink.ScopeOf(neighbours[i])
		for _, m := range machines {
			o.province.takeFrom(m.Engine, scope)
		}
		for _, segment := range missing(o.province.Engine(), machines[0].Engine, scope) {
			must(o.t, machines[0].Ingest(o.t.Context(), []*wire.Segment{segment}))
		}
	}
	o.province.settle()
}

// enterAgainAndSettle has the laptop enter a year's finished dossiers again. An officer keeps the first copies.
func (o *agedOffice) enterAgainAndSettle(prefix string, work []sample.Record) {
	c, _ := o.office.Pack().Collection("dossiers")
	var settled []engine.Change
	for _, r := range work {
		if r.Collection != c.ID || r.Key == "" || !c.Done(r.Values) {
			continue
		}
		values := maps.Clone(r.Values)
		delete(values, c.CodeField)
		kept := crdt.RefByKey(agedScope(), c.ID, prefix+r.Key).ID()
		copied := o.others.laptop.Create(c.ID, values)
		o.office.takeFrom(o.others.laptop.Engine, agedScope())
		seen := testkit.Must(o.office.Engine().Get(o.t.Context(), c.ID, copied)).Version
		settled = append(settled, engine.Change{Collection: c.ID, Record: &copied, Seen: seen, Delete: true},
			engine.Change{Collection: naturalkey.Decisions, Key: naturalkey.PairKey(kept, copied), Values: object{
				naturalkey.FieldDecision: kept.String(), naturalkey.FieldRemovedIn: c.ID,
			}})
	}
	testkit.Must(o.office.Engine().Save(o.t.Context(), engine.Save{
		Officer: "Huệ", Class: crdt.ClassRecords, Keeper: naturalkey.Keeper, Changes: settled,
	}))
	o.sync()
}

// receiveTwice has two machines of each commune receive the same dossiers, the laptop with a wrong identity number.
// Once the returned function has corrected that, they are pairs. Nobody decides about them.
func (o *agedOffice) receiveTwice(pairs int) (correct func()) {
	first := o.others.pairs
	receive := func(e *engine.Engine, number string) (ids []crdt.RecordID) {
		var all []engine.Change
		for i := range pairs {
			all = append(all, engine.Change{Collection: "dossiers", Values: object{
				"ChuHoSo": "Người Mẫu", "MaTTHC": "1.001193", "NgayTiepNhan": o.now().UnixMilli(),
				"MaDoiTuong": fmt.Sprintf(number, first+i),
			}})
		}
		for some := range slices.Chunk(all, 25) {
			save := engine.Save{Officer: "Huệ", Class: crdt.ClassRecords, Changes: some}
			ids = append(ids, testkit.Must(e.Save(o.t.Context(), save))...)
		}
		return ids
	}
	syncAll := func() {
		o.office.takeFrom(o.others.laptop.Engine, agedScope())
		o.sync()
		o.syncNeighbours()
	}
	const right, wrong = "004190%06d", "004191%06d"
	receive(o.office.Engine(), right)
	copies := map[*testkit.Node][]crdt.RecordID{o.others.laptop: receive(o.others.laptop.Engine, wrong)}
	for _, machines := range o.others.offices {
		receive(machines[0].Engine, right)
		copies[machines[1]] = receive(machines[1].Engine, wrong)
	}
	syncAll()
	return func() {
		for laptop, ids := range copies {
			for i, id := range ids {
				laptop.Edit("dossiers", id, object{"MaDoiTuong": fmt.Sprintf(right, first+i)})
			}
		}
		o.others.pairs += pairs
		syncAll()
	}
}

// checkUndecided fails unless this month's figure counts both records of every open pair.
func (o *agedOffice) checkUndecided(t *testing.T) {
	for n, communes := range map[*stillNode]int{o.office: 1, o.province: len(agedCommunes())} {
		got, _ := n.do("GET", "figures/dossiers.received", nil)["reach"].(object)["undecided"].(float64)
		if want := 2 * o.others.pairs * communes; int(got) != want {
			t.Errorf("the %s counts %v undecided dossiers, want %d", n.kind, got, want)
		}
	}
}
