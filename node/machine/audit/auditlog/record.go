// Package auditlog records in the audit log what is done from the command line, and checks that log.
//
// Package audit stores the events. This package decides which commands are events, keeps an event for the next start if
// the node isn't running, and notices at a start that the keys or the store itself were changed in the meantime.
package auditlog

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
)

// audited gives the kind of event for each job that is recorded.
var audited = map[string]string{
	"backup":                  audit.Backup,
	"backup-daily":            audit.Backup,
	"backup-stop-daily":       audit.DailyBackup,
	"dump":                    audit.Export,
	"export":                  audit.Export,
	"join":                    audit.Join,
	agreeToJoin:               audit.Join,
	"province-certify":        audit.Certify,
	"province-invite":         audit.Invite,
	"province-member-add":     audit.InviteMachine,
	"province-member-recover": audit.Restore,
	"province-member-remove":  audit.Certify,
	"rescue":                  audit.Export,
	"scans-use":               audit.Export,
	"signin":                  audit.OfficerCode,
}

// agreeToJoin stands for the request of the job "join" by which someone accepts the province that has answered.
const agreeToJoin = "join-yes"

// Kinds of local items.
const (
	kindPending  = "act"   // events that wait for the next start, named by their time
	kindLastSeen = "noted" // by kind of event: a hash of how things stood at the previous start
)

// Recorder writes events for one node.
type Recorder struct {
	Store *store.Store
	// Engine is nil if only the store is open. Events then wait for the next start.
	Engine *engine.Engine
	Events *audit.Log
	User   string // who works at the command line
	Now    func() time.Time
	Log    *slog.Logger
}

// RunJob runs a job of the command line. An audited job is recorded before it begins, so that nothing is done
// unrecorded. If it fails, a second event says so. The request is the job's, as a value or as JSON.
func (r Recorder) RunJob(ctx context.Context, job string, request any, run func() error) error {
	recordsItself := job == "signin" && cmdguard.OperatorOf(ctx).Name != "" // It also says for whom.
	if job == "join" {
		job = stepOfJoin(request)
	}
	if audited[job] == "" || recordsItself {
		return run()
	}
	if err := r.RecordJob(ctx, job); err != nil {
		return err
	}
	err := run()
	if err != nil {
		if unrecorded := r.record(context.WithoutCancel(ctx), audit.Failed, job); unrecorded != nil {
			r.Log.Warn("the audit log lacks a command's failure", "job", job, "error", unrecorded)
		}
	}
	return err
}

// RecordJob records that a job is about to run, if it is an audited one.
func (r Recorder) RecordJob(ctx context.Context, job string) error {
	if audited[job] == "" {
		return nil
	}
	return r.record(ctx, audited[job], job)
}

// RecordAdmission records that the guard of a protected node has admitted or refused a job. An audited job that is
// admitted gets its own event instead.
func (r Recorder) RecordAdmission(ctx context.Context, kind, job string) error {
	if kind == audit.Command && audited[job] != "" {
		return nil
	}
	return r.record(ctx, kind, job)
}

// stepOfJoin returns the name under which a `vungxa join` is recorded. It is empty if the command only asks for the
// state, or passes an earlier request or its answer by USB drive.
func stepOfJoin(request any) string {
	var join struct {
		Code, Stick, Into string
		Yes               bool
	}
	b, err := json.Marshal(request)
	switch {
	case err != nil || json.Unmarshal(b, &join) != nil || join.Code != "":
		return "join"
	case join.Into != "" || join.Stick != "" && join.Yes:
		return agreeToJoin
	}
	return ""
}

// Postponer is an audit log's engine that can keep an event until the store takes writes again.
type Postponer interface{ Postpone(audit.Act) }

// NoteOrPostpone records an action that has to work on a disk that takes no writes, such as a backup.
func NoteOrPostpone(ctx context.Context, log *audit.Log, event audit.Act) error {
	err := log.Note(ctx, event)
	if later, ok := log.Engine.(Postponer); ok && store.IsReadOnly(err) {
		later.Postpone(event)
		return nil
	}
	return err
}

// record lets a command go on if the store takes no writes, since that command may be the rescue.
func (r Recorder) record(ctx context.Context, kind, job string) (err error) {
	by := cmp.Or(cmdguard.OperatorOf(ctx).Name, r.User)
	event := audit.Act{Kind: kind, By: by, About: "vungxa " + strings.ReplaceAll(job, "-", " ")}
	if r.Engine != nil {
		err = NoteOrPostpone(ctx, r.Events, event)
	} else {
		err = r.keepForNextStart(event)
	}
	if store.IsReadOnly(err) {
		r.Log.Warn("the store takes nothing now, so the audit log lacks an event", "event", kind)
		return nil
	}
	return err
}

func (r Recorder) keepForNextStart(event audit.Act) error {
	now := r.Now()
	event.Why = "vungxa run: off, " + now.Format(time.RFC3339)
	b, err := json.Marshal(event)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("%020d", now.UnixNano())
	if event.Kind == audit.Failed {
		name += " failed" // A coarse clock may not have moved since the command was recorded.
	}
	return r.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(kindPending, name, b) })
}

// CatchUp records what was done while the node in dir wasn't running: commands, changes to the keys that open the
// store, and a restored or copied store, which begins another incarnation.
func (r Recorder) CatchUp(dir string) error {
	var slots []string
	if protection, err := keyring.Read(dir); err == nil && !protection.Damaged { // The settings report a damaged file.
		for _, slot := range protection.Slots {
			if !protection.HasSheet() || !isAutomatic(slot) {
				slots = append(slots, strings.TrimSpace(slot.Kind+" "+slot.Label))
			}
		}
	}
	keys := strings.Join(slots, ", ")
	return errors.Join(
		r.recordPending(),
		r.recordIfChanged(audit.Keys, keys, keys),
		r.recordIfChanged(audit.Restore, r.Engine.Incarnation().String(), ""),
	)
}

// isAutomatic reports whether a protected node makes a slot by itself: for an officer's password, for its province, or
// for its office's sheet.
func isAutomatic(slot keyring.Slot) bool {
	return slot.Is(keyring.Escrow) || slot.Is(keyring.OfficeSheet) || slot.Is(keyring.Shared) ||
		slot.Is(keyring.Password) && strings.HasPrefix(slot.Label, "officer ")
}

func (r Recorder) recordPending() error {
	pending := map[string]audit.Act{}
	err := r.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindPending, func(name string, b []byte) error {
			var event audit.Act
			err := json.Unmarshal(b, &event)
			pending[name] = event
			return err
		})
	})
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(pending)) {
		if err := r.Events.Note(context.Background(), pending[name]); err != nil {
			return err
		}
		if err := r.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(kindPending, name) }); err != nil {
			return err
		}
	}
	return nil
}

// recordIfChanged records an event if a state differs from the previous start's. The first start only remembers it.
func (r Recorder) recordIfChanged(kind, state, about string) error {
	hash := sha256.Sum256([]byte(state))
	before, err := r.Engine.Local(kindLastSeen, kind)
	if err != nil || state == "" || bytes.Equal(before, hash[:]) {
		return err
	}
	if len(before) > 0 {
		if err := r.Events.Note(context.Background(), audit.Act{Kind: kind, About: about}); err != nil {
			return err
		}
	}
	return r.Engine.StoreLocal(kindLastSeen, kind, hash[:])
}
