// Package testbook makes workbooks for tests from their raw parts, so that a test can state exactly what a file holds,
// including what no library would write.
package testbook

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const (
	mainSpace     = `xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"`
	relationSpace = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
)

// Parts describes an .xlsx file. Each text is the XML within a part's root element.
type Parts struct {
	Sheet, Styles, Strings string
	Workbook               string // what follows the list of sheets
	Aliases                int    // how many more sheets refer to the same part
}

// Bytes returns the file.
func (p Parts) Bytes() []byte {
	var sheets strings.Builder
	for i := range p.Aliases + 1 {
		fmt.Fprintf(&sheets, `<sheet name="Sheet%d" sheetId="%[1]d" r:id="worksheet"/>`, i+1)
	}
	return Zip(map[string]string{
		"[Content_Types].xml": `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>`,
		"_rels/.rels":         relations("officeDocument", "xl/workbook.xml"),
		"xl/workbook.xml": fmt.Sprintf(`<workbook %s xmlns:r="%s"><sheets>%s</sheets>%s</workbook>`,
			mainSpace, relationSpace, &sheets, p.Workbook),
		"xl/_rels/workbook.xml.rels": relations(
			"worksheet", "worksheets/sheet1.xml", "styles", "styles.xml", "sharedStrings", "sharedStrings.xml"),
		"xl/worksheets/sheet1.xml": "<worksheet " + mainSpace + ">" + p.Sheet + "</worksheet>",
		"xl/styles.xml":            "<styleSheet " + mainSpace + ">" + p.Styles + "</styleSheet>",
		"xl/sharedStrings.xml":     "<sst " + mainSpace + ">" + p.Strings + "</sst>",
	})
}

// relations takes pairs of a type, which also serves as the id, and a target.
func relations(pairs ...string) string {
	all := `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">`
	for pair := range slices.Chunk(pairs, 2) {
		all += fmt.Sprintf(`<Relationship Id="%s" Type="%s/%[1]s" Target="%[3]s"/>`, pair[0], relationSpace, pair[1])
	}
	return all + "</Relationships>"
}

// Zip packs parts by their names. It panics if that fails, which writing to memory doesn't.
func Zip(parts map[string]string) []byte {
	var file bytes.Buffer
	z := zip.NewWriter(&file)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		w, err := z.Create(name)
		if err == nil {
			_, err = io.WriteString(w, parts[name])
		}
		if err != nil {
			panic(err)
		}
	}
	if err := z.Close(); err != nil {
		panic(err)
	}
	return file.Bytes()
}

// OfRows returns an .xlsx file with a row for each line, whose cells are separated by "|". A cell that begins with
// "=" is a formula, and the rest of it is the saved result.
func OfRows(lines string) []byte {
	var rows strings.Builder
	for line := range strings.SplitSeq(lines, "\n") {
		rows.WriteString("<row>")
		for text := range strings.SplitSeq(line, "|") {
			rows.WriteString(cell(text))
		}
		rows.WriteString("</row>")
	}
	return Parts{Sheet: "<sheetData>" + rows.String() + "</sheetData>"}.Bytes()
}

func cell(text string) string {
	kind, formula := "str", ""
	if result, is := strings.CutPrefix(text, "="); is {
		text, formula = result, "<f>Z1</f>"
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil || text == "" {
		kind = "n"
	} else if strings.HasPrefix(text, "#") {
		kind = "e"
	}
	return fmt.Sprintf(`<c t="%s">%s<v>%s</v></c>`, kind, formula, html.EscapeString(text))
}

// Keep writes a workbook for "make office-files" to validate. It does nothing in other runs of the tests.
func Keep(t testing.TB, name string, file []byte) {
	t.Helper()
	if dir := os.Getenv("VUNGXA_OFFICE_FILES"); dir != "" {
		if err := os.WriteFile(filepath.Join(dir, name+".xlsx"), file, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
