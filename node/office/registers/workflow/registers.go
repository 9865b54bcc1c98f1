// Package workflow applies a pack's workflow rules: deadlines in working hours, links between records, approvals and
// reminders.
//
// It stores nothing of its own. Reminders and progress are computed on demand from the records and the clock, so they
// work offline and are the same on every machine that has the same records. The only names that it hard-codes are those
// of the settings that it reads.
package workflow

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Engine is what this package needs of the records. Get and Search are expected to leave out
// what the officer may not see.
type Engine interface {
	reception.Engine
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
}

// Whole is an Engine that leaves out nothing.
type Whole interface {
	Engine
	Family(wanted func(*schema.Collection) bool, records ...engine.RecordRef) ([]engine.Relative, error)
}

// Office applies the workflow rules for one request of one officer.
type Office struct {
	Engine   Engine
	Whole    Whole // used only to pass secrecy on, and to read versions
	Desk     *reception.Desk
	Officers []auth.Officer // all who work here today
	Me       auth.Officer
	Relays   bool // the request reports what was decided elsewhere: by another program, or on the portal
	Listed   bool // with Relays: an official list says it, so it leaves no step

	// Reason is why the officer puts off a first deadline.
	Reason string

	// KeepSignature refuses a change to what was signed, instead of sending the record back for signature.
	KeepSignature bool

	// History reads a record's saves, as [engine.Engine.History] does. If it is nil, no answers are restored.
	History func(ctx context.Context, collection string, id crdt.RecordID, cursor string, n int) (engine.History, error)
}

// ItemOf turns a record into an item of the code list that its collection fills. A record
// without a code goes by its title.
func ItemOf(c *schema.Collection, values map[string]any) schema.Item {
	title := fields.Text(c.TitleField).Get(values)
	item := schema.Item{Code: cmp.Or(fields.Text(c.CodeField).Get(values), title)}
	item.Label.VI, item.Label.EN = title, title
	return item
}

// all returns about the first limit records that a query finds, and how many there are.
func (o *Office) all(ctx context.Context, q engine.Query, limit int) (views []*engine.View, total int, err error) {
	q.Limit = engine.MaxPage
	for {
		page, err := o.Engine.Search(ctx, q)
		if views = append(views, page.Items...); err != nil || page.Next == "" || len(views) >= limit {
			return views, page.Total, err
		}
		q.Cursor = page.Next
	}
}
