// Package docxtest makes small Word files for tests, and reads the text of any.
//
// [File] makes a template from lines of text. For anything else, [Parts] wraps the XML of a body in the parts that a
// file needs, which a test may change before [Zip] packs them. [Text] reads a filled file with the standard library's
// decoder, so a test doesn't check package docx with its own parser.
package docxtest

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Namespaces declares the prefixes that the tests' XML uses.
const Namespaces = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" ` +
	`xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships" ` +
	`xmlns:v="urn:schemas-microsoft-com:vml" xmlns:o="urn:schemas-microsoft-com:office:office" ` +
	`xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"`

// Body is the name of the part that holds a document's text.
const Body = "word/document.xml"

// Parts returns the parts of a file with a body, which is given as XML.
func Parts(body string) map[string]string {
	return map[string]string{
		"[Content_Types].xml": `<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">` +
			`<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>` +
			`<Override PartName="/word/document.xml" ContentType="application/vnd.openxmlformats-officedocument.` +
			`wordprocessingml.document.main+xml"/></Types>`,
		"_rels/.rels": Relationships(Relationship("rId1", "officeDocument", Body, "")),
		Body:          `<w:document ` + Namespaces + `><w:body>` + body + `</w:body></w:document>`,
	}
}

// Relationship returns one entry for [Relationships]. more is further attributes.
func Relationship(id, kind, target, more string) string {
	return `<Relationship Id="` + id + `" Target="` + target + `" ` + more +
		` Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/` + kind + `"/>`
}

// Relationships returns a part that lists what another refers to.
func Relationships(entries ...string) string {
	return `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">` +
		strings.Join(entries, "") + `</Relationships>`
}

// Paragraph returns a paragraph with a run for each text.
func Paragraph(runs ...string) string {
	return `<w:p><w:r><w:t xml:space="preserve">` +
		strings.Join(runs, `</w:t></w:r><w:r><w:t xml:space="preserve">`) + `</w:t></w:r></w:p>`
}

// File returns a file with a paragraph for each line.
func File(t testing.TB, lines ...string) []byte {
	var body string
	for _, line := range lines {
		body += Paragraph(line)
	}
	return Zip(t, Parts(body))
}

// Zip packs parts.
func Zip(t testing.TB, parts map[string]string) []byte {
	t.Helper()
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		w, err := archive.Create(name)
		check(t, err)
		_, err = io.WriteString(w, parts[name])
		check(t, err)
	}
	check(t, archive.Close())
	return file.Bytes()
}

// Unzip returns a file's parts.
func Unzip(t testing.TB, file []byte) map[string]string {
	t.Helper()
	archive, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	check(t, err)
	parts := map[string]string{}
	for _, part := range archive.File {
		r, err := part.Open()
		check(t, err)
		content, err := io.ReadAll(r)
		check(t, err)
		parts[part.Name] = string(content)
	}
	return parts
}

// Text returns the text of a file's body, with a line for each paragraph that has any.
func Text(t testing.TB, file []byte) string {
	t.Helper()
	return TextOf(t, Unzip(t, file)[Body])
}

// TextOf is like [Text], for one part. It fails the test unless the part is well-formed XML.
func TextOf(t testing.TB, part string) string {
	t.Helper()
	var text strings.Builder
	decoder, inText := xml.NewDecoder(strings.NewReader(part)), false
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return strings.Join(strings.FieldsFunc(text.String(), func(r rune) bool { return r == '\n' }), "\n")
		}
		check(t, err)
		switch token := token.(type) {
		case xml.StartElement:
			inText = token.Name.Local == "t"
			text.WriteString(map[string]string{"p": "\n", "br": "↵", "tab": "\t"}[token.Name.Local])
		case xml.EndElement:
			inText = false
		case xml.CharData:
			if inText {
				text.Write(token)
			}
		}
	}
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Keep writes a file for "make office-files" to validate. It does nothing in other runs of the tests.
func Keep(t testing.TB, name string, file []byte) {
	t.Helper()
	if dir := os.Getenv("VUNGXA_OFFICE_FILES"); dir != "" {
		check(t, os.WriteFile(filepath.Join(dir, name+".docx"), file, 0o644))
	}
}
