// Package workspace has what the handlers of an office's daily work share: the records as the caller may see them, and
// the view models that several features answer with.
//
// Package api decides what a caller may see and do. It fills one [Workspace] with those decisions, and the daemon
// hands that to each feature, so that no feature repeats a guard.
package workspace

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Workspace gives handlers the node's records. Its functions find the caller in the handler's context.
type Workspace struct {
	// Records leaves out what the caller may not see. It is the same value as [route.Caller.Records].
	Records *visible.Records
	// BeyondToken is like Records, but also searches the registers that a token doesn't cover. Show no record from it.
	BeyondToken Searcher
	Pack        func() *schema.Pack
	Now         func() time.Time
	Log         *slog.Logger
	// Roll is nil on a server. It checks no rights, so show nothing of it to a caller who may not read the residents.
	Roll func() (*households.Roll, error)
	// Communes is nil except on a server.
	Communes downlink.Communes
	// Adapters connect to the authorities' systems.
	Adapters submit.Adapters
	// DeviceName returns a device's display name, or "" if the device is unknown.
	DeviceName func(crdt.Device) string
	// ReadOnly reports whether this node refuses officers' saves.
	ReadOnly func() bool

	// Caller returns the officer behind a request.
	Caller func(context.Context) route.Caller
	// Importer returns the name under which the command line saves imported rows.
	Importer func(context.Context) string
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
	Registers func(context.Context) *workflow.Office

	// Saver returns the service that saves records in the caller's name, and within her limits.
	Saver func(context.Context) saving.Saver
	// SaveForm parses a form's values and saves them, as the routes of records do.
	SaveForm func(ctx context.Context, by saving.Saver, collection string, _ engine.Change, values map[string]any) error
	// FeeGuard returns the check that refuses changes of fees, or nil if the caller may make them.
	FeeGuard func(context.Context) *saving.FeeGuard

	// Explain logs an error that a handler reports within its answer, and returns what the caller may be told of it.
	Explain func(operation string, err error) *jsontype.Label
	// InEnglish reports whether a request asks for English.
	InEnglish func(*http.Request) bool
	// Spool stores an upload temporarily.
	Spool func(context.Context, io.Reader) (_ sheet.Opener, discard func(), _ error)
	// Stream runs long work and streams its output, until the client disconnects or the node stops.
	Stream func(context.Context, func(ctx context.Context, send func(any) error) (any, error)) *huma.StreamResponse

	unfiltered Engine
}

// Searcher searches records.
type Searcher interface {
	Search(context.Context, engine.Query) (engine.Page, error)
}

// Engine is the part of the engine that a workspace needs for itself.
type Engine interface {
	Searcher
	Local(kind, name string) ([]byte, error)
}

// New completes a workspace. It reads officers' names and the text of files unfiltered, but hands no engine on.
func New(unfiltered Engine, w Workspace) *Workspace {
	w.unfiltered = unfiltered
	return &w
}

// FieldsOfWork is the code list that officers' and dossiers' fields of work come from.
const FieldsOfWork = "LinhVuc"
