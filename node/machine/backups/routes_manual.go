package backups

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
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

type keysAnswer struct {
	Protection protection.Protection  `json:"protection"`
	Slots      jsontype.List[KeySlot] `json:"slots"`
}

type backupInput struct{ Body BackupOrder }

// Handlers has what the routes of key slots and of a single backup need.
type Handlers struct {
	Maker Maker
	// Before, unless nil, is told which officer asks for a backup, and an error refuses it.
	Before func(ctx context.Context, officer string) error
	// Protection says what protects the store now.
	Protection func() protection.Protection
}

// Routes returns the routes of the key slots, and of a backup that an officer asks for.
func (h Handlers) Routes() []route.Route {
	op := route.Post("/office/backup", schema.Manage, "back-up", "Back the node up; it works meanwhile.").
		With(route.Policy{Access: access.Export})
	op.Slow = true
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/office/keys", schema.Manage, "office-keys",
			"What opens the store, and what that is worth."),
			func(context.Context, route.Caller, *struct{}) (keysAnswer, error) {
				slots, err := h.Maker.KeySlots()
				return keysAnswer{h.Protection(), slots}, err
			}),
		route.New(route.Get("/office/backup", schema.Manage, "backups",
			"When and where the node was last backed up, and where it can be."),
			func(context.Context, route.Caller, *struct{}) (Backups, error) { return h.Maker.Backups() }),
		route.New(op, func(ctx context.Context, caller route.Caller, in *backupInput) (BackupMade, error) {
			if h.Before != nil {
				if err := h.Before(ctx, caller.Officer.Name); err != nil {
					return BackupMade{}, err
				}
			}
			return h.Maker.BackUp(ctx, in.Body)
		}, route.Audit(audit.Backup, func(in *backupInput, _ BackupMade) string { return in.Body.To })),
	)
}
