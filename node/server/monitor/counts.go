package monitor

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/audit/accesslog"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// This file counts each commune's last weeks, and follows the records that change. The figures' own sums won't do,
// because they include restricted records.

const (
	weekMS = 7 * dayMS

	groupDeleted = "deleted" // the other groups are collections
	received     = "received"
	ended        = "ended"

	burstMS    = 5 * 60_000
	leastBurst = 10 // endings in that time
)

// weeklyCounts has the communes' counts in some weeks.
type weeklyCounts struct {
	pack     *schema.Pack
	first    tally.Day // a Monday
	firstMS  int64
	weeks    int
	communes map[string]*communeCounts
	labels   map[overview.Count]node.Text
	pending  map[*schema.Collection]map[crdt.RecordID]bool // those that are still to be read
	revision int
}

type communeCounts struct {
	sums    map[overview.Count][]int32
	records map[crdt.RecordID]*counted
	bursts  map[burstKey]*burst
	// Of the records received, those that were entered some days later, as by a weekly import.
	received, enteredLate int32
}

// counted is what a record has added, so that it can be taken back.
type counted struct {
	c          *schema.Collection
	restricted bool
	cells      []*int32 // each got 1
	amounts    map[*int32]int32
	burst      *burst
}

type burstKey struct {
	c    *schema.Collection
	slot int64
}

// burst counts a register's endings within some minutes. They are in the cell only while they are many.
type burst struct {
	n    int32
	cell *int32
}

func (b *burst) add(n int32) {
	if b.n >= leastBurst {
		*b.cell -= b.n
	}
	if b.n += n; b.n >= leastBurst {
		*b.cell += b.n
	}
}

// newWeeklyCounts returns empty counts of the weeks that end with the one of a moment.
func newWeeklyCounts(pack *schema.Pack, now time.Time, weeks int) *weeklyCounts {
	now = now.In(pack.Zone())
	first := tally.DayOf(now) - tally.Day((int(now.Weekday())+6)%7+7*(weeks-1))
	return &weeklyCounts{
		pack: pack, first: first, firstMS: first.Start(pack.Zone()).UnixMilli(), weeks: weeks,
		communes: map[string]*communeCounts{}, labels: map[overview.Count]node.Text{},
		pending: map[*schema.Collection]map[crdt.RecordID]bool{},
	}
}

// weekOf returns -1 for a moment before the first week.
func (w *weeklyCounts) weekOf(ms int64) int {
	if ms < w.firstMS {
		return -1
	}
	return int(min((ms-w.firstMS)/weekMS, int64(w.weeks)))
}

func (w *weeklyCounts) days(from, to int) tally.Range {
	return tally.Range{From: w.first + tally.Day(7*from), To: w.first + tally.Day(7*to+6)}
}

// counter adds one record to its commune's counts.
type counter struct {
	*weeklyCounts
	*counted
	commune *communeCounts
}

// begin takes back what a record has added before.
func (w *weeklyCounts) begin(c *schema.Collection, scope crdt.Scope, id crdt.RecordID, restricted bool) counter {
	code := downlink.CommuneOf(scope)
	if w.communes[code] == nil {
		w.communes[code] = &communeCounts{
			sums: map[overview.Count][]int32{}, records: map[crdt.RecordID]*counted{}, bursts: map[burstKey]*burst{},
		}
	}
	k := counter{w, &counted{c: c, restricted: restricted}, w.communes[code]}
	k.commune.forget(id)
	k.commune.records[id] = k.counted
	w.revision++
	return k
}

func (c *communeCounts) forget(id crdt.RecordID) {
	old := c.records[id]
	if old == nil {
		return
	}
	for _, cell := range old.cells {
		*cell--
	}
	for cell, n := range old.amounts {
		*cell -= n
	}
	if old.burst != nil {
		old.burst.add(-1)
	}
	delete(c.records, id)
}

// cell returns where a count is kept in a week, or a cell that nobody reads if the week isn't counted.
func (k counter) cell(count overview.Count, week int, label node.Text) *int32 {
	if week < 0 || week >= k.weeks {
		return new(int32)
	}
	sums := k.commune.sums[count]
	if sums == nil {
		sums = make([]int32, k.weeks)
		k.commune.sums[count], k.labels[count] = sums, label
	}
	return &sums[week]
}

func (k counter) raise(cell *int32) {
	*cell++
	k.cells = append(k.cells, cell)
}

func (k counter) add(id string, nature overview.Nature, of string, ms int64, label node.Text) {
	k.raise(k.cell(overview.Count{Group: k.c.ID, ID: id, Nature: nature, Of: of}, k.weekOf(ms), label))
}

// count adds a record, in place of what it added before.
func (w *weeklyCounts) count(c *schema.Collection, p engine.Placed) {
	k := w.begin(c, p.Scope, p.ID, !public.Sees(c, p.Values))
	switch {
	case k.restricted:
	case c.ID == access.Digests:
		k.amounts = map[*int32]int32{}
		for _, e := range accesslog.Incidents(w.pack, p.Values) {
			count := overview.Count{Group: c.ID, ID: string(e.Kind), Nature: overview.Incident}
			cell, n := k.cell(count, w.weekOf(e.AtMS), e.What), int32(min(e.Repeats, 9999)+1)
			*cell, k.amounts[cell] = *cell+n, k.amounts[cell]+n
		}
	case c.KPI == nil:
		if ms := c.Moment(c.Book.Date, p.Values); ms != nil {
			k.add(received, overview.Volume, "", *ms, node.Text{VI: "vào sổ", EN: "entered"})
		}
	default:
		k.addWork(p)
		k.addFigures(p)
	}
}

// durations are the kinds of ending that are counted by how long the work took.
var durations = []struct {
	from, to time.Duration
	id       string
	label    node.Text
}{
	{0, 10 * time.Minute, "minutes", node.Text{VI: "kết thúc trong 10 phút sau khi nhận", EN: "ended within 10 minutes"}},
	{7 * 24 * time.Hour, 1<<63 - 1, "week", node.Text{VI: "kết thúc sau hơn 7 ngày", EN: "ended after over 7 days"}},
	{30 * 24 * time.Hour, 1<<63 - 1, "month", node.Text{VI: "kết thúc sau hơn 30 ngày", EN: "ended after over 30 days"}},
}

// addWork counts a record's receipt, its steps, and how and when it ended.
func (k counter) addWork(p engine.Placed) {
	state := facts.Stored(k.c, p.Values)
	hasHour := func(ms *int64) bool { return ms != nil && (*ms-k.firstMS)%dayMS != 0 }
	addVolume := func(id string, ms int64, label, atNight node.Text) {
		k.add(id, overview.Volume, "", ms, label)
		if hour := time.UnixMilli(ms).In(k.pack.Zone()).Hour(); hasHour(&ms) && (hour >= 22 || hour < 5) {
			k.add(id+" at night", overview.Portion, id, ms, atNight)
		}
	}
	if ms := state.Received; ms != nil {
		addVolume(received, *ms, node.Text{VI: "tiếp nhận", EN: "received"},
			node.Text{VI: "tiếp nhận ban đêm", EN: "received at night"})
		if k.raise(&k.commune.received); p.MadeMS-*ms > dayMS && p.MadeMS-*ms < 2*weekMS {
			k.raise(&k.commune.enteredLate)
		}
	}
	for _, step := range facts.Steps(k.c, p.Values) {
		if move, known := k.c.Move(step.Move); known {
			k.add("step "+move.ID, overview.Activity, "", step.AtMS, node.Textf("bước “%s”", "the step “%s”", move.Label))
		}
	}
	if state.Ended == nil || k.c.KPI.Resolved == k.c.KPI.Received {
		return
	}
	ms := *state.Ended
	addVolume(ended, ms, node.Text{VI: "kết thúc", EN: "ended"}, node.Text{VI: "kết thúc ban đêm", EN: "ended at night"})
	if f, has := k.c.Field(k.c.StatusField); has && k.pack.CodeLists[f.List] != nil {
		code, _ := p.Values[f.Name].(string)
		if item, known := k.pack.CodeLists[f.List].Item(code); known {
			k.add("status "+code, overview.Portion, ended, ms, node.Textf("kết thúc ở “%s”", "ended as “%s”", item.Label))
		}
	}
	for _, d := range durations {
		if began := state.Began(); began != nil && (d.from > 0 || hasHour(began)) &&
			ms-*began >= d.from.Milliseconds() && ms-*began < d.to.Milliseconds() {
			k.add("took "+d.id, overview.Portion, ended, ms, d.label)
		}
	}
	if key := (burstKey{k.c, ms / burstMS}); hasHour(&ms) {
		if k.commune.bursts[key] == nil {
			count := overview.Count{Group: k.c.ID, ID: "together", Nature: overview.Portion, Of: ended}
			label := node.Text{VI: "kết thúc dồn trong vài phút", EN: "ended together within minutes"}
			k.commune.bursts[key] = &burst{cell: k.cell(count, k.weekOf(ms), label)}
		}
		k.burst = k.commune.bursts[key]
		k.burst.add(1)
	}
}

// addFigures counts a record in each of the pack's figures that counts it. A sum counts the records that add to it.
func (k counter) addFigures(p engine.Placed) {
	register := k.pack.Counted[k.c.ID]
	if register == nil {
		return
	}
	whole := facts.Row(register, "", schema.Standing{Values: p.Values}, nil)
	_, offset := time.UnixMilli(k.firstMS).In(k.pack.Zone()).Zone()
	clock := tally.Clock{NowMS: k.firstMS + int64(k.weeks)*weekMS, OffsetMinutes: offset / 60}
	for _, f := range k.pack.Figures {
		// A stock that never ends would need all years, and durations are counted above.
		if f.Counted != register || f.Measure.Stock && f.Measure.Until == nil || f.Unit == "minutes" {
			continue
		}
		count, label := overview.Count{Group: k.c.ID, ID: f.ID, Nature: overview.Volume}, f.Name
		switch {
		case f.Measure.Stock:
			count.Nature = overview.Backlog
		case f.Date != nil && f.Date.Name == k.c.KPI.Received:
			count.Nature, count.Of = overview.Portion, received
		case f.Date != nil && f.Date.Name == k.c.KPI.Resolved:
			count.Nature, count.Of = overview.Portion, ended
		}
		if count.Of != "" && f.Where == "" && f.Sum == "" { // That is the volume itself.
			continue
		}
		for _, row := range f.Measure.RowsOf(whole) {
			if !f.Measure.Counts(row) {
				continue
			}
			if f.Sum != "" {
				label = node.Textf("%s (số lượt)", "%s (records)", f.Name)
			}
			from := k.weekOf(int64(f.Measure.Date(row.Values).N))
			to := from
			if f.Measure.Stock {
				if to = k.weeks; f.Measure.Until(row.Values).State == formula.Known {
					to = k.weekOf(int64(f.Measure.Until(row.Values).N))
				}
			}
			for week := max(from, 0); week <= min(to, k.weeks-1); week++ {
				if f.Measure.Amount(row, k.days(week, week), clock) != 0 {
					k.raise(k.cell(count, week, label))
				}
			}
		}
	}
}

// recent returns the part of a collection that can count in the weeks, or nil if it isn't counted.
func (w *weeklyCounts) recent(c *schema.Collection) subset.Subset {
	untilMS := w.firstMS + int64(w.weeks+1)*weekMS
	switch {
	case c.ID == access.Digests:
		return accesslog.Between(w.firstMS, untilMS)
	case c.Confidential || c.From == schema.FromProvince:
	case c.KPI != nil:
		return subset.Active{FromMS: w.firstMS}
	case c.Book != nil:
		return subset.Dated{Field: c.Book.Date, FromMS: w.firstMS, ToMS: untilMS}
	}
	return nil
}

// noteChanges adds the records that have changed to the pending ones. It returns false if any may have changed.
func (a *Attention) noteChanges(w *weeklyCounts) (followed bool, err error) {
	followed = true
	for c, pending := range w.pending {
		_, errFollow := derived.Follow(a.Unfiltered.Derived(), "weekly counts/"+c.ID, []string{c.ID},
			func(earlier *bool, changed []crdt.RecordID) (bool, error) {
				followed = followed && earlier != nil
				for _, id := range changed {
					pending[id] = true
				}
				return true, nil
			})
		err = cmp.Or(err, errFollow)
	}
	return followed, err
}

// listRecent makes all records pending that can count.
func (a *Attention) listRecent(ctx context.Context, w *weeklyCounts) error {
	for _, c := range w.pack.Collections {
		if w.recent(c) != nil {
			w.pending[c] = map[crdt.RecordID]bool{}
		}
	}
	if _, err := a.noteChanges(w); err != nil { // It comes first, so that no later change is missed.
		return err
	}
	for c, pending := range w.pending {
		ids, err := a.Unfiltered.Candidates(c, w.recent(c))
		if err != nil {
			return err
		}
		for _, id := range ids {
			pending[id] = true
		}
		for cursor, more := "", c.KPI != nil; more; {
			page, err := a.Unfiltered.Deleted(ctx, c.ID, cursor, engine.MaxPage)
			if err != nil {
				return err
			}
			for _, d := range page.Items {
				pending[d.ID] = true
			}
			cursor = page.Next
			more = cursor != "" && slices.ContainsFunc(page.Items, func(d engine.Deleted) bool { return d.AtMS >= w.firstMS })
		}
	}
	return nil
}

func (w *weeklyCounts) waiting() (n int) {
	for _, pending := range w.pending {
		n += len(pending)
	}
	return n
}

// readPending counts the pending records. A record is also restricted by the one that it came from, and doesn't change
// with it. So unless all are being read, a restriction has its commune's records that can be restricted read again.
func (a *Attention) readPending(ctx context.Context, w *weeklyCounts, all bool) error {
	var again []*communeCounts
	for c, pending := range w.pending {
		for id := range pending {
			var was *counted
			var owner *communeCounts
			for _, commune := range w.communes {
				if !all && commune.records[id] != nil {
					was, owner = commune.records[id], commune
					commune.forget(id)
					w.revision++
				}
			}
			scope, err := a.readOne(ctx, w, c, id)
			if err := cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			delete(pending, id)
			if owner = cmp.Or(owner, w.communes[downlink.CommuneOf(scope)]); all || owner == nil {
				continue
			}
			if now := owner.records[id]; (was != nil && was.restricted) != (now != nil && now.restricted) &&
				!slices.Contains(again, owner) {
				again = append(again, owner)
			}
		}
	}
	for _, commune := range again {
		for id, record := range commune.records {
			if record.c.Secret != nil {
				w.pending[record.c][id] = true
			}
		}
	}
	return nil
}

// readOne counts a record as it is now, and returns its scope unless it counts for nothing.
func (a *Attention) readOne(
	ctx context.Context, w *weeklyCounts, c *schema.Collection, id crdt.RecordID,
) (scope crdt.Scope, err error) {
	only := []subset.Subset{subset.Named{IDs: []crdt.RecordID{id}}}
	err = a.Unfiltered.EachPlacedCandidate(c.ID, only, func(p engine.Placed) error {
		if p.ID == id {
			scope = p.Scope
			w.count(c, p)
		}
		return nil
	})
	if node.CodeOf(err) == node.Damaged { // That is a trouble of its own.
		return "", nil
	}
	if err != nil || scope != "" || c.KPI == nil {
		return scope, err
	}
	d, err := a.deleted(ctx, c, id)
	if d == nil {
		return "", err
	}
	held, err := a.Unfiltered.GetHeld(c, id)
	if err != nil {
		return "", err
	}
	if !facts.Stored(c, d.Values).Open() { // Clearing out finished work doesn't change what was done in its weeks.
		w.count(c, engine.Placed{ID: id, Scope: held.Scope, Values: d.Values})
	} else if k := w.begin(c, held.Scope, id, !public.Sees(c, d.Values)); !k.restricted {
		count := overview.Count{Group: groupDeleted, ID: c.ID, Nature: overview.Incident}
		k.raise(k.cell(count, w.weekOf(d.AtMS), node.Text{VI: "được xóa khi chưa xong", EN: "deleted while open"}))
	}
	return held.Scope, nil
}
