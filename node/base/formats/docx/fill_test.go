package docx

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

// data has texts by their placeholders, and lists by what stands before the dot. "omit" leaves a paragraph out.
type data map[string]any

func (d data) Value(placeholder string) Value {
	text, _ := d[placeholder].(string)
	return Value{Text: text, Omit: placeholder == "omit"}
}

func (d data) Items(placeholder string) (items []Values, isList bool) {
	prefix, _, _ := strings.Cut(placeholder, ".")
	rows, isList := d[prefix].([]data)
	for _, row := range rows {
		items = append(items, row)
	}
	return items, isList
}

var paragraph = docxtest.Paragraph

func open(t testing.TB, parts map[string]string) *Template {
	t.Helper()
	template, err := Open(docxtest.Zip(t, parts))
	if err != nil {
		t.Fatal(err)
	}
	return template
}

func fill(t testing.TB, template *Template, copies ...Values) map[string]string {
	t.Helper()
	file, err := template.Fill(copies...)
	if err != nil {
		t.Fatal(err)
	}
	return docxtest.Unzip(t, file)
}

func row(cells ...string) string {
	return "<w:tr><w:tc>" + strings.Join(cells, "</w:tc><w:tc>") + "</w:tc></w:tr>"
}

func table(rows ...string) string { return "<w:tbl>" + strings.Join(rows, "") + "</w:tbl>" }

func run(text string) string { return "<w:r><w:t>" + text + "</w:t></w:r>" }

func TestFill(t *testing.T) {
	rows := []data{{"L.x": "1"}, {"L.x": "2"}}
	for name, c := range map[string]struct {
		body string
		data data
		want string
	}{
		"several in one run": {paragraph("a {{A}}{{ B }} c"), data{"A": "1", "B": "2"}, "a 12 c"},
		"proofing marks and bookmarks": {
			`<w:p>` + run("{{") + `<w:proofErr w:type="spellStart"/>` + run("Ho") + `<w:bookmarkStart w:id="0"/>` +
				run("Ten}") + `<w:bookmarkEnd w:id="0"/>` + run("}!") + `</w:p>`, data{"HoTen": "Hoa"}, "Hoa!",
		},
		"tracked changes": {
			`<w:p>` + run("{{") + `<w:del><w:r><w:delText>Old</w:delText></w:r></w:del><w:ins>` + run("A") +
				`</w:ins><w:moveFrom>` + run("x") + `</w:moveFrom>` + run("}}") + `</w:p>`, data{"A": "1"}, "1",
		},
		"a deleted paragraph mark": {
			`<w:p><w:pPr><w:rPr><w:del/></w:rPr></w:pPr>` + run("{{") + `</w:p>` + paragraph("A}}"),
			data{"A": "1"}, "1",
		},
		"a deleted row": {
			table(`<w:tr><w:trPr><w:del/></w:trPr><w:tc>`+paragraph("gone")+`</w:tc></w:tr>`, row(paragraph("kept"))),
			data{}, "kept",
		},
		"a text box within a placeholder's paragraph": {
			`<w:p>` + run("{{A") + `<w:r><w:pict><w:txbxContent>` + paragraph("{{", "B}}") +
				`</w:txbxContent></w:pict></w:r>` + run("}}") + `</w:p>`, data{"A": "1", "B": "2"}, "1\n2",
		},
		"lines and tabs":  {paragraph("a {{A}} d"), data{"A": "b\r\nc\tc"}, "a b\nc\tc d"},
		"lines in a link": {`<w:p><w:hyperlink>` + run("{{A}}") + `</w:hyperlink></w:p>`, data{"A": "b\nc"}, "b↵c"},
		"XML stays text":  {paragraph("{{A}}"), data{"A": `</w:t>&amp;]]>"`}, `</w:t>&amp;]]>"`},
		"a placeholder in a value stays text": {
			paragraph("{{A}}{{B}}{{C}}"), data{"A": "{{B}} {", "B": "{C}", "C": "}"}, "{{B}} {{C}}",
		},
		"control characters": {paragraph("{{A}}"), data{"A": "a\x00\x1b\uffff\u202eb\xff"}, "ab\ufffd"},
		"rows": {
			table(row(paragraph("head")), row(paragraph("{{L.x}}"), paragraph("-"))),
			data{"L": rows}, "head\n1\n-\n2\n-",
		},
		"only the innermost table's rows": {
			table(row(paragraph("outer") + table(row(paragraph("{{L.x}}"))))), data{"L": rows}, "outer\n1\n2",
		},
		"paragraphs":           {paragraph("- {{L.x}}") + paragraph("end"), data{"L": rows}, "- 1\n- 2\nend"},
		"an omitted paragraph": {paragraph("a {{omit}}") + paragraph("b"), data{}, "b"},
	} {
		t.Run(name, func(t *testing.T) {
			filled := fill(t, open(t, docxtest.Parts(c.body)), c.data)
			if got := docxtest.TextOf(t, filled[docxtest.Body]); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestAPlaceholderWorksHoweverItIsSplitIntoRuns(t *testing.T) {
	text := []rune("Kính gửi {{Người gửi}}, ở {{Nơi}}{{Nơi}}.")
	rapid.Check(t, func(r *rapid.T) {
		cuts := slices.Sorted(slices.Values(rapid.SliceOfN(rapid.IntRange(0, len(text)), 0, 20).Draw(r, "cuts")))
		var runs []string
		from := 0
		for _, to := range append(cuts, len(text)) {
			runs, from = append(runs, string(text[from:to])), to
		}
		filled := fill(t, open(t, docxtest.Parts(paragraph(runs...))), data{"Người gửi": "Hoa", "Nơi": "x"})
		if got := docxtest.TextOf(t, filled[docxtest.Body]); got != "Kính gửi Hoa, ở xx." {
			r.Fatalf("runs %q gave %q", runs, got)
		}
	})
}

func TestEachLineKeepsTheFormattingOfItsPlaceholder(t *testing.T) {
	body := `<w:p><w:pPr><w:jc w:val="both"/><w:sectPr/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t>{{</w:t></w:r>` +
		run("A}} plain") + `</w:p>`
	filled := fill(t, open(t, docxtest.Parts(body)), data{"A": "1\n2"})[docxtest.Body]
	for piece, want := range map[string]int{"<w:jc": 2, "<w:b>": 2, "</w:sectPr></w:pPr>": 1} {
		if got := strings.Count(filled, piece); got != want {
			t.Errorf("%s occurs %d times, want %d, in %s", piece, got, want, filled)
		}
	}
}

func TestLeavingOutKeepsTheFileValid(t *testing.T) {
	body := table(row(paragraph("{{omit}}"))) + table(row(paragraph("{{L.x}}")))
	filled := fill(t, open(t, docxtest.Parts(body)), data{"L": []data{}})[docxtest.Body]
	want := "<w:body><w:tbl><w:tr><w:tc><w:p></w:p></w:tc></w:tr></w:tbl><w:sectPr>"
	if !strings.Contains(filled, want) {
		t.Errorf("want a cell with an empty paragraph, and no table without rows, in %s", filled)
	}
}

func TestPlaceholdersAndBrokenOnesAreListed(t *testing.T) {
	template := open(t, docxtest.Parts(paragraph("{{A}} {{B|c}} {{A}}")+paragraph("{{C} and")+paragraph("{D}}")))
	if !slices.Equal(template.Placeholders, []string{"A", "B|c"}) ||
		!slices.Equal(template.Broken, []string{"{{C}", "{D}}"}) {
		t.Errorf("got %q and the broken %q", template.Placeholders, template.Broken)
	}
}

func TestATemplateFromLibreOfficeGivesEachCopyItsOwnPageHeaderAndNumbering(t *testing.T) {
	content, err := os.ReadFile("testdata/libreoffice.docx")
	if err != nil {
		t.Fatal(err)
	}
	template, err := Open(content)
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(template.Notes, noteChanges) || len(template.Broken) > 0 {
		t.Errorf("notes %v, broken %q", template.Notes, template.Broken)
	}
	conclusions := []data{{"KetLuanHop.STT": "1", "KetLuanHop.NoiDung": "a"}, {"KetLuanHop.STT": "2"}}
	parts := fill(t, template, data{"Ten": "Hoa", "Ngay": "N", "KetLuanHop": conclusions},
		data{"Ten": "Sơn", "Ngay": "N", "KetLuanHop": []data{}})

	body := parts[docxtest.Body]
	want := regexp.MustCompile(`(?s)^Split Hoa.\nTracked N.\n.*Box Hoa.*Second\n1\na\n2\nEnd\nSplit Sơn.*Second\nEnd$`)
	if text := docxtest.TextOf(t, body); !want.MatchString(text) {
		t.Errorf("the body is %q", text)
	}
	var headers []string
	references := regexp.MustCompile(`headerReference w:type="default" r:id="(\w+)"`)
	relationships := mustParse(t, parts[relationshipsOf(docxtest.Body)])
	for _, reference := range references.FindAllStringSubmatch(body, -1) {
		name := resolve(docxtest.Body, find(relationships, "Id", reference[1]).get("Target"))
		if headers = append(headers, docxtest.TextOf(t, parts[name])); !strings.Contains(parts[contentTypes], name) {
			t.Errorf("%s has no content type", name)
		}
	}
	if !slices.Equal(headers, []string{"Header Hoa", "Header Sơn"}) {
		t.Errorf("the headers are %q", headers)
	}
	n := strings.Count(body, `w:start="1"`)
	if n != 2 || !strings.Contains(parts["word/numbering.xml"], "w:startOverride") {
		t.Errorf("%d sections count their pages from 1, or the second list doesn't begin again", n)
	}
}

func mustParse(t *testing.T, part string) *element {
	t.Helper()
	root, err := uploadLimits.parse([]byte(part), new(int))
	if err != nil {
		t.Fatal(err)
	}
	return root
}

func TestWhatCannotBeRepeatedIsRefused(t *testing.T) {
	withNote := open(t, docxtest.Parts(`<w:p><w:r><w:footnoteReference w:id="2"/></w:r></w:p>`))
	fill(t, withNote, data{})
	if _, err := withNote.Fill(data{}, data{}); !errors.Is(err, ErrFootnotes) {
		t.Errorf("two copies with footnotes: %v", err)
	}
	rows := slices.Repeat([]data{{"L.x": strings.Repeat("\t", 1000)}}, 200)
	if _, err := open(t, docxtest.Parts(paragraph("{{L.x}}"))).Fill(data{"L": rows}); !errors.Is(err, errMemory) {
		t.Errorf("400,000 elements: %v", err)
	}
}

func TestRepeatedFootnotesAndHeavyFormattingAreRefused(t *testing.T) {
	heavy := `<w:rFonts w:ascii="` + strings.Repeat("a", 1<<20) + `"/>`
	values := data{"L": make([]data, 400), "A": strings.Repeat("\n", 400)}
	for i, c := range []struct {
		body string
		want error
	}{
		{`<w:p><w:r><w:footnoteReference w:id="2"/></w:r>` + run("{{L.x}}") + `</w:p>`, ErrFootnotes},
		{`<w:p><w:pPr>` + heavy + `</w:pPr>` + run("{{L.x}}") + `</w:p>`, errSteps},
		{`<w:p><w:pPr>` + heavy + `</w:pPr>` + run("{{A}}") + `</w:p>`, errSteps},
		{`<w:p><w:r><w:rPr>` + heavy + `</w:rPr><w:t>{{A}}</w:t></w:r></w:p>`, errSteps},
	} {
		if _, err := open(t, docxtest.Parts(c.body)).Fill(values); !errors.Is(err, c.want) {
			t.Errorf("case %d: got %v, want %v", i, err, c.want)
		}
	}
}

// LibreOffice tolerates each of these faults, so they are looked for in the XML.
func TestAFilledFileKeepsTheRulesThatWordInsistsOn(t *testing.T) {
	control := func(content string) string {
		return `<w:sdt><w:sdtPr><w:text/></w:sdtPr><w:sdtContent>` + content + `</w:sdtContent></w:sdt>`
	}
	drawing := `<w:p><w:r><w:drawing><wp:inline><wp:docPr id="1"/></wp:inline></w:drawing></w:r></w:p>`
	parts := docxtest.Parts(drawing + control(paragraph("{{A}}")) + table(control(row(paragraph("{{L.x}}")))) +
		table(row(paragraph("a")+table(row(paragraph("b")))+paragraph("{{omit}}")+`<w:bookmarkEnd w:id="1"/>`)))
	parts["word/header1.xml"] = `<w:hdr ` + docxtest.Namespaces + `>` + drawing + `</w:hdr>`
	parts["word/ids.xml"] = `<commentsIds><commentId/></commentsIds>`
	parts[relationshipsOf(docxtest.Body)] = docxtest.Relationships(
		docxtest.Relationship("r1", "header", "header1.xml", ""),
		docxtest.Relationship("r2", "commentsIds", "ids.xml", ""))
	filled := fill(t, open(t, parts), data{"A": "1\n2", "L": []data{}})
	body := filled[docxtest.Body]
	for fault, found := range map[string]bool{
		"a drawing with the id of the header's":    strings.Contains(body, `docPr id="1"`),
		"two paragraphs in a plain text control":   strings.Contains(body, "<w:text>"),
		"a table without rows":                     strings.Count(body, "<w:tbl>") != 2,
		"a cell that doesn't end with a paragraph": strings.Count(body, "</w:p></w:tc>") != 2,
		"the id of a comment that is gone":         strings.Contains(filled["word/ids.xml"], "<commentId>"),
	} {
		if found {
			t.Errorf("%s, in %s", fault, body)
		}
	}
}
