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
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/reports/form"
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
	sums     string // encoded form.Values
	coverage ReportCoverage
}

func (c totalFields) read(values map[string]any) provinceTotal {
	return provinceTotal{joined(c.Cells.Get(values)), ReportCoverage{c.Answered.Get(values), c.Asked.Get(values)}}
}

func (d *Desk) sentTotal(ctx context.Context, a answer) (form.Values, ReportCoverage, error) {
	record, err := d.Engine.Get(ctx, answersCollection, a.id)
	if err != nil {
		return nil, ReportCoverage{}, err
	}
	total := answers.read(record.Values)
	sums, err := form.Decode(total.sums)
	return sums, total.coverage, err
}

// nationalPage adds up each province's latest total. A total was approved as a whole, so it is never merged with an
// earlier one. One that can't be read counts as missing.
func (d *Desk) nationalPage(ctx context.Context, r *report) (*ReportPage, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	var parts []form.Part
	var missing []string
	var provinces []ReportCommune
	var all ReportCoverage
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		province := d.progress(r, p)
		if len(p.answers) > 0 {
			sums, coverage, err := d.sentTotal(ctx, p.latest())
			if err == nil {
				province.Outdated, err = d.isOutdated(ctx, p.latest())
			}
			if err == nil {
				province.SentMS, province.Coverage = p.latest().atMS, &coverage
				all = ReportCoverage{all.Answered + coverage.Answered, all.Asked + coverage.Asked}
				parts = append(parts, form.Part{Commune: province.Name, At: d.at(province.SentMS), Values: sums})
			} else if node.CodeOf(err) != node.Invalid {
				return nil, err
			}
		}
		if province.Coverage == nil {
			missing = append(missing, province.Name)
		}
		provinces = append(provinces, province)
	}
	name := fmt.Sprintf("Toàn quốc (%d/%d tỉnh, thành phố; %d xã, phường)", len(parts), len(provinces), all.Answered)
	book, err := f.SwitchedOff(r.off).NationalTotal(name, d.now(), parts, missing)
	if err != nil {
		return nil, err
	}
	page := newPage(d.summary(r), book, nil)
	page.Communes, page.Sums = provinces, r.sums(f)
	page.setCoverage(f, all, provinces)
	return page, nil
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
	sums, coverage, err := d.sentTotal(ctx, a)
	if err != nil {
		return nil, err
	}
	book, err := f.SwitchedOff(r.off).FillSums(province.Name, d.at(a.atMS), sums)
	if err != nil {
		return nil, err
	}
	page := newPage(d.summary(r), book, nil)
	province.Coverage = &coverage
	if province.Outdated, err = d.isOutdated(ctx, a); err != nil {
		return nil, err
	}
	page.setCoverage(f, coverage, []ReportCommune{province})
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
