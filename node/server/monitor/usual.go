package monitor

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file lists the counts that are far from usual. counts.go counts, and package overview judges.

const (
	mostReadForAPage = 500 // records; a loop reads more
	mostWaitForLoop  = 50 * time.Millisecond
	importLagDays    = 8 // until a weekly import has brought a day's work
	mostAlso         = 3 // further counts that a line's advice gives
)

// usual keeps the counts, and the lines that follow from them.
type usual struct {
	once    sync.Once
	reading chan struct{} // holds a value while counts is used
	counts  *weeklyCounts
	wake    loop.Signal

	// Attention.mu guards the rest.
	judged  memo.Cache[judging, map[string][]line]
	lines   map[string][]line // the last that were judged, by commune
	behind  bool              // they may be outdated, since the loop is reading
	deleted []unusual         // the days with many deletions, which have lines of their own
}

func (a *Attention) usualCounts() *usual {
	a.usual.once.Do(func() { a.usual.reading, a.usual.wake = make(chan struct{}, 1), loop.NewSignal() })
	return &a.usual
}

// judging is all that the lines depend on.
type judging struct {
	counts   *weeklyCounts
	revision int
	cover    string
}

// line is an episode as the list shows it.
type line struct {
	officestatus.AttentionItem
	days      tally.Range
	lowVolume bool
	register  *schema.Collection // It is nil for deletions.
	leftLying bool               // All its counts say that the register's work isn't getting done.
}

// countingLoop counts after a start, in a new week and after a large sync, so that no page waits for that.
func (a *Attention) countingLoop() loop.Loop {
	u := a.usualCounts()
	return loop.Loop{
		Name: "monitoring.counts", Every: every, InStep: true, Wake: u.wake, Backoff: loop.Backoff{Min: every},
		Run: func(ctx context.Context) error {
			if a.Level != level.Province {
				return nil
			}
			if err := a.Unfiltered.AwaitIndex(ctx); err != nil {
				return err
			}
			u.reading <- struct{}{}
			defer func() { <-u.reading }()
			_, err := a.catchUp(ctx, math.MaxInt)
			return err
		},
	}
}

// catchUp brings the counts up to date, unless that would read more than some records.
func (a *Attention) catchUp(ctx context.Context, most int) (done bool, err error) {
	w, next := a.usual.counts, newWeeklyCounts(a.Pack(), a.Now(), overview.WeeksRead)
	if w != nil && w.pack == next.pack && w.first == next.first {
		if followed, err := a.noteChanges(w); err != nil {
			return false, err
		} else if followed {
			for n := w.waiting(); n > 0 && n <= most && err == nil; n = w.waiting() {
				most, err = most-n, a.readPending(ctx, w, false)
			}
			if err != nil { // A restriction may have been missed.
				a.usual.counts = nil
			}
			return err == nil && w.waiting() == 0, err
		}
	}
	if a.usual.counts = nil; most < math.MaxInt && (w == nil || w.revision > most) {
		return false, nil
	}
	if err := a.listRecent(ctx, next); err != nil || next.waiting() > most {
		return false, err
	}
	if err := a.readPending(ctx, next, true); err != nil {
		return false, err
	}
	a.usual.counts = next
	return true, nil
}

// addDepartures adds a line for each episode that nobody has seen. It comes after the sources that it may repeat.
func (a *Attention) addDepartures(ctx context.Context, l lists) error {
	err := a.judgeCounts(ctx, l.Facts)
	for code, o := range l.offices {
		for _, line := range a.usual.lines[code] {
			mark, errMark := a.markOf(code, line.ID)
			if err = cmp.Or(err, errMark); line.Value > 2*mark.Count && !line.isExplained(o, a.usual.deleted) {
				o.Attention = append(o.Attention, line.AttentionItem)
			}
		}
	}
	return err
}

// isExplained reports whether another line of an office's list has the same cause.
func (l line) isExplained(o *officestatus.Office, deleted []unusual) bool {
	if l.Kind == string(trouble.UnusualDeletions) {
		return slices.ContainsFunc(deleted, func(day unusual) bool {
			return day.commune == o.Code && l.days.From.String() <= day.period && day.period <= l.days.To.String()
		})
	}
	waiting, isIdle := 0, slices.ContainsFunc(o.Needs, officestatus.LacksMachine)
	for _, item := range o.Attention {
		queue, isQueue := strings.CutPrefix(item.ID, string(trouble.Backlog)+"/")
		if isQueue && l.register != nil && strings.HasSuffix(queue, "/"+l.register.ID) {
			waiting += item.Value
		}
		isIdle = isIdle || item.Kind == string(trouble.Unused) ||
			queue == workflow.ListsQueue && l.register != nil && naturalkey.HasLists(l.register)
	}
	return l.lowVolume && isIdle || l.leftLying && 2*waiting >= l.Value
}

func (a *Attention) judgeCounts(ctx context.Context, facts Facts) error {
	u := a.usualCounts()
	select {
	case u.reading <- struct{}{}:
		defer func() { <-u.reading }()
	case <-time.After(mostWaitForLoop):
		u.behind = true
		return nil
	}
	done, err := a.catchUp(ctx, mostReadForAPage)
	if u.behind = !done; u.behind {
		u.wake.Notify()
		return err
	}
	staff, err := a.staff.Get(a.Unfiltered.Revision(officers.Collection),
		func() (map[crdt.Scope][]engine.Placed, error) { return staffByScope(a.Unfiltered) })
	if err != nil {
		return err
	}
	units, cover := map[string]*overview.Weekly{}, []byte{}
	for _, c := range facts.Communes {
		if unit := u.counts.weekly(c, facts, len(staff[downlink.ScopeOf(c.Code)]), u.counts.weeks); unit != nil &&
			!a.Pack().Successors.Communes.IsMerged(c.Code) {
			units[c.Code], cover = unit, fmt.Append(cover, c.Code, unit.Days, unit.Whole, unit.Gaps, unit.Size)
		}
	}
	u.lines, err = u.judged.Get(judging{u.counts, u.counts.revision, string(cover)}, func() (map[string][]line, error) {
		lines := map[string][]line{}
		for code, episodes := range overview.Departures(units) {
			for _, e := range episodes {
				lines[code] = append(lines[code], u.counts.lineOf(code, e))
			}
		}
		return lines, nil
	})
	return err
}

// weekly returns a commune's counts in the first weeks, with what its data cover, or nil if it has never synced.
func (w *weeklyCounts) weekly(c Commune, facts Facts, staff, weeks int) *overview.Weekly {
	unit := &overview.Weekly{
		Days: make([]int, weeks), Joined: w.weekOf(c.JoinedMS), Gaps: len(c.Unheard) > 0, Size: float64(max(staff, 1)),
	}
	var syncedMS int64
	for _, m := range c.Machines {
		if m.CutMS == 0 {
			syncedMS, unit.Gaps = max(syncedMS, m.syncedMS(facts.Now)), unit.Gaps || m.unsent() > 0
		}
	}
	if syncedMS == 0 {
		return nil
	}
	covered := int((syncedMS - w.firstMS) / dayMS)
	if counts := w.communes[c.Code]; counts != nil {
		if unit.Counts = counts.sums; 4*counts.enteredLate > counts.received {
			covered -= importLagDays
		}
	}
	daysOff := c.DaysOff
	if daysOff == nil {
		daysOff = facts.DaysOff
	}
	for day := range min(covered, 7*weeks) {
		if lastseen.IsWorkingDay((w.first + tally.Day(day)).Start(time.UTC), daysOff) {
			unit.Days[day/7]++
		}
	}
	unit.Whole = covered / 7
	return unit
}

// lineOf words an episode by its first departure, and gives the next few in its advice.
func (w *weeklyCounts) lineOf(commune string, e overview.Episode) line {
	d, code := e.Departures[0], trouble.UnusualWork
	switch d.Group {
	case access.Digests:
		code = trouble.UnusualAccess
	case groupDeleted:
		code = trouble.UnusualDeletions
	}
	// The group's name may be long, and an ID has at most 64 characters.
	id := fmt.Sprintf("%s/%.34s", w.days(e.First, e.First).From, e.Group)
	item := officestatus.NewItem(code, level.Province, id, "", int(d.Excess()))
	item.Text, item.Records = w.sentence(d), w.page(commune, d)
	item.SinceMS = w.firstMS + int64(d.From)*weekMS
	if e.Last > d.To { // Otherwise a trouble that goes on would look finished.
		item.Text = node.Textf("%s. Tuần từ %s vẫn khác thường", "%s. The week of %s was still unusual",
			item.Text, w.days(e.Last, e.Last).From.Start(time.UTC).Format("02/01"))
	}
	told := []overview.Departure{d}
	for _, other := range e.Departures {
		repeats := func(t overview.Departure) bool {
			sameRecords := t.Group == other.Group && t.Value == other.Value && other.Nature != overview.Volume
			return t.Count == other.Count || sameRecords
		}
		if len(told) <= mostAlso && !slices.ContainsFunc(told, repeats) {
			if len(told) == 1 {
				item.Advice = node.Textf("%s Các số khác cùng đợt:", "%s Other numbers of that time:", item.Advice)
			}
			told, item.Advice = append(told, other), node.Textf("%s %s.", "%s %s.", item.Advice, w.sentence(other))
		}
	}
	register, _ := w.pack.Collection(d.Group)
	saysMore := func(d overview.Departure) bool {
		return d.Nature != overview.Backlog && (!d.IsLow() || d.ID == received)
	}
	lowVolume := d.IsLow() && d.Nature == overview.Volume
	return line{item, w.days(d.From, d.To), lowVolume, register, !slices.ContainsFunc(e.Departures, saysMore)}
}

// registerOf returns the collection whose records a departure counts.
func registerOf(d overview.Departure) string {
	if d.Group == groupDeleted {
		return d.ID
	}
	return d.Group
}

func (w *weeklyCounts) sentence(d overview.Departure) node.Text {
	what, days := w.labels[d.Count], w.days(d.From, d.To)
	if c, known := w.pack.Collection(registerOf(d)); known && c.ID != access.Digests {
		what = node.Textf("%s, %s", "%s, %s", c.Label, what)
	}
	value := node.Textf("%d", "%d", d.Value)
	if d.Cases > 0 {
		value = node.Textf("%d trong %d", "%d of %d", d.Value, d.Cases)
	}
	usual := node.Text{VI: "thường là", EN: "usually"}
	if d.ByPeers {
		usual = node.Text{VI: "theo các xã khác thì khoảng", EN: "other communes suggest"}
	}
	day := func(d tally.Day) string { return d.Start(time.UTC).Format("02/01") }
	return node.Textf("%s: %s (%s–%s), %s %.0f", "%s: %s (%s–%s), %s %.0f",
		what, value, day(days.From), day(days.To), usual, d.Usual)
}

// page returns the address of the list of what a departure has counted.
func (w *weeklyCounts) page(commune string, d overview.Departure) string {
	if d.Group == access.Digests {
		only := map[access.Kind]string{access.Export: "exports", access.SignInFailed: "refusals", access.Refused: "refusals"}
		days := w.days(d.From, d.To)
		return "/access?" + url.Values{
			"commune": {commune}, "from": {days.From.String()}, "to": {days.To.String()}, "only": {only[access.Kind(d.ID)]},
		}.Encode()
	}
	if d.Value == 0 || d.Group == groupDeleted {
		return "/c/" + registerOf(d)
	}
	counts, cells := w.communes[commune], map[*int32]bool{}
	for week := d.From; week <= d.To; week++ {
		cells[&counts.sums[d.Count][week]] = true
	}
	var ids []crdt.RecordID
	for id, r := range counts.records {
		inBurst := r.burst != nil && r.burst.n >= leastBurst && cells[r.burst.cell]
		if inBurst || slices.ContainsFunc(r.cells, func(cell *int32) bool { return cells[cell] }) {
			ids = append(ids, id)
		}
	}
	slices.SortFunc(ids, func(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) })
	return listOf(d.Group, ids, len(ids))
}
