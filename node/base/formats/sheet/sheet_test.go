package sheet

import (
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"pgregory.net/rapid"
)

func written(t rapid.TB, format Format, columns []Column, row ...any) []byte {
	var file bytes.Buffer
	w, err := NewWriter(&file, format, "Sổ: 1/2026", columns)
	if err == nil {
		err = errors.Join(w.Write(row...), w.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestAnotherReaderSeesDatesNumbersAndNoFormula(t *testing.T) {
	columns := []Column{{Heading: "Mã"}, {Heading: "Chữ"}, {Heading: "Phí", Look: AsNumber}, {Heading: "Ngày", Look: AsMoment}}
	row := []any{"007", "=1+1", int64(-2000), time.Date(2026, 11, 5, 12, 0, 0, 0, time.FixedZone("", 7*3600))}
	if got := string(written(t, CSV, columns, row...)); got != "\ufeffMã,Chữ,Phí,Ngày\r\n007,'=1+1,-2000,2026-11-05 12:00:00\r\n" {
		t.Errorf("CSV: %q", got)
	}
	f, err := excelize.OpenReader(bytes.NewReader(written(t, XLSX, columns, row...)))
	if err != nil {
		t.Fatal(err)
	}
	shown, err := f.GetRows("Sổ 1 2026")
	stored, _ := f.GetCellValue("Sổ 1 2026", "D2", excelize.Options{RawCellValue: true})
	kind, _ := f.GetCellType("Sổ 1 2026", "B2")
	if err != nil || !slices.Equal(shown[1], []string{"007", "=1+1", "-2,000", "05/11/2026 12:00"}) || stored != "46331.5" || kind != excelize.CellTypeInlineString {
		t.Errorf("XLSX: %q, %s, %v, %v", shown, stored, kind, err)
	}
}

func TestAnyTextComesBack(t *testing.T) {
	pieces := rapid.SampledFrom([]string{"=", "+", "-", "@", "'", `"`, ",", ";", "\t", "\n", " ", "0", "ệ", "<", "&", "_x0041", "_"})
	rapid.Check(t, func(t *rapid.T) {
		text := strings.TrimSpace(strings.Join(rapid.SliceOf(pieces).Draw(t, "text"), ""))
		for _, format := range []Format{CSV, XLSX} {
			book, err := Open(Bytes(written(t, format, []Column{{Heading: "a"}, {Heading: "b"}}, "1", text)), Hint{IsHeading: func(s string) bool { return s == "a" }})
			if err != nil {
				t.Fatal(err)
			}
			if rows, err := book.Sheets[0].Head(); err != nil || rows[1].At(1).Text != text {
				t.Fatalf("%s: %+v, %v", format, rows, err)
			}
		}
	})
}

func TestAnUploadIsSealedOnTheDisk(t *testing.T) {
	file, err := os.CreateTemp(t.TempDir(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	content := strings.Repeat("Nguyễn Văn Thử\n", 10_000)
	open, err := seal(file, strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	var back bytes.Buffer
	err = open.read(func(r io.Reader) error { _, err := back.ReadFrom(r); return err })
	onDisk, _ := os.ReadFile(file.Name())
	if err != nil || back.String() != content || len(onDisk) < len(content) || bytes.Contains(onDisk, []byte("Nguyễn")) {
		t.Errorf("%d bytes came back of %d on the disk: %v", back.Len(), len(onDisk), err)
	}
}

// Whatever a sheet holds, rows come in order and within the limits.
func FuzzRows(f *testing.F) {
	f.Add([]byte(`<worksheet><row r="2"><c r="B2" t="s"><v>0</v></c><c s="0"><f/><v>1e4</v></c></row><row><c><v>1</v></c></row><mergeCell ref="B2:B3"/></worksheet>`))
	f.Add([]byte(`<table><tr><td rowspan=2 colspan=2>a<td>b<tr><td>c</table>`))
	f.Add([]byte(sameTableAsXML))
	f.Add([]byte(sameTableAsHTML))
	f.Add([]byte("a;\"b\r\n\";\xd4\r"))
	f.Fuzz(func(t *testing.T, content []byte) {
		shared := &catalog{
			styles: []style{{date: true}}, shared: sharedStrings{texts: []string{"a"}}, content: allowanceFor(0),
		}
		sheets := []*Sheet{{memo: &memo{}, scan: (&worksheet{grid: newGrid(shared), open: Bytes(content)}).scan}}
		if book, err := Open(Bytes(content), Hint{}); err == nil {
			sheets = append(sheets, book.Sheets...)
		}
		for _, s := range sheets {
			last := 0
			for row, err := range s.Rows() {
				if err == nil && (row.Number <= last || len(row.Cells) > MaxColumns || len(row.Filled()) == 0) {
					t.Fatalf("after row %d: %+v", last, row)
				}
				last = row.Number
			}
		}
	})
}

func TestNoFormulaBeginsAfterASemicolon(t *testing.T) {
	for text, want := range map[string]string{"a;=1+1": "a;'=1+1", "=a;'@b;;-c": "'=a;''@b;;'-c", "a; b;'c": "a; b;'c"} {
		if got := guard(text); got != want || unguard(got) != text {
			t.Errorf("%q goes out as %q and comes back as %q", text, got, unguard(got))
		}
	}
}
