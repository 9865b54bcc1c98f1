package proposal

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

// listWith returns a list of people that has one more column, whose cells are separated by "|".
func listWith(heading, cells string) []byte {
	list := "STT;Họ và tên;" + heading + "\n"
	for i, cell := range strings.Split(cells, "|") {
		list += fmt.Sprintf("%d;Lò Văn Thử;%s\n", i+1, cell)
	}
	return []byte(list)
}

func TestAColumnIsJudgedByItsCellsWhateverItsHeading(t *testing.T) {
	t.Parallel()
	const births = "02/03/1951|14/07/1963|30/11/1988"
	for _, c := range []struct{ heading, cells, want string }{
		{"Tên NNT", "VŨ ĐỨC THỬ|ĐẶNG MINH MẪU|CÔNG TY THỬ", "name!"},
		{"Cột 3", "lò văn thử|lò thị mẫu|vi văn dụ", "name!"},
		{"Người nộp", "Vu Duc Thu|Dang Minh Mau|Bui Ngoc Du", "name!"},
		{"Thu", "Lò Văn Thử|Lò Văn Thử|Vi Thị Mẫu|Vi Thị Mẫu", "name!"},
		{"Đứng tên", "Blúp Thử|Blúp Thử|Arất Mẫu|Arất Mẫu", "text!"},
		{"Người nộp", "BLÚP THỬ|BLÚP THỬ|ARẤT MẪU|ARẤT MẪU", "text!"},
		{"Nhóm trưởng", "Blúp Thử|Blúp Thử|Arất Mẫu|Arất Mẫu", "text!"},
		{"Ai thu", "anh Inh|anh Inh|chị Mẫu|chị Mẫu", "text!"},
		{"Cấp cho", "Blúp Thử|Arất Mẫu|Blúp Dụ", "text!"},
		{"Tình trạng", "Đã giao cho Lò Văn Inh|Đã giao cho Lò Văn Inh|Chưa giao|Chưa giao", "text!"},
		{"Ngày tháng năm SN", births, "date!"},
		{"Tên", "Thử|Mẫu|Dụ", "text!"},
		{"Ở tại", "Số 5, ngõ 2|cạnh chợ|Km 4", "text!"},
		{"Liên hệ", "912000001|912000002|912000003", "text!"},
		{"MST", "8000000001|8000000002|8000000003-001", "text!"},
		{"Giấy tờ", "125000001|125000002|125000003", "text!"},
		{"NS", births, "date!"},
		{"Ngày, tháng, năm", births, "date!"},
		{"Ngày mất", births, "date!"},
		{"Nữ", "1951|1963|1988", "integer! năm dương lịch"},
		{"Sinh", "1951|14/07/1963|1988", "text!"},
		{"Tên công trình", "Cầu treo|Lò Văn Thử|Kênh số 2", "text!"},

		{"Tên công trình", "Cầu treo|Nhà văn hóa|Kênh số 2", "text"},
		{"Số thửa", "12|13|14", "text"},
		{"Ngày nộp", "02/03/2026|14/07/2026|30/11/2026", "date"},
		{"Năm", "2026|2026|2026", "integer năm dương lịch"},
		{"Năm xây dựng", "1998|2004|2011", "integer năm dương lịch"},
		{"Thuế phải nộp", "123456789|234567891|345678912", "money"},
		{"Số hộ vay trên 50 triệu đồng", "14|60|40", "integer hộ"},
		{"Số hộ đã nộp", "14|60|40", "integer hộ"},
		{"Vốn, tỷ đồng", "5|1,5|2", "money"},
		{"Vốn, đồng", "5000|15000|2000", "money"},
		{"Tổng", "125000000|250000000|375000000", "integer"},
		{"Địa bàn", "Thôn Thượng|Bản Nà Một|Thôn 3", "hamlet"},
		{"Loại hộ", "Hộ Nghèo|Cận Nghèo|Hộ Nghèo|Cận Nghèo", "choice/Hộ Nghèo/Cận Nghèo"},
	} {
		file := sheet.Bytes(listWith(c.heading, c.cells))
		columns, _ := columnsOf(testkit.Must(imports.Job{File: file}.ReadList(t.Context(), maxRows)))
		var p Proposal
		p.addAll(columns)
		testkit.Equal(t, c.cells, describe(p.Definition.Fields), "Họ và tên=name*!, "+c.heading+"="+c.want)
	}
}

func TestAColumnOfStatesBecomesAStatus(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ heading, cells, want string }{
		{"Tình trạng", "Đã nộp|Chưa nộp|Đã nộp một phần", "Chưa nộp, Đã nộp một phần, Đã nộp closes"},
		{"Đến nay", "Hoàn thành|Đang làm|Chưa làm", "Chưa làm, Đang làm, Hoàn thành closes"},
		{"Trạng thái", "Đã nộp||Chưa nộp", "Chưa rõ, Chưa nộp, Đã nộp closes"},
		{"Trạng thái", "Đã nộp|Đã nộp", "Chưa rõ, Đã nộp closes"},
		{"Trạng thái", "Đã nhận|Đã quá hạn|Hoàn thành 50%|Đã xong", "Hoàn thành 50%, Đã nhận, Đã quá hạn, Đã xong closes"},
		{"Trạng thái", "Tốt|Hỏng|Tốt", "Tốt, Hỏng"},
	} {
		content := listWith(c.heading, c.cells)
		d := proposalOf(t, content).Definition
		var states []string
		for _, state := range d.Fields[1].Choices {
			states = append(states, state.Label+map[bool]string{true: " closes"}[state.Closes])
		}
		testkit.Equal(t, c.cells, []any{d.Fields[1].Type, d.Fields[1].Personal}, "[status false]")
		testkit.Equal(t, c.cells, strings.Join(states, ", "), c.want)
		testkit.Equal(t, "refusals", try(t, d, content).Refusals, "[]")
	}
}

func TestAnOddCellIsTakenAsATextOrNamed(t *testing.T) {
	t.Parallel()
	header, usual, odd, want := "Họ và tên", "Lò Văn Thử", "Lò Thị Mẫu", "Họ và tên=name*!"
	for _, c := range []struct{ heading, usual, odd, want string }{
		{"Số con", "3", "12 (45)", "integer"},
		{"Ngày nộp", "02/03/2026", "tháng sau", "date"},
		{"Ngày nhận", "02/03/2026", "Lò Văn Thử nhận thay", "date"},
		{"Ngày sinh", "02/03/1951", "không nhớ", "date!"},
		{"Điện thoại", "0912000001", "0912000001 (con trai), 0912000002 (con dâu)", "text!"},
		{"Diện tích (m2)", "120", "1.200", "decimal m2"},
		{"Có điện", "x", "sắp có", "text"},
		{"Địa chỉ", "Số 5, ngõ 2", strings.Repeat("đi thẳng, ", 60), "multiline!"},
	} {
		header, usual, odd = header+";"+c.heading, usual+";"+c.usual, odd+";"+c.odd
		want += ", " + strings.TrimSuffix(c.heading, " (m2)") + "=" + c.want
	}
	content := []byte(header + "\n")
	for _, letter := range "ABCDEGHKLMN" {
		content = fmt.Appendf(content, "%s\n", strings.Replace(usual, "Thử", string(letter), 1))
	}
	content = append(content, odd...)
	d := proposalOf(t, content).Definition
	testkit.Equal(t, "the fields", describe(d.Fields), want)
	trial := try(t, d, content)
	var named []string
	for _, refusal := range trial.Refusals {
		named = append(named, fmt.Sprint(d.Fields[refusal.Field-1].Label, refusal.Named))
	}
	testkit.Equal(t, "rows taken, and those named", []any{trial.Rows, named},
		"[11 [Số con[13] Ngày nộp[13] Ngày nhận[13] Ngày sinh[13] Diện tích[13]]]")
}

func TestUntidyWorkbooksGivePrivateRegistersThatTakeEveryRow(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		"names-not-personal":        "Người hưởng=name*!, Số tiền=money",
		"map-sheet-as-whole-number": "Họ và tên=name*!, Số tờ=text",
	} {
		content := testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))
		p := proposalOf(t, content)
		testkit.Equal(t, name, describe(p.Definition.Fields), want)
		testkit.Equal(t, "the rows taken", try(t, p.Definition, content).Rows, p.Rows)
	}
}
