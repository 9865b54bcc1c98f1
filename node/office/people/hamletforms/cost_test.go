package hamletforms

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// stormNight is an office that has entered half of its forms. Each fiftieth has a missing person, the rest zeros.
type stormNight struct {
	*network
	acknowledger *Acknowledger
	dangers      *Dangers
}

func newStormNight(t testing.TB, count int) *stormNight {
	n := networkOf(t)
	s := &stormNight{n, &Acknowledger{Env: n.box.Env, HasFile: n.box.Photos.Has}, n.box.dangersService()}
	testkit.Must(n.box.reports().BeginDisasterOf(t.Context(), "Hoa", "storm", n.Now(), nil))
	for some := range slices.Chunk(s.receive(count)[:count/2], formsPerPage) {
		n.box.enterTogether("", some...)
	}
	s.work()
	s.work()
	return s
}

func (s *stormNight) receive(count int) (ids []crdt.RecordID) {
	var changes []engine.Change
	for range count {
		s.delivered++
		var says people
		if s.delivered%50 == 0 {
			says = people{0, 1, 0}
		}
		form := append(saying(fmt.Sprint("Lò Văn ", s.delivered), says), forms.Received.Set(s.Now().UnixMilli()))
		changes = append(changes, forms.Put(fmt.Sprintf("%032x", s.delivered), form...))
	}
	for some := range slices.Chunk(changes, crdt.MaxRecords) {
		save := forms.NewSave(program, some...)
		save.Scope = officeScope
		ids = append(ids, testkit.Must(s.server.node.SaveIn(s.t.Context(), []engine.Save{save}))[0]...)
	}
	s.Sync(s.box.node, s.server.node)
	return ids
}

// work does what follows any change: the loops run, and the open pages ask for their counts and the red line.
func (s *stormNight) work() {
	ctx, m := s.t.Context(), s.box
	testkit.Check(s.t, errors.Join(s.acknowledger.Acknowledge(ctx), m.Follow(ctx), s.dangers.NoteReported(ctx)))
	testkit.Must(m.count(ctx, m.caller, &countInput{}))
	testkit.Must(s.dangers.List())
}

func (s *stormNight) show() { s.box.list(HamletFormSearch{State: stateWaiting}) }

func (s *stormNight) enter(id crdt.RecordID) {
	s.box.enterTogether("", id)
	s.work()
}

func TestOneMoreFormCostsTheSameReadsHoweverManyThereAre(t *testing.T) {
	t.Parallel()
	reads := func(count int) map[string]int {
		s := newStormNight(t, count)
		id, box := s.receive(1)[0], s.box.node
		return map[string]int{
			"its arrival": box.Reads(s.work), "the list": box.Reads(s.show), "its entry": box.Reads(func() { s.enter(id) }),
		}
	}
	few, many := reads(2*formsPerPage), reads(4*formsPerPage) // Both fill a page of the list.
	for step := range few {
		if many[step] > few[step]+few[step]/10 {
			t.Errorf("%s takes %d reads, and %d among twice as many forms", step, few[step], many[step])
		}
	}
}

func TestFollowingBuildsNoChainOfAnUnchangedForm(t *testing.T) {
	allocations := func(count int) float64 {
		s := newStormNight(t, count)
		return testing.AllocsPerRun(20, func() { testkit.Check(t, s.box.Follow(t.Context())) })
	}
	const count = 50
	if few, many := allocations(count), allocations(2*count); many > few+count/2 {
		t.Errorf("a pass makes %.0f allocations, and %.0f with %d more forms", few, many, count)
	}
}

func TestGroupingFormsByHamletCopiesEachOnce(t *testing.T) {
	const count = 2000
	x := index{pack: testkit.Pack(t), rows: map[crdt.RecordID]row{}}
	for i := range count {
		id := crdt.RecordID{byte(i), byte(i >> 8)}
		x.rows[id] = row{ID: id, Scope: officeScope}
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	x.byHamlet()
	runtime.ReadMemStats(&after)
	if got, once := after.TotalAlloc-before.TotalAlloc, uint64(count*reflect.TypeFor[row]().Size()); got > 2*once {
		t.Errorf("it allocates %d bytes for forms of %d", got, once)
	}
}

func BenchmarkOneMoreForm(b *testing.B) {
	for _, count := range []int{200, 2000} {
		s := newStormNight(b, count)
		measure := func(name string, step func(crdt.RecordID)) {
			b.Run(fmt.Sprint(name, "/", count), func(b *testing.B) {
				for b.Loop() {
					b.StopTimer()
					id := s.receive(1)[0]
					b.StartTimer()
					step(id)
				}
			})
		}
		measure("arrival", func(crdt.RecordID) { s.work() })
		measure("list", func(crdt.RecordID) { s.show() })
		s.work()
		measure("entry", s.enter)
	}
}
