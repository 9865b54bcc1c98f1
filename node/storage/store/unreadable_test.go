package store

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"

	"github.com/vungxa/vungxa/node"
)

const (
	sectorSize = 512
	// Each of the blockItems is so long that it has a block to itself.
	blockItems = 120
)

func blockItem(i int) string { return fmt.Sprintf("item %03d", i) }

// tableFault damages a table's file of the given size.
type tableFault struct {
	name   string
	spoil  func(f *os.File, size int64) error
	blocks int // how many it may cost; a sector can lie in two
}

func zeroSector(at func(size int64) int64) func(*os.File, int64) error {
	return func(f *os.File, size int64) error {
		_, err := f.WriteAt(make([]byte, sectorSize), at(size))
		return err
	}
}

func flipBit(at func(size int64) int64) func(*os.File, int64) error {
	return func(f *os.File, size int64) error {
		b := make([]byte, 1)
		_, readErr := f.ReadAt(b, at(size))
		_, err := f.WriteAt([]byte{b[0] ^ 4}, at(size))
		return errors.Join(readErr, err)
	}
}

var (
	zeroedSector = tableFault{"a zeroed sector", zeroSector(func(size int64) int64 { return size / 3 }), 2}
	flippedBit   = tableFault{"a flipped bit", flipBit(func(size int64) int64 { return size / 3 }), 1}
	zeroedStart  = tableFault{"a zeroed first sector", zeroSector(func(int64) int64 { return 0 }), 1}
	zeroedEnd    = tableFault{
		"a zeroed last sector", zeroSector(func(size int64) int64 { return size - sectorSize }), 0,
	}
	flippedIndex = tableFault{"a flipped bit in the index", flipBit(func(size int64) int64 { return size - 100 }), 0}
	zeroedBlock  = tableFault{"a zeroed block", func(f *os.File, size int64) error {
		_, err := f.WriteAt(make([]byte, 24<<10), size/3)
		return err
	}, 3}
	// Reading a mapping past its file's end is the same memory fault as reading a sector that the disk can't.
	memoryFault = tableFault{
		"a memory fault", func(f *os.File, size int64) error { return f.Truncate(size - 64<<10) }, 4,
	}
)

// damagedStore is an open store in which a table was damaged after its digest had been checked.
type damagedStore struct {
	*Store
	table tableMark
	log   *bytes.Buffer
}

// twoLevels makes a store with the items in its last level, and a newer version of each in one table of level 0.
func twoLevels(t *testing.T) (dir string) {
	t.Helper()
	if !Patched() {
		t.Skip("it needs the patch of Badger: run the tests with `tools/scripts/go.sh test`")
	}
	t.Logf("seed %d (-seed)", *seed)
	dir, rng := filepath.Join(t.TempDir(), "store"), rand.New(rand.NewPCG(*seed, 9))
	for _, version := range []string{"old", "new"} {
		s := open(t, dir)
		for batch := range blockItems / 20 {
			update(t, s, func(tx *Tx) (err error) {
				for i := 20 * batch; i < 20*(batch+1) && err == nil; i++ {
					err = tx.PutMeta(blockItem(i), append([]byte(version), noise(rng, 20<<10)...))
				}
				return err
			})
		}
		if version == "old" {
			if _, err := s.Purge(); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// damage opens a copy of the store in dir, and damages the table with the middle item, in level 0 or below it.
func damage(t *testing.T, dir string, inLevelZero bool, fault tableFault) damagedStore {
	t.Helper()
	if fault.name == memoryFault.name && runtime.GOOS == "windows" {
		t.Skip("Windows doesn't truncate a mapped file")
	}
	d, copied, opts := damagedStore{log: &bytes.Buffer{}}, filepath.Join(t.TempDir(), "store"), testOptions()
	copyDir(t, dir, copied)
	opts.early, opts.Ballast, opts.Log = true, -1, slog.New(slog.NewTextHandler(d.log, nil))
	var err error
	if d.Store, err = Open(copied, opts); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	middle := metaKey(blockItem(blockItems / 2))
	d.table = d.tables.Tables[slices.IndexFunc(d.tables.Tables, func(m tableMark) bool {
		return (m.Level == 0) == inLevelZero && bytes.Compare(m.First, middle) <= 0 &&
			bytes.Compare(middle, m.Last) <= 0
	})]
	spoilFile(t, table.NewFilename(d.table.ID, d.gen), fault)
	return d
}

func spoilFile(t *testing.T, name string, fault tableFault) {
	t.Helper()
	info, statErr := os.Stat(name)
	f, err := os.OpenFile(name, os.O_RDWR, 0)
	if err = errors.Join(statErr, err); err == nil {
		err = errors.Join(fault.spoil(f, info.Size()), f.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
}

// forgetIndexes opens Badger again with no room for the tables' indexes, so that each use reads one from its file.
func (d damagedStore) forgetIndexes(t *testing.T) {
	t.Helper()
	o := dbOf(d.db).Opts().WithIndexCacheSize(1)
	err := d.shut()
	if err == nil {
		d.db, err = openAnyway(o)
	}
	if err = errors.Join(err, d.restartWALs()); err != nil {
		t.Fatal(err)
	}
}

// wantReported checks that the store names the table, in its log only once, and refuses writes.
func (d damagedStore) wantReported(t *testing.T) {
	t.Helper()
	name := table.IDToFilename(d.table.ID)
	if !slices.ContainsFunc(d.Damage(), func(d Damage) bool { return d.Kind == DamagedRange && d.Place == name }) {
		t.Errorf("the damage list %v lacks %s", d.Damage(), name)
	}
	if err := put(d.Store, "after"); node.CodeOf(err) != node.ReadOnly || !strings.Contains(err.Error(), "repair") {
		t.Errorf("a write gives %v; want a refusal that names the repair", err)
	}
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	if said := d.log.String(); strings.Count(said, "a table is damaged") != 1 || strings.Count(said, "\n") > 6 {
		t.Errorf("the log should name the damage once, and say little else:\n%s", said)
	}
}

// wantSalvaged checks that a repair finds the newest version of all items but those in so many blocks.
func (d damagedStore) wantSalvaged(t *testing.T, blocks int) {
	t.Helper()
	salvaged, err := Salvage(t.Context(), d.dir, testOptions())
	if err != nil {
		t.Fatal(err)
	}
	lost := 0
	for i := range blockItems {
		value, err := salvaged.Meta(blockItem(i))
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.HasPrefix(value, []byte("new")) {
			lost++
		}
	}
	want := []string{table.IDToFilename(d.table.ID)}
	if lost > blocks || !slices.Equal(salvaged.Damaged(), want) {
		t.Errorf("a repair loses %d items and names %v; want at most %d, and %v", lost, salvaged.Damaged(), blocks,
			want)
	}
	if err := salvaged.Close(); err != nil {
		t.Fatal(err)
	}
}

func tableIDs(t *testing.T, s *Store) []uint64 {
	t.Helper()
	ids, err := fileIDs(s.gen, ".sst")
	if err != nil {
		t.Fatal(err)
	}
	return ids
}

func TestACompactionThatCannotReadFailsAndKeepsItsTables(t *testing.T) {
	dir := twoLevels(t)
	for _, fault := range []tableFault{zeroedSector, flippedBit, zeroedStart, memoryFault} {
		for _, inLevelZero := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, in level 0: %t", fault.name, inLevelZero), func(t *testing.T) {
				d := damage(t, dir, inLevelZero, fault)
				before := tableIDs(t, d.Store)
				if err := dbOf(d.db).Flatten(1); err == nil {
					t.Error("the compaction succeeded")
				}
				if after := tableIDs(t, d.Store); !slices.Equal(after, before) {
					t.Errorf("the tables %v have become %v", before, after)
				}
				d.wantReported(t)
				d.wantSalvaged(t, fault.blocks)
			})
		}
	}
}

func TestAStoreWithAnUnreadableBlockOpensAgainForReading(t *testing.T) {
	d := damage(t, twoLevels(t), false, zeroedSector)
	if err := dbOf(d.db).Flatten(1); err == nil {
		t.Error("the compaction succeeded")
	}
	d.wantReported(t)
	isDoubted(t, d.dir)
}

func TestADamagedIndexFailsACompactionAndCostsARepairNothing(t *testing.T) {
	dir := twoLevels(t)
	for _, fault := range []tableFault{flippedIndex, zeroedEnd} {
		t.Run(fault.name, func(t *testing.T) {
			d := damage(t, dir, true, tableFault{spoil: func(*os.File, int64) error { return nil }})
			d.forgetIndexes(t)
			spoilFile(t, table.NewFilename(d.table.ID, d.gen), fault)
			if err := dbOf(d.db).Flatten(1); err == nil {
				t.Error("the compaction succeeded")
			}
			if err := readEachItem(d.Store); node.CodeOf(err) != node.Damaged {
				t.Errorf("reading gives %v; want damage", err)
			}
			d.wantReported(t)
			d.wantSalvaged(t, fault.blocks)
		})
	}
}

// The store opens Badger again to start its compactors, and Badger then reads each table's end in a goroutine.
func TestADamagedEndOfATableStopsAReopeningWithASentence(t *testing.T) {
	d := damage(t, twoLevels(t), false, zeroedEnd)
	if err := d.change(false); err == nil || !strings.Contains(err.Error(), "vungxa repair") {
		t.Errorf("reopening gives %v; want an error that names the repair", err)
	}
}

func wantNew(key, value []byte) error {
	if !bytes.HasPrefix(value, []byte("new")) {
		return fmt.Errorf("%s is %.3q", key, value)
	}
	return nil
}

func readEachItem(s *Store) error {
	return s.View(func(tx *Tx) (err error) {
		for i := 0; i < blockItems && err == nil; i++ {
			var value []byte
			if value, err = tx.Meta(blockItem(i)); err == nil {
				err = wantNew([]byte(blockItem(i)), value)
			}
		}
		return err
	})
}

func TestAReadOfAnUnreadableBlockFailsAndShowsNoOlderValue(t *testing.T) {
	scan := func(reverse bool) func(*Store) error {
		return func(s *Store) error {
			return s.View(func(tx *Tx) error {
				items := Scan{Prefix: metaKey("item"), Reverse: reverse, Values: true}
				return tx.Scan(items, func(key, value []byte) (bool, error) { return true, wantNew(key, value) })
			})
		}
	}
	dir := twoLevels(t)
	for name, read := range map[string]func(*Store) error{
		"get": readEachItem, "scan": scan(false), "reverse scan": scan(true),
		"backup": func(s *Store) error { return s.Export(func(_, _ []byte) error { return nil }) },
	} {
		t.Run(name, func(t *testing.T) {
			d := damage(t, dir, true, zeroedBlock)
			if err := read(d.Store); node.CodeOf(err) != node.Damaged {
				t.Errorf("it gives %v; want damage", err)
			}
			d.wantReported(t)
		})
	}
}

// mergedWithDamage returns a store of one level, so that nothing hides a damaged block and no merge needs it.
func mergedWithDamage(t *testing.T) damagedStore {
	t.Helper()
	dir := twoLevels(t)
	s := open(t, dir)
	_, err := s.Purge()
	if err := errors.Join(err, s.Close()); err != nil {
		t.Fatal(err)
	}
	return damage(t, dir, false, zeroedStart)
}

func TestAScanThatEndsAtAnUnreadableBlockFails(t *testing.T) {
	d := mergedWithDamage(t)
	err := d.View(func(tx *Tx) error {
		return tx.Scan(Scan{Prefix: d.table.First}, func(_, _ []byte) (bool, error) { return true, nil })
	})
	if node.CodeOf(err) != node.Damaged {
		t.Errorf("it gives %v; want damage", err)
	}
}

func TestAPurgeThatCannotReadFails(t *testing.T) {
	for name, damaged := range map[string]func(*testing.T) damagedStore{
		"in its merge": func(t *testing.T) damagedStore { return damage(t, twoLevels(t), false, zeroedSector) },
		"in its proof": mergedWithDamage,
	} {
		for _, online := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, online: %t", name, online), func(t *testing.T) {
				d := damaged(t)
				if online {
					d.largest, d.space.total = grownStore, 0
				}
				if _, err := d.PurgeInBackground(t.Context()); !errors.Is(err, errPurgeOfDamaged) {
					t.Errorf("the purge gives %v; want %v", err, errPurgeOfDamaged)
				}
				if err := d.View(func(tx *Tx) error { _, err := tx.Get([]byte("z")); return err }); err != nil {
					t.Errorf("a key outside the damage can't be read: %v", err)
				}
				d.wantReported(t)
			})
		}
	}
}

// A commit waits while level 0 is full. These bypass the store, which refuses any that begins after the report.
func TestNoCommitWaitsForACompactionThatCannotRead(t *testing.T) {
	d, rng := damage(t, twoLevels(t), false, zeroedSector), rand.New(rand.NewPCG(*seed, 10))
	if err := d.change(false); err != nil {
		t.Fatal(err)
	}
	value := noise(rng, 400<<10)
	for range (2*levelZeroTables + 5) * memTableSize / len(value) {
		if err := dbOf(d.db).Update(func(txn *badger.Txn) error {
			return errors.Join(txn.Set(metaKey("a"), value), txn.Set(metaKey("z"), nil))
		}); err != nil {
			t.Fatal(err)
		}
	}
	d.wantReported(t)
}

func TestTheBestCompressedBlockIsNoDamage(t *testing.T) {
	s, zeros := open(t, t.TempDir()), make([]byte, MaxValue)
	update(t, s, func(tx *Tx) error { return tx.PutMeta("zeros", zeros) })
	if _, err := s.Purge(); err != nil {
		t.Fatal(err)
	}
	update(t, s, func(tx *Tx) error {
		got, err := tx.Meta("zeros")
		if !bytes.Equal(got, zeros) {
			t.Errorf("%d bytes came back", len(got))
		}
		return err
	})
}

func TestARepairStopsIfItsScratchCannotBeRead(t *testing.T) {
	salvaged, err := Salvage(t.Context(), twoLevels(t), testOptions())
	if err != nil {
		t.Fatal(err)
	}
	o := dbOf(salvaged.db).Opts().WithNumCompactors(0)
	if err := dbOf(salvaged.db).Close(); err != nil { // This writes its tables.
		t.Fatal(err)
	}
	if salvaged.db, err = badger.OpenManaged(o); err != nil {
		t.Fatal(err)
	}
	spoilFile(t, table.NewFilename(dbOf(salvaged.db).Tables()[0].ID, salvaged.scratch), zeroedSector)
	if err := salvaged.each(keyMeta, func(_, _ []byte) error { return nil }); !errors.Is(err, errScratch) {
		t.Errorf("reading it gives %v; want %v", err, errScratch)
	}
	if err := salvaged.Close(); err != nil {
		t.Fatal(err)
	}
}

// badDisk fails a read at one byte, as the system does at a bad sector.
type badDisk struct {
	io.ReaderAt
	bad int64
}

func (d badDisk) ReadAt(b []byte, at int64) (int, error) {
	if at <= d.bad && d.bad < at+int64(len(b)) {
		return 0, syscall.EIO
	}
	return d.ReaderAt.ReadAt(b, at)
}

func TestARepairReadsAroundABadSector(t *testing.T) {
	file := bytes.Repeat([]byte{1}, 10_000)
	got, want := make([]byte, len(file)), slices.Concat(file[:4096], make([]byte, 4096), file[8192:])
	if unread := readPages(badDisk{bytes.NewReader(file), 5000}, got); unread != 1 || !bytes.Equal(got, want) {
		t.Errorf("%d pages weren't read, and %d bytes are zero; want one page", unread, bytes.Count(got, []byte{0}))
	}
}

func TestARepairFindsCompressedBlocksWithoutTheirIndex(t *testing.T) {
	dir := t.TempDir()
	fillStore(t, dir)
	values := func() uint64 {
		salvaged, err := Salvage(t.Context(), dir, testOptions())
		if err == nil {
			err = salvaged.Close()
		}
		if err != nil {
			t.Fatal(err)
		}
		return salvaged.Values
	}
	want := values()
	names, err := filepath.Glob(filepath.Join(dir, firstGen, "*.sst"))
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names { // The last byte says where the index ends.
		spoilFile(t, name, tableFault{spoil: flipBit(func(size int64) int64 { return size - 1 })})
	}
	if got := values(); got != want {
		t.Errorf("%d values were found; want %d", got, want)
	}
}
