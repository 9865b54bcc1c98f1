package recovery

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// RestoreOrder is a request to restore a backup, with the keys that open it.
type RestoreOrder struct {
	From   string         // directory of the set of backups
	Number uint64         // of the backup; 0: the newest
	Who    []age.Identity // opens the set
	Secret keyring.Secret // of the new key file's first slot
	Label  string         // of that slot
	// Authority is the hexadecimal public key of the authority that must have certified the node. It is empty if it
	// isn't known from another source.
	Authority string
}

// Restored is the result of a restore.
type Restored struct {
	Number    uint64 `json:"number"`  // of the backup
	MadeMS    int64  `json:"made_ms"` // when the backup was made
	Device    string `json:"device"`
	Name      string `json:"name"`      // of the device, by its certificate
	Authority string `json:"authority"` // that certified it
	Items     uint64 `json:"items"`
	Bytes     uint64 `json:"bytes"`
	Dir       string `json:"dir"` // the restored node's data directory
	// DecisionsMS is until when a server's decisions have all come back from the set's journal, or zero.
	DecisionsMS int64 `json:"decisions_ms,omitempty"`
	// DamagedParts counts the parts of the backup that couldn't be read. They held nothing but attachments.
	DamagedParts int `json:"damaged_parts,omitempty"`
	// MissingFiles counts the attachments that the node lacks after such a restore. Package daemon fills it in.
	MissingFiles int `json:"missing_files,omitempty"`
	// Incomplete reports that the backup was made after the store had lost records or log entries.
	Incomplete bool `json:"incomplete,omitempty"`
}

// Restore makes a node from a backup, in an empty directory. It is the same device with a
// new store id and data key. It writes under a new incarnation, as others may hold what
// it wrote after the backup, which would be a second history of its logs. All of the
// backup is verified, and compared with what was stored. Attachments in unreadable parts are left out, and any other
// damage is an error. node.json is written last and makes the directory a node. The next restore removes what an
// interrupted one has left.
func Restore(ctx context.Context, dir string, o RestoreOrder, opts Options) (r Restored, err error) {
	if err := checkProgram(ctx, o); err != nil {
		return r, err
	}
	set, err := backup.Open(o.From, o.Who...)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	m, err := set.Manifest(o.Number)
	if err != nil {
		return r, err
	}
	if err := set.Present(m); err != nil {
		return r, err
	}
	unlock, err := datadir.Lock(dir)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := datadir.Begin(dir, datadir.FileRestoring); err != nil {
		return r, err
	}
	ring, err := keyring.Create(dir, o.Secret, o.Label, opts.Rand)
	if err != nil {
		return r, err
	}
	var census store.Census
	files, gaps, err := restoreStore(ctx, dir, o.From, ring.Keys(), set, m, &census, opts)
	if err != nil {
		return r, err
	}
	claims, config, own, err := files.vouchedFor(m, o.Authority)
	if err != nil {
		return r, err
	}
	if err := sealOwn(dir, ring.Keys(), claims.Device, own, opts); err != nil {
		return r, err
	}
	if err := datadir.MarkMade(dir); err != nil {
		return r, err
	}
	if err := files.enrol(dir, config, own, ring.Keys()); err != nil {
		return r, err
	}
	r = Restored{
		Number: m.Number, MadeMS: m.MadeMS, Device: claims.Device.String(), Name: claims.Name, Authority: config.Authority,
		Items: m.Items, Bytes: m.Bytes, Dir: dir, DamagedParts: gaps, Incomplete: !census.Whole(),
	}
	return r, datadir.Finish(dir)
}

// IsProtectedBackup reports whether the backup that an order names is a protected machine's, by the node.json in it.
func IsProtectedBackup(ctx context.Context, o RestoreOrder) (bool, error) {
	config, err := ConfigIn(ctx, o)
	return config != nil && config.Protected, err
}

// checkProgram refuses a backup that this program may not restore, before anything is written.
func checkProgram(ctx context.Context, o RestoreOrder) error {
	if datadir.CheckProgram(false) == nil {
		return nil
	}
	config, err := ConfigIn(ctx, o)
	if err != nil {
		return err
	}
	return datadir.CheckProgram(config != nil && config.IsPractice())
}

// ConfigIn returns the node.json of the backup that an order names, or nil if it can't be read.
func ConfigIn(ctx context.Context, o RestoreOrder) (config *datadir.Config, err error) {
	set, err := backup.Open(o.From, o.Who...)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, set.Close()) }()
	m, err := set.Manifest(o.Number)
	if err != nil {
		return nil, err
	}
	if err := set.Present(m); err != nil {
		return nil, err
	}
	files := nodeFiles{}
	err = set.FilesFrom(ctx, m, datadir.FileConfig, func(name string, offset uint64, piece []byte) error {
		if name != datadir.FileConfig {
			return nil
		}
		if err := files.piece(name, offset, piece); err != nil || json.Unmarshal(files[name], &config) != nil {
			return err // More pieces may follow. Restore refuses a node.json that can't be read.
		}
		return io.EOF // The rest of the backup needn't be read.
	})
	if config != nil {
		return config, nil
	}
	return nil, err
}

// restoreStore creates the store and attachments in dir from the backup m. It returns the backup's other files, and how
// many parts it has passed over. from is the set's directory. census counts the store's items.
func restoreStore(
	ctx context.Context, dir, from string, keys keyring.Keys, set *backup.Set, m *backup.Manifest, census *store.Census,
	opts Options,
) (files nodeFiles, gaps int, err error) {
	s, err := store.OpenAs(filepath.Join(dir, datadir.DirStore), store.Options{Log: opts.Log, Keys: keys, Now: opts.Now, Busy: opts.Busy}, m.StoreFormat)
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	there, err := attach.OpenStore(filepath.Join(dir, datadir.DirAttachments), attach.Options{Keys: keys})
	if err != nil {
		return nil, 0, err
	}
	attached := &attachSink{ctx: ctx, store: there}
	if files, err = loadAndCompare(ctx, s, attached, set, m, census); err != nil {
		return nil, 0, err
	}
	if err := s.Forget(); err != nil {
		return nil, 0, err
	}
	if err := obeyLater(ctx, s, from, set, m); err != nil {
		return nil, 0, err
	}
	// Package backups notes a backup when it is finished, so the store in it knows at most the one before.
	note, err := json.Marshal(BackupNote{To: from, MadeMS: m.MadeMS, Recovery: true})
	if err != nil {
		return nil, 0, err
	}
	err = s.Update(func(tx *store.Tx) error {
		now := opts.Now()
		if !clock.IsPossible(now) { // The backup's tokens must still count as older than the restore.
			now = time.UnixMilli(m.MadeMS + 1)
		}
		noted := tx.PutLocal(BackupKind, LastBackup, note)
		return errors.Join(noted, BeginEpoch(tx, now.Unix()), rollback.RecordRestore(tx, m.MadeMS, now.UnixMilli()))
	})
	return files, attached.gaps, err
}

// loadAndCompare writes a backup's items and attachments, reads them back, and returns its other files.
func loadAndCompare(
	ctx context.Context, s *store.Store, attached *attachSink, set *backup.Set, m *backup.Manifest, census *store.Census,
) (nodeFiles, error) {
	files, given, stored := nodeFiles{}, sha256.New(), sha256.New()
	err := s.Load(func(put func(key, value []byte) error) error {
		return set.Restore(ctx, m, backup.Sink{
			Item: func(key, value []byte) error {
				return errors.Join(hashItem(given, key, value), census.Add(key, value), put(key, value))
			},
			File: func(name string, offset uint64, piece []byte) error {
				if strings.HasPrefix(name, backupAttach) {
					return attached.piece(name, offset, piece)
				}
				return files.piece(name, offset, piece)
			},
			Gap: attached.gap,
		})
	})
	if ended := attached.end(); err != nil || ended != nil {
		return nil, cmp.Or(err, ended)
	}
	sound := 0
	count := func(attach.Hash) error { sound++; return nil }
	if err := attached.store.Each(ctx, count, func(attach.Finding) {}); err != nil { // It skips a damaged one.
		return nil, err
	}
	err = s.Loaded(func(key, value []byte) error { return cmp.Or(ctx.Err(), hashItem(stored, key, value)) })
	if err != nil {
		return nil, fmt.Errorf("compare with backup %d: %w", m.Number, err)
	}
	if sound != attached.stored || !bytes.Equal(given.Sum(nil), stored.Sum(nil)) {
		return nil, node.Errorf(node.Damaged,
			"Kho vừa khôi phục không giống bản sao lưu: đĩa mới có thể bị lỗi. Hãy thử đĩa khác.",
			"the restored data differ from the backup: the new disk may be faulty; try another one")
	}
	return files, nil
}

func hashItem(sum io.Writer, key, value []byte) error {
	_, err := fmt.Fprintf(sum, "%d %d %s%s", len(key), len(value), key, value)
	return err
}

// obeyLater copies the erasure orders from the set's later backups. The engine carries them out when it opens, before
// anything is shown. from is the set's directory.
func obeyLater(ctx context.Context, s *store.Store, from string, set *backup.Set, m *backup.Manifest) error {
	numbers, err := set.Manifests()
	if err != nil || numbers[len(numbers)-1] == m.Number {
		return err
	}
	newest, err := set.Manifest(0)
	if err == nil {
		err = s.Load(func(put func(key, value []byte) error) error {
			return set.Restore(ctx, newest, backup.Sink{Item: func(key, value []byte) error {
				if kind, _, ok := store.LocalOf(key); !ok || kind != engine.KindErasure && kind != erasure.RuleKind {
					return nil
				}
				return put(key, engine.Reorder(value))
			}})
		})
	}
	if err == nil || ctx.Err() != nil || newest != nil && node.CodeOf(err) != node.Damaged {
		return err
	}
	// The cause stays out of the message, because it advises the older backup that has just been asked for.
	return &node.Error{Code: node.Damaged, Err: err, Message: node.Textf(
		"Bản sao lưu mới nhất không đọc được, nên không biết sau bản số %d có lệnh xóa nào theo luật. "+
			"Nếu vẫn muốn khôi phục, hãy chuyển tệp %s ra khỏi thư mục đó rồi chạy lại lệnh này. "+
			"Sau đó hãy ra lại các lệnh xóa còn thiếu.",
		"the newest backup can't be read, so nobody knows which erasures by law were ordered after backup %d. "+
			"To restore all the same, move the file %s out of its folder and repeat this command. "+
			"Afterwards, order any missing erasures again",
		m.Number, filepath.Join(from, fmt.Sprintf("%06d.backup", numbers[len(numbers)-1])))}
}

// sealOwn seals the entries that were still unsealed at the time of the backup, because the device never returns to its
// old logs under its new incarnation. Any seal that it made later covers the same prefix.
func sealOwn(dir string, keys keyring.Keys, device crdt.Device, own datadir.Keys, opts Options) (err error) {
	s, err := store.Open(filepath.Join(dir, datadir.DirStore), store.Options{Log: opts.Log, Keys: keys, Now: opts.Now})
	if err != nil {
		return err
	}
	sign := func(message []byte) []byte { return ed25519.Sign(own.Seal, message) }
	return errors.Join(sealLogs(s, device, sign), s.Close())
}

func sealLogs(s *store.Store, device crdt.Device, sign func([]byte) []byte) error {
	return s.Update(func(tx *store.Tx) error {
		var open []store.Log
		err := tx.Logs(func(l store.Log) error {
			if l.ID.Device == device && l.Sealed != l.Head {
				open = append(open, l)
			}
			return nil
		})
		for _, l := range open {
			seal, signErr := wire.Sign(l.ID, l.Head, sign)
			if err = errors.Join(err, signErr); err == nil {
				err = tx.Seal(&l, seal)
			}
		}
		return err
	})
}
