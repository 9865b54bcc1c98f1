package imports_test

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/testkit/listcases"
)

func TestUntidyLists(t *testing.T) {
	listcases.Run(t, listcases.Importer{
		Headings: "Người yêu cầu|Giấy tờ|Ngày chứng thực|Số bản", Number: 4,
		Between: func(int) string { return "Học bạ|15/12/2026" },
		Read: func(t *testing.T, file []byte) (names []string, said string, err error) {
			job := jobFor(t, string(file), imports.Choices{})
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
