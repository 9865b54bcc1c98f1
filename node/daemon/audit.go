package daemon

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/care"
	"github.com/vungxa/vungxa/node/engine"
)

// Noted is an act of the log of administration, as `vungxa audit` tells it.
type Noted struct {
	AtMS    int64     `json:"at_ms"` // as the machine's clock said
	By      string    `json:"by"`
	Kind    string    `json:"kind"`
	Words   node.Text `json:"words"` // of the kind
	About   string    `json:"about"`
	Why     string    `json:"why"`
	Where   string    `json:"where"`
	Changed bool      `json:"changed"` // after it was written: no machine of ours does that
}

// Audited says whether the log of administration is as it was written.
type Audited struct {
	Acts    int       `json:"acts"`
	Changed int       `json:"changed"` // changed or deleted since
	Broken  []Finding `json:"broken"`  // entries and seals that aren't those which the chain vouches for
}

// Audit tells of each act, the oldest first, and compares the logs to their chains and seals.
func (d *Daemon) Audit(ctx context.Context, tell func(Noted) error) (out Audited, err error) {
	all, err := d.acts().List()
	if err != nil {
		return out, err
	}
	kinds := d.Pack().CodeLists[acts.Kinds]
	for _, a := range slices.Backward(all) {
		h, err := d.engine.History(ctx, acts.Collection, a.Record, "", 1)
		if err != nil {
			return out, err
		}
		n := Noted{AtMS: a.AtMS, By: a.By, Kind: a.Kind, Words: node.Text{VI: a.Kind, EN: a.Kind}, About: a.About, Why: a.Why, Where: a.Where, Changed: h.Total > 1}
		if item, known := kinds.Item(a.Kind); known {
			n.Words = item.Label
		}
		if out.Acts++; n.Changed {
			out.Changed++
		}
		if err := tell(n); err != nil {
			return out, err
		}
	}
	deleted, err := d.engine.Deleted(ctx, acts.Collection, "", engine.MaxPage)
	if err != nil {
		return out, err
	}
	out.Changed += len(deleted.Items)
	return out, d.engine.Verify(ctx, func(f engine.Finding) {
		if concernsActs(f) {
			out.Broken = append(out.Broken, care.OfRecords(f))
		}
	})
}

// concernsActs says whether a finding is about the logs themselves, or about acts.
func concernsActs(f engine.Finding) bool {
	return strings.HasPrefix(string(f.Kind), "entry_") || strings.HasPrefix(string(f.Kind), "seal_") || f.Kind == engine.Unreadable ||
		strings.HasPrefix(f.Place, acts.Collection+" ")
}
