package pdf

import (
	"bytes"
	"slices"
)

// place is where an object is: at an offset in the file, or in an object stream. A deleted object has neither.
type place struct {
	offset int
	stream ref
}

// readCrossReferences reads the sections from the newest to the oldest, and reports whether all could be read.
func (f *File) readCrossReferences() bool {
	start := bytes.LastIndex(f.data, []byte("startxref"))
	if start < 0 {
		return false
	}
	offsets, seen := []int{f.parserAt(f.data, start+len("startxref")).number()}, map[int]bool{}
	for ; len(offsets) > 0; offsets = offsets[1:] {
		if seen[offsets[0]] {
			continue
		}
		seen[offsets[0]] = true
		trailer := f.readSection(offsets[0])
		if trailer == nil {
			return false
		}
		if f.root == nil {
			f.noteTrailer(trailer)
		}
		for _, key := range []name{"XRefStm", "Prev"} {
			if offset, ok := trailer[key].(int); ok && offset > 0 {
				offsets = append(offsets, offset)
			}
		}
	}
	return true
}

func (f *File) noteTrailer(trailer dict) {
	if root, ok := trailer["Root"].(ref); ok {
		f.root, f.encrypted = root, f.encrypted || trailer["Encrypt"] != nil
	}
}

// add notes an object's place, unless a newer section has given it one.
func (f *File) add(id int, at place) {
	f.scanned += placeCost
	if _, known := f.places[ref(id)]; !known {
		f.places[ref(id)] = at
		f.memory += placeCost
	}
}

// readSection reads a table or a stream of cross-references, and returns its trailer, or nil.
func (f *File) readSection(offset int) dict {
	p := f.parserAt(f.data, offset)
	if p.skip("xref") {
		return f.readTable(p)
	}
	p.objectHeader()
	head, _ := p.value(0).(dict)
	if head["Type"] != name("XRef") || !f.readRows(head, f.streamData(head, p)) {
		return nil
	}
	return head
}

func (f *File) readTable(p *parser) dict {
	var free []int
	for !p.skip("trailer") {
		first, count := p.number(), p.number()
		if first < 0 || count < 0 {
			return nil
		}
		for i := range count {
			offset, generation := p.number(), p.number()
			switch {
			case offset >= 0 && generation >= 0 && p.skip("n"):
				f.add(first+i, place{offset: offset})
			case p.skip("f"):
				free = append(free, first+i)
				f.memory += valueCost
			default:
				return nil
			}
		}
	}
	trailer, _ := p.value(0).(dict)
	if trailer["XRefStm"] == nil { // Otherwise the table calls those objects free that the stream has.
		for _, id := range free {
			f.add(id, place{})
		}
	}
	return trailer
}

// readRows reads the content of a cross-reference stream, and reports whether it is complete.
func (f *File) readRows(head dict, rows []byte) bool {
	widths, index := f.numbers(head["W"]), f.numbers(head["Index"])
	if len(widths) != 3 || slices.Min(widths) < 0 || slices.Max(widths) > 8 || widths[1] == 0 {
		return false
	}
	if len(index) == 0 {
		index = []int{0, f.number(head["Size"])}
	}
	width := widths[0] + widths[1] + widths[2]
	for ; len(index) >= 2; index = index[2:] {
		for i := range index[1] {
			if len(rows) < width || f.exhausted() {
				return false
			}
			f.add(index[0]+i, placeOf(rows[:widths[0]], rows[widths[0]:][:widths[1]]))
			rows = rows[width:]
		}
	}
	return true
}

func placeOf(kind, where []byte) place {
	switch {
	case len(kind) == 0 || bigEndian(kind) == 1:
		return place{offset: bigEndian(where)}
	case bigEndian(kind) == 2:
		return place{stream: ref(bigEndian(where))}
	}
	return place{}
}

func bigEndian(digits []byte) (n int) {
	for _, digit := range digits {
		n = n<<8 | int(digit)
	}
	return n
}

// rebuildCrossReferences finds the objects and trailers at the starts of the file's lines. The last of each counts.
func (f *File) rebuildCrossReferences() {
	clear(f.places)
	clear(f.streams)
	for lines := f.parserAt(f.data, 0); lines.skip(""); lines.takeUntil("\r\n") {
		offset, p := len(f.data)-len(lines.rest), *lines
		if p.skip("trailer") {
			trailer, _ := p.value(0).(dict)
			f.noteTrailer(trailer)
		} else if id := p.objectHeader(); id > 0 {
			f.places[id] = place{offset: offset}
			f.memory += placeCost
			f.noteContainer(id, &p)
		}
	}
}

// noteContainer notes what an object says about others, if it is a cross-reference stream or an object stream.
func (f *File) noteContainer(id ref, p *parser) {
	start := p.rest[:min(len(p.rest), 512)]
	f.scanned += len(start)
	if bytes.Contains(start, []byte("/XRef")) {
		trailer, _ := p.value(0).(dict)
		f.noteTrailer(trailer)
	}
	if bytes.Contains(start, []byte("/ObjStm")) {
		delete(f.streams, id)
		for member := range f.objectStream(id).offsets {
			f.places[member] = place{stream: id}
		}
	}
}
