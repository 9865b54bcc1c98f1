package proposal

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/testkit"
)

func workbook(name string) []byte { return testkit.Must(os.ReadFile("testdata/" + name + ".xlsx")) }

func sumsOf(d definitions.Definition) (labels []string) {
	for _, count := range d.Counts {
		if count.Kind == definitions.CountSum {
			labels = append(labels, count.Label)
		}
	}
	return labels
}

// householdsWith writes a list of households whose last column has these cells.
func householdsWith(heading string, cells ...string) []byte {
	text := "STT;Họ và tên;" + heading + "\n"
	for i, cell := range cells {
		text += string(rune('1'+i)) + ";Lò Văn " + strings.Repeat("A", i+1) + "n;" + cell + "\n"
	}
	return []byte(text)
}

func TestAWordAmongNumbersIsNamedAndTheColumnKeepsItsType(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		content []byte
		want    definitions.Type
		rows    string
	}{
		"one of twenty amounts": {workbook("one-word-among-amounts"), definitions.Money, "[14]"},
		"two of five amounts": {
			householdsWith("Số tiền (đồng)", "1.500.000", "chờ duyệt", "700.000", "2-3 triệu", "900.000"),
			definitions.Money, "[3 5]",
		},
		"an area": {householdsWith("Diện tích (ha)", "1,5", "2", "chưa đo"), definitions.Decimal, "[4]"},
		"a count": {householdsWith("Số khẩu", "4", "không rõ", "3", "6"), definitions.Integer, "[3]"},
		"a day": {
			householdsWith("Ngày kiểm tra", "14/12/2026", "15/12/2026", "chưa", "16/12/2026"), definitions.Date, "[4]",
		},
	} {
		d := proposalOf(t, c.content).Definition
		refusals := try(t, d, c.content).Refusals
		if len(refusals) != 1 {
			t.Errorf("%s: the fields are %s, and the refusals %v", name, describe(d.Fields), refusals)
			continue
		}
		testkit.Equal(t, name+": the type", d.Fields[refusals[0].Field-1].Type, c.want)
		testkit.Equal(t, name+": the rows that are named", refusals[0].Named, c.rows)
	}
}

func TestAColumnOfMostlyWordsStaysAText(t *testing.T) {
	t.Parallel()
	content := householdsWith("Mức hỗ trợ", "một con bò", "500.000", "gạo", "tôn lợp")
	d := proposalOf(t, content).Definition
	testkit.Equal(t, "the type", d.Fields[1].Type, definitions.Text)
	testkit.Equal(t, "the refusals", try(t, d, content).Refusals, "[]")
}

func TestAHeadingOneRowAboveTheOthersHeadsItsColumn(t *testing.T) {
	t.Parallel()
	content := workbook("last-heading-one-row-higher")
	d := proposalOf(t, content).Definition
	last := d.Fields[len(d.Fields)-1]
	testkit.Equal(t, "the name and the last field", []any{d.Label, last.Label, last.Type}, "[Nhận hỗ trợ Số tiền money]")
	d.Counts = []definitions.Count{{ID: 1, Label: "Tổng", Kind: definitions.CountSum, Field: last.ID}}
	testkit.Equal(t, "the sum", results(try(t, d, content)), "[12850000]")
}

func TestCellsWithoutAHeadingAreNamed(t *testing.T) {
	t.Parallel()
	for _, above := range []any{nil, "Đơn vị tính: đồng"} {
		book := excelize.NewFile()
		for i, row := range [][]any{
			{nil, nil, nil, nil, nil, above},
			{"STT", "Họ và tên", nil, "Năm sinh"},
			{1, "Lò Văn Thử", "x", 1950, nil, 500},
			{2, "Lò Văn Mẫu", nil, 1953, nil, 700},
			{3, "Lò Văn Ví", nil, 1956},
		} {
			testkit.Check(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
		}
		p := proposalOf(t, testkit.Must(book.WriteToBuffer()).Bytes())
		testkit.Equal(t, "the columns, with their numbers of cells", p.Unheaded, "[{C 1} {F 2}]")
	}
}

func TestASumIsProposedOnlyWhereTheFileHasATotal(t *testing.T) {
	t.Parallel()
	mixed := proposalOf(t, workbook("buffaloes-and-hectares"))
	testkit.Equal(t, "the sums of rows with their own units", sumsOf(mixed.Definition), "[]")

	p := proposalOf(t, []byte(`STT;Họ và tên;Số trâu;Số tuổi;Số ngày công;Số tiền (đồng)
1;Lò Văn Thử;2;40;3;500.000
2;Lò Văn Mẫu;3;50;4;700.000
3;Lò Văn Ví;4;60;5;100.000
;Tổng cộng;9;50;;1.300.000
`))
	testkit.Equal(t, "the sums", sumsOf(p.Definition), "[Tổng số trâu Tổng số tiền]")
	testkit.Equal(t, "the sum that she may tick", p.Sources[3].Sum, "Tổng số ngày công")
}
