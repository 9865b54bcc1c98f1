package journal

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

const (
	// kindVersion is the kind of the local items that note each shared item's version and hash.
	kindVersion = "journal-version"
	// kindKey is the kind of the shared items with each journal's key, by set. With them a survivor reads the journals
	// of the lost members, and a restored server those on its other drives.
	kindKey = "journal-key"
)

// item is a shared item with its version: the time in milliseconds at which a server first saw that value.
type item struct {
	_          struct{} `cbor:",toarray"`
	Kind, Name string
	Value      []byte
	Version    uint64
}

func (i item) key() string { return i.Kind + "/" + i.Name }

func (i item) note() []byte {
	hash := sha256.Sum256(i.Value)
	return append(binary.BigEndian.AppendUint64(nil, i.Version), hash[:]...)
}

func versionIn(note []byte) uint64 {
	if len(note) < 8 {
		return 0
	}
	return binary.BigEndian.Uint64(note)
}

// eachItem calls f with the items that may be copied, each with its noted version and whether it has changed since.
func (j *Journal) eachItem(s Server, f func(i item, changed bool) error) error {
	notes, err := j.locals(kindVersion)
	if err != nil {
		return err
	}
	for _, kind := range s.Items() {
		values, err := j.locals(kind.Kind)
		if err != nil {
			return err
		}
		for name, value := range values {
			i := item{Kind: kind.Kind, Name: name, Value: value}
			i.Version = versionIn(notes[i.key()])
			if kind.Withheld && len(value) > 0 {
				continue
			}
			if err := f(i, !bytes.Equal(i.note(), notes[i.key()])); err != nil {
				return err
			}
		}
	}
	return nil
}

// noteVersions gives each changed item a new version. At a start nowMS is zero: what has changed then was written
// before the server stopped, and mustn't count as newer than what a journal may still bring.
func (j *Journal) noteVersions(s Server, nowMS int64) error {
	notes := map[string][]byte{}
	err := j.eachItem(s, func(i item, changed bool) error {
		if changed {
			i.Version = max(i.Version+1, uint64(max(0, nowMS)))
			notes[i.key()] = i.note()
		}
		return nil
	})
	return errors.Join(err, j.putLocals(kindVersion, notes))
}

// takeItem stores a journal's item if it is newer than the server's.
func (t *taking) takeItem(i item) error {
	kinds := t.Items()
	at := slices.IndexFunc(kinds, func(kind part.Item) bool { return kind.Kind == i.Kind })
	if at < 0 {
		t.incomplete = true // A newer program wrote it.
		return nil
	}
	note, err := t.journal.local(kindVersion, i.key())
	if err != nil || i.Version <= versionIn(note) {
		return err
	}
	held, err := t.Engine.Local(i.Kind, i.Name)
	if err != nil {
		return err
	}
	if kind, _ := store.LocalKindOf(i.Kind); held == nil && !kind.Backup {
		return nil // What a backup leaves out doesn't come back this way either. It is only kept from being outdated.
	}
	if held == nil || !bytes.Equal(held, i.Value) {
		if err := t.applyItem(kinds[at], i); err != nil {
			return err
		}
	}
	return t.Engine.StoreLocal(kindVersion, i.key(), i.note())
}

func (t *taking) applyItem(kind part.Item, i item) error {
	if err := t.noticeLoss(); err != nil {
		return err
	}
	t.result.Items++
	keep := func() error { return t.Engine.StoreLocal(i.Kind, i.Name, append([]byte{}, i.Value...)) }
	if kind.Apply == nil {
		return keep()
	}
	return kind.Apply(hub.Item{Kind: i.Kind, Name: i.Name, Value: i.Value}, keep)
}

func (j *Journal) shareKeys(ctx context.Context, s Server, sets backups.Sets) error {
	for _, set := range sets.Own {
		id := folderIn(set.Dir, set.JournalKeys, true).id
		shared, err := j.local(kindKey, id)
		if err == nil && shared == nil {
			err = s.Share(ctx, kindKey, id, set.JournalKeys.Data[:])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
