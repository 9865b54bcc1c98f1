// Package sampletest writes a generated commune's lists as the workbooks that offices keep.
// Tests import them, and compare the result with what the commune knows to be true.
package sampletest

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// Layout is one of the ways in which offices list their households.
type Layout int

// The layouts.
const (
	// Numbered gives only a head's row a number. Hamlets are heading rows with totals, and births stand in one column
	// for men and one for women.
	Numbered Layout = iota
	// ByRelation has a column each for the household's code, the relation, the sex and the hamlet. Its identity
	// numbers are numbers, and so have lost their leading zero.
	ByRelation
	// SheetPerHamlet has the heads' names in a column of their own, and the day, month and year of birth in three.
	SheetPerHamlet
)

// workbook writes rows into one sheet after another, and gathers the errors.
type workbook struct {
	file  *excelize.File
	sheet string
	row   int
	err   error
}

func (w *workbook) check(err error) { w.err = errors.Join(w.err, err) }

// begin starts a sheet with the letterhead and the title. The headings go into row 5.
func (w *workbook) begin(sheet, title string) {
	if w.file == nil {
		w.file = excelize.NewFile()
		w.check(w.file.SetSheetName("Sheet1", sheet))
	}
	_, err := w.file.NewSheet(sheet)
	w.check(err)
	w.sheet, w.row = sheet, 0
	w.add("ỦY BAN NHÂN DÂN XÃ", nil, nil, "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM")
	w.add("(dữ liệu mẫu)", nil, nil, "Độc lập - Tự do - Hạnh phúc")
	w.add(title)
	w.add()
}

func (w *workbook) add(cells ...any) {
	w.row++
	w.check(w.file.SetSheetRow(w.sheet, "A"+strconv.Itoa(w.row), &cells))
}

func (w *workbook) merge(ranges string) {
	for cells := range strings.FieldsSeq(ranges) {
		from, to, _ := strings.Cut(cells, ":")
		w.check(w.file.MergeCell(w.sheet, from, to))
	}
}

func (w *workbook) sign(total int) {
	w.add(nil, "Tổng cộng", total)
	w.add()
	w.add(nil, "Người lập biểu", nil, nil, "TM. ỦY BAN NHÂN DÂN")
	w.add(nil, "(Ký, ghi rõ họ tên)", nil, nil, "Chủ tịch")
	w.add(nil, "Hà Thị Mẫu", nil, nil, "Nông Văn Mẫu")
}

func (w *workbook) finish(to io.Writer) error {
	return errors.Join(w.err, w.file.Write(to), w.file.Close())
}

func birthCell(p *sample.Person) any {
	if p.Born.IsZero() {
		return p.Year
	}
	return p.Born.Format("02/01/2006")
}

func sexCell(p *sample.Person) string {
	if p.Female {
		return "Nữ"
	}
	return "Nam"
}

// WriteHouseholds writes the list of households as a workbook. It has those who have died or left too, as a list does
// that nobody has corrected yet.
func WriteHouseholds(to io.Writer, c *sample.Commune, layout Layout) error {
	w := &workbook{}
	switch layout {
	case Numbered:
		writeNumbered(w, c)
	case ByRelation:
		writeByRelation(w, c)
	default:
		writeSheetPerHamlet(w, c)
	}
	return w.finish(to)
}

const householdsTitle = "DANH SÁCH HỘ GIA ĐÌNH VÀ NHÂN KHẨU"

func writeNumbered(w *workbook, c *sample.Commune) {
	w.begin("Danh sách", householdsTitle)
	w.add("STT hộ", "Họ và tên", "Ngày, tháng, năm sinh", nil, "Quan hệ với chủ hộ", "Số CCCD", "Ghi chú")
	w.add(nil, nil, "Nam", "Nữ")
	w.merge("A5:A6 B5:B6 C5:D5 E5:E6 F5:F6 G5:G6")
	w.add("A", "B", 1, 2, 3, 4, 5)
	hamlet, hamlets, number := "", 0, 0
	for _, h := range c.Households {
		if h.Hamlet != hamlet {
			hamlet, hamlets, number = h.Hamlet, hamlets+1, 0
			units := []string{"", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"}
			w.add(strings.Repeat("X", hamlets/10)+units[hamlets%10], hamlet)
		}
		number++
		for i, p := range h.Members {
			cells := []any{nil, p.Name, birthCell(p), nil, p.Relation, p.Number}
			if p.Female {
				cells[2], cells[3] = nil, cells[2]
			}
			if i == 0 {
				cells[0] = number
			}
			w.add(cells...)
		}
	}
	w.sign(len(c.People))
}

func writeByRelation(w *workbook, c *sample.Commune) {
	w.begin("Nhân khẩu", householdsTitle)
	w.add("STT", "Mã hộ", "Họ và tên", "Quan hệ với chủ hộ", "Ngày sinh", "Giới tính", "Số định danh cá nhân", "Thôn")
	serial := 0
	for _, h := range c.Households {
		for _, p := range h.Members {
			var number any
			if digits, err := strconv.ParseInt(p.Number, 10, 64); err == nil {
				number = digits
			}
			serial++
			w.add(serial, h.Code, p.Name, p.Relation, birthCell(p), sexCell(p), number, h.Hamlet)
		}
	}
	w.sign(serial)
}

func writeSheetPerHamlet(w *workbook, c *sample.Commune) {
	number := 0
	for i, h := range c.Households {
		if i == 0 || h.Hamlet != c.Households[i-1].Hamlet {
			w.begin(strings.TrimPrefix(h.Hamlet, "Thôn "), householdsTitle)
			w.add("TT", "Họ và tên", nil, "Quan hệ", "Thông tin cá nhân")
			w.add(nil, "Chủ hộ", "Thành viên", nil, "Ngày sinh", nil, nil, "Giới tính", "Số căn cước")
			w.add(nil, nil, nil, nil, "Ngày", "Tháng", "Năm")
			w.merge("A5:A7 B5:C5 B6:B7 C6:C7 D5:D7 E5:I5 E6:G6 H6:H7 I6:I7")
			number = 0
		}
		number++
		for j, p := range h.Members {
			cells := []any{nil, nil, p.Name, p.Relation, nil, nil, p.Year, sexCell(p), p.Number}
			if j == 0 {
				cells[0], cells[1], cells[2] = number, p.Name, nil
			}
			if !p.Born.IsZero() {
				cells[4], cells[5] = p.Born.Day(), int(p.Born.Month())
			}
			w.add(cells...)
		}
		if i+1 == len(c.Households) || h.Hamlet != c.Households[i+1].Hamlet {
			w.sign(number)
		}
	}
}

// WritePoverty writes the poor and near-poor households of one of the commune's Rounds, by their heads.
func WritePoverty(to io.Writer, c *sample.Commune, round int) error {
	w := &workbook{}
	w.begin("Hộ nghèo", fmt.Sprint("DANH SÁCH HỘ NGHÈO, HỘ CẬN NGHÈO NĂM ", c.Rounds[round]))
	w.add("STT", "Họ và tên chủ hộ", "Năm sinh", "Giới tính", "Số CCCD", "Thôn", "Kết quả rà soát")
	w.add(nil, nil, nil, nil, nil, nil, "Hộ nghèo", "Hộ cận nghèo")
	w.merge("A5:A6 B5:B6 C5:C6 D5:D6 E5:E6 F5:F6 G5:H5")
	marks := map[households.Class][]any{households.Poor: {"x"}, households.NearPoor: {nil, "x"}}
	serial := 0
	for _, h := range c.Households {
		ticks := marks[h.Classes[round]]
		if p := h.Members[0]; ticks != nil {
			serial++
			w.add(append([]any{serial, p.Name, birthCell(p), sexCell(p), p.Number, h.Hamlet}, ticks...)...)
		}
	}
	w.sign(serial)
	return w.finish(to)
}

// WritePayments writes this month's payment list.
func WritePayments(to io.Writer, c *sample.Commune) error {
	kinds := map[households.PaymentKind]string{
		households.SocialPension: "Trợ cấp hưu trí xã hội", households.Pension: "Lương hưu",
		households.SocialAllowance: "Người khuyết tật nặng",
	}
	w := &workbook{}
	w.begin("Chi trả", "DANH SÁCH CHI TRẢ LƯƠNG HƯU, TRỢ CẤP THÁNG "+c.Today.Format("1/2006"))
	w.add("STT", "Họ và tên", "Ngày sinh", "Giới tính", "Số CCCD", "Địa chỉ", "Loại trợ cấp",
		"Hưởng từ tháng", "Ký nhận")
	serial := 0
	for _, payment := range c.Payments {
		if p := payment.Person; payment.Until.IsZero() {
			serial++
			w.add(serial, p.Name, birthCell(p), sexCell(p), p.Number, p.Household.Hamlet+", xã Mẫu",
				kinds[payment.Kind], payment.From.Format("01/2006"))
		}
	}
	w.sign(serial)
	return w.finish(to)
}
