package docx

import (
	"archive/zip"
	"bufio"
	"bytes"
	"compress/flate"
	"io"
	"maps"
	"slices"
	"time"
)

// ErrFootnotes refuses to repeat the mark of a footnote, since each may be referred to only once.
var ErrFootnotes = invalid(
	"Chú thích cuối trang của mẫu không lặp lại được cho nhiều hồ sơ hay nhiều dòng. Hãy đưa nó vào phần nội dung.",
	"the template's footnotes can't be repeated for several records or rows; move them into its text")

// writer assembles one filled file. Only one copy of the body is in memory at a time.
type writer struct {
	*Template
	filler
	archive    *zip.Writer
	buffer     *bufio.Writer       // for the parts other than the body
	changed    map[string]*element // this file's own versions of the template's trees
	added      map[string][]byte   // the filled headers and footers
	marginID   map[marginKey]string
	notes      map[string]bool // the footnotes and endnotes that have been referred to
	shapeTypes map[string]bool // that the body has defined
	lists      lists
}

// Fill returns a Word file with one copy of the template for each set of values. Each copy begins on a new page.
func (t *Template) Fill(copies ...Values) ([]byte, error) {
	var file bytes.Buffer
	w, err := t.newWriter(&file)
	if err != nil {
		return nil, err
	}
	if err := w.writeBody(copies); err != nil {
		return nil, err
	}
	if err := w.writeOthers(); err != nil {
		return nil, err
	}
	err = w.archive.Close()
	return file.Bytes(), err
}

func (t *Template) newWriter(file *bytes.Buffer) (*writer, error) {
	w := &writer{
		Template: t, buffer: bufio.NewWriter(nil), lists: listsOf(t.trees[t.numbering]),
		changed: map[string]*element{}, added: map[string][]byte{}, marginID: map[marginKey]string{},
		notes: map[string]bool{}, shapeTypes: map[string]bool{},
	}
	w.ids = ids{taken: map[string]bool{}, shapes: map[string]bool{}}
	for _, tree := range t.trees {
		tree.eachOwn(w.reserve)
	}
	w.kept, w.spare = t.nodes*elementMemory, t.limits.moreMemory
	for _, part := range t.parts {
		w.kept += 2 * len(part) // as bytes, and as the texts of its tree
	}
	w.archive = zip.NewWriter(meter{file, &w.budget, &w.kept, 2}) // The buffer grows by doubling.
	// Only the fastest level takes about the same time for any text.
	compressor, err := flate.NewWriter(nil, flate.BestSpeed)
	w.archive.RegisterCompressor(zip.Deflate, func(to io.Writer) (io.WriteCloser, error) {
		compressor.Reset(to)
		return compressor, nil
	})
	return w, err
}

func (w *writer) create(name string) (io.Writer, error) {
	// The date is fixed, so that the same values give the same file.
	modified := time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)
	return w.archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: modified})
}

func (w *writer) metered(to io.Writer) io.Writer { return meter{to, &w.budget, &w.written, 1} }

// writeXML writes the part that has some root.
func (w *writer) writeXML(to io.Writer, root *element) error {
	w.buffer.Reset(w.metered(to))
	writeAll(w.buffer, declaration)
	root.write(w.buffer)
	return w.buffer.Flush()
}

func (w *writer) writeBody(copies []Values) error {
	part, err := w.create(w.main)
	if err != nil {
		return err
	}
	root, out := w.trees[w.main], bufio.NewWriter(w.metered(part))
	body := root.child("w:body")
	writeAll(out, declaration)
	root.writeStart(out)
	if background := root.child("w:background"); background != nil {
		background.write(out)
	}
	body.writeStart(out)
	for i, values := range copies {
		filled := w.fillBody(body, values, i, len(copies))
		if err := w.err(); err != nil {
			return err
		}
		filled.write(out)
		if err := out.Flush(); err != nil {
			return err
		}
		w.memory = 0
	}
	body.writeEnd(out)
	root.writeEnd(out)
	return out.Flush()
}

// fillBody returns the content of copy i of n.
func (w *writer) fillBody(body *element, values Values, i, n int) *element {
	w.bookmarks = map[string]bool{}
	filled := &element{}
	if stamped, ok := values.(Stamped); ok && stamped.Stamp() != "" {
		filled.add(stamp(stamped.Stamp()))
	}
	for _, child := range body.children {
		filled.add(w.fill(child, values)...)
	}
	if filled.child("w:sectPr") == nil {
		filled.add(newElement("w:sectPr"))
	}
	w.renameShapes(filled, w.shapeTypes)
	sections := w.inspect(filled)
	margins := w.fillMargins(sections, values)
	if n > 1 {
		margins = w.separate(filled, sections, margins, i)
	}
	for _, m := range margins {
		if w.err() == nil {
			w.store(m)
		}
	}
	if i < n-1 {
		endSection(filled)
	}
	return filled
}

// inspect returns a copy's sections, and refuses a footnote that has been referred to before.
func (w *writer) inspect(body *element) (sections []*element) {
	body.eachOwn(func(e *element) {
		switch e.name {
		case "w:sectPr":
			sections = append(sections, e)
		case "w:footnoteReference", "w:endnoteReference":
			if w.notes[e.name+e.get("w:id")] {
				w.failed = ErrFootnotes
			}
			w.notes[e.name+e.get("w:id")] = true
		}
	})
	return sections
}

// separate keeps copy i from showing or counting anything of the others, and returns its headers and footers.
func (w *writer) separate(body *element, sections []*element, margins []*margin, i int) []*margin {
	roots := []*element{body}
	for _, m := range margins {
		roots = append(roots, m.root)
	}
	beginOnPageOne(sections[0])
	if i > 0 {
		w.restartLists(body)
		w.renameBookmarks(roots)
		margins = append(margins, w.blankMargins(sections)...)
	}
	w.confineFields(roots, i)
	return margins
}

// own returns this file's version of one of the template's trees, to which children may be added.
func (w *writer) own(name string) *element {
	if w.changed[name] == nil {
		w.changed[name] = w.trees[name].shell().add(w.trees[name].children...)
	}
	return w.changed[name]
}

func (w *writer) writeOthers() error {
	if w.lists.added != nil {
		insertBefore(w.own(w.numbering), &element{children: w.lists.added}, "w:numIdMacAtCleanup")
	}
	parts, trees := maps.Clone(w.parts), maps.Clone(w.trees)
	maps.Copy(trees, w.changed)
	for name := range trees {
		parts[name] = nil
	}
	maps.Copy(parts, w.added)
	delete(parts, w.main)
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		part, err := w.create(name)
		if err == nil && parts[name] == nil && trees[name] != nil {
			err = w.writeXML(part, trees[name])
		} else if err == nil {
			_, err = part.Write(parts[name])
		}
		if err != nil {
			return err
		}
	}
	return nil
}
