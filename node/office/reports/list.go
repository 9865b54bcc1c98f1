package reports

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// List is all reports: running disasters, then what is due by its deadline, then the newest.
func (d *Desk) List() ([]Report, error) {
	rows, err := d.listRows()
	if err != nil {
		return nil, err
	}
	approved, err := d.latestApprovals()
	uses := map[string]int{}
	for _, row := range rows {
		uses[row.Report.Title]++
	}
	list := make([]Report, len(rows))
	for i, row := range rows {
		list[i] = row.Report
		if list[i].Approval = row.approvalState(approved); uses[row.Report.Title] > 1 {
			list[i].Title = cmp.Or(row.TitleWithHour, row.Report.Title)
		}
	}
	sortByUrgency(list)
	return list, err
}

// ListFor is like List at a server, but has only one commune's reports, each as it stands for that commune.
func (d *Desk) ListFor(commune string) ([]Report, error) {
	all, err := d.allCached()
	if err != nil {
		return nil, err
	}
	var list []Report
	for _, r := range all {
		if p := r.parts[downlink.ScopeOf(commune)]; p != nil {
			own := *r
			own.parts = map[crdt.Scope]*part{p.scope: p}
			list = append(list, d.summary(&own))
		}
	}
	sortByUrgency(list)
	return list, nil
}

func sortByUrgency(list []Report) {
	rank := func(r Report) int {
		return slices.Index([]bool{r.DueMS > 0 && r.Disaster, r.DueMS > 0, true}, true)
	}
	slices.SortFunc(list, func(a, b Report) int {
		return cmp.Or(rank(a)-rank(b), cmp.Compare(a.DueMS, b.DueMS),
			cmp.Compare(max(b.SentMS, b.AskedMS), max(a.SentMS, a.AskedMS)), cmp.Compare(a.ID, b.ID))
	})
}

// listRow is what the list keeps of a report.
type listRow struct {
	Report        Report
	TitleWithHour string // of a disaster on the built-in form
	IDs           []string
	Basis         string
	// SteadyMS is the time from which the row no longer depends on the clock.
	SteadyMS int64
	Owed     []Owed
}

// Owed is an answer that a commune has yet to send.
type Owed struct {
	Report, Title string
	Commune       string // its code
	DueMS         int64
	RemindedMS    int64 // 0 if no reminder is unanswered
	// Collection and Request name the commune's copy of the request. Request is zero if it has reported unasked.
	Collection string
	Request    crdt.RecordID
}

// Owed returns the answers that the communes have yet to send, whether they are overdue or not.
func (d *Desk) Owed() (all []Owed, err error) {
	rows, err := d.listRows()
	for _, row := range rows {
		all = append(all, row.Owed...)
	}
	return all, err
}

// steadyAfter is more than it takes for a disaster's answer to be neither today's nor dated in the future.
const steadyAfter = 48 * time.Hour

func (d *Desk) rowsOf(reports []*report) (rows []listRow) {
	for _, r := range reports {
		row := listRow{Report: d.summary(r), IDs: r.ids(), Basis: r.basis()}
		if r.isEvent() {
			row.TitleWithHour = r.titleWith(form.MomentLayout)
		}
		for _, p := range r.parts {
			if due := r.due(p); due > 0 && !p.unconfirmed {
				owed := Owed{Report: r.id, Title: r.title, Commune: downlink.CommuneOf(p.scope), DueMS: due}
				owed.Collection, owed.Request = requests.Name(), p.requestID
				if p.remindedMS > p.answeredMS {
					owed.RemindedMS = p.remindedMS
				}
				row.Owed = append(row.Owed, owed)
			}
			if r.disaster && r.due(p) > 0 {
				row.SteadyMS = max(row.SteadyMS, p.dueMS+steadyAfter.Milliseconds())
				for _, a := range p.answers {
					row.SteadyMS = max(row.SteadyMS, a.atMS+steadyAfter.Milliseconds())
				}
			}
		}
		slices.SortFunc(row.Owed, func(a, b Owed) int { return cmp.Compare(a.Commune, b.Commune) })
		rows = append(rows, row)
	}
	return rows
}

// listRows reads only the reports that have changed, and the running disasters.
func (d *Desk) listRows() (all []listRow, err error) {
	if d.cache() == nil {
		reports, err := d.all()
		return d.rowsOf(reports), err
	}
	c, err := d.catalogue()
	if err != nil {
		return nil, err
	}
	unconfirmed, err := d.unconfirmed()
	if err != nil {
		return nil, err
	}
	nowMS := d.Now().UnixMilli()
	unsteady := func(row listRow) bool { return row.SteadyMS > nowMS }
	for _, g := range c.groups() {
		cache, isRead := d.cache(), false
		if slices.ContainsFunc(g, func(id string) bool { return len(unconfirmed[id]) > 0 }) {
			cache = nil
		}
		read := func() ([]listRow, []derived.Source, error) {
			reports, err := d.readGroup(g)
			rows := d.rowsOf(reports)
			if isRead = true; slices.ContainsFunc(rows, unsteady) {
				return rows, nil, err
			}
			return rows, g.sources(), err
		}
		rows, err := derived.Get(cache, g.key("list of reports"), read)
		if !isRead && slices.ContainsFunc(rows, unsteady) { // The clock was set back.
			rows, _, err = read()
		}
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

// approvalState returns the value of Report.Approval.
func (row listRow) approvalState(latest map[string]engine.Placed) (state string) {
	for _, id := range row.IDs {
		if record, ok := latest[id]; ok && approvals.Basis.Get(record.Values) == row.Basis {
			return "approved"
		} else if ok {
			state = "outdated"
		}
	}
	return state
}
