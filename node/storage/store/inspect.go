package store

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
)

// inspection checks a store's files before Badger opens them, since Badger would trust, truncate or delete bad ones. It
// adds what it finds to the damage list, and repairs what it can from other files.
type inspection struct {
	*Store
	known  known      // what the heads file says
	before tablesFile // what the tables file says
	wals   map[uint64]*wal
	// suspect is set if the files may crash Badger. A child process then opens the store first, and everything is
	// verified before the first read.
	suspect bool
	// rolledBack is set if the tables file and the MANIFEST are both from one earlier time. The store is then
	// consistent, but later commits are lost.
	rolledBack bool
	// remade is set if Badger rewrote the MANIFEST just before the process ended, so that it doesn't show what was
	// flushed after the last frame of the heads file.
	remade bool
	// lost says that commits may be missing which the heads file can't name.
	lost bool
}

func (s *Store) inspect() (*inspection, error) {
	i := &inspection{Store: s, wals: map[uint64]*wal{}}
	for _, step := range []func() error{
		i.readTables, i.readHeads, i.checkRegistry, i.checkManifest, i.keepTables, i.checkWALs, i.checkTables, i.clearValueLog, i.readFiles,
	} {
		if err := step(); err != nil {
			return nil, fmt.Errorf("inspect the store: %w", err)
		}
	}
	return i, nil
}

// wrong marks a file as damaged.
func (i *inspection) wrong(name string) {
	i.suspect = true
	i.found(Damage{Kind: DamagedFile, Place: name})
}

// distrust adds the keys from first to last to the damage list as untrusted, because of the damaged file name.
func (i *inspection) distrust(name string, first, last []byte) {
	i.suspect = true
	i.found(Damage{Kind: DamagedRange, Place: name, first: first, last: last})
}

func (i *inspection) distrustAll(name string) {
	i.distrust(name, []byte{}, bytes.Repeat([]byte{0xff}, MaxKey))
}

func (i *inspection) readTables() error {
	t, err := readTables(i.path(fileTables), i.opts.Keys)
	switch {
	case err == nil:
		i.before = t
		for _, d := range loadDamage(t.Damage) {
			i.remember(d)
			if d.Kind == DamagedFile {
				i.earlier = append(i.earlier, d)
			}
		}
	case errors.Is(err, fs.ErrNotExist):
	default:
		i.wrong(fileTables)
		return i.aside(i.path(fileTables))
	}
	return nil
}

func (i *inspection) readHeads() error {
	k, err := readHeads(i.path(fileHeads), i.opts.Keys)
	i.known = k
	switch {
	case err == nil && i.before.Number < k.Tables:
		i.wrong(fileTables) // gone, or from another time
		if !i.names(i.before.Manifest) {
			i.before = tablesFile{}
		}
	case err == nil:
	case errors.Is(err, fs.ErrNotExist) && i.before.Number == 0 && i.empty():
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, errHeads):
		i.lost = true
		i.wrong(fileHeads)
		return i.aside(i.path(fileHeads))
	default:
		return err
	}
	return nil
}

// empty reports whether Badger's files show that nothing was ever committed.
func (i *inspection) empty() bool {
	m, _, err := readManifest(i.gen, 0)
	if len(m.live) > 0 || errors.Is(err, errManifest) {
		return false
	}
	ids, err := walIDs(i.gen)
	for _, id := range ids {
		w := &wal{ID: id, sum: i.files.hasher()}
		if w.advance(i.gen, i.buffer()) != nil || w.Len > 0 {
			return false
		}
	}
	return err == nil || errors.Is(err, fs.ErrNotExist)
}

// checkRegistry restores Badger's key registry from the tables file's copy if it has changed or is missing, because
// nothing could be read without it.
func (i *inspection) checkRegistry() error {
	name := filepath.Join(i.gen, badger.KeyRegistryFileName)
	now, err := os.ReadFile(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if i.before.Registry == nil || !i.opts.keeps(RuleTables) {
		i.tables.Registry = now
		return nil
	}
	i.tables.Registry = i.before.Registry
	if bytes.Equal(now, i.before.Registry) {
		return nil
	}
	i.wrong(badger.KeyRegistryFileName)
	return errors.Join(i.aside(name), atomicfile.WriteFile(name, i.before.Registry))
}

// checkManifest verifies the start of the MANIFEST against the digest in the heads file. On a mismatch it rebuilds the
// MANIFEST from the tables file, if that is from the same moment.
func (i *inspection) checkManifest() error {
	said := i.known.Manifest
	if said.Len == 0 || !i.opts.keeps(RuleManifest) {
		return nil
	}
	m, b, err := readManifest(i.gen, said.Len)
	if err != nil && !errors.Is(err, errManifest) && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	grown := int64(len(b)) > said.Len
	if err == nil && int64(len(b)) >= said.Len && i.files.is(said.Sum, b[:said.Len]) && !(grown && i.known.Clean) {
		return nil
	}
	if err == nil && int64(len(b)) == m.whole && !i.known.Clean && i.rewritten(m) {
		i.suspect, i.remade = true, true
		return nil
	}
	i.wrong(badger.ManifestFilename)
	if i.rolledBack = i.before.Number < i.known.Tables && i.names(i.before.Manifest); i.rolledBack {
		i.known.Manifest = i.before.Manifest
		return nil
	}
	if !bytes.Equal(i.before.Manifest.Sum, said.Sum) {
		i.distrustAll(badger.ManifestFilename)
		return nil
	}
	whole, err := encodeManifest(i.before.Tables)
	if err != nil {
		return err
	}
	i.known.Manifest = prefix{Len: int64(len(whole)), Sum: i.files.sum(whole)}
	return errors.Join(i.aside(manifestName(i.gen)), atomicfile.WriteFile(manifestName(i.gen), whole))
}

// keepTables fails if there are tables but no MANIFEST: Badger would take the store for a new one, and delete them.
func (i *inspection) keepTables() error {
	if exists(manifestName(i.gen)) {
		return nil
	}
	return i.refuseTables()
}

// refuseTables returns an error if only the tables are left of a store.
func (s *Store) refuseTables() error {
	ids, err := fileIDs(s.gen, ".sst")
	if len(ids) > 0 {
		return node.Errorf(node.Damaged,
			"Kho dữ liệu %s chỉ còn các tệp dữ liệu, không còn tệp cho biết tệp nào là đúng. Chưa tệp nào bị xóa; hãy dùng `vungxa repair`, hoặc khôi phục từ bản sao lưu.",
			"only tables are left of the store %s, and nothing says which of them are valid; none was removed: use `vungxa repair`, or restore a backup", s.dir)
	}
	return ignore(err, fs.ErrNotExist)
}

// names reports whether the start of the MANIFEST has the length and digest in said.
func (i *inspection) names(said prefix) bool {
	ok, err := i.files.holdsPrefix(manifestName(i.gen), said.Len, said.Sum)
	return err == nil && ok && said.Len > 0
}

// rewritten reports whether Badger may have rewritten the MANIFEST just before the process ended, as it does with a
// long one. Then it lists no table that was already gone, and any missing table has been replaced by newer ones.
func (i *inspection) rewritten(m manifest) bool {
	newest, newer, marks := uint64(0), false, i.before.byID()
	for id := range marks {
		newest = max(newest, id)
	}
	for id := range m.live {
		if _, known := marks[id]; !known && id <= newest {
			return false
		}
		newer = newer || id > newest
	}
	for id := range marks {
		if _, lives := m.live[id]; !lives && !newer {
			return false
		}
	}
	return m.rewritten
}

// checkWALs verifies the write-ahead logs against the heads file. A missing one must have become a table since.
func (i *inspection) checkWALs() error {
	if !i.opts.keeps(RuleWAL) {
		return nil
	}
	gone := 0
	for n, said := range i.known.WALs {
		name := walName(i.gen, said.ID)
		if info, err := os.Lstat(name); err != nil || info.Size() == 0 { // Badger empties a log before it removes it
			gone++
			continue
		}
		if ok, err := i.files.holdsPrefix(name, said.Len, said.Sum); err != nil || ok {
			if err != nil {
				return err
			}
			continue
		}
		i.lose(filepath.Base(name), n == len(i.known.WALs)-1)
		if err := i.copyAside(name); err != nil {
			return err
		}
	}
	if gone > 0 && !i.remade { // then commit number and heads have to tell
		m, _, err := readManifest(i.gen, i.known.Manifest.Len)
		if err != nil && !errors.Is(err, errManifest) && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if m.flushed < gone {
			i.lose("write-ahead log", gone == 1 && len(i.known.WALs) == 1)
		}
	}
	return nil
}

// lose records that commits are missing from the damaged file name. If they are the newest, the store is in a
// consistent earlier state; otherwise nothing in it can be trusted.
func (i *inspection) lose(name string, newest bool) {
	i.wrong(name)
	if !newest && !i.rolledBack {
		i.distrustAll(name)
	}
}

// readFiles records how far the write-ahead logs and the MANIFEST go, just before Badger opens them and flushes the
// logs.
func (i *inspection) readFiles() error {
	if info, err := os.Stat(manifestName(i.gen)); err == nil {
		m, _, err := readManifest(i.gen, 0)
		if ignore(err, errManifest) != nil {
			return err
		}
		i.manifest = followed{info: info, len: m.whole}
	}
	if !i.opts.keeps(RuleWAL) {
		return nil
	}
	clear(i.wals)
	if err := i.removeEmptyWALs(); err != nil {
		return err
	}
	ids, err := walIDs(i.gen)
	if err != nil {
		return err
	}
	for _, id := range ids {
		w := &wal{ID: id, sum: i.files.hasher()}
		if err := w.advance(i.gen, i.buffer()); err != nil {
			return err
		}
		if w.Len > 0 {
			i.wals[id] = w
		}
	}
	return nil
}

func ignore(err error, these ...error) error {
	if slices.ContainsFunc(these, func(e error) bool { return errors.Is(err, e) }) {
		return nil
	}
	return err
}

// clearValueLog throws Badger's value log away, with the statistics of it: nothing
// of the store is ever in it, and damage in it would stop Badger.
func (s *Store) clearValueLog() error {
	if !s.opts.keeps(RuleValueLog) {
		return nil
	}
	ids, err := fileIDs(s.gen, ".vlog")
	for _, id := range ids {
		err = errors.Join(err, os.Remove(filepath.Join(s.gen, fmt.Sprintf("%06d.vlog", id))))
	}
	return errors.Join(err, ignore(os.Remove(filepath.Join(s.gen, "DISCARD")), fs.ErrNotExist))
}

// removeEmptyWALs removes the write-ahead logs that Badger had yet to fill, or had emptied and couldn't delete. It
// would fail on them.
func (s *Store) removeEmptyWALs() error {
	ids, err := walIDs(s.gen)
	for _, id := range ids {
		if info, failed := os.Stat(walName(s.gen, id)); failed == nil && info.Size() == 0 {
			err = errors.Join(err, os.Remove(walName(s.gen, id)))
		}
	}
	return err
}

// noteOpening clears the heads file's mark of a clean shutdown, because Badger may now change its files without a frame
// recording it before a crash.
func (i *inspection) noteOpening() error {
	if !i.known.Clean {
		return nil
	}
	f := i.known.frame
	f.Clean = false
	return i.heads.put(f, i.known.heads)
}

// settleHeads compares the state that Badger has recovered with the heads file.
func (i *inspection) settleHeads() error {
	if !i.opts.keeps(RuleHeads) {
		return nil
	}
	if i.known.Commit > i.commit {
		i.wrong("newest commits")
		i.recovered.Commits = i.known.Commit - i.commit
	}
	return i.View(func(tx *Tx) error {
		for id, said := range i.known.heads {
			l, err := tx.Log(id)
			if err := i.unread(err); err != nil {
				return err
			}
			if err != nil {
				continue
			}
			behind := l.Head.Seq < said.Seq
			if !behind && l.Head.Seq == said.Seq && l.Head.Hash != said.Hash {
				behind = true
			}
			if behind {
				i.recovered.Behind = append(i.recovered.Behind, Behind{Log: id, Held: l.Head, Known: said})
				i.found(Damage{Kind: DamagedLog, Place: "log", Log: id, From: l.Head.Seq + 1, To: max(said.Seq, l.Head.Seq+1)})
			}
		}
		return nil
	})
}

// unread returns err unless it reports damage to the logs' state. That is already on the damage list, and the heads
// file keeps what it knows of those logs.
func (i *inspection) unread(err error) error {
	if node.CodeOf(err) != node.Damaged {
		return err
	}
	i.lost = true
	return nil
}

// Recovered describes the loss of commits that Open detected, which the engine must act on.
type Recovered struct {
	// Commits that were acknowledged and are gone, as far as they are known.
	Commits uint64
	// Behind are the logs that had come further than the store now knows.
	Behind []Behind
	// Unknown is set if it is not known how far the logs had come.
	Unknown bool
}

func (r Recovered) any() bool { return r.Commits > 0 || len(r.Behind) > 0 || r.Unknown }

// Behind is a log that has lost entries: its stored head (Held) is behind the one it once had (Known).
type Behind struct {
	Log         crdt.LogID
	Held, Known crdt.Head
}

// Recovered returns the loss of commits that Open detected. If that concerns a log of this device, or is Unknown, the
// device must start a new incarnation: the lost entries may exist elsewhere, and new ones would fork the log.
func (s *Store) Recovered() Recovered { return s.recovered }

// OwnAhead reports whether the store may have lost entries of a device's logs.
func (r Recovered) OwnAhead(device crdt.Device) bool {
	return r.Unknown || slices.ContainsFunc(r.Behind, func(b Behind) bool { return b.Log.Device == device })
}

// aside moves a damaged file into the store's lost/ directory.
func (s *Store) aside(name string) error { return s.putAside(name, osfile.Rename) }

// copyAside copies a damaged file that Badger still needs into the store's lost/ directory.
func (s *Store) copyAside(name string) error {
	return s.putAside(name, func(from, to string) error {
		b, err := os.ReadFile(from)
		if err != nil {
			return err
		}
		return atomicfile.WriteFile(to, b)
	})
}

// putAside moves or copies a file into lost/ under an unused name, so that nothing recoverable is destroyed.
func (s *Store) putAside(name string, put func(from, to string) error) error {
	if !exists(name) {
		return nil
	}
	lost := s.path(dirLost)
	if err := os.MkdirAll(lost, 0o700); err != nil {
		return err
	}
	to := filepath.Join(lost, filepath.Base(name))
	for n := 1; exists(to); n++ {
		to = filepath.Join(lost, fmt.Sprintf("%s.%d", filepath.Base(name), n))
	}
	return put(name, to)
}
