package api

import (
	"context"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/route"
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

type backupInput struct{ Body BackupOrder }

func (s *server) registerCare() {
	add := s.group(route.TagMachine, route.Everywhere)
	add(route.New(route.Get("/office/keys", schema.Manage, "office-keys",
		"What opens the store, and what that is worth."),
		func(context.Context, route.Caller, *struct{}) (keysAnswer, error) {
			slots, err := s.Care.KeySlots()
			return keysAnswer{protectionOf(s.Node.Info().Protection), slots}, err
		}))
	add(route.New(route.Get("/office/backup", schema.Manage, "backups",
		"When and where the node was last backed up, and where it can be."),
		func(context.Context, route.Caller, *struct{}) (Backups, error) { return s.Care.Backups() }))
	op := route.Post("/office/backup", schema.Manage, "back-up", "Back the node up; it works meanwhile.").
		With(route.Policy{Access: access.Export})
	op.Slow = true
	add(route.New(op, func(ctx context.Context, caller route.Caller, in *backupInput) (BackupMade, error) {
		if s.BeforeBackup != nil {
			if err := s.BeforeBackup(ctx, caller.Officer.Name); err != nil {
				return BackupMade{}, err
			}
		}
		return s.Care.BackUp(ctx, in.Body)
	},
		route.Audit(acts.Backup, func(in *backupInput, _ BackupMade) string { return in.Body.To })))
}
