package form

import (
	"archive/zip"
	"bytes"
	"testing"

	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestAFormWithoutStylesHasATotal(t *testing.T) {
	content := drawn("!Việc|Số|Ghi chú\n|Lúa||")
	var plain bytes.Buffer
	w := zip.NewWriter(&plain)
	for _, part := range must(zip.NewReader(bytes.NewReader(content), int64(len(content)))).File {
		if part.Name != "xl/styles.xml" {
			check(w.Copy(part))
		}
	}
	check(w.Close())
	written := must(open(must(total(must(Read(plain.Bytes(), nil)), "B2=5", "B2=7").Bytes())))
	if got := must(written.GetCellValue(stock.Sheet, "B2")); got != "12" {
		t.Errorf("the total is %q, want 12", got)
	}
}
