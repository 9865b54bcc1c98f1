package lists

import (
	"io"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func sampleFile(t *testing.T, name string) ListUpload {
	return workbook(t, func(w io.Writer) error {
		_, err := w.Write(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx")))
		return err
	})
}

func TestDraggedFormulasAndSerialsAreNoRows(t *testing.T) {
	t.Parallel()
	serials := list("2026-12-01", `
STT|Họ và tên|Năm sinh|Quan hệ với chủ hộ|Thôn
1|Lò Văn Thử|1948|Chủ hộ|Thôn Thượng
2|Lường Thị Mẫu|1949|Vợ|Thôn Thượng
3|Lò Văn Ví|1980|Con|Thôn Thượng
4||||
5||||
6||||`)
	for _, upload := range []ListUpload{sampleFile(t, "dragged-formula-splits-households"), serials} {
		o := newOffice(t, "Thôn Thượng")
		testkit.Equal(t, "counts", o.take(upload).Counts, ListCounts{Households: 1, People: 3, New: 3})
	}
}

func TestListInAnOldWorkbookIsRead(t *testing.T) {
	t.Parallel()
	const label, unicodeFlag = 0x204, byte(1)
	var cells []byte
	for row, line := range []string{"Họ và tên|Năm sinh|Quan hệ|Thôn", "Lò Văn Inh|1950|Chủ hộ|Đông"} {
		for column, text := range strings.Split(line, "|") {
			letters := testbook.Wide(text)
			cells = append(cells, testbook.Record(label, row, column, 0, len(letters), unicodeFlag, letters)...)
		}
	}
	o, upload := newOffice(t), list("2026-12-01", "")
	upload.Content = testbook.Old{Sheet: cells}.Bytes()
	o.take(upload)
	testkit.Equal(t, "residents", o.describe(), []string{"Lò Văn Inh|1950|||Chủ hộ|Lò Văn Inh|Thôn Đông"})
}
