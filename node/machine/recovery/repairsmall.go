package recovery

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

type localItem struct {
	kind, name string
	value      []byte
}

// smallPiece is the maximum number of local items that one transaction copies.
const smallPiece = 512

// loadSmall copies the local items, which are in no log, to the new store s: those of the backups, and then those of
// the damaged store.
func (m *mender) loadSmall(s *store.Store, backedUp []localItem) error {
	whole, err := m.disk.Whole()
	if err != nil {
		return err
	}
	var found []localItem
	err = m.disk.Locals(func(kind, name string, value []byte) error {
		if isWanted(kind) {
			found = append(found, localItem{kind, name, bytes.Clone(value)})
		}
		if kind == engine.KindErasure {
			m.report.Orders++
		}
		return nil
	})
	if err == nil {
		err = s.Update(m.loadMeta)
	}
	if err == nil {
		err = m.takeAllSmall(s, m.sortOut(backedUp), true)
	}
	if err != nil {
		return err
	}
	return m.takeAllSmall(s, m.sortOut(found), whole)
}

// isWanted reports whether a repair has a use for the local items of a kind.
func isWanted(kind string) bool {
	k, _ := store.LocalKindOf(kind)
	return k.Repair != store.Dropped || kind == engine.KindStaged
}

// sortOut returns the items to copy now, and notes those that are dealt with once the logs are there.
func (m *mender) sortOut(items []localItem) (now []localItem) {
	for _, item := range items {
		item = m.readable(item)
		if item.kind != engine.KindStaged {
			now = append(now, item)
		}
		if item.kind == engine.KindStaged || item.kind == engine.KindLate {
			m.after = append(m.after, item)
		}
	}
	return now
}

// takeAllSmall calls takeSmall for local items in batches, and halves a batch that is too large for a transaction.
// whole says that the damaged store was read completely.
func (m *mender) takeAllSmall(s *store.Store, items []localItem, whole bool) error {
	for n := smallPiece; len(items) > 0; {
		n = min(n, len(items))
		err := s.Update(func(tx *store.Tx) error {
			for _, item := range items[:n] {
				if err := m.takeSmall(tx, item, whole); err != nil {
					return err
				}
			}
			return nil
		})
		switch {
		case err == nil:
			items, n = items[n:], smallPiece
		case errors.Is(err, store.ErrTooBig) && n > 1:
			n /= 2
		default:
			return err
		}
	}
	return nil
}

// kindAside is the kind of items that have a valid MAC but can't be decoded, which is a bug in the program that wrote
// them. They are kept for investigation, and nothing reads them.
const kindAside = "aside"

// readable returns an item in the form in which it is copied. An item about a late entry that can't be decoded is
// rebuilt from its name and its entry, or else set aside.
func (m *mender) readable(item localItem) localItem {
	if item.kind != engine.KindLate {
		return item
	}
	if value := engine.ReadableLate(item.name, item.value); value != nil {
		return localItem{item.kind, item.name, value}
	}
	name := item.kind + "/" + item.name
	m.report.Aside = append(m.report.Aside, name)
	return localItem{kindAside, name, item.value}
}

func (m *mender) loadMeta(tx *store.Tx) error {
	for _, name := range []string{"clock", metaEpoch} {
		b, err := m.disk.Meta(name)
		if err == nil && b != nil {
			err = tx.PutMeta(name, b)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// takeSmall copies one local item to the new store. It keeps the newer of the disk's and the backup's copy if that can
// be known, as when the disk was read whole. Otherwise it keeps the disk's, and reports the kind as possibly stale.
func (m *mender) takeSmall(tx *store.Tx, item localItem, whole bool) error {
	value := item.value
	if item.kind == engine.KindErasure || item.kind == erasure.RuleKind {
		value = engine.Reorder(value)
	}
	if k, _ := store.LocalKindOf(item.kind); k.Repair != store.Newest || whole {
		return tx.PutLocal(item.kind, item.name, value)
	}
	backed, err := tx.Local(item.kind, item.name)
	if err != nil {
		return err
	}
	if !slices.Contains(m.report.Older, item.kind) {
		m.report.Older = append(m.report.Older, item.kind)
	}
	if backed != nil {
		age, err := m.disk.Than(m.set, m.setMS, item.kind, item.name)
		if err != nil || age == store.Older {
			return err
		}
	}
	return tx.PutLocal(item.kind, item.name, value)
}

// takeCompacted starts each compacted log at its first remaining entry. The dropped entries' effects are in the records
// of the backup, or else in those that the disk still has.
func (m *mender) takeCompacted() error {
	logs, err := m.disk.Compacted()
	if err != nil || len(logs) == 0 {
		return err
	}
	floor := map[crdt.LogID]engine.Base{}
	for id, at := range logs {
		floor[id] = engine.Base{Head: at.Head, Cite: at.Cite}
	}
	whole, err := m.disk.Whole()
	if err != nil {
		return err
	}
	if !whole && m.report.Backup == 0 {
		m.report.Older = append(m.report.Older, olderRecords)
	}
	return m.fresh.InstallSnapshot(m.ctx, m.disk.Records(m.ctx), floor)
}

// takeAfter ingests, after the logs, the saves that were staged but not fully applied, which officers were told not to
// enter again. An item about a late entry is kept only if the entry exists; a lost entry is reported with its log.
func (l *logMender) takeAfter() error {
	l.staged = map[crdt.LogID]uint64{}
	for _, item := range l.after {
		if item.kind != engine.KindStaged {
			continue
		}
		if err := l.takeStaged(item); err != nil {
			return fmt.Errorf("take in the unfinished part of %s: %w", item.name, err)
		}
	}
	for _, item := range l.after {
		if item.kind != engine.KindLate {
			continue
		}
		if err := l.fresh.CheckLate(item.name, item.value); err != nil {
			return fmt.Errorf("look at %s: %w", item.name, err)
		}
	}
	return nil
}

// takeStaged ingests a staged segment. If entries before it are lost, it counts as lost with them.
func (l *logMender) takeStaged(item localItem) error {
	s, err := engine.StagedSegment(item.value, l.Self.Sign)
	if err != nil { // the MAC is valid, so this is a bug, and no reason to stop the repair
		l.report.Lost = append(l.report.Lost, Span{Log: item.name})
		return nil
	}
	fits, err := l.take(s)
	if err != nil || fits {
		return err
	}
	if l.staged[s.Log] = max(l.staged[s.Log], s.Last()); l.stranded != nil {
		return l.strand(s)
	}
	return nil
}

// OlderSays returns a readable name for a kind in Repaired.Older.
func OlderSays(kind string) node.Text {
	return cmp.Or(olderWords[kind], node.Text{VI: "các thiết lập của máy này (" + kind + ")", EN: "this machine's settings (" + kind + ")"})
}

var olderWords = map[string]node.Text{
	"officers":   {VI: "danh sách cán bộ và mật khẩu", EN: "the officers and their passwords"},
	"cut":        {VI: "các đường truyền đã ngắt", EN: "the connections that were switched off"},
	"watch":      {VI: "thông báo, khu vực của các xã và cài đặt cảnh báo", EN: "notices, the communes' regions and the settings of alarms"},
	"expected":   {VI: "lịch liên lạc của các xã", EN: "the times when communes are expected"},
	"invitation": {VI: "thư mời các xã", EN: "the invitations to communes"},
	olderRecords: {
		VI: "hồ sơ có phần nhật ký đã được nén (hãy đồng bộ với tỉnh, hoặc sửa lại với --from BẢN_SAO_LƯU nếu có)",
		EN: "records of which part of the log was compacted (sync with the province, or repair with --from BACKUP if there is one)",
	},
}

// olderRecords stands in Repaired.Older for records whose entries were compacted, and which therefore can't be rebuilt.
const olderRecords = "records"

// mendAttached copies damaged or missing attachments from o.From, and reports those that it can't find. isSet and
// isNode say whether o.From is a set of backups or another node's directory.
func (m *mender) mendAttached(o RepairOrder, isSet, isNode bool) (err error) {
	wrong := map[string]bool{}
	look := func(f func(Finding)) error {
		_, err := verifyAttached(m.ctx, m.Attached, m.fresh, func(found Finding) {
			if found != attachedUnknown { // The lost entries are reported, and the records' references were checked.
				f(found)
			}
		})
		return err
	}
	err = look(func(f Finding) {
		if f.Kind != string(attach.Foreign) {
			wrong[f.Place[strings.LastIndexByte(f.Place, '/')+1:]] = true
		}
	})
	if err != nil || len(wrong) == 0 {
		return err
	}
	wants := func(h attach.Hash) bool { return wrong[m.Attached.FileOf(h)] }
	switch {
	case isSet:
		err = m.attachedOfSet(o, wants)
	case isNode:
		err = m.attachedOfNode(o.From, wants)
	}
	if err != nil {
		return fmt.Errorf("mend attachments: %w", err)
	}
	left := map[string]bool{}
	err = look(func(f Finding) {
		if f.Kind != string(attach.Foreign) {
			m.report.AttachedLost = append(m.report.AttachedLost, f)
			left[f.Place] = true
		}
	})
	m.report.Attached = len(wrong) - len(left)
	return err
}

func (m *mender) attachedOfSet(o RepairOrder, wants func(attach.Hash) bool) error {
	set, manifest, err := m.openSet(o)
	if err != nil {
		return err
	}
	sink := &attachSink{ctx: m.ctx, store: m.Attached, wants: wants}
	err = set.Restore(m.ctx, manifest, backup.Sink{File: func(name string, offset uint64, piece []byte) error {
		if !strings.HasPrefix(name, backupAttach) {
			return nil
		}
		return sink.piece(name, offset, piece)
	}, Gap: sink.gap})
	if err = errors.Join(err, sink.end()); err == nil {
		err = m.attachedOfOlder(set, wants)
	}
	return errors.Join(err, set.Close())
}

// attachedOfOlder looks in the older backups for the attachments that are still damaged or missing, because a
// backup that was made after the loss may have left them out.
func (m *mender) attachedOfOlder(set *backup.Set, wants func(attach.Hash) bool) error {
	numbers, err := set.Manifests()
	if err != nil {
		return err
	}
	wanted := map[attach.Hash]bool{}
	err = m.fresh.Attachments(m.ctx, func(h attach.Hash) error {
		if wants(h) {
			wanted[h] = true
		}
		return nil
	})
	if node.CodeOf(err) == node.Damaged {
		err = nil // A log has a hole. The records' references come first.
	}
	for _, number := range slices.Backward(numbers[:len(numbers)-1]) {
		maps.DeleteFunc(wanted, func(h attach.Hash, _ bool) bool {
			_, _, err := m.Attached.Piece(h, 0, 1)
			return err == nil
		})
		if err != nil || len(wanted) == 0 {
			break
		}
		if err = copyAttachmentsOf(m.ctx, set, number, m.Attached, wanted); node.CodeOf(err) == node.Damaged {
			err = nil // A still older backup may have them. What none has is reported as lost.
		}
	}
	return err
}

func (m *mender) attachedOfNode(dir string, wants func(attach.Hash) bool) (err error) {
	other, closer, err := m.open.Other(dir)
	if err != nil {
		return fmt.Errorf("open the other node: %w", err)
	}
	defer func() { err = errors.Join(err, closer.Close()) }()
	return other.Attached.Each(m.ctx, func(h attach.Hash) error {
		if !wants(h) {
			return nil
		}
		return copyAttachment(m.ctx, m.Attached, other.Attached, h)
	}, func(attach.Finding) {}) // what the other node lacks is still reported here
}

func copyAttachment(ctx context.Context, to, from *attach.Store, h attach.Hash) (err error) {
	f, err := from.Open(h)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	_, _, err = to.Put(ctx, f)
	return err
}
