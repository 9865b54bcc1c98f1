// Package listcases is the one suite of untidy lists that every importer has to read alike.
//
// An importer's test describes its columns in an [Importer], and calls [Run]. Each case builds a workbook with the same
// three entries and one kind of clutter around them, such as subtotals or a hidden sheet. The importer must take those
// three, and its preview must account for the rest. A new rule in package listrows gets a case here.
package listcases

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
)

// Importer describes the lists of one importer. Their columns are a serial number, a name, any others, and a number.
type Importer struct {
	Headings string // those after the serial's, divided by bars
	// Between returns an entry's cells between its name and its number, divided by bars.
	Between func(serial int) string
	Number  int // of each entry
	// Read returns the names that would be taken, and all that a preview says beside them, in English.
	Read func(t *testing.T, file []byte) (names []string, said string, err error)
	// Choose, unless nil, gives the importer a person's choices for the next calls of Read.
	Choose func(listrows.Choices)
	// RefusesBadRows is set for an importer that refuses a whole file because of one row.
	RefusesBadRows bool
}

var people = []string{"Lò Văn Một", "Tống Thị Hai", "Công Văn Ba"}

// Run tries each case on an importer.
func Run(t *testing.T, im Importer) {
	header := "STT|" + im.Headings
	gap := strings.Repeat("|", strings.Count(header, "|")-1)
	entry := func(n int) string { return fmt.Sprintf("%d|%s|%s|%d", n, people[n-1], im.Between(n), im.Number) }
	sum := func(label string, entries int) string { return fmt.Sprintf("|%s%s%d", label, gap, entries*im.Number) }
	for name, c := range map[string]struct {
		rows []string
		says string
	}{
		"a letterhead and signatures": {rows: []string{"UBND XÃ THỬ", "DANH SÁCH", header, entry(1), entry(2), entry(3),
			"|Người lập", "|Vi Văn Ký"}},
		"sections":           {rows: []string{header, "I|Nhóm một", entry(1), entry(2), "II|Nhóm hai", entry(3)}},
		"the headings again": {rows: []string{header, entry(1), header, entry(2), entry(3)}},
		"a subtotal with values filled down": {rows: []string{header, entry(1), entry(2),
			fmt.Sprintf("|Cộng xã Cô Ba|%s|%d", im.Between(2), 2*im.Number), entry(3), sum("Cộng", 1)},
			says: "row 4, 6 agree"},
		"an entry below the total": {
			rows: []string{header, entry(1), entry(2), sum("Tổng cộng", 2), entry(3)},
			says: "row 5 is taken, but no total"},
		"a total without a label": {rows: []string{header, entry(1), entry(2), entry(3), sum("", 3)},
			says: "row 5 agree"},
		"a total above the rows": {
			rows: []string{header, sum("Tổng cộng", 3), entry(1), entry(2), entry(3)}, says: "row 2 agree"},
		"groups and a total in unknown words": {
			rows: []string{header, sum("1 - Zơ", 2), entry(1), entry(2), sum("2 - Kru", 1), entry(3), sum("Blô", 3)},
			says: "row 2, 5, 7 agree"},
		"a wrong total": {
			rows: []string{header, entry(1), entry(2), entry(3), sum("Tổng cộng", 7)}, says: "row 5 gives the total"},
		"a group with a wrong sum": {
			rows: []string{header, "I" + sum("Xã Cô Ba", 7), entry(1), entry(2), entry(3)},
			says: "row 2 gives the total"},
		"a wrong count at the foot": {
			rows: []string{header, entry(1), entry(2), entry(3), "|Danh sách này có 4 người"}, says: "the count as 4"},
		"a death in a footnote": {
			rows: []string{header, entry(1), entry(2), entry(3), "|Lưu ý: ông Ba đã chết"},
			says: "row 5 mentions a death"},
		"signatures in a row": {rows: []string{header, entry(1), entry(2), entry(3), "|Bằng chữ: đủ",
			"KẾ TOÁN|THỦ QUỸ|TRƯỞNG THÔN|CHỦ TỊCH", "Vi Văn Ký|Vi Thị Tên|Ma Văn Dấu|Ma Thị Mực"}},
		"a further sheet": {
			rows: []string{header, entry(1), entry(2), entry(3), "#Ghi chú", "Lập theo mẫu"},
			says: "“Ghi chú” isn't read"},
		"a hidden sheet": {
			rows: []string{header, entry(1), entry(2), entry(3), "#Ẩn", header, entry(1)},
			says: "because it is hidden"},
	} {
		t.Run(name, func(t *testing.T) {
			names, said, err := im.Read(t, Workbook(t, c.rows...))
			if err != nil || !sameNames(names, people) || !strings.Contains(said, c.says) {
				t.Errorf("it takes %q, and says %q, %v; want all three, and %q", names, said, err, c.says)
			}
		})
	}
	t.Run("a struck row", func(t *testing.T) {
		names, _, err := im.Read(t, Workbook(t, header, entry(1), "~"+entry(2), entry(3)))
		if slices.Contains(names, people[1]) || (err != nil) != im.RefusesBadRows || err == nil && len(names) != 2 {
			t.Errorf("it takes %q, %v", names, err)
		}
	})
	t.Run("a table with other columns", func(t *testing.T) {
		other := "STT|Người nhận thay|" + im.Headings
		names, said, err := im.Read(t, Workbook(t, header, entry(1), other, entry(2)))
		if slices.Contains(names, people[1]) || (err != nil) != im.RefusesBadRows ||
			err == nil && !strings.Contains(said, "row 3 begins a table") {
			t.Errorf("it takes %q, and says %q, %v", names, said, err)
		}
	})
	t.Run("a table in another unit", func(t *testing.T) {
		names, said, err := im.Read(t, Workbook(t, header, entry(1), header+" (triệu đồng)", entry(2)))
		if slices.Contains(names, people[1]) || (err != nil) != im.RefusesBadRows ||
			err == nil && !strings.Contains(said, "row 3 begins a table") {
			t.Errorf("it takes %q, and says %q, %v", names, said, err)
		}
	})
	for name, rows := range map[string][]string{
		"halves side by side": {header + "|" + header, entry(1) + "|" + entry(2)},
		"unequal halves":      {header + "||TT|" + im.Headings + "|Ghi chú", entry(1) + "||" + entry(2)},
	} {
		t.Run(name, func(t *testing.T) {
			_, _, err := im.Read(t, Workbook(t, rows...))
			if err == nil || !strings.Contains(err.Error(), listrows.ErrHalves.Message.EN) {
				t.Errorf("got %v", err)
			}
		})
	}
	if im.Choose == nil {
		return
	}
	t.Run("rows that she takes and leaves", func(t *testing.T) {
		im.Choose(listrows.Choices{{Name: "Sheet1", Header: 3, TakeRows: []int{5}, LeaveRows: []int{6}}})
		file := Workbook(t, header, entry(3), header, entry(1), "~"+entry(2), entry(3), sum("Blô", 3))
		names, said, err := im.Read(t, file)
		if err != nil || !sameNames(names, people[:2]) || !strings.Contains(said, "row 7 gives the total") {
			t.Errorf("it takes %q, and says %q, %v", names, said, err)
		}
	})
}

// Workbook makes a file of rows whose cells are divided by bars. A row that begins with ~ is struck through, with /
// only its first cell is, and with ? it is hidden. A # starts a sheet, which is hidden if it is named Ẩn.
func Workbook(t *testing.T, rows ...string) []byte {
	f := excelize.NewFile()
	struck, err := f.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}})
	name, number := "Sheet1", 0
	for _, row := range rows {
		if next, begins := strings.CutPrefix(row, "#"); begins {
			_, failed := f.NewSheet(next)
			name, number, err = next, 0, errors.Join(err, failed, f.SetSheetVisible(next, next != "Ẩn"))
			continue
		}
		number++
		row, isStruck := strings.CutPrefix(row, "~")
		row, isFirstStruck := strings.CutPrefix(row, "/")
		row, isHidden := strings.CutPrefix(row, "?")
		var cells []any
		for text := range strings.SplitSeq(row, "|") {
			if n, notNumber := strconv.Atoi(text); notNumber == nil {
				cells = append(cells, n)
			} else {
				cells = append(cells, text)
			}
		}
		first := "A" + strconv.Itoa(number)
		err = errors.Join(err, f.SetSheetRow(name, first, &cells), f.SetRowVisible(name, number, !isHidden))
		if isStruck {
			err = errors.Join(err, f.SetCellStyle(name, first, "Z"+strconv.Itoa(number), struck))
		} else if isFirstStruck {
			err = errors.Join(err, f.SetCellStyle(name, first, first, struck))
		}
	}
	content, failed := f.WriteToBuffer()
	if err := errors.Join(err, failed); err != nil {
		t.Fatal(err)
	}
	return content.Bytes()
}

func sameNames(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}
