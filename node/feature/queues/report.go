package queues

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection has one record for each office that has ever had a backlog of its own.
const Collection = "office_backlogs"

// Generation is the first of package fleet whose main machines run a [Reporter].
const Generation = 4

const keeper, reportKey = "queues", "backlogs"

var reports = fields.Declare[struct {
	fields.Collection
	Day      fields.Text `field:"Ngay"`
	Backlogs fields.Text `field:"TonDong"` // in JSON
}](Collection, keeper)

// Reporter tells the province of the backlogs that only an office knows.
type Reporter struct {
	Engine  *engine.Engine
	Pack    func() *schema.Pack
	Scope   crdt.Scope
	Sources func() []Source
	// Office returns the office as it is now. It returns false while this machine isn't the main one of an office in a
	// province, or doubts its clock.
	Office func() (Office, bool, error)
}

// Loop returns the loop that calls [Reporter.Report]. Its first pass waits until the start's own work is done.
func (r *Reporter) Loop() loop.Loop {
	return loop.Loop{Name: "queues.report", Run: r.Report, Delay: time.Minute, Every: time.Hour, InStep: true}
}

// Report saves the office's backlogs if they have changed, unless it has saved them today. An office that has never had
// one saves nothing. If a source fails, it saves the others' backlogs, and an empty one for what is missing.
func (r *Reporter) Report(ctx context.Context) error {
	office, reportsNow, err := r.Office()
	if !reportsNow || err != nil {
		return err
	}
	sent, err := reports.Where(r.Engine, func(p engine.Placed) bool { return p.Scope == r.Scope && isReport(p) })
	if err != nil {
		return err
	}
	today, last := office.AsOf.Format(time.DateOnly), "[]"
	if len(sent) > 0 {
		if reports.Day.Get(sent[0].Values) == today {
			return nil
		}
		last = reports.Backlogs.Get(sent[0].Values)
	}
	if err := r.Engine.AwaitIndex(ctx); err != nil { // Old would pass over the sources that need it.
		return err
	}
	old, failed := Old(ctx, r.Engine, r.Pack(), r.Sources(), map[crdt.Scope]Office{r.Scope: office})
	backlogs := append([]Backlog{}, old[r.Scope]...)
	if failed != nil {
		backlogs = append(backlogs, Backlog{})
	}
	text, err := json.Marshal(backlogs)
	if err = errors.Join(err, ctx.Err()); err != nil || string(text) == last {
		return errors.Join(failed, err)
	}
	change := reports.Put(reportKey, reports.Day.Set(today), reports.Backlogs.Set(string(text)))
	return errors.Join(failed, reports.Save(ctx, r.Engine, "vungxa", change))
}

// Report is what an office has last reported.
type Report struct {
	Backlogs []Backlog
	Partial  bool // The office couldn't count all its queues, or some of the report makes no sense.
}

// The limits of what a province takes from a report.
const mostBacklogs, longestID, longestName = 30, 80, 200

// Reported returns the offices' reports.
func Reported(records fields.Records) (map[crdt.Scope]Report, error) {
	all := map[crdt.Scope]Report{}
	sent, err := reports.Where(records, isReport)
	for _, p := range sent {
		var backlogs []Backlog
		unreadable := json.Unmarshal([]byte(reports.Backlogs.Get(p.Values)), &backlogs) != nil
		n, seen := len(backlogs), map[string]bool{}
		backlogs = slices.DeleteFunc(backlogs, func(b Backlog) bool {
			isOdd := unreadable || seen[b.ID] || len(seen) >= mostBacklogs || b.Count < 1 || b.SinceMS <= 0 ||
				b.Days < 1 || b.Days > maxDays || len(b.ID) > longestID || max(len(b.Name.VI), len(b.Name.EN)) > longestName
			seen[b.ID] = true
			return isOdd
		})
		all[p.Scope] = Report{backlogs, unreadable || len(backlogs) < n}
	}
	return all, err
}

func isReport(p engine.Placed) bool { return p.ID == reports.IDOf(p.Scope, reportKey) }
