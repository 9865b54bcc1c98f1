package recovery_test

import (
	"bytes"
	"encoding/binary"
	"flag"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"filippo.io/age"
	"github.com/dgraph-io/badger/v4/pb"
	"google.golang.org/protobuf/proto"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// These tests take keys from under an office, as a compaction of Badger without its patch does.

var (
	seed   = flag.Uint64("seed", 1, "chooses the ranges of keys that vanish")
	ranges = flag.Int("ranges", 6, "how many ranges of keys vanish, one at a time")
)

func (o *office) keys() (all [][]byte) {
	check(o.t, o.Store.Loaded(func(key, _ []byte) error {
		all = append(all, bytes.Clone(key))
		return nil
	}))
	return all
}

// lose removes the keys from first to last, and every older version of them. Neither the engine nor the heads file
// learns of it.
func (o *office) lose(first, last string) {
	gone := slices.DeleteFunc(o.keys(), func(key []byte) bool { return string(key) < first || string(key) > last })
	for some := range slices.Chunk(gone, 2000) {
		check(o.t, o.Store.Update(func(tx *store.Tx) error {
			for _, key := range some {
				check(o.t, tx.Delete(key))
			}
			return nil
		}))
	}
	testkit.Must(o.Store.Purge())
}

// entryKey returns the key of an entry of the office's first log.
func entryKey(seq uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte("e\x00\x00\x00\x01"), seq))
}

func (o *office) restart() *office {
	o.stop()
	return o.start()
}

// write stores petitions without scans, in one entry.
func (o *office) write(texts ...string) []crdt.RecordID {
	save := engine.Save{Officer: "hoa", Class: crdt.ClassRecords}
	for _, text := range texts {
		change := engine.Change{Collection: "petitions", Values: map[string]any{"NoiDung": text}}
		save.Changes = append(save.Changes, change)
	}
	return testkit.Must(o.Engine.Save(o.t.Context(), save))
}

// writeEach stores n petitions, each in an entry of its own.
func (o *office) writeEach(name string, n int) {
	for i := range n {
		o.write(fmt.Sprintf("%s %02d", name, i))
	}
}

// writeLong stores more than fits one transaction.
func (o *office) writeLong() {
	for i := range 14 {
		var texts []string
		for j := range 25 {
			texts = append(texts, fmt.Sprintf("%02d %02d %s", i, j, strings.Repeat("long ", 380)))
		}
		o.write(texts...)
	}
}

func (o *office) texts() (all []string) {
	for record := range o.records() {
		all = append(all, record)
	}
	slices.Sort(all)
	return all
}

func (o *office) records() map[string]crdt.RecordID {
	all := map[string]crdt.RecordID{}
	check(o.t, o.Engine.EachRecord("petitions", func(id crdt.RecordID, _ int64, values map[string]any) error {
		if text, ok := values["NoiDung"].(string); ok {
			all[text] = id
		}
		return nil
	}))
	return all
}

func (o *office) wantTexts(when string, want []string) {
	o.t.Helper()
	if got := o.texts(); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		o.t.Errorf("%s, the office has %d petitions, want %d: %.200q", when, len(got), len(want), fmt.Sprint(got))
	}
}

// damage returns the findings, except that the office doesn't know the peer whose entries a test has given it.
func (o *office) damage() []string {
	return slices.DeleteFunc(o.findings(), func(kind string) bool { return kind == "certificates/missing" })
}

func (o *office) wantFinding(when, want string) {
	o.t.Helper()
	if got := o.damage(); !slices.Contains(got, want) {
		o.t.Errorf("%s, verify finds %v, want %s", when, slices.Compact(got), want)
	}
}

func (o *office) wantSound(when string) {
	o.t.Helper()
	if got := o.damage(); len(got) > 0 {
		o.t.Errorf("%s, verify finds %v", when, slices.Compact(got))
	}
}

// segments returns what the office would send to a peer.
func (o *office) segments() (all []*wire.Segment) {
	testkit.Must(o.Engine.Heads(testkit.CommuneScope)) // This seals the entries.
	check(o.t, o.Engine.Segments(func(s *wire.Segment) error {
		all = append(all, s)
		return nil
	}))
	return all
}

func (o *office) mustRepair(from string) recovery.Repaired {
	o.t.Helper()
	r, err := o.repair(o.t.Context(), recovery.RepairOrder{From: from})
	if err != nil {
		o.t.Fatalf("the repair fails: %v", err)
	}
	o.start()
	return r
}

func (o *office) copy(t *testing.T) *office {
	c := officeIn(t, copyOf(t, o.Dir)).start()
	c.set, c.recovery = copyOf(t, o.set), o.recovery
	return c
}

// seededRange returns two keys of different kinds, so the range has the end of one kind and the start of another.
func seededRange(random *rand.Rand, keys [][]byte) (first, last string) {
	byKind := map[byte][][]byte{}
	var kinds []byte
	for _, key := range keys {
		if byKind[key[0]] = append(byKind[key[0]], key); !slices.Contains(kinds, key[0]) {
			kinds = append(kinds, key[0])
		}
	}
	var ends []string
	for _, i := range random.Perm(len(kinds))[:2] {
		of := byKind[kinds[i]]
		ends = append(ends, string(of[random.IntN(len(of))]))
	}
	return slices.Min(ends), slices.Max(ends)
}

// surviving returns the petitions whose entry or record lies outside a range of keys.
func (o *office) surviving(first, last string) (texts []string) {
	outside := slices.DeleteFunc(o.keys(), func(key []byte) bool { return first <= string(key) && string(key) <= last })
	check(o.t, o.Store.View(func(tx *store.Tx) error {
		for text := range o.records() {
			if slices.ContainsFunc(outside, func(key []byte) bool {
				return (key[0] == 'e' || key[0] == 'r') && bytes.Contains(testkit.Must(tx.Get(key)), []byte(text))
			}) {
				texts = append(texts, text)
			}
		}
		return nil
	}))
	return texts
}

func TestAnyLostRangeOfKeysIsNoticedAndRepaired(t *testing.T) {
	t.Logf("-seed %d", *seed)
	whole, peer := newOffice(t), newOffice(t)
	whole.writeEach("own", 8)
	peer.writeEach("peer's", 6)
	check(t, whole.Engine.Ingest(t.Context(), peer.segments()))
	whole.segments()
	whole.backUp(0)
	all, keys := whole.texts(), whole.keys()
	whole.stop()

	random := rand.New(rand.NewPCG(*seed, 0))
	for i := range *ranges {
		first, last := seededRange(random, keys)
		t.Run(fmt.Sprintf("%d from %c to %c", i, first[0], last[0]), func(t *testing.T) {
			o := whole.copy(t)
			want := o.surviving(first, last)
			o.lose(first, last)
			if len(o.damage()) == 0 {
				t.Error("the running office calls its store whole")
			}
			if o.restart(); len(o.damage()) == 0 {
				t.Error("after a restart, the office calls its store whole")
			}
			r := o.mustRepair("")
			o.wantTexts("after a repair", want)
			if len(want) < len(all) && len(r.Lost) == 0 {
				t.Errorf("the repair reports no loss: %+v", r)
			}
			if r.Kept > 0 {
				o.wantFinding("while records lack their entries", "store/log")
			}
			if len(r.Lost) == 0 {
				o.wantSound("after a repair that lost nothing")
			}
			o.write("later")
			if r = o.mustRepair(o.set); len(r.Lost) > 0 {
				t.Errorf("with the backup, the repair still reports %+v", r)
			}
			o.wantTexts("after a repair with the backup", append(slices.Clone(all), "later"))
			o.wantSound("after a repair with the backup")
		})
	}
}

func TestVerifyNoticesLostLocalItems(t *testing.T) {
	for name, lost := range map[string][2]string{
		"from the journal on": {"pchanged\x002", "pchanged\x004"},
		"the salts":           {"ps", "pt"},
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.writeEach("own", 5)
			o.lose(lost[0], lost[1])
			o.restart().wantFinding("after the loss", "records/local_missing")
			o.mustRepair("")
			o.wantSound("after a repair")
		})
	}
}

func TestRepairKeepsRecordsUntilAPeerHasTheirEntries(t *testing.T) {
	for name, last := range map[string]string{"a hole": entryKey(5), "the log's end": "n\xff"} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.writeEach("own", 8)
			all, atPeer := o.texts(), o.segments()
			o.lose(entryKey(3), last)
			for range 2 {
				r := o.mustRepair("")
				if len(r.Lost) != 1 || r.Lost[0].From != 3 || uint64(r.Kept) != r.Lost[0].To-2 {
					t.Errorf("the repair reports %+v", r)
				}
				o.wantTexts("after a repair", all)
				o.wantFinding("after a repair", "store/log")
			}
			for _, head := range testkit.Must(o.Engine.Heads(testkit.CommuneScope)) {
				if head.Seq != 2 {
					t.Errorf("peers are asked for the entries after %d, want 2", head.Seq)
				}
			}
			check(t, o.Engine.Ingest(t.Context(), atPeer))
			o.wantTexts("after a sync", all)
			o.wantSound("after a sync")
		})
	}
}

func TestRepairDoesNotKeepWhatWasErasedFromALostEntry(t *testing.T) {
	o := newOffice(t)
	id := o.write("to be erased")[0]
	o.write("last")
	o.backUp(0)
	o.erase(id)
	o.lose(entryKey(2), entryKey(2))
	alone := o.copy(t)
	o.mustRepair(o.set)
	o.wantTexts("with the backup", []string{"first", "last"})
	alone.mustRepair("")
	alone.wantTexts("without it", []string{"first", "last"})
}

func TestRepairOfLongLogsWhoseSealsAndRecordsAreLost(t *testing.T) {
	o, peer := newOffice(t), newOffice(t)
	peer.writeLong()
	atPeer := peer.segments()
	o.writeLong()
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	count := func() (n int) {
		check(t, o.Engine.Each("petitions", func(map[string]any) error { n++; return nil }))
		return n
	}
	want := count()
	o.lose("r", "t")
	r := o.mustRepair("")
	if len(r.Unused) != 1 || r.Unused[0].Own || !slices.Equal(r.Lost, r.Unused) || count() != want {
		t.Errorf("the repair leaves %d of %d petitions, and reports %+v", count(), want, r)
	}
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	o.wantSound("after a sync")

	o.lose("s\x00\x00\x00\x01", "s\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x0c")
	o.wantFinding("without a log's earlier seals", "records/seal_missing")
}

func TestFillingALongHoleBringsBackItsSeals(t *testing.T) {
	o, peer := newOffice(t), newOffice(t)
	peer.writeLong()
	atPeer := peer.segments()
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	o.lose("e\x00\x00\x00\x02", "e\x00\x00\x00\x02\x00\x00\x00\x00\x00\x00\x00\x0d")
	if r := o.mustRepair(""); len(r.Lost) != 1 || r.Lost[0].To != 13 {
		t.Errorf("the repair reports %+v", r)
	}
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	o.wantSound("after a sync")
}

// beginLogAgain does what release 1.2.0 does when it saves after the loss of its log's name and number: it writes the
// log again from its first entry, over the old entries.
func (o *office) beginLogAgain(blank *office, n int) {
	blank.writeEach("again", n)
	var items [][2][]byte
	check(o.t, blank.Store.Loaded(func(key, value []byte) error {
		if strings.IndexByte("ehlnr", key[0]) >= 0 {
			items = append(items, [2][]byte{bytes.Clone(key), bytes.Clone(value)})
		}
		return nil
	}))
	check(o.t, o.Store.Update(func(tx *store.Tx) error {
		for _, item := range items {
			check(o.t, tx.Put(item[0], item[1]))
		}
		return nil
	}))
	testkit.Must(o.Store.Purge())
}

func TestRepairKeepsBothHistoriesOfALogThatBeganAgain(t *testing.T) {
	for name, first := range map[string]string{"some old entries are left": "l", "only old records are left": "e"} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			o.writeEach("own", 6)
			atPeer := o.segments()
			o.backUp(0)
			blank := o.copy(t)
			check(t, blank.Store.Update(func(tx *store.Tx) error {
				return tx.DropLog(testkit.Must(tx.Log(atPeer[0].Log)))
			}))
			blank.lose("e", "i")
			blank.lose("mlogs", "mlogs")
			blank.lose("r", "t")
			o.lose(first, "n\xff")
			o.beginLogAgain(blank, 3)
			all := o.texts()
			withBackup := o.copy(t)

			o.mustRepair("")
			o.wantTexts("after a repair", all)
			check(t, o.Engine.Ingest(t.Context(), atPeer))
			o.wantTexts("after a sync", all)
			o.wantSound("after a sync")

			withBackup.mustRepair(withBackup.set)
			withBackup.wantTexts("after a repair with the backup", all)
			withBackup.wantSound("after a repair with the backup")
		})
	}
}

// emptied returns the office as it starts after a compaction has deleted all its tables and the heads file is gone.
func (o *office) emptied() *office {
	o.restart() // Everything is in tables now.
	e := officeIn(o.t, copyOf(o.t, o.Dir))
	e.set, e.recovery = o.set, o.recovery
	dir := filepath.Join(e.path(datadir.DirStore), "g1")
	var set pb.ManifestChangeSet
	for _, name := range testkit.Must(filepath.Glob(filepath.Join(dir, "*.sst"))) {
		id := testkit.Must(strconv.ParseUint(strings.TrimSuffix(filepath.Base(name), ".sst"), 10, 64))
		set.Changes = append(set.Changes, &pb.ManifestChange{Id: id, Op: pb.ManifestChange_DELETE})
		check(o.t, os.Remove(name))
	}
	body := testkit.Must(proto.Marshal(&set))
	b := binary.BigEndian.AppendUint32(testkit.Must(os.ReadFile(filepath.Join(dir, "MANIFEST"))), uint32(len(body)))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(body, crc32.MakeTable(crc32.Castagnoli)))
	check(o.t, os.WriteFile(filepath.Join(dir, "MANIFEST"), append(b, body...), 0o600))
	e.start()
	check(o.t, e.Store.Settle(func(store.Damage) bool { return true })) // as if the heads file had forgotten the logs
	return e
}

func TestAnEmptiedStoreIsNoticedAfterItHasGoneOn(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o = o.emptied()
	o.writeEach("later", 12)
	if got := o.restart().damage(); !slices.Equal(got, []string{"store/emptied"}) {
		t.Errorf("verify finds %v, want only that the store was emptied", got)
	}
	if r := o.backUp(1); len(r.LeftOut) != 1 || r.Expired > 0 {
		t.Errorf("the backup leaves out %v, and has removed %d older parts", r.LeftOut, r.Expired)
	}
	all := append(o.texts(), "first")
	if r := o.mustRepair(o.set); !r.Emptied || !slices.Equal(r.OlderBackups, []uint64{1}) {
		t.Errorf("the repair reports %+v", r)
	}
	o.wantTexts("after a repair", all)
	o.wantSound("after a repair")
}

func (o *office) backupKinds() (all []string) {
	set := testkit.Must(backup.Open(o.set, o.recovery))
	testkit.Must(recovery.VerifyBackups(o.t.Context(), set, collect(o.t, &all)))
	check(o.t, set.Close())
	return all
}

func TestABackupOfAStoreThatLostKeysKeepsTheOlderOnes(t *testing.T) {
	whole := newOffice(t)
	whole.writeEach("own", 5)
	whole.segments()
	whole.backUp(0)
	all := append(whole.texts(), "later")
	whole.write("later")
	whole.stop()
	for name, lost := range map[string][2]string{
		"entries": {entryKey(2), entryKey(3)}, "histories": {"h", "i"}, "logs": {"l", "o"},
		"records": {"r\x00\x00\x00\x01petitions\x00", "s"}, "seals": {"s", "t"},
	} {
		t.Run(name, func(t *testing.T) {
			o := whole.copy(t)
			o.lose(lost[0], lost[1])
			for range 2 {
				r := o.backUp(1)
				if !slices.ContainsFunc(r.LeftOut, func(f recovery.Finding) bool { return f.Part == "store" }) {
					t.Errorf("the backup passes for a whole one: %+v", r.LeftOut)
				}
			}
			if got := o.backupKinds(); !slices.Equal(got, []string{"backup/lacking", "backup/lacking"}) {
				t.Errorf("verify finds %v in the backups", got)
			}
			for number, want := range map[uint64]bool{1: false, 3: true} {
				r := testkit.Must(recovery.Restore(t.Context(), t.TempDir(), o.restoreOrder(number), options))
				if r.Incomplete != want {
					t.Errorf("the restore of backup %d reports Incomplete = %v, want %v", number, r.Incomplete, want)
				}
			}
			restored := o.restored(0)
			restored.set = o.set
			restored.stop()
			_, err := restored.repair(t.Context(), recovery.RepairOrder{From: o.set, Who: []age.Identity{o.recovery}})
			check(t, err)
			restored.start().wantTexts("after a restore and a repair", all)
			restored.wantSound("after a restore and a repair")
		})
	}
}

func TestRepairLooksBehindBackupsThatFollowedAnEarlierRepair(t *testing.T) {
	o := newOffice(t)
	o.writeEach("own", 5)
	o.backUp(0)
	all := o.texts()
	o.lose("", "\xff")
	o.mustRepair("")
	o.backUp(0)
	o.mustRepair(o.set)
	o.wantTexts("after a repair", all)
}
