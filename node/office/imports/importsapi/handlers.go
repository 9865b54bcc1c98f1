// Package importsapi serves the import of tables. Package imports reads the files.
//
// The page uploads a whole file at each step of an import, while the command line sends batches of rows.
package importsapi

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// maxImport limits the body of one batch of rows, in bytes.
const maxImport = 4 << 20

// Handlers has what the routes of imports need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered matches rows with all records, so that none is made twice. A row's Allow refuses a hidden one.
	Unfiltered interface {
		Upsert(ctx context.Context, officer, collection string, rows []engine.Row, dry bool) ([]engine.Outcome, error)
	}
	// Layouts stores how the office reads files.
	Layouts portallists.Store
	// Scopes are those of this node's records. An office has one.
	Scopes []crdt.Scope
	// OlderMachines, unless nil, names the office's other machines whose heartbeats report less than a generation.
	OlderMachines func(generation uint64) []string

	uploads *atomic.Int32 // the number of uploads in progress
}

// Routes returns the routes of imports.
func (h Handlers) Routes() []route.Route {
	h.uploads = new(atomic.Int32)
	return slices.Concat(h.fileRoutes(), h.rowRoutes())
}
