package journal

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// HasUnread reports whether a starting server has to call [Journal.Take]. It needs no engine.
func (j *Journal) HasUnread() bool {
	sets, err := j.cfg.Sets()
	unread, unreadErr := j.unread(sets)
	j.warn(errors.Join(err, unreadErr))
	return len(unread) > 0
}

// unread returns the journals with batches that the store doesn't know. Those of other servers count only after a
// rollback.
func (j *Journal) unread(sets backups.Sets) (unread []folder, err error) {
	if j.cfg.Clustered {
		return nil, nil
	}
	all, err := j.otherFolders(sets)
	for _, set := range sets.Own {
		all = append(all, folderIn(set.Dir, set.JournalKeys, true))
	}
	for _, f := range all {
		last, files, listErr := j.filesSinceMark(f)
		if err = errors.Join(err, listErr); j.hasUnread(files, last) {
			unread = append(unread, f)
		}
	}
	return unread, err
}

func (j *Journal) otherFolders(sets backups.Sets) (all []folder, err error) {
	var state *rollback.State
	err = j.cfg.Store.View(func(tx *store.Tx) (err error) {
		state, err = rollback.Read(tx)
		return err
	})
	if err != nil || !state.IsOpen() {
		return nil, err
	}
	shared, err := j.locals(kindKey)
	for _, dir := range sets.Others() {
		for id, key := range shared {
			var keys keyring.Keys
			setID, _ := hex.DecodeString(id) // A name that isn't a set's matches no journal.
			copy(keys.StoreID[:], setID)
			copy(keys.Data[:], key)
			all = append(all, folderIn(dir, keys, false))
		}
	}
	return all, err
}

// filesSinceMark returns the name of the newest batch that the store knows, and the batches from that one on.
func (j *Journal) filesSinceMark(f folder) (last string, files []file, err error) {
	mark, err := j.local(f.markKind(), markLast)
	if err == nil {
		files, err = f.filesFrom(string(mark))
	}
	return string(mark), files, err
}

func (j *Journal) hasUnread(files []file, last string) bool {
	return slices.ContainsFunc(files, func(at file) bool {
		return at.name != last && !strings.HasSuffix(at.name, "-"+j.writer)
	})
}

// Take takes what the connected journals have and the server lacks. Raft must be closed, and the engine must be opened
// again afterwards, which carries out the orders to erase. A journal that fails is tried again later.
func (j *Journal) Take(ctx context.Context, s Server) {
	sets, err := j.cfg.Sets()
	j.warn(err)
	for { // One journal may bring the key of another.
		unread, err := j.unread(sets)
		j.warn(err)
		next := slices.IndexFunc(unread, func(f folder) bool { return j.attempts[f.id].at.IsZero() })
		if next < 0 {
			return
		}
		t := &taking{Server: s, journal: j, folder: unread[next]}
		err = t.run(ctx)
		j.attempts[t.folder.id] = attempt{j.cfg.Now(), t.lost, err}
		j.warn(err)
	}
}

// TakeRestored is like Take for a server that was just restored from the set in dir. It returns until when all
// decisions are back, or zero if the set has no journal that closes the gap.
func (j *Journal) TakeRestored(ctx context.Context, s Server, dir string, keys keyring.Keys) (int64, error) {
	t := &taking{Server: s, journal: j, folder: folderIn(dir, keys, false), lost: true, restoring: true}
	if err := t.run(ctx); err != nil || t.incomplete {
		return 0, err
	}
	return t.result.ThroughMS, nil
}

// taking reads one journal.
type taking struct {
	Server
	journal *Journal
	folder  folder

	restoring  bool // the journal is read only this once
	lost       bool // the server is known to have lost something
	incomplete bool // the journal doesn't bring everything back
	result     rollback.Recovery
}

func (t *taking) run(ctx context.Context) error {
	last, files, err := t.journal.filesSinceMark(t.folder)
	if t.incomplete = len(files) == 0; err != nil || t.incomplete {
		return err
	}
	for _, at := range files {
		// A store that has never seen another server's journal needn't have its beginning.
		t.incomplete = t.incomplete || (last != "" || t.folder.own) && numberOf(at.name) > numberOf(last)+1
		if err := errors.Join(ctx.Err(), t.takeBatch(ctx, at)); err != nil {
			return err
		}
		last = at.name
	}
	if state := t.Rollback.State(); t.lost && !t.incomplete && state != nil {
		t.result.ThroughMS = max(t.result.ThroughMS, state.ToMS)
		if err := t.Rollback.Recovered(t.result); err != nil {
			return err
		}
	}
	return t.Engine.StoreLocal(t.folder.markKind(), markLast, []byte(last))
}

func (t *taking) takeBatch(ctx context.Context, at file) error {
	b, err := t.folder.readBatch(at)
	if node.CodeOf(err) == node.Damaged { // The batches after it may still bring a revocation.
		t.journal.warn(err)
		t.incomplete = true
		return nil
	}
	if err != nil {
		return err
	}
	t.result.ThroughMS = max(t.result.ThroughMS, b.MadeMS)
	for _, i := range b.Items {
		if err := t.takeItem(i); err != nil {
			return err
		}
	}
	for _, encoded := range b.Segments {
		if err := t.takeSegment(ctx, encoded); err != nil {
			return err
		}
	}
	for _, encoded := range b.Chains {
		if err := t.takeChain(encoded); err != nil {
			return err
		}
	}
	return nil
}

// noticeLoss is called before anything is taken, so that a crash can't hide the rollback. The server may have signed
// more than the journal has, so it goes on in a new hub epoch and in new logs.
func (t *taking) noticeLoss() error {
	if t.lost {
		return nil
	}
	t.lost = true
	if t.folder.own {
		lostMS := t.result.ThroughMS - copyEvery.Milliseconds()
		if err := t.Rollback.NoticeLost(rollback.BackupKnowsMore, lostMS); err != nil {
			return err
		}
	}
	if err := t.BeginEpoch(); err != nil {
		return err
	}
	return beginNewLogs(t.Server)
}

func beginNewLogs(s Server) error {
	_, err := s.Engine.GoOnElsewhere(crdt.LogID{Device: s.Device, Incarnation: s.Engine.Incarnation()})
	return err
}

func (t *taking) takeSegment(ctx context.Context, encoded []byte) error {
	segment, err := wire.DecodeSegment(encoded)
	if err != nil {
		return err
	}
	held, err := t.Engine.Holds(segment)
	if err == nil && !held {
		err = t.ingest(ctx, segment)
	}
	if errors.Is(err, engine.ErrGap) || errors.Is(err, engine.ErrFork) {
		t.incomplete = true
		return nil
	}
	if err != nil {
		return err
	}
	named, err := attachmentsOf(segment)
	for _, h := range named {
		err = errors.Join(err, t.takeAttachment(ctx, h))
	}
	return err
}

func (t *taking) ingest(ctx context.Context, segment *wire.Segment) error {
	if err := t.noticeLoss(); err != nil {
		return err
	}
	if err := t.Engine.Ingest(ctx, []*wire.Segment{segment}); err != nil {
		return err
	}
	t.result.Entries += len(segment.Entries)
	return nil
}

// takeAttachment leaves one that the journal lacks as missing, so that the offices are asked for it.
func (t *taking) takeAttachment(ctx context.Context, h attach.Hash) error {
	if held, err := t.Attachments.Has(h); err != nil || held {
		return err
	}
	days, err := t.folder.days()
	for _, day := range days {
		content, err := t.folder.read(file{day, t.folder.attachmentName(h)})
		unreadable := err != nil && !errors.Is(err, drivefs.ErrStalled)
		if errors.Is(err, fs.ErrNotExist) || node.CodeOf(err) == node.Damaged || unreadable && t.restoring {
			continue
		}
		if err == nil {
			h, _, err = t.Attachments.Put(ctx, bytes.NewReader(content))
		}
		if err != nil {
			return err
		}
		return t.Engine.Arrived(h)
	}
	return err
}

// takeChain doesn't verify signatures: the server that copied them had, and its group may have been replaced since.
func (t *taking) takeChain(encoded []byte) (err error) {
	var b reconcile.Believe
	if b.Chain, err = identity.DecodeChain(encoded); err != nil {
		return err
	}
	if b.Checkpoints, b.Hashes, err = b.Chain.Read(); err != nil {
		return err
	}
	last := len(b.Checkpoints) - 1
	scope := b.Checkpoints[last].Scope
	if held, err := t.Engine.HoldsCheckpoint(scope, b.Checkpoints[last].At, b.Hashes[last]); err != nil || held {
		return err
	}
	if err := t.noticeLoss(); err != nil {
		return err
	}
	if err := t.Engine.Believe(b); !errors.As(err, new(*reconcile.Refusal)) {
		return err
	}
	t.incomplete = true
	return t.journal.keepRevocations(t.Server, b.Checkpoints)
}

// confirmNothingLost closes the gap of a copied directory whose journal has exactly the decisions of its store.
func (j *Journal) confirmNothingLost(s Server, sets backups.Sets) error {
	state := s.Rollback.State()
	if !s.Rollback.Open() || state.Cause != rollback.Copied {
		return nil
	}
	for _, set := range sets.Own {
		if exact, err := j.isExact(s, folderIn(set.Dir, set.JournalKeys, true)); err != nil || !exact {
			return err
		}
	}
	if len(sets.Own) == 0 || len(j.attempts) > 0 {
		return nil
	}
	return s.Rollback.Recovered(rollback.Recovery{ThroughMS: state.ToMS})
}

func (j *Journal) isExact(s Server, f folder) (bool, error) {
	last, files, err := j.filesSinceMark(f)
	if err != nil || len(files) != 1 || files[0].name != last {
		return false, err
	}
	c, err := j.newCopying(s, f)
	if err != nil {
		return false, err
	}
	errBehind := errors.New("the journal is behind")
	c.flush = func() error { return errBehind }
	if err := c.addDecisions(context.Background()); err != nil && !errors.Is(err, errBehind) {
		return false, err
	}
	return c.size == 0, nil
}
