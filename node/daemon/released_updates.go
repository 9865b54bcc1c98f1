package daemon

import (
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/internal/machine/updates"
)

type (
	// UpdateOrder is what `vungxa update` asks of a running node.
	UpdateOrder updates.Request
	// UpdateAnswer is the state of updates afterwards, at a province or in an office.
	UpdateAnswer updates.Response
)

// ShelfOf returns the store of downloaded releases of the node in a directory.
func ShelfOf(dir string, opts Options) *update.Shelf { return updates.OpenShelf(dir, opts.Now) }

// StoreFormat returns the format of the store in a node's directory, even one that this program can't read.
func StoreFormat(dir string) uint32 { return updates.StoreFormat(dir) }

// FailTrial handles the error why, which kept a node from opening. If this program is a new version that is still on
// trial, it records the update as failed and returns [update.ErrAgain].
func FailTrial(dir string, opts Options, why error) error {
	return updates.FailTrial(ShelfOf(dir, opts), opts.Slots, dir, opts.Program, why)
}
