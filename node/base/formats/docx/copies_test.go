package docx

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

// citizen has her name for every placeholder. The list L has her two children.
type citizen string

func (c citizen) Value(string) Value { return Value{Text: string(c)} }

func (c citizen) Items(placeholder string) ([]Values, bool) {
	return []Values{c + "1", c + "2"}, placeholder == "L.x" && !strings.ContainsAny(string(c), "12")
}

var citizens = []Values{citizen("Hoa"), citizen("Sơn"), citizen("Mai")}

func openFile(t testing.TB, name string) *Template {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name + ".docx")
	if err != nil {
		t.Fatal(err)
	}
	template, err := Open(content)
	if err != nil {
		t.Fatal(err)
	}
	return template
}

// withParts returns a template whose body refers to further parts. They are given by their kinds, which are also their
// ids, without their root elements.
func withParts(body string, contents map[string]string) map[string]string {
	parts := docxtest.Parts(body)
	var entries []string
	for kind, content := range contents {
		root := strings.NewReplacer("header", "hdr", "footer", "ftr").Replace(kind)
		parts["word/"+kind+".xml"] = "<w:" + root + " " + docxtest.Namespaces + ">" + content + "</w:" + root + ">"
		parts[contentTypes] = strings.Replace(parts[contentTypes], "</Types>", `<Override PartName="/word/`+kind+
			`.xml" ContentType="`+strings.Replace(documentType, "document.main", kind, 1)+`"/></Types>`, 1)
		entries = append(entries, docxtest.Relationship(kind, kind, kind+".xml", ""))
	}
	parts[relationshipsOf(docxtest.Body)] = docxtest.Relationships(slices.Sorted(slices.Values(entries))...)
	return parts
}

// captures returns the first group of each match.
func captures(pattern, text string) (all []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		all = append(all, match[1])
	}
	return all
}

// headers returns the header that each reference in a filled file leads to.
func headers(t *testing.T, parts map[string]string) (all []string) {
	relationships := mustParse(t, parts[relationshipsOf(docxtest.Body)])
	for _, id := range captures(`headerReference [^>]*r:id="(\w+)"`, parts[docxtest.Body]) {
		all = append(all, parts[resolve(docxtest.Body, find(relationships, "Id", id).get("Target"))])
	}
	return all
}

func same(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func distinct(t *testing.T, what string, got []string, want int) {
	t.Helper()
	if len(got) != want || len(slices.Compact(slices.Sorted(slices.Values(got)))) != want {
		t.Errorf("%s: got %q, want %d different ones", what, got, want)
	}
}

func bookmark(id, name, content string) string {
	return `<w:bookmarkStart w:id="` + id + `" w:name="` + name + `"/>` + content + `<w:bookmarkEnd w:id="` + id + `"/>`
}

func simpleField(code, result string) string {
	return `<w:fldSimple w:instr="` + code + `">` + run(result) + `</w:fldSimple>`
}

const (
	headed    = `<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>`
	pageBreak = `<w:p><w:r><w:br w:type="page"/></w:r></w:p>`
	textBox   = `<w:p><w:r><w:pict><v:shapetype id="_x0000_t202"/>` +
		`<v:shape id="Box" o:spid="_x0000_s1026" type="#_x0000_t202" ` +
		`style="width:90pt;height:30pt"/></w:pict></w:r></w:p>`
)

// crossReferenced has two sections, a name that the body and the header refer to, a sequence and a shape.
func crossReferenced() map[string]string {
	body := `<w:p>` + bookmark("0", "Ten", run("{{A}}")) + `</w:p>` +
		`<w:p><w:pPr>` + headed + `</w:pPr>` + run(".") + `</w:p>` +
		textBox + `<w:p>` + run("Điều ") + simpleField("SEQ Dieu", "1") + `</w:p>` + field(" REF ", "Ten", ` \h`) +
		`<w:p><w:hyperlink w:anchor="Ten">` + run("Xem") + `</w:hyperlink></w:p>` + headed
	return withParts(body, map[string]string{"header": `<w:p>` + simpleField("REF Ten", "{{A}}") + run(" ") +
		simpleField("PAGE", "9") + run("/") + simpleField(`NUMPAGES \* Arabic`, "9") + `</w:p>`})
}

func TestAFirstSectionInheritsNoHeaderFromThePreviousCopy(t *testing.T) {
	var texts []string
	for _, header := range headers(t, fill(t, openFile(t, "word-inherited-header"), citizens...)) {
		texts = append(texts, strings.TrimPrefix(docxtest.TextOf(t, header), "HEADER: hồ sơ của "))
	}
	same(t, "headers", texts, "Hoa", "", "Sơn", "", "Mai")
}

func TestReferencesLeadIntoTheirOwnCopy(t *testing.T) {
	parts := fill(t, open(t, crossReferenced()), citizens...)
	body, allHeaders := parts[docxtest.Body], strings.Join(slices.Compact(headers(t, parts)), "")
	names := captures(`w:name="(\w+)"></w:bookmarkStart><w:r>`, body)
	distinct(t, "bookmarks", names, 3)
	distinct(t, "ids of bookmarks", captures(`bookmarkStart [^>]*w:id="(\d+)"`, body), 6)
	same(t, "references in the body", captures(`REF (\w+) \\h`, body), names[1:]...) // The first stays split.
	same(t, "references in the header", captures(`"REF (\w+)`, allHeaders), names...)
	same(t, "links", captures(`w:anchor="(\w+)"`, body), names...)
	ends := captures(`w:name="(\w+)"></w:bookmarkStart><w:bookmarkEnd`, body)
	distinct(t, "last pages", ends, 3)
	same(t, "counts of pages", captures(`PAGEREF (\w+) \\\* Arabic`, allHeaders), ends...)
	distinct(t, "sequences", captures(`SEQ (\w+)`, body), 3)
}

func TestOneCopyKeepsItsFields(t *testing.T) {
	parts := fill(t, open(t, crossReferenced()), citizens[0])
	same(t, "fields", captures(`w:instr="([^"]*)"`, headers(t, parts)[0]), "REF Ten", "PAGE", `NUMPAGES \* Arabic`)
}

func TestAReferenceInARepeatedRowLeadsIntoItsOwnRow(t *testing.T) {
	cell := `<w:p>` + bookmark("0", "Con", run("{{L.x}}")) + simpleField("REF Con", "") + `</w:p>`
	body := fill(t, open(t, docxtest.Parts(table(row(cell)))), citizens...)[docxtest.Body]
	names := captures(`w:name="(\w+)"`, body)
	distinct(t, "bookmarks", names, 6)
	same(t, "references", captures(`REF (\w+)`, body), names...)
}

func TestFieldsThatSearchTheWholeFileBecomeTextInSeveralCopies(t *testing.T) {
	template := open(t, docxtest.Parts(`<w:p>`+simpleField("STYLEREF Ten", "{{A}}")+`</w:p>`+field(`TOC \o`)))
	body := fill(t, template, citizens[:2]...)[docxtest.Body]
	same(t, "what is left of fields", captures(`(w:fld\w+|w:instr)`, body))
	same(t, "the text", strings.Fields(docxtest.TextOf(t, body)), "Hoa", "1", "Sơn", "1")
}

func TestShapesHaveIDsOfTheirOwn(t *testing.T) {
	body := fill(t, open(t, crossReferenced()), citizens...)[docxtest.Body]
	distinct(t, "shapes", captures(`<v:shape [^>]*\bid="(Box\w*)"`, body), 3)
	distinct(t, "Word's own ids and types of shapes", captures(`id="(_x0000\w+)"`, body), 2)
}

// articles has paragraphs that are numbered through an inherited style, and one in a list that counts on from theirs.
func articles() map[string]string {
	article := `<w:p><w:pPr><w:pStyle w:val="Con"/><w:jc w:val="both"/></w:pPr>` + run("{{A}}") + `</w:p>`
	other := `<w:p><w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="2"/></w:numPr></w:pPr>` + run("hết") + `</w:p>`
	return withParts(article+article+other, map[string]string{
		"styles": `<w:style w:type="paragraph" w:styleId="Con"><w:name w:val="Con"/>` +
			`<w:basedOn w:val="Dieu"/></w:style>` +
			`<w:style w:type="paragraph" w:styleId="Dieu"><w:name w:val="Dieu"/>` +
			`<w:pPr><w:numPr><w:numId w:val="1"/></w:numPr><w:ind w:firstLine="567"/></w:pPr></w:style>`,
		"numbering": `<w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/>` +
			`<w:numFmt w:val="decimal"/><w:lvlText w:val="Điều %1."/></w:lvl></w:abstractNum>` +
			`<w:num w:numId="1"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="0"/></w:num>` +
			`<w:num w:numId="2"><w:abstractNumId w:val="0"/></w:num>`,
	})
}

func TestNumberingFromAStyleBeginsAgainInEachCopy(t *testing.T) {
	parts := fill(t, open(t, articles()), citizens...)
	same(t, "lists", captures(`numId w:val="(\d+)"`, parts[docxtest.Body]), "2", "3", "3", "4", "5", "5", "6")
	same(t, "lists that begin again", captures(`numId="(\d+)"><w:abstractNumId[^>]*></w:abstractNumId>`+
		`<w:lvlOverride[^>]*><w:startOverride w:val="1"`, parts["word/numbering.xml"]), "3", "5")
	same(t, "the style's indent", captures(`firstLine="(\d+)"`, parts[docxtest.Body]), "567", "567", "567", "567")
}

func TestAWatermarkIsFilledForEachCopy(t *testing.T) {
	template := openFile(t, "word-watermark")
	same(t, "placeholders", template.Placeholders, "NguoiGui", "CoQuan.Ten")
	all := strings.Join(headers(t, fill(t, template, citizen("Hoa\n\"A\""), citizen("Sơn"))), "")
	same(t, "watermarks", captures(`string="([^"]*)"`, all), "Hoa &#34;A&#34;", "Sơn")
}

func TestAPlaceholderThatCannotBeFilledIsReported(t *testing.T) {
	template := open(t, withParts(paragraph("{{A}}"), map[string]string{"footnotes": paragraph("{{A}}")}))
	if !slices.Contains(template.Notes, noteUnfilled) {
		t.Errorf("the notes are %v", template.Notes)
	}
}

// samples returns the templates that offices' own have faults like.
func samples(t *testing.T) map[string]*Template {
	all := map[string]*Template{
		"references": open(t, crossReferenced()), "articles": open(t, articles()),
		"leftovers": open(t, withLeftovers()),
		"capitals": open(t, docxtest.Parts(`<w:p><w:r><w:rPr>`+font(".VnTimeH")+`<w:b/><w:sz w:val="28"/></w:rPr>`+
			`<w:t>{{A}}</w:t></w:r></w:p>`)),
		"name-at-the-end": open(t, withParts(field("REF Ten")+`<w:p>`+bookmark("0", "Ten", run("{{A}}"))+`</w:p>`+
			headed, map[string]string{"header": paragraph("UBND")})),
		"ends-with-table": open(t, withParts(paragraph("{{A}}")+pageBreak+`<w:tbl><w:tblPr/><w:tblGrid/>`+
			row(paragraph("hết"))+`</w:tbl>`+headed, map[string]string{
			"header": `<w:p>` + simpleField("PAGE", "9") + run("/") + simpleField("NUMPAGES", "9") + `</w:p>`,
		})),
	}
	names, _ := filepath.Glob("testdata/word-*.docx") // The pattern is valid.
	for _, name := range names {
		name = strings.TrimSuffix(filepath.Base(name), ".docx")
		all[name] = openFile(t, name)
	}
	return all
}

func fillFile(t *testing.T, template *Template, copies ...Values) []byte {
	t.Helper()
	file, err := template.Fill(copies...)
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestOfficeFilesFromOfficesTemplatesHaveEachRecord(t *testing.T) {
	for name, template := range samples(t) {
		one, many := fillFile(t, template, citizens[0]), fillFile(t, template, citizens...)
		docxtest.Keep(t, "own-one-"+name, one)
		docxtest.Keep(t, "own-many-"+name, many)
		same(t, name, slices.Compact(captures(`(Hoa|Sơn|Mai)`, docxtest.Text(t, many))), "Hoa", "Sơn", "Mai")
		if _, err := Open(many); err != nil {
			t.Errorf("%s can't be opened again: %v", name, err)
		}
	}
}
