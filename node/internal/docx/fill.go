package docx

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node"
)

// Values says what placeholders stand for. Both methods get what stands between the braces.
type Values interface {
	Value(placeholder string) Value
	// Items returns one set of values for each item of the list that a placeholder belongs to. isList is false for
	// other placeholders, and must be false for this list in the items themselves.
	Items(placeholder string) (items []Values, isList bool)
}

// Value is what replaces one placeholder.
type Value struct {
	Text      string // Each line becomes a paragraph.
	Omit      bool   // The placeholder's whole paragraph is left out.
	Highlight bool   // The text gets a coloured background, for a preview.
}

// ErrTooLong refuses a document that would need too much memory.
var ErrTooLong = node.Errorf(node.TooLarge, "Văn bản này dài quá. Hãy lọc bớt danh sách, hoặc dùng mẫu gọn hơn.",
	"this document is too long; narrow the list, or use a simpler template")

// maxWeight limits one filled copy of a template, roughly in bytes of memory.
const maxWeight, elementWeight = 96 << 20, 128

// weight estimates the memory of an element without its children, once it is written.
func (e *element) weight() int {
	weight := elementWeight + len(e.name) + len(e.text)
	for _, attr := range e.attrs {
		weight += len(attr.name) + len(attr.value)
	}
	return weight
}

// charge adds the weight of an element and all in it, and reports whether the copy is still within its limit.
func (f *filler) charge(e *element) bool {
	if e != nil && f.weight <= maxWeight {
		e.each(func(inner *element) { f.weight += inner.weight() })
	}
	return f.weight <= maxWeight
}

// filler makes filled copies of a template's elements.
type filler struct {
	weight    int             // of the present copy
	drawings  int             // the last id that a drawing was given
	taken     map[int]bool    // the ids of the template's own drawings
	bookmarks map[string]bool // the beginnings and ends that have been written
}

// paragraphBreak stands between the lines of a value, until splitParagraph ends the paragraph there.
var paragraphBreak = &element{name: "w:r", children: []*element{{name: "w:br"}}}

// fill returns what an element becomes: usually one copy, but none or several for a row or a paragraph.
func (f *filler) fill(e *element, values Values) []*element {
	if f.weight > maxWeight {
		return nil
	}
	f.weight += e.weight()
	if e.placeholder != "" {
		return f.runsFor(e, values.Value(e.placeholder))
	}
	if e.name == "w:tr" || e.name == "w:p" {
		own := f.placeholdersOf(e)
		for _, placeholder := range own {
			if items, isList := values.Items(placeholder); isList {
				return f.repeat(e, items)
			}
		}
		if e.name == "w:p" && e.child("w:pPr").child("w:sectPr") == nil &&
			slices.ContainsFunc(own, func(placeholder string) bool { return values.Value(placeholder).Omit }) {
			return nil
		}
	}
	copied := e.shell()
	for _, child := range e.children {
		copied.add(f.fill(child, values)...)
	}
	return f.keepValid(copied)
}

func (f *filler) repeat(e *element, items []Values) (copies []*element) {
	for _, item := range items {
		copies = append(copies, f.fill(e, item)...)
	}
	return copies
}

// placeholdersOf returns the placeholders of a row or a paragraph, without those of tables and text boxes in it.
func (f *filler) placeholdersOf(e *element) (found []string) {
	for _, child := range e.children {
		f.weight += elementWeight / 8 // Looking takes time, even if the paragraph is then left out.
		if child.placeholder != "" {
			found = append(found, child.placeholder)
		} else if child.name != "w:tbl" && child.name != "w:r" {
			found = append(found, f.placeholdersOf(child)...)
		}
	}
	return found
}

// lastBlock returns the name of the last paragraph, table or row in an element, also within content controls.
func lastBlock(e *element) string {
	for _, child := range slices.Backward(e.children) {
		switch child.name {
		case "w:p", "w:tbl", "w:tr":
			return child.name
		case "w:sdt", "w:sdtContent", "w:customXml":
			if name := lastBlock(child); name != "" {
				return name
			}
		}
	}
	return ""
}

// keepValid mends what repeating and leaving out would break, since Word refuses to open such a file.
func (f *filler) keepValid(e *element) []*element {
	switch e.name {
	case "w:p":
		return f.splitParagraph(e)
	case "w:tbl":
		if lastBlock(e) == "" {
			return nil
		}
	case "w:tc", "w:txbxContent", "w:hdr", "w:ftr":
		if lastBlock(e) != "w:p" {
			e.add(newElement("w:p"))
		}
	case "wp:docPr":
		for f.drawings++; f.taken[f.drawings]; {
			f.drawings++
		}
		e.set("id", strconv.Itoa(f.drawings))
	case "w:sdtPr":
		e.remove("w:id", "w:text") // A control for plain text may hold only one paragraph.
	case "w:bookmarkStart", "w:bookmarkEnd", "w:permStart", "w:permEnd":
		key := e.name + e.get("w:id")
		if f.bookmarks[key] {
			return nil
		}
		f.bookmarks[key] = true
	}
	return []*element{e}
}

// afterShading are the properties of a run that follow its background.
var afterShading = strings.Fields(`w:fitText w:vertAlign w:rtl w:cs w:em w:lang w:eastAsianLayout w:specVanish w:oMath
	w14:glow w14:shadow w14:reflection w14:textOutline w14:textFill w14:ligatures`)

// runsFor returns the runs that show a value in a placeholder's formatting.
func (f *filler) runsFor(placeholder *element, value Value) (runs []*element) {
	if value.Highlight && f.charge(placeholder) {
		format := newElement("w:rPr")
		if own := placeholder.child("w:rPr"); own != nil {
			format = own.clone()
		}
		format.remove("w:shd")
		insertBefore(format, newElement("w:shd", "w:val", "clear", "w:fill", "E3EDF9"), afterShading...)
		placeholder = newElement("w:r").add(format)
	}
	for line := range strings.SplitSeq(printable(value.Text), "\n") {
		if !f.charge(placeholder) {
			return nil
		}
		run := emptyRun(placeholder)
		for i, text := range strings.Split(line, "\t") {
			if i > 0 {
				run.add(newElement("w:tab"))
			}
			run.add(newText(text))
			f.weight += 4*elementWeight + len(text)
		}
		runs = append(runs, paragraphBreak, run)
	}
	return runs[1:]
}

// printable drops the characters that XML can't hold or that reorder text, and ends all lines in the same way.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case strings.ContainsRune("\n\r\v\f\u0085\u2028\u2029", r):
			return '\n'
		case r != '\t' && unicode.In(r, unicode.Cc, unicode.Bidi_Control), r == 0xFFFE, r == 0xFFFF:
			return -1
		}
		return r
	}, strings.ReplaceAll(text, "\r\n", "\n"))
}

// splitParagraph makes a paragraph of each line, because Word stretches a justified line that ends in a line break.
// Within a link or a content control, the line breaks stay.
func (f *filler) splitParagraph(paragraph *element) []*element {
	format, content := paragraph.child("w:pPr"), paragraph.children
	all := []*element{paragraph}
	paragraph.children = nil
	for _, child := range content {
		last := all[len(all)-1]
		if child != paragraphBreak {
			last.add(child)
			continue
		}
		next := paragraph.shell()
		if !f.charge(next) || !f.charge(format) {
			return nil
		}
		if format != nil {
			next.add(format.clone())
			next.child("w:pPr").remove("w:pageBreakBefore")
			format.remove("w:sectPr") // Only the last paragraph may end the section.
			format = next.child("w:pPr")
		}
		all = append(all, next)
	}
	return all
}
