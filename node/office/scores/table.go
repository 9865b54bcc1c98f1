package scores

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// ScoreRow is the summary of a sheet.
type ScoreRow struct {
	Officer    string `json:"officer" doc:"Her sign-in name."`
	Name       string `json:"name"`
	Post       string `json:"post"`
	Department string `json:"department"`
	ScoredAs   string `json:"scored_as" enum:"none,officer,head,head_outside"`
	Status     string `json:"status" enum:"open,submitted,confirmed"`
	Locked     bool   `json:"locked,omitempty" doc:"Its scores are encrypted, and this machine can't read them."`
	Outdated   bool   `json:"outdated,omitempty" doc:"It is confirmed, and the records have changed since."`
	Objected   bool   `json:"objected,omitempty" doc:"She has objected since it was confirmed."`

	// These count the work of a month in the registers, as they are now.
	Received int `json:"received"`
	Finished int `json:"finished"`
	Late     int `json:"late" doc:"Work of the month, finished or not, whose deadline passed while she had it."`
	Open     int `json:"open" doc:"At the month's end."`

	NoReceipt int `json:"no_receipt,omitempty" doc:"Beside received: work whose day of receipt is unknown."`
	NoEnding  int `json:"no_ending,omitempty" doc:"Beside finished: work that has ended on an unknown day."`

	Score    *formula.Score `json:"score,omitempty" doc:"Absent if she isn't scored. A year has only its total."`
	Months   []*float64     `json:"months,omitempty" nullable:"false" doc:"Of a year: the confirmed totals, or null."`
	OnPaper  []int          `json:"on_paper,omitempty" nullable:"false" doc:"The months, from 1, scored on paper."`
	Quarters []*float64     `json:"quarters,omitempty" nullable:"false"`
	Grade    string         `json:"grade,omitempty" enum:"excellent,good,complete,failed"`
}

// ScoreTable is the officers whose sheets somebody may see.
type ScoreTable struct {
	Rows      []ScoreRow `json:"rows" nullable:"false"`
	Catalogue string     `json:"catalogue" doc:"Its basis; empty if the period has none."`

	RecordsBegin string `json:"records_begin,omitempty" doc:"The registers know nothing before this day."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`
}

// shortSources returns the sources whose lists fall short of a month or a year.
func (o *Office) shortSources(r *reading) ([]portallists.ShortSource, error) {
	zone := r.pack.Zone()
	last := r.period.span(zone).To
	reach, err := portallists.ReadReach(o.Unfiltered, r.pack, o.Now())
	return reach.ShortOnceFixed(dayOf(r.span.From, zone), dayOf(last, zone)), err
}

// Table returns a row for each such officer, even if she has done nothing. It needs no catalogue.
func (o *Office) Table(ctx context.Context, caller route.Caller, path *PeriodPath) (ScoreTable, error) {
	r, err := o.read(ctx, path.Period)
	if err != nil {
		return ScoreTable{}, err
	}
	table := ScoreTable{Rows: []ScoreRow{}, Catalogue: r.catalogue.Basis}
	for _, officer := range r.officers {
		hadLeft := officer.Left != "" && officer.Left <= dayOf(r.span.From, r.pack.Zone())
		if r.sees(caller.Officer.ID, officer.ID) && (!hadLeft || len(r.work[officer.ID]) > 0) {
			table.Rows = append(table.Rows, r.row(officer))
			o.logRead(ctx, r, officer.ID)
		}
	}
	if table.ShortSources, err = o.shortSources(r); err != nil {
		return table, err
	}
	day := func(ms int64) tally.Day { return tally.DayOf(time.UnixMilli(ms).In(r.pack.Zone())) }
	days := tally.Range{From: day(r.span.From), To: day(r.span.To)}
	table.RecordsBegin, err = o.Unfiltered.Figures().RecordsBegin(figures.Query{Range: days})
	if errors.Is(err, figures.ErrCounting) { // The scores don't wait for the figures.
		return table, nil
	}
	return table, err
}

func (r *reading) row(officer Officer) ScoreRow {
	st := r.state(officer.ID)
	row := ScoreRow{
		Officer: officer.ID, Name: officer.Name, Post: officer.Post, ScoredAs: r.scoredAs(officer.ID),
		Department: departments.Title.Get(r.departmentOf(officer.ID)), Status: st.status(),
		Locked: r.isLocked(officer.ID),
	}
	for _, e := range r.work[officer.ID] {
		row.Received += count(e.Received)
		row.Finished += count(e.Outcome == formula.Finished)
		row.NoReceipt += count(e.NoReceipt)
		row.NoEnding += count(e.NoEnding)
		row.Late += count(e.Delays > 0)
		row.Open += count(e.Outcome == formula.Overdue || e.Outcome == formula.Running)
	}
	if row.Locked || st.confirmation == nil && !r.isScored(officer.ID) {
		return row
	}
	shown := r.shown(officer.ID)
	row.Score, row.Months, row.Grade = &shown.Score, shown.Months, st.confirmation.assessment().Grade
	row.OnPaper = shown.OnPaper
	for quarter := range slices.Chunk(shown.Months, 3) {
		row.Quarters = append(row.Quarters, formula.Mean(quarter))
	}
	row.Outdated = r.isOutdated(officer.ID)
	row.Objected = st.confirmation != nil && slices.ContainsFunc(st.steps, func(s step) bool {
		return s.Kind == object && s.position > st.confirmation.position
	})
	return row
}

func (r *reading) isScored(officer string) bool {
	return r.scoredAs(officer) != notScored && r.catalogue.From != ""
}

func count(yes bool) int {
	if yes {
		return 1
	}
	return 0
}
