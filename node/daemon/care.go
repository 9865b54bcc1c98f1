package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/backup"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// KeySlots implements api.Care.
func (d *Daemon) KeySlots() (slots []api.KeySlot, err error) {
	p, err := keyring.Read(d.dir)
	for _, s := range p.Slots {
		if strings.HasPrefix(s.Kind, "unknown") { // of a later program
			s.Kind = "unknown"
		}
		slots = append(slots, api.KeySlot{Number: s.Number, Kind: s.Kind, Label: s.Label})
	}
	return slots, err
}

// localBackup is the local item that remembers the newest backup.
const localBackup = "backup"

func (d *Daemon) noteBackup(r BackupReport) error {
	b, err := json.Marshal(api.BackupNote{To: r.To, MadeMS: r.MadeMS, Recovery: len(r.Recipients) > 0})
	if err != nil {
		return err
	}
	return unlessReadOnly(d.store.Update(func(tx *store.Tx) error { return tx.PutLocal(localBackup, "last", b) }))
}

// lastBackupTime returns when the newest backup was made, or false if none is known.
func (d *Daemon) lastBackupTime() (time.Time, bool) {
	var last api.BackupNote
	note, err := d.engine.Local(localBackup, "last")
	if err != nil || json.Unmarshal(note, &last) != nil {
		return time.Time{}, false
	}
	return time.UnixMilli(last.MadeMS), true
}

// damage returns what the page says of the store's damage.
func (d *Daemon) damage() (out api.Damage) {
	for _, item := range d.store.Damage() {
		out.Count++
		out.ReadOnly = out.ReadOnly || item.Kind == store.DamagedRange
		if ms := item.Since.UnixMilli(); !item.Since.IsZero() && (out.SinceMS == nil || ms < *out.SinceMS) {
			out.SinceMS = &ms
		}
	}
	return out
}

// Backups implements api.Care.
func (d *Daemon) Backups() (out api.Backups, err error) {
	b, err := d.engine.Local(localBackup, "last")
	if err != nil {
		return out, err
	}
	if b != nil {
		last := &api.BackupNote{}
		if err := json.Unmarshal(b, last); err != nil {
			return out, fmt.Errorf("the note of the newest backup: %w", err)
		}
		out.Last = api.Noted(last)
	}
	for _, p := range removable() {
		p.Path = d.backupFolder(p.Path)
		out.Places = append(out.Places, p)
	}
	return out, nil
}

// backupFolder is that of this node's backups on a stick, which may hold others'. After a restore or
// a change of the data key the node can't add to its former set, and begins one beside it.
func (d *Daemon) backupFolder(stick string) string {
	first := filepath.Join(stick, "vungxa-"+strings.Join(schema.Words(d.self.Claims.Name), "-")+"-"+d.self.Claims.Device.String()[:4])
	for n, folder := 2, first; ; n, folder = n+1, fmt.Sprint(first, "-", n) {
		set, err := backup.Open(folder, backup.Own(d.ring.Keys()))
		if !backup.Exists(folder) || err == nil && set.Close() == nil {
			return folder
		}
	}
}

// BackUp implements api.Care. With the first backup it returns a recovery key.
func (d *Daemon) BackUp(ctx context.Context, o api.BackupOrder) (made api.BackupMade, err error) {
	if made.SameDisk, err = BackupPlace(d.dir, o.To); err != nil {
		return made, err
	}
	order := BackupOrder{To: o.To, Program: d.opts.Program}
	var key *age.X25519Identity
	if o.NewKey || !d.recoverable(o.To) {
		if key, err = age.GenerateX25519Identity(); err != nil {
			return made, fmt.Errorf("make a recovery key: %w", err)
		}
		order.Recipients = []string{key.Recipient().String()}
	}
	r, err := d.Backup(ctx, order)
	if err != nil {
		return made, err
	}
	made.BackupNote = api.BackupNote{To: r.To, MadeMS: r.MadeMS, Recovery: len(r.Recipients) > 0}
	made.Bytes = r.BytesNew
	if key != nil {
		made.RecoveryKey = key.String()
	}
	for _, f := range r.LeftOut {
		made.LeftOut = append(made.LeftOut, api.NewLabel(f.What))
	}
	return made, nil
}

// recoverable says whether a directory has a finished backup of this node, and somebody
// the key to it. The key of one that never ended was shown to nobody.
func (d *Daemon) recoverable(dir string) bool {
	set, err := backup.Open(dir, backup.Own(d.ring.Keys()))
	if err != nil {
		return false // Backup says what is wrong with it
	}
	_, err = set.Manifests()
	return errors.Join(err, set.Close()) == nil && len(set.Recipients()) > 0
}
