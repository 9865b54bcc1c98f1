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

type keysAnswer struct {
	Protection protection    `json:"protection"`
	Slots      list[KeySlot] `json:"slots"`
}

type keysOutput struct{ Body keysAnswer }

type backupsOutput struct{ Body Backups }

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
