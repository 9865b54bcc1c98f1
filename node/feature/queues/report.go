package queues

import (
	"context"
	"encoding/json"
	"fmt"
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
// one saves nothing.
func (r *Reporter) Report(ctx context.Context) error {
	office, reportsNow, err := r.Office()
	if !reportsNow || err != nil {
		return err
	}
	sent, err := reports.Where(r.Engine, func(p engine.Placed) bool { return p.Scope == r.Scope })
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
	old, err := Old(ctx, r.Engine, r.Pack(), r.Sources(), map[crdt.Scope]Office{r.Scope: office})
	if err != nil {
		return err
	}
	text, err := json.Marshal(append([]Backlog{}, old[r.Scope]...))
	if err != nil || string(text) == last {
		return err
	}
	change := reports.Put(reportKey, reports.Day.Set(today), reports.Backlogs.Set(string(text)))
	return reports.Save(ctx, r.Engine, "vungxa", change)
}

// Reported returns what each office has last reported. One whose report can't be read is left out, with an error.
func Reported(records fields.Records) (map[crdt.Scope][]Backlog, error) {
	all := map[crdt.Scope][]Backlog{}
	sent, err := reports.List(records)
	for _, p := range sent {
		var backlogs []Backlog
		if failed := json.Unmarshal([]byte(reports.Backlogs.Get(p.Values)), &backlogs); failed != nil {
			err = fmt.Errorf("read the backlogs of %s: %w", p.Scope, failed)
			continue
		}
		all[p.Scope] = slices.DeleteFunc(backlogs, func(b Backlog) bool { return b.Count < 1 || b.SinceMS <= 0 })
	}
	return all, err
}
