package reports

import (
	"cmp"
	"context"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/reports/form"
	"github.com/vungxa/vungxa/node/reports/stock"
)

// A commune that is offline can't wait for a request, so every node has a built-in disaster form. Such a report's ID is
// the time at which the event began.
const (
	eventID = "tt0601021504"
	// The first report is due this long after the event began, and each further one after the
	// one before (TTLT 43/2015; whether it is still in force was not checked).
	disasterEvery = 24 * time.Hour
	// Reports begun within this time of the first are about the same event.
	sameEvent = 72 * time.Hour
)

func eventOf(id string) (began time.Time, is bool) {
	began, err := time.Parse(eventID, id)
	return began, err == nil
}

func (d *Desk) event(began time.Time) *report {
	local := began.In(d.Pack().Zone())
	return &report{
		id: began.UTC().Format(eventID), title: "Thiệt hại do thiên tai từ " + local.Format(form.DayLayout), template: stock.DisasterName, series: stock.DisasterName,
		from: local.Format(time.DateOnly), to: local.Format(time.DateOnly), disaster: true, parts: map[crdt.Scope]*part{},
	}
}

// mergeEvents joins the reports about one event. They come in the order of their ids.
func mergeEvents(all []*report) (merged []*report) {
	var first *report
	var since time.Time
	for _, r := range all {
		began, is := eventOf(r.id)
		if !is || first == nil || began.Sub(since) > sameEvent {
			if merged = append(merged, r); is {
				first, since = r, began
			}
			continue
		}
		if first.aliases = append(first.aliases, r.id); first.askedMS == 0 {
			first.askedMS, first.closed = r.askedMS, r.closed
		}
		first.fromCentre = first.fromCentre || r.fromCentre
		for scope, p := range r.parts {
			into := first.part(scope, p.dueMS)
			into.answers, into.remindedMS, into.arrived = append(into.answers, p.answers...), max(into.remindedMS, p.remindedMS), cmp.Or(into.arrived, p.arrived)
		}
	}
	return merged
}

// BeginDisaster opens the report on an event, on the form that every node has. An office tells
// the province at once that figures will follow; a province asks the given communes.
func (d *Desk) BeginDisaster(ctx context.Context, officer string, began time.Time, communes []crdt.Scope) (id string, err error) {
	if began.After(d.Now().Add(time.Hour)) || began.Before(d.Now().AddDate(-1, 0, 0)) {
		return "", invalid("Lúc thiên tai bắt đầu phải nằm trong một năm qua.", "the disaster must have begun within the past year")
	}
	r := d.event(began)
	if d.SaveIn != nil {
		return r.id, d.ask(ctx, officer, r, began.Add(disasterEvery), communes, nil)
	}
	return r.id, d.answer(ctx, officer, r, answers.Report.Set(r.id))
}
