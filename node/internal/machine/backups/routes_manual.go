package backups

import (
	"context"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Maker gives the page access to a node's key slots and backups.
type Maker interface {
	// KeySlots lists the ways to open the store. They may change while the node runs.
	KeySlots() ([]KeySlot, error)
	// Backups returns the latest backup and the possible destinations for the next.
	Backups() (Backups, error)
	// BackUp makes a backup.
	BackUp(ctx context.Context, order BackupOrder) (BackupMade, error)
}

type backupInput struct{ Body BackupOrder }

// ManualRoutes returns the routes of a backup that an officer asks for. before may be nil. It is told her name, and its
// error refuses the backup.
func ManualRoutes(service Maker, before func(ctx context.Context, officer string) error) []route.Route {
	op := route.Post("/office/backup", schema.Manage, "back-up", "Back the node up; it works meanwhile.").
		With(route.Policy{Access: access.Export})
	op.Slow = true
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/office/backup", schema.Manage, "backups",
			"When and where the node was last backed up, and where it can be."),
			func(context.Context, route.Caller, *struct{}) (Backups, error) { return service.Backups() }),
		route.New(op, func(ctx context.Context, caller route.Caller, in *backupInput) (BackupMade, error) {
			if before != nil {
				if err := before(ctx, caller.Officer.Name); err != nil {
					return BackupMade{}, err
				}
			}
			return service.BackUp(ctx, in.Body)
		}, route.Audit(acts.Backup, func(in *backupInput, _ BackupMade) string { return in.Body.To })),
	)
}
