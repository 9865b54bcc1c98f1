package directives

import (
	"context"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// mostSteps bounds the work of a line: a long directive gets points that lie several weeks apart.
const mostSteps = 16

// Line is a figure's course at the directed units, from before a directive until the last day that is compared.
type Line struct {
	Points []Point `json:"points" nullable:"false" doc:"Oldest first, and a whole number of weeks apart."`
}

// Point is a figure's value over four weeks. It has the length of a comparison, so the same target holds for both.
type Point struct {
	Day   string   `json:"day" doc:"The last of the 28 days."`
	Value *float64 `json:"value" doc:"null unless it is known."`
}

// lineDays returns evenly spaced days that begin at least a window before the day of issue and end with last.
func lineDays(issued, last tally.Day) []tally.Day {
	span := max(last-issued, 0) + window
	step := 7 * ((span + 7*mostSteps - 1) / (7 * mostSteps))
	var days []tally.Day
	for day := last - step*((span+step-1)/step); day <= last; day += step {
		days = append(days, day)
	}
	return days
}

// addLines gives each of d's effects its line.
func (b *Book) addLines(ctx context.Context, d *Directive) error {
	today := b.Clock.Today()
	q := b.Within(figures.Query{By: d.By, Keys: d.keys}, d.communes())
	for i := range d.Effects {
		effect := &d.Effects[i]
		effect.Line = &Line{}
		for _, day := range lineDays(d.issued, min(d.after(today).To, today)) {
			values, err := b.Values(ctx, q, tally.Range{From: day - window + 1, To: day}, effect.Figure.ID)
			if err != nil {
				return err
			}
			effect.Line.Points = append(effect.Line.Points, Point{day.String(), overview.AmountOf(values[0]).Value})
		}
	}
	return nil
}
