package scores

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func TestUntidyCatalogues(t *testing.T) {
	listcases.Run(t, listcases.Importer{
		Headings: "Nhiệm vụ|Mã CV|Hệ số quy đổi", Between: func(n int) string { return fmt.Sprint("GT.", n) },
		Number:         5,
		RefusesBadRows: true,
		Read: func(_ *testing.T, file []byte) (names []string, _ string, err error) {
			products, summary, err := readProducts(file)
			for _, p := range products {
				names = append(names, p.Name)
			}
			return names, fmt.Sprint(summary.All()), err
		},
	})
}

func TestGroupsAndOtherFactorsAreNotTakenForProducts(t *testing.T) {
	for _, name := range []string{"catalogue-group-with-code", "catalogue-two-factors"} {
		var factors []float64
		for _, p := range previewOf(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))).Products {
			factors = append(factors, p.Factor)
		}
		testkit.Equal(t, name, factors, "[1 2.5 0.2]")
	}
}

func previewOf(workbook []byte) ScoreWorkbookPreview {
	in := &struct{ Body ScoreWorkbook }{ScoreWorkbook{workbook}}
	return testkit.Must(previewWorkbook(context.Background(), route.Caller{}, in))
}

func TestAPreviewNamesTheRowsOfGroups(t *testing.T) {
	preview := previewOf(testbook.OfRows(`TT|Mã nhóm|Tên nhóm|Mã CV|Tên công việc|Hệ số phức tạp|HS sản phẩm quy đổi
1|N1|Hộ tịch|HT|Khai sinh, khai tử
2|N1|Hộ tịch|HT.1|Đăng ký khai tử|3|2
II|||||
3|N2|Nội vụ|NV.1|Giải quyết nghỉ hưu|4|5`))
	testkit.Equal(t, "products", preview.Products, "[{HT.1 Đăng ký khai tử 2} {NV.1 Giải quyết nghỉ hưu 5}]")
	testkit.Equal(t, "the note", preview.Notes[0].EN,
		"left out as a title, heading, total, note or signature: row 2, 4")
}

func TestAPreviewNamesASheetOfProductsThatIsNotRead(t *testing.T) {
	for name, second := range map[string][]string{
		"another heading for the factor": {"Mã CV|Nhiệm vụ|Điểm", "B|Tiếp dân|2"},
		"other headings throughout":      {"Ký hiệu|Nội dung|Điểm quy đổi", "B|Tiếp dân|2"},
		"another heading for the name":   {"Mã số|Nội dung công việc|Hệ số", "B|Tiếp dân|2"},
		"no headings":                    {"B|Tiếp dân|2", "C|Trực|3"},
	} {
		rows := append([]string{"Mã CV|Nhiệm vụ|Hệ số quy đổi", "A|Họp|1", "#Văn phòng"}, second...)
		preview := previewOf(listcases.Workbook(t, rows...))
		said := fmt.Sprint(preview.Notes)
		if len(preview.Products) != 1 || !strings.Contains(said, "“Văn phòng” isn't read") {
			t.Errorf("%s: it takes %v, and says %s", name, preview.Products, said)
		}
	}
}

func TestACatalogueWithoutAClearFactorIsRefused(t *testing.T) {
	_, _, err := readProducts(testbook.OfRows("Mã CV|Nhiệm vụ|Hệ số phức tạp|Hệ số thời gian\nA|Họp|3|1"))
	if err == nil || !strings.Contains(err.Error(), "column C or D") {
		t.Errorf("got %v", err)
	}
}
