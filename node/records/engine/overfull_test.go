package engine

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/sync/identity"
)

var overfullSeed = flag.Uint64("overfull.seed", 1, "the first seed for the orders in which rival versions arrive")

// rivalsEach is how many versions each of three machines saves, so that they just overfill the record.
const rivalsEach = 9

func minutes(machine, version int) string {
	return fmt.Sprintf("bản-%d-%d-%s", machine, version, strings.Repeat("ế", 7000))
}

// rivalry is one record, of whose note three machines have saved long versions while apart.
type rivalry struct {
	t        *testing.T
	pack     string
	id       crdt.RecordID
	roles    map[crdt.Device]identity.Role
	machines []*peer
	saves    []*wire.Segment // one for each save, in the order of saving
}

// newRivalry saves the values of last together with the third machine's last version.
func newRivalry(t *testing.T, pack string, last map[string]any) *rivalry {
	r := &rivalry{t: t, pack: pack, roles: map[crdt.Device]identity.Role{}}
	for _, name := range []string{"a", "b", "c"} {
		r.machines = append(r.machines, r.machine(name, identity.RoleLaptop))
	}
	r.id = r.machines[0].create(map[string]any{"subject": "Họp", "source": "cũ"})
	r.note(r.machines[0])
	seen := r.machines[0].get(r.id).Version
	for i, p := range r.machines {
		p.ingest(r.saves[0])
		for version := range rivalsEach {
			values := map[string]any{"note": minutes(i, version)}
			if i == 2 && version == rivalsEach-1 {
				for name, value := range last {
					values[name] = value
				}
			}
			r.save(p, seen, values)
		}
	}
	return r
}

func (r *rivalry) machine(name string, role identity.Role) *peer {
	p := newPeer(r.t, name, role, r.t.TempDir(), r.roles)
	p.openWith(r.pack)
	r.t.Cleanup(p.close)
	return p
}

func (r *rivalry) save(p *peer, seen string, values map[string]any) {
	r.t.Helper()
	p.now = p.now.Add(time.Minute)
	p.edit(r.id, seen, values)
	r.note(p)
}

// note adds a machine's newest save to r.saves.
func (r *rivalry) note(p *peer) {
	log := p.ownLog(crdt.ClassRecords)
	r.saves = append(r.saves, must2(p.Segment(log, must2(p.Heads(testScope))[log].Seq-1, 0)))
}

// deliver gives a machine all saves so far. Each log keeps its order, and random decides whose turn it is.
func (r *rivalry) deliver(p *peer, random *rand.Rand) {
	r.t.Helper()
	left := slices.Clone(r.saves)
	for len(left) > 0 {
		log := left[random.IntN(len(left))].Log
		i := slices.IndexFunc(left, func(s *wire.Segment) bool { return s.Log == log })
		p.ingest(left[i])
		left = slices.Delete(left, i, i+1)
	}
}

// texts returns the values that a field shows, sorted.
func (p *peer) texts(id crdt.RecordID, field string) (all []string) {
	for _, s := range p.get(id).Cells[field].Siblings {
		text, _ := s.Value.(string)
		all = append(all, text)
	}
	slices.Sort(all)
	return all
}

func (p *peer) showsAllVersions(id crdt.RecordID, more ...string) {
	p.t.Helper()
	var want []string
	for i := range 3 * rivalsEach {
		want = append(want, minutes(i/rivalsEach, i%rivalsEach))
	}
	want = append(want, more...)
	slices.Sort(want)
	if got := p.texts(id, "note"); !slices.Equal(got, want) {
		p.t.Fatalf("%d versions are shown; want all %d with their texts", len(got), len(want))
	}
}

// namesOverfull checks that the record and the inbox both say that it is overfull, or that neither does.
func (p *peer) namesOverfull(id crdt.RecordID, want bool) {
	p.t.Helper()
	items, _, err := p.Inbox(p.t.Context(), InboxOverfull, "", 10)
	if err != nil {
		p.t.Fatal(err)
	}
	listed := len(items) == 1 && items[0].Record == id
	if marked := p.get(id).Overfull; marked != want || listed != want || len(items) > 1 {
		p.t.Errorf("marked as overfull: %v, with %d items in the inbox; want %v", marked, len(items), want)
	}
}

// leaveOut stores a save without merging it into its record, as 1.3.0 did with one that didn't fit.
func (p *peer) leaveOut(s *wire.Segment, id crdt.RecordID) {
	p.t.Helper()
	t := must2(p.prepare(s))
	err := p.transact(func(b *batch) error {
		if _, err := b.appendOnce(t, 0); err != nil {
			return err
		}
		return b.end(t)
	})
	if err == nil {
		err = p.overfull(crdt.Pos{Log: s.Log, Seq: s.First}, ledger.RecordName{Collection: "cases", ID: id})
	}
	if err != nil {
		p.t.Fatal(err)
	}
}

func TestOverfullRecordIsTheSameInEveryOrderOfArrival(t *testing.T) {
	for seed := *overfullSeed; seed < *overfullSeed+uint64(testsize.Of(5)); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			r := newRivalry(t, testPack, map[string]any{"source": "mới"})
			a, b, c := r.machines[0], r.machines[1], r.machines[2]
			all := []*peer{a, b, c, r.machine("hub", identity.RoleHub)}
			agree := func(overfull bool, notes ...string) {
				t.Helper()
				for _, p := range all {
					r.deliver(p, random)
					p.namesOverfull(r.id, overfull)
					if p.stateHash() != a.stateHash() || p.get(r.id).Values["source"] != "mới" {
						t.Fatal("a machine differs, or lacks the write to another field")
					}
					if overfull {
						p.showsAllVersions(r.id)
					} else if got := p.texts(r.id, "note"); !slices.Equal(got, notes) {
						t.Fatalf("the versions are %.12q; want %.12q", got, notes)
					}
					p.sound()
				}
			}
			agree(true)

			// Two people settle it apart, while the third machine goes on editing.
			r.save(a, a.get(r.id).Version, map[string]any{"note": minutes(0, 3)})
			a.namesOverfull(r.id, false)
			r.save(b, b.get(r.id).Version, map[string]any{"note": minutes(2, 5)})
			r.save(c, c.get(r.id).Version, map[string]any{"state": "done"})
			all = append(all, r.machine("new", identity.RoleLaptop)) // It may get a settlement before its rivals.
			agree(false, minutes(0, 3), minutes(2, 5))
			r.save(c, c.get(r.id).Version, map[string]any{"note": minutes(2, 5)})
			agree(false, minutes(2, 5))
			if state, notes := a.get(r.id).Values["state"], a.locals(ledger.KindOverfull); state != "done" ||
				notes != 0 {
				t.Errorf("the state is %v, with %d notes left; want done, and none", state, notes)
			}
		})
	}
}

// overfullBox returns a machine that has received all saves of a rivalry.
func overfullBox(t *testing.T, pack string, last map[string]any) (*rivalry, *peer) {
	r := newRivalry(t, pack, last)
	box := r.machine("box", identity.RoleBox)
	box.ingest(r.saves...)
	return r, box
}

func TestOverfullRecordOutlastsRestartAndRecompute(t *testing.T) {
	r, box := overfullBox(t, testPack, nil)
	seen := must2(wire.EncodePositions([]crdt.Pos{{Log: r.saves[0].Log, Seq: 1}}))
	var more []string
	for version := range 3 * rivalsEach { // With these it exceeds wire.MaxRecord too.
		more = append(more, minutes(3, version))
		box.edit(r.id, base64.RawURLEncoding.EncodeToString(seen), map[string]any{"note": more[version]})
	}
	for _, step := range []func(){func() { box.close(); box.open() }, box.recomputed} {
		step()
		box.showsAllVersions(r.id, more...)
		box.namesOverfull(r.id, true)
		box.sound()
	}
}

func TestSettlingAnOverfullRecordKeepsAVersionThatWasNotSeen(t *testing.T) {
	r := newRivalry(t, testPack, nil)
	box, last := r.machine("box", identity.RoleBox), len(r.saves)-1
	box.ingest(r.saves[:last]...)
	seen := box.get(r.id).Version
	box.ingest(r.saves[last])
	box.edit(r.id, seen, map[string]any{"note": minutes(0, 0)})
	wantTexts := []string{minutes(0, 0), minutes(2, rivalsEach-1)}
	if got, want := box.texts(r.id, "note"), wantTexts; !slices.Equal(got, want) {
		t.Errorf("the versions are %.12q; want %.12q", got, want)
	}
}

func TestStartMergesWhatAnOlderProgramLeftOut(t *testing.T) {
	r, box := overfullBox(t, testPack, map[string]any{"subject": "Họp lại"})
	old := r.machine("old", identity.RoleLaptop)
	old.ingest(r.saves[:23]...)
	for _, s := range r.saves[23:] {
		old.leaveOut(s, r.id)
	}
	if old.stateHash() == box.stateHash() {
		t.Fatal("nothing was left out")
	}
	old.close()
	old.open()
	old.showsAllVersions(r.id)
	old.namesOverfull(r.id, true)
	if old.stateHash() != box.stateHash() || old.search(Query{Text: "lại"}).Total != 1 {
		t.Error("the record differs, or isn't found by its new subject")
	}
	old.sound()
	old.edit(r.id, old.get(r.id).Version, map[string]any{"note": "Chốt"})
	old.namesOverfull(r.id, false)
}

func TestErasureReachesEveryVersionOfAnOverfullRecord(t *testing.T) {
	r, box := overfullBox(t, testPack, nil)
	if err := box.EraseFields(erasure.Rule{
		Number: "1", Scope: testScope, Collection: "cases", Record: r.id, Fields: []uint32{8},
	}); err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(box.plain(), []byte("ếếế")) || strings.Join(box.texts(r.id, "note"), "") != "" {
		t.Error("an erased version is still stored or shown")
	}
	box.namesOverfull(r.id, false)
	box.sound()
}

var restrictablePack = strings.NewReplacer(
	"    key: source\n", "    key: source\n    secret: {flag: secret}\n",
	"source, note]", "source, note, secret]",
	"    checks:\n", "      - {id: 9, name: secret, label: {vi: Hạn chế, en: Restricted}, type: bool, filter: true}\n"+
		"    checks:\n",
).Replace(testPack)

// invertingCipher makes a text unreadable by inverting its bits.
type invertingCipher struct{}

func (invertingCipher) Prepare(context.Context) error { return nil }
func (invertingCipher) Active() bool                  { return true }

func (c invertingCipher) Encrypt(_ string, b []byte) ([]byte, error) { return c.invert(b), nil }
func (c invertingCipher) Decrypt(_ string, b []byte) ([]byte, bool)  { return c.invert(b), true }

func (invertingCipher) invert(b []byte) []byte {
	b = slices.Clone(b)
	for i := range b {
		b[i] = ^b[i]
	}
	return b
}

func TestRestrictionReachesEveryVersionOfAnOverfullRecord(t *testing.T) {
	r, box := overfullBox(t, restrictablePack, map[string]any{"secret": true})
	c, _ := box.cfg.Pack.Collection("cases")
	if !c.IsSecret(box.get(r.id).Values) {
		t.Fatal("the last save doesn't restrict the record")
	}
	box.UseCipher(invertingCipher{})
	names, through, err := box.EncryptExposed(t.Context(), c, r.id, nil)
	if err != nil {
		t.Fatal(err)
	}
	rule := erasure.Rule{Number: "1", Scope: testScope, Collection: c.ID, Record: r.id}
	rule.Through = must2(ParseVersion(through))
	for _, name := range names {
		f, _ := c.Field(name)
		rule.Fields = append(rule.Fields, f.ID)
	}
	if err := box.EraseFields(rule); err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(box.plain(), []byte("ếếế")) {
		t.Error("a version is still stored readable")
	}
	box.showsAllVersions(r.id)
	box.namesOverfull(r.id, true)

	// Its encrypted history stays large for ever, which is no question for anybody.
	box.edit(r.id, box.get(r.id).Version, map[string]any{"note": minutes(1, 1)})
	box.namesOverfull(r.id, false)
	box.sound()
}

func TestOverfullRecordTakesNoSaveWhileAVersionIsUnreadable(t *testing.T) {
	r, box := overfullBox(t, testPack, nil)
	oldest := r.saves[1]
	box.spoilEntry(oldest.Log, oldest.First)
	settle := Change{Collection: "cases", Record: &r.id, Values: map[string]any{"note": "Chốt"}}
	settling := Save{Officer: "a", Changes: []Change{settle}}
	if _, err := box.Save(t.Context(), settling); node.CodeOf(err) != node.Damaged {
		t.Fatalf("settling it gives %v; want it refused as damaged", err)
	}
	r.save(r.machines[1], "", map[string]any{"state": "done"})
	box.ingest(r.saves[len(r.saves)-1])
	if err := box.Fill(oldest); err != nil {
		t.Fatal(err)
	}
	box.showsAllVersions(r.id)
	box.sound()
	box.change(settle)
}

func TestErasureReachesAVersionThatWasUnreadable(t *testing.T) {
	r, box := overfullBox(t, testPack, nil)
	oldest := r.saves[1]
	rule := erasure.Rule{Number: "1", Scope: testScope, Collection: "cases", Record: r.id, Fields: []uint32{8}}
	rule.Through = []crdt.Pos{{Log: oldest.Log, Seq: oldest.First}}
	box.spoilEntry(oldest.Log, oldest.First)
	if err := box.EraseFields(rule); node.CodeOf(err) != node.Damaged {
		t.Fatalf("the erasure gives %v; want it unfinished", err)
	}
	if err := errors.Join(box.Fill(oldest), box.Obey()); err != nil {
		t.Fatal(err)
	}
	if bytes.Contains(box.plain(), []byte(minutes(0, 0))) || slices.Contains(box.texts(r.id, "note"), minutes(0, 0)) {
		t.Error("the erased version is still stored or shown")
	}
	box.edit(r.id, "", map[string]any{"note": "Chốt"})
	box.sound()
}

func TestOverfullRecordGivesUpTheVersionsOfALosingFork(t *testing.T) {
	r, box := overfullBox(t, testPack, nil)
	twin := newPeer(t, "c", identity.RoleLaptop, t.TempDir(), r.roles) // It draws the same name for its log.
	twin.open()
	t.Cleanup(twin.close)
	twin.create(map[string]any{"subject": "Khác"})
	other := must(twin.segmentsAll())[0]
	if err := box.GiveWay(other); err != nil {
		t.Fatal(err)
	}
	box.ingest(other)
	if got := box.texts(r.id, "note"); len(got) != 2*rivalsEach || got[0] != minutes(0, 0) {
		t.Errorf("%d versions; want those of two machines", len(got))
	}
	box.sound()
}

func TestLargeRecordWithoutRivalsAsksNothing(t *testing.T) {
	box := testEngine(t, "box", identity.RoleBox, map[crdt.Device]identity.Role{})
	f, ref := newForger(t, testScope), crdt.RefByKey(testScope, "cases", "1")
	for field := range uint32(20) {
		box.ingest(f.segment(0, write(ref, 100+field, strings.Repeat("a", 60_000))))
	}
	box.ingest(f.segment(0, exist(ref), write(ref, 2, "Việc")))
	box.edit(ref.ID(), "", map[string]any{"note": "Thêm"})
	if subject := box.get(ref.ID()).Values["subject"]; subject != "Việc" {
		t.Errorf("the subject is %v; want the one that came last", subject)
	}
	box.namesOverfull(ref.ID(), false)
	box.sound()
}

// Only values can stay in the log, so the items of a set can still fill a record.
func TestRecordWithTooManyItemsIsNamedAndRestricted(t *testing.T) {
	box := newPeer(t, "box", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	box.openWith(restrictablePack)
	t.Cleanup(box.close)
	f, ref := newForger(t, testScope), crdt.RefByKey(testScope, "cases", "1")
	box.ingest(f.segment(0, exist(ref), write(ref, 2, "Việc")))
	for save := range 12 {
		var ops []crdt.Op
		for i := range 200 {
			elem := must2(wire.Marshal(fmt.Sprintf("%0240d", save*200+i)))
			ops = append(ops, crdt.Op{
				Collection: "cases", Record: ref, Field: 100, Kind: crdt.Set, Elem: elem, Value: []byte{crdt.True},
			})
		}
		box.ingest(f.segment(0, ops...))
	}
	for range 2 {
		if heads := must2(box.Heads(testScope)); heads[f.log] != f.head {
			t.Errorf("the log ends at %d; want all 13 entries", heads[f.log].Seq)
		}
		box.namesOverfull(ref.ID(), true)
		if v := box.get(ref.ID()); v.Values["subject"] != "Việc" || v.Values["secret"] != true {
			t.Errorf("the record shows %v; want its subject, restricted as a precaution", v.Values)
		}
		box.close()
		box.openWith(restrictablePack)
	}
}
