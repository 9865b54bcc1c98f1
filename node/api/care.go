package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// Care gives the page access to a node's key slots and backups.
type Care interface {
	// KeySlots lists the ways to open the store. They may change while the node runs.
	KeySlots() ([]KeySlot, error)
	// Backups returns the latest backup and the possible destinations for the next.
	Backups() (Backups, error)
	// BackUp makes a backup.
	BackUp(ctx context.Context, order BackupOrder) (BackupMade, error)
}

// KeySlot is one way to open the encrypted store, such as a password or a key file.
type KeySlot struct {
	Number int    `json:"number"`
	Kind   string `json:"kind" enum:"password,key-file,environment,none,unknown,damaged,recovery-sheet,province" doc:"none: a key beside the disk, which opens the store without asking."`
	Label  string `json:"label" doc:"What people call it."`
}

type keysAnswer struct {
	Protection protection    `json:"protection"`
	Slots      list[KeySlot] `json:"slots"`
}

type keysOutput struct{ Body keysAnswer }

// Backups describes a node's latest backup and the possible destinations for the next.
type Backups struct {
	Last   optional[BackupNote] `json:"last" doc:"The newest; null: none is known."`
	Places list[StickPlace]     `json:"places" doc:"Where a backup can go: a folder on each stick that is plugged in."`
}

// BackupNote is what a node remembers of its newest backup.
type BackupNote struct {
	To       string `json:"to" doc:"The directory."`
	MadeMS   int64  `json:"made_ms"`
	Recovery bool   `json:"recovery" doc:"A recovery key opens it, when this machine is gone."`
}

// Noted wraps a note for [Backups.Last]. The result is empty if n is nil.
func Noted(n *BackupNote) optional[BackupNote] { return optional[BackupNote]{Value: n} }

type backupsOutput struct{ Body Backups }

// BackupOrder is a request to make a backup in a directory.
type BackupOrder struct {
	To     string `json:"to" minLength:"1" maxLength:"4096" doc:"A directory, best on a stick or another disk. It is made, but not what it lies in."`
	NewKey bool   `json:"new_key,omitempty" doc:"Hand out another recovery key, where the first is lost."`
}

// BackupMade is the result of a backup.
type BackupMade struct {
	BackupNote
	Bytes       uint64      `json:"bytes" doc:"Written now."`
	RecoveryKey string      `json:"recovery_key" doc:"Of a first backup, or a new key: shown this once, to be printed or saved away from the backup. Else empty."`
	SameDisk    bool        `json:"same_disk" doc:"It lies on the node's own disk, and is lost with it."`
	LeftOut     list[label] `json:"left_out" doc:"What is damaged here, and so not in it."`
}

type backupInput struct{ Body BackupOrder }

type backupOutput struct{ Body BackupMade }

func (s *server) registerCare(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/office/keys", "office-keys", "What opens the store, and what that is worth."),
		func(context.Context, *struct{}) (*keysOutput, error) {
			slots, err := s.Care.KeySlots()
			return &keysOutput{keysAnswer{protectionOf(s.Node.Info().Protection), slots}}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/office/backup", "backups", "When and where the node was last backed up, and where it can be."),
		func(context.Context, *struct{}) (*backupsOutput, error) {
			b, err := s.Care.Backups()
			return &backupsOutput{b}, err
		})
	op := s.signedIn(schema.Manage, http.MethodPost, "/office/backup", "back-up", "Back the node up; it works meanwhile.")
	op.Middlewares = append(op.Middlewares, unhurried)
	add(s, api, op, func(ctx context.Context, in *backupInput) (*backupOutput, error) {
		if s.BeforeBackup != nil {
			if err := s.BeforeBackup(ctx, sessionOf(ctx).Officer.Name); err != nil {
				return nil, err
			}
		}
		made, err := s.Care.BackUp(ctx, in.Body)
		return &backupOutput{made}, err
	})
}
