package statute

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/docx"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

const (
	maxUnpacked  = 48 << 20 // bytes; a text of a hundred pages has about 2 MB of XML
	maxPartBytes = 4 << 20  // of styles or lists
	maxDepth     = 120      // of elements
	maxColumns   = 63       // of a table, as in Word
)

var (
	errTooLarge = invalid("Tệp quá lớn (tối đa %d MB, và %d MB sau khi giải nén). Hãy bỏ ảnh hoặc tách phụ lục ra "+
		"tệp riêng.", "this file is too large (at most %d MB, and %d MB unpacked); remove its pictures, or move its "+
		"annexes to another file", MaxFileBytes>>20, maxUnpacked>>20)
	errPictures = invalid("Tệp Word này chỉ có ảnh hoặc không có chữ. Hãy tìm bản có chữ đánh máy của văn bản.",
		"this Word file has only pictures, or no text; find a typed copy of the text")
	errEmbedded = invalid("Một phần nội dung được nhúng từ tệp khác. Hãy mở bằng Word rồi lưu lại thành .docx.",
		"a part of this text is embedded from another file; open it in Word and save it again as .docx")
)

// FromWord reads a .docx file as Word shows it once all changes are accepted, without headers, footers, footnotes
// and struck or hidden words. What plain text can't hold, such as a formula, becomes a pointer to the original.
func FromWord(content []byte) (Draft, error) {
	parts, err := partsOf(content)
	if err != nil {
		return Draft{}, err
	}
	r := wordReader{}
	if r.lists, err = readLists(parts); err != nil {
		return Draft{}, err
	}
	if err := r.read(bodyOf(parts)); err != nil {
		return Draft{}, err
	}
	// Scanned pages often come with a typed title.
	if r.size < 200*r.pictures && r.size < 2000 || !slices.ContainsFunc(r.paragraphs, hasLetters) {
		return Draft{}, errPictures
	}
	return draftOf(r.paragraphs)
}

func hasLetters(p paragraph) bool { return strings.ToLower(p.text) != strings.ToUpper(p.text) }

func partsOf(content []byte) (*upload.Zip, error) {
	if len(content) > MaxFileBytes {
		return nil, errTooLarge
	}
	if !bytes.HasPrefix(content, []byte("PK")) {
		_, err := docx.Open(content) // It names the other format.
		return nil, cmp.Or(err, docx.ErrNotWord)
	}
	parts, err := upload.OpenZip(bytes.NewReader(content), int64(len(content)),
		upload.ZipLimits{MaxUnpacked: maxUnpacked, TooLarge: errTooLarge})
	switch {
	case err != nil || bodyOf(parts) != nil:
		return parts, err
	case parts.Part("mimetype") != nil && parts.Part("content.xml") != nil:
		return nil, docx.ErrOpenDocument
	}
	return nil, docx.ErrNotWord
}

func bodyOf(parts *upload.Zip) *zip.File {
	return cmp.Or(parts.Part("word/document.xml"), parts.Part("word/document2.xml"))
}

// wordReader collects the paragraphs of a body while its XML streams by.
type wordReader struct {
	lists          *lists
	paragraphs     []paragraph
	size, pictures int

	path    []string // the open elements
	skipped int      // the depth of the element whose content is left out, or 0
	open    []*openParagraph
	carried []byte   // the text of paragraphs whose mark was deleted, which joins the next one
	rows    []row    // the open ones
	tables  []*table // the open ones
	inBody  bool     // An article has begun.
	fields  []bool   // for each open field, whether its code is still running
	inCodes int      // how many of those are true
	run     look
}

// row is a table's row that is being read.
type row struct {
	cells   []cell
	columns int // those that it has passed
}

type cell struct {
	start, column int  // its first paragraph, and its first column
	repeats       int  // the further columns that it spans
	continues     bool // It is merged with the cell above.
}

// openParagraph is one that is being read. Another is opened within it by a text box.
type openParagraph struct {
	text               []byte
	style, list, level string
	plain, deleted     bool
}

func (r *wordReader) read(body *zip.File) error {
	content, err := body.Open()
	if err != nil {
		return upload.ErrDamaged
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
			return upload.ErrDamaged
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
				r.write(r.run.fonts.show(string(next)))
			} else if r.skipped == 0 && r.within("instrText") && formulaField.MatchString(string(next)) {
				r.append(seeOriginal)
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

// symbols has, for each font of signs, those that carry meaning in a rule or a form.
var symbols = map[string]map[rune]string{
	"Symbol": {0xA3: "≤", 0xB3: "≥", 0xB9: "≠", 0xB1: "±", 0xB4: "×", 0xB8: "÷", 0xB0: "°", 0x6D: "µ", 0x2D: "-",
		0xB7: "•"},
	"Wingdings":   {0x6F: "□", 0x70: "□", 0x71: "□", 0x72: "□", 0xA8: "□"},
	"Wingdings 2": {0xA3: "□"}, "Wingdings 3": {}, "Webdings": {}, "MT Extra": {},
}

// shown returns what a character looks like in a font. Word keeps a sign under its code, or under that plus 0xF000.
func shown(c rune, font string) string {
	if unicode.Is(unicode.Co, c) {
		if c -= 0xF000; symbols[font] == nil {
			font = "Symbol"
		}
	} else if symbols[font] == nil || c > 0xFF {
		return string(c)
	}
	if unicode.IsSpace(c) || font == "Symbol" && strings.ContainsRune("0123456789!%()+,./:;<=>?[]_", c) {
		return string(c)
	}
	return cmp.Or(symbols[font][c], seeOriginal)
}

// seeOriginal stands for whatever can't be written as text. It is in the law's language, because it is stored and
// copied with the law's words.
const seeOriginal = " [xem bản gốc] "

// inRun has the elements of a run that are understood, or that have no bearing on a rule.
var inRun = strings.Fields(`rPr t tab ptab br cr sym noBreakHyphen softHyphen fldChar instrText delText delInstrText
	drawing pict AlternateContent lastRenderedPageBreak footnoteReference endnoteReference
	commentReference annotationRef`)

// paragraphsOfHead is about how many stand above a text's first article, where a picture is an emblem or a line.
const paragraphsOfHead = 15

func (r *wordReader) start(e xml.StartElement) {
	name, value := e.Name.Local, attribute(e, "val")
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
	case name == "oMath", name == "chart", name == "relIds", r.within("r", name) && !slices.Contains(inRun, name),
		name == "fldSimple" && formulaField.MatchString(attribute(e, "instr")):
		r.append(seeOriginal)
		r.skipped = len(r.path)
	case name == "p":
		r.open, r.carried = append(r.open, &openParagraph{text: r.carried}), nil
	case name == "tbl":
		r.tables = append(r.tables, &table{above: map[int]string{}, start: len(r.paragraphs)})
	case len(r.tables) > 0 && (r.within("tblBorders", name) || r.within("tcBorders", name)):
		r.tables[len(r.tables)-1].noteBorder(name, value)
	case name == "tr":
		r.rows = append(r.rows, row{})
	case name == "pStyle":
		p.style = value
	case name == "numId":
		p.list = value
	case name == "ilvl":
		p.level = value
	case name == "r":
		r.run = look{}
		r.lists.apply(&r.run, p.style, 0)
	case r.within("r", "rPr", "rFonts"):
		r.run.fonts.set(fonts{attribute(e, "ascii"), attribute(e, "hAnsi")})
	case r.within("r", "rPr", name):
		r.format(name, value)
	case r.within("r", "tab"), name == "ptab":
		r.write(" ")
	case name == "br" || name == "cr":
		r.write("\n")
	case name == "noBreakHyphen":
		r.write("-")
	case name == "sym":
		code, err := strconv.ParseUint(attribute(e, "char"), 16, 16)
		if font := attribute(e, "font"); err == nil && (symbols[font] != nil || unicode.IsGraphic(rune(code))) {
			r.write(shown(rune(code), font))
		} else {
			r.write(seeOriginal)
		}
	case name == "fldChar":
		r.field(attribute(e, "fldCharType"))
	case name == "blip" || name == "imagedata":
		if r.pictures++; r.inBody || len(r.paragraphs) > paragraphsOfHead {
			r.append(seeOriginal)
		}
	case len(r.rows) > 0:
		r.startInRow(&r.rows[len(r.rows)-1], name, value)
	}
}

func (r *wordReader) format(name, setting string) {
	switch name {
	case "rStyle":
		r.lists.apply(&r.run, setting, 0)
	case "b":
		r.run.bold = isOn(setting)
	case "vanish":
		r.run.hidden = isOn(setting)
	case "strike":
		r.run.struck = isOn(setting)
	case "dstrike":
		r.run.struckTwice = isOn(setting)
	case "vertAlign":
		r.run.raised = setting == "superscript"
	case "position": // in half points
		r.run.lifted = value{setting}.number(0) >= 6
	}
}

func (r *wordReader) startInRow(in *row, name, setting string) {
	switch {
	case name == "tc":
		in.cells, in.columns = append(in.cells, cell{start: len(r.paragraphs), column: in.columns}), in.columns+1
		r.size += len(" | ")
	case r.within("trPr", "gridBefore"):
		in.columns += value{setting}.number(0)
	case len(in.cells) == 0:
	case r.within("tcPr", "gridSpan"):
		more := min(max(0, value{setting}.number(1)-1), maxColumns)
		in.cells[len(in.cells)-1].repeats, in.columns = more, in.columns+more
	case r.within("tcPr", "hMerge") && setting != "restart" && len(in.cells) > 1:
		in.cells = in.cells[:len(in.cells)-1]
		in.cells[len(in.cells)-1].repeats++
	case r.within("tcPr", "vMerge"):
		in.cells[len(in.cells)-1].continues = setting != "restart"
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
	"8", "⁸", "9", "⁹", "-", "⁻", "−", "⁻", "+", "⁺")

func (r *wordReader) write(text string) {
	if r.inCodes > 0 {
		return
	}
	switch {
	case r.run.raised && strings.ContainsFunc(text, unicode.IsLetter):
		text = "^(" + text + ")"
	case r.run.raised, r.run.lifted && exponent.MatchString(text):
		text = raise.Replace(text)
	}
	r.append(text)
}

var (
	formulaField = lazyregexp.New(`^\s*(?i:eq)\b`)
	exponent     = lazyregexp.New(`^-?\d{1,2}$`)
)

func (r *wordReader) append(text string) {
	if len(r.open) == 0 || r.run.hidden || r.run.struck || r.run.struckTwice {
		return
	}
	p := r.open[len(r.open)-1]
	p.text, r.size = append(p.text, text...), r.size+len(text)
	p.plain = p.plain || !r.run.bold && strings.Trim(text, " .:\n\u00a0") != ""
}

func (r *wordReader) end(name string) {
	switch name {
	case "r":
		r.run = look{}
	case "tbl":
		r.endTable()
	case "p":
		p := r.open[len(r.open)-1]
		r.open = r.open[:len(r.open)-1]
		if p.deleted {
			r.carried = p.text
		} else {
			r.endParagraph(p)
		}
	case "tr":
		r.endRow(r.rows[len(r.rows)-1].cells)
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
			r.inBody = r.inBody || articleStart.MatchString(line)
			r.paragraphs = append(r.paragraphs, paragraph{text: strings.TrimSpace(line),
				bold: !p.plain || strings.HasPrefix(name, "heading"), inert: strings.HasPrefix(name, "toc ")})
		}
	}
}

// endRow makes one line of a row, in which a merged cell stands in each of its rows and columns. A row that has one
// cell, or only frames a stretch of the text, keeps its paragraphs.
func (r *wordReader) endRow(cells []cell) {
	const mostInRow = 60
	if len(cells) == 0 || len(r.tables) == 0 {
		return
	}
	in := r.tables[len(r.tables)-1]
	in.rows++
	above, first := in.above, cells[0].start
	isFrame := len(cells) < 2 || len(r.paragraphs)-first > mostInRow
	var texts []string
	for i, c := range cells {
		end := len(r.paragraphs)
		if i+1 < len(cells) {
			end = cells[i+1].start
		}
		var lines []string
		for _, p := range r.paragraphs[c.start:end] {
			_, isArticle := labelOf(p)
			isFrame = isFrame || isArticle && end-c.start > 2 && end-c.start == len(r.paragraphs)-first
			lines = append(lines, p.text)
		}
		if c.continues && lines == nil {
			r.size += len(above[c.column])
		} else {
			above[c.column] = strings.Join(lines, " ")
			in.noteCell(above[c.column])
		}
		if isFrame {
			continue
		}
		if r.size += c.repeats * (len(above[c.column]) + len(" | ")); r.size > MaxTextBytes {
			return
		}
		texts = append(texts, slices.Repeat([]string{above[c.column]}, c.repeats+1)...)
	}
	if !isFrame {
		r.paragraphs = append(r.paragraphs[:first], paragraph{text: tidy(strings.Join(texts, " | ")), row: true})
	}
}
