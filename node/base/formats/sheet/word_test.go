package sheet

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/testkit"
)

// wordCell makes a cell with some properties. Its content is XML, or else the text of a paragraph.
func wordCell(properties, content string) string {
	if !strings.HasPrefix(content, "<") {
		content = docxtest.Paragraph(content)
	}
	return "<w:tc><w:tcPr>" + properties + "</w:tcPr>" + content + "</w:tc>"
}

// wordTableXML makes a table of rows whose cells are divided by bars. A cell or a row may be given as XML.
func wordTableXML(rows ...string) string {
	var all strings.Builder
	for _, row := range rows {
		if strings.HasPrefix(row, "<w:tr>") || strings.HasPrefix(row, "<w:tblGrid>") {
			all.WriteString(row)
			continue
		}
		all.WriteString("<w:tr>")
		for cell := range strings.SplitSeq(row, "|") {
			if !strings.HasPrefix(cell, "<w:tc>") {
				cell = wordCell("", cell)
			}
			all.WriteString(cell)
		}
		all.WriteString("</w:tr>")
	}
	return "<w:tbl>" + all.String() + "</w:tbl>"
}

func wordRun(format, content string) string {
	return "<w:r><w:rPr>" + format + "</w:rPr>" + content + "</w:r>"
}

// sheetsOfWord writes each sheet's name and rows, with the cells in their columns.
func sheetsOfWord(t *testing.T, parts map[string]string) string {
	t.Helper()
	var lines []string
	for _, s := range testkit.Must(Open(Bytes(docxtest.Zip(t, parts)), Hint{})).Sheets {
		if s.Name != "" {
			lines = append(lines, "# "+s.Name)
		}
		for _, row := range testkit.Must(s.Head()) {
			var cells []string
			for _, c := range row.Cells {
				cells = append(cells, c.Text+when(c.Repeated, " repeated")+when(c.Struck == WhollyStruck, " struck"))
			}
			lines = append(lines, strings.TrimRight(strings.Join(cells, "|"), "|"))
		}
	}
	return strings.Join(lines, " / ")
}

func TestTablesInWordAreReadAsSheets(t *testing.T) {
	const heads, first, second = "STT|Họ và tên|Số tiền", "1|Ma Văn Một|500", "2|Ma Văn Hai|700"
	table, line := wordTableXML, docxtest.Paragraph
	span := func(n int, text string) string { return wordCell(fmt.Sprintf(`<w:gridSpan w:val="%d"/>`, n), text) }
	const down, goesOn = `<w:vMerge w:val="restart"/>`, `<w:vMerge/>`
	for name, c := range map[string]struct{ body, want string }{
		"a letterhead and signatures": {
			table(line("UBND XÃ")+line("CÔ BA")+"|CỘNG HÒA") + line("DANH SÁCH") + table(heads, first) + line("") +
				table("NGƯỜI LẬP|KẾ TOÁN|CHỦ TỊCH", "Lò Thị Ký||Vi Văn Dấu"),
			"UBND XÃ / CÔ BA / CỘNG HÒA / DANH SÁCH / " + heads + " / " + first +
				" / NGƯỜI LẬP / KẾ TOÁN / CHỦ TỊCH / Lò Thị Ký / Vi Văn Dấu",
		},
		"further pages, with and without headings": {
			table(heads, first) + line("Thôn Nà Hai") + table(heads, second) + line("") + table("3|Ma Văn Ba|900"),
			heads + " / " + first + " / Thôn Nà Hai / " + heads + " / " + second + " / 3|Ma Văn Ba|900",
		},
		"two lists of one width": {
			table(heads, first) + line("Đất") + table("Thửa|Chủ|Diện tích", "12|Lò Văn Thử|0,5"),
			"# Bảng 1 / " + heads + " / " + first + " / # Bảng 2 / Đất / Thửa|Chủ|Diện tích / 12|Lò Văn Thử|0,5",
		},
		"two lists that differ in their last heading": {
			table(heads, first) + line("") + table("STT|Họ và tên|Diện tích", second),
			"# Bảng 1 / " + heads + " / " + first + " / # Bảng 2 / STT|Họ và tên|Diện tích / " + second,
		},
		"two lists that differ in a year": {
			table("STT|Tên|2025", first) + line("") + table("STT|Tên|2026", second),
			"# Bảng 1 / STT|Tên|2025 / " + first + " / # Bảng 2 / STT|Tên|2026 / " + second,
		},
		"two lists that differ in a lower heading": {
			table(wordCell(down, "Tên")+"|Vụ xuân", wordCell(goesOn, "")+"|Lúa", "An|1") + line("") +
				table(wordCell(down, "Tên")+"|Vụ xuân", wordCell(goesOn, "")+"|Ngô", "Ba|2"),
			"# Bảng 1 / Tên|Vụ xuân / Tên repeated|Lúa / An|1 / # Bảng 2 / Tên|Vụ xuân / Tên repeated|Ngô / Ba|2",
		},
		"headings that were typed again": {
			table(heads, first) + line("") + table("STT|Họ và  Tên|Số tiền", second),
			heads + " / " + first + " / STT|Họ và  Tên|Số tiền / " + second,
		},
		"merged cells": {
			table(wordCell(down, "Thôn")+"|"+span(2, "Số khẩu"), wordCell(goesOn, "")+"|Nam|Nữ",
				wordCell(down, "Nà Một")+"|1|2", wordCell(goesOn, "")+"|3|4", span(2, "Cộng")+"|6"),
			"Thôn|Số khẩu / Thôn repeated|Nam|Nữ / Nà Một|1|2 / Nà Một repeated|3|4 / Cộng||6",
		},
		"borders that don't line up": {
			table("STT|"+span(2, "Họ và tên")+"|Số tiền", span(2, "1")+"|Ma Văn Một|500",
				"2|Ma Văn Hai|"+span(2, "700")),
			heads + " / " + first + " / " + second,
		},
		"a total whose border is slightly off": {
			table(`<w:tblGrid><w:gridCol w:w="600"/><w:gridCol w:w="3000"/><w:gridCol w:w="12"/></w:tblGrid>`,
				"STT|"+span(2, "Họ và tên")+"|Số tiền", span(2, "Cộng")+"|"+span(2, "500")),
			heads + " / Cộng||500",
		},
		"tracked changes, and struck and hidden words": {
			table(heads, "1|Ma Văn Một|<w:p><w:del><w:r><w:delText>300</w:delText></w:r></w:del><w:ins>"+
				wordRun("", "<w:t>500</w:t>")+"</w:ins>"+wordRun("<w:vanish/>", "<w:t>9</w:t>")+"</w:p>",
				"<w:tr><w:trPr><w:del/></w:trPr>"+wordCell("", "2")+wordCell("", "Ma Văn Xóa")+"</w:tr>",
				"3|<w:p>"+wordRun("<w:strike/>", "<w:t>Ma Văn Hủy</w:t>")+"</w:p>|1"),
			heads + " / " + first + " / 3|Ma Văn Hủy struck|1",
		},
		"an old font, signs and a note's mark": {
			table("<w:p>" + wordRun(`<w:rFonts w:ascii="VNI-Times"/>`, "<w:t>Vie</w:t>") +
				wordRun(`<w:rFonts w:ascii="VNI-Times"/><w:b/>`, "<w:t>ät</w:t>") + "</w:p>|<w:p>" +
				wordRun("", `<w:sym w:font="Wingdings" w:char="F0A8"/>`) + "</w:p>|<w:p>" +
				wordRun("", `<w:sym w:font="Wingdings" w:char="F0FC"/>`) + "</w:p>|<w:p>" +
				wordRun("", "<w:t>50</w:t>") + wordRun(`<w:vertAlign w:val="superscript"/>`, "<w:t>1</w:t>") + "</w:p>"),
			"Việt||x|50^1",
		},
		"a list within a frame": {
			table(line("DANH SÁCH") + table(heads, first)), "DANH SÁCH / " + heads + " / " + first,
		},
	} {
		if got := sheetsOfWord(t, docxtest.Parts(c.body)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestSerialsThatWordGeneratesAreRead(t *testing.T) {
	numbered := func(level int, text string) string {
		return fmt.Sprintf(`<w:p><w:pPr><w:numPr><w:ilvl w:val="%d"/><w:numId w:val="4"/></w:numPr></w:pPr>`, level) +
			wordRun("", "<w:t>"+text+"</w:t>") + "</w:p>"
	}
	parts := docxtest.Parts(wordTableXML(numbered(0, "")+"|Nà Một", numbered(1, "")+"|An", numbered(1, "")+"|Bình",
		numbered(0, "")+"|Nà Hai", numbered(1, "")+"|"+numbered(1, "Chi")))
	parts["word/numbering.xml"] = `<w:numbering><w:abstractNum w:abstractNumId="0">
		<w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="upperRoman"/><w:lvlText w:val="%1"/></w:lvl>
		<w:lvl w:ilvl="1"><w:start w:val="1"/><w:numFmt w:val="decimal"/><w:lvlText w:val="%2."/></w:lvl>
		</w:abstractNum><w:num w:numId="4"><w:abstractNumId w:val="0"/></w:num></w:numbering>`
	if got, want := sheetsOfWord(t, parts), "I|Nà Một / 1.|An / 2.|Bình / II|Nà Hai / 1.|Chi"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestAWordFileWithoutAReadableListIsRefusedWithAdvice(t *testing.T) {
	checkRefusal(t, "no table", docxtest.File(t, "1. Ma Văn Một"), "Convert Text to Table")
	checkRefusal(t, "rich text", []byte(`{\rtf1\ansi`), "Word Document (*.docx)")
	endless := docxtest.Parts(strings.Repeat("<w:p/>", 500_001))
	checkRefusal(t, "too many paragraphs", docxtest.Zip(t, endless), "too long")
}

func TestTheTextAndLinesOfAWordFileCountTowardsItsLimits(t *testing.T) {
	list, repeat := wordTableXML("STT|Tên", "1|An"), strings.Repeat
	for name, c := range map[string]struct{ body, refusal string }{
		"lines in one text": {docxtest.Paragraph(repeat("a\n", 600_000)) + list, "too long"},
		"a long cell":       {wordTableXML("STT|Tên", "1|"+repeat("a", 2<<20)), "content is too large"},
		"long paragraphs":   {list + repeat(docxtest.Paragraph(repeat("a", 100_000)), 20), "content is too large"},
		"many usual rows":   {wordTableXML(slices.Repeat([]string{"1|" + repeat("a", 1000)}, 2000)...), ""},
	} {
		_, err := readWithinLimits(t, docxtest.Zip(t, docxtest.Parts(c.body)))
		if (err == nil) != (c.refusal == "") || !strings.Contains(fmt.Sprint(err), c.refusal) {
			t.Errorf("%s: got %v, want %q", name, err, c.refusal)
		}
	}
}

func TestSearchingANumberedListCountsTowardsTheLimits(t *testing.T) {
	const item = `<w:p><w:pPr><w:numPr><w:numId w:val="4"/></w:numPr></w:pPr></w:p>`
	for name, level := range map[string]string{
		"attributes": "<w:lvl " + strings.Repeat(`a="" `, 50_000) + `w:ilvl="0"/>`,
		"elements":   `<w:lvl w:ilvl="0">` + strings.Repeat("<a/>", 50_000) + "</w:lvl>",
	} {
		parts := docxtest.Parts(wordTableXML("1|" + strings.Repeat(item, 3000)))
		parts["word/numbering.xml"] = `<w:numbering><w:abstractNum w:abstractNumId="0">` + level +
			`</w:abstractNum><w:num w:numId="4"><w:abstractNumId w:val="0"/></w:num></w:numbering>`
		checkRefusal(t, name, docxtest.Zip(t, parts), "too long")
	}
}

// BenchmarkWordRunWithALongFormat reads the same elements in two runs and in one, which should take about as long.
func BenchmarkWordRunWithALongFormat(b *testing.B) {
	many := strings.Repeat("<a/>", 10_000)
	for name, runs := range map[string]string{"two": wordRun(many, "") + wordRun("", many), "one": wordRun(many, many)} {
		file := docxtest.Zip(b, docxtest.Parts(wordTableXML("1|<w:p>"+runs+"</w:p>")))
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				testkit.Must(Open(Bytes(file), Hint{}))
			}
		})
	}
}

// BenchmarkWordList reads 2,000 rows of ten cells that are formatted as Word does it.
func BenchmarkWordList(b *testing.B) {
	const format = `<w:rFonts w:ascii="Times New Roman" w:hAnsi="Times New Roman" w:cs="Times New Roman"/>` +
		`<w:sz w:val="26"/><w:szCs w:val="26"/>`
	cell := wordCell(`<w:tcW w:w="1500" w:type="dxa"/><w:vAlign w:val="center"/>`, `<w:p w:rsidR="00A1"><w:pPr>`+
		`<w:jc w:val="center"/><w:rPr>`+format+"</w:rPr></w:pPr>"+wordRun(format, "<w:t>Lò Văn Thử</w:t>")+"</w:p>")
	file := docxtest.Zip(b, docxtest.Parts("<w:tbl>"+strings.Repeat("<w:tr>"+strings.Repeat(cell, 10)+"</w:tr>", 2000)+
		"</w:tbl>"))
	for b.Loop() {
		for _, err := range testkit.Must(Open(Bytes(file), Hint{})).Sheets[0].Rows() {
			testkit.Check(b, err)
		}
	}
}
