package recovery_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// work makes random changes to a few petitions and dossiers, a minute apart.
type work struct {
	t       *testing.T
	random  *rand.Rand
	office  *office // has the clock
	records []engine.Change
	step    int
}

func (w *work) now() time.Time { return testkit.Start.Add(time.Duration(w.office.elapsed.Load())) }

// peer returns another machine, which may give its records the ids of release 1.0.0.
func (w *work) peer(name string) *engine.Engine {
	cfg := engine.Config{Now: w.now, PositionalIDs: w.random.IntN(2) == 0}
	return testkit.Engine(w.t, testkit.Key(name), cfg).Engine
}

func (w *work) create(e *engine.Engine) {
	c := engine.Change{Collection: "petitions", Values: values{"NoiDung": "new"}}
	switch w.random.IntN(3) {
	case 0:
		c.Key = fmt.Sprint("key ", len(w.records))
	case 1:
		c = engine.Change{Collection: "dossiers", Values: values{
			"MaTTHC": "1.001193", "ChuHoSo": "Lan",
			"Phi": int64(5000), "NgayThuPhi": w.now().UnixMilli(), "NguoiThuPhi": "Hoa",
		}}
	}
	w.office.elapsed.Add(int64(time.Minute))
	id := change(w.t, e, "hoa", c)
	w.records = append(w.records, engine.Change{Collection: c.Collection, Record: &id})
}

// change makes one change to a record on each of some machines, if the first has the record.
func (w *work) change(c engine.Change, on ...*engine.Engine) {
	shown, held := shownBy(w.t, on[0])[*c.Record]
	w.step++
	switch kind := w.random.IntN(7); {
	case !held:
		return
	case shown.Deleted:
		c.Restore = true
	case kind == 0:
		c.Delete = true
	case c.Collection == "dossiers" && kind < 4:
		c.Values = values{"Phi": int64(1000 * w.step), "LyDoDinhChinh": "miscounted"}
	case c.Collection == "dossiers":
		c.Values = values{"ChuHoSo": fmt.Sprint("Lan ", w.step)}
	case kind < 3:
		c.Values = values{"PhoiHop": []string{"a", "b", "c"}[w.step%3:]}
	default:
		c.Values = values{[]string{"NoiDung", "DiaDiem"}[kind%2]: fmt.Sprint("text ", w.step)}
	}
	w.office.elapsed.Add(int64(time.Minute))
	for _, e := range on {
		change(w.t, e, fmt.Sprint("officer ", w.step), c)
	}
}

func TestAnyAcceptedLossKeepsWhatTheRecordsShow(t *testing.T) {
	for i := range testsize.Of(uint64(10)) {
		t.Run(fmt.Sprint("seed ", *seed+i), func(t *testing.T) {
			o := newOffice(t)
			w := &work{t: t, random: rand.New(rand.NewPCG(*seed+i, 0)), office: o}
			colleague, holder, control := w.peer("colleague"), w.peer("holder"), w.peer("control")
			both := []*engine.Engine{o.Engine, colleague}
			w.create(o.Engine)
			w.create(colleague)
			partial := w.peer("partial")
			for step := range 50 {
				if step == 30 {
					push(t, o.Engine, partial)
				}
				switch e, kind := w.random.IntN(2), w.random.IntN(10); {
				case kind == 0:
					w.create(both[e])
				case kind < 4:
					push(t, both[e], both[1-e])
				default:
					w.change(w.records[w.random.IntN(len(w.records))], both[e])
				}
			}
			syncAll(t, o.Engine, colleague, holder, control)
			want := shownBy(t, o.Engine)

			for log, head := range testkit.Must(o.Engine.Heads(testkit.CommuneScope)) {
				devices := []crdt.Device{o.device(), identity.DeviceOf(identity.Public(testkit.Key("colleague")))}
				if n := uint64(slices.Index(devices, log.Device)); (*seed+i)%3 != n {
					random := rand.New(rand.NewPCG(*seed+i, n+1))
					first := 1 + random.Uint64N(head.Seq)
					o.loseEntries(log.Device, first, first+random.Uint64N(8))
				}
			}
			if w.random.IntN(2) == 0 {
				o.mustRepair("")
			}
			o.acceptLoss()
			o.wantSound("after accepting the loss")
			wantShown(t, "after accepting the loss", o.Engine, want)
			fresh := w.peer("fresh")
			push(t, o.Engine, fresh)
			wantShown(t, "at a fresh peer", fresh, want)

			push(t, o.Engine, partial)
			for id, r := range shownBy(t, partial) { // It may ask about a value that only a lost save had replaced.
				if r.Deleted != want[id].Deleted || len(r.Conflicts) == 0 && !reflect.DeepEqual(r.Values, want[id].Values) {
					t.Errorf("at a peer with a part of the history, record %v is\n%+v, want\n%+v", id, r, want[id])
				}
			}

			// Work goes on apart, and then the history turns up. The control has lost nothing.
			for range 12 {
				n := w.random.IntN(len(w.records))
				w.change(w.records[n], []*engine.Engine{o.Engine, holder}[n%2], control)
			}
			syncAll(t, o.Engine, holder, fresh, partial)
			wantShown(t, "with the lost history", fresh, shownBy(t, control))
			o.wantSound("with the lost history")
		})
	}
}
