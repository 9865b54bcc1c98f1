package reports

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

// This file decides which cells of the built-in disaster form follow the list of affected households. A draft and a
// recount use the same rule.

var fromDamages = ReportText{
	VI: "Theo danh sách hộ bị thiệt hại; mỗi hộ tính một lần",
	EN: "From the list of affected households; each household counts once",
}

func (r *report) countsHouseholds() bool { return r.template == stock.DisasterName }

// Households returns an office's list for a disaster, and the disaster that new entries name. It checks no rights.
func (d *Desk) Households(ctx context.Context, id string) (damages.List, damages.Disaster, error) {
	r, err := d.find(id)
	if err != nil {
		return damages.List{}, damages.Disaster{}, err
	}
	if _, kept := d.Pack().Collection(damages.Collection); !kept || !r.isEvent() || d.SaveIn != nil {
		return damages.List{}, damages.Disaster{}, node.Errorf(node.NotFound,
			"Báo cáo này không có danh sách hộ bị thiệt hại.", "this report has no list of affected households")
	}
	list, err := d.households(ctx, r)
	ids := r.answeredIDs()
	return list, damages.Disaster{ID: strings.Join(ids, " "), FirstDay: d.event(ids[0]).from}, err
}

func (d *Desk) households(ctx context.Context, r *report) (damages.List, error) {
	records, ok := d.Unguarded.(damages.Records)
	if !ok {
		records, ok = d.Engine.(damages.Records)
	}
	if !ok || !r.isEvent() {
		return damages.List{}, nil
	}
	var all []damages.Disaster
	p := r.own()
	for _, t := range p.folder.sorted() {
		all = append(all, damages.Disaster{
			ID: t.id, FirstDay: d.event(t.id).from, Wanted: slices.Contains(p.threads, t), Unused: !t.isUsed(),
		})
	}
	if d.cache() != nil && d.SaveIn == nil { // An entry may be about a disaster of another group, which wasn't read.
		c, err := d.catalogue()
		if node.CodeOf(err) == node.Damaged { // All disasters were read then.
			c = catalogue{}
		} else if err != nil {
			return damages.List{}, err
		}
		for id, line := range c.Reports {
			if isEventID(id) && (line.Requested || line.Used) && p.folder.threads[id] == nil {
				all = append(all, damages.Disaster{ID: id, FirstDay: d.event(id).from, Unused: !line.Used})
			}
		}
		slices.SortFunc(all, func(a, b damages.Disaster) int { return strings.Compare(a.ID, b.ID) })
	}
	if p.folder.threads[r.id] == nil { // The province has filed the report under a neighbour's disaster.
		all = append(all, damages.Disaster{ID: r.id, FirstDay: r.from, Wanted: true, Unused: true})
	}
	key := fmt.Sprintf("%v %d %p", all, records.Revision(damages.Collection), d.Pack())
	return cached(&d.kept, "households", key, func() (damages.List, error) {
		return damages.Read(ctx, records, d.Pack(), p.scope, all)
	})
}

// listCount is what this machine's household list says for a report.
type listCount struct {
	totals  map[string]damages.Total // by cell
	version damages.Version
	// basis is the same on all machines that have counted the same entries. It is empty if the list isn't in use.
	basis string
	dead  *mergedCell // as sent; nil if no answer has filled it in
}

func (d *Desk) countHouseholds(ctx context.Context, r *report, sent *merged) (listCount, error) {
	list, err := d.households(ctx, r)
	if err != nil || len(list.Households) == 0 && !r.own().followsList() {
		return listCount{}, err
	}
	l := listCount{totals: list.Totals(), version: damages.Version{}}
	l.version.Add(list.Version)
	for ref, c := range sent.byRef {
		if ref.Cell() == deadCell {
			l.dead = c
		}
	}
	for _, v := range sent.history {
		if list.Held.Includes(v.list) {
			l.version.Add(v.list)
		}
	}
	var entries []string
	for _, h := range list.Households {
		for _, e := range h.Entries {
			entries = append(entries, e.ID.String())
		}
	}
	slices.Sort(entries)
	l.basis = downlink.Digest(fmt.Append(nil, entries, r.answeredIDs()))[:8] + " " + l.version.String()
	return l, nil
}

// followsList reports whether an officer has sent numbers from the household list.
func (p *part) followsList() bool {
	return slices.ContainsFunc(p.answers, func(a answer) bool { return a.basis != "" })
}

// of returns the list's number for a cell. It has none if no household has that field, unless the cell follows it.
func (l listCount) of(c *mergedCell) (damages.Span, bool) {
	total, known := l.totals[c.ref.Cell()]
	return rounded(total.Span), known || l.basis != "" && slices.ContainsFunc(c.live(), l.includes)
}

// includes reports whether a write is a count of saves that this machine has.
func (l listCount) includes(w write) bool { return w.isCount() && l.version.Includes(w.list) }

// lags reports whether a sent count has overtaken the entries that it counts, as an urgent answer does.
func (l listCount) lags(c *mergedCell) bool {
	return slices.ContainsFunc(c.live(), func(w write) bool { return w.isCount() && !l.includes(w) })
}

// foundDead returns by how many a count may fall unasked: that of the missing by as many as the dead have risen since.
func (l listCount) foundDead(c *mergedCell, counted write) float64 {
	if c.ref.Cell() != missingCell {
		return 0
	}
	var before damages.Span
	if l.dead != nil {
		before = l.dead.spanSeenBy(counted.revision)
	}
	return max(0, l.totals[deadCell].Low-before.High)
}

// follow returns the mark that brings a cell up to date with the list, or none. taken says that an officer has chosen
// the list's number for it. Without that, neither casualties nor a typed number are lowered.
func (l listCount) follow(c *mergedCell, taken bool) mark {
	count, known := l.of(c)
	live := c.live()
	typed := filter(live, write.isTyped)
	switch {
	case !known:
	case taken && len(typed) > 0:
		return mark{kind: markTaken, span: &count}
	case slices.ContainsFunc(live, write.isCount):
		for _, w := range filter(live, l.includes) {
			if c.topic.isCasualty() && !taken {
				least := w.span.Value - l.foundDead(c, w)
				count.Value, count.High = max(count.Value, least), max(count.High, least)
			}
		}
		if count != c.spanOf(filter(c.writes, l.includes)) {
			return mark{kind: markCounted, span: &count}
		}
	case len(typed) == 0 && count.High > 0: // A zero fills no cell, since nobody may have counted yet.
		return mark{kind: markTaken, span: &count}
	case len(typed) == 1 && typed[0].isNumber && typed[0].listed > count.High && typed[0].span == count:
		return mark{kind: markTaken, span: &count} // She had typed over a wrong list, which is now corrected.
	case c.topic.isCasualty() && count.High > c.span().High &&
		slices.ContainsFunc(typed, func(w write) bool { return count.High > w.listed }):
		return mark{kind: markCounted, span: &count}
	}
	return mark{}
}

// addDamages adds the list's totals to what was counted. known has the values that were typed or sent.
func (d *Desk) addDamages(ctx context.Context, w *filling, known form.Values) (err error) {
	if w.list, err = d.countHouseholds(ctx, w.report, w.sent); err != nil || w.list.basis == "" {
		return err
	}
	found := map[form.Ref]sources.Found{}
	maps.Copy(found, w.found) // That map is cached.
	for _, in := range w.form.Inputs(nil) {
		if count, ok := w.list.of(w.sent.cellAt(in)); ok && (count.High > 0 || known[in.Ref] != "") {
			found[in.Ref] = sources.Found{
				Value:      form.FormatNumber(count.Value),
				Collection: damages.Collection, Records: w.list.totals[in.Cell()].Records,
			}
		}
	}
	w.found = found
	return nil
}

// TakeList makes the cells of a disaster's draft follow the household list, except those in which a larger number was
// typed: the list may be partial.
func (d *Desk) TakeList(ctx context.Context, id string) error {
	return d.edit(ctx, id, func(w *filling) error {
		for _, in := range filter(w.inputs, w.mayTake) {
			w.takeCount(in)
		}
		return d.keep(w, 0)
	})
}

func (w *filling) mayTake(in *form.Input) bool {
	c := w.sent.cellAt(in)
	count, known := w.list.of(c)
	if !known || w.cells[in.Ref].Counted == "" {
		return false
	}
	most := c.amount(w.typed[in.Ref])
	if _, retyped := w.typed[in.Ref]; !retyped || w.marks[in.Ref].span != nil {
		for _, typed := range filter(c.live(), write.isTyped) {
			most = max(most, c.amount(typed.text), c.span().High)
		}
	}
	return count.Low >= most
}

func (w *filling) takeCount(in *form.Input) {
	delete(w.typed, in.Ref)
	delete(w.saw, in.Ref)
	w.taken[in.Ref] = w.sent.cellAt(in).typedDigest()
}

// typedDigest identifies what is typed in a cell, so that taking the list's number replaces nothing that came later.
func (c *mergedCell) typedDigest() string {
	var ids []byte
	for _, w := range filter(c.live(), write.isTyped) {
		ids = append(ids, w.id[:]...)
	}
	return downlink.Digest(ids)
}
