package journal

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"path/filepath"
	"strconv"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// namePurge names the local item of kindVersion that changes with each purge.
const namePurge = "purge"

// Purged removes what has been erased from the connected journals. One that is away or fails is scrubbed by a later
// pass, so it doesn't hold up the receipts for an erasure.
func (j *Journal) Purged(ctx context.Context, s Server) error {
	count := strconv.AppendInt(nil, s.Engine.ErasedCount(), 10)
	if err := s.Engine.StoreLocal(kindVersion, namePurge, count); err != nil {
		return err
	}
	j.warn(j.Flush(ctx, s))
	return nil
}

// scrub rewrites the batches that have erased values, unless it has done so since the last purge. It then removes all
// other files but the attachments that entries still refer to.
func (c *copying) scrub(ctx context.Context) error {
	purge, err := c.journal.local(kindVersion, namePurge)
	if err != nil || bytes.Equal(purge, c.held[markScrubbed]) {
		return err
	}
	files, err := c.folder.filesFrom("")
	if err != nil {
		return err
	}
	keep := map[string]bool{}
	for _, at := range files {
		if err := errors.Join(ctx.Err(), c.scrubBatch(at, keep)); err != nil {
			return err
		}
	}
	if err := c.folder.keepOnly(keep); err != nil {
		return err
	}
	for _, h := range c.waitingAttachments() {
		if !keep[c.folder.attachmentName(h)] {
			c.changes[markAttachment+h.String()] = nil
		}
	}
	c.changes[markScrubbed] = purge
	return c.storeMarks()
}

// scrubBatch adds the batch and its attachments to keep, unless it is damaged.
func (c *copying) scrubBatch(at file, keep map[string]bool) error {
	b, err := c.folder.readBatch(at)
	if node.CodeOf(err) == node.Damaged {
		return nil
	}
	if err != nil {
		return err
	}
	changed := false
	for i, encoded := range b.Segments {
		if b.Segments[i], err = c.scrubSegment(encoded, keep); err != nil {
			return err
		}
		changed = changed || !bytes.Equal(encoded, b.Segments[i])
	}
	if keep[at.name] = true; !changed {
		return nil
	}
	return c.folder.writeBatch(at, b)
}

func (c *copying) scrubSegment(encoded []byte, keep map[string]bool) ([]byte, error) {
	segment, err := wire.DecodeSegment(encoded)
	if err != nil {
		return nil, err
	}
	changed, err := c.matchStore(segment)
	if err != nil {
		return nil, err
	}
	named, err := attachmentsOf(segment)
	for _, h := range named {
		keep[c.folder.attachmentName(h)] = true
	}
	if err != nil || !changed {
		return encoded, err
	}
	return wire.EncodeSegmentQuickly(segment)
}

// matchStore gives a segment the entries as the store now has them, and drops the salts that the store has dropped.
func (c *copying) matchStore(segment *wire.Segment) (changed bool, err error) {
	if held, err := c.Engine.Holds(segment); err != nil || !held {
		return false, err
	}
	for i, copied := range segment.Entries {
		if segment.Entries[i], err = c.Engine.Entry(segment.Log, segment.First+uint64(i)); err != nil {
			return false, err
		}
		changed = changed || !bytes.Equal(copied, segment.Entries[i])
	}
	for span := range maps.Clone(segment.Salts) {
		salt, err := c.Engine.Salt(segment.Log, span)
		if err != nil {
			return false, err
		}
		if salt == nil {
			delete(segment.Salts, span)
			changed = true
		}
	}
	return changed, nil
}

func (f folder) keepOnly(names map[string]bool) error {
	days, err := f.days()
	for _, day := range days {
		entries, listErr := f.place().ReadDir(f.dayDir(day))
		for _, entry := range entries {
			if !names[entry.Name()] {
				err = errors.Join(err, f.place().RemoveAll(filepath.Join(f.dayDir(day), entry.Name())))
			}
		}
		err = errors.Join(err, listErr, f.place().SyncDir(f.dayDir(day)))
	}
	return err
}
