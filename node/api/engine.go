package api

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/views/changes"
	"github.com/vungxa/vungxa/node/views/figures"
)

// Engine is the access to records that [New] needs. *engine.Engine implements it. It was released, so its methods stay
// as they are. It hides nothing: handlers read through the filter that New puts in front of it.
type Engine interface {
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	Upsert(ctx context.Context, officer, collection string, rows []engine.Row, dry bool) ([]engine.Outcome, error)
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
	History(ctx context.Context, collection string, id crdt.RecordID, cursor string, limit int) (engine.History, error)
	Deleted(ctx context.Context, collection, cursor string, limit int) (engine.DeletedPage, error)
	DeletedRecord(ctx context.Context, collection string, id crdt.RecordID) (*engine.Deleted, error)
	Waiting(limit int) (engine.Waiting, error)
	Inbox(ctx context.Context, kind engine.InboxKind, cursor string, limit int) (items []engine.InboxItem, next string, err error)
	Dismiss(id string) error
	Twins() ([]engine.Twin, error)
	NextNumber(collection string) (string, error)
	CountOn(collection string, next uint32) error
	Refused(ctx context.Context, stuck []engine.Stuck, cursor string, limit int) (items []engine.Refused, next string, err error)
	Hidden(ctx context.Context, cursor string, limit int) (items []engine.Refused, next string, err error)
	Asides(ctx context.Context, cursor string, limit int) (items []engine.Refused, next string, err error)
	WaitingRefused(stuck []engine.Stuck, limit int) (int, error)
	Loads() ([]engine.Load, error)
	Search(context.Context, engine.Query) (engine.Page, error)
	Work(context.Context, engine.Work) (engine.Page, error)
	Draft(officer, key string) (form []byte, atMS int64, err error)
	PutDraft(officer, key string, form []byte) error
	KPIs(kpi.Month) (engine.KPIs, error)
	EachPlaced(collection string, f func(engine.Placed) error) error
	Figures() *figures.Figures
	Views() ([]engine.ViewState, error)
	Devices() ([]engine.Device, error)
	Unsent() (n int, oldestMS *int64, err error)
	Position() uint64
	Revision(collection string) uint64
	Changed() <-chan struct{}
	Changes(context.Context, changes.Query) (changes.Page, error)
}
