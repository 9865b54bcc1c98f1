package imports_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func TestOfficeFilesOfFindingsQuoteTheFaultyValue(t *testing.T) {
	var file bytes.Buffer
	report := testkit.Must(imports.NewReportFile(&file, sheet.XLSX, false))
	job := jobFor(t, "Mã hồ sơ,Họ và tên,Ngày tiếp nhận\nA1,Lò Văn Thử,31/02/2026\n", imports.Choices{})
	job.Found = report.Add
	_, err := job.Run(t.Context(), newShelf(job.Collection))
	testkit.Check(t, errors.Join(err, report.Close()))
	testbook.Keep(t, "import-findings", file.Bytes())
	rows := testkit.Must(testkit.Must(sheet.Open(sheet.Bytes(file.Bytes()), sheet.Hint{})).Sheets[0].Head())
	if !slices.ContainsFunc(rows, func(row sheet.Row) bool { return row.At(2).Text == "31/02/2026" }) {
		t.Errorf("got %v", rows)
	}
}
