package directives

import (
	"context"
	"math"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Outstanding is a commune's copy of a province's directive that it hasn't acknowledged, or that has open tasks.
type Outstanding struct {
	Record       crdt.RecordID
	Commune      string // its code
	Text         string
	DeadlineMS   int64
	RemindedMS   int64
	MadeMS       int64
	Acknowledged bool
	OpenTasks    int // without restricted ones
}

// ListOutstanding returns what the communes have yet to do about the directives that stand, overdue or not. After the
// first call it reads only the records that have changed.
func ListOutstanding(ctx context.Context, e *engine.Engine, pack *schema.Pack) (all []Outstanding, err error) {
	if _, known := pack.Collection(OfProvince); !known {
		return nil, nil
	}
	open := map[string]int{} // by the commune and its copy
	for _, link := range pack.LinksTo(OfProvince) {
		tasks, err := openTasks(e, link.Collection, fields.Text(link.Field.Name))
		if err != nil {
			return nil, err
		}
		for id, task := range tasks {
			if task.HasOtherOrigin { // Restricting that restricts the task, without changing it.
				v, err := e.Get(ctx, link.Collection.ID, id)
				if err != nil {
					return nil, err
				}
				if link.Collection.IsSecret(v.Values) {
					continue
				}
			}
			open[task.Copy]++
		}
	}
	copies, err := standingCopies(e)
	for _, c := range copies {
		if c.OpenTasks = open[c.Commune+"/"+c.Record.String()]; c.OpenTasks > 0 || !c.Acknowledged {
			all = append(all, c)
		}
	}
	return all, err
}

var unacknowledged = queues.Queue{
	ID: "directives", Days: 5, Name: node.Text{VI: "Chỉ đạo của tỉnh chưa được nhận", EN: "Unacknowledged directives"},
}

// ProvinceQueue declares the directives that a commune hasn't acknowledged. Those past their deadline have lines of
// their own.
func ProvinceQueue(env part.Env) part.Part {
	source := func(ctx context.Context, add func(queues.Item)) error {
		all, err := ListOutstanding(ctx, env.Unfiltered, env.Pack())
		for _, d := range all {
			if scope := downlink.ScopeOf(d.Commune); !d.Acknowledged {
				add(queues.Item{Queue: unacknowledged, Scope: scope, SinceMS: d.MadeMS, DueMS: d.DeadlineMS})
			}
		}
		return err
	}
	return part.Part{Name: "directives' queue", Queues: []queues.Source{source}}
}

func standingCopies(e *engine.Engine) (map[crdt.RecordID]Outstanding, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, Outstanding)) error {
		var records fields.Records = e
		if only != nil {
			records = fields.Candidates{Of: e, Subsets: []subset.Subset{subset.Named{IDs: only}}}
		}
		copies, err := ofProvince.List(records)
		for _, p := range copies {
			if v := p.Values; common.WithdrawnOn.Get(v) == "" {
				add(p.ID, Outstanding{
					Record: p.ID, Commune: downlink.CommuneOf(p.Scope), Text: common.Text.Get(v),
					DeadlineMS: common.DeadlineMS.Get(v), Acknowledged: common.AcknowledgedMS.Has(v),
					RemindedMS: ofProvince.RemindedMS.Get(v), MadeMS: p.MadeMS,
				})
			}
		}
		return err
	}
	return derived.Table(e.Derived(), "standing directives", []string{OfProvince}, read)
}

// openTask is an open record that was made from a directive.
type openTask struct {
	Copy           string // the commune, and its copy of the directive
	HasOtherOrigin bool
}

// openTasks returns those of a register. Only the ones with another origin may be restricted.
func openTasks(e *engine.Engine, c *schema.Collection, link fields.Text) (map[crdt.RecordID]openTask, error) {
	read := func(only []crdt.RecordID, add func(crdt.RecordID, openTask)) error {
		var among subset.Subset = subset.Active{FromMS: math.MaxInt64 / 2}
		if only != nil {
			among = subset.Named{IDs: only}
		}
		return e.EachPlacedCandidate(c.ID, []subset.Subset{among}, func(p engine.Placed) error {
			of := link.Get(p.Values)
			hasOther := slices.ContainsFunc(c.Fields, func(f *schema.Field) bool {
				return f.Link != nil && f.Name != link.Name() && fields.Text(f.Name).Get(p.Values) != ""
			})
			if of != "" && (hasOther || !c.IsSecret(p.Values)) && facts.Stored(c, p.Values).Open() {
				add(p.ID, openTask{downlink.CommuneOf(p.Scope) + "/" + of, hasOther})
			}
			return nil
		})
	}
	return derived.Table(e.Derived(), "open tasks of directives/"+c.ID+"/"+link.Name(), []string{c.ID}, read)
}
