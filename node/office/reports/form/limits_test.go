package form

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// allocated returns the megabytes that a function allocates, freed ones included.
func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return (after.TotalAlloc - before.TotalAlloc) >> 20
}

func rowsOf(cells string, n int) string {
	return "<sheetData>" + strings.Repeat("<row>"+cells+"</row>", n) + "</sheetData>"
}

const oneNumber = "<c><v>1</v></c>"

func TestAFormThatStandsForTooMuchWorkIsRefusedByItsLimit(t *testing.T) {
	type book = testbook.Parts
	repeat, small := strings.Repeat, rowsOf(oneNumber, 1)
	for name, c := range map[string]struct {
		file book
		says string
	}{
		"styles":     {book{Styles: "<cellXfs>" + repeat("<xf/>", 3_000_000) + "</cellXfs>"}, "200000 styles"},
		"levels":     {book{Styles: repeat("<a>", 100_000)}, "100 levels"},
		"attributes": {book{Styles: "<a " + repeat(`b="" `, 2_000_000) + "/>"}, "10000 attributes"},
		"bytes":      {book{Styles: repeat(" ", maxUnzipped)}, "16 MB"},
		"a shared text": {book{
			Sheet: rowsOf(repeat(`<c t="s"><v>0</v></c>`, 20), 1000), Strings: "<si><t>" + repeat("đường ", 3000) + "</t></si>",
		}, "2000000 bytes of text"},
		"columns with content": {book{Sheet: rowsOf(repeat(oneNumber, 1001), 1)}, "1000 columns"},
		"a shared part":        {book{Sheet: small, Aliases: 249}, "share the same"},
		"sheets":               {book{Sheet: small, Aliases: 300}, "256 sheets"},
		"a far cell":           {book{Sheet: `<sheetData><row><c r = "zz900"/></row></sheetData>`}, "400000 cells"},
		"a far row":            {book{Sheet: `<sheetData><row r="&#57;999"/></sheetData>`}, "5000 rows"},
		"merges":               {book{Sheet: small + repeat(`<mergeCell ref="A1:B1"/>`, 5000)}, "3000 merged"},
		"overlapping merges":   {book{Sheet: small + `<mergeCell ref="A1:B1"/><mergeCell ref="B1:B2"/>`}, "B1 overlap"},
		"columns":              {book{Sheet: repeat("<col/>", 30_000)}, "20000 column"},
		"dragged formulas":     {book{Sheet: rowsOf(`<c><f t="shared" si="1" ref="A1">1</f></c>`, 3000)}, "2000 ranges"},
		"a missing formula":    {book{Sheet: rowsOf(`<c><f t="shared" si="1"/></c>`, 3000)}, "2000 ranges"},
		"a wide array":         {book{Sheet: rowsOf(`<c><f t="array" ref="A1:ZZ900">1</f></c>`, 1)}, "80000 values"},
		"validations": {book{Sheet: rowsOf(oneNumber+oneNumber, 1000) + "<dataValidations>" +
			repeat(`<dataValidation sqref="A1:B1000"/>`, 1000) + "</dataValidations>"}, "400000 cells in validations"},
	} {
		var err error
		content := c.file.Bytes()
		megabytes := allocated(func() { _, err = Read(content, nil) })
		if !strings.Contains(fmt.Sprint(err), c.says) || megabytes > 100 {
			t.Errorf("%s: got %v after %d MB, want a refusal that says %q", name, err, megabytes, c.says)
		}
	}
}

func TestALongLabelCountsForEveryInputOfItsRow(t *testing.T) {
	row := "\n|" + strings.Repeat("Lúa ", 5000) + strings.Repeat("|", 100)
	_, err := Read(drawn("!Cây"+strings.Repeat("|Số", 100)+row+row), nil)
	if !strings.Contains(fmt.Sprint(err), "4000000 bytes of labels") {
		t.Errorf("got %v", err)
	}
}

func TestAStoredTemplateOpensUnderTheLimitsThatAcceptedIt(t *testing.T) {
	formula := "<c><f>" + strings.Repeat("1+", 95) + "1</f></c>"
	for name, file := range map[string]testbook.Parts{
		"formulas":           {Sheet: rowsOf(formula+oneNumber, 3200)},
		"columns":            {Sheet: rowsOf(strings.Repeat(oneNumber, 1001), 1)},
		"overlapping merges": {Sheet: rowsOf(oneNumber, 2) + `<mergeCell ref="A1:B1"/><mergeCell ref="B1:B2"/>`},
	} {
		if _, err := Read(file.Bytes(), nil); err == nil {
			t.Errorf("%s: it is accepted as an upload", name)
		}
		must(must(must(ReadStored(file.Bytes(), nil)).Fill("Xã Thử", day, nil)).Bytes())
	}
	far := testbook.Parts{Sheet: `<sheetData><row r="9999"/></sheetData>`}
	if _, err := ReadStored(far.Bytes(), nil); node.CodeOf(err) != node.TooLarge {
		t.Errorf("beyond the earlier limits: got %v", err)
	}
}

func TestEmptyCellsFarOutsideAFormAreKeptFromTheLibrary(t *testing.T) {
	row := "<row>" + strings.Repeat(`<c s="0"/>`, 79) + "</row>"
	heading := "<sheetData><row>" + strings.Repeat(oneNumber, 3) + "</row>"
	for rows, want := range map[int]int{4900: 3 * (1 + blankRows), 100: 3 + 100*79} {
		f := must(Read(testbook.Parts{Sheet: heading + strings.Repeat(row, rows) + "</sheetData>"}.Bytes(), nil))
		sheet := string(must(forUpload.readParts(f.content))[f.sheets[0].part].content)
		if got := strings.Count(sheet, "<c"); got != want || f.sheets[0].at(1, 3).text != "1" {
			t.Errorf("%d rows: the library gets %d cells; want %d", rows, got, want)
		}
		must(must(f.Fill("Xã Thử", day, nil)).Bytes())
	}
}

func TestTooLargeAnAreaIsRefusedBeforeTheLibraryOpensIt(t *testing.T) {
	for says, sheet := range map[string]string{
		"40000 cells":  rowsOf(strings.Repeat("<c/>", 19)+oneNumber, 2001),
		"1000 columns": rowsOf(oneNumber, 1) + `<mergeCell ref="A1:AZZ1"/>`,
	} {
		_, err := forUpload.readParts(testbook.Parts{Sheet: sheet}.Bytes())
		if !strings.Contains(fmt.Sprint(err), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

// repeated makes up to a megabyte of a piece, which a fuzzer wouldn't arrive at by itself.
func repeated(piece string, times uint16) string {
	return strings.Repeat(piece, min(int(times), 1<<20/max(1, len(piece))))
}

// FuzzRead checks that a form is refused, or read and filled in, with work in proportion to its cells.
func FuzzRead(f *testing.F) {
	f.Add(`<row><c t="s"><v>0</v></c><c><f t="array" ref="B1">SUM(C1:C2*2)</f></c><c><v>1</v></c></row>`, uint16(3),
		`<mergeCells><mergeCell ref="A1:A2"/></mergeCells>`, "Thôn ", uint16(9), `<xf numFmtId="14"/>`, uint16(2))
	f.Add(`<row><c><v>1</v></c></row>`, uint16(90),
		`<dataValidations><dataValidation type="list" sqref="A1:A9"><formula1>A1:A9</formula1></dataValidation></dataValidations>`,
		"a", uint16(900), "<xf/>", uint16(900))
	f.Fuzz(func(t *testing.T, row string, rows uint16, end, text string, texts uint16, style string, styles uint16) {
		content, cells := testbook.Parts{
			Sheet:   "<sheetData>" + repeated(row, rows) + "</sheetData>" + end,
			Strings: "<si><t>" + repeated(text, texts) + "</t></si>",
			Styles:  "<cellXfs>" + repeated(style, styles) + "</cellXfs>",
		}.Bytes(), 0
		megabytes := allocated(func() {
			form, err := Read(content, nil)
			if code := node.CodeOf(err); err != nil && code != node.Invalid && code != node.TooLarge {
				t.Fatalf("the refusal isn't worded for a person: %v", err)
			} else if err != nil {
				return
			}
			cells = len(form.sheets[0].cells)
			if b, err := form.Fill("Xã Thử", day, nil); err == nil {
				_, _ = b.Bytes() // A damaged form may fail.
			}
		})
		if megabytes > uint64(500+cells/40) {
			t.Fatalf("%d bytes with %d cells allocated %d MB", len(content), cells, megabytes)
		}
	})
}
