package scores

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ScoreForm is a sheet as a Word file.
type ScoreForm struct {
	Name    string `json:"name" doc:"A name for the file. It has no personal data."`
	Content []byte `json:"content"`
}

// Form returns a month as the decree's form 01, or a year as its form 02. An officer always gets her own.
func (o *Office) Form(ctx context.Context, caller route.Caller, path *SheetPath) (form ScoreForm, err error) {
	r, officer, err := o.open(ctx, caller, path)
	if err == nil && officer.ID != caller.Officer.ID {
		err = caller.Need(ctx, schema.Export)
	}
	if err != nil {
		return form, err
	}
	row := r.row(officer)
	if row.Locked {
		return form, engine.ErrLocked
	} else if row.Score == nil {
		return form, invalid("Người này không được chấm điểm trong kỳ.", "this officer isn't scored in this period")
	}
	letterhead, err := o.Letterhead()
	if err != nil {
		return form, err
	}
	values, id := r.formValues(row, letterhead), stock.ScoreMonth
	short, err := o.shortSources(r)
	if err != nil {
		return form, err
	}
	for _, source := range short {
		values.Texts["GhiChu"] = strings.TrimSpace(values.Texts["GhiChu"] + " " + source.Says.VI)
	}
	form.Name = "mau-01-" + path.Period + ".docx"
	if r.period.isYear() {
		id, form.Name = stock.ScoreYear, "mau-02-"+path.Period+".docx"
	}
	form.Content, err = values.Fill(id)
	return form, err
}

// groups are the headings of form 01, by the numeral with which their criteria's codes begin.
var groups = map[string]string{
	"I": "Phẩm chất chính trị, phẩm chất đạo đức, văn hóa thực thi công vụ và ý thức kỷ luật, kỷ cương trong thực " +
		"thi công vụ",
	"II": "Năng lực chuyên môn, nghiệp vụ theo yêu cầu của vị trí việc làm; khả năng đáp ứng yêu cầu thực thi nhiệm " +
		"vụ được giao; tinh thần trách nhiệm trong thực thi công vụ; thái độ phục vụ người dân, doanh nghiệp và khả " +
		"năng phối hợp với đồng nghiệp",
	"III": "Năng lực đổi mới, sáng tạo, dám nghĩ, dám làm, dám chịu trách nhiệm vì lợi ích chung trong thực thi công vụ",
}

const gap = "……………"

// unknownNote says how much of a month's work isn't scored because its day of ending is unknown, or nothing.
func unknownNote(entries []ScoreEntry) string {
	n := 0
	for _, e := range entries {
		n += count(e.NoEnding)
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(" Chưa rõ ngày kết thúc, nên không tính điểm: %d việc.", n)
}

func (r *reading) formValues(row ScoreRow, letterhead map[string]string) stock.Form {
	st, score := r.state(row.Officer), row.Score
	decided := st.confirmation.assessment()
	f := stock.Form{Texts: map[string]string{
		"CapTren": strings.ToUpper(letterhead["above"]), "CoQuan": letterhead["name"],
		"DiaDanh": cmp.Or(letterhead["place"], gap), "HoTen": row.Name, "ChucVu": cmp.Or(row.Post, gap),
		"DonVi": cmp.Or(row.Department, letterhead["name"]), "Tong": points(score.Total),
		"Thang": strconv.Itoa(r.period.month()), "Nam": strconv.Itoa(r.period.year()),
		"DiemChung": points(&score.General), "KetQua": points(score.Result),
		"UuDiem": cmp.Or(st.own.Strengths, gap), "HanChe": cmp.Or(st.own.Weaknesses, gap),
		"YKien": gap, "NguoiXacNhan": gap, "GhiChu": "Chưa được xác nhận: số liệu còn có thể thay đổi.",
	}}
	if st.status() == open && !r.period.isYear() { // Nobody has given the general points yet.
		f.Texts["DiemChung"], f.Texts["Tong"] = gap, gap
	}
	if c := st.confirmation; c != nil {
		f.Texts["GhiChu"], f.Texts["YKien"] = "", cmp.Or(strings.TrimSpace(decided.Comment+"\n"+c.Reason), gap)
		if by, ok := r.officer(c.By); ok && row.ScoredAs != asOutsideHead {
			f.Texts["NguoiXacNhan"] = by.Name
		}
	}
	if !r.period.isYear() {
		f.Texts["GhiChu"] = strings.TrimSpace(f.Texts["GhiChu"] + unknownNote(r.shown(row.Officer).Entries))
		r.addCriteria(&f, r.shown(row.Officer).Maxima, st.own.General)
		return f
	}
	scored := 0
	for i, total := range row.Months {
		scored += count(total != nil)
		if slices.Contains(row.OnPaper, i+1) {
			f.AddRow(strconv.Itoa(i+1), points(total), "Chấm trên giấy")
		} else if total != nil {
			f.AddRow(strconv.Itoa(i+1), points(total), "")
		} else if r.states[sheetID{r.period + period(i+1), row.Officer}].confirmation != nil {
			f.AddRow(strconv.Itoa(i+1), "", "Không có việc được tính")
		} else {
			f.AddRow(strconv.Itoa(i+1), "", "Chưa xác nhận")
		}
	}
	f.Texts["TrungBinh"] = "Tổng điểm trung bình cả năm"
	if scored == 0 {
		f.Texts["Tong"], f.Texts["SoThang"] = gap, "Chưa tháng nào có điểm"
	} else if scored < len(row.Months) {
		f.Texts["TrungBinh"] = fmt.Sprintf("Điểm trung bình của %d tháng có điểm", scored)
		f.Texts["SoThang"] = "Chưa đủ 12 tháng"
	}
	f.Texts["YKien"] = cmp.Or(decided.Comment, gap) // The reason for a grade is no proposed measure.
	f.Texts["TuXepLoai"], f.Texts["XepLoai"] = r.gradeBoxes(st.own.Grade), r.gradeBoxes(decided.Grade)
	return f
}

// addCriteria adds the rows of form 01. own is empty until the officer has scored herself.
func (r *reading) addCriteria(f *stock.Form, maxima, own []float64) {
	items := r.pack.CodeLists["TieuChiChung"].Items
	sum := func(numbers []float64, prefix string) string {
		if len(numbers) != len(items) {
			return ""
		}
		var total float64
		for i, item := range items {
			if strings.HasPrefix(item.Code, prefix) {
				total += numbers[i]
			}
		}
		return points(&total)
	}
	for _, item := range items {
		group, number, _ := strings.Cut(item.Code, ".")
		if number == "1" {
			f.AddRow(group, groups[group], sum(maxima, group+"."), sum(own, group+"."))
		}
		f.AddRow(number, item.Label.VI, sum(maxima, item.Code), sum(own, item.Code))
	}
	f.AddRow("", "Tổng cộng", sum(maxima, ""), sum(own, ""))
}

func (r *reading) gradeBoxes(grade string) string {
	var lines []string
	for _, item := range r.pack.CodeLists["XepLoai"].Items {
		box := "☐ "
		if item.Code == grade {
			box = "☒ "
		}
		lines = append(lines, box+item.Label.VI)
	}
	return strings.Join(lines, "\n")
}

func points(n *float64) string {
	if n == nil {
		return "không áp dụng"
	}
	return strings.Replace(strconv.FormatFloat(formula.Round(*n), 'f', -1, 64), ".", ",", 1)
}
