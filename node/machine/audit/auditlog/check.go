package auditlog

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Event is an event of the audit log, as `vungxa audit` prints it.
type Event struct {
	AtMS    int64     `json:"at_ms"` // by the clock of the machine that recorded it
	By      string    `json:"by"`
	Kind    string    `json:"kind"`
	Words   node.Text `json:"words"` // the label of the kind
	About   string    `json:"about"`
	Why     string    `json:"why"`
	Where   string    `json:"where"`
	Changed bool      `json:"changed"` // after it was written, which this program never does
}

// Result says whether the audit log is as it was written.
type Result struct {
	Acts    int                `json:"acts"`    // the number of events
	Changed int                `json:"changed"` // events that were changed or deleted
	Broken  []recovery.Finding `json:"broken"`  // entries and seals that don't match their hash chain
}

// Check sends each event, the oldest first, and then verifies the logs against their hash chains and seals.
func (r Recorder) Check(ctx context.Context, pack *schema.Pack, send func(Event) error) (result Result, err error) {
	all, err := r.Events.List()
	if err != nil {
		return result, err
	}
	for _, a := range slices.Backward(all) {
		history, err := r.Engine.History(ctx, audit.Collection, a.Record, "", 1)
		if err != nil {
			return result, err
		}
		event := Event{
			AtMS: a.AtMS, By: a.By, Kind: a.Kind, Words: node.Text{VI: a.Kind, EN: a.Kind},
			About: a.About, Why: a.Why, Where: a.Where, Changed: history.Total > 1,
		}
		if item, known := pack.CodeLists[audit.Kinds].Item(a.Kind); known {
			event.Words = item.Label
		}
		result.Acts++
		if event.Changed {
			result.Changed++
		}
		if err := send(event); err != nil {
			return result, err
		}
	}
	deleted, err := r.Engine.Deleted(ctx, audit.Collection, "", engine.MaxPage)
	if err != nil {
		return result, err
	}
	result.Changed += len(deleted.Items)
	err = r.Engine.Verify(ctx, func(f engine.Finding) {
		if concernsAuditLog(f) {
			result.Broken = append(result.Broken, recovery.OfRecords(f))
		}
	})
	return result, err
}

// concernsAuditLog reports whether a finding is about an event, or about the logs that hold all records.
func concernsAuditLog(f engine.Finding) bool {
	kind := string(f.Kind)
	return strings.HasPrefix(kind, "entry_") || strings.HasPrefix(kind, "seal_") || f.Kind == engine.Unreadable ||
		strings.HasPrefix(f.Place, audit.Collection+" ")
}
