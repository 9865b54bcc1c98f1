package docx

import (
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

var noteChanges = node.Text{
	VI: "Mẫu còn các chỗ sửa đang theo dõi (Track Changes). Máy coi như đã chấp nhận tất cả.",
	EN: "The template has tracked changes. They all count as accepted.",
}

// editingMarks are what only the author of a template needs.
var editingMarks = strings.Fields(`w:proofErr w:lastRenderedPageBreak w:commentRangeStart w:commentRangeEnd
	w:commentReference w:moveFromRangeStart w:moveFromRangeEnd w:moveToRangeStart w:moveToRangeEnd w:rPrChange
	w:pPrChange w:sectPrChange w:tblPrChange w:tblPrExChange w:tblGridChange w:trPrChange w:tcPrChange
	w:numberingChange w:dataBinding`)

// acceptChanges accepts all tracked changes, and removes comments and proofing marks.
func (t *Template) acceptChanges(e *element) {
	e.remove(editingMarks...)
	e.unset("w14:paraId", "w14:textId") // They must be unique, and paragraphs will be repeated.
	var kept, carried []*element        // carried is the content of paragraphs whose final mark was deleted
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
		case child.name == "w:ins" || child.name == "w:moveTo":
			t.note(noteChanges)
			kept = append(kept, child.children...)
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

var (
	placeholderPattern = regexp.MustCompile(`\{\{\s*([^{}\s][^{}]{0,119})\}\}`)
	brokenPattern      = regexp.MustCompile(`\{\{[^{}]{0,30}\}?|\{?[^{}]{0,30}\}\}`)
)

// prepare gives each placeholder of a part a run of its own, and reports whether there are any.
func (t *Template) prepare(root *element) (found bool) {
	root.each(func(e *element) {
		if e.name == "w:p" && t.prepareParagraph(e) {
			found = true
		}
	})
	return found
}

func (t *Template) prepareParagraph(paragraph *element) (found bool) {
	texts := textsOf(paragraph)
	var joined strings.Builder
	for _, text := range texts {
		joined.WriteString(text.content())
	}
	whole := joined.String()
	for _, broken := range brokenPattern.FindAllString(placeholderPattern.ReplaceAllString(whole, " "), -1) {
		t.Broken = appendNew(t.Broken, strings.TrimSpace(broken))
	}
	matches := placeholderPattern.FindAllStringSubmatchIndex(whole, -1)
	if matches == nil {
		return false
	}
	// pieces has what each text element becomes. A placeholder goes to the one in which it begins.
	pieces := map[*element][]*element{}
	done, end := 0, 0 // offsets in whole: how much is given out, and where the present element ends
	for _, text := range texts {
		end += len(text.content())
		pieces[text] = nil
		for done < end {
			if len(matches) > 0 && matches[0][0] == done {
				name := strings.Join(strings.Fields(whole[matches[0][2]:matches[0][3]]), " ")
				t.Placeholders = appendNew(t.Placeholders, name)
				pieces[text] = append(pieces[text], &element{placeholder: name})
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
	splitRuns(paragraph, pieces)
	return true
}

// maxNames limits the lists of placeholders that a template reports. Further ones are still filled in.
const maxNames = 500

func appendNew(list []string, item string) []string {
	if len(list) == maxNames || slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

// textsOf returns the text elements of a paragraph's own runs, without those of the text boxes in them.
func textsOf(e *element) (texts []*element) {
	for _, child := range e.children {
		switch {
		case e.name == "w:r" && child.name == "w:t":
			texts = append(texts, child)
		case e.name != "w:r" && child.name != "w:p":
			texts = append(texts, textsOf(child)...)
		}
	}
	return texts
}

// splitRuns replaces text elements by their pieces, and makes a run of each piece.
func splitRuns(parent *element, pieces map[*element][]*element) {
	var children []*element
	for _, child := range parent.children {
		if child.name != "w:r" {
			splitRuns(child, pieces)
			children = append(children, child)
			continue
		}
		for _, content := range child.children {
			parts, isText := pieces[content]
			if !isText && content.name != "w:rPr" {
				parts = []*element{content}
			}
			for _, part := range parts {
				run := emptyRun(child)
				if run.placeholder = part.placeholder; part.placeholder == "" {
					run.add(part)
				}
				children = append(children, run)
			}
		}
	}
	parent.children = children
}

// emptyRun returns a run with the formatting of another.
func emptyRun(like *element) *element {
	run := newElement("w:r")
	if format := like.child("w:rPr"); format != nil {
		run.add(format) // It is shared, so filling must copy it before any change.
	}
	return run
}

func newText(text string) *element {
	return newElement("w:t", "xml:space", "preserve").add(&element{text: text})
}
