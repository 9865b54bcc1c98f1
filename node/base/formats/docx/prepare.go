package docx

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

var noteChanges = node.Text{
	VI: "Mẫu còn các chỗ sửa đang theo dõi (Track Changes). Máy coi như đã chấp nhận tất cả.",
	EN: "The template has tracked changes. They all count as accepted.",
}

var noteUnfilled = node.Text{
	VI: "Mẫu có chỗ điền trong chú thích cuối trang, biểu đồ hoặc SmartArt. Máy không điền được ở những nơi đó.",
	EN: "The template has placeholders in footnotes, charts or SmartArt. They aren't filled in there.",
}

// editingMarks are what only the author of a template needs.
var editingMarks = strings.Fields(`w:proofErr w:lastRenderedPageBreak w:commentRangeStart w:commentRangeEnd
	w:commentReference w:moveFromRangeStart w:moveFromRangeEnd w:moveToRangeStart w:moveToRangeEnd w:rPrChange
	w:pPrChange w:sectPrChange w:tblPrChange w:tblPrExChange w:tblGridChange w:trPrChange w:tcPrChange
	w:numberingChange w:dataBinding`)

// editingIDs help Word to compare versions. Some must be unique, and what has them will be repeated.
var editingIDs = strings.Fields(`w14:paraId w14:textId w14:anchorId wp14:anchorId wp14:editId w:rsidR w:rsidRPr
	w:rsidRDefault w:rsidP w:rsidDel w:rsidTr w:rsidSect`)

// acceptChanges accepts all tracked changes, and removes comments and proofing marks.
func (t *Template) acceptChanges(e *element) {
	e.unset(editingIDs...)
	e.children = t.appendAccepted(make([]*element, 0, len(e.children)), e)
	kept := e.children[:0]
	var carried []*element // the content of paragraphs whose final mark was deleted
	for i, child := range e.children {
		if child.name == "w:del" || child.name == "w:moveFrom" || child.child("w:trPr").child("w:del") != nil {
			t.note(noteChanges)
			continue
		}
		mark := child.child("w:pPr").child("w:rPr")
		joinsNext := (mark.child("w:del") != nil || mark.child("w:moveFrom") != nil) &&
			i+1 < len(e.children) && e.children[i+1].name == "w:p"
		t.acceptChanges(child)
		switch {
		case joinsNext:
			child.remove("w:pPr")
			carried = append(carried, child.children...)
		default:
			if child.child("w:pPr") != nil {
				child.children = slices.Insert(child.children, 1, carried...)
			} else {
				child.children = slices.Insert(child.children, 0, carried...)
			}
			kept, carried = append(kept, child), nil
		}
	}
	e.children = kept
}

// appendAccepted adds an element's children, with the content of insertions in their place, and without editing marks.
func (t *Template) appendAccepted(children []*element, e *element) []*element {
	for _, child := range e.children {
		if child.name == "w:ins" || child.name == "w:moveTo" {
			t.note(noteChanges)
			children = t.appendAccepted(children, child)
		} else if !slices.Contains(editingMarks, child.name) {
			children = append(children, child)
		}
	}
	return children
}

var (
	placeholderPattern = lazyregexp.New(`\{\{\s*([^{}\s][^{}]{0,119})\}\}`)
	brokenPattern      = lazyregexp.New(`\{\{[^{}]{0,30}\}?|\{?[^{}]{0,30}\}\}`)
)

// prepareParts makes the body, and each part that it refers to, ready for filling.
func (t *Template) prepareParts() error {
	t.prepare(t.main)
	done := map[string]bool{t.main: true}
	for _, rel := range t.relationships(t.main) {
		name, kind := resolve(t.main, rel.get("Target")), path.Base(rel.get("Type"))
		if (kind == "header" || kind == "footer") && t.trees[name] != nil && name != t.main {
			t.margins[rel.get("Id")] = name
		}
		if !done[name] {
			done[name] = true
			t.preparePart(name, kind)
		}
	}
	switch {
	case t.placeholders > t.limits.placeholders:
		return errPlaceholders
	case t.nodes > t.limits.nodes:
		return errNodes
	}
	return nil
}

func (t *Template) preparePart(name, kind string) {
	switch tree := t.trees[name]; {
	case slices.Contains([]string{"footnotes", "endnotes", "chart", "diagramData"}, kind):
		if bytes.Contains(t.parts[name], []byte("{{")) {
			t.note(noteUnfilled)
		}
	case tree == nil:
	case kind == "numbering":
		t.numbering = name
	case kind == "settings":
		tree.remove("w:trackRevisions", "w:attachedTemplate", "w:mailMerge")
	case slices.Contains(commentKinds, kind):
		tree.children = nil
	case kind == "header" || kind == "footer":
		t.prepare(name)
	}
}

// prepare gives each placeholder of a part a run of its own. Those of a watermark stay in its text.
func (t *Template) prepare(name string) {
	before := t.placeholders
	t.trees[name].eachOwn(func(e *element) {
		switch {
		case t.placeholders > t.limits.placeholders || t.nodes > t.limits.nodes:
		case e.name == "w:p":
			t.prepareParagraph(e)
		case e.name == "v:textpath" && len(t.findPlaceholders(e.get("string"))) > 0:
			useUnicodeFontInWatermark(e)
		}
	})
	t.varying[name] = t.varying[name] || t.placeholders > before
}

// findPlaceholders returns where a text has placeholders, and adds them and the broken ones to the template's lists.
func (t *Template) findPlaceholders(text string) (matches [][]int) {
	if strings.Contains(text, "{{") {
		matches = placeholderPattern.FindAllStringIndex(text, t.limits.placeholders+1)
	}
	t.placeholders += len(matches)
	done := 0
	for _, match := range matches {
		t.findBroken(text[done:match[0]])
		t.Placeholders, done = appendNew(t.Placeholders, nameOf(text[match[0]:match[1]])), match[1]
	}
	t.findBroken(text[done:])
	return matches
}

// nameOf returns what stands between a placeholder's braces.
func nameOf(placeholder string) string {
	return strings.Join(strings.Fields(strings.Trim(placeholder, "{}")), " ")
}

// findBroken searches only around double braces, because its pattern is slow.
func (t *Template) findBroken(text string) {
	const reach = 128 // in bytes, more than a match has on either side of the braces
	for i := 0; i+1 < len(text) && t.brokenSought < maxNames; i++ {
		if pair := text[i : i+2]; pair == "{{" || pair == "}}" {
			from := max(0, i-reach)
			match := brokenPattern.FindStringIndex(text[from:min(len(text), i+reach)])
			t.Broken = appendNew(t.Broken, strings.TrimSpace(text[from+match[0]:from+match[1]]))
			text, i = text[from+match[1]:], -1
			t.brokenSought++
		}
	}
}

func (t *Template) prepareParagraph(paragraph *element) {
	texts := appendTexts(nil, paragraph)
	var joined strings.Builder
	for _, text := range texts {
		joined.WriteString(text.content())
	}
	whole := joined.String()
	matches := t.findPlaceholders(whole)
	if matches == nil {
		return
	}
	// pieces has what each text element becomes. A placeholder goes to the one in which it begins.
	pieces := map[*element][]*element{}
	done, end := 0, 0 // offsets in whole: how much is given out, and where the present element ends
	for _, text := range texts {
		end += len(text.content())
		pieces[text] = nil
		for done < end {
			if len(matches) > 0 && matches[0][0] == done {
				pieces[text] = append(pieces[text], &element{placeholder: nameOf(whole[done:matches[0][1]])})
				done, matches = matches[0][1], matches[1:]
				continue
			}
			next := end
			if len(matches) > 0 {
				next = min(end, matches[0][0])
			}
			pieces[text], done = append(pieces[text], newText(whole[done:next])), next
		}
	}
	t.splitRuns(paragraph, pieces, t.styles.ofParagraph(paragraph))
}

// maxNames limits the lists of placeholders that a template reports. Further ones are still filled in.
const maxNames = 500

func appendNew(list []string, item string) []string {
	if len(list) == maxNames || slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// appendTexts adds the text elements of a paragraph's own runs, without those of the text boxes in them.
func appendTexts(texts []*element, e *element) []*element {
	for _, child := range e.children {
		switch {
		case e.name == "w:r" && child.name == "w:t":
			texts = append(texts, child)
		case e.name != "w:r" && child.name != "w:p":
			texts = appendTexts(texts, child)
		}
	}
	return texts
}

// splitRuns replaces text elements by their pieces, and makes a run of each piece.
func (t *Template) splitRuns(parent *element, pieces map[*element][]*element, around style) {
	children := make([]*element, 0, len(parent.children))
	for _, child := range parent.children {
		if child.name == "w:r" {
			children = append(children, t.splitRun(child, pieces, around)...)
			continue
		}
		if child.name != "w:p" {
			t.splitRuns(child, pieces, around)
		}
		children = append(children, child)
	}
	parent.children = children
}

func (t *Template) splitRun(run *element, pieces map[*element][]*element, around style) (runs []*element) {
	format := run.child("w:rPr")
	valueFormat := sync.OnceValue(func() *element { return t.withUnicodeFont(format, around) })
	for _, content := range run.children {
		parts, isText := pieces[content]
		if !isText && content.name != "w:rPr" {
			parts = []*element{content}
		}
		for _, part := range parts {
			if t.nodes++; t.nodes > t.limits.nodes {
				return nil // Open refuses the file.
			}
			if part.placeholder == "" {
				runs = append(runs, newRun(format).add(part))
			} else {
				runs = append(runs, newRun(valueFormat()))
				runs[len(runs)-1].placeholder = part.placeholder
			}
		}
	}
	return runs
}

// newRun returns an empty run with a format, which may be nil. The format is shared, so it must never change.
func newRun(format *element) *element {
	run := newElement("w:r")
	if format != nil {
		run.add(format)
	}
	return run
}

var preserveSpace = []attribute{{"xml:space", "preserve"}}

func newText(text string) *element {
	return &element{name: "w:t", attrs: preserveSpace, children: []*element{{text: text}}}
}
