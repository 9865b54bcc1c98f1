package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
)

// addBacklogs names each queue that had items older than it allows at an office's last sync. It knows no queue itself.
func (a *Attention) addBacklogs(ctx context.Context, l lists) error {
	if a.Queues == nil {
		return nil
	}
	offices, reporting := map[crdt.Scope]queues.Office{}, map[crdt.Scope]bool{}
	for _, c := range l.Communes {
		o := l.offices[c.Code]
		if o == nil || o.Machines == 0 || o.SyncedMS == 0 {
			continue
		}
		scope, daysOff := downlink.ScopeOf(c.Code), l.DaysOff
		if c.DaysOff != nil {
			daysOff = c.DaysOff
		}
		offices[scope] = queues.Office{
			AsOf:  time.UnixMilli(o.SyncedMS).In(a.Pack().Zone()),
			Works: func(day time.Time) bool { return lastseen.IsWorkingDay(day, daysOff) },
		}
		reporting[scope] = !hasOnlyOlderMain(c.Machines)
	}
	counted, errCounted := queues.Old(ctx, a.Unfiltered, a.Pack(), a.Queues(), offices)
	reported, errReported := a.backlogs.Get(a.Unfiltered.Revision(queues.Collection),
		func() (map[crdt.Scope]queues.Report, error) { return queues.Reported(a.Unfiltered) })
	for scope, office := range offices {
		o := l.offices[downlink.CommuneOf(scope)]
		for _, b := range counted[scope] {
			o.Attention = append(o.Attention, a.backlogItem(b))
		}
		if !reporting[scope] || reported[scope].Partial {
			o.Attention = append(o.Attention, officestatus.NewItem(trouble.BacklogsUnreported, a.Level, "", "", 0))
		}
		for _, b := range reported[scope].Backlogs {
			// It is judged again, since the office's clock may have been ahead.
			if b.UntilMS = o.SyncedMS; reporting[scope] && b.SinceMS < office.Cutoff(b.Queue, b.UntilMS) {
				item := a.backlogItem(b)
				item.ID += "/reported"
				item.Advice = trouble.ReportedDaily
				o.Attention = append(o.Attention, item)
			}
		}
	}
	return errors.Join(errCounted, errReported)
}

// hasOnlyOlderMain reports whether an office has a main machine, and none that is known to report its backlogs.
func hasOnlyOlderMain(machines []Machine) bool {
	heard := slices.DeleteFunc(slices.Clone(machines), func(m Machine) bool {
		return m.Role != "box" || m.CutMS != 0 || m.Last.Number == 0
	})
	isNew := func(m Machine) bool { return m.Last.Generation >= queues.Generation }
	return len(heard) > 0 && !slices.ContainsFunc(heard, isNew)
}

func (a *Attention) backlogItem(b queues.Backlog) officestatus.AttentionItem {
	item := officestatus.NewItem(trouble.Backlog, a.Level, b.ID, "", b.Count)
	_, offset := time.UnixMilli(b.UntilMS).In(a.Pack().Zone()).Zone()
	days := (b.UntilMS+1000*int64(offset))/dayMS - (b.SinceMS+1000*int64(offset))/dayMS // by the calendar, as lists count
	item.SinceMS, item.Text = b.SinceMS, node.Text{
		VI: fmt.Sprintf("%s quá %d ngày làm việc: %d, lâu nhất %d ngày", b.Name.VI, b.Days, b.Count, days),
		EN: fmt.Sprintf("%s for over %d working days: %d, the oldest for %d days", b.Name.EN, b.Days, b.Count, days),
	}
	if len(b.Items) > 0 && b.Items[0].Collection != "" {
		var ids []crdt.RecordID
		for _, waiting := range b.Items {
			if waiting.Collection == b.Items[0].Collection {
				ids = append(ids, waiting.Record)
			}
		}
		item.Records = listOf(b.Items[0].Collection, ids, b.Count)
	}
	return item
}

// mostOpened is how many records a search can name.
const mostOpened = 200

// listOf returns the address of a register's list of some records, which says if they aren't all that were counted. A
// filter or a figure wouldn't do: it would show more than was counted, and the difference would be the restricted ones.
func listOf(collection string, ids []crdt.RecordID, counted int) string {
	var opened []string
	for _, id := range ids[:min(len(ids), mostOpened)] {
		opened = append(opened, id.String())
	}
	address := "/c/" + collection + "?ids=" + strings.Join(opened, ".")
	if len(opened) < counted {
		address += "&some"
	}
	return address
}
