package recovery_test

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"sort"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

type values = map[string]any

// newPeer returns another machine of the office, which needs no repair.
func newPeer(t *testing.T, name string) *engine.Engine {
	return testkit.Engine(t, testkit.Key(name), engine.Config{}).Engine
}

// push gives one engine what it lacks of another's logs, encoded as a connection carries it.
func push(t *testing.T, from, to *engine.Engine) {
	t.Helper()
	held := testkit.Must(to.Heads(testkit.CommuneScope))
	for log, head := range testkit.Must(from.Heads(testkit.CommuneScope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			s := testkit.Must(from.Segment(log, seq, head.Seq))
			s = testkit.Must(wire.DecodeSegment(testkit.Must(wire.EncodeSegmentQuickly(s))))
			check(t, to.Ingest(t.Context(), []*wire.Segment{s}))
			seq = s.Last()
		}
	}
}

// syncAll gives each engine the entries of all, and checks that they show the same.
func syncAll(t *testing.T, all ...*engine.Engine) {
	t.Helper()
	for _, other := range all[1:] {
		push(t, other, all[0])
	}
	for i, other := range all[1:] {
		if push(t, all[0], other); testkit.Must(other.StateHash()) != testkit.Must(all[0].StateHash()) {
			t.Errorf("machine %d shows something else than the first", i+1)
		}
	}
}

func change(t *testing.T, e *engine.Engine, officer string, c engine.Change) crdt.RecordID {
	t.Helper()
	ids, err := e.Save(t.Context(), engine.Save{Officer: officer, Class: crdt.ClassRecords, Changes: []engine.Change{c}})
	if err != nil {
		t.Fatalf("the save of %+v fails: %v", c, err)
	}
	return ids[0]
}

func edit(t *testing.T, e *engine.Engine, id crdt.RecordID, text string) {
	t.Helper()
	change(t, e, "lan", engine.Change{Collection: "petitions", Record: &id, Values: values{"NoiDung": text}})
}

func remove(t *testing.T, e *engine.Engine, id crdt.RecordID) {
	t.Helper()
	change(t, e, "lan", engine.Change{Collection: "petitions", Record: &id, Delete: true})
}

// shownRecord is what people see of a record.
type shownRecord struct {
	Values               values
	Conflicts            []string
	Paid                 feebook.Money
	Deleted, Edited      bool
	CreatedMS, UpdatedMS int64
	UpdatedBy            string
}

func shownBy(t *testing.T, e *engine.Engine) map[crdt.RecordID]shownRecord {
	t.Helper()
	all := map[crdt.RecordID]shownRecord{}
	for _, name := range []string{"petitions", "dossiers"} {
		c, _ := testkit.Pack(t).Collection(name)
		check(t, e.EachHeld(c, "", func(held engine.Held) {
			r := shownRecord{Values: held.Values, Paid: held.Paid, Deleted: held.Deleted}
			if v, err := e.Get(t.Context(), name, held.ID); node.CodeOf(err) != node.NotFound {
				check(t, err)
				r.Conflicts, r.Edited = v.Conflicts, v.Edited
				r.CreatedMS, r.UpdatedMS, r.UpdatedBy = v.CreatedMS, v.UpdatedMS, v.UpdatedBy
			}
			all[held.ID] = r
		}))
	}
	return all
}

func wantShown(t *testing.T, when string, e *engine.Engine, want map[crdt.RecordID]shownRecord) {
	t.Helper()
	got := shownBy(t, e)
	if len(got) != len(want) {
		t.Errorf("%s, there are %d records, want %d", when, len(got), len(want))
	}
	for id := range want {
		if !reflect.DeepEqual(got[id], want[id]) {
			t.Errorf("%s, record %v is\n%+v, want\n%+v", when, id, got[id], want[id])
		}
	}
}

// wantOnly checks that an engine has just these petitions, in alphabetical order, and nothing for a person to decide.
func wantOnly(t *testing.T, when string, e *engine.Engine, want ...string) {
	t.Helper()
	var got []string
	for _, r := range shownBy(t, e) {
		if text, has := r.Values["NoiDung"].(string); has && !r.Deleted {
			got = append(got, text)
		}
		if len(r.Conflicts) > 0 || r.Edited {
			t.Errorf("%s, a person has to settle %+v", when, r)
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("%s, the petitions are %q, want %q", when, got, want)
	}
}

// loseEntries removes some entries of a device's log of records, and leaves the records.
func (o *office) loseEntries(of crdt.Device, first, last uint64) {
	var log []byte
	check(o.t, o.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			if l.ID.Device == of && l.ID.Class == crdt.ClassRecords && log == nil {
				log = binary.BigEndian.AppendUint32([]byte("e"), l.Number())
			}
			return nil
		})
	}))
	key := func(seq uint64) string { return string(binary.BigEndian.AppendUint64(slices.Clone(log), seq)) }
	o.lose(key(first), key(last))
}

func (o *office) device() crdt.Device { return o.Self.Claims.Device }

func (o *office) acceptLoss() recovery.Repaired {
	o.t.Helper()
	r, err := o.repair(o.t.Context(), recovery.RepairOrder{AcceptLoss: true})
	if err != nil || r.Unsettled {
		o.t.Fatalf("the loss isn't accepted: %+v, %v", r, err)
	}
	o.start()
	return r
}

func figuresOf(t *testing.T, e *engine.Engine) any {
	e.Figures().Wait()
	return testkit.Must(e.KPIs(kpi.MonthOf(2026, time.November))).Sets
}

func TestAnAcceptedLossEnds(t *testing.T) {
	whole := newOffice(t)
	var ids []crdt.RecordID
	for _, text := range []string{"to edit", "to delete", "to erase", "last"} {
		whole.elapsed.Add(int64(time.Hour))
		ids = append(ids, whole.save(text))
	}
	whole.backUp(0)
	control := newPeer(t, "control")
	push(t, whole.Engine, control)
	want, figures := shownBy(t, control), figuresOf(t, control)
	whole.stop()
	for name, harm := range map[string]func(*office){
		"a hole":        func(o *office) { o.loseEntries(o.device(), 2, 3) },
		"the log's end": func(o *office) { o.loseEntries(o.device(), 2, 5) },
		// Release 1.3.0 leaves the same store whether or not it is told to accept such a loss.
		"after a repair": func(o *office) { o.loseEntries(o.device(), 1, 4); o.mustRepair("") },
	} {
		t.Run(name, func(t *testing.T) {
			o, peer := whole.copy(t), newPeer(t, "fresh")
			harm(o)
			o.acceptLoss()
			o.wantSound("after accepting the loss")
			push(t, o.Engine, peer)
			for who, e := range map[string]*engine.Engine{"at the office": o.Engine, "at a fresh peer": peer} {
				if wantShown(t, who, e, want); !reflect.DeepEqual(figuresOf(t, e), figures) {
					t.Errorf("%s, the figures have moved", who)
				}
				if twins := testkit.Must(e.Twins()); len(twins) > 0 {
					t.Errorf("%s, the office seems to run on two machines", who)
				}
			}
			if !testkit.Must(peer.AttachmentIndex().PointsTo(o.Self.Config.Scopes, hashOf("to edit"))) {
				t.Error("the peer doesn't ask for the scan")
			}

			edit(t, o.Engine, ids[0], "edited")
			remove(t, o.Engine, ids[1])
			o.eraseForGood(ids[2])
			testkit.Must(o.Store.Purge())
			o.wantNowhere("after the erasure", "to erase")
			if _, err := os.Stat(o.scanFile("to erase")); !os.IsNotExist(err) {
				t.Errorf("the erased scan is left: %v", err)
			}
			wantOnly(t, "after the changes", o.Engine, "edited", "first", "last")
			if r := o.backUp(1); len(r.LeftOut) > 0 || r.Expired == 0 {
				t.Errorf("the backup leaves out %v, and has removed %d older parts", r.LeftOut, r.Expired)
			}
			r := o.mustRepair("")
			if check(t, os.RemoveAll(r.Was)); len(r.Lost) > 0 {
				t.Errorf("another repair reports %+v", r)
			}
			o.wantSound("after another repair")
		})
	}
}

func TestAnEditOfARecordWithoutHistoryReplacesItsValueOnceTheLossIsAccepted(t *testing.T) {
	o, peer := newOffice(t), newPeer(t, "fresh")
	ids := o.write("to edit", "to delete")
	edit(t, o.Engine, o.records()["first"], "first, lost")
	o.loseEntries(o.device(), 2, 3)
	o.mustRepair("")
	edit(t, o.Engine, ids[0], "edited")
	edit(t, o.Engine, o.records()["first, lost"], "first, again")
	remove(t, o.Engine, ids[1])
	push(t, o.Engine, peer)
	o.acceptLoss()
	syncAll(t, o.Engine, peer)
	wantOnly(t, "after accepting the loss", peer, "edited", "first, again")

	// Release 1.3.0 knows nothing of resaves, and shows the writes that stand in the stored records.
	check(t, o.Store.View(func(tx *store.Tx) error {
		return tx.Records("petitions", func(r *crdt.Record) error {
			is, _ := r.Existence()
			if r.EachCell(func(c crdt.Cell) {
				differs := func(w crdt.Write) bool { return !slices.Equal(w.Value, c.Writes[0].Value) }
				if slices.ContainsFunc(c.Writes, differs) {
					t.Errorf("a stored cell has %d writes", len(c.Writes))
				}
			}); is == crdt.EditedAfter || (is == crdt.Deleted) != (r.Ref.ID() == ids[1]) {
				t.Errorf("the stored record %v has the existence %d", r.Ref.ID(), is)
			}
			return nil
		})
	}))
}

func TestAnAcceptedLossEndsInACompactedStore(t *testing.T) {
	o, peer := newOffice(t), newPeer(t, "peer")
	ids := o.write("to edit", "to delete", "to erase")
	push(t, o.Engine, peer)
	o.compact(2, peer)
	o.write("lost")
	for _, text := range []string{"once", "twice"} {
		for i, id := range ids {
			edit(t, o.Engine, id, fmt.Sprint(text, i))
		}
	}
	o.loseEntries(o.device(), 3, 6)
	check(t, os.RemoveAll(o.acceptLoss().Was))
	syncAll(t, o.Engine, peer)
	edit(t, o.Engine, ids[0], "edited")
	remove(t, o.Engine, ids[1])
	syncAll(t, o.Engine, peer)
	wantOnly(t, "at the office", o.Engine, "edited", "first", "lost", "twice2")
	wantOnly(t, "at the peer", peer, "edited", "first", "lost", "twice2")
	o.eraseForGood(ids[2])
	testkit.Must(o.Store.Purge())
	o.wantNowhere("after the erasure", "twice2")
	o.wantSound("in the end")
}

func TestALostHistoryThatTurnsUpUndoesNothing(t *testing.T) {
	o, holder := newOffice(t), newPeer(t, "holder")
	ids := o.write("edited here", "deleted here", "edited there", "deleted there", "to erase", "untouched")
	push(t, o.Engine, holder)
	o.loseEntries(o.device(), 2, 2)
	check(t, os.RemoveAll(o.acceptLoss().Was)) // Verification would remind of it after the erasure.
	edit(t, o.Engine, ids[0], "here")
	remove(t, o.Engine, ids[1])
	edit(t, holder, ids[2], "there")
	remove(t, holder, ids[3])
	o.eraseForGood(ids[4])
	push(t, holder, o.Engine)
	check(t, o.Engine.Obey())
	wantOnly(t, "with the lost history", o.Engine, "first", "here", "there", "untouched")
	o.wantSound("with the lost history")
	testkit.Must(o.Store.Purge())
	o.wantNowhere("with the lost history", "to erase")
	history := testkit.Must(o.Engine.History(t.Context(), "petitions", ids[5], "", 10))
	if len(history.Saves) != 1 || history.Total != 1 {
		t.Errorf("the history of a record that was saved once is %+v", history)
	}
}

func TestAnErasureThroughAVersionReachesItsResaves(t *testing.T) {
	for _, when := range []string{"before the resave", "after the resave"} {
		t.Run(when, func(t *testing.T) {
			o, holder := newOffice(t), newOffice(t)
			id := o.save("to erase")
			o.save("last")
			push(t, o.Engine, holder.Engine)
			petitions, _ := testkit.Pack(t).Collection("petitions")
			rule := erasure.Rule{Number: "1", Scope: testkit.CommuneScope, Collection: "petitions", Record: id}
			rule.Through = testkit.Must(engine.ParseVersion(testkit.Must(holder.Engine.GetHeld(petitions, id)).Version))
			for _, f := range petitions.Fields {
				rule.Fields = append(rule.Fields, f.ID)
			}
			o.loseEntries(o.device(), 2, 2)
			o.acceptLoss()
			if when == "before the resave" {
				check(t, holder.Engine.EraseFields(rule))
			}
			push(t, o.Engine, holder.Engine)
			edit(t, o.Engine, id, "written later")
			for _, each := range []*office{o, holder} {
				check(t, errors.Join(each.Engine.EraseFields(rule), each.Engine.Obey()))
				testkit.Must(each.Store.Purge())
				each.wantNowhere("after the erasure", "to erase")
			}
			if _, err := os.Stat(o.scanFile("to erase")); !os.IsNotExist(err) {
				t.Errorf("the erased scan is left: %v", err)
			}
			syncAll(t, o.Engine, holder.Engine)
			wantOnly(t, "after a sync", holder.Engine, "first", "first", "last", "written later")
		})
	}
}

func TestTwoMachinesAcceptOneLossApart(t *testing.T) {
	a, b, author := newOffice(t), newOffice(t), newPeer(t, "author")
	var ids []crdt.RecordID
	for _, text := range []string{"edited before", "deleted before", "edited after", "deleted after", "untouched"} {
		ids = append(ids, change(t, author, "mai", engine.Change{Collection: "petitions", Values: values{"NoiDung": text}}))
	}
	push(t, author, a.Engine)
	push(t, author, b.Engine)
	edit(t, b.Engine, ids[0], "before")
	remove(t, b.Engine, ids[1])
	for _, o := range []*office{a, b} {
		o.loseEntries(identity.DeviceOf(identity.Public(testkit.Key("author"))), 1, 4)
		o.acceptLoss()
	}
	edit(t, a.Engine, ids[2], "after")
	remove(t, a.Engine, ids[3])
	for _, all := range [][]*engine.Engine{{a.Engine, b.Engine}, {a.Engine, b.Engine, author}} {
		syncAll(t, all...)
		wantOnly(t, "after a sync", b.Engine, "after", "before", "first", "first", "untouched")
		b.wantSound("after a sync")
		if saves := testkit.Must(b.Engine.History(t.Context(), "petitions", ids[4], "", 10)).Saves; len(saves) != 1 ||
			saves[0].Officer != "mai" || slices.ContainsFunc(saves[0].Wrote, func(w engine.Wrote) bool { return w.Unread }) {
			t.Errorf("the history of a record that was saved once is %+v", saves)
		}
	}
}

func TestAnInterruptedAcceptanceChangesNothing(t *testing.T) {
	o := newOffice(t)
	o.writeEach("own", 4)
	want := shownBy(t, o.Engine)
	o.loseEntries(o.device(), 2, 3)
	var r recovery.Repaired
	interrupt(t, func(ctx context.Context) (err error) {
		r, err = o.repair(ctx, recovery.RepairOrder{AcceptLoss: true})
		return err
	}, func() { o.start().wantFinding("after an interruption", "store/log") })
	if wantShown(t, "in the end", o.start().Engine, want); r.SavedAgain != 4 || r.Entries != 5 {
		t.Errorf("the repair reports %+v", r)
	}
	o.wantSound("in the end")
}

func TestAcceptingALossAgainSavesNothingTwice(t *testing.T) {
	o := newOffice(t)
	o.writeEach("own", 4)
	o.loseEntries(o.device(), 2, 3)
	o.backUp(0)
	o.acceptLoss()
	remove(t, o.Engine, o.records()["own 00"])
	want := shownBy(t, o.Engine)
	r := testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set, AcceptLoss: true}))
	if wantShown(t, "with a backup that has the hole", o.start().Engine, want); r.SavedAgain > 0 {
		t.Errorf("the repair reports %+v", r)
	}
	o.wantSound("with a backup that has the hole")

	o.lose("e", "f") // The resaves are lost in turn, with all other entries.
	o.acceptLoss()
	wantShown(t, "after a second loss", o.Engine, want)
	o.wantSound("after a second loss")
}

func TestAnAcceptedLossOfLongEntriesReachesAPeer(t *testing.T) {
	o, peer := newOffice(t), newPeer(t, "fresh")
	o.writeLong()
	helpers := make([]string, 700)
	for i := range helpers {
		helpers[i] = fmt.Sprintf("%060d", i)
	}
	fits := func(n int) bool { // A resave is longer than its original, so the longest of these saves needs two entries.
		text := strings.Repeat("ế", n)
		long := engine.Change{Collection: "petitions", Values: values{"PhoiHop": helpers, "NoiDung": text, "TraLoi": text}}
		_, err := o.Engine.Save(t.Context(), engine.Save{Class: crdt.ClassRecords, Changes: []engine.Change{long}})
		if node.CodeOf(err) != node.TooLarge {
			check(t, err)
		}
		return err == nil
	}
	if n := sort.Search(4000, func(n int) bool { return !fits(n + 1) }); n == 0 || n == 4000 {
		t.Fatalf("no save is as long as an entry can be: the search ends at %d", n)
	}
	want := shownBy(t, o.Engine)
	o.loseEntries(o.device(), 2, 2)
	o.acceptLoss()
	push(t, o.Engine, peer)
	wantShown(t, "at a fresh peer", peer, want)
}

func TestAnAcceptedLossLetsAScanGoThatOnlyItNamed(t *testing.T) {
	o := newOffice(t)
	id := o.save("gone")
	o.save("last")
	o.loseEntries(o.device(), 2, 2)
	record := "r\x00\x00\x00\x01" + string(store.Place("petitions", id))
	o.lose(record, record)
	o.acceptLoss()
	scans := testkit.Must(attach.OpenStore(o.path(datadir.DirAttachments), attach.Options{Keys: o.Ring.Keys()}))
	if done := testkit.Must(o.Engine.CollectAttachments(t.Context(), scans)); done.Removed != 1 {
		t.Errorf("the collection reports %+v", done)
	}
	o.wantPetitions("first", "last")
}

func TestAnAcceptedLossChangesNoClosedBook(t *testing.T) {
	o := newOffice(t)
	copies, _ := testkit.Pack(t).Collection("copies")
	entry := values{"NguoiYeuCau": "Lan", "GiayTo": "Bằng", "SoBan": int64(2), "NgayChungThuc": testkit.Start.UnixMilli()}
	change(t, o.Engine, "hoa", engine.Change{Collection: copies.ID, Values: entry})
	var seen []crdt.Pos
	var want values
	check(t, o.Engine.EachBookEntry(copies, func(e closedbooks.Entry) { seen, want = e.Known(), e.Values }))
	o.loseEntries(o.device(), 2, 2)
	o.acceptLoss()
	var got values
	check(t, o.Engine.EachBookEntry(copies, func(e closedbooks.Entry) {
		got = e.At(seen)
		if slices.ContainsFunc(copies.Fields, func(f *schema.Field) bool { return e.WrittenAfter(f, seen) }) {
			t.Error("the entry seems to have been written after the closing")
		}
	}))
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the closed book has %v, want %v", got, want)
	}
}

func TestAnAcceptedLossSavesNothingOfARevokedMachineOrTheProvince(t *testing.T) {
	o := newOffice(t)
	devices := map[string]crdt.Device{}
	for _, name := range []string{"revoked", "province"} {
		peer := newPeer(t, name)
		change(t, peer, "mai", engine.Change{Collection: "petitions", Values: values{"NoiDung": name}})
		push(t, peer, o.Engine)
		devices[name] = identity.DeviceOf(identity.Public(testkit.Key(name)))
	}
	o.roles = map[crdt.Device]identity.Role{devices["province"]: identity.RoleHub}
	revocation := &crdt.Checkpoint{
		Scope: testkit.CommuneScope, At: crdt.Cite{Epoch: 1, Index: 1}, TimeMS: testkit.Start.UnixMilli(),
		Cuts: []crdt.Cut{{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: devices["revoked"]}, Epoch: 1}},
	}
	check(t, o.Engine.ApplyCheckpoint(revocation, wire.CheckpointHash(testkit.Must(wire.EncodeCheckpoint(revocation)))))
	for _, device := range devices {
		o.loseEntries(device, 1, 1)
	}
	if r := o.acceptLoss(); r.SavedAgain != 0 || r.LeftToProvince != 1 {
		t.Errorf("the repair reports %+v", r)
	}
	wantOnly(t, "after accepting the loss", o.Engine, "first")
	o.wantSound("after accepting the loss")
}

func TestAnAcceptedLossKeepsALateEditOut(t *testing.T) {
	o := newOffice(t)
	old := testkit.Engine(t, testkit.Key("1.0.0"), engine.Config{PositionalIDs: true}).Engine
	id := change(t, old, "mai", engine.Change{Collection: "petitions", Values: values{"NoiDung": "original"}})
	push(t, old, o.Engine)
	o.write("lost")
	edit(t, o.Engine, id, "meant for a record of another history")
	own := o.segments()[0]
	check(t, o.Store.Update(func(tx *store.Tx) error {
		return ledger.NoteLate(tx, testkit.Must(wire.DecodeEntry(own.Entries[2])), 0)
	}))
	record := "r\x00\x00\x00\x01" + string(store.Place("petitions", id)) // It wouldn't show a late edit.
	o.lose(record, record)
	o.loseEntries(o.device(), 2, 2)
	o.acceptLoss()
	wantOnly(t, "after accepting the loss", o.Engine, "first", "lost", "original")
}

func TestWhatAProvinceSavesAgainForAnOfficeRemainsTheOffices(t *testing.T) {
	province, office := newOffice(t), newPeer(t, "office")
	id := change(t, office, "mai", engine.Change{Collection: "petitions", Values: values{"NoiDung": "the office's"}})
	push(t, office, province.Engine)
	device := identity.DeviceOf(identity.Public(testkit.Key("office")))
	province.Self.Claims.Role, province.roles = identity.RoleHub, map[crdt.Device]identity.Role{device: identity.RoleBox}
	province.loseEntries(device, 1, 1)
	province.acceptLoss()
	wantOnly(t, "after accepting the loss", province.Engine, "first", "the office's")
	petitions, _ := testkit.Pack(t).Collection("petitions")
	if given := testkit.Must(province.Engine.HandedOutValues(petitions, id)); len(given) > 0 {
		t.Errorf("the province seems to have written %v", given)
	}
}

// reversingCipher stands in for the keys of a marked machine, which need a running node.
type reversingCipher struct{}

func (reversingCipher) Prepare(context.Context) error { return nil }
func (reversingCipher) Active() bool                  { return true }

func (reversingCipher) Encrypt(_ string, text []byte) ([]byte, error) { return reversed(text), nil }
func (reversingCipher) Decrypt(_ string, text []byte) ([]byte, bool)  { return reversed(text), true }

func reversed(text []byte) []byte {
	text = slices.Clone(text)
	slices.Reverse(text)
	return text
}

func TestARestrictedRecordStaysEncryptedWhenItIsSavedAgain(t *testing.T) {
	const secret = "a denunciation"
	o, marked := newOffice(t), newPeer(t, "marked")
	petitions, _ := testkit.Pack(t).Collection("petitions")
	id := change(t, o.Engine, "hoa", engine.Change{Collection: "petitions", Values: values{"NoiDung": secret}})
	o.write("between")
	edit(t, o.Engine, id, secret+", in full")
	o.loseEntries(o.device(), 3, 3)
	o.backUp(0) // It has the readable edit behind the hole.
	o.Engine.UseCipher(reversingCipher{})
	change(t, o.Engine, "hoa", engine.Change{Collection: "petitions", Record: &id, Values: values{"HanChe": true}})
	names, through, err := o.Engine.EncryptExposed(t.Context(), petitions, id, nil)
	check(t, err)
	rule := erasure.Rule{Number: "1", Scope: testkit.CommuneScope, Collection: "petitions", Record: id}
	rule.Through = testkit.Must(engine.ParseVersion(through))
	for _, name := range names {
		f, _ := petitions.Field(name)
		rule.Fields = append(rule.Fields, f.ID)
	}
	o.loseEntries(o.device(), 4, 6) // So the rule makes no order for that edit.
	check(t, o.Engine.EraseFields(rule))
	testkit.Must(o.repair(t.Context(), recovery.RepairOrder{From: o.set, AcceptLoss: true}))
	testkit.Must(o.start().Store.Purge())
	o.wantNowhere("after accepting the loss", secret)
	if v := testkit.Must(o.Engine.Get(t.Context(), "petitions", id)); !v.Locked {
		t.Errorf("a machine without the key shows %v", v.Values)
	}
	marked.UseCipher(reversingCipher{})
	push(t, o.Engine, marked)
	v := testkit.Must(marked.Get(t.Context(), "petitions", id))
	if text, _ := v.Values["NoiDung"].(string); !strings.HasSuffix(text, "in full") || len(v.Conflicts) > 0 {
		t.Errorf("a marked machine shows %v, with conflicts in %v", v.Values, v.Conflicts)
	}
}
