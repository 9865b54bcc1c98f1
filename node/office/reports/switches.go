package reports

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
)

// A sum is switched off in a field of the requests that only totals read. The communes' form and answers stay as they
// are, so it can be switched on again.

// ReportSum is a column, a row or a single cell whose sum can be switched off.
type ReportSum struct {
	Line string `json:"line" doc:"Its key."`
	Axis string `json:"axis" enum:"column,row,cell"`
	Name string `json:"name"`
	Off  bool   `json:"off"`
}

// switchedOff returns the keys of the lines that any of a report's requests has switched off. The request of a commune
// that was added later has none.
func switchedOff(copies []engine.Placed) (keys []string) {
	for _, record := range copies {
		keys = append(keys, strings.Fields(joined(requests.Off.Get(record.Values)))...)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// sums returns a report's switches. The built-in disaster form has none, so that no click hides casualties.
func (r *report) sums(f *form.Form) (all []ReportSum) {
	if r.template == stock.DisasterName || r.isPeriodic() {
		return nil
	}
	for _, l := range f.Switches() {
		name := l.Name()
		if len(f.Tables) > 1 && l.Table != nil && l.Table.Caption != "" {
			name += " (" + l.Table.Caption + ")"
		}
		all = append(all, ReportSum{l.Key, string(l.Axis), name, slices.Contains(r.off, l.Key)})
	}
	return all
}

// SwitchSum stops adding up one of the lines in [ReportPage.Sums], or adds it up again if off is false.
func (d *Desk) SwitchSum(ctx context.Context, officer, id, line string, off bool) error {
	d.editing.Lock()
	defer d.editing.Unlock()
	r, err := d.find(id)
	if err != nil {
		return err
	}
	f, err := d.form(ctx, r)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(r.sums(f), func(s ReportSum) bool { return s.Line == line }) {
		return invalid("Biểu không có dòng hay cột %.20q được cộng.", "the form adds up no row or column %.20q", line)
	}
	keys := slices.DeleteFunc(r.off, func(key string) bool { return key == line })
	if off {
		keys = append(keys, line)
	}
	slices.Sort(keys)
	return d.tell(ctx, officer, id, requests.Off.Set(chunks(strings.Join(keys, " "))),
		func(*report, *part) bool { return true })
}

// withoutTotal groups the formulas for which a total shows nothing by the reason.
func withoutTotal(book *form.Book) (all []ReportWithheld) {
	for _, found := range book.WithoutTotal() {
		all = withPart(all, ReportText(found.Says), found.Name, found.Ref)
	}
	return all
}
