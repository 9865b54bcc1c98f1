package reports

import (
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file chooses the reports that a caller needs, so that the requests and answers of the others aren't read.

// selection has the requests and answers of some reports. Each report is whole or absent.
type selection struct {
	records fields.Records
	ids     map[string]bool
	events  bool  // also all disasters on the built-in form, since any of them may have been merged into another
	group   group // also these
}

// EachPlaced calls f with the selected requests, answers or filings, which name their report in the same field.
func (s selection) EachPlaced(collection string, f func(engine.Placed) error) error {
	field, candidates := requests.Report.Name(), fields.Candidates{Of: s.records}
	for _, id := range slices.AppendSeq(slices.Clone(s.group), maps.Keys(s.ids)) {
		candidates.Subsets = append(candidates.Subsets, subset.Between{Field: field, From: id, To: id})
	}
	if s.events { // See eventID.
		candidates.Subsets = append(candidates.Subsets, subset.Between{Field: field, From: "tt", To: "tu"})
	}
	return candidates.EachPlaced(collection, func(record engine.Placed) error {
		if !s.has(requests.Report.Get(record.Values)) {
			return nil
		}
		return f(record)
	})
}

func (s selection) has(id string) bool {
	if slices.Contains(s.group, id) {
		return true
	}
	if _, isEvent := eventOf(id); isEvent {
		return s.events
	}
	return s.ids[id]
}

func (d *Desk) selected(ids map[string]bool, events bool) ([]*report, error) {
	return d.readSelection(selection{records: d.Engine, ids: ids, events: events})
}

func (d *Desk) readSelection(s selection) ([]*report, error) {
	reports, err := d.reportsIn(s)
	return filter(reports, func(r *report) bool { return s.has(r.id) }), err // A notice alone makes a disaster.
}

// all returns the reports of all years.
func (d *Desk) all() ([]*report, error) { return d.reportsIn(d.Engine) }

// related returns the report with an ID, and at least those that were merged with it or began near it.
func (d *Desk) related(id string) ([]*report, error) {
	if isEventID(id) {
		return d.around([]string{id}, d.events)
	}
	return d.selected(map[string]bool{id: true}, false)
}

// events returns the disasters on the built-in form.
func (d *Desk) events() ([]*report, error) { return d.selected(nil, true) }

// disasters returns the disasters on any form.
func (d *Desk) disasters() ([]*report, error) {
	marked := subset.Equal{Field: requests.Disaster.Name(), Value: true}
	ids, err := d.reportIDs(requests.Name(), marked, requests.Disaster.Get)
	if err != nil {
		return nil, err
	}
	return d.selected(ids, true)
}

// reportIDs returns the reports of the wanted requests or answers among the candidates of a subset.
func (d *Desk) reportIDs(from string, in subset.Subset, wanted func(map[string]any) bool) (map[string]bool, error) {
	ids, candidates := map[string]bool{}, fields.Candidates{Of: d.Engine, Subsets: []subset.Subset{in}}
	return ids, candidates.EachPlaced(from, func(record engine.Placed) error {
		if wanted(record.Values) {
			ids[requests.Report.Get(record.Values)] = true
		}
		return nil
	})
}

// among returns at least the reports that have a request or an answer in a subset, except disasters on the built-in
// form.
func (d *Desk) among(collection string, in subset.Subset) ([]*report, error) {
	ids, err := d.reportIDs(collection, in, func(map[string]any) bool { return true })
	if err != nil {
		return nil, err
	}
	return d.selected(ids, false)
}

// predecessors returns some reports that include each commune's [report.predecessor]. It looks back two months, then
// thirteen, and reads the whole series only if one of the communes has answered none of those.
func (d *Desk) predecessors(r *report, communes ...crdt.Scope) ([]*report, error) {
	inSeries := func(in subset.Subset, since string) ([]*report, error) {
		ids, err := d.reportIDs(requests.Name(), in, func(v map[string]any) bool {
			return requests.Series.Get(v) == r.series && requests.To.Get(v) >= since
		})
		if err != nil {
			return nil, err
		}
		delete(ids, r.id)
		return d.selected(ids, false)
	}
	if r.isEvent() {
		return d.events()
	}
	if end, err := time.ParseInLocation(time.DateOnly, r.to, d.Pack().Zone()); err == nil {
		for _, months := range []int{2, 13} {
			since := end.AddDate(0, -months, 0)
			ended := subset.Dated{Field: requests.To.Name(), FromMS: since.UnixMilli(), ToMS: end.UnixMilli()}
			recent, err := inSeries(ended, since.Format(time.DateOnly))
			hasNone := func(commune crdt.Scope) bool { return r.predecessor(recent, commune) == nil }
			if err != nil || !slices.ContainsFunc(communes, hasNone) {
				return recent, err
			}
		}
	}
	return inSeries(subset.Between{Field: requests.Series.Name(), From: r.series, To: r.series}, "")
}
