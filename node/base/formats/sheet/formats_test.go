package sheet

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/encoding/unicode"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// sameTable has a title across three columns, a hamlet across two rows, a struck row and a hidden one.
const sameTable = `1: DANH SÁCH +2
2: Thôn|Họ và tên|Số tiền (triệu đồng)
3: Nà Một|Lò Văn Thử|1.125 number
4: Nà Một repeated|Ma Văn Hủy struck|2 number struck
6 hidden: Nà Hai|Vi Thị Ẩn & con|1500 number`

func sameTableAsXLSX(t *testing.T) []byte {
	f := excelize.NewFile()
	const name = "Sheet1"
	struck := testkit.Must(f.NewStyle(&excelize.Style{Font: &excelize.Font{Strike: true}}))
	testkit.Check(t, errors.Join(
		f.SetSheetRow(name, "A1", &[]any{"DANH SÁCH"}), f.MergeCell(name, "A1", "C1"),
		f.SetSheetRow(name, "A2", &[]any{"Thôn", "Họ và tên", "Số tiền (triệu đồng)"}),
		f.SetSheetRow(name, "A3", &[]any{"Nà Một", "Lò Văn Thử", 1.125}), f.MergeCell(name, "A3", "A4"),
		f.SetSheetRow(name, "B4", &[]any{"Ma Văn Hủy", 2}), f.SetCellStyle(name, "B4", "C4", struck),
		f.SetSheetRow(name, "A6", &[]any{"Nà Hai", "Vi Thị Ẩn & con", 1500}), f.SetRowVisible(name, 6, false),
	))
	return testkit.Must(f.WriteToBuffer()).Bytes()
}

func sameTableAsXLS() []byte {
	const struck, strikeBit, hiddenBit = 1, 0x08, 0x20
	font := func(flags int) []byte { return biff(recordFont, 0, flags, [10]byte{}, "\x05\x00Arial") }
	text := func(row, column, style int, s string) []byte {
		return biff(recordLabel, row, column, style, len(testbook.Wide(s)), "\x01", testbook.Wide(s))
	}
	return testbook.Old{
		Globals: slices.Concat(font(0), font(strikeBit),
			biff(recordXF, 0, 0, [16]byte{}), biff(recordXF, 1, 0, [16]byte{})),
		Sheet: slices.Concat(
			text(0, 0, 0, "DANH SÁCH"),
			text(1, 0, 0, "Thôn"), text(1, 1, 0, "Họ và tên"), text(1, 2, 0, "Số tiền (triệu đồng)"),
			text(2, 0, 0, "Nà Một"), text(2, 1, 0, "Lò Văn Thử"), biff(recordNumber, 2, 2, 0, 1.125),
			text(3, 1, struck, "Ma Văn Hủy"), biff(recordNumber, 3, 2, struck, 2.0),
			text(5, 0, 0, "Nà Hai"), text(5, 1, 0, "Vi Thị Ẩn & con"), biff(recordNumber, 5, 2, 0, 1500.0),
			biff(recordRow, 5, [10]byte{}, uint32(hiddenBit)), biff(recordMergeCells, 2, 0, 0, 0, 2, 2, 3, 0, 0),
		),
	}.Bytes()
}

func xmlWorkbook(content string) string {
	return `<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?>
<Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"
 xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">` +
		content + "</Workbook>\n"
}

func xmlTable(name, rows string) string {
	return `<Worksheet ss:Name="` + name + `"><Table>` + rows + "</Table></Worksheet>"
}

func xmlCell(attributes, kind, value string) string {
	return fmt.Sprintf(`<Cell %s><Data ss:Type="%s">%s</Data></Cell>`, attributes, kind, value)
}

func xmlText(text string) string { return xmlCell("", "String", text) }

var sameTableAsXML = xmlWorkbook(`<Styles><Style ss:ID="Default"/>
<Style ss:ID="x"><Font ss:StrikeThrough="1"/></Style></Styles>` + xmlTable("A",
	"<Row>"+xmlCell(`ss:MergeAcross="2"`, "String", "DANH SÁCH")+"</Row>"+
		"<Row>"+xmlText("Thôn")+xmlText("Họ và tên")+xmlText("Số tiền (triệu đồng)")+"</Row>"+
		"<Row>"+xmlCell(`ss:MergeDown="1"`, "String", "Nà Một")+xmlText("Lò Văn Thử")+xmlCell("", "Number", "1.125")+
		`</Row><Row ss:StyleID="x">`+xmlCell(`ss:Index="2"`, "String", "Ma Văn Hủy")+xmlCell("", "Number", "2")+
		`</Row><Row ss:Index="6" ss:Hidden="1">`+xmlText("Nà Hai")+xmlText("Vi Thị Ẩn & con")+
		xmlCell("", "Number", "1500")+"</Row>"))

const sameTableAsHTML = `<html><head><style><!-- td.a, .b {text-decoration: line-through} .c {display:none} --></style>
<table><tr><td colspan=3>DANH SÁCH</td></tr><tr><th>Thôn<th>Họ và tên<th>Số tiền (triệu đồng)</tr>
<tr><td rowspan=2>Nà Một<td>Lò Văn Thử<td x:num="1.125">1,125</tr>
<tr><td class=a>Ma Văn Hủy<td x:num><span class="z b">2</span></tr><tr></tr>
<tr class=c><td>Nà Hai<td>Vi Thị Ẩn &amp; con<td sdval="1500">1.500</table>`

func asUTF16(text string) []byte {
	return testkit.Must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes([]byte(text)))
}

func TestEveryFormatGivesTheSameRows(t *testing.T) {
	// Delimited text has no formatting, so its merged cell is written out, and only its texts are compared.
	delimited := "DANH SÁCH\nThôn;Họ và tên;Số tiền (triệu đồng)\nNà Một;Lò Văn Thử;1.125\nNà Một;Ma Văn Hủy;2\n\n" +
		"Nà Hai;Vi Thị Ẩn & con;1500\n"
	plain := strings.NewReplacer(" +2", "", " number", "", " repeated", "", " struck", "", " hidden", "").
		Replace(sameTable)
	for format, c := range map[string]struct {
		content []byte
		want    string
	}{
		".xlsx":           {sameTableAsXLSX(t), sameTable},
		".xls":            {sameTableAsXLS(), sameTable},
		"XML":             {[]byte(sameTableAsXML), sameTable},
		"XML with a mark": {[]byte("\ufeff" + sameTableAsXML), sameTable},
		"XML in UTF-16":   {asUTF16(sameTableAsXML), sameTable},
		"a web page":      {[]byte(sameTableAsHTML), sameTable},
		"CSV":             {[]byte(delimited), plain},
		"Unicode text":    {asUTF16(strings.ReplaceAll(delimited, ";", "\t")), plain},
	} {
		got, err := described(c.content)
		var lines []string
		for line := range strings.SplitSeq(got, "\n") {
			_, line, _ = strings.Cut(line, " ") // the sheet's name
			lines = append(lines, strings.TrimRight(line, "|"))
		}
		if got = strings.Join(lines, "\n"); got != c.want {
			t.Errorf("%s gives %v\n%s", format, err, got)
		}
	}
}

func TestXMLCellsKeepTheirTypesAndStyles(t *testing.T) {
	const styles = `<Styles><Style ss:ID="Default"><Font ss:FontName="Arial"/></Style>
<Style ss:ID="code"><NumberFormat ss:Format="000000"/></Style>
<Style ss:ID="rate"><NumberFormat ss:Format="Percent"/></Style>
<Style ss:ID="day"><NumberFormat ss:Format="Short Date"/></Style>
<Style ss:ID="std"><NumberFormat ss:Format="Standard"/></Style>
<Style ss:ID="month"><NumberFormat ss:Format="mm/yyyy"/></Style><Style ss:ID="red"><Font ss:Color="#FF0000"/></Style>
<Style ss:ID="child" ss:Parent="red"><NumberFormat ss:Format="0&quot; nghìn&quot;"/></Style>
<Style ss:ID="old"><Font ss:FontName=".VnTime"/></Style><Style ss:ID="x"><Font ss:StrikeThrough="1"/></Style></Styles>`
	styled := func(id, kind, value string) string { return xmlCell(`ss:StyleID="`+id+`"`, kind, value) }
	for _, c := range [][2]string{
		{styled("code", "Number", "1048") + styled("rate", "Number", " 0.5\n"), "001048 number|0.5 number as 50%"},
		{styled("day", "Number", "46371") + styled("std", "Number", "46371"), "2026-12-15 00:00:00 date|46371 number"},
		{styled("child", "Number", "30") + styled("unknown", "Number", "1.5E3"),
			"30 number tinted as 30 nghìn|1500 number"},
		{styled("month", "DateTime", "2026-12-01T00:00:00.000"), "2026-12-01 00:00:00 date as 12/2026"},
		{xmlCell("", "DateTime", "1899-12-31T08:30:00") + xmlCell("", "Number", "x"), "08:30|x"},
		{xmlCell("", "Boolean", "1") + xmlCell("", "Error", "#N/A"), "true|#N/A failed"},
		{styled("old", "String", "ThÞ") + xmlText("0123") + xmlText("a&#10;b&nbsp;"), "Thị|0123|a\nb"},
		{`<Cell ss:Formula="=1+1"/>` + xmlCell(`ss:Formula="=1"`, "Number", "1"), "==… failed|=1 number"},
		{xmlCell(`ss:Formula='=""'`, "String", "") + xmlText("<![CDATA[a < b]]>"), "|a < b"},
		{styled("x", "String", "<S>Cũ</S><Font> Mới</Font>") + xmlText("<S>Cũ</S>"), "Cũ Mới partly struck|Cũ struck"},
		{xmlCell(`ss:MergeAcross="1"`, "String", "a") + "<Cell/>" + xmlText("b"), "a +1|||b"},
		{`<Cell><Data ss:Type="String">a</Data><Comment><ss:Data><B>b</B></ss:Data></Comment></Cell>`, "a"},
	} {
		cells, want := c[0], c[1]
		content := xmlWorkbook(styles + xmlTable("A", "<Row>"+cells+"</Row>"))
		if got, err := described([]byte(content)); got != "A 1: "+want {
			t.Errorf("%s\ngot %q, %v; want %q", cells, got, err, want)
		}
	}
}

func TestXMLSheetsStayApartAndHiddenOnesAreNamed(t *testing.T) {
	hidden := `<Worksheet ss:Name="Ẩn"><Table><Row>` + xmlText("c") +
		"</Row></Table><WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>"
	text := xmlWorkbook(`<Styles><Style ss:ID="x"><Font ss:StrikeThrough="1"/></Style></Styles>` +
		xmlTable("Tháng 12", "<Row>"+xmlText("Lò")+"</Row>") + `<Worksheet ss:Name="Trống"/>` + hidden +
		xmlTable("Tháng 11", `<Column ss:Index="2" ss:StyleID="x"/><Row ss:Span="1"/><Row>`+
			xmlText("a")+xmlText("b")+"</Row>"))
	for _, content := range [][]byte{[]byte(text), asUTF16(text)} {
		got, err := described(content)
		testkit.Check(t, err)
		testkit.Equal(t, "the rows", got, "Tháng 12 1: Lò\nTháng 11 3: a|b struck")
		testkit.Equal(t, "hidden sheets", testkit.Must(Open(Bytes(content), Hint{})).Hidden, "[Ẩn]")
	}
}

func TestWorkbooksNameTheirHiddenSheets(t *testing.T) {
	f := excelize.NewFile()
	testkit.Must(f.NewSheet("Đã chết"))
	testkit.Check(t, errors.Join(f.SetSheetVisible("Đã chết", false), f.SetCellValue("Sheet1", "A1", time.Now())))
	book := testkit.Must(Open(Bytes(testkit.Must(f.WriteToBuffer()).Bytes()), Hint{}))
	testkit.Equal(t, "in .xlsx", book.Hidden, "[Đã chết]")
	testkit.Equal(t, "in .xls", len(testkit.Must(Open(File("testdata/list.xls"), Hint{})).Hidden), 1)
}

func TestFaultyXMLAndWebArchivesAreRefusedWithoutQuotingThem(t *testing.T) {
	for content, want := range map[string]string{
		sameTableAsXML[:len(sameTableAsXML)-12]:                        "cut off",
		sameTableAsXML[:strings.Index(sameTableAsXML, "Lò Văn")+3]:     "cut off",
		xmlWorkbook(xmlTable("A", "<Row>"+xmlText("Lò < 5")+"</Row>")): "faulty in line 3",
		strings.Replace(sameTableAsXML, "1.0", "2.0", 1):               "damaged",
		"MIME-Version: 1.0\nX-Document-Type: Workbook\n":               "save it as .xlsx",
		`<html><frameset><frame src="a_files/sheet001.htm">`:           "save it as .xlsx",
	} {
		if _, err := readWithinLimits(t, []byte(content)); err == nil || !strings.Contains(err.Error(), want) ||
			strings.Contains(err.Error(), "Lò") {
			t.Errorf("%.60q…: got %v, want %q", content, err, want)
		}
	}
}

func TestWebPagesKeepParagraphsApartAndDatesAndCodesAsText(t *testing.T) {
	for _, c := range [][2]string{
		{"<td><p>Giấy khai sinh</p><p>Học bạ</p><td>a<br>b", "Giấy khai sinh\nHọc bạ|a\nb"},
		{`<td><s>Cũ</s> Mới<td><del><b>Cũ</b></del><td><font color="red">Đỏ</font>`,
			"Cũ Mới partly struck|Cũ struck|Đỏ tinted"},
		{`<td x:num="46371">15.12.2026<td x:num="1048">001048<td sdval="0.5">50%`, "15.12.2026|001048|50%"},
		{`<td style="text-decoration:none;color:#000">1.125<td x:num="0.5">0,50`, "1.125|0.5 number"},
	} {
		cells, want := c[0], c[1]
		if got, err := described([]byte("<table><tr>" + cells + "</table>")); got != " 1: "+want {
			t.Errorf("%s\ngot %q, %v; want %q", cells, got, err, want)
		}
	}
}

func TestAnXLSFormulaThatWasNeverCalculatedHasFailed(t *testing.T) {
	const reference, area = "\x44\x01\x00\x04\xc0", "\x25\x00\x00\x05\x00\x01\xc0\x01\xc0"
	for tokens, want := range map[string]string{
		reference + reference + "\x05\x15":     "==… failed", // (E2*E2)
		area + "\x19\x10\x00\x00":              "==… failed", // SUM
		reference + "\x1e\x00\x00\x41\x1b\x00": "==… failed", // ROUND
		reference:                              "",
		reference + reference + "\x08":         "", // E2&E2
		reference + "\x17\x00\x00" + reference + "\x13\x42\x03\x01\x00": "", // IF(E2,"",-E2)
		reference + "\x01\x05": "", // a token that isn't known
	} {
		formula := biff(recordFormula, 0, 0, 0, 3, 0, 0, 0xffff, [6]byte{}, len(tokens), tokens)
		content := testbook.Old{Sheet: bytes.Join([][]byte{formula, biff(recordNumber, 0, 1, 0, 1.0)}, nil)}.Bytes()
		if got, err := described(content); got != "A 1: "+want+"|1 number" {
			t.Errorf("% x: got %q, %v", tokens, got, err)
		}
	}
}
