package part

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Env is what nearly all parts need of their node. A part embeds it in its service or its Config, and declares anything
// else as a field of its own. It has no keys and no other feature, and must not become a way to look up services.
type Env struct {
	// Unfiltered reads and saves every record, whoever has asked, and notes nothing in the access log. It is for
	// background work, a feature's own settings, and rules that must see everything, such as erasure, numbering and
	// checks for duplicates. A handler reads what it shows through its caller's Records.
	Unfiltered *engine.Engine
	// Pack returns the current pack, with the items that the province and the office have added to its code lists.
	Pack func() *schema.Pack
	// Scope is the node's own scope: its commune's, its province's or the country's.
	Scope crdt.Scope
	// Audit adds an event to the audit log.
	Audit func(context.Context, audit.Act) error

	// Now returns the node's time, and Clock knows how far that can be trusted. A nil Clock takes Now as true.
	Now   func() time.Time
	Clock *clock.Clock
	Rand  io.Reader
	Log   *slog.Logger
}
