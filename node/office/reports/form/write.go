package form

import (
	"archive/zip"
	"bytes"
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// Bytes is the workbook as a file. Formulas come with their results, for previews and Excel's
// protected view, and are computed again when it is opened.
func (b *Book) Bytes() ([]byte, error) {
	formulas := maps.Clone(b.formulas)
	maps.Copy(formulas, b.links)
	for r, formula := range formulas {
		sheet, cell := b.place(r)
		if n, is := b.shown[r].(float64); is {
			b.try(b.file.SetCellValue(sheet, cell, n))
		}
		if b.isTotal && (b.broken[r] || b.left[r]) {
			formula = `IFERROR(` + strings.TrimPrefix(formula, "=") + `,"")`
		}
		if b.form.cell(r).inArray() {
			b.setArrayFormula(r, formula)
		} else {
			b.try(b.file.SetCellFormula(sheet, cell, formula))
		}
	}
	for _, s := range b.form.sheets {
		for _, t := range s.tables {
			b.file.Pkg.Store(t.name, b.tablePart(s, t))
		}
	}
	for r, g := range b.gaps {
		if b.isMarked(r) {
			b.restyle(r, func(s *excelize.Style) {
				format := cmp.Or(b.form.cell(r).format, "General")
				s.CustomNumFmt, s.DecimalPlaces = g.format(format), nil
			})
		}
	}
	if !b.isTotal {
		b.formatTexts()
	}
	b.formatEmptySums()
	b.formatUndivided()
	b.formatRanges()
	b.formatConstants()
	b.try(b.file.SetCalcProps(&excelize.CalcPropsOptions{FullCalcOnLoad: new(true)}))
	out, err := b.file.WriteToBuffer()
	if b.try(err); b.err != nil {
		return nil, b.err
	}
	return b.correctParts(out.Bytes())
}

// dropMarks takes out of the number formats what an earlier report said about its numbers, if that is the template.
func dropMarks(file *excelize.File) {
	if file.Styles == nil || file.Styles.NumFmts == nil {
		return
	}
	for _, format := range file.Styles.NumFmts.NumFmt {
		if code := format.FormatCode; strings.Contains(code, notCounted) || strings.Contains(code, undividedMark) {
			format.FormatCode = cmp.Or(literals.ReplaceAllString(code, ""), "General")
		}
	}
}

// SetFootnotes writes lines under the first visible sheet, and leaves room above them for signatures.
func (b *Book) SetFootnotes(lines []string) {
	const room = 5
	s := b.form.sheets[max(0, slices.IndexFunc(b.form.sheets, func(s *sheet) bool { return !s.hidden }))]
	for i, line := range lines {
		b.try(b.file.SetCellStr(s.name, address(b.rowOf(s.index, s.rows+room+i), 1), line))
	}
}

// formatTexts keeps Excel from dropping the zeros of a telephone that is typed into a text's cell. Remarks are left
// alone, because older versions of Excel can't show a long text in that format.
func (b *Book) formatTexts() {
	const textFormat = 49
	styles := map[int]int{} // the new ones by the template's
	for _, in := range b.form.Inputs(b.values) {
		if in.Type != TypeText || len(b.values[in.Ref]) > 255 ||
			remarkHead.MatchString(Plain(strings.Join(in.ownNames(), " "))) {
			continue
		}
		sheet, cell := b.place(in.Ref)
		old, err := b.file.GetCellStyle(sheet, cell)
		b.try(err)
		if _, made := styles[old]; !made {
			b.restyle(in.Ref, func(s *excelize.Style) {
				s.NumFmt, s.CustomNumFmt, s.DecimalPlaces = textFormat, nil, nil
			})
			styles[old], err = b.file.GetCellStyle(sheet, cell)
			b.try(err)
		} else if styles[old] != old {
			b.try(b.file.SetCellStyle(sheet, cell, cell, styles[old]))
		}
	}
}

var (
	textResult  = lazyregexp.New(` t="str"((?: cm="\d+")?><f(?: [^>]*)?>[^<]*</f>(?:<v>[-\d.]+</v>)?</c>)`)
	noStyleName = lazyregexp.New(` default(?:Table|Pivot)Style=""`) // a name may be missing, but not empty
	chainEntry  = lazyregexp.New(`(?i)<(?:Relationship|Override)\s[^>]*calcChain[^>]*>(?:</(?:Relationship|Override)>)?`)
)

// corrected returns the XML of one file of the workbook, with fixes for what the library writes wrongly.
func (b *Book) corrected(name string, xml []byte) []byte {
	if path.Ext(name) == ".rels" || name == "[Content_Types].xml" {
		return chainEntry.ReplaceAll(xml, nil)
	}
	if name == "xl/styles.xml" {
		return noStyleName.ReplaceAll(xml, nil)
	}
	i := slices.IndexFunc(b.form.sheets, func(s *sheet) bool { return s.part == upload.PartKey(name) })
	if i < 0 {
		return xml
	}
	if len(b.extra) > 0 {
		xml = b.extendRules(b.form.sheets[i], xml)
	}
	return textResult.ReplaceAll(xml, []byte("$1")) // the library labels the result of every formula as text
}

// correctParts packs a workbook again with its parts corrected.
func (b *Book) correctParts(content []byte) ([]byte, error) {
	in, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for _, part := range in.File {
		xml, err := upload.ReadPart(part)
		if err != nil {
			return nil, err
		}
		w, err := z.Create(part.Name)
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(b.corrected(part.Name, xml)); err != nil {
			return nil, err
		}
	}
	err = z.Close()
	return out.Bytes(), err
}
