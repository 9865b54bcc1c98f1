package reports

import (
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file divides the reports of all years into groups that can be read without each other. A requested report is a
// group of its own. Disasters on the built-in form are in one group if a record has ever tied them together, or if they
// began within nearTime of each other. Nothing else lets one of them change another.

// catalogue has a line for each report, whatever the number of communes.
type catalogue struct {
	Reports map[string]catalogued // by ID
	// Unplaced has the answers that those of an earlier release have seen, and that haven't arrived. Its values are the
	// disasters of the answers that have seen them.
	Unplaced map[crdt.RecordID][]string
}

type catalogued struct {
	Disaster bool
	Ties     []string // the IDs of other disasters
	// Only a disaster on the built-in form has these.
	Requested, Used bool
}

// catalogueSources are the collections that name a report, all in the same field.
func catalogueSources() []string {
	return []string{requests.Name(), answersCollection, filings.Name(), provinceFilings.Name()}
}

// cache returns nil where reports are read whole. At the centre they follow from notices too, and an uplink reads them
// without the filings.
func (d *Desk) cache() *derived.Cache {
	if d.Centre || d.uplink {
		return nil
	}
	return derived.Of(d.Engine)
}

func (d *Desk) catalogue() (catalogue, error) {
	return derived.Follow(d.cache(), "reports", catalogueSources(), d.updateCatalogue)
}

func (d *Desk) named(ids []crdt.RecordID) fields.Records {
	return fields.Candidates{Of: d.Engine, Subsets: []subset.Subset{subset.Named{IDs: ids}}}
}

func (d *Desk) updateCatalogue(earlier *catalogue, changed []crdt.RecordID) (catalogue, error) {
	c := catalogue{map[string]catalogued{}, map[crdt.RecordID][]string{}}
	var records fields.Records = d.Engine
	if earlier != nil {
		maps.Copy(c.Reports, earlier.Reports)
		maps.Copy(c.Unplaced, earlier.Unplaced)
		records = d.named(changed)
	}
	gone := map[crdt.RecordID]bool{}
	for _, id := range changed {
		gone[id] = true
	}
	for _, collection := range catalogueSources() {
		if earlier == nil && collection != requests.Name() { // Only those of disasters count.
			records = selection{records: d.Engine, events: true}
		}
		err := records.EachPlaced(collection, func(record engine.Placed) error {
			delete(gone, record.ID)
			c.add(collection, record.Values)
			return nil
		})
		if err != nil {
			return c, err
		}
	}
	if len(gone) > 0 { // The catalogue doesn't know what such a record has added to it.
		return d.updateCatalogue(nil, nil)
	}
	if len(c.Unplaced) == 0 {
		return c, nil
	}
	return c, d.named(derived.InOrder(c.Unplaced)).EachPlaced(answersCollection, func(record engine.Placed) error {
		c.tie(answers.Report.Get(record.Values), c.Unplaced[record.ID]...)
		delete(c.Unplaced, record.ID)
		return nil
	})
}

func isEventID(id string) bool {
	_, is := eventOf(id)
	return is
}

func (c catalogue) add(collection string, values map[string]any) {
	id := requests.Report.Get(values)
	line := c.Reports[id]
	switch {
	case collection == requests.Name():
		line.Requested, line.Disaster = true, line.Disaster || isEventID(id) || requests.Disaster.Get(values)
		c.Reports[id] = line
	case !isEventID(id):
	case collection == answersCollection:
		line.Used = true
		c.Reports[id] = line
		a := readAnswer(engine.Placed{Values: values})
		if c.tie(id, strings.Fields(a.covers)...); a.covers != "" {
			return
		}
		for text := range strings.FieldsSeq(a.seen) {
			if seen, err := crdt.ParseRecordID(text); err == nil { // Any other text names no answer.
				c.Unplaced[seen] = withItem(c.Unplaced[seen], id)
			}
		}
	default:
		c.tie(id, filings.Other.Get(values))
	}
}

// withItem adds an item to a set, and leaves the earlier catalogue's slice as it is.
func withItem(set []string, item string) []string {
	if slices.Contains(set, item) {
		return set
	}
	return append(slices.Clip(set), item)
}

func (c catalogue) tie(id string, others ...string) {
	if !isEventID(id) {
		return
	}
	add := func(from, to string) {
		line := c.Reports[from]
		if line.Disaster = true; from != to {
			line.Ties = withItem(line.Ties, to)
		}
		c.Reports[from] = line
	}
	add(id, id)
	for _, other := range filter(others, isEventID) {
		add(id, other)
		add(other, id)
	}
}

// group has the sorted IDs of the reports that must be read together.
type group []string

// groups returns all groups. They include that of an ID which the caller names, although no record may have it.
func (c catalogue) groups(named ...string) (all []group) {
	ids := slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(slices.Clone(named), maps.Keys(c.Reports)))))
	events, near := filter(ids, isEventID), map[string][]string{}
	slices.SortFunc(events, func(a, b string) int {
		first, _ := eventOf(a)
		second, _ := eventOf(b)
		return first.Compare(second)
	})
	for i := 1; i < len(events); i++ {
		a, b := events[i-1], events[i]
		first, _ := eventOf(a)
		if second, _ := eventOf(b); second.Sub(first) <= nearTime {
			near[a], near[b] = append(near[a], b), append(near[b], a)
		}
	}
	taken := map[string]bool{}
	for _, id := range ids {
		var g group
		for next := []string{id}; len(next) > 0; next = next[1:] {
			if id := next[0]; !taken[id] {
				taken[id], g, next = true, append(g, id), slices.Concat(next, near[id], c.Reports[id].Ties)
			}
		}
		if slices.Sort(g); g != nil {
			all = append(all, g)
		}
	}
	return all
}

func (g group) key(of string) string { return of + " " + strings.Join(g, " ") }

// sources returns the records that a group's reports are read from.
func (g group) sources() (all []derived.Source) {
	collections := catalogueSources()
	if !isEventID(g[0]) {
		collections = collections[:2]
	}
	for _, id := range g {
		for _, collection := range collections {
			all = append(all, derived.Having(collection, requests.Report.Name(), id))
		}
	}
	return all
}

func (d *Desk) readGroup(g group) ([]*report, error) {
	return d.readSelection(selection{records: d.Engine, group: g})
}

// around returns the reports with some IDs, and the others of their groups. Where reports are read whole, it calls
// whole instead.
func (d *Desk) around(ids []string, whole func() ([]*report, error)) ([]*report, error) {
	if d.cache() == nil {
		return whole()
	}
	c, err := d.catalogue()
	if node.CodeOf(err) == node.Damaged { // That may be the request of any other report.
		return whole()
	} else if err != nil {
		return nil, err
	}
	var wanted group
	for _, g := range c.groups(ids...) {
		if slices.ContainsFunc(g, func(id string) bool { return slices.Contains(ids, id) }) {
			wanted = append(wanted, g...)
		}
	}
	return d.readGroup(wanted)
}

// concern is a reason to read a disaster, which most of the past ones no longer give.
type concern struct {
	name string
	// always, unless nil, reports whether a group has to be read whatever its records say.
	always func(group) bool
	// applies reports whether one of a group's disasters gives the reason. If none does, it returns the sources besides
	// the group's own that can change this.
	applies func([]*report) (bool, []derived.Source, error)
}

// disastersWith returns at least the disasters that a concern applies to, with the others of their groups. It doesn't
// read a group again that was of no concern, until a record of it changes or arrives.
func (d *Desk) disastersWith(of concern) (all []*report, err error) {
	if d.cache() == nil {
		return d.disasters()
	}
	c, err := d.catalogue()
	if node.CodeOf(err) == node.Damaged { // That may be the request of any other report.
		return d.disasters()
	} else if err != nil {
		return nil, err
	}
	for _, g := range c.groups() {
		var reports []*report
		switch {
		case !c.Reports[g[0]].Disaster:
		case of.always != nil && of.always(g):
			reports, err = d.readGroup(g)
		default:
			reports, err = derived.Get(d.cache(), g.key(of.name), func() ([]*report, []derived.Source, error) {
				reports, err := d.readGroup(g)
				if err != nil {
					return nil, nil, err
				}
				applies, sources, err := of.applies(reports)
				if applies || err != nil {
					return reports, nil, err
				}
				return nil, append(sources, g.sources()...), nil
			})
		}
		if err != nil {
			return nil, err
		}
		all = append(all, reports...)
	}
	slices.SortFunc(all, func(a, b *report) int { return strings.Compare(a.id, b.id) })
	return all, nil
}
