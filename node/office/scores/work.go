package scores

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/assignee"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// withoutResult has the statuses, besides a register's own kpi.dropped, in which work has ended without a product.
var withoutResult = map[string]string{"tasks": "passed", "documents": "kept", "outgoing": "withdrawn"}

// piece is one piece of work in a register.
type piece struct {
	formula.Work
	key      string // short, because a confirmed sheet stores it for every line
	register *schema.Collection
	record   *engine.View
	kinds    []string // the kinds of work that it is, the narrowest first
	label    node.Text
	tasks    []piece // those that were made from it, in any month
	tenures  []facts.Tenure

	isReopened  bool  // it has ended in an earlier month
	nextRoundMS int64 // when it was reopened in a later month, or 0
}

func keyOf(kind string, id crdt.RecordID) string {
	return fmt.Sprintf("%.6x", sha256.Sum256([]byte(kind+"/"+id.String())))
}

// endField returns the field by which a register's finished records are found, or nil if they aren't officers' work.
func endField(c *schema.Collection) *schema.Field {
	if f, ok := c.Field(facts.EndField(c)); ok && f.Filter && c.AssignedField != "" && c.KeptBy == "" && !c.Confidential {
		return f
	}
	return nil
}

func registersOf(p *schema.Pack) []*schema.Collection {
	return slices.DeleteFunc(slices.Clone(p.Collections), func(c *schema.Collection) bool { return endField(c) == nil })
}

// pieces returns the work that was open at some time of a month, in the order of its receipt.
func (o *Office) pieces(ctx context.Context, s staff, month formula.Month) (all []piece, err error) {
	parts, err := o.parts(s.pack.Zone())
	if err != nil {
		return nil, err
	}
	for _, c := range registersOf(s.pack) {
		found, err := o.recordsOf(ctx, c, month)
		if err != nil {
			return nil, err
		}
		for _, listed := range found {
			v, err := o.Unfiltered.Get(ctx, c.ID, listed.ID) // Only this has its cells.
			if node.CodeOf(err) == node.NotFound {
				continue // It has just been deleted.
			} else if err != nil {
				return nil, err
			}
			p := pieceOf(s, c, v, month)
			if p.tasks, err = o.tasksFrom(ctx, s, c, v.ID, month); err != nil {
				return nil, err
			}
			p.Parts = parts[p.key]
			all = append(all, p)
			if clerical, ok := clericalWork(s, c, v); ok {
				all = append(all, clerical)
			}
		}
	}
	slices.SortFunc(all, func(a, b piece) int {
		return cmp.Or(cmp.Compare(a.Holders[0].Since, b.Holders[0].Since), cmp.Compare(a.key, b.key))
	})
	return all, nil
}

// tasksFrom returns the tasks that were made from a document, a letter or a petition.
func (o *Office) tasksFrom(
	ctx context.Context, s staff, from *schema.Collection, id crdt.RecordID, month formula.Month,
) ([]piece, error) {
	c, _ := s.pack.Collection(tasks.Name())
	i := slices.IndexFunc(c.Fields, func(f *schema.Field) bool { return f.Link != nil && f.Link.To == from.ID })
	if i < 0 || from == c {
		return nil, nil
	}
	link := engine.Filter{Field: c.Fields[i].Name, Op: engine.Equal, Value: id.String()}
	found, err := searchAll(ctx, o.Unfiltered, engine.Query{Collection: c.ID, Filters: []engine.Filter{link}})
	var made []piece
	for _, listed := range found {
		v, err := o.Unfiltered.Get(ctx, c.ID, listed.ID)
		if node.CodeOf(err) == node.NotFound {
			continue
		} else if err != nil {
			return nil, err
		}
		made = append(made, pieceOf(s, c, v, month))
	}
	return made, err
}

// recordsOf returns a register's records that were received by a month's end, and hadn't ended before it began.
func (o *Office) recordsOf(ctx context.Context, c *schema.Collection, m formula.Month) ([]*engine.View, error) {
	end := endField(c)
	ended := engine.Filter{Field: end.Name, Op: engine.From, Value: m.From}
	if end.Type == schema.Date {
		ended.Value = dayOf(m.From, c.Zone())
	}
	found, err := searchAll(ctx, o.Unfiltered, engine.Query{Collection: c.ID, Filters: []engine.Filter{ended}})
	if err == nil && c.KPI != nil {
		var open []*engine.View
		open, err = searchAll(ctx, o.Unfiltered, engine.Query{Collection: c.ID, Open: true})
		found = append(found, open...)
	}
	if err == nil && c.KPI != nil && c.StatusField != "" {
		var undated []*engine.View
		undated, err = o.endedUndated(ctx, c, m)
		found = append(found, undated...)
	}
	seen := map[crdt.RecordID]bool{} // A record may be reopened between the two searches.
	return slices.DeleteFunc(found, func(v *engine.View) bool {
		twice := seen[v.ID]
		seen[v.ID] = true
		return twice || receivedAt(c, v) > m.To || c.IsPrepared(v.Values) ||
			c.KPI == nil && c.ConsecutiveNumber(v.Values) == ""
	}), err
}

// endedUndated returns a month's work that has ended without a day. It stands in the month in which it began.
func (o *Office) endedUndated(ctx context.Context, c *schema.Collection, m formula.Month) ([]*engine.View, error) {
	var found []*engine.View
	subsets := []subset.Subset{
		subset.Dated{Field: c.KPI.Received, FromMS: m.From, ToMS: m.To}, subset.Equal{Field: c.KPI.Received},
	}
	err := o.Unfiltered.EachCandidate(c, subsets, func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		v := &engine.View{ID: id, CreatedMS: madeMS, Values: values}
		if facts.Lacks(c, values, facts.Ending) && receivedAt(c, v) >= m.From {
			found = append(found, v)
		}
		return ctx.Err()
	})
	return found, err
}

func endedAt(c *schema.Collection, v *engine.View) int64 {
	switch at := v.Values[endField(c).Name].(type) {
	case int64:
		return at
	case string:
		day, _ := time.ParseInLocation(time.DateOnly, at, c.Zone()) // The pack checks a date.
		return day.UnixMilli()
	}
	return 0
}

// receivedAt returns since when a record's work is known to have been here. Without a day of receipt, that is when it
// was entered, or ended if earlier, and nobody answers for a deadline before that.
func receivedAt(c *schema.Collection, v *engine.View) int64 {
	received, _, _ := c.Fact(v.Values)
	at := cmp.Or(orZero(received), v.CreatedMS)
	return min(at, cmp.Or(endedAt(c, v), at))
}

func orZero(ms *int64) int64 {
	if ms == nil {
		return 0
	}
	return *ms
}

// pieceOf returns a record's work as it stood in a month. Of reopened work that is the round of that month.
func pieceOf(s staff, c *schema.Collection, whole *engine.View, month formula.Month) (p piece) {
	v := new(*whole)
	v.Values = facts.RoundAt(c, whole.Values, month.To)
	p = piece{key: keyOf(c.ID, v.ID), register: c, record: v, kinds: []string{c.ID}, label: c.Label}
	if c.Clock != nil {
		for i, code := range s.pack.Successors.Procedures.Chain(fields.Text(c.Clock.Procedure).Get(v.Values)) {
			p.kinds = slices.Insert(p.kinds, i, c.ID+"/"+code)
		}
	}
	state, stored := facts.At(c, v.Values, month.To), facts.Stored(c, v.Values)
	p.Dropped, p.isReopened = stored.Dropped, stored.Reopened != nil
	p.FirstDue, p.Due, p.Ended = orZero(state.FirstDue), orZero(state.Due), endedAt(c, v)
	p.Entered, p.Extended = v.CreatedMS, orZero(state.Extended)
	p.Waits = assignee.WaitsOf(c, v.Values)
	if status, ok := withoutResult[c.ID]; ok && v.Values[c.StatusField] == status {
		p.Dropped = true
	}
	if facts.Lacks(c, v.Values, facts.Ending) { // It has ended, but counts for no month.
		p.Dropped, p.Ended, p.FirstDue, p.Due = true, receivedAt(c, v), 0, 0
	}
	p.Unplanned = c.ID == tasks.Name() && tasks.Unplanned.Get(v.Values)
	p.readTenures(s, whole, month)
	p.Holders = holdersOf(s, p, month)
	return p
}

// subjectFields says what the work is about in the registers whose title is a citizen's name.
var subjectFields = map[string]string{
	"dossiers": "TenTTHC", "copies": "GiayTo", "signatures": "GiayTo", "transactions": "GiayTo",
}

// subject returns what a piece is about. That of a restricted record stays in the record.
func (p piece) subject(s staff) string {
	c, values := p.register, p.record.Values
	if c.IsSecret(values) {
		return ""
	}
	subject := fields.Text(cmp.Or(subjectFields[c.ID], c.TitleField)).Get(values)
	if subject == "" && c.Clock != nil {
		f, _ := c.Field(c.Clock.Procedure)
		if list := s.pack.CodeLists[f.List]; list != nil {
			if procedure, ok := list.Item(fields.Text(f.Name).Get(values)); ok {
				subject = procedure.Label.VI
			}
		}
	}
	return shorten(subject, 100)
}

// enteredBy returns the name of the officer who entered a field. Correcting it doesn't make it one's own.
func enteredBy(v *engine.View, field string) string {
	writes := v.Cells[field].Siblings
	switch {
	case len(writes) == 0:
		return ""
	case len(writes[0].Replaced) > 0:
		return writes[0].Replaced[0].Officer
	}
	return writes[0].Officer
}

// parts returns how heads have split work, by the key of the work.
func (o *Office) parts(zone *time.Location) (map[string][]formula.Part, error) {
	c, byWork := storedParts, map[string][]formula.Part{}
	all, err := c.List(o.Unfiltered)
	for _, record := range all {
		key := c.Work.Get(record.Values)
		byWork[key] = append(byWork[key], formula.Part{
			Officer: c.Officer.Get(record.Values), Percent: int(c.Percent.Get(record.Values)),
			Month: period(c.Period.Get(record.Values)).span(zone).From,
		})
	}
	return byWork, err
}

// product returns the code of the product that a piece counts as, and how many of it.
func (p piece) product(s staff) (code string, quantity int64) {
	quantity = 1
	if p.register.ID == tasks.Name() {
		code = tasks.Product.Get(p.record.Values)
		quantity = min(max(1, tasks.Quantity.Get(p.record.Values)), maxQuantity) // The pack only flags any other.
	}
	for _, kind := range p.kinds {
		if code == "" && s.choices[kind] != notScored {
			code = s.choices[kind]
		}
	}
	return code, quantity
}

// setBy returns the labels of the fields that bear on a piece's score, and whose value an officer has set herself. It
// leaves out her ordinary work: registering a record other than a task, taking open work, and finishing it that day.
func (p piece) setBy(s staff, officer string) (labels []node.Text) {
	c, v := p.register, p.record
	if f, ok := c.Field(c.Working().By); ok && c.Clock == nil && p.kinds[0] == c.ID+reception {
		tookCredit := func(w engine.Sibling) bool { return len(w.Replaced) > 0 && s.idOf(w.Officer) == officer }
		if slices.ContainsFunc(decidingWrites(v, f.Name), tookCredit) {
			return []node.Text{f.Label}
		}
	}
	if c.KPI == nil || p.kinds[0] == c.ID+reception {
		return nil
	}
	began := max(v.CreatedMS, orZero(facts.Stored(c, v.Values).Reopened)+time.Minute.Milliseconds())
	after := map[string]int64{c.KPI.Due: began, c.FirstDueField(): began} // earlier writes are ordinary
	if c.ID == tasks.Name() {
		for _, name := range []string{c.KPI.Due, tasks.Product.Name(), tasks.Quantity.Name(), tasks.Unplanned.Name()} {
			after[name] = 0
		}
	}
	if p.FirstDue != 0 && p.FirstDue < p.Holders[0].Since { // Such a date of receipt spares her a delay.
		after[c.KPI.Received] = 0
	}
	if p.Ended != 0 {
		after[c.KPI.Resolved] = max(v.CreatedMS, p.Ended+(24*time.Hour).Milliseconds())
		after[c.AssignedField] = max(v.CreatedMS, p.Ended+time.Minute.Milliseconds())
	}
	for _, f := range c.Fields {
		since, matters := after[f.Name]
		isOfRound := c.IsDeadline(f.Name) || f.Name == c.KPI.Resolved || f.Name == c.AssignedField
		isHers := func(w engine.Sibling) bool {
			return w.AtMS > since && !(isOfRound && p.isLater(w.AtMS)) && s.idOf(w.Officer) == officer
		}
		if matters && slices.ContainsFunc(decidingWrites(v, f.Name), isHers) {
			labels = append(labels, f.Label)
		}
	}
	return labels
}

// decidingWrites returns the current writes of a field that is no list. One that only repeats a value, as finishing
// work does with its holder, has the author and the time of the write that it repeats.
func decidingWrites(v *engine.View, field string) []engine.Sibling {
	writes := slices.Clone(v.Cells[field].Siblings)
	for i, w := range writes {
		if len(w.Replaced) == 0 {
			continue
		}
		last := slices.MaxFunc(w.Replaced, func(a, b engine.Replaced) int { return cmp.Compare(a.AtMS, b.AtMS) })
		if last.Value == w.Value {
			writes[i] = engine.Sibling{Value: w.Value, Officer: last.Officer, AtMS: last.AtMS}
		}
	}
	return writes
}
