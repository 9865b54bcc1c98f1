package docx

import (
	"bytes"
	"crypto/sha256"
	"path"
	"slices"
)

// Each copy has sections of its own, and with them its own page numbers, headers and footers.

// beginOnPageOne makes a section begin on a new page, which has the number 1.
func beginOnPageOne(section *element) {
	section.remove("w:type") // A new page is the default.
	numbers := section.child("w:pgNumType")
	if numbers == nil {
		numbers = newElement("w:pgNumType")
		later := []string{"w:cols", "w:formProt", "w:vAlign", "w:noEndnote", "w:titlePg", "w:textDirection", "w:bidi",
			"w:rtlGutter", "w:docGrid", "w:printerSettings"}
		insertBefore(section, numbers, later...)
	}
	if numbers.get("w:start") == "" {
		numbers.set("w:start", "1")
	}
}

// lastParagraph returns the paragraph with which a body's last section ends, and adds one if none can end it.
func lastParagraph(body *element) *element {
	for _, last := range slices.Backward(body.children) {
		if last.name == "w:p" && last.child("w:pPr").child("w:sectPr") == nil && !hasBookmarkedText(last) {
			return last
		}
		if !slices.Contains([]string{"", "w:sectPr", "w:bookmarkEnd"}, last.name) {
			break
		}
	}
	// It has no height to speak of, so that it doesn't begin a page.
	flat := newElement("w:spacing", "w:before", "0", "w:after", "0", "w:line", "20", "w:lineRule", "exact")
	added := newElement("w:p").add(newElement("w:pPr").add(flat))
	insertBefore(body, added, "w:sectPr")
	return added
}

// hasBookmarkedText reports whether a paragraph has text that a field may quote. If it ended a section with a header,
// LibreOffice would drop that text's last letter.
func hasBookmarkedText(paragraph *element) bool {
	for i, e := range paragraph.children {
		if e.name == "w:bookmarkEnd" && i > 0 && paragraph.children[i-1].name != "w:bookmarkStart" {
			return true
		}
	}
	return false
}

// endSection moves the description of a body's last section into its last paragraph, so that more can follow.
func endSection(body *element) {
	lastParagraph(body).ensure("w:pPr").add(body.child("w:sectPr"))
	body.remove("w:sectPr")
}

// margin is one copy's own version of a header or a footer.
type margin struct {
	id         string // of the template's relationship
	root       *element
	references []*element // the sections' references to it
}

func isMarginReference(e *element) bool {
	return e.name == "w:headerReference" || e.name == "w:footerReference"
}

// fillMargins fills the headers and footers of some sections, except those that are the same in every copy.
func (w *writer) fillMargins(sections []*element, values Values) (margins []*margin) {
	byID := map[string]*margin{}
	for _, section := range sections {
		for _, reference := range section.children {
			id := reference.get("r:id")
			if name := w.margins[id]; byID[id] == nil && isMarginReference(reference) && w.varying[name] {
				for _, root := range w.fill(w.trees[name], values) {
					byID[id] = &margin{id: id, root: root}
					margins = append(margins, byID[id])
				}
			}
			if byID[id] != nil {
				byID[id].references = append(byID[id].references, reference)
			}
		}
	}
	return margins
}

// blankMargins gives a copy's first section an empty header or footer of each kind that only later sections have.
// Otherwise it would inherit the previous copy's.
func (w *writer) blankMargins(sections []*element) (margins []*margin) {
	seen := map[string]bool{}
	for i, section := range sections {
		for _, reference := range section.children {
			id, page := reference.get("r:id"), reference.get("w:type")
			if !isMarginReference(reference) || w.margins[id] == "" || seen[reference.name+page] ||
				!slices.Contains([]string{"default", "first", "even"}, page) {
				continue
			}
			if seen[reference.name+page] = true; i > 0 {
				blank := &margin{id: id, references: []*element{reference.shell()}}
				blank.root = w.trees[w.margins[id]].shell().add(newElement("w:p"))
				insertAfter(sections[0], blank.references[0])
				margins = append(margins, blank)
			}
		}
	}
	return margins
}

// store makes a part of a header or footer, and lets its sections refer to that. Copies that agree share one.
func (w *writer) store(m *margin) {
	w.renameShapes(m.root, map[string]bool{})
	var content bytes.Buffer
	// The buffer grows by doubling, so it is charged twice.
	if err := w.writeXML(meter{&content, &w.budget, &w.memory, 2}, m.root); err != nil {
		w.failed = err
		return
	}
	key := marginKey{m.id, sha256.Sum256(content.Bytes())}
	if w.marginID[key] == "" {
		w.marginID[key] = w.addMargin(m.id, bytes.Clone(content.Bytes()))
	}
	for _, reference := range m.references {
		reference.set("r:id", w.marginID[key])
	}
}

type marginKey struct {
	id      string
	content [sha256.Size]byte
}

// addMargin adds a version of a header or footer, and returns its id. The first one replaces the template's.
func (w *writer) addMargin(id string, content []byte) string {
	w.kept, w.steps = w.kept+len(content), w.steps+partSteps
	name := w.margins[id]
	if w.added[name] == nil && w.varying[name] {
		w.added[name] = content
		return id
	}
	var newID, newName string
	for newID == "" || w.parts[newName] != nil { // The template may itself be a file that was filled.
		newID = "filled" + w.newID()
		newName = path.Join(path.Dir(name), newID+".xml")
	}
	w.added[newName] = content
	if pictures := w.trees[relationshipsOf(name)]; pictures != nil {
		w.changed[relationshipsOf(newName)] = w.share(pictures)
	}
	w.copyEntry(relationshipsOf(w.main), "Id", id, "Id", newID, "Target", "/"+newName)
	w.copyEntry(contentTypes, "PartName", "/"+name, "PartName", "/"+newName)
	return newID
}

// copyEntry adds to a part a copy of the entry in which an attribute has a value, with some attributes changed.
func (w *writer) copyEntry(name, attribute, value string, changes ...string) {
	if entry := find(w.share(w.trees[name]), attribute, value); entry != nil {
		entry = entry.shell()
		for pair := range slices.Chunk(changes, 2) {
			entry.set(pair[0], pair[1])
		}
		w.kept += 2 * entry.memory()
		w.own(name).add(entry)
	}
}
