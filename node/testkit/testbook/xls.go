package testbook

import (
	"bytes"
	"encoding/binary"
	"slices"
	"unicode/utf16"
)

// fields joins values in little-endian order. An int takes two bytes, and a string is taken as it is.
func fields(values ...any) (data []byte) {
	for _, value := range values {
		switch v := value.(type) {
		case int:
			value = uint16(v)
		case string:
			value = []byte(v)
		}
		var err error
		if data, err = binary.Append(data, binary.LittleEndian, value); err != nil {
			panic(err)
		}
	}
	return data
}

// Record returns a record of an .xls file. An int takes two bytes, and a string is taken as it is.
func Record(kind int, values ...any) []byte {
	data := fields(values...)
	return fields(kind, len(data), data)
}

// Wide returns a text's characters as Excel 97 stores them, without a length or flags.
func Wide(text string) []uint16 { return utf16.Encode([]rune(text)) }

// Old describes an .xls file by its records, without those that begin and end each part.
type Old struct {
	Excel95        bool
	Globals, Sheet []byte
	Aliases        int // how many more sheets refer to the same records
}

// Bytes returns the file.
func (o Old) Bytes() []byte {
	const begin, end, boundSheet = 0x0809, 0x000a, 0x0085
	stream, version, name := "Workbook", 0x0600, "\x01\x00A"
	if o.Excel95 {
		stream, version, name = "Book", 0x0500, "\x01A"
	}
	globals := func(offset int) []byte {
		entries := bytes.Repeat(Record(boundSheet, uint32(offset), 0, name), o.Aliases+1)
		return slices.Concat(Record(begin, version, 5), o.Globals, entries, Record(end))
	}
	return Compound(stream, slices.Concat(globals(len(globals(0))), Record(begin, version, 16), o.Sheet, Record(end)))
}

// Compound returns the container of old Office documents, with one stream that is padded with zeros.
func Compound(name string, stream []byte) []byte {
	const sector, inHeader = 4096, 109
	const none, last, ofTable = uint32(0xffffffff), uint32(0xfffffffe), uint32(0xfffffffd)
	stream = slices.Concat(stream, make([]byte, sector-len(stream)%sector))
	sectors := len(stream) / sector
	tables := (sectors+inHeader)/(sector/4) + 1

	// The table of sectors comes first, then the directory, and then the stream.
	next, places := slices.Repeat([]uint32{none}, tables*sector/4), slices.Repeat([]uint32{none}, inHeader)
	for i := range tables {
		next[i], places[i] = ofTable, uint32(i)
	}
	for i := tables + 1; i < tables+sectors; i++ {
		next[i] = uint32(i + 1)
	}
	next[tables], next[tables+sectors] = last, last
	header := fields("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", [16]byte{}, 0x3e, 4, 0xfffe, 12, 6, [6]byte{},
		[]uint32{1, uint32(tables), uint32(tables), 0, sector, last, 0, last, 0}, places)
	entry := func(name string, kind byte, child, start uint32, size int) []byte {
		return fields(Wide(name), make([]byte, 64-2*len(name)), 2*len(name)+2, kind, byte(1),
			none, none, child, [36]byte{}, start, uint64(size))
	}
	directory := slices.Concat(entry("Root Entry", 5, 1, last, 0), entry(name, 2, none, uint32(tables+1), len(stream)))
	pad := func(data []byte) []byte { return append(data, make([]byte, sector-len(data))...) }
	return slices.Concat(pad(header), fields(next), pad(directory), stream)
}
