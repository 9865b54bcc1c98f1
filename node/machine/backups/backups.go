// Package backups is the part that makes backups, daily and on request, and remembers the newest one.
//
// Package recovery writes a backup and reads it back. [Service] makes one for the page or the command line: it proposes
// folders on USB drives, makes a recovery key for the first backup in a folder, and lists the keys that open the store.
//
// [Scheduler] makes one every day on each destination that an administrator has chosen, as soon as that destination is
// connected, and another whenever a protected machine's keys have changed. It removes old backups only after a complete
// new one has been read back, or, when a drive is full, after the last good one has been.
package backups

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The local item that describes the newest backup.
const itemKind, itemName = recovery.BackupKind, recovery.LastBackup

// behindAfter is the age from which the province may have begun to warn of a backup.
const behindAfter = 2 * 24 * time.Hour

// Service implements api.Care.
type Service struct {
	Node    *recovery.Node
	Version string // of the program, which a backup names
	// Drives lists the USB drives that are plugged in.
	Drives func() []usbdrive.StickPlace
	// CaughtUp, unless nil, is called when the machine has made its first backup, or the first for some days.
	CaughtUp func()
	// FoundDamage, unless nil, is called when a backup has met files that are damaged or have vanished.
	FoundDamage func()
	// Unsaved, unless nil, holds the notes of backups that the store couldn't take, so that they are still shown: the
	// newest under itemName, and a destination's under its ID. Rotation and the check for a rollback don't use them.
	Unsaved *sync.Map
}

// Part returns what backups add to a node.
func (s Service) Part() part.Part {
	return part.Part{
		Name: "backups",
		Jobs: []part.Job{part.NewJob("backup", s.Make), part.NewStreamingJob("verify", s.verify)},
	}
}

// Make makes a backup and remembers it.
func (s Service) Make(ctx context.Context, request recovery.BackupOrder) (recovery.BackupReport, error) {
	if err := boxkey.At(s.Node.Dir).CheckBackupPlace(request.To); err != nil {
		return recovery.BackupReport{}, err
	}
	report, err := s.Node.Backup(ctx, request)
	if len(report.LeftOut)+len(report.Carried) > 0 && s.FoundDamage != nil {
		defer s.FoundDamage() // By then the place of this backup is remembered.
	}
	if err != nil {
		return report, err
	}
	s.Node.Log.Info("a backup was made and read back", "number", report.Number, "left_out", len(report.LeftOut),
		"carried", len(report.Carried))
	note, err := json.Marshal(s.noteOf(report))
	if err != nil {
		return report, err
	}
	previous, hadOne := s.LastTime()
	wasBehind := !hadOne || time.UnixMilli(report.MadeMS).Sub(previous) >= behindAfter
	err = s.Node.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(itemKind, itemName, note) })
	s.keepUnsaved(itemName, s.noteOf(report), err)
	if err == nil && wasBehind && s.CaughtUp != nil {
		s.CaughtUp()
	}
	return report, store.IgnoreReadOnly(err)
}

func (s Service) noteOf(r recovery.BackupReport) recovery.BackupNote {
	return recovery.BackupNote{To: r.To, MadeMS: r.MadeMS, Recovery: len(r.Recipients) > 0 || s.sheetOpens()}
}

// keepUnsaved keeps a note if storing it has failed, and otherwise drops the one that it replaces.
func (s Service) keepUnsaved(key string, note recovery.BackupNote, failure error) {
	switch {
	case s.Unsaved == nil:
	case failure == nil:
		s.Unsaved.Delete(key)
	default:
		s.Unsaved.Store(key, note)
	}
}

func (s Service) unsaved(key string) *recovery.BackupNote {
	if s.Unsaved != nil {
		if note, ok := s.Unsaved.Load(key); ok {
			return new(note.(recovery.BackupNote))
		}
	}
	return nil
}

// Last returns the note of the newest backup, or nil if there is none.
func (s Service) Last() (*recovery.BackupNote, error) {
	last := s.unsaved(itemName)
	if last != nil {
		return last, nil
	}
	if err := s.read(itemName, &last); err != nil {
		return nil, err
	}
	return last, nil
}

// LastTime returns when the newest backup was made, or false if that isn't known.
func (s Service) LastTime() (time.Time, bool) {
	last, _ := s.Last() // The page reports a note that can't be read.
	if last == nil {
		return time.Time{}, false
	}
	return time.UnixMilli(last.MadeMS), true
}

// Backups returns the newest backup, and a folder for the next one on each USB drive.
func (s Service) Backups() (Backups, error) {
	last, err := s.Last()
	if err != nil {
		return Backups{}, err
	}
	answer := Backups{Last: jsontype.Optional[recovery.BackupNote]{Value: last}}
	for _, drive := range s.Drives() {
		drive.Path = s.FolderOn(drive.Path)
		answer.Places = append(answer.Places, drive)
	}
	return answer, nil
}

// FolderOn returns this node's folder on a drive, which may hold other nodes' backups too. After a restore or a change
// of the data key, the node can't add to its former set of backups and begins another beside it.
func (s Service) FolderOn(drive string) string {
	claims := s.Node.Self.Claims
	first := filepath.Join(drive, "vungxa-"+strings.Join(fold.Words(claims.Name), "-")+"-"+claims.Device.String()[:4])
	for n, folder := 2, first; ; n, folder = n+1, fmt.Sprint(first, "-", n) {
		set, err := backup.Open(folder, backup.Own(s.Node.Ring.Keys()))
		if errors.Is(err, drivefs.ErrStalled) || !backup.Exists(folder) || err == nil && set.Close() == nil {
			return folder
		}
	}
}

// BackUp makes a backup for the page. With the first one in a folder, it returns a new recovery key, unless
// the machine has a recovery sheet.
func (s Service) BackUp(ctx context.Context, o BackupOrder) (made BackupMade, err error) {
	if made.SameDisk, err = recovery.BackupPlace(s.Node.Dir, o.To); err != nil {
		return made, err
	}
	request := recovery.BackupOrder{To: o.To, Program: s.Version}
	var key *age.X25519Identity
	if o.NewKey || !s.sheetOpens() && !s.HasRecoveryKey(o.To) {
		if key, err = agekey.Generate(); err != nil {
			return made, fmt.Errorf("make a recovery key: %w", err)
		}
		request.Recipients = []string{key.Recipient().String()}
	}
	report, err := s.Make(ctx, request)
	if err != nil {
		return made, err
	}
	made.BackupNote, made.Bytes, made.Carried = s.noteOf(report), report.BytesNew, len(report.Carried)
	if key != nil {
		made.RecoveryKey = key.String()
	}
	for _, finding := range report.LeftOut {
		made.LeftOut = append(made.LeftOut, jsontype.Label(finding.What))
	}
	return made, nil
}

// HasRecoveryKey reports whether a folder has a finished backup of this node with a recovery key. The key of an
// unfinished backup was never shown to anyone.
func (s Service) HasRecoveryKey(folder string) bool {
	set, err := backup.Open(folder, backup.Own(s.Node.Ring.Keys()))
	if err != nil {
		return false // Make reports what is wrong with the folder.
	}
	_, err = set.Manifests()
	return errors.Join(err, set.Close()) == nil && (len(set.Recipients()) > 0 || s.sheetOpens())
}

// sheetOpens reports whether the backups are those of a protected machine, which its recovery sheet opens.
func (s Service) sheetOpens() bool {
	slots, err := keyring.Read(s.Node.Dir)
	return err == nil && s.Node.Self.Config.Protected && slots.HasSheet() && !slots.Has(keyring.Beside)
}

// KeySlots returns the keys that open the store.
func (s Service) KeySlots() (slots []KeySlot, err error) {
	protection, err := keyring.Read(s.Node.Dir)
	for _, slot := range protection.Slots {
		if strings.HasPrefix(slot.Kind, "unknown") { // A later release wrote it.
			slot.Kind = "unknown"
		}
		slots = append(slots, KeySlot{Number: slot.Number, Kind: slot.Kind, Label: slot.Label})
	}
	return slots, err
}
