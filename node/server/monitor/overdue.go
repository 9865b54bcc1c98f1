package monitor

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/search"
)

// This file has the work that was overdue at an office's last sync. What fell due later may have been done since.

// public sees no restricted record, and none of the confidential registers.
var public = &schema.Viewer{NoSecrets: true}

// addUrgent counts the overdue records that are marked as urgent. The index lists just those.
func (a *Attention) addUrgent(ctx context.Context, l lists) error {
	work := engine.Work{
		Heap: engine.HeapUrgent, From: math.MinInt64, To: l.Now.UnixMilli(), Viewer: public, Limit: search.MaxCounted,
	}
	for _, c := range a.Pack().Collections {
		if c.KPI != nil && c.Working().Urgent != "" {
			work.Collections = append(work.Collections, c.ID)
		}
	}
	page, err := a.Unfiltered.Work(ctx, work)
	if err != nil {
		return err
	}
	missed := map[*officestatus.Office][]int64{}
	for _, v := range page.Items {
		c, _ := a.Pack().Collection(v.Collection)
		if o := l.offices[a.Pack().Successors.Communes.Successor(downlink.CommuneOf(v.Scope))]; o != nil {
			if state := facts.Now(c, v.Values, o.SyncedMS); state.Overdue {
				missed[o] = append(missed[o], *state.Due)
			}
		}
	}
	for o, deadlines := range missed {
		item := officestatus.NewItem(trouble.UrgentOverdue, a.Level, "", "", len(deadlines))
		item.DueMS, item.SinceMS = slices.Min(deadlines), slices.Max(deadlines)
		o.Attention = append(o.Attention, item)
	}
	return nil
}

func (a *Attention) addReports(ctx context.Context, l lists) error {
	if a.reports == nil {
		a.reports = &reports.Desk{Engine: a.Unfiltered, Pack: a.Pack, Now: a.Now, Centre: a.Level == level.Centre}
	}
	key := minutely{memo.Revision(a.Unfiltered, reports.Collections()...), l.Now.Unix() / 60}
	all, err := a.owed.Get(key, a.reports.Owed)
	for _, owed := range all {
		if o := l.offices[owed.Commune]; o != nil && owed.DueMS < o.SyncedMS {
			reached, errReached := a.hasReached(ctx, l, o.Code, owed.Collection, owed.Request)
			if err = errors.Join(err, errReached); !reached {
				continue
			}
			item := officestatus.NewItem(trouble.ReportOverdue, a.Level, owed.Report, shortened(owed.Title), 0)
			item.Subject, item.DueMS, item.RemindedMS = owed.Report, owed.DueMS, owed.RemindedMS
			o.Attention = append(o.Attention, item)
		}
	}
	return err
}

func (a *Attention) addDirectives(ctx context.Context, l lists) error {
	all, err := directives.ListOutstanding(ctx, a.Unfiltered, a.Pack())
	for _, d := range all {
		if o := l.offices[d.Commune]; o != nil && d.DeadlineMS > 0 && d.DeadlineMS < o.SyncedMS {
			reached, errReached := a.hasReached(ctx, l, o.Code, directives.OfProvince, d.Record)
			if err = errors.Join(err, errReached); !reached && !d.Acknowledged {
				continue
			}
			code, tasks := trouble.DirectiveOverdue, 0
			if d.Acknowledged {
				code, tasks = trouble.TasksOverdue, d.OpenTasks
			}
			item := officestatus.NewItem(code, a.Level, d.Record.String(), shortened(d.Text), tasks)
			item.Subject, item.DueMS, item.RemindedMS = d.Record.String(), d.DeadlineMS, d.RemindedMS
			o.Attention = append(o.Attention, item)
		}
	}
	return err
}

// hasReached reports whether a machine of a commune has signed for any version of its copy of a message. A record's own
// Arrived wouldn't do, because each reminder clears it.
func (a *Attention) hasReached(
	ctx context.Context, l lists, commune, collection string, id crdt.RecordID,
) (bool, error) {
	if id == (crdt.RecordID{}) || a.reached[id] {
		return true, nil
	}
	receipts, errReceipts := a.Unfiltered.Receipts(downlink.ScopeOf(commune))
	history, errHistory := a.Unfiltered.History(ctx, collection, id, "", engine.MaxPage)
	if err := errors.Join(errReceipts, errHistory); err != nil {
		return false, err
	}
	for _, receipt := range receipts {
		covers := func(save engine.Saved) bool {
			head, _ := receipt.Head(save.At.Log)
			return head.Seq >= save.At.Seq
		}
		if l.inOffices[receipt.Signer] && slices.ContainsFunc(history.Saves, covers) {
			a.reached[id] = true
		}
	}
	return a.reached[id], nil
}

// shortened returns as much of a title as fits a row.
func shortened(title string) string {
	const most = 60
	letters := []rune(strings.Join(strings.Fields(title), " "))
	if len(letters) <= most {
		return string(letters)
	}
	start := string(letters[:most])
	if space := strings.LastIndex(start, " "); space > 0 {
		start = start[:space]
	}
	return start + "…"
}
