package reports

import (
	"cmp"
	"slices"
	"strings"
)

// ReportDifference is a cell to which officers gave different values without knowing of each other.
type ReportDifference struct {
	Commune string        `json:"commune"`
	Ref     string        `json:"ref" doc:"In the commune's own report."`
	Name    string        `json:"name"`
	Shown   string        `json:"shown" doc:"The value that counts until the commune sends again; in a draft, its own."`
	Values  []ReportValue `json:"values" nullable:"false"`
}

// ReportValue is one side of a ReportDifference.
type ReportValue struct {
	Value string `json:"value"`
	By    string `json:"by" doc:"Empty for this machine's draft."`
}

func (c *mergedCell) difference(commune, shown string) ReportDifference {
	name := strings.TrimPrefix(c.rowName+", "+cmp.Or(c.input.Name(), c.ref.Cell()), ", ")
	d := ReportDifference{Commune: commune, Ref: c.ref.String(), Name: name, Shown: shown}
	for _, w := range c.current(c.writes) {
		if v := (ReportValue{w.text, w.by}); !slices.Contains(d.Values, v) {
			d.Values = append(d.Values, v)
		}
	}
	return d
}

// disputed reports whether the cell has a range or several values. Differing times of sending are no dispute.
func (c *mergedCell) disputed() bool {
	live := c.live()
	if c.span().IsRange() {
		return true
	}
	if slices.ContainsFunc(live, write.isCount) { // The numbers agree, so only words can differ from them.
		return slices.ContainsFunc(live, func(w write) bool { return !w.isNumber })
	}
	return slices.ContainsFunc(live, func(w write) bool { return w.text != live[0].text }) && !asOf(c.input)
}

func (m *merged) differences(commune string) (all []ReportDifference) {
	for _, c := range filter(m.cells, (*mergedCell).disputed) {
		all = append(all, c.difference(commune, m.values[c.ref]))
	}
	return all
}

// differences returns what is in dispute beside the draft. That includes the values that arrived from another machine
// after the officer had typed her own.
func (w *filling) differences() (all []ReportDifference) {
	for _, c := range w.sent.cells {
		typed, isTyped := w.typed[c.ref]
		sent := c.value(c.live(), w.sent.values[c.ref])
		overtaken := isTyped && sent == w.sent.values[c.ref] && sent != typed && sent != w.typedOver[c.ref] ||
			isTyped && w.marks[c.ref].span != nil
		if overtaken || c.disputed() {
			d := c.difference(w.office, w.values[c.ref])
			if overtaken {
				d.Values = append(d.Values, ReportValue{Value: typed})
			}
			all = append(all, d)
		}
	}
	return all
}

// setDifferences lists differences on the page, and on a sheet of its workbook. That sheet also names the communes
// whose answers were combined.
func (p *ReportPage) setDifferences(all []ReportDifference) {
	p.Differences = all
	rows := [][]string{{"Xã, phường", "Chỉ tiêu", "Tạm tính", "Các số liệu đã ghi"}}
	for _, d := range all {
		row := []string{d.Commune, d.Name, d.Shown}
		for _, v := range d.Values {
			row = append(row, cmp.Or(v.Value, "(để trống)"))
		}
		rows = append(rows, row)
	}
	for _, c := range p.Communes {
		if c.Merged {
			rows = append(rows, []string{c.Name, "Số liệu gộp từ các máy chưa đồng bộ, nên có thể tính trùng"})
		}
	}
	if len(rows) > 1 {
		p.book.AddSheet("Chưa thống nhất", rows)
	}
}
