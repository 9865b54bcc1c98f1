// Package stock builds the Word templates that come with the program, in the layout of NĐ 30/2020/NĐ-CP.
//
// Their source is text, so that a change can be read in a diff. The folder source has one file for each template, the
// blocks that they share (blocks.txt), and Word's styles with the sizes of the decree's annex I (styles.xml). A
// template is built for one register, so that it names that register's own fields. It is then an ordinary Word file
// with placeholders, which a clerk may download and edit.
//
// # The source
//
// A source first goes through text/template, with [[ and ]] as delimiters and a [Register] as data. Each line is then
// one of these:
//
//	Style: text      a paragraph in a style of styles.xml; **two asterisks** make text bold
//	  more text      continues the paragraph, if it is indented
//	layout 40 60     begins a table without lines, with the relative widths of its columns
//	grid 40 60       begins a table with lines
//	row, heading     begins a row; a heading is repeated on each page
//	cell             begins a cell
//	end              ends the table
//	# text           a comment
//
// "make stock-templates" renders every template with LibreOffice, and measures the pages.
package stock

import (
	"archive/zip"
	"bytes"
	"embed"
	"fmt"
	"slices"
	"strings"
	"sync"
	"text/template"
	"time"

	"github.com/vungxa/vungxa/node"
)

// The ids of the templates.
const (
	Letter      = "letter"
	Notice      = "notice"
	Invitation  = "invitation"
	Decision    = "decision"
	Submission  = "submission"
	Report      = "report"
	Minutes     = "minutes"
	Reply       = "reply"
	Declaration = "declaration"
)

// The ids of the templates that a [Form] fills. They belong to no register, so [All] doesn't list them.
const (
	ScoreMonth = "score-month" // form 01 of NĐ 335/2025/NĐ-CP
	ScoreYear  = "score-year"  // its form 02
	Schedule   = "schedule"
)

// Template describes one of the templates.
type Template struct {
	ID   string
	Name node.Text
	Kind string // the code of its kind of document, as in the register of outgoing documents
}

// All lists the templates in the order in which they are offered.
var All = []Template{
	{Declaration, node.Text{VI: "Tờ khai", EN: "Declaration"}, ""},
	{Reply, node.Text{VI: "Trả lời phản ánh, đơn thư", EN: "Reply to a petition"}, "CV"},
	{Minutes, node.Text{VI: "Biên bản", EN: "Minutes"}, "BB"},
	{Letter, node.Text{VI: "Công văn", EN: "Official letter"}, "CV"},
	{Notice, node.Text{VI: "Thông báo", EN: "Notice"}, "TB"},
	{Invitation, node.Text{VI: "Giấy mời", EN: "Invitation"}, "GM"},
	{Decision, node.Text{VI: "Quyết định", EN: "Decision"}, "QĐ"},
	{Submission, node.Text{VI: "Tờ trình", EN: "Submission"}, "TTr"},
	{Report, node.Text{VI: "Báo cáo", EN: "Report"}, "BC"},
}

// Find returns the template with an id.
func Find(id string) (Template, bool) {
	if i := slices.IndexFunc(All, func(t Template) bool { return t.ID == id }); i >= 0 {
		return All[i], true
	}
	return Template{}, false
}

// Register is what a template needs to know of the register that it is built for.
type Register struct {
	ID string
	// Drafted is set for a document of the outgoing register, whose text an officer has typed.
	Drafted bool
	// Party is set in an office whose documents have the Party's letterhead.
	Party bool
	// Details are the fields that describe one record, and Columns those of a list.
	Details, Columns []Field
}

// Field is one of a register's fields.
type Field struct {
	Name, Label string
	Width       int    // of its column, relative to the others
	Format      string // what follows its name in a column's placeholder, such as "|ngày"
	Number      bool
}

//go:embed source
var source embed.FS

var sources = sync.OnceValues(func() (*template.Template, error) {
	// A province writes the labels of its own registers, and they must not be read as markup.
	plain := strings.NewReplacer("*", "∗", "{", "(", "}", ")", "\n", " ", "\r", " ").Replace
	return template.New("").Delims("[[", "]]").Funcs(template.FuncMap{"plain": plain}).ParseFS(source, "source/*.txt")
})

// Build returns a template as a Word file.
func Build(id string, register Register) ([]byte, error) {
	all, err := sources()
	if err != nil {
		return nil, err
	}
	var text strings.Builder
	if err := all.ExecuteTemplate(&text, id+".txt", register); err != nil {
		return nil, err
	}
	body, err := compile(text.String())
	if err != nil {
		return nil, fmt.Errorf("the stock template %s: %w", id, err)
	}
	return pack(body)
}

// parts are the names of a Word file's parts, each with its file in the folder source.
var parts = [][2]string{
	{"[Content_Types].xml", "types.xml"},
	{"_rels/.rels", "package.rels"},
	{"word/_rels/document.xml.rels", "document.rels"},
	{"word/document.xml", "document.xml"},
	{"word/styles.xml", "styles.xml"},
	{"word/settings.xml", "settings.xml"},
	{"word/header1.xml", "header.xml"},
	{"word/header2.xml", "first-header.xml"},
}

func pack(body string) ([]byte, error) {
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, part := range parts {
		content, err := source.ReadFile("source/" + part[1])
		if err != nil {
			return nil, err
		}
		modified := time.Date(2020, time.March, 5, 0, 0, 0, 0, time.UTC) // fixed, so that the file never differs
		w, err := archive.CreateHeader(&zip.FileHeader{Name: part[0], Method: zip.Deflate, Modified: modified})
		if err != nil {
			return nil, err
		}
		if _, err := w.Write(bytes.Replace(content, []byte("<!-- body -->"), []byte(body), 1)); err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return file.Bytes(), err
}
