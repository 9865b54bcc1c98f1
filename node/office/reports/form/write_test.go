package form

import (
	"os"
	"path"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

const (
	firstSheet = "xl/worksheets/sheet1.xml"
	firstTable = "xl/tables/table1.xml"

	fiveHamlets = "B4=Một;Hai;Ba|B6+1=Bốn|B6+2=Năm|C4=1;2;3|C6+1=4|C6+2=5"
)

// edited returns a file of testdata with replacements in its parts, which are given as pairs.
func edited(name string, pairs ...string) []byte {
	files := map[string]string{}
	for _, p := range must(forUpload.readParts(must(os.ReadFile("testdata/" + name + ".xlsx")))) {
		files[p.name] = strings.NewReplacer(pairs...).Replace(string(p.content))
	}
	return testbook.Zip(files)
}

// saved returns the parts of a book, and checks that none of them refers to a part that is missing.
func saved(t *testing.T, name string, b *Book) parts {
	t.Helper()
	content := must(b.Bytes())
	testbook.Keep(t, "form-"+name, content)
	all := must(forUpload.readParts(content))
	for key, p := range all {
		owner := path.Join(path.Dir(path.Dir(key)), strings.TrimSuffix(path.Base(key), ".rels"))
		if found := all.related(owner, ""); len(p.links) > 0 && len(found) != len(p.links) {
			t.Errorf("%s refers to %v, but only %d are there", p.name, p.links, len(found))
		}
		if strings.Contains(string(p.content), "calcChain") {
			t.Errorf("%s mentions the calculation chain", p.name)
		}
	}
	return all
}

func (all parts) has(t *testing.T, name string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if xml := string(all[upload.PartKey(name)].content); !strings.Contains(xml, text) {
			t.Errorf("%s lacks %s:\n%s", name, text, xml)
		}
	}
}

func filled(template []byte, values string) *Book {
	return must(must(Read(template, nil)).Fill("Xã Thử", day, must(Decode(values))))
}

func TestOfficeFilesKeepAndComputeArrayFormulas(t *testing.T) {
	template := edited("form-array-formula")
	b := filled(template, "C4=2;0;1")
	shows(t, b, "C7=50;|D7=40")
	saved(t, "array", b).has(t, firstSheet, `<c r="C7" s="1"><f t="array" ref="C7">SUM(C4:C6*D4:D6)</f><v>50</v>`)
	sum := total(must(Read(template, nil)), "C4=2;0;1", "C4=1;1;0")
	saved(t, "array-total", sum).has(t, firstSheet, `<f t="array" ref="C7">SUM(C4:C6*D4:D6)</f><v>80</v>`)
}

func TestArrayFormulasThatSpreadsheetsComputeDifferentlyAreLeftToThem(t *testing.T) {
	for _, formula := range []string{"SUM(C4:C6&gt;0)", "SUM(C4:C6*D4:D5)", "C4:C6*D4:D6"} {
		if b := filled(edited("form-array-formula", "SUM(C4:C6*D4:D6)", formula), "C4=2;0;1"); b.Computed() {
			t.Errorf("%s gave %s", formula, b.Text(Ref{Row: 7, Col: 3}))
		}
	}
}

func TestOfficeFilesHaveArrayFormulasInAddedRows(t *testing.T) {
	down := edited("form-as-table", `<c r="D4" s="1"/>`, `<c r="D4" s="1"><f t="array" ref="D4:D6">C4:C6*4</f><v>0</v></c>`)
	all := saved(t, "array-down", filled(down, fiveHamlets))
	all.has(t, firstSheet, `<f t="array" ref="D4:D8">C4:C8*4</f>`, `<c r="D5" s="1"></c>`, `<c r="D8" s="1"></c>`)

	each := edited("form-as-table", `<c r="D6" s="1"/>`, `<c r="D6" s="1"><f t="array" ref="D6">SUM(C6:C6*4)</f></c>`)
	saved(t, "array-each", filled(each, fiveHamlets)).has(t, firstSheet, `<f t="array" ref="D8">SUM(C8:C8*4)</f><v>20</v>`)
}

func TestOfficeFilesHaveAddedRowsAndNewHeadingsInTheirTables(t *testing.T) {
	template := edited("form-as-table")
	saved(t, "table", filled(template, fiveHamlets)).
		has(t, firstTable, `displayName="Table1" ref="A3:D8"`, `<autoFilter ref="A3:D8"/>`, `name="Thôn"`)
	sum := total(must(Read(template, nil)), fiveHamlets, fiveHamlets, fiveHamlets, fiveHamlets)
	shows(t, sum, "B3=Xã, phường")
	saved(t, "table-total", sum).has(t, firstTable, `ref="A3:D7"`, `<tableColumn id="2" name="Xã, phường"/>`)
}

func TestOfficeFilesKeepATablesTotalsAndTheColumnsThatFormulasName(t *testing.T) {
	template := edited("form-as-table", `ref="A3:D6" totalsRowShown="0"`, `ref="A3:D7" totalsRowCount="1"`,
		"SUM(D4:D6)", "COUNTA(Table1[Thôn])", "SUM(C4:C6)", "SUBTOTAL(109,Table1[Q12])", "Số hộ", "Q12")
	sum := total(must(Read(template, nil)), fiveHamlets, fiveHamlets, fiveHamlets, fiveHamlets)
	shows(t, sum, "B3=Thôn")
	all := saved(t, "table-with-totals", sum)
	all.has(t, firstTable, `ref="A3:D8" totalsRowCount="1"`, `<autoFilter ref="A3:D7"/>`, `name="Thôn"`)
	all.has(t, firstSheet, "Table1[Q12]")
}

func TestOfficeFilesHaveAddedRowsInTheirRules(t *testing.T) {
	const rules = `</sheetData>
<conditionalFormatting sqref="C4:D6"><cfRule type="expression" priority="1">
<formula>AND(C4&gt;$C$7/2,C4=MAX(C$4:C$6))</formula></cfRule></conditionalFormatting>
<conditionalFormatting sqref="C7"><cfRule type="expression" priority="2"><formula>C7&gt;D7</formula></cfRule>
</conditionalFormatting>
<dataValidations><dataValidation type="whole" operator="greaterThan" sqref="C4:C6 D6 D4:D5"><formula1>0</formula1>
</dataValidation></dataValidations>`
	const later = `<extLst><ext uri="{CCE6A557-97BC-4b89-ADB6-D9C93CAAB3DF}"
 xmlns:x14="http://schemas.microsoft.com/office/spreadsheetml/2009/9/main"><x14:dataValidations count="1"
 xmlns:xm="http://schemas.microsoft.com/office/excel/2006/main"><x14:dataValidation type="custom"><x14:formula1>
<xm:f>$C$7&gt;0</xm:f></x14:formula1><xm:sqref>B4:B6</xm:sqref></x14:dataValidation></x14:dataValidations></ext></extLst>
</worksheet>`
	template := edited("form-as-table", "</sheetData>", rules, "</worksheet>", later)
	saved(t, "rules", filled(template, fiveHamlets)).has(t, firstSheet,
		`sqref="C4:D8"`, "AND(C4&gt;$C$9/2,C4=MAX(C$4:C$8))", `sqref="C9"`, "C9&gt;D9", `sqref="C4:C8 D6:D8 D4:D5"`,
		"<xm:f>$C$9&gt;0<", "<xm:sqref>B4:B8<")
}

func TestOfficeFilesHaveAddedRowsInTheirFilter(t *testing.T) {
	template := drawn(byHamlet, func(x *excelize.File) { check(x.AutoFilter(stock.Sheet, "A1:F3", nil)) })
	saved(t, "filter", filled(template, "B2=Một;Hai|B3+1=Ba")).has(t, firstSheet, `<autoFilter ref="A1:F4"`)
}

func TestOfficeFilesHaveNoEmptyNameOfATableStyle(t *testing.T) {
	template := edited("form-as-table", "</styleSheet>", `<tableStyles count="0"/></styleSheet>`)
	saved(t, "table-styles", filled(template, fiveHamlets)).has(t, "xl/styles.xml", `<tableStyles count="0">`)
}

func TestOfficeFilesOfTheStockFormsCanBeReadBack(t *testing.T) {
	templates := map[string][]byte{"disaster": must(stock.Disaster()), "monthly": must(stock.Monthly(2026, 12))}
	for _, name := range []string{"dossiers", "petitions", "certification"} {
		periodic, _ := stock.FindPeriodic(name)
		templates[name] = must(periodic.Template(day.AddDate(0, -1, 0), day))
	}
	for name, template := range templates {
		testbook.Keep(t, "form-"+name+"-blank", template)
		f, v := must(Read(template, nil)), Values{}
		for _, in := range f.Inputs(nil) {
			if in.Kind == Number {
				v[in.Ref] = "12"
			}
		}
		b := must(f.Fill("Xã Thử", day, v))
		saved(t, name, b)
		if got := must(f.Take(must(b.Bytes()))); got.Encode() != v.Encode() {
			t.Errorf("%s came back as %s", name, got.Encode())
		}
		saved(t, name+"-total", total(f, v.Encode(), strings.Replace(v.Encode(), "=12", "=Đang thống kê", 1)))
	}
}
