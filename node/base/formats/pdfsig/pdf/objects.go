package pdf

import (
	"bytes"
	"compress/zlib"
	"io"
)

// inflaterCost is about what a decompressor allocates before its first byte.
const inflaterCost = 48 << 10

// objectStream is a decompressed stream of objects.
type objectStream struct {
	data    []byte
	offsets map[ref]int
}

// objectHeader takes the words "12 0 obj", and returns the object's number, or -1.
func (p *parser) objectHeader() ref {
	if id := p.number(); id >= 0 && p.skipGeneration("obj") {
		return ref(id)
	}
	return -1
}

// resolve returns the object that a reference stands for, or nil. It returns any other value as it is.
func (f *File) resolve(value any) any {
	id, ok := value.(ref)
	if !ok {
		return value
	}
	if f.depth > maxDepth || f.exhausted() {
		return nil
	}
	f.depth++
	defer func() { f.depth-- }()
	return f.resolve(f.parserOf(id).value(0))
}

// parserOf returns a parser at an object's value. It has nothing to read if there is no such object.
func (f *File) parserOf(id ref) *parser {
	switch at := f.places[id]; {
	case at.stream != 0:
		stream := f.objectStream(at.stream)
		if offset, ok := stream.offsets[id]; ok {
			return f.parserAt(stream.data, offset)
		}
		f.damaged = true
	case at.offset != 0:
		if p := f.parserAt(f.data, at.offset); p.objectHeader() == id {
			return p
		}
		f.damaged = true
	}
	return f.parserAt(nil, 0)
}

func (f *File) dict(value any) dict {
	entries, _ := f.resolve(value).(dict)
	return entries
}

// number returns a whole number, or -1 for any other value.
func (f *File) number(value any) int {
	if n, ok := f.resolve(value).(int); ok {
		return n
	}
	return -1
}

func (f *File) numbers(value any) (all []int) {
	items, _ := f.resolve(value).([]any)
	for _, item := range items {
		all = append(all, f.number(item))
	}
	return all
}

// objectStream decompresses an object stream once. One that needs itself in order to be read finds itself empty.
func (f *File) objectStream(id ref) *objectStream {
	if stream, ok := f.streams[id]; ok {
		return stream
	}
	stream := &objectStream{offsets: map[ref]int{}}
	f.streams[id] = stream
	if f.places[id].stream != 0 {
		return stream // The standard forbids a stream within a stream.
	}
	p := f.parserOf(id)
	head, _ := p.value(0).(dict)
	stream.data = f.streamData(head, p)
	first, index := f.number(head["First"]), f.parserAt(stream.data, 0)
	for range f.number(head["N"]) {
		member, offset := index.number(), index.number()
		if member < 0 || offset < 0 {
			break
		}
		stream.offsets[ref(member)] = first + offset
		f.memory += 2 * placeCost
	}
	return stream
}

// streamData returns the decoded content of the stream whose dictionary a parser has just taken, or nil. A stream may
// be followed by the rest of the file, since the streams that are read here all say themselves where they end.
func (f *File) streamData(head dict, p *parser) []byte {
	if !p.skip("stream") {
		return nil
	}
	raw := bytes.TrimPrefix(bytes.TrimPrefix(p.rest, []byte("\r")), []byte("\n"))
	switch filter := f.only(head["Filter"]); {
	case filter == nil:
		return raw
	case filter != name("FlateDecode"):
		return nil
	}
	data, parameters := f.inflate(raw), f.dict(f.only(head["DecodeParms"]))
	if f.number(parameters["Predictor"]) >= 10 {
		return unpredict(data, max(1, f.number(parameters["Columns"])))
	}
	return data
}

// only returns a value without the array of one item that may be around it.
func (f *File) only(value any) any {
	value = f.resolve(value)
	if items, ok := value.([]any); ok && len(items) == 1 {
		return f.resolve(items[0])
	}
	return value
}

// inflate decompresses as much as the budget allows. Like a viewer, it uses what comes before an error.
func (f *File) inflate(raw []byte) []byte {
	f.memory += inflaterCost
	source := bytes.NewReader(raw)
	inflater, err := zlib.NewReader(source)
	if err != nil {
		return nil
	}
	data, _ := io.ReadAll(io.LimitReader(inflater, int64(maxMemory-f.memory)/2+1))
	f.memory += 2 * len(data) // Reading copies it once.
	// Compressed bytes can take long although they give nothing, as empty blocks do.
	f.scanned += 16 * (len(raw) - source.Len())
	return data
}

// unpredict undoes the row filters of PNG in place, for one byte in each column.
func unpredict(data []byte, columns int) []byte {
	if columns >= len(data) {
		return nil
	}
	rows := data[:0]
	for ; len(data) > columns; data = data[columns+1:] {
		filter, start := data[0], len(rows)
		for i, c := range data[1 : columns+1] {
			var left, up, corner int
			if i > 0 {
				left = int(rows[start+i-1])
			}
			if start > 0 {
				up = int(rows[start-columns+i])
			}
			if i > 0 && start > 0 {
				corner = int(rows[start-columns+i-1])
			}
			rows = append(rows, c+byte(predict(filter, left, up, corner)))
		}
	}
	return rows
}

func predict(filter byte, left, up, corner int) int {
	switch filter {
	case 1:
		return left
	case 2:
		return up
	case 3:
		return (left + up) / 2
	case 4:
		nearest := left
		distance := func(n int) int { return max(left+up-corner-n, n+corner-left-up) }
		for _, n := range []int{up, corner} {
			if distance(n) < distance(nearest) {
				nearest = n
			}
		}
		return nearest
	}
	return 0
}
