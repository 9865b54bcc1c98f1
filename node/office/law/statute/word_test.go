package statute

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

func run(text string) string { return `<w:r><w:t>` + text + `</w:t></w:r>` }

func fieldStep(step string) string { return `<w:r><w:fldChar w:fldCharType="` + step + `"/></w:r>` }

func readParts(t *testing.T, parts map[string]string) []Article {
	t.Helper()
	draft, err := FromWord(docxtest.Zip(t, parts))
	if err != nil {
		t.Fatal(err)
	}
	return draft.Articles
}

func TestWordIsReadAsItIsShown(t *testing.T) {
	cell := func(text string) string { return `<w:tc>` + docxtest.Paragraph(text) + `</w:tc>` }
	for want, body := range map[string]string{
		"Được 5 ngày.": `<w:p>` + run("Được ") + `<w:del>` + run("3") + `</w:del><w:moveFrom>` + run("4") +
			`</w:moveFrom><w:ins>` + run("5") + `</w:ins>` + run(" ngày.") + `</w:p>`,
		"Được Thả.": `<w:p><w:pPr><w:rPr><w:del/></w:rPr></w:pPr>` + run("Được ") + `</w:p>` + docxtest.Paragraph("Thả."),
		"Xem mẫu.": `<w:p>` + run("Xem ") + fieldStep("begin") + `<w:r><w:instrText>REF</w:instrText></w:r>` + run("mã") +
			fieldStep("separate") + run("mẫu.") + fieldStep("end") + `<w:r><w:footnoteReference w:id="1"/></w:r></w:p>`,
		"Một lần.": `<w:p><mc:Choice>` + run("Một lần.") + `</mc:Choice><mc:Fallback>` + run("Một lần.") +
			`</mc:Fallback><w:r><w:rPr><w:vanish/></w:rPr><w:t>ẩn</w:t></w:r></w:p>`,
		"Rộng ≥5 m²": `<w:p>` + run("Rộng ") + `<w:r><w:sym w:font="Symbol" w:char="F0B3"/></w:r>` + run("5 m") +
			`<w:r><w:rPr><w:vertAlign w:val="superscript"/></w:rPr><w:t>2</w:t></w:r></w:p>`,
		"Được thả:\na) Diều.": `<w:p><w:r><w:t>Được</w:t><w:br/><w:t>thả:</w:t><w:br/><w:t>a) Diều.</w:t></w:r></w:p>`,
		"Diều | | 5 đồng":     `<w:tbl><w:tr>` + cell("Diều") + cell("") + cell("5 đồng") + `</w:tr></w:tbl>`,
		"Điều kiện.":          docxtest.Paragraph("Ðie\u0302\u0300u\u00a0 kie\u0323", "\u0302n."),
	} {
		checkParts(t, readParts(t, docxtest.Parts(docxtest.Paragraph("Điều 1. Phạm vi")+body)),
			Article{"1", "Phạm vi", want})
	}
}

func TestAutomaticNumbersAreWritten(t *testing.T) {
	level := func(i int, format, pattern string) string {
		return fmt.Sprintf(`<w:lvl w:ilvl="%d"><w:start w:val="1"/><w:numFmt w:val="%s"/><w:lvlText w:val="%s"/></w:lvl>`,
			i, format, pattern)
	}
	item := func(list, level int, text string) string {
		return fmt.Sprintf(`<w:p><w:pPr><w:numPr><w:ilvl w:val="%d"/><w:numId w:val="%d"/></w:numPr></w:pPr>%s</w:p>`,
			level, list, run(text))
	}
	article := `<w:p><w:pPr><w:pStyle w:val="Child"/></w:pPr>` + run("Diều") + `</w:p>`
	point := item(1, 2, "Được;")
	parts := docxtest.Parts(article + item(1, 1, "Gồm:") + strings.Repeat(point, 4) + item(2, 0, "Được;") + point +
		article + item(1, 1, "Một.") + item(3, 1, "Bảy.") + item(3, 1, "Tám."))
	parts["word/styles.xml"] = `<w:styles><w:style w:styleId="Child"><w:basedOn w:val="Article"/></w:style>` +
		`<w:style w:styleId="Article"><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style></w:styles>`
	parts["word/numbering.xml"] = `<w:numbering><w:abstractNum w:abstractNumId="0">` + level(0, "decimal", "Điều %1.") +
		level(1, "decimal", "%2.") + level(2, "lowerLetter", "%3)") + `</w:abstractNum>` +
		`<w:abstractNum w:abstractNumId="1">` + level(0, "none", "đ)") + `</w:abstractNum>` +
		`<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num><w:num w:numId="2"><w:abstractNumId w:val="1"/></w:num>` +
		`<w:num w:numId="3"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="1"><w:startOverride w:val="7"/>` +
		`</w:lvlOverride></w:num></w:numbering>`
	checkParts(t, readParts(t, parts),
		Article{"1", "Diều", "1. Gồm:\na) Được;\nb) Được;\nc) Được;\nd) Được;\nđ) Được;\ne) Được;"},
		Article{"2", "Diều", "1. Một.\n7. Bảy.\n8. Tám."})
}

func TestUnreadableWordFilesAreRefused(t *testing.T) {
	var bomb bytes.Buffer
	archive := zip.NewWriter(&bomb)
	_, err := archive.CreateRaw(&zip.FileHeader{Name: docxtest.Body, UncompressedSize64: 1 << 30})
	if err := errors.Join(err, archive.Close()); err != nil {
		t.Fatal(err)
	}
	body := func(xml string) []byte { return docxtest.Zip(t, docxtest.Parts(xml)) }
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"empty":      {nil, docx.ErrNotWord},
		"doc":        {[]byte("\xd0\xcf\x11\xe0"), docx.ErrOldFormat},
		"rtf":        {[]byte(`{\rtf1}`), docx.ErrOldFormat},
		"odt":        {docxtest.Zip(t, map[string]string{"mimetype": "", "content.xml": ""}), docx.ErrOpenDocument},
		"password":   {[]byte("\xd0\xcf\x11\xe0E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00"), upload.ErrPassword},
		"cut short":  {docxtest.File(t, "Điều 1.")[:200], upload.ErrDamaged},
		"broken XML": {body(`<w:p>`), upload.ErrDamaged},
		"open field": {body(`<w:p>` + run("Được") + fieldStep("begin") + run("thả") + `</w:p>`), upload.ErrDamaged},
		"deep":       {body(strings.Repeat("<w:p>", 200) + strings.Repeat("</w:p>", 200)), upload.ErrDamaged},
		"embedded":   {body(`<w:altChunk/>`), errEmbedded},
		"pictures":   {body(`<w:p>` + run("Nghị định") + `<a:blip/></w:p>`), errPictures},
		"TCVN3":      {docxtest.File(t, "§iÒu 1. Ph¹m vi ®iÒu chØnh cña luËt nµy"), errOldFont},
		"VNI":        {docxtest.File(t, "Ñieàu 1. Phaïm vi ñieàu chænh cuûa luaät naøy"), errOldFont},
		"no accents": {docxtest.File(t, "Dieu 1. Pham vi dieu chinh cua luat nay"), errNoAccents},
		"large":      {make([]byte, MaxFileBytes+1), errTooLarge},
		"bomb":       {bomb.Bytes(), errTooLarge},
		"long":       {docxtest.File(t, strings.Repeat("a", MaxTextBytes+1)), errTooLong},
	} {
		if _, err := FromWord(c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func FuzzFromWord(f *testing.F) {
	f.Add(`<w:tr><w:tc>` + docxtest.Paragraph("Điều 1. Bãi bỏ Luật số 1/2020/QH14.") + `</w:tc><w:tc/></w:tr>`)
	f.Fuzz(func(t *testing.T, body string) {
		if draft, err := FromWord(docxtest.Zip(t, docxtest.Parts(body))); err == nil && len(draft.Articles) == 0 {
			t.Error("a text without parts was accepted")
		}
	})
}

func TestWordKeepsTheMeaningOrPointsToTheOriginal(t *testing.T) {
	styled := func(properties, text string) string {
		return `<w:r><w:rPr>` + properties + `</w:rPr><w:t>` + text + `</w:t></w:r>`
	}
	cell := func(properties, text string) string {
		return `<w:tc><w:tcPr>` + properties + `</w:tcPr>` + docxtest.Paragraph(text) + `</w:tc>`
	}
	const starts, goesOn, raised = `<w:vMerge w:val="restart"/>`, `<w:vMerge/>`, `<w:vertAlign w:val="superscript"/>`
	const symbolFont = `<w:rFonts w:ascii="Symbol" w:hAnsi="Symbol"/>`
	for name, c := range map[string]struct{ runs, table, want string }{
		"struck":       {runs: styled(`<w:strike/>`, "15") + run("10 ngày"), want: "10 ngày"},
		"struck twice": {runs: styled(`<w:dstrike/>`, "15") + styled(`<w:strike w:val="0"/>`, "10"), want: "10"},
		"hidden style": {runs: styled(`<w:rStyle w:val="Child"/>`, "15") + run("10"), want: "10"},
		"struck style": {runs: `<w:pPr><w:pStyle w:val="Old"/></w:pPr>` + run("15") +
			styled(`<w:strike w:val="0"/>`, "10"), want: "10"},
		"raised style":  {runs: run("5×10") + styled(`<w:rStyle w:val="Up"/>`, "6"), want: "5×10⁶"},
		"lifted":        {runs: run("5×10") + styled(`<w:position w:val="8"/>`, "6"), want: "5×10⁶"},
		"signed power":  {runs: run("10") + styled(raised, "-3"), want: "10⁻³"},
		"raised letter": {runs: run("2") + styled(raised, "k"), want: "2^(k)"},
		"symbol font":   {runs: run("5 \uf0a3 6 \uf0e5"), want: "5 ≤ 6 [xem bản gốc]"},
		"typed symbol":  {runs: styled(symbolFont, "³ 2,5 ≤") + run(" m³"), want: "≥ 2,5 ≤ m³"},
		"greek letters": {runs: styled(symbolFont, "ab"), want: "[xem bản gốc]"},
		"symbol style":  {runs: styled(`<w:rStyle w:val="Sign"/>`, "£"), want: "≤"},
		"wingdings":     {runs: styled(`<w:rFonts w:hAnsi="Wingdings"/>`, "a\uf0a3"), want: "a [xem bản gốc]"},
		"boxes": {runs: `<w:r><w:sym w:font="Wingdings" w:char="F0A8"/><w:t>Có</w:t>` +
			`<w:sym w:font="Wingdings" w:char="F0FE"/></w:r>`, want: "□Có [xem bản gốc]"},
		"formula": {runs: run("Bằng") +
			`<m:oMath><m:sSup><m:r><m:t>10</m:t></m:r><m:r><m:t>6</m:t></m:r></m:sSup></m:oMath>` +
			run("đồng"), want: "Bằng [xem bản gốc] đồng"},
		"old formula": {runs: `<w:r><w:object><v:imagedata/></w:object></w:r>`, want: "[xem bản gốc]"},
		"formula field": {runs: fieldStep("begin") + `<w:r><w:instrText> EQ \f(1,2)</w:instrText></w:r>` + fieldStep("end"),
			want: "[xem bản gốc]"},
		"split field": {runs: fieldStep("begin") + `<w:r><w:instrText>eq</w:instrText></w:r>` +
			`<w:r><w:instrText> \f(1,2)</w:instrText></w:r>` + fieldStep("end"), want: "[xem bản gốc]"},
		"simple field":    {runs: `<w:fldSimple w:instr=" EQ \f(1,2)"/>`, want: "[xem bản gốc]"},
		"misplaced table": {runs: styled(`<w:tbl/><w:tr/>`, "10"), want: "10"},
		"picture": {runs: `<w:r><w:drawing><a:blip/></w:drawing></w:r>` + run(strings.Repeat("ở", 70)),
			want: "[xem bản gốc] " + strings.Repeat("ở", 70)},
		"unknown": {runs: run("Được") + `<w:r><w:novelty><w:t>7</w:t></w:novelty></w:r>`, want: "Được [xem bản gốc]"},
		"merged cells": {table: `<w:tr>` + cell(`<w:gridSpan w:val="2"/>`, "Diều") + cell(starts, "5 đồng") +
			`</w:tr><w:tr>` + cell(starts, "Sáo") + cell("", "nhỏ") + cell(goesOn, "") + `</w:tr><w:tr>` +
			cell(goesOn, "") + cell("", "lớn") + cell("", "") + `</w:tr>`,
			want: "Diều | Diều | 5 đồng\nSáo | nhỏ | 5 đồng\nSáo | lớn |"},
		"merged columns": {table: `<w:tr>` + cell(`<w:gridSpan w:val="3"/>`, "Mức thu") + `</w:tr><w:tr>` +
			cell("", "Diều") + cell(`<w:gridSpan w:val="2"/>`+starts, "Miễn") + `</w:tr><w:tr>` +
			cell("", "Sáo") + cell(`<w:gridSpan w:val="2"/>`+goesOn, "") + `</w:tr><w:tr>` +
			cell("", "Cờ") + cell(`<w:hMerge w:val="restart"/>`, "5") + cell(`<w:hMerge/>`, "") + `</w:tr>`,
			want: "Mức thu\nDiều | Miễn | Miễn\nSáo | Miễn | Miễn\nCờ | 5 | 5"},
	} {
		parts := docxtest.Parts(docxtest.Paragraph("Điều 1. Phạm vi điều chỉnh") + `<w:p>` + c.runs + `</w:p><w:tbl>` +
			c.table + `</w:tbl>`)
		parts["word/styles.xml"] = `<w:styles><w:style w:styleId="Child"><w:basedOn w:val="Hidden"/></w:style>` +
			`<w:style w:styleId="Hidden"><w:rPr><w:vanish/></w:rPr></w:style>` +
			`<w:style w:styleId="Old"><w:rPr><w:strike/></w:rPr></w:style>` +
			`<w:style w:styleId="Sign"><w:rPr>` + symbolFont + `</w:rPr></w:style>` +
			`<w:style w:styleId="Up"><w:rPr>` + raised + `</w:rPr></w:style></w:styles>`
		if got := readParts(t, parts)[0].Text; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAFractionDrawnAsATablePointsToTheOriginal(t *testing.T) {
	const line, grid = `<w:tcBorders><w:bottom w:val="single"/></w:tcBorders>`,
		`<w:tblPr><w:tblBorders><w:left w:val="single"/><w:insideH w:val="single"/></w:tblBorders></w:tblPr>`
	cell := func(format, text string) string {
		return `<w:tc><w:tcPr>` + format + `</w:tcPr>` + docxtest.Paragraph(text) + `</w:tc>`
	}
	row := func(cells ...string) string { return `<w:tr>` + strings.Join(cells, "") + `</w:tr>` }
	above, below := cell("", "Số hộ nghèo"), cell("", "Tổng số hộ")
	for name, c := range map[string]struct {
		rows   string
		marked bool
	}{
		"beside a merged sign": {row(cell(`<w:vMerge w:val="restart"/>`, "Tỷ lệ ="), above) +
			row(cell(`<w:vMerge/>`, ""), below), true},
		"in one cell": {row(cell("", "Tỷ lệ"), cell("", "="),
			`<w:tc>`+docxtest.Paragraph("Số hộ nghèo")+docxtest.Paragraph("Tổng số hộ")+`</w:tc>`), true},
		"with a border as its bar": {row(cell(line, "Số hộ nghèo"), cell("", "x 100")) + row(below, cell("", "")), true},
		"with a bar of dashes":     {row(above) + row(cell("", "-------")) + row(below), true},
		"a table without lines":    {row(above, cell("", "5")) + row(below, cell("", "9")), false},
		"a table with a grid":      {grid + row(cell(line, "Số hộ nghèo"), cell("", "5")) + row(below, cell("", "9")), false},
		"a comparison":             {row(above, cell("", ">= 5")) + row(below, cell("", "3 = 1 + 2")), false},
	} {
		text := readParts(t, docxtest.Parts(docxtest.Paragraph("Điều 1. Phạm vi")+`<w:tbl>`+c.rows+`</w:tbl>`))[0].Text
		if strings.Contains(text, "[xem bản gốc]") != c.marked || !strings.Contains(text, "Tổng số hộ") {
			t.Errorf("%s is read as %q", name, text)
		}
	}
}
