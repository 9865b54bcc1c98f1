package journal

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var (
	errUnread = node.Errorf(node.Unavailable,
		"Nơi sao lưu có những quyết định mà máy chủ này chưa đọc. Hãy khởi động lại máy chủ.",
		"the backups hold decisions that this server hasn't read; restart the server")
	errTwoWriters = node.Errorf(node.Conflict,
		"Một bản khác của máy chủ này cũng đang ghi vào nơi sao lưu. Hãy tắt hẳn một trong hai máy.",
		"another copy of this server writes to the same backups; stop one of the two for good")
)

// copying is one pass over one journal.
type copying struct {
	Server
	journal *Journal
	folder  folder
	held    marks // what the journal holds
	newest  file  // its newest batch
	day     uint64

	batch   batch
	size    int   // of batch
	changes marks // what the journal will hold besides, once batch is written
	flush   func() error
}

func (j *Journal) newCopying(s Server, f folder) (*copying, error) {
	held, err := j.locals(f.markKind())
	c := &copying{Server: s, journal: j, folder: f, held: held, changes: marks{}}
	c.flush = c.writeBatch
	return c, err
}

// copyTo brings the journal of one set up to date. It writes nothing if that is so already.
func (j *Journal) copyTo(ctx context.Context, s Server, set backups.Set) error {
	c, err := j.newCopying(s, folderIn(set.Dir, set.JournalKeys, true))
	if err != nil {
		return err
	}
	twoWriters, err := c.findEnd()
	if err != nil {
		return err
	}
	c.day = max(set.Newest, c.newest.day)
	// Removing comes first, as it makes room. A day is needed until a backup that began after its end is the oldest.
	tidied := errors.Join(c.folder.dropBefore(min(set.Oldest-1, c.newest.day)), c.scrub(ctx))
	if err := errors.Join(c.addDecisions(ctx), c.writeBatch()); err != nil {
		return errors.Join(tidied, err)
	}
	if twoWriters {
		tidied = errors.Join(tidied, errTwoWriters)
	}
	return errors.Join(tidied, c.copyAttachments(ctx))
}

// findEnd finds the newest batch, and refuses to go on behind batches that the server has yet to take.
func (c *copying) findEnd() (twoWriters bool, err error) {
	j, last := c.journal, string(c.held[markLast])
	files, err := c.folder.filesFrom(last)
	if err != nil {
		return false, err
	}
	if len(files) == 0 { // The journal has lost its end, so everything is copied again.
		c.newest.name = last
		for name := range c.held {
			if name != markLast {
				c.changes[name] = nil
			}
		}
		return false, c.storeMarks()
	}
	c.newest = files[len(files)-1]
	if !j.hasUnread(files, last) {
		return false, nil
	}
	if failure := j.attempts[c.folder.id].err; failure != nil || j.reopensFor(c.folder) {
		return false, cmp.Or(failure, error(errUnread))
	}
	c.changes[markLast] = []byte(c.newest.name)
	return !j.cfg.Clustered, c.storeMarks()
}

// addDecisions adds what the journal lacks. Checkpoints follow the entries, and those the certificates.
func (c *copying) addDecisions(ctx context.Context) error {
	err := c.journal.eachItem(c.Server, c.addItem)
	for _, scope := range c.Scopes {
		if err = cmp.Or(err, ctx.Err()); err == nil {
			err = c.addEntries(scope)
		}
		if err == nil {
			err = c.addCheckpoints(scope)
		}
	}
	return err
}

func (c *copying) addItem(i item, changed bool) error {
	if changed || i.Version == versionIn(c.held[markItem+i.key()]) { // The next pass gives a changed one its version.
		return nil
	}
	c.batch.Items = append(c.batch.Items, i)
	return c.added(markItem+i.key(), binary.BigEndian.AppendUint64(nil, i.Version), len(i.key())+len(i.Value))
}

func (c *copying) addEntries(scope crdt.Scope) error {
	heads, err := c.Engine.Heads(scope)
	for log, head := range heads {
		if err == nil && c.IsServer(log.Device) && !bytes.Equal(c.held[markLog+log.String()], encodeHead(head)) {
			err = c.addLog(log, head)
		}
	}
	return err
}

func encodeHead(head crdt.Head) []byte {
	return append(binary.BigEndian.AppendUint64(nil, head.Seq), head.Hash[:]...)
}

func (c *copying) addLog(log crdt.LogID, head crdt.Head) error {
	mark := c.held[markLog+log.String()]
	after := versionIn(mark)
	if after > 0 {
		hash, _, err := c.Engine.HashAt(log, after)
		if err != nil {
			return err
		}
		if !bytes.Equal(mark, encodeHead(crdt.Head{Seq: after, Hash: hash})) { // The log has given way to a fork.
			after = 0
		}
	}
	for after < head.Seq {
		segment, err := c.Engine.Segment(log, after, 0)
		if err != nil || segment == nil {
			return err
		}
		if err := c.addSegment(segment); err != nil {
			return err
		}
		after = segment.Last()
	}
	return nil
}

func (c *copying) addSegment(segment *wire.Segment) error {
	encoded, err := wire.EncodeSegmentQuickly(segment)
	if err != nil {
		return err
	}
	named, err := attachmentsOf(segment)
	if err != nil {
		return err
	}
	for _, h := range named {
		c.changes[markAttachment+h.String()] = []byte{1}
	}
	c.batch.Segments = append(c.batch.Segments, encoded)
	return c.added(markLog+segment.Log.String(), encodeHead(segment.Seal.Head()), len(encoded))
}

func attachmentsOf(segment *wire.Segment) (all []attach.Hash, err error) {
	entries, err := segment.Open()
	for _, entry := range entries {
		all = append(all, attachrefs.Named(entry)...)
	}
	return all, err
}

func (c *copying) addCheckpoints(scope crdt.Scope) error {
	var after reconcile.Named
	copy(after.Hash[:], c.held[markCheckpoint+string(scope)])
	group, known := c.Group(scope)
	for known {
		chain, err := c.Engine.Chain(&group, scope, after, identity.MaxChain)
		if err != nil || chain == nil {
			return err
		}
		encoded, err := chain.Encode()
		if err != nil {
			return err
		}
		hash := wire.CheckpointHash(chain.Checkpoints[len(chain.Checkpoints)-1])
		copy(after.Hash[:], hash[:])
		c.batch.Chains = append(c.batch.Chains, encoded)
		if err := c.added(markCheckpoint+string(scope), hash[:], len(encoded)); err != nil {
			return err
		}
	}
	return nil
}

// added notes that the batch has grown, and writes it if it is full.
func (c *copying) added(mark string, value []byte, size int) error {
	c.changes[mark] = value
	if c.size += size; c.size >= batchBytes {
		return c.flush()
	}
	return nil
}

// writeBatch writes the batch under a name that no file has, and then stores its marks. After a crash in between, the
// same decisions are copied again.
func (c *copying) writeBatch() error {
	if c.size == 0 {
		return nil
	}
	writer, err := c.journal.writerName()
	if err != nil {
		return err
	}
	at := file{c.day, fmt.Sprintf("%010d-%s", numberOf(c.newest.name)+1, writer)}
	c.batch.Format, c.batch.MadeMS = format, c.journal.cfg.Now().UnixMilli()
	err = c.folder.writeBatch(at, &c.batch)
	if c.batch, c.size = (batch{}), 0; err != nil {
		clear(c.changes)
		return err
	}
	c.newest, c.changes[markLast] = at, []byte(at.name)
	return c.storeMarks()
}

func (c *copying) storeMarks() error {
	defer clear(c.changes)
	maps.Copy(c.held, c.changes)
	return c.journal.putLocals(c.folder.markKind(), c.changes)
}

// waitingAttachments returns those that copied entries refer to, and that haven't been copied themselves.
func (c *copying) waitingAttachments() (all []attach.Hash) {
	for _, name := range slices.Sorted(maps.Keys(c.held)) {
		text, waits := strings.CutPrefix(name, markAttachment)
		if h, ok := attach.ParseHash(text); waits && ok && c.held[name] != nil {
			all = append(all, h)
		}
	}
	return all
}

// copyAttachments leaves one for a later pass if this member hasn't received it yet.
func (c *copying) copyAttachments(ctx context.Context) (err error) {
	for _, h := range c.waitingAttachments() {
		failure := cmp.Or(ctx.Err(), c.copyAttachment(h))
		if failure == nil {
			c.changes[markAttachment+h.String()] = nil
		} else if node.CodeOf(failure) != node.NotFound {
			err = failure
		}
		if ctx.Err() != nil {
			break
		}
	}
	return errors.Join(err, c.storeMarks())
}

func (c *copying) copyAttachment(h attach.Hash) error {
	at := file{c.day, c.folder.attachmentName(h)}
	if _, err := c.folder.place().Stat(filepath.Join(c.folder.dayDir(at.day), at.name)); err == nil {
		return nil
	}
	attachment, err := c.Attachments.Open(h)
	if err != nil {
		return err
	}
	content, err := io.ReadAll(attachment)
	if err := errors.Join(err, attachment.Close()); err != nil {
		return err
	}
	return c.folder.write(at, content)
}
