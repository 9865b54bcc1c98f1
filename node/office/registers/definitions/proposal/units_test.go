package proposal

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// judged returns the type and unit of a list's last column, with a question mark if a person is asked about it.
func judged(t *testing.T, content []byte) string {
	t.Helper()
	columns, _ := columnsOf(testkit.Must(imports.Job{File: sheet.Bytes(content)}.ReadList(t.Context(), maxRows)))
	var p Proposal
	p.addAll(columns)
	last := len(columns) - 1
	text := strings.TrimSpace(string(p.Definition.Fields[last].Type) + " " + p.Definition.Fields[last].Unit)
	if p.Sources[last].Question != nil {
		text += "?"
	}
	return text
}

func TestAUnitAboveTheTableIsProposedOnlyForAmounts(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ unit, heading, cells, want string }{
		{"ha", "Diện tích", "1|2|3", "decimal ha"},
		{"ha", "Diện tích", "||", "decimal ha"},
		{"ha", "Diện tích", "0,5|500 m2|3", "decimal ha?"},
		{"m²", "Đất ở", "1.500|300|2.400", "integer m2?"},
		{"sào", "Lúa", "1|2|3", "decimal sào?"},
		{"ha", "Cây lâu năm", "1,5|2|3", "decimal ha?"},
		{"ha, tấn", "Sản lượng", "1|2|3", "decimal tấn"},
		{"tạ/ha", "Vụ xuân", "51,5|60|48", "decimal tạ/ha?"},
		{"con", "Trâu", "1|2|3", "integer con?"},
		{"triệu đồng", "Kế hoạch", "120|80,5|3", "money?"},
		{"đồng", "Kế hoạch", "120.000|85.500|0", "money?"},
		{"ha", "Tổng diện tích đất", "1|2|3", "decimal ha"},
		{"ha", "Lúa: diện tích", "1|2|3", "decimal ha"},
		{"ha", "Diện tích: lúa", "1|2|3", "decimal ha?"},

		{"ha", "Diện tích (m2)", "100|200|300", "decimal m2"},
		{"ha", "Diện tích （m2）", "100|200|300", "decimal m2"},
		{"ha", "Ngày kiểm tra", "46340|46341|46352", "date?"},
		{"ha", "Sản lượng", "1|2|3", "decimal"},
		{"triệu đồng", "Diện tích", "1|2|3", "decimal"},
		{"ha", "Số tiền", "500.000|200.000|300.000", "money"},
		{"ha", "Số khẩu", "4|2|3", "integer"},
		{"triệu đồng", "Nhân khẩu", "4|2|3", "integer"},
		{"ha", "Số trâu", "4|2|3", "integer?"},
		{"triệu đồng", "Hộ nghèo", "4|2|3", "integer?"},
		{"đồng", "Trâu", "4|2|3", "integer"},
		{"đồng", "Số lượng", "1.500|3.000|2.000", "integer?"},
		{"đồng", "Dân số", "1.500|3.000|2.000", "integer?"},
		{"ha", "Cơ cấu diện tích", "50,5|29,5|20", "decimal?"},
		{"ha", "Diện tích: số thửa", "4|2|3", "integer?"},
		{"triệu đồng", "Thời hạn vay", "36|24|60", "integer"},
		{"ha", "Tuổi", "40|52|33", "integer"},
		{"ha", "Năm trồng", "2019|2020|2021", "integer " + schema.UnitYear},
		{"ha", "Năm trồng", "98|2020|15", "integer"},
		{"triệu đồng", "Tỷ lệ", "40|52,5|33", "decimal"},
		{"ha", "Đạt", "40%|52%|33%", "decimal %"},
	} {
		list := append([]byte("Đơn vị tính: "+c.unit+";;\n"), householdsWith(c.heading, strings.Split(c.cells, "|")...)...)
		if got := judged(t, list); got != c.want {
			t.Errorf("%s with %s under %s: got %q, want %q", c.heading, c.cells, c.unit, got, c.want)
		}
	}
	for list, want := range map[string]string{
		"ĐVT: ha;;;\nTên;Kế hoạch;Thực hiện;So sánh\nLúa;200;50;25\nNgô;40;30;75\n": "decimal %",
		"ĐVT: ha;;\nSTT;Họ và tên;Gạo\n;;(kg)\n1;Lò Văn An;15\n2;Lò Văn Ba;30\n":    "decimal kg?",
		"ĐVT: ha;;\nTên;Diện tích;\n;Tổng;Số thửa\nLúa;1,5;3\nNgô;2;4\n":            "integer?",
		"ĐVT: ha;;\nTên;Đơn vị tính;Kế hoạch\nLúa;ha;15\nTrâu;con;30\n":             "integer",
	} {
		if got := judged(t, []byte(list)); got != want {
			t.Errorf("%q: got %q, want %q", list, got, want)
		}
	}
}

func TestAQuestionAboutAUnitSaysWhatIsProposedAndEitherAnswerWorks(t *testing.T) {
	t.Parallel()
	for heading, says := range map[string]string{
		"Số dư":    "Proposed without a unit. If it is in “triệu đồng”, as the table says, choose the type “Money”.",
		"Kế hoạch": "Proposed in “triệu đồng”, as the table says. If it isn't, change its type or unit.",
	} {
		list := List{Content: append([]byte("Đơn vị tính: triệu đồng;;\n"), householdsWith(heading, "120", "80")...)}
		cfg := province(t, smallPacks)
		p := testkit.Must(cfg.Propose(t.Context(), list))
		if got := p.Sources[1].Question; got == nil || got.EN != says {
			t.Errorf("%s: the question is %v", heading, got)
		}
		sums := map[definitions.Type]string{definitions.Integer: "200", definitions.Money: "200000000"}
		for answer, want := range sums {
			p.Definition.Fields[1].Type = answer
			p.Definition.Counts = []definitions.Count{{ID: 1, Label: "Tổng", Kind: definitions.CountSum, Field: 2}}
			d, _, pack, err := cfg.Check(p.Definition)
			testkit.Check(t, err)
			if got := results(testkit.Must(Try(t.Context(), d, pack, cfg.jobOf(list))))[0]; got != want {
				t.Errorf("%s as %s: the sum is %s, want %s", heading, answer, got, want)
			}
		}
	}
}

func TestListsInHectaresAndInSquareMetresAddUp(t *testing.T) {
	t.Parallel()
	job, _, rows := importAsProposed(t, "hectares-above-the-table")
	second := &memory{}
	job.File = imports.File("testdata/hectares-above-the-table-second.xlsx")
	testkit.Must(job.Run(t.Context(), second))
	area, sum := testkit.Must(imports.Field(job.Collection, "Diện tích")), 0.0
	for _, values := range append(rows, second.rows...) {
		sum += values[area.Name].(schema.Fixed).Float()
	}
	if sum != 5 || area.Unit != "ha" {
		t.Errorf("they have %v %s, want 5 ha", sum, area.Unit)
	}
}

func TestNoSingleCellDecidesAColumnsUnit(t *testing.T) {
	t.Parallel()
	for cells, want := range map[string]string{
		"12|15|3 kg|9": "integer?", "12|15|30%|9": "integer?", "12|15|5 triệu|9": "integer?",
		"2 ha|500 m2|3 ha|1 ha": "decimal ha?", "2 kg|3 kg|0|5 kg": "decimal kg", "500.000đ|2 triệu|0": "money",
	} {
		if got := judged(t, householdsWith("Kết quả", strings.Split(cells, "|")...)); got != want {
			t.Errorf("%s: got %q, want %q", cells, got, want)
		}
	}
}

func TestAPercentageAmongAmountsIsRefusedAndLeavesTheirUnit(t *testing.T) {
	t.Parallel()
	for unit, want := range map[string]string{"triệu đồng": "600000000", "ha": "600"} {
		f := excelize.NewFile()
		for i, row := range [][]any{
			{"Đơn vị tính: " + unit}, {"STT", "Nội dung", "Thực hiện"},
			{1, "Lúa", 100}, {2, "Ngô", 150}, {3, "Sắn", 350}, {4, "Mức tăng", 0.25},
		} {
			testkit.Check(t, f.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
		}
		percent, err := f.NewStyle(&excelize.Style{NumFmt: 9})
		testkit.Check(t, errors.Join(err, f.SetCellStyle("Sheet1", "C6", "C6", percent)))
		trial, sum := proposeAndTry(t, province(t, smallPacks), testkit.Must(f.WriteToBuffer()).Bytes())
		if sum != want || len(trial.Refusals) != 1 || trial.Refusals[0].First != 6 {
			t.Errorf("%s: the sum is %s, and the refusals are %v", unit, sum, trial.Refusals)
		}
	}
}

func TestNineDigitsAloneAreAQuestion(t *testing.T) {
	t.Parallel()
	p := proposalOf(t, workbook("savings-of-nine-digits"))
	if s := p.Sources[1]; s.Question == nil || !s.Countable || !p.Definition.Fields[1].Personal {
		t.Errorf("the field is %+v, and its source %+v", p.Definition.Fields[1], s)
	}
	for heading, cell := range map[string]string{"Mã số thuế": "8123456789", "Số": "012345678"} {
		if got := judged(t, householdsWith(heading, cell, cell)); got != "text" {
			t.Errorf("%s: got %q, want a text without a question", heading, got)
		}
	}
}

func TestALoneCellAboveAListWithoutHeadingsIsAskedAboutAndCanBeTaken(t *testing.T) {
	t.Parallel()
	cfg := province(t, smallPacks)
	list := List{Content: workbook("links-without-headings"), Sheets: listrows.Choices{}}
	p := testkit.Must(cfg.Propose(t.Context(), list))
	if asked := fmt.Sprint(p.Layout.Questions); p.Rows != 6 || !strings.Contains(asked, "row 1 is left out") {
		t.Errorf("%d rows are taken, and the questions are %s", p.Rows, asked)
	}
	list.Sheets = listrows.Choices{{Name: p.Sheet, TakeRows: []int{1}}}
	if got := testkit.Must(cfg.Propose(t.Context(), list)).Rows; got != 7 {
		t.Errorf("%d rows are taken after she has ticked it, want 7", got)
	}
}

func labelsOf(d definitions.Definition) (labels []string) {
	for _, f := range d.Fields {
		labels = append(labels, f.Label)
	}
	return labels
}

func TestASubtitleIsNoPartOfTheFieldsNames(t *testing.T) {
	t.Parallel()
	const table = "\nSTT;Họ và tên;Số khẩu;Số tiền;;\n1;Ma Văn Một;3;500000;;\n2;Ma Văn Hai;3;500000;;\n"
	for name, content := range map[string][]byte{
		"merged":               workbook("subtitle-beside-a-stray-cell"),
		"next to the table":    []byte("Đợt một;;;;đã soát;" + table),
		"over the last column": []byte("Đợt một;;;đã soát;;" + table),
		"over a middle column": []byte("Thôn: Nà Một;;đã soát;;;" + table),
		"begun further right":  []byte(";;Đợt một;;;đã soát" + table),
		"beside a link":        []byte(";Đợt một;;;https://example.org/a?ma=1;" + table),
	} {
		got := labelsOf(proposalOf(t, content).Definition)
		if !slices.Equal(got, []string{"Họ và tên", "Số khẩu", "Số tiền"}) {
			t.Errorf("%s: the fields are %q", name, got)
		}
	}
}

func TestAWebAddressIsNeitherGarbledNorAHeadingOfOthers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		content []byte
		rows    int
	}{
		"without headings":   {workbook("links-without-headings"), 6},
		"among the headings": {householdsWith("https://example.org/mau.html?ma=1", "", ""), 2},
	} {
		cfg, list := province(t, smallPacks), List{Content: c.content, Sheets: listrows.Choices{}}
		d, _, pack, err := cfg.Check(testkit.Must(cfg.Propose(t.Context(), list)).Definition)
		testkit.Check(t, err)
		if got := testkit.Must(Try(t.Context(), d, pack, cfg.jobOf(list))).Rows; got != c.rows {
			t.Errorf("%s: %d rows are taken, want %d", name, got, c.rows)
		}
	}
}

func TestAListInWordBecomesARegisterAndIsImported(t *testing.T) {
	t.Parallel()
	table := func(rows ...string) (xml string) {
		for _, row := range rows {
			xml += "<w:tr>"
			for cell := range strings.SplitSeq(row, "|") {
				xml += "<w:tc>" + docxtest.Paragraph(cell) + "</w:tc>"
			}
			xml += "</w:tr>"
		}
		return "<w:tbl>" + xml + "</w:tbl>"
	}
	const heads = "STT|Họ và tên|Số tiền"
	line := docxtest.Paragraph
	pages := table("UBND XÃ CÔ BA|CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM", "Số: 12/DS|Cô Ba, ngày 3 tháng 1 năm 2027") +
		line("DANH SÁCH NHẬN HỖ TRỢ") + line("Đơn vị tính: nghìn đồng") + table(heads, "1|Ma Văn Một|500") + line("") +
		table(heads, "2|Ma Văn Hai|700") + line("") + table("3|Ma Văn Ba|400", "|Cộng|1600") + line("") +
		table("NGƯỜI GHI|ĐẠI DIỆN THÔN|LÃNH ĐẠO", "Lò Thị Ký|Hà Văn Tên|Vi Văn Dấu")
	for want, content := range map[string][]byte{
		"1500000": testkit.Must(os.ReadFile("testdata/list-in-word.docx")),
		"1600000": docxtest.Zip(t, docxtest.Parts(pages)),
	} {
		trial, sum := proposeAndTry(t, province(t, smallPacks), content)
		if trial.Rows != 3 || sum != want || len(trial.Refusals)+len(trial.Layout.Questions) > 0 {
			t.Errorf("got %d rows with %s, %v and %v; want 3 with %s", trial.Rows, sum, trial.Refusals,
				trial.Layout.Questions, want)
		}
	}
}
