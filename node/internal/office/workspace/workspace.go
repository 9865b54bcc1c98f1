// Package workspace has what the handlers of an office's daily work share: the records as the caller may see them, and
// the view models that several features answer with.
//
// Package api decides what a caller may see and do. It fills one [Workspace] with those decisions and hands it to each
// feature, so that no feature repeats a guard.
package workspace

import (
	"context"
	"log/slog"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/visible"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/submit"
)

// Workspace gives handlers the node's records. Its functions find the caller in the handler's context.
type Workspace struct {
	// Records leaves out what the caller may not see. It is the same value as [route.Caller.Records].
	Records *visible.Records
	Pack    func() *schema.Pack
	Now     func() time.Time
	Log     *slog.Logger
	// Communes is nil except on a server.
	Communes downlink.Communes
	// Adapters connect to the authorities' systems.
	Adapters submit.Adapters
	// DeviceName returns a device's display name, or "" if the device is unknown.
	DeviceName func(crdt.Device) string
	// ReadOnly reports whether this node refuses officers' saves.
	ReadOnly func() bool

	// Viewer returns the filter for the records that the caller may see.
	Viewer func(context.Context) *schema.Viewer
	// Rights returns the rights of the caller's roles or token.
	Rights func(context.Context) []schema.Right
	// Permits reports whether a caller with these rights may use one of them on a collection.
	Permits func([]schema.Right, schema.Right, *schema.Collection) bool
	// IsProgram reports whether the request came with an API token.
	IsProgram func(context.Context) bool
	// Limits returns what an administrator has withheld from the caller.
	Limits func(context.Context) visible.Limits
	// SeesOnlyFigures is [route.Caller.SeesOnlyFigures].
	SeesOnlyFigures func(context.Context) bool
	// MayStep reports whether the caller may take workflow steps on this node.
	MayStep func(context.Context) bool

	// Desk and Registers return the services of reception and of the registers, which read through the filter. That of
	// the registers also searches beyond a token, to count linked records, and it can't prepare a save.
	Desk      func() *reception.Desk
	Registers func(context.Context) *registers.Office

	unfiltered Searcher
}

// Searcher is the part of the engine that a workspace needs for itself.
type Searcher interface {
	Search(context.Context, engine.Query) (engine.Page, error)
}

// New completes a workspace. It reads officers' names and the text of files unfiltered, but hands no engine on.
func New(unfiltered Searcher, w Workspace) *Workspace {
	w.unfiltered = unfiltered
	return &w
}
