package api

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Engine is the access to records that [New] needs. *engine.Engine implements it. It hides nothing: handlers read
// through the filter that New puts in front of it.
type Engine interface {
	visible.Source
	saving.Engine
	workspace.Engine
	workflow.Whole
	listing.Index
	nodeStatus
	// CreatedBy finds the record of an idempotency key.
	CreatedBy(engine.Request) (id *crdt.RecordID, same bool, err error)
}
