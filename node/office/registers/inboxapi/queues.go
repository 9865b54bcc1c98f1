package inboxapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

var decisions = queues.Queue{
	ID: "decisions", Days: 5, Name: node.Text{VI: "Việc cần quyết định chưa ai xử lý", EN: "Open decisions in the inbox"},
}

// Queue lists what waits in an office's inbox, apart from the conflicts that a province counts itself. Refused saves
// and forks are troubles of a machine, and travel in its heartbeat.
func Queue(e *engine.Engine, pack *schema.Pack, scope crdt.Scope, rules []findings.Rule) queues.Source {
	return func(ctx context.Context, add func(queues.Item)) error {
		listed := map[crdt.RecordID]bool{}
		note := func(collection string, id crdt.RecordID, sinceMS int64) {
			if !listed[id] {
				listed[id] = true
				add(queues.Item{Queue: decisions, Scope: scope, SinceMS: sinceMS, Collection: collection, Record: id})
			}
		}
		for _, c := range pack.Collections {
			ids, err := e.Conflicted(c)
			if err != nil {
				return err
			}
			for _, id := range ids {
				if listed[id] = workflow.IsSettledInSight(c); listed[id] {
					continue
				}
				sinceMS, err := lastSave(ctx, e, pack, findings.Record{Collection: c.ID, ID: id})
				if err != nil {
					return err
				}
				note(c.ID, id, sinceMS)
			}
		}
		for _, kind := range []engine.InboxKind{engine.InboxEdited, engine.InboxLate, engine.InboxNumber} {
			items, _, err := e.Inbox(ctx, kind, "", countTo)
			if err != nil {
				return err
			}
			for _, item := range items {
				note(item.Collection, item.Record, item.AtMS)
			}
		}
		open, err := findings.All(ctx, rules)
		for _, f := range slices.DeleteFunc(open, func(f findings.Finding) bool { return f.Uncounted }) {
			sinceMS, err := lastSave(ctx, e, pack, f.Records...)
			if err != nil {
				return err
			}
			note(f.Records[0].Collection, f.Records[0].ID, sinceMS)
		}
		return err
	}
}

// lastSave returns when any of some records was last saved. It returns 0 if one is restricted, or can't be read.
func lastSave(ctx context.Context, e *engine.Engine, pack *schema.Pack, all ...findings.Record) (ms int64, _ error) {
	for _, r := range all {
		v, err := involvedRecord(ctx, e, r)
		if code := node.CodeOf(err); err != nil && code != node.NotFound && code != node.Damaged {
			return 0, err
		}
		if c, known := pack.Collection(r.Collection); err != nil || !known || c.IsSecret(v.Values) {
			return 0, nil
		}
		ms = max(ms, v.UpdatedMS)
	}
	return ms, nil
}
