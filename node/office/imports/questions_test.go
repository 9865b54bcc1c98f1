package imports_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

// wantQuestion imports copies as the page does. An empty want means that nothing may be asked.
func (o office) wantQuestion(t *testing.T, want, file string, chosen listrows.SheetChoice) {
	t.Helper()
	job, _ := o.job("copies", file, imports.Choices{Sheets: listrows.Choices{chosen}})
	sink := imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: "copies"}
	asked := testkit.Must(job.Run(t.Context(), sink)).Layout.Questions
	if !strings.Contains(fmt.Sprint(asked), want) || want == "" && len(asked) > 0 {
		t.Errorf("got %v, want %q", asked, want)
	}
}

func TestASumDropsNoRowWithAMappingsKey(t *testing.T) {
	const day = ",20/11/2012 07:50,Y\n"
	report, _, err := run(t, smallMapping, header+"H1,a,20"+day+"H2,b,20"+day+"H3,c,40,,Y\nH4,d,15"+day)
	testkit.Check(t, err)
	testkit.Equal(t, "records and notes", []any{report.Created, len(report.Notes)}, "[4 1]")
}

func TestANumberedSubtotalIsLeftOutIfNobodyCanBeAsked(t *testing.T) {
	const file = "STT;" + copiesHead + "Phí\n1;Lê Thử;Học bạ;1;5000\n2;Vũ Thử;Học bạ;1;6000\n3;Cộng Cô Ba;;2;11000\n"
	testkit.Equal(t, "rows", newOffice(t).take("copies", file, imports.Choices{}), "2 0 0 0")
}

func TestAGroupThatWasStoredEarlierIsPointedOut(t *testing.T) {
	const file = "STT;" + copiesHead + "Phí\n;Zơ;Học bạ;2;3000\n1;Lê Thử;Học bạ;1;1000\n2;Vũ Thử;Học bạ;1;2000\n" +
		";Hà Thử;Học bạ;1;7000\n1;Hà Thử;Học bạ;1;7000\n"
	o := newOffice(t)
	o.wantQuestion(t, "", file, listrows.SheetChoice{})
	o.take("copies", copiesHead+"Phí\nZơ;Học bạ;2;3000\n", imports.Choices{}) // as release f83b1fc did
	o.wantQuestion(t, "row 2 is a group or a total, but an earlier import", file, listrows.SheetChoice{})
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[1000 2000 3000 7000]")
}

func TestARowThatMayBeTakenForItsEqualIsQuestioned(t *testing.T) {
	const head, a, b = "Người yêu cầu|Giấy tờ|Số bản|Phí", "Lê Thử|Học bạ|1|5000", "Vũ Thử|Học bạ|1|5000"
	o, file := newOffice(t), string(listcases.Workbook(t, head, a, "#Hai", head, a))
	o.wantQuestion(t, "", file, listrows.SheetChoice{})
	o.wantQuestion(t, "from another sheet", file, listrows.SheetChoice{Name: "Hai", Take: new(true)})

	file = string(listcases.Workbook(t, head, b, b, "#Hai", "Lời dẫn"))
	o.wantQuestion(t, "", file, listrows.SheetChoice{Name: "Sheet1", LeaveRows: []int{3}})
	o.wantQuestion(t, "tick both", file, listrows.SheetChoice{Name: "Sheet1", LeaveRows: []int{2}})
	o.wantQuestion(t, "", file, listrows.SheetChoice{})
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[5000 5000 5000]")
}

func TestANumberWithTwoReadingsIsQuestioned(t *testing.T) {
	const file = copiesHead + "Phí (triệu đồng)\nLê Thử;Học bạ;1;2.500\n"
	newOffice(t).wantQuestion(t, "“2.500” in row 2 is read as 2500000000", file, listrows.SheetChoice{})
}

func TestASummedColumnThatIsLeftOutIsQuestionedAndCanBeAddedLater(t *testing.T) {
	const file = copiesHead + "Zơ\nLê Thử;Học bạ;1;5000\nTổng cộng;;1;5000\n"
	o := newOffice(t)
	o.wantQuestion(t, "the file adds up column Zơ (D)", file, listrows.SheetChoice{})
	o.take("copies", file, imports.Choices{Columns: map[string]string{"D": "Phi"}})
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[5000]")
}

func TestAHeaderThatIsNowReadWholeDoublesNoRow(t *testing.T) {
	o, none := newOffice(t), imports.Choices{}
	// Release f83b1fc took the upper row for a letterhead, and so left the fee out.
	o.take("copies", copiesHead+"Đơn vị tính;Zơ\nLê Thử;Học bạ;1;Bộ;5000\n", none)
	file := strings.NewReplacer("[", `<td rowspan="2">`, "(", "<td>", ")", "</td>").Replace("<html><table>" +
		`<tr>[Người yêu cầu)[Giấy tờ)[Số bản)[Đơn vị tính)<td colspan="2">Số)</tr><tr>(tiền)(trang)</tr>` +
		"<tr>(Lê Thử)(Học bạ)(1)(Bộ)(5000)</tr></table></html>")
	testkit.Equal(t, "rows", o.take("copies", file, none), "0 1 0 0")
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[5000]")
}
