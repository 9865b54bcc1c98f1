package statute

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/internal/base/docx"
)

const (
	maxBodyBytes = 48 << 20 // of XML; a text of a hundred pages has about 2 MB
	maxPartBytes = 4 << 20  // of styles or lists
	maxDepth     = 120      // of elements
)

var (
	errTooLarge = invalid("Tệp quá lớn (tối đa %d MB, và %d MB sau khi giải nén). Hãy bỏ ảnh hoặc tách phụ lục ra "+
		"tệp riêng.", "this file is too large (at most %d MB, and %d MB unpacked); remove its pictures, or move its "+
		"annexes to another file", MaxFileBytes>>20, maxBodyBytes>>20)
	errPictures = invalid("Tệp Word này chỉ có ảnh hoặc không có chữ. Hãy tìm bản có chữ đánh máy của văn bản.",
		"this Word file has only pictures, or no text; find a typed copy of the text")
	errEmbedded = invalid("Một phần nội dung được nhúng từ tệp khác. Hãy mở bằng Word rồi lưu lại thành .docx.",
		"a part of this text is embedded from another file; open it in Word and save it again as .docx")
)

// FromWord reads a .docx file as Word shows it once all changes are accepted, without headers, footers and footnotes.
func FromWord(content []byte) (Draft, error) {
	parts, err := partsOf(content)
	if err != nil {
		return Draft{}, err
	}
	r := wordReader{}
	if r.lists, err = readLists(parts); err != nil {
		return Draft{}, err
	}
	if err := r.read(cmp.Or(parts["word/document.xml"], parts["word/document2.xml"])); err != nil {
		return Draft{}, err
	}
	// Scanned pages often come with a typed title.
	if r.size < 200*r.pictures && r.size < 2000 || !slices.ContainsFunc(r.paragraphs, hasLetters) {
		return Draft{}, errPictures
	}
	return draftOf(r.paragraphs)
}

func hasLetters(p paragraph) bool { return strings.ToLower(p.text) != strings.ToUpper(p.text) }

func partsOf(content []byte) (map[string]*zip.File, error) {
	if len(content) > MaxFileBytes {
		return nil, errTooLarge
	}
	if !bytes.HasPrefix(content, []byte("PK")) {
		_, err := docx.Open(content) // It names the other format.
		return nil, cmp.Or(err, docx.ErrNotWord)
	}
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, docx.ErrDamaged
	}
	parts := map[string]*zip.File{}
	for _, file := range archive.File {
		if file.Flags&1 != 0 {
			return nil, docx.ErrPassword
		}
		parts[strings.ToLower(strings.ReplaceAll(file.Name, `\`, "/"))] = file
	}
	switch {
	case parts["word/document.xml"] != nil || parts["word/document2.xml"] != nil:
		return parts, nil
	case parts["mimetype"] != nil && parts["content.xml"] != nil:
		return nil, docx.ErrOpenDocument
	}
	return nil, docx.ErrNotWord
}

// unpack opens a part. Package zip fails if the part is longer than it claims, so a bomb is refused unread.
func unpack(file *zip.File, limit uint64) (io.Reader, error) {
	if file.UncompressedSize64 > limit {
		return nil, errTooLarge
	}
	content, err := file.Open()
	if err != nil {
		return nil, docx.ErrDamaged
	}
	return content, nil
}

// wordReader collects the paragraphs of a body while its XML streams by.
type wordReader struct {
	lists          *lists
	paragraphs     []paragraph
	size, pictures int

	path    []string // the open elements
	skipped int      // the depth of the element whose content is left out, or 0
	open    []*openParagraph
	carried []byte  // the text of paragraphs whose mark was deleted, which joins the next one
	rows    [][]int // for each open row, where its cells start among the paragraphs
	fields  []bool  // for each open field, whether its code is still running
	inCodes int     // how many of those are true
	run     struct{ bold, hidden, raised bool }
}

// openParagraph is one that is being read. Another is opened within it by a text box.
type openParagraph struct {
	text               []byte
	style, list, level string
	plain, deleted     bool
}

func (r *wordReader) read(body *zip.File) error {
	content, err := unpack(body, maxBodyBytes)
	if err != nil {
		return err
	}
	token := &io.LimitedReader{R: content}
	decoder := xml.NewDecoder(token)
	for {
		token.N = MaxTextBytes // The decoder holds a whole token in memory.
		next, err := decoder.Token()
		switch {
		case token.N == 0 || r.size > MaxTextBytes || len(r.paragraphs) > maxParagraphs:
			return errTooLong
		case errors.Is(err, io.EOF) && r.inCodes == 0:
			return nil
		case err != nil || len(r.path) > maxDepth:
			return docx.ErrDamaged
		}
		switch next := next.(type) {
		case xml.StartElement:
			if next.Name.Local == "altChunk" {
				return errEmbedded
			}
			if r.path = append(r.path, next.Name.Local); r.skipped == 0 {
				r.start(next)
			}
		case xml.CharData:
			if r.skipped == 0 && r.within("t") {
				r.write(string(next))
			}
		case xml.EndElement:
			if r.skipped == 0 {
				r.end(next.Name.Local)
			} else if r.skipped == len(r.path) {
				r.skipped = 0
			}
			r.path = r.path[:len(r.path)-1]
		}
	}
}

func (r *wordReader) within(names ...string) bool {
	return slices.Equal(r.path[max(0, len(r.path)-len(names)):], names)
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// symbols has the characters of the font Symbol that carry meaning in a rule.
var symbols = map[string]string{
	"F0A3": "≤", "F0B3": "≥", "F03C": "<", "F03E": ">", "F03D": "=", "F0B1": "±", "F0B4": "×", "F0B8": "÷",
	"F0B0": "°", "F06D": "µ", "F02D": "-", "F02B": "+", "F025": "%", "F0B7": "•",
}

// paragraphsOfHead is about how many stand above a text's first article, where a picture is an emblem or a line.
const paragraphsOfHead = 15

func (r *wordReader) start(e xml.StartElement) {
	name, value := e.Name.Local, attribute(e, "val")
	isOn := value != "0" && value != "false" && value != "off"
	p := &openParagraph{}
	if len(r.open) > 0 {
		p = r.open[len(r.open)-1]
	}
	switch {
	case name == "del" || name == "moveFrom":
		p.deleted = p.deleted || r.within("pPr", "rPr", name)
		r.skipped = len(r.path)
	case name == "Fallback" || strings.HasSuffix(name, "PrChange"):
		r.skipped = len(r.path)
	case name == "p":
		r.open, r.carried = append(r.open, &openParagraph{text: r.carried}), nil
	case name == "pStyle":
		p.style = value
	case name == "numId":
		p.list = value
	case name == "ilvl":
		p.level = value
	case name == "r":
		r.run.bold, r.run.hidden, r.run.raised = false, false, false
	case r.within("r", "rPr", "b"):
		r.run.bold = isOn
	case r.within("r", "rPr", "vanish"):
		r.run.hidden = isOn
	case r.within("r", "rPr", "vertAlign"):
		r.run.raised = value == "superscript"
	case r.within("r", "tab"), name == "ptab":
		r.write(" ")
	case name == "br" || name == "cr":
		r.write("\n")
	case name == "noBreakHyphen":
		r.write("-")
	case name == "sym" && attribute(e, "font") == "Symbol":
		r.write(cmp.Or(symbols[strings.ToUpper(attribute(e, "char"))], "□"))
	case name == "sym":
		r.write("□")
	case name == "num": // of a fraction
		r.write("(")
	case name == "den":
		r.write(")/(")
	case name == "fldChar":
		r.field(attribute(e, "fldCharType"))
	case name == "blip" || name == "imagedata":
		if r.pictures++; len(r.paragraphs) > paragraphsOfHead { // It may be a formula, which mustn't vanish unseen.
			r.write("□")
		}
	case name == "tr":
		r.rows = append(r.rows, nil)
	case name == "tc" && len(r.rows) > 0:
		r.rows[len(r.rows)-1] = append(r.rows[len(r.rows)-1], len(r.paragraphs))
		r.size += len(" | ")
	}
}

func (r *wordReader) field(step string) {
	last := len(r.fields) - 1
	if step == "begin" {
		r.fields, r.inCodes, r.size = append(r.fields, true), r.inCodes+1, r.size+1
		return
	}
	if last >= 0 && r.fields[last] {
		r.fields[last], r.inCodes = false, r.inCodes-1
	}
	if last >= 0 && step == "end" {
		r.fields = r.fields[:last]
	}
}

// raise keeps a typed footnote mark or an exponent apart from the number before it.
var raise = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷",
	"8", "⁸", "9", "⁹")

func (r *wordReader) write(text string) {
	if len(r.open) == 0 || r.run.hidden || r.inCodes > 0 {
		return
	}
	if r.run.raised {
		text = raise.Replace(text)
	}
	p := r.open[len(r.open)-1]
	p.text, r.size = append(p.text, text...), r.size+len(text)
	p.plain = p.plain || !r.run.bold && strings.Trim(text, " .:\n\u00a0") != ""
}

func (r *wordReader) end(name string) {
	switch name {
	case "den":
		r.write(")")
	case "p":
		p := r.open[len(r.open)-1]
		r.open = r.open[:len(r.open)-1]
		if p.deleted {
			r.carried = p.text
		} else {
			r.endParagraph(p)
		}
	case "tr":
		r.endRow(r.rows[len(r.rows)-1])
		r.rows = r.rows[:len(r.rows)-1]
	}
}

func (r *wordReader) endParagraph(p *openParagraph) {
	style := r.lists.styleOf(p.style)
	label := r.lists.next(cmp.Or(p.list, style.List.Val), cmp.Or(p.level, style.Level.Val), style.ID)
	if r.size += len(label); label == "" && len(p.text) == 0 {
		return
	}
	name := strings.ToLower(style.Name.Val)
	var text strings.Builder
	for line := range strings.SplitSeq(label+" "+string(p.text), "\n") {
		// A line break ends a paragraph, unless the sentence goes on.
		if line = tidy(line); startsSmall(line) && !clauseStart.MatchString(line) {
			text.WriteString(" " + line)
		} else if line != "" {
			text.WriteString("\n" + line)
		}
	}
	for line := range strings.Lines(strings.TrimSpace(text.String())) {
		if len(r.paragraphs) <= maxParagraphs {
			r.paragraphs = append(r.paragraphs, paragraph{text: strings.TrimSpace(line),
				bold: !p.plain || strings.HasPrefix(name, "heading"), inert: strings.HasPrefix(name, "toc ")})
		}
	}
}

// endRow makes one line of a row. A row that only frames a stretch of the text keeps its paragraphs.
func (r *wordReader) endRow(starts []int) {
	const mostInRow = 60
	if len(starts) < 2 || len(r.paragraphs)-starts[0] > mostInRow {
		return
	}
	var cells []string
	for i, start := range starts {
		end := len(r.paragraphs)
		if i+1 < len(starts) {
			end = starts[i+1]
		}
		var cell []string
		for _, p := range r.paragraphs[start:end] {
			if _, isArticle := labelOf(p); isArticle && end-start > 2 && end-start == len(r.paragraphs)-starts[0] {
				return
			}
			cell = append(cell, p.text)
		}
		cells = append(cells, strings.Join(cell, " "))
	}
	r.paragraphs = append(r.paragraphs[:starts[0]], paragraph{text: tidy(strings.Join(cells, " | ")), row: true})
}
