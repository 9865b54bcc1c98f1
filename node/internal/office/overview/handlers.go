// Package overview serves a leader's routes: figures, the records behind them, and the lists of pressing work.
// The public package overview has the rules.
package overview

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/office/workspace"
	"github.com/vungxa/vungxa/node/overview"
)

// Handlers has what a leader's routes need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered has the figures, which count all records. Read a record behind one through Records.
	Unfiltered overview.Records
	// Offices is nil except on a server.
	Offices interface {
		Offices() (officestatus.ProvinceOffices, error)
	}
	// Writers lists the machines whose saves belong in the figures. It is nil if none is known.
	Writers func() ([]overview.Machine, error)
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)
}
