package docx

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"time"
)

// maxWritten limits the unpacked text of a whole file.
const maxWritten = 128 << 20

// maxWork limits the sum of all copies' weights, and with it the time that a file takes.
const maxWork = 1 << 30

// ErrFootnotes refuses to repeat the mark of a footnote, since each may be referred to only once.
var ErrFootnotes = invalid(
	"Chú thích cuối trang của mẫu không lặp lại được cho nhiều hồ sơ hay nhiều dòng. Hãy đưa nó vào phần nội dung.",
	"the template's footnotes can't be repeated for several records or rows; move them into its text")

// writer assembles one filled file. Only one copy of the body is in memory at a time.
type writer struct {
	*Template
	filler
	archive  *zip.Writer
	changed  map[string]*element // this file's own versions of the template's trees
	added    map[string][]byte   // the filled headers and footers
	marginID map[string]string   // their relationships' ids, by the template's id and their content
	notes    map[string]bool     // the footnotes and endnotes that have been referred to
	lists    int                 // the highest id of a numbered list
	written  int
	work     int
}

// Fill returns a Word file with one copy of the template for each set of values. Each copy begins on a new page.
func (t *Template) Fill(copies ...Values) ([]byte, error) {
	var file bytes.Buffer
	w := &writer{
		Template: t, archive: zip.NewWriter(&file), notes: map[string]bool{},
		filler:  filler{bookmarks: map[string]bool{}, taken: map[int]bool{}},
		changed: map[string]*element{}, added: map[string][]byte{}, marginID: map[string]string{},
	}
	for _, tree := range t.trees { // Some parts are copied with their ids, which no drawing may get again.
		tree.each(func(e *element) {
			if id, err := strconv.Atoi(e.get("id")); err == nil && e.name == "wp:docPr" {
				w.taken[id] = true
			}
		})
	}
	if err := w.writeBody(copies); err != nil {
		return nil, err
	}
	if err := w.writeOthers(); err != nil {
		return nil, err
	}
	err := w.archive.Close()
	return file.Bytes(), err
}

func (w *writer) create(name string) (io.Writer, error) {
	// The date is fixed, so that the same values give the same file.
	modified := time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)
	return w.archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: modified})
}

func (w *writer) writeBody(copies []Values) error {
	part, err := w.create(w.main)
	if err != nil {
		return err
	}
	root := w.trees[w.main]
	body := root.child("w:body")
	out := bytes.NewBufferString(declaration)
	root.writeStart(out)
	if background := root.child("w:background"); background != nil {
		background.write(out)
	}
	body.writeStart(out)
	for i, values := range copies {
		filled, err := w.fillBody(body, values, i, len(copies))
		if err != nil {
			return err
		}
		for _, e := range filled.children {
			e.write(out)
		}
		if w.written += out.Len(); w.written > maxWritten {
			return ErrTooLong
		}
		if _, err := out.WriteTo(part); err != nil {
			return err
		}
	}
	body.writeEnd(out)
	root.writeEnd(out)
	_, err = out.WriteTo(part)
	return err
}

// fillBody returns copy i of n.
func (w *writer) fillBody(body *element, values Values, i, n int) (*element, error) {
	w.weight = 0
	filled := newElement(body.name)
	for _, child := range body.children {
		filled.add(w.fill(child, values)...)
	}
	if filled.child("w:sectPr") == nil {
		filled.add(newElement("w:sectPr"))
	}
	var sections []*element
	repeatsNote, lists := false, map[string]string{}
	filled.each(func(e *element) {
		switch e.name {
		case "w:sectPr":
			sections = append(sections, e)
		case "w:headerReference", "w:footerReference":
			if id := e.get("r:id"); id != "" {
				e.set("r:id", w.fillMargin(id, values))
			}
		case "w:footnoteReference", "w:endnoteReference":
			repeatsNote = repeatsNote || w.notes[e.name+e.get("w:id")]
			w.notes[e.name+e.get("w:id")] = true
		case "w:numId":
			if old := e.get("w:val"); i > 0 {
				if lists[old] == "" {
					lists[old] = w.restartList(old)
				}
				e.set("w:val", lists[old])
			}
		}
	})
	switch w.work += w.weight; {
	case w.weight > maxWeight || w.work > maxWork:
		return nil, ErrTooLong
	case repeatsNote:
		return nil, ErrFootnotes
	case n > 1:
		beginOnPageOne(sections[0])
	}
	if i < n-1 {
		endSection(filled)
	}
	return filled, nil
}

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

// insertBefore adds a child before the first one that has one of some names, or at the end. Word insists on the order.
func insertBefore(parent, child *element, later ...string) {
	at := slices.IndexFunc(parent.children, func(e *element) bool { return slices.Contains(later, e.name) })
	if at < 0 {
		at = len(parent.children)
	}
	parent.children = slices.Insert(parent.children, at, child)
}

// endSection moves the description of a body's last section into its last paragraph, so that more can follow.
func endSection(body *element) {
	section := body.child("w:sectPr")
	body.remove("w:sectPr")
	if n := len(body.children); n == 0 || body.children[n-1].name != "w:p" ||
		body.children[n-1].child("w:pPr").child("w:sectPr") != nil {
		body.add(newElement("w:p"))
	}
	last := body.children[len(body.children)-1]
	if last.child("w:pPr") == nil {
		last.children = slices.Insert(last.children, 0, newElement("w:pPr"))
	}
	last.child("w:pPr").add(section)
}

// own returns this file's version of one of the template's trees.
func (w *writer) own(name string) *element {
	if w.changed[name] == nil {
		w.changed[name] = w.trees[name].clone()
	}
	return w.changed[name]
}

// fillMargin returns the id of a header or footer that is filled with some values. Copies that agree share one.
func (w *writer) fillMargin(id string, values Values) string {
	name, hasPlaceholders := w.margins[id]
	if !hasPlaceholders {
		return id
	}
	filled := w.fill(w.trees[name], values)
	if filled == nil {
		return id // The document is too long, which fillBody reports.
	}
	content := filled[0].encode()
	key := id + string(content)
	if w.marginID[key] != "" {
		return w.marginID[key]
	}
	w.written += 2 * len(content)
	if w.added[name] == nil {
		w.added[name], w.marginID[key] = content, id
		return id
	}
	newID := fmt.Sprintf("filled%d", len(w.marginID))
	newName := path.Join(path.Dir(name), newID+".xml")
	w.added[newName], w.marginID[key] = content, newID
	if pictures := w.trees[relationshipsOf(name)]; pictures != nil {
		w.changed[relationshipsOf(newName)] = pictures
	}
	copyEntry(w.own(relationshipsOf(w.main)), "Id", id, "Id", newID, "Target", "/"+newName)
	copyEntry(w.own(contentTypes), "PartName", "/"+name, "PartName", "/"+newName)
	return newID
}

// find returns the child in which an attribute has a value, or nil.
func find(list *element, attribute, value string) *element {
	if i := slices.IndexFunc(list.children, func(e *element) bool { return e.get(attribute) == value }); i >= 0 {
		return list.children[i]
	}
	return nil
}

// copyEntry adds a copy of the child that find returns, with other values in some attributes.
func copyEntry(list *element, attribute, value string, changes ...string) {
	if entry := find(list, attribute, value); entry != nil {
		entry = entry.clone()
		for pair := range slices.Chunk(changes, 2) {
			entry.set(pair[0], pair[1])
		}
		list.add(entry)
	}
}

// restartList returns the id of a new list that looks like an existing one, and counts from the beginning.
func (w *writer) restartList(id string) string {
	if w.numbering == "" || w.weight > maxWeight {
		return id
	}
	lists := w.own(w.numbering)
	w.weight += 8 * len(lists.children) // for searching them
	old := find(lists, "w:numId", id)
	if old == nil {
		return id
	}
	if w.lists == 0 {
		for _, list := range lists.children {
			n, _ := strconv.Atoi(list.get("w:numId")) // Other children count as 0.
			w.lists = max(w.lists, n)
		}
	}
	w.lists++
	list := old.clone()
	list.unset("w16cid:durableId")
	list.set("w:numId", strconv.Itoa(w.lists))
	if look := find(lists, "w:abstractNumId", old.child("w:abstractNumId").get("w:val")); look != nil {
		for _, level := range look.children {
			depth, start := level.get("w:ilvl"), level.child("w:start").get("w:val")
			if start != "" && find(list, "w:ilvl", depth) == nil {
				override := newElement("w:lvlOverride", "w:ilvl", depth)
				list.add(override.add(newElement("w:startOverride", "w:val", start)))
			}
		}
	}
	list.each(func(e *element) { w.written += e.weight() })
	w.charge(list)
	insertBefore(lists, list, "w:numIdMacAtCleanup")
	return list.get("w:numId")
}

func (w *writer) writeOthers() error {
	parts := maps.Clone(w.parts)
	delete(parts, w.main)
	for _, trees := range []map[string]*element{w.trees, w.changed} {
		for name, tree := range trees {
			if name != w.main {
				parts[name] = tree.encode()
			}
		}
	}
	maps.Copy(parts, w.added)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		part, err := w.create(name)
		if err != nil {
			return err
		}
		if _, err := part.Write(parts[name]); err != nil {
			return err
		}
	}
	return nil
}
