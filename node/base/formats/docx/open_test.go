package docx

import (
	"bytes"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

const (
	external   = `TargetMode="External"`
	odtType    = "application/vnd.oasis.opendocument.text"
	macrosType = "application/vnd.ms-word.document.macroEnabled.main+xml"
)

// with returns a small template with further parts, or other ones.
func with(parts map[string]string) map[string]string {
	all := docxtest.Parts(paragraph("{{A}}"))
	maps.Copy(all, parts)
	return all
}

func referringTo(kind, target, more string) map[string]string {
	list := docxtest.Relationships(docxtest.Relationship("r1", kind, target, more))
	return with(map[string]string{relationshipsOf(docxtest.Body): list})
}

func linkedPicture(sources string) map[string]string {
	parts := referringTo("image", "https://example.invalid/a.png", external)
	parts[docxtest.Body] = docxtest.Parts(`<a:blip ` + sources + `/>`)[docxtest.Body]
	return parts
}

func TestOpenSaysWhyAFileIsNoTemplate(t *testing.T) {
	zipped := func(parts map[string]string) []byte { return docxtest.Zip(t, parts) }
	body := func(xml string) []byte { return zipped(with(map[string]string{docxtest.Body: xml})) }
	good, types := zipped(with(nil)), with(nil)[contentTypes]
	compound := []byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1")
	encrypted := []byte(strings.Join(strings.Split("EncryptedPackage", ""), "\x00"))
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"empty":        {nil, ErrNotWord},
		"PDF":          {[]byte("%PDF-1.7"), ErrNotWord},
		"workbook":     {zipped(map[string]string{contentTypes: "<Types/>"}), ErrNotWord},
		"other zip":    {zipped(map[string]string{"a.txt": "a"}), ErrNotWord},
		".doc":         {compound, ErrOldFormat},
		".rtf":         {[]byte(`{\rtf1`), ErrOldFormat},
		"password":     {slices.Concat(compound, encrypted), upload.ErrPassword},
		".odt":         {zipped(map[string]string{"mimetype": odtType}), ErrOpenDocument},
		"cut short":    {good[:len(good)-30], upload.ErrDamaged},
		"large":        {slices.Concat(good, make([]byte, MaxBytes)), ErrTooLarge},
		"zip bomb":     {zipped(with(map[string]string{"word/a.bin": strings.Repeat("0", maxUnpacked)})), ErrTooLarge},
		"parent path":  {zipped(with(map[string]string{"../a": "a"})), upload.ErrDamaged},
		"two bodies":   {zipped(with(map[string]string{"word/Document.xml": "a"})), upload.ErrDamaged},
		"unclosed XML": {body("<w:document><w:body></w:document>"), upload.ErrDamaged},
		"entities":     {body(`<!DOCTYPE a [<!ENTITY b "c">]><w:document><w:body/></w:document>`), upload.ErrDamaged},
		"deep XML":     {zipped(docxtest.Parts(strings.Repeat("<a>", 200) + strings.Repeat("</a>", 200))), errDepth},
		"another prefix": {
			zipped(docxtest.Parts(`<x:p xmlns:x="http://schemas.openxmlformats.org/wordprocessingml/2006/main"/>`)),
			upload.ErrDamaged,
		},
		".docm": {zipped(with(map[string]string{
			contentTypes: strings.Replace(types, documentType, macrosType, 1),
		})), ErrMacros},
		"a second body": {zipped(with(map[string]string{
			contentTypes: strings.Replace(types, "<Override",
				`<Override PartName="/b.xml" ContentType="`+documentType+`"/><Override`, 1),
		})), upload.ErrDamaged},
		"relationships in capitals": {
			zipped(with(map[string]string{"word/_rels/DOCUMENT.xml.rels": docxtest.Relationships()})), upload.ErrDamaged,
		},
		"countless elements": {zipped(docxtest.Parts(strings.Repeat("<a/>", maxNodes))), errNodes},
		"renamed macros":     {zipped(referringTo("vbaProject", "a.bin", "")), ErrMacros},
		"embedded object":    {zipped(referringTo("oleObject", "a.bin", "")), ErrEmbedded},
		"embedded HTML":      {zipped(referringTo("aFChunk", "a.html", "")), ErrEmbedded},
		"linked picture":     {zipped(linkedPicture(`r:link="r1"`)), ErrExternal},
		"linked workbook":    {zipped(referringTo("oleObject", "file:///a.xlsx", external)), ErrExternal},
		"add-in in the text": {zipped(referringTo("webextension", "a.xml", "")), ErrEmbedded},
	} {
		if _, err := Open(c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func field(code ...string) string {
	mark := func(kind string) string { return `<w:r><w:fldChar w:fldCharType="` + kind + `"/></w:r>` }
	const opening, closing = `<w:r><w:instrText xml:space="preserve">`, `</w:instrText></w:r>`
	return `<w:p>` + mark("begin") + opening + strings.Join(code, closing+opening) + closing + mark("separate") +
		run("1") + mark("end") + `</w:p>`
}

func TestOnlyFieldsThatFetchNothingAreAccepted(t *testing.T) {
	for body, refused := range map[string]string{
		field(` PAGE \* MERGEFORMAT`):                "",
		field(`HYPERLINK \l "top"`):                  "",
		field(`HYPERLINK "https://example.invalid"`): "",
		field(`DDEAUTO a b`):                         "DDEAUTO",
		field(" INCLUDE", `TEXT "a.txt"`):            "INCLUDETEXT",
		`<w:p><w:fldSimple w:instr="link a"/></w:p>`: "LINK",
	} {
		_, err := Open(docxtest.Zip(t, docxtest.Parts(body)))
		if refused == "" && err != nil || refused != "" && !strings.Contains(node.Reason(err).VI, refused) {
			t.Errorf("%s: %v", body, err)
		}
	}
}

func TestAWebLinkIsKeptAndNamed(t *testing.T) {
	template := open(t, referringTo("hyperlink", "https://example.invalid", external))
	kept := fill(t, template, data{})[relationshipsOf(docxtest.Body)]
	if !slices.Contains(template.Notes, noteLinks) || !strings.Contains(kept, "example.invalid") {
		t.Errorf("notes %v, relationships %s", template.Notes, kept)
	}
}

func TestAWordTemplateBecomesADocumentThatLooksForNoOtherFile(t *testing.T) {
	parts := referringTo("settings", "settings.xml", "")
	parts[contentTypes] = strings.Replace(parts[contentTypes], documentType, templateType, 1)
	parts["word/settings.xml"] = `<w:settings><w:attachedTemplate r:id="r1"/><w:trackRevisions/></w:settings>`
	parts["word/_rels/settings.xml.rels"] = docxtest.Relationships(
		docxtest.Relationship("r1", "attachedTemplate", "file:///C:/Normal.dotm", external))
	for name, part := range fill(t, open(t, parts), data{}) {
		for _, unwanted := range []string{"attachedTemplate", "trackRevisions", templateType} {
			if strings.Contains(part, unwanted) {
				t.Errorf("%s has %s", name, unwanted)
			}
		}
	}
}

func TestFillingLeavesTheTemplateAsItWas(t *testing.T) {
	template := open(t, docxtest.Parts(`<w:p><w:pPr><w:sectPr/></w:pPr>`+run("{{A}}")+`</w:p>`))
	first, _ := template.Fill(data{"A": "a\nb"}, data{})
	if second, err := template.Fill(data{"A": "a\nb"}, data{}); err != nil || !bytes.Equal(first, second) {
		t.Errorf("the second file differs: %v", err)
	}
}
