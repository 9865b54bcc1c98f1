package docx

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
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

// Stamped is implemented by Values whose copy begins with a warning, whatever the template.
type Stamped interface {
	// Stamp returns the warning, or "" for none.
	Stamp() string
}

// filler makes filled copies of a template's elements.
type filler struct {
	budget
	ids
	bookmarks map[string]bool // the beginnings and ends that the present copy or repeated row has so far
}

// paragraphBreak stands between the lines of a value, until splitParagraph ends the paragraph there.
var paragraphBreak = &element{name: "w:r", children: []*element{{name: "w:br"}}}

// fill returns what an element becomes: usually one copy, but none or several for a row or a paragraph.
func (f *filler) fill(e *element, values Values) []*element {
	if f.err() != nil {
		return nil
	}
	if e.isFormat() {
		return []*element{f.share(e)}
	}
	f.memory, f.steps = f.memory+e.memory(), f.steps+e.steps()+copySteps
	if e.placeholder != "" {
		return f.runsFor(e.child("w:rPr"), f.value(values, e.placeholder))
	}
	if e.name == "w:tr" || e.name == "w:p" {
		own := f.appendPlaceholders(nil, e)
		for _, placeholder := range own {
			if items, isList := values.Items(placeholder); isList {
				return f.repeat(e, items)
			}
		}
		if e.name == "w:p" && f.isOmitted(e, own, values) {
			return nil
		}
	}
	copied := e.shell()
	copied.children = make([]*element, 0, len(e.children))
	for _, child := range e.children {
		copied.add(f.fill(child, values)...)
	}
	if e.name == "v:textpath" {
		f.fillWatermark(copied, values)
	}
	return f.keepValid(copied)
}

func (f *filler) value(values Values, placeholder string) Value {
	if f.err() != nil {
		return Value{}
	}
	value := values.Value(placeholder)
	f.steps += lookupSteps + (len(placeholder)+len(value.Text))/valueBytesPerStep
	return value
}

func (f *filler) isOmitted(paragraph *element, placeholders []string, values Values) bool {
	if !slices.ContainsFunc(placeholders, func(placeholder string) bool { return f.value(values, placeholder).Omit }) {
		return false
	}
	return paragraph.child("w:pPr").child("w:sectPr") == nil
}

// repeat fills an element once for each item. Each but the first gets bookmarks of its own.
func (f *filler) repeat(e *element, items []Values) (copies []*element) {
	f.steps += lookupSteps * len(items)
	outer := f.bookmarks
	for i, item := range items {
		if i > 0 {
			f.bookmarks = map[string]bool{}
		}
		filled := f.fill(e, item)
		if i > 0 && len(f.bookmarks) > 0 {
			f.renameBookmarks(filled)
		}
		copies = append(copies, filled...)
	}
	f.bookmarks = outer
	return copies
}

// appendPlaceholders adds the placeholders of a row or a paragraph, without those of tables and text boxes in it.
func (f *filler) appendPlaceholders(found []string, e *element) []string {
	f.steps += len(e.children) / 8 // Looking takes time, even if the paragraph is then left out.
	for _, child := range e.children {
		if child.placeholder != "" {
			found, f.steps = append(found, child.placeholder), f.steps+lookupSteps
		} else if child.name != "w:tbl" && child.name != "w:r" && len(child.children) > 0 {
			found, f.steps = f.appendPlaceholders(found, child), f.steps+1
		}
	}
	return found
}

// fillWatermark fills a watermark or other WordArt, whose text is one line in an attribute.
func (f *filler) fillWatermark(e *element, values Values) {
	text := e.get("string")
	if !strings.Contains(text, "{{") {
		return
	}
	f.steps += len(text)
	e.set("string", placeholderPattern.ReplaceAllStringFunc(text, func(placeholder string) string {
		value := f.value(values, nameOf(placeholder)).Text
		f.chargeText(value)
		return strings.Join(strings.Fields(printable(value)), " ")
	}))
	f.chargeText(text)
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
		e.set("id", f.newID())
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
func (f *filler) runsFor(format *element, value Value) (runs []*element) {
	if value.Highlight {
		format = f.clone(cmp.Or(format, newElement("w:rPr")))
		format.remove("w:shd")
		insertBefore(format, newElement("w:shd", "w:val", "clear", "w:fill", "E3EDF9"), afterShading...)
	}
	for line := range strings.SplitSeq(printable(value.Text), "\n") {
		if f.err() != nil {
			return nil
		}
		if format != nil {
			f.share(format)
		}
		run := newRun(format)
		for text := range strings.SplitSeq(line, "\t") {
			if run.child("w:t") != nil {
				run.add(newElement("w:tab"))
			}
			run.add(newText(text))
			f.memory, f.steps = f.memory+3*elementMemory+len(text), f.steps+3*(1+copySteps)
		}
		runs = append(runs, paragraphBreak, run)
	}
	return runs[1:]
}

// stamp returns a paragraph with a warning, which a printer without colours shows too.
func stamp(text string) *element {
	format := newElement("w:rPr").add(fontsNamed(serifFont), newElement("w:b"),
		newElement("w:color", "w:val", "C00000"), newElement("w:sz", "w:val", "32"))
	place := newElement("w:pPr").add(newElement("w:spacing", "w:after", "240"), newElement("w:jc", "w:val", "center"))
	return newElement("w:p").add(place, newRun(format).add(newText(printable(text))))
}

// printable drops the characters that XML can't hold or that reorder text, and ends all lines in the same way.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case ' ' <= r && r < 0x7F:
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
	if !slices.Contains(content, paragraphBreak) {
		return all
	}
	paragraph.children = nil
	for _, child := range content {
		last := all[len(all)-1]
		if child != paragraphBreak {
			last.add(child)
			continue
		}
		if f.err() != nil {
			return nil
		}
		next := f.clone(paragraph.shell())
		if format != nil {
			next.add(f.clone(format))
			next.child("w:pPr").remove("w:pageBreakBefore")
			format.remove("w:sectPr") // Only the last paragraph may end the section.
			format = next.child("w:pPr")
		}
		all = append(all, next)
	}
	return all
}
