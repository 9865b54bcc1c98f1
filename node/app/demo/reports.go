package demo

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// sampleReport is the monthly report on dossiers that the demo's province asks for.
type sampleReport struct {
	reports.Order
	form   *form.Form
	period sources.Period
}

// monthly is the report on the last period that has ended, or on one some months before it.
func monthly(now time.Time, before time.Month) (r sampleReport, err error) {
	day := now.AddDate(0, 0, -14)
	end := time.Date(day.Year(), day.Month()-before, 15, 0, 0, 0, 0, now.Location())
	if r.Template, err = stock.Monthly(end.Year(), end.Month()); err != nil {
		return r, err
	}
	if r.form, err = form.Read(r.Template, nil); err != nil {
		return r, err
	}
	r.Title, r.From, r.To = fmt.Sprintf("Giải quyết thủ tục hành chính, tháng %d", end.Month()), r.form.From, r.form.To
	r.period, r.Due = sources.Period{From: end.AddDate(0, -1, 0), Until: end}, midnight(now).AddDate(0, -int(before), 4).Add(15*time.Hour)
	return r, nil
}

// invent spreads the dossiers that a commune has received in the period over the form. It makes up their sectors,
// channels and results, of which there are no more than it has received.
func (r sampleReport) invent(records []sample.Record) form.Values {
	left := 0
	for _, record := range records {
		at := time.UnixMilli(fields.Number("NgayTiepNhan").Get(record.Values))
		if record.Collection == "dossiers" && !at.Before(r.period.From) && at.Before(r.period.Until) {
			left++
		}
	}
	const firstColumn = 4
	ofRest := []int{30, 35, 30, 45, 50, 100} // each sector's percentage of what the rows above have left
	v, row := form.Values{}, []int(nil)
	for _, in := range r.form.Inputs(nil) {
		if in.Table == nil {
			continue
		}
		if in.Col == firstColumn {
			size := left * ofRest[0] / 100
			left, ofRest = left-size, ofRest[1:]
			row = []int{size * 40 / 100, size - size*40/100, size * 8 / 100, size * 30 / 100, size * 60 / 100, size * 3 / 100}
		}
		v[in.Ref] = fmt.Sprint(row[in.Col-firstColumn])
	}
	return v
}

// answerOf returns a neighbour's answer to the report. Most neighbours that were in touch after the period have one.
func (r sampleReport) answerOf(n *neighbour, records []sample.Record, draw *rand.Rand) []sample.Record {
	if n.lastContact().Before(r.period.Until) || draw.IntN(8) == 0 {
		return nil
	}
	c := reports.Answer(r.ID(), 1, r.invent(records))
	officer := Nodes[founder].Officer.Name
	return []sample.Record{{Collection: c.Collection, Values: c.Values, Officer: officer, At: n.lastContact()}}
}

// askForReports requests this month's report from all communes, and last month's from the demo's office. It returns
// last month's.
func askForReports(
	ctx context.Context, hub *daemon.Daemon, home datadir.Commune, communes int, now time.Time,
) (sampleReport, error) {
	last, lastErr := monthly(now, 1)
	this, thisErr := monthly(now, 0)
	if err := errors.Join(lastErr, thisErr); err != nil {
		return last, err
	}
	last.Communes = []crdt.Scope{downlink.ScopeOf(home.Code)}
	this.Communes = last.Communes
	for _, c := range othersOf(home)[:max(communes-1, 0)] {
		this.Communes = append(this.Communes, downlink.ScopeOf(c.Code))
	}
	for _, r := range []sampleReport{last, this} {
		desk := &reports.Desk{Engine: hub.Engine(), Pack: hub.Pack, Now: func() time.Time { return r.period.Until }, SaveIn: hub.SaveIn}
		if _, err := desk.Request(ctx, Nodes[0].Officer.Name, r.Order); err != nil {
			return last, err
		}
	}
	return last, nil
}

// sendFrom sends the report from an office that has the request. What the registers don't fill in is zero.
func (r sampleReport) sendFrom(ctx context.Context, office *daemon.Daemon, name string, now time.Time) error {
	desk := &reports.Desk{Engine: office.Engine(), Pack: office.Pack, Now: func() time.Time { return now }, Office: name}
	office.Engine().Figures().Wait()
	page, err := desk.Open(ctx, r.ID(), "", 0)
	if err != nil {
		return err
	}
	counted := map[string]bool{}
	for _, block := range page.Blocks {
		for _, row := range block.Rows {
			for _, cell := range row.Cells {
				counted[cell.Ref] = cell.Input != nil && cell.Input.Counted != ""
			}
		}
	}
	typed := r.invent(nil)
	maps.DeleteFunc(typed, func(ref form.Ref, _ string) bool { return counted[ref.String()] })
	if err := desk.Type(ctx, r.ID(), typed); err != nil {
		return err
	}
	if page, err = desk.Open(ctx, r.ID(), "", 0); err != nil {
		return err
	}
	return desk.Send(ctx, Nodes[founder].Officer.Name, r.ID(), page.Version, false)
}
