package reports

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// ReportCoverage says how many communes a province's or the national total includes.
type ReportCoverage struct {
	Answered int64 `json:"answered" doc:"Communes whose answers are included."`
	Asked    int64 `json:"asked" doc:"Communes that were asked by the provinces which are included."`
}

// ReportWithheld names the parts of a form that don't reach the centre for one reason.
type ReportWithheld struct {
	Why   ReportText `json:"why"`
	Names []string   `json:"names" nullable:"false" doc:"Of tables or cells, in the template's words."`
	Refs  []string   `json:"refs" nullable:"false"`
}

var whyWithheld = map[string]ReportText{
	"list":     {VI: "Danh sách, bảng theo thôn", EN: "Lists and tables by hamlet"},
	"communes": {VI: "Dòng của từng xã", EN: "Rows of single communes"},
	"outside":  {VI: "Ô nằm ngoài bảng", EN: "Cells outside tables"},
	"rate":     {VI: "Số không cộng, như tỷ lệ, số bình quân", EN: "Numbers that aren't added, such as rates"},
	"moment":   {VI: "Ngày, giờ", EN: "Dates and times"},
	"text":     {VI: "Ô ghi chữ", EN: "Texts"},
}

// withheldParts names a whole table or column where it can, and otherwise single cells.
func withheldParts(f *form.Form) (all []ReportWithheld) {
	summed := map[string]bool{} // by the key of a column
	for _, in := range f.Inputs(nil) {
		if in.Withheld() == "" {
			summed[in.Key(form.Column)] = true
		}
	}
	for _, in := range f.Inputs(nil) {
		if in.Withheld() == "" || in.Hidden {
			continue
		}
		why, name := whyWithheld[in.Withheld()], cmp.Or(in.Name(), in.Cell())
		if in.Table.Grows() || in.Commune != "" {
			name = cmp.Or(in.Table.Caption, strings.Join(in.Heads, ", "), name)
		} else if !summed[in.Key(form.Column)] {
			name = cmp.Or(strings.Join(in.Heads, ", "), name)
		}
		all = withPart(all, why, name, in.Ref)
	}
	return all
}

// withPart adds a cell to the group of its reason.
func withPart(all []ReportWithheld, why ReportText, name string, cell form.Ref) []ReportWithheld {
	i := slices.IndexFunc(all, func(w ReportWithheld) bool { return w.Why == why })
	if i < 0 {
		i, all = len(all), append(all, ReportWithheld{Why: why})
	}
	all[i].Refs = append(all[i].Refs, cell.String())
	if !slices.Contains(all[i].Names, name) {
		all[i].Names = append(all[i].Names, name)
	}
	return all
}

func hasSums(f *form.Form) bool {
	return slices.ContainsFunc(f.Inputs(nil), func(in *form.Input) bool { return in.Withheld() == "" })
}

var errNoSums = invalid(
	"Biểu này không có số nào gửi được lên trung ương. Hãy thêm một bảng có sẵn tên các dòng, với các ô ghi số.",
	"nothing in this form can come back to the centre; add a table with named rows and cells for numbers")

// provinceTotal is all that an answer tells the centre.
type provinceTotal struct {
	sums     string // encoded form.Values, with 0 for a sum of empty cells, as members of 1.3.0 compute and compare them
	empty    string // like sums, with only those zeros
	coverage ReportCoverage
	ends     [2]string // like sums, for those that aren't settled
	merged   int64     // how many communes may have counted something twice
	unknown  string    // an encoded unknownPart, or "" if the form can have none
}

func (c totalFields) read(values map[string]any) provinceTotal {
	return provinceTotal{
		sums: joined(c.Cells.Get(values)), coverage: ReportCoverage{c.Answered.Get(values), c.Asked.Get(values)},
		ends: [2]string{joined(c.Low.Get(values)), joined(c.High.Get(values))}, merged: c.Merged.Get(values),
		unknown: joined(c.Unknown.Get(values)), empty: joined(c.Empty.Get(values)),
	}
}

// receivedTotal is a provinceTotal as the centre reads it.
type receivedTotal struct {
	sums             form.Values
	ends             ends
	coverage         ReportCoverage
	merged, outdated bool
	unknown          string
}

func (d *Desk) sentTotal(ctx context.Context, a answer) (receivedTotal, error) {
	record, err := d.Engine.Get(ctx, answersCollection, a.id)
	if err != nil {
		return receivedTotal{}, err
	}
	total := answers.read(record.Values)
	sums, errSums := form.Decode(total.sums)
	low, errLow := form.Decode(total.ends[0])
	high, errHigh := form.Decode(total.ends[1])
	empty, errEmpty := form.Decode(total.empty)
	maps.DeleteFunc(sums, func(ref form.Ref, sum string) bool { return sum == empty[ref] })
	return receivedTotal{
		sums, ends{low, high}, total.coverage, total.merged > 0, answers.Outdated.Get(record.Values), total.unknown,
	}, cmp.Or(errSums, errLow, errHigh, errEmpty)
}

// mayRepeat lowers a total's low ends to nothing, since another total of its province may have the same communes.
func (t *receivedTotal) mayRepeat() {
	for ref := range t.sums {
		t.ends[0][ref] = "0"
	}
}

// nationalPage adds up each province's latest total. A total was approved as a whole, so it is never merged with an
// earlier one. One that can't be read counts as missing.
func (d *Desk) nationalPage(ctx context.Context, r *report) (*ReportPage, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, err
	}
	lacking := newUnknownPart()
	var parts []form.Part
	var open []ends // of each part
	var missing []string
	var provinces []ReportCommune
	var all ReportCoverage
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		province := d.progress(r, p)
		for _, a := range p.totals() {
			total, err := d.sentTotal(ctx, a)
			if node.CodeOf(err) == node.Invalid {
				continue
			} else if err != nil {
				return nil, err
			}
			if province.Coverage == nil {
				province.SentMS, province.Coverage = a.atMS, &total.coverage
				all = ReportCoverage{all.Answered + total.coverage.Answered, all.Asked + total.coverage.Asked}
			} else {
				total.mayRepeat()
			}
			province.Merged, province.Outdated = province.Merged || total.merged, province.Outdated || total.outdated
			own := reader.ofTotal(total)
			lacking.add(own)
			parts = append(parts,
				form.Part{Commune: province.Name, At: d.at(a.atMS), Values: total.sums, Undivided: reader.place(own)})
			open = append(open, total.ends)
		}
		if province.Coverage == nil {
			missing = append(missing, province.Name)
		}
		provinces = append(provinces, province)
	}
	name := fmt.Sprintf("Toàn quốc (%d/%d tỉnh, thành phố; %d xã, phường)",
		len(provinces)-len(missing), len(provinces), all.Answered)
	book, err := f.SwitchedOff(r.off).NationalTotal(name, d.now(), parts, missing)
	if err != nil {
		return nil, err
	}
	page := newPage(d.summary(r), book, nil)
	page.Communes, page.Sums = provinces, r.sums(f)
	page.setCoverage(f, all, provinces)
	page.setDifferences(nil)
	page.setUnknownOfTotal(reader, lacking)
	return page, page.setRanges(func(end int) (*form.Book, error) {
		atEnd := slices.Clone(parts)
		for i := range atEnd {
			atEnd[i].Values = open[i].at(end, parts[i].Values)
		}
		return f.SwitchedOff(r.off).NationalTotal(name, d.now(), atEnd, missing)
	}, open...)
}

// provincePage shows one of a province's totals, counted from 1, or its latest if sending is 0.
func (d *Desk) provincePage(ctx context.Context, r *report, code string, sending int) (*ReportPage, error) {
	p := r.parts[downlink.ScopeOf(code)]
	if p == nil || sending < 0 || max(sending, 1) > len(p.answers) {
		return nil, errNoReport
	}
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	a, province := p.answers[cmp.Or(sending, len(p.answers))-1], d.progress(r, p)
	total, err := d.sentTotal(ctx, a)
	if err != nil {
		return nil, err
	}
	book, err := f.SwitchedOff(r.off).FillSums(province.Name, d.at(a.atMS), total.sums)
	if err != nil {
		return nil, err
	}
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, err
	}
	lacking := reader.ofTotal(total)
	book.AddUndivided(reader.place(lacking))
	page := newPage(d.summary(r), book, nil)
	page.setUnknownOfTotal(reader, lacking)
	province.Coverage, province.Outdated, page.Merged = &total.coverage, total.outdated, total.merged
	if err := d.setSumRanges(page, f.SwitchedOff(r.off), total.sums, total.ends); err != nil {
		return nil, err
	}
	page.setCoverage(f, total.coverage, []ReportCommune{province})
	page.Sendings, err = d.sendings(ctx, p)
	return page, err
}

// setCoverage says what a total includes and what it lacks, on the page and on a sheet of its workbook.
func (p *ReportPage) setCoverage(f *form.Form, all ReportCoverage, provinces []ReportCommune) {
	p.Coverage, p.Withheld = &all, withheldParts(f)
	row := func(name string, c *ReportCoverage) []string {
		if c == nil {
			return []string{name, "chưa gửi"}
		}
		return []string{name, strconv.FormatInt(c.Answered, 10), strconv.FormatInt(c.Asked, 10)}
	}
	rows := [][]string{{"Tỉnh, thành phố", "Số xã có số liệu", "Số xã được giao"}}
	for _, province := range provinces {
		cells := row(province.Name, province.Coverage)
		if province.Outdated {
			cells = append(cells, "Số đã cũ: có thay đổi sau khi tỉnh duyệt")
		}
		rows = append(rows, cells)
	}
	rows = append(rows, row("Tổng cộng", &all), []string{"Nơi chưa gửi không được tính vào ô nào."}, nil)
	// In its own cell ≥ is only a number format, which some viewers and a copied value lose.
	for _, cell := range p.book.LowerBounds() {
		rows = append(rows, append([]string{"Chưa đủ số liệu"}, cell...))
	}
	for _, w := range p.Withheld {
		for _, name := range w.Names {
			rows = append(rows, []string{"Không gửi lên trung ương", w.Why.VI, name})
		}
	}
	p.book.AddSheet("Phạm vi", rows)
}
