package savetime_test

import (
	"math"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	day      = 24 * time.Hour
	year     = 365 * day
	register = "meetings"
)

type values = map[string]any

// office has two machines that share one record.
type office struct {
	*testkit.World
	t           *testing.T
	box, laptop *testkit.Node
	id          crdt.RecordID
}

func newOffice(t *testing.T) *office {
	w := testkit.NewWorld(t)
	o := &office{World: w, t: t, box: w.Box("01279"), laptop: w.Laptop("01279")}
	o.id = o.create()
	w.Sync(o.box, o.laptop)
	return o
}

func (o *office) create() crdt.RecordID {
	return o.box.Create(register, values{"Ten": "Giao ban", "Ngay": "2026-11-02"})
}

// edit writes a field eight seconds later, and syncs.
func (o *office) edit(n *testkit.Node, field, value string) {
	o.Advance(8 * time.Second)
	n.Edit(register, o.id, values{field: value})
	o.Sync(o.box, o.laptop)
}

// leap makes one save on the box with its clock a year ahead.
func (o *office) leap() {
	o.box.Clock.Shift(year)
	o.edit(o.box, "DiaDiem", "ahead")
	o.box.Clock.Shift(0)
}

func (o *office) view(n *testkit.Node) *engine.View {
	return testkit.Must(n.Get(o.t.Context(), register, o.id))
}

func (o *office) saves(n *testkit.Node) []engine.Saved {
	return testkit.Must(n.History(o.t.Context(), register, o.id, "", 100)).Saves
}

func (o *office) lastEntry(n *testkit.Node) *crdt.Entry {
	seq := testkit.Must(n.Heads(n.Log().Scope))[n.Log()].Seq
	entries := testkit.Must(n.Segment(n.Log(), seq-1, seq)).Entries
	return testkit.Must(wire.DecodeEntry(entries[len(entries)-1]))
}

// witness gives both machines a checkpoint that has the box's saves, from a province whose time is ahead.
func (o *office) witness(ahead time.Duration) {
	ms, last := o.Now().Add(ahead).UnixMilli(), o.lastEntry(o.box)
	c := crdt.Checkpoint{TimeMS: ms, Witnesses: []crdt.Witness{{Log: last.Log, Seq: last.Seq, TimeMS: ms}}}
	o.box.Obey(c)
	o.laptop.Obey(c)
}

// lastSaveIsAt fails unless both machines show the last save at a time, and without a doubt.
func (o *office) lastSaveIsAt(at time.Time) {
	o.t.Helper()
	ms := at.UnixMilli()
	for _, n := range []*testkit.Node{o.box, o.laptop} {
		v, save := o.view(n), o.saves(n)[0]
		value := v.Cells[save.Wrote[0].Field].Siblings[0]
		testkit.Equal(o.t, "times", []int64{v.UpdatedMS, save.AtMS, save.EffectiveMS, value.AtMS, value.EffectiveMS},
			[]int64{ms, ms, ms, ms, ms})
		testkit.Equal(o.t, "doubts",
			[]bool{v.UpdatedUncertain, save.Uncertain, save.Suspect, value.Uncertain, value.Suspect}, make([]bool, 5))
	}
}

func TestMarkFollowsTheFormat(t *testing.T) {
	entry := &crdt.Entry{Stamp: crdt.StampAt(9), Epoch: 3}
	testkit.Equal(t, "unmarked", savetime.OfEntry(entry), savetime.Time{MS: 9})
	savetime.Mark(entry, 2, true)
	testkit.Equal(t, "the epoch", entry.Epoch, uint64(0x8000_0000_0014_0003))
	for ms, want := range map[int64]int64{-1: 0, 5: 5, math.MaxInt64: 1<<44 - 1} {
		entry := &crdt.Entry{Epoch: math.MaxInt64}
		savetime.Mark(entry, ms, false)
		testkit.Equal(t, "marked", savetime.OfEntry(entry), savetime.Time{MS: want, Carried: true})
	}
}

func TestRightClockAddsNothingToASave(t *testing.T) {
	o := newOffice(t)
	o.laptop.Clock.Shift(2 * time.Minute)
	o.edit(o.laptop, "DiaDiem", "a")
	o.witness(time.Minute)
	o.edit(o.box, "DiaDiem", "b")
	testkit.Equal(t, "the epoch", o.lastEntry(o.box).Epoch, 0)
}

func TestBoxThatRanAYearAheadForEightSecondsDatesLaterSavesToday(t *testing.T) {
	o := newOffice(t)
	o.leap()
	o.edit(o.laptop, "ChuTri", "a")
	o.lastSaveIsAt(o.Now())
	o.edit(o.box, "ThuKy", "b")
	o.lastSaveIsAt(o.Now())
	testkit.Equal(t, "the stamp stays ahead", o.lastEntry(o.box).Stamp.Millis() > o.Now().Add(day).UnixMilli(), true)
	o.witness(0)
	o.lastSaveIsAt(o.Now())

	o.id = o.create()
	testkit.Equal(t, "created", o.view(o.box).CreatedMS, o.Now().UnixMilli())
	o.box.Write(engine.Change{Collection: register, Record: &o.id, Delete: true})
	deleted := testkit.Must(o.box.Deleted(t.Context(), register, "", 1)).Items[0]
	testkit.Equal(t, "deleted", []any{deleted.AtMS, deleted.Edited}, []any{o.Now().UnixMilli(), false})
}

func TestStoreThatAnEarlierReleaseLeftInTheFutureDatesNewSavesToday(t *testing.T) {
	o := newOffice(t)
	o.box.RestartWithStampsOnly(true)
	o.leap()
	o.edit(o.box, "ChuTri", "stuck")
	o.box.RestartWithStampsOnly(false)
	v := o.view(o.box)
	testkit.Equal(t, "uncertain", []bool{v.CreatedUncertain, v.UpdatedUncertain}, "[false true]")
	o.witness(0)
	stuck := o.saves(o.box)[0]
	testkit.Equal(t, "witnessed", []any{stuck.EffectiveMS, stuck.Suspect}, []any{o.Now().UnixMilli(), true})

	o.edit(o.box, "ThuKy", "today")
	saved := o.Now()
	o.lastSaveIsAt(saved)
	o.Advance(2 * year)
	o.lastSaveIsAt(saved)
	testkit.Equal(t, "uncertain when its day has passed", o.saves(o.box)[1].Uncertain, true)
}

func TestProvinceThatStartedOnceAYearAheadMovesNoDate(t *testing.T) {
	o := newOffice(t)
	o.box.Obey(crdt.Checkpoint{TimeMS: o.Now().Add(year).UnixMilli()}) // Without a witness, it moves no stamp.
	o.edit(o.box, "DiaDiem", "a")
	o.lastSaveIsAt(o.Now())
	o.witness(year)
	o.edit(o.box, "DiaDiem", "b")
	saved := o.Now()
	o.lastSaveIsAt(saved)
	o.witness(year)
	o.Advance(2 * year)
	o.lastSaveIsAt(saved)
}

func TestProvinceWhoseTimeLagsMovesNoDate(t *testing.T) {
	o := newOffice(t)
	o.edit(o.box, "DiaDiem", "a")
	o.witness(-3 * day)
	o.lastSaveIsAt(o.Now())
}

func TestDoubtedSaveIsUncertainOnOtherMachines(t *testing.T) {
	o := newOffice(t)
	o.box.Clock.Shift(-3 * day)
	o.box.Clock.Doubt(true)
	testkit.Equal(t, "judged by a doubted clock", o.view(o.box).CreatedUncertain, false)
	o.edit(o.box, "DiaDiem", "a")
	save := o.saves(o.laptop)[0]
	testkit.Equal(t, "the save", []any{save.AtMS, save.Uncertain, save.Suspect, len(save.Wrote)},
		[]any{o.box.Clock.Now().UnixMilli(), true, false, 1})

	rows := []engine.Row{{Key: "1", Values: values{"Ten": "Nhập", "Ngay": "2026-11-03"}}}
	testkit.Must(o.box.Upsert(t.Context(), "hoa", register, rows, false))
	o.id = crdt.RefByKey(o.box.Log().Scope, register, "1").ID()
	o.Sync(o.box, o.laptop)
	testkit.Equal(t, "an imported record", o.view(o.laptop).CreatedUncertain, true)
}

func TestHistoryAndLastWriterFollowVersions(t *testing.T) {
	o := newOffice(t)
	o.laptop.Clock.Shift(-3 * day)
	o.edit(o.laptop, "ChuTri", "first")
	testkit.Equal(t, "after the creation", o.view(o.box).UpdatedMS, o.laptop.Clock.Now().UnixMilli())
	o.edit(o.box, "ChuTri", "second")
	o.leap()
	o.edit(o.laptop, "DiaDiem", "fourth")
	o.edit(o.laptop, "ThuKy", "fifth")
	lastMS := o.laptop.Clock.Now().UnixMilli()
	o.Advance(2 * year)

	var order []any
	for cursor, more := "", true; more; {
		page := testkit.Must(o.box.History(t.Context(), register, o.id, cursor, 1))
		order, cursor, more = append(order, page.Saves[0].Wrote[0].Value), page.Next, page.Next != ""
	}
	testkit.Equal(t, "the history", order, "[fifth fourth ahead second first true]")
	testkit.Equal(t, "the last save", o.view(o.box).UpdatedMS, lastMS)
}

func TestEarlierReleaseSettlesConcurrentSavesAlike(t *testing.T) {
	o := newOffice(t)
	o.laptop.RestartWithStampsOnly(true)
	o.leap()
	o.box.Edit(register, o.id, values{"DiaDiem": "by the stuck stamp"})
	o.edit(o.laptop, "DiaDiem", "later")
	testkit.Equal(t, "shown", o.view(o.box).Values["DiaDiem"], "by the stuck stamp")
	testkit.Equal(t, "the record", o.view(o.box).Values, o.view(o.laptop).Values)
}

func TestErasureKeepsTheTimeOfASave(t *testing.T) {
	o := newOffice(t)
	o.leap()
	o.edit(o.box, "ChuTri", "a")
	testkit.Check(t, o.box.Erase(testkit.Must(o.box.ErasureOf(t.Context(), "1", register, o.id))))
	o.lastSaveIsAt(o.Now())
}
