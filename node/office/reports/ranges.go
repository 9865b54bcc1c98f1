package reports

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// A total's range is that total computed twice more, from the low and from the high ends of its parts.

// ReportRange is a cell whose number isn't settled. Its text has the one number that counts meanwhile.
type ReportRange struct {
	Ref  string `json:"ref"`
	Low  string `json:"low"`
	High string `json:"high"`
	List bool   `json:"list,omitempty" doc:"At an office: rows of the household list are in dispute."`

	MayBeDead bool `json:"may_be_dead,omitempty" doc:"At an office: missing people may be among that list's dead."`
}

// ranges has a commune's cells that aren't settled.
type ranges map[form.Ref]damages.Span

// ends has the values that differ from a report's own at the low and at the high end.
type ends [2]form.Values

func (r ranges) ends() ends {
	e := ends{{}, {}}
	for ref, s := range r {
		e[0][ref], e[1][ref] = form.FormatNumber(s.Low), form.FormatNumber(s.High)
	}
	return e
}

func (e ends) isEmpty() bool { return len(e[0])+len(e[1]) == 0 }

// at returns the values at the low (0) or the high (1) end.
func (e ends) at(end int, values form.Values) form.Values {
	all := form.Values{}
	maps.Copy(all, values)
	maps.Copy(all, e[end])
	return all
}

// partsAt returns the communes' parts at one end. Both maps are by the offices' codes.
func partsAt(end int, parts map[string]form.Part, open map[string]ends) map[string]form.Part {
	all := map[string]form.Part{}
	for code, p := range parts {
		p.Values = open[code].at(end, p.Values)
		all[code] = p
	}
	return all
}

// setRanges marks the page's and the workbook's cells that differ between the two ends, if any part has a range.
func (p *ReportPage) setRanges(draw func(end int) (*form.Book, error), parts ...ends) error {
	if !slices.ContainsFunc(parts, func(e ends) bool { return !e.isEmpty() }) {
		return nil
	}
	low, err := draw(0)
	if err != nil {
		return err
	}
	high, err := draw(1)
	if err != nil {
		return err
	}
	for _, r := range p.book.MarkRanges(low, high) {
		p.Ranges = append(p.Ranges, ReportRange{Ref: r.Ref.String(), Low: r.Low, High: r.High})
	}
	return nil
}

// setOwnRanges is setRanges for one commune's report.
func (d *Desk) setOwnRanges(page *ReportPage, f *form.Form, values form.Values, open ranges) error {
	e := open.ends()
	return page.setRanges(func(end int) (*form.Book, error) { return f.Fill("", d.now(), e.at(end, values)) }, e)
}

// setSumRanges is setRanges for what one province sends to the centre.
func (d *Desk) setSumRanges(page *ReportPage, f *form.Form, sums form.Values, e ends) error {
	return page.setRanges(func(end int) (*form.Book, error) { return f.FillSums("", d.now(), e.at(end, sums)) }, e)
}

// openSums returns the ends of a disaster's sums for the centre, and how many communes' answers were combined. Long
// numbers are screened at both ends, as they are in the sums.
func (d *Desk) openSums(
	ctx context.Context, r *report, f *form.Form, confirmed []string, sums form.Values,
) (e ends, merged int64, err error) {
	if !r.disaster {
		return e, 0, nil
	}
	for end := range e {
		parts, _, err := d.screenedAnswers(ctx, r, f, confirmed, func(s summand) form.Values {
			if s.merged && end == 0 {
				merged++
			}
			return s.ends.at(end, s.values)
		})
		if err != nil {
			return e, 0, err
		}
		e[end], _ = f.WithZeros(f.Sums(d.bySuccessor(f, parts)))
		maps.DeleteFunc(e[end], func(ref form.Ref, sum string) bool { return sum == sums[ref] })
	}
	return e, merged, nil
}
