// Package overviewapi serves a leader's routes: figures, the records behind them, and the lists of pressing work.
// Package overview has the rules.
package overviewapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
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
