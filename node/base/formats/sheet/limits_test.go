package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// readWithinLimits reads all rows of a file, and fails the test if that takes more work than the file's size and its
// rows justify. The work is measured by the bytes that are allocated, freed ones included, and by the text returned.
func readWithinLimits(t *testing.T, content []byte) (rows int, err error) {
	t.Helper()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	text := 0
	book, err := Open(Bytes(content), Hint{})
	for i := 0; err == nil && i < len(book.Sheets); i++ {
		for row, failure := range book.Sheets[i].Rows() {
			if err = failure; err == nil {
				rows, text = rows+1, text+len(strings.Join(row.Filled(), ""))
			}
		}
	}
	runtime.ReadMemStats(&after)
	if err != nil && node.CodeOf(err) != node.Invalid {
		t.Fatalf("the refusal isn't worded for a person: %v", err)
	}
	allowed := 1<<20 + 16*len(content) + 2<<10*rows
	if text > 3*allowed { // a letter of an old font becomes up to three bytes
		t.Fatalf("%d bytes in %d rows gave %d bytes of text", len(content), rows, text)
	}
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 250*uint64(allowed) {
		t.Fatalf("%d bytes in %d rows allocated %d MB", len(content), rows, allocated>>20)
	}
	return rows, err
}

func inRows(row string, n int) string {
	return "<sheetData>" + strings.Repeat("<row>"+row+"</row>", n) + "</sheetData>"
}

const (
	oneValue   = "<c><v>1</v></c>"
	sharedText = `<c t="s"><v>0</v></c>`
)

// hostileFiles are small files that stand for much work, with the refusal of each.
func hostileFiles() map[string]struct {
	content []byte
	want    error
} {
	type parts = testbook.Parts
	type old = testbook.Old
	repeat, long := strings.Repeat, strings.Repeat("đường ", 3000)
	longString := "<si><t>" + long + "</t></si>"
	var oldCells []byte
	for i := range 5000 {
		oldCells = append(oldCells, biff(recordLabelSST, i/10, i%10, 0, uint32(0))...)
	}
	manyParts := map[string]string{}
	for i := range 100 {
		manyParts[fmt.Sprint(i, repeat("a", 50_000))] = ""
	}
	return map[string]struct {
		content []byte
		want    error
	}{
		"styles":        {parts{Styles: "<cellXfs>" + repeat("<xf/>", 3_000_000) + "</cellXfs>"}.Bytes(), errTooManyStyles},
		"fonts":         {parts{Styles: "<fonts>" + repeat("<font/>", 200_000) + "</fonts>"}.Bytes(), errTooManyStyles},
		"elements":      {parts{Workbook: repeat("<a/>", 2_000_000)}.Bytes(), errLongDescription},
		"levels":        {parts{Styles: repeat("<a>", 500_000)}.Bytes(), errLongDescription},
		"attributes":    {parts{Styles: "<a " + repeat(`b="" `, 2_000_000) + "/>"}.Bytes(), errLongRow},
		"sheets":        {parts{Aliases: 300}.Bytes(), errTooManySheets},
		"a shared part": {parts{Sheet: inRows(oneValue, 1000), Aliases: 249}.Bytes(), errSharedSheet},
		"parts": {testbook.Zip(manyParts), errors.New("the file has too many parts (their directory is longer " +
			"than 4096 KB); copy only its content into a new file")},
		"a shared text": {parts{Sheet: inRows(repeat(sharedText, 20), 1000), Strings: longString}.Bytes(), errTooMuchContent},
		"a merged text": {parts{
			Sheet:   "<row>" + sharedText + "</row>" + inRows("<c/>"+oneValue, 5000) + `<mergeCell ref="A1:A5000"/>`,
			Strings: longString,
		}.Bytes(), errTooMuchContent},
		"runs of text": {parts{
			Sheet: inRows(sharedText, 5000), Strings: "<si>" + repeat("<r><rPr><strike/></rPr><t>a</t></r>", 500) + "</si>",
		}.Bytes(), errTooMuchContent},
		"pieces of text": {parts{Strings: "<si><t>" + repeat("a<!---->", 300_000) + "</t></si>"}.Bytes(), errLongRow},
		"empty texts":    {parts{Strings: repeat("<si/>", 3_000_000)}.Bytes(), errTooMuchContent},
		"empty rows":     {parts{Sheet: repeat("<row/>", 3_000_000) + inRows(oneValue, 1)}.Bytes(), errTooMuchContent},
		"far cells":      {parts{Sheet: inRows(`<c r="ALL1"><v>1</v></c>`, 5000)}.Bytes(), errTooMuchContent},
		"merges":         {parts{Sheet: repeat(`<mergeCell ref="A1:B1"/>`, 500_000)}.Bytes(), errTooMuchContent},
		"a merged text in a web page": {
			[]byte("<table><tr><td rowspan=1000>" + long + repeat("<tr><td>1", 999) + "</table>"), errTooMuchContent},
		"a merged text in XML": {[]byte(xmlWorkbook(xmlTable("A",
			"<Row>"+xmlCell(`ss:MergeDown="9999"`, "String", long)+
				repeat("</Row><Row>"+xmlCell(`ss:Index="2"`, "Number", "1"), 999)+"</Row>"))), errTooMuchContent},
		"far cells in XML": {
			[]byte(xmlWorkbook(xmlTable("A", "<Row>"+xmlCell(`ss:Index="99999999999"`, "Number", "1")+"</Row>"))),
			tooWide(1)},
		"a long row in XML": {
			[]byte(xmlWorkbook(xmlTable("A", "<Row>"+repeat("<Cell/>", 400_000)+"</Row>"))), errLongRow},
		"sheets in XML": {[]byte(xmlWorkbook(repeat("<Worksheet/>", maxSheets+1))), errTooManySheets},
		"styles in XML": {[]byte(xmlWorkbook(repeat("<Style/>", maxStyles+1))), errTooManyStyles},
		"a shared text in .xls": {old{
			Globals: biff(recordSST, uint32(1), uint32(1), len(testbook.Wide(long)), "\x01", testbook.Wide(long)),
			Sheet:   oldCells,
		}.Bytes(), errTooMuchContent},
		"shared records in .xls": {old{Sheet: oldCells, Aliases: 249}.Bytes(), errSharedSheet},
		"sheets in .xls":         {old{Aliases: 300}.Bytes(), errTooManySheets},
		"styles in .xls":         {old{Globals: bytes.Repeat(biff(recordXF, [20]byte{}), maxStyles+1)}.Bytes(), errTooManyStyles},
		"a large .xls":           {slices.Concat(old{}.Bytes(), make([]byte, maxOldBytes)), errOldTooLarge},
	}
}

func TestAFileThatStandsForTooMuchWorkIsRefusedByItsLimit(t *testing.T) {
	testsize.FullOnly(t)
	for name, c := range hostileFiles() {
		t.Run(name, func(t *testing.T) {
			if _, err := readWithinLimits(t, c.content); err == nil || err.Error() != c.want.Error() {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
}

func TestLongListsAndUntidyWorkbooksStayWithinTheLimits(t *testing.T) {
	for name, c := range map[string]struct {
		file testbook.Parts
		rows int
	}{
		"a paragraph in every row": {testbook.Parts{
			Sheet: inRows(oneValue+sharedText, 5000), Strings: "<si><t>" + strings.Repeat("đường ", 150) + "</t></si>",
		}, 5000},
		"formatted rows down to the sheet's end": {testbook.Parts{
			Sheet: inRows(oneValue, 3) + strings.Repeat(`<row><c s="1"/><c s="1"/></row>`, 1_000_000),
		}, 3},
		"as many styles as Excel allows": {testbook.Parts{
			Sheet: inRows(oneValue, 1), Styles: "<cellXfs>" + strings.Repeat("<xf><alignment/></xf>", 65_490) + "</cellXfs>",
		}, 1},
	} {
		if rows, err := readWithinLimits(t, c.file.Bytes()); rows != c.rows || err != nil {
			t.Errorf("%s: got %d rows, %v", name, rows, err)
		}
	}
}

func TestSheetsShareTheAllowanceAndRereadingIsFree(t *testing.T) {
	file := allowanceFor(0)
	first, second := meter{file: file}, meter{file: file}
	for range 3 {
		if first.restart(); first.spend(baseContent-10) != nil {
			t.Fatal("reading a sheet again was counted again")
		}
	}
	if err := second.spend(11); !errors.Is(err, errTooMuchContent) {
		t.Errorf("a second sheet got an allowance of its own: %v", err)
	}
}

// repeated makes up to a few megabytes of a piece, which a fuzzer wouldn't arrive at by itself.
func repeated(piece string, times uint32) string {
	return strings.Repeat(piece, min(int(times%(1<<20)), 4<<20/max(1, len(piece))))
}

func FuzzXLSX(f *testing.F) {
	f.Add(`<row><c t="s" s="0"><v>0</v></c></row>`, uint32(900), `<mergeCell ref="A1:B9"/>`, "đường ", uint32(900),
		`<xf numFmtId="14"/>`, uint32(2))
	f.Add(`<row r="7"><c r="Z7"><f/><v>1</v></c></row>`, uint32(3), "", "a</t></si><si><t>", uint32(3), "<xf/>", uint32(9))
	f.Fuzz(func(t *testing.T, row string, rows uint32, end, text string, texts uint32, style string, styles uint32) {
		_, _ = readWithinLimits(t, testbook.Parts{ // It may be refused.
			Sheet: repeated(row, rows) + end, Strings: "<si><t>" + repeated(text, texts) + "</t></si>",
			Styles: "<cellXfs>" + repeated(style, styles) + "</cellXfs>",
		}.Bytes())
	})
}

func FuzzXLSRecords(f *testing.F) {
	f.Add(false, biff(recordSST, uint32(1), uint32(1), 2, "\x08", 1, "ab", 1, 0), biff(recordLabelSST, 0, 0, 0, uint32(0)),
		uint32(900), biff(recordMergeCells, 1, 0, 9, 0, 1))
	f.Add(true, biff(recordXF, 0, 14, [12]byte{}), formulaAt(0, 0, 0, 0, 0xffff), uint32(2), biff(recordString, 1, "a"))
	f.Fuzz(func(t *testing.T, excel95 bool, globals, cells []byte, times uint32, end []byte) {
		sheet := append([]byte(repeated(string(cells), times)), end...)
		_, _ = readWithinLimits(t, testbook.Old{Excel95: excel95, Globals: globals, Sheet: sheet}.Bytes()) // Likewise.
	})
}

// FuzzWorkbookFile damages whole files, and so their containers too.
func FuzzWorkbookFile(f *testing.F) {
	saved, err := os.ReadFile("testdata/list.xls")
	if err != nil {
		f.Fatal(err)
	}
	f.Add(saved)
	f.Add(testbook.Old{Sheet: biff(recordNumber, 0, 0, 0, 1.0)}.Bytes())
	f.Add(testbook.OfRows("a|=1"))
	f.Fuzz(func(t *testing.T, content []byte) {
		_, _ = readWithinLimits(t, content) // It may be refused.
	})
}

func TestATextInAnOldFontIsConvertedOnlyOnce(t *testing.T) {
	var m memo
	for _, c := range []conversion{{text: "Tèng ThÞ Thö"}, {"Tèng ThÞ Thö", oldfont.TCVN3, true}} {
		got := m.convert(c)
		if again := testing.AllocsPerRun(3, func() { m.convert(c) }); got != "Tống Thị Thử" || again > 0 {
			t.Errorf("%v became %q, and again with %v allocations", c, got, again)
		}
	}
}
