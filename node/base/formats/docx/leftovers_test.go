package docx

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

func lacks(t *testing.T, parts map[string]string, unwanted ...string) {
	t.Helper()
	for name, part := range parts {
		for _, piece := range unwanted {
			if strings.Contains(name+part, piece) {
				t.Errorf("%s has %s", name, piece)
			}
		}
	}
}

func TestThePaneOfAnAddInIsRemoved(t *testing.T) {
	lacks(t, fill(t, openFile(t, "word-add-in-pane"), citizens[0]), "webextension", "taskpane")
}

// withLeftovers has dead links of both forms, fields of add-ins and of the web, and the addresses of a mail merge.
func withLeftovers() map[string]string {
	body := `<w:p><w:hyperlink r:id="r1">` + run("{{A}}") + `</w:hyperlink>` + simpleField("ADDIN ZOTERO", "2") +
		`</w:p>` + field(`HYPERLINK "file:///a.txt"`) + field(`INCLUDEPICTURE "https://example.invalid/a.png"`)
	parts := withParts(body, map[string]string{"settings": `<w:mailMerge><w:dataSource r:id="r1"/></w:mailMerge>`})
	parts[relationshipsOf(docxtest.Body)] = docxtest.Relationships(
		docxtest.Relationship("r1", "hyperlink", "file:///D:/a.doc", external),
		docxtest.Relationship("r2", "image", "../NULL", ""),
		docxtest.Relationship("r3", "settings", "settings.xml", ""))
	parts["word/recipientData.xml"] = "<recipients/>"
	parts["word/_rels/settings.xml.rels"] = docxtest.Relationships(
		docxtest.Relationship("r1", "mailMergeSource", "file:///D:/a.xls", external),
		docxtest.Relationship("r2", "recipientData", "recipientData.xml", ""))
	return parts
}

func TestLeftoversAreRemovedAndTheirTextStays(t *testing.T) {
	template := open(t, withLeftovers())
	parts := fill(t, template, citizens[0])
	lacks(t, parts, "file:", "example.invalid", "NULL", "w:fld", "w:instr", "r:id", "mailMerge", "recipient")
	same(t, "the text", strings.Fields(docxtest.TextOf(t, parts[docxtest.Body])), "Hoa2", "1", "1")
	if !slices.Contains(template.Notes, noteLeftovers) {
		t.Errorf("the notes are %v", template.Notes)
	}
}

func TestALinkedPictureWithACopyInTheFileKeepsOnlyTheCopy(t *testing.T) {
	parts := fill(t, open(t, linkedPicture(`r:embed="r2" r:link="r1"`)), citizens[0])
	lacks(t, parts, "example.invalid")
	same(t, "sources", captures(`(r:\w+)="r\d"`, parts[docxtest.Body]), "r:embed")
}

func TestAFieldWhoseKeywordIsComputedIsRemoved(t *testing.T) {
	inner := strings.TrimSuffix(strings.TrimPrefix(field("REF a"), "<w:p>"), "</w:p>")
	outer := strings.Replace(field(" PAGE"), "<w:r><w:instrText", inner+"<w:r><w:instrText", 1)
	parts := fill(t, open(t, docxtest.Parts(outer)), citizens[0])
	lacks(t, parts, "w:fld", "w:instr")
	same(t, "the text", strings.Fields(docxtest.TextOf(t, parts[docxtest.Body])), "1")
}
