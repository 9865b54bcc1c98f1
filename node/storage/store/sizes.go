package store

import (
	"math"
	"os"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
)

// An office's sizes, which keep Badger's memory small.
//
// A memory table of 4 MiB takes 5.2 MiB, and there may be four. A table is built in a buffer of twice its size, rounded
// up to a power of two, to which one of double the size is added when it is full. The buffer holds each block three
// times: plain, compressed and encrypted. While the disk is slow, each of the two compactions may have 13 such tables
// waiting. Levels that grow only fourfold keep the compactions short.
const (
	memTableSize    = 4 << 20
	tableSize       = 900 << 10
	baseLevel       = 5 << 20
	levelGrowth     = 4
	levelZeroTables = 2 // this many start a compaction
)

// Badger's settings for an office with at least grownStore bytes of tables: it gathers more before each compaction, and
// has one level fewer. That halves the compactions of a long import. Each needs more free space, which the low-water
// mark of a disk of grownDisk bytes leaves.
const (
	grownStore     = 16 << 20
	grownDisk      = 8 * lowWaterMax
	grownBaseLevel = 12 << 20
	grownLevelZero = 6
)

const (
	// A server's store is large from largeStore bytes of tables on, if the machine has largeMemory and largeDisk. Below
	// that, an office's sizes serve just as well.
	largeStore  = 32 << 20
	largeMemory = 1536 << 20
	largeDisk   = 8 << 30

	largeMemTable = 32 << 20
	largeTable    = 8 * tableSize

	// Each table takes a file descriptor and a memory mapping, of which Linux allows a process 65,530. So new tables
	// double in size whenever the store would need more than tablesAimedAt of them.
	tablesAimedAt = 16_384
)

// sizes are the settings of Badger that depend on the machine and on how much is stored, in bytes.
type sizes struct {
	large                  bool // these are a server's sizes
	memTable, table        int64
	baseLevel              int64
	levelGrowth, levelZero int // size ratio of levels; level 0 tables that start a compaction
	blockCache, indexCache int64
}

// sizesFor returns the sizes for a store with so many bytes of tables, on a disk of the given size.
func sizesFor(opts Options, stored int64, disk uint64) sizes {
	z := sizes{
		memTable: memTableSize, table: tableSize, baseLevel: baseLevel, levelGrowth: levelGrowth,
		levelZero: levelZeroTables, blockCache: 4 << 20, indexCache: 12 << 20,
	}
	if stored >= grownStore && disk >= grownDisk {
		z.baseLevel, z.levelZero = grownBaseLevel, grownLevelZero
	}
	if memory := int64(opts.ServerMemory); memory >= largeMemory && disk >= largeDisk && stored >= largeStore {
		// The caches fill only as they are used. The tables' indexes take a fiftieth of the store.
		z = sizes{
			large: true, memTable: largeMemTable, table: largeTable, baseLevel: 64 << 20, levelGrowth: 10,
			levelZero: 4, blockCache: min(memory/32, 256<<20), indexCache: memory / 8,
		}
	}
	if opts.Unconverted {
		z.memTable = memTableSize // The former program may be unable to replay a longer write-ahead log.
	}
	for stored/z.table > tablesAimedAt {
		z.table, z.baseLevel = 2*z.table, 2*z.baseLevel
	}
	return z
}

// fitting returns the sizes with memory tables that can take the write-ahead logs in dir. Badger replays each log into
// one memory table, and ends the process if it doesn't fit. A log is twice as long as its memory table, unless an
// interrupted replay has cut it down to its content.
func (z sizes) fitting(dir string) sizes {
	ids, _ := walIDs(dir) // Badger reports a directory that can't be read.
	for _, id := range ids {
		info, err := os.Stat(walName(dir, id))
		if err == nil && info.Size() != 2*memTableSize && info.Size() > memTableSize/2 {
			z.memTable = largeMemTable
		}
	}
	return z
}

// tableBytes returns the size of the tables in dir, before anything else is known of them.
func tableBytes(dir string) (total int64) {
	ids, _ := fileIDs(dir, ".sst") // A new store has no directory yet.
	for _, id := range ids {
		if info, err := os.Stat(table.NewFilename(id, dir)); err == nil {
			total += info.Size()
		}
	}
	return total
}

// wantedSizes returns the sizes that the store should be open with now. The caller holds write.
func (s *Store) wantedSizes() sizes { return sizesFor(s.opts, s.largest, s.space.total) }

// fitIndexCache lets a large store's cache of indexes grow only with the store, to three times what its tables need.
// Badger never removes the indexes of merged tables from it, so it would fill up with those. The caller holds write.
func (s *Store) fitIndexCache() {
	if s.db != nil && s.sizes.large {
		_, _ = dbOf(s.db).CacheMaxCost(badger.IndexCache, min(s.sizes.indexCache, max(64<<20, s.largest/16))) // It has one.
	}
}

// Large reports whether this is a server's store that has outgrown an office's settings. Work that reads or rewrites
// all of such a store takes long enough to be throttled, or kept for the night.
func (s *Store) Large() bool { return s.space.large.Load() }

func (z sizes) badgerOptions(dir string, key []byte, opts Options) badger.Options {
	o := badger.DefaultOptions(dir)
	o.TableSizeMultiplier = 1
	return o.
		WithLogger(badgerLog{opts.Log}).
		WithSyncWrites(opts.keeps(RuleSync)).
		WithEncryptionKey(key).
		WithEncryptionKeyRotationDuration(math.MaxInt64). // see makeBadgerKey
		WithMetricsEnabled(false).
		WithBypassLockGuard(true).  // see Store.lock
		WithDetectConflicts(false). // the engine has one writer
		WithValueThreshold(valueThreshold).
		WithValueLogFileSize(1 << 20). // nothing is in it
		WithMemTableSize(z.memTable).
		WithNumMemtables(2).
		WithNumLevelZeroTables(z.levelZero).
		WithNumLevelZeroTablesStall(2 * z.levelZero).
		WithNumCompactors(2).
		WithBaseTableSize(z.table).
		WithBaseLevelSize(z.baseLevel).
		WithLevelSizeMultiplier(z.levelGrowth).
		WithCompression(options.Snappy).
		WithBlockSize(blockSize).
		WithBlockCacheSize(z.blockCache).
		WithIndexCacheSize(z.indexCache).
		WithNumGoroutines(1)
}

// badgerOptions returns the options for opening Badger in dir for one task, outside a running store.
func badgerOptions(dir string, key []byte, opts Options) badger.Options {
	return sizesFor(opts, tableBytes(dir), largeDisk).fitting(dir).badgerOptions(dir, key, opts)
}
