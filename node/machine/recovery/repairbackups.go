package recovery

import (
	"bytes"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

// readBackups adds the newest backup to what was salvaged from the disk, and returns its local items. A store that had
// lost keys went on making backups without them, so older backups are read until one is from before the loss.
func (m *mender) readBackups(o RepairOrder) (locals []localItem, err error) {
	set, newer, err := m.openSet(o)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	if newer.StoreFormat != store.Format {
		return nil, node.Errorf(node.Invalid,
			"Bản sao lưu trong %s có định dạng kho cũ. Hãy khôi phục nó vào thư mục mới (`vungxa restore`), "+
				"rồi sửa với --from thư mục đó.",
			"the backup in %s is of an older store format; restore it to a new directory (`vungxa restore`), "+
				"and repair with --from that", o.From)
	}
	m.report.Backup, m.set, m.setMS = newer.Number, set.ID(), newer.MadeMS
	locals, whole, err := m.readBackup(set, newer)
	if err != nil {
		return nil, err
	}
	numbers, err := set.Manifests()
	if err != nil {
		return nil, err
	}
	for _, number := range slices.Backward(numbers[:len(numbers)-1]) {
		older, err := set.Manifest(number)
		if node.CodeOf(err) == node.Damaged {
			continue // A still older backup may have what is lost. What none has is reported.
		}
		if err != nil {
			return nil, err
		}
		// A backup that was made after a repair looks whole, but is smaller than the one before the loss.
		lacking, shrunk := !whole || m.report.Emptied || m.earlier.any(), older.Items > newer.Items
		if newer = older; !lacking && !shrunk || older.StoreFormat != store.Format {
			continue
		}
		more, sound, err := m.readBackup(set, older)
		if err != nil && node.CodeOf(err) != node.Damaged {
			return nil, err
		}
		if lacking { // Otherwise they are most likely items that were deleted on purpose.
			locals = withMissing(locals, more)
		}
		whole, m.report.OlderBackups = sound && err == nil, append(m.report.OlderBackups, number)
	}
	return locals, nil
}

// readBackup adds a backup to what was salvaged. It returns its local items, and whether it lacks nothing.
func (m *mender) readBackup(set *backup.Set, manifest *backup.Manifest) (locals []localItem, whole bool, err error) {
	var census store.Census
	err = m.disk.AddBackup(func(put func(key, value []byte) error) error {
		return set.StoreItems(m.ctx, manifest, func(key, value []byte) error {
			kind, name, isLocal := store.LocalOf(key)
			if k, _ := store.LocalKindOf(kind); isLocal && k.Backup && isWanted(kind) {
				locals = append(locals, localItem{kind, name, bytes.Clone(value)})
			}
			return errors.Join(census.Add(key, value), put(key, value))
		})
	})
	return locals, census.Whole(), err
}

// withMissing adds to items those of more that they don't have.
func withMissing(items, more []localItem) []localItem {
	has := map[[2]string]bool{}
	for _, item := range items {
		has[[2]string{item.kind, item.name}] = true
	}
	return append(items, slices.DeleteFunc(more, func(item localItem) bool {
		return has[[2]string{item.kind, item.name}]
	})...)
}
