package imports_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

func TestUntidyLists(t *testing.T) {
	var chosen listrows.Choices
	listcases.Run(t, listcases.Importer{
		Choose:   func(c listrows.Choices) { chosen = c },
		Headings: "Người yêu cầu|Giấy tờ|Ngày chứng thực|Số bản", Number: 4,
		Between: func(int) string { return "Học bạ|15/12/2026" },
		Read: func(t *testing.T, file []byte) (names []string, said string, err error) {
			job := jobFor(t, string(file), imports.Choices{Sheets: chosen})
			job.Collection = collection(t, "copies")
			sink := &listed{collection: job.Collection}
			report, err := job.Run(t.Context(), sink)
			if err != nil {
				return nil, "", err
			}
			for _, row := range sink.rows {
				names = append(names, fmt.Sprint(row.Values["NguoiYeuCau"]))
			}
			return names, fmt.Sprint(report.Notes), nil
		},
	})
}

func TestARowBelowAVoidTitleIsImportedWithAWarning(t *testing.T) {
	const file = "DANH SÁCH ĐÃ HỦY\nSTT;Người yêu cầu;Giấy tờ;Số bản\n1;Lò Thị An;Học bạ;2\n"
	if got := list(t, "copies", file).shown("NguoiYeuCau"); got != "Lò Thị An; 3 called-absent" {
		t.Errorf("got %s", got)
	}
}

func TestAnImportKeepsToOneSheetAndTakesHiddenRows(t *testing.T) {
	const header = "STT|Người yêu cầu|Giấy tờ|Số bản"
	file := string(listcases.Workbook(t, header, "1|Lò Thị An|Học bạ|2", "?2|Lò Văn Bé|Học bạ|1",
		"#Khai tử", header, "1|Lò Văn Ca|Học bạ|1"))
	if got := list(t, "copies", file).shown("NguoiYeuCau"); got != "Lò Thị An; Lò Văn Bé; 3 hidden-row" {
		t.Errorf("got %s", got)
	}
	job := jobFor(t, file, imports.Choices{Sheet: "Khai tử"})
	job.Collection = collection(t, "copies")
	report, err := job.Run(t.Context(), &listed{collection: job.Collection})
	if err != nil || report.Rows != 1 || report.Doubtful != 0 ||
		!strings.Contains(fmt.Sprint(report.Notes), "“Sheet1” isn't read, because you have chosen another") {
		t.Errorf("got %+v, %v", report, err)
	}
}

func TestRowsCountAlikeInEveryFileThatIsNamedXLS(t *testing.T) {
	for name, want := range map[string]string{
		"xml-struck": "Lò Thị An|2; 3 struck-row", "html-struck-by-class": "Lò Thị An|2; 3 struck-row",
		"xml-two-sheets": "Lò Thị An|2", "xml-empty-style": "Lò Thị An|2", "biff-uncalculated": "2 failed-cell",
	} {
		file := string(testkit.Must(os.ReadFile("testdata/" + name + ".xls")))
		testkit.Equal(t, name, list(t, "copies", file).shown("NguoiYeuCau SoBan"), want)
	}
}
