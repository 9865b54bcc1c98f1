// Package pdf finds the signatures in a PDF file and compares its revisions. It reads no more than that takes.
//
// A file may come from anybody. All work on it is charged to two budgets, one for memory and one for the bytes that are
// looked at, so neither a loop nor a decompression bomb costs more than those. The libraries that were tried have no
// such bounds: github.com/ledongthuc/pdf never returns from a cross-reference table that names itself as its
// predecessor, and allocates as many entries as a file claims to have.
package pdf

import (
	"bytes"
	"errors"
)

const (
	maxMemory     = 48 << 20  // the estimated size of all that is parsed and decompressed
	maxScanned    = 128 << 20 // the bytes that are looked at, each as often as it is
	maxDepth      = 64        // of nested values, of references, and of the trees of fields and pages
	maxSignatures = 50
)

// The reasons why a file isn't read.
var (
	ErrBroken    = errors.New("the file isn't a readable PDF")
	ErrEncrypted = errors.New("the PDF is encrypted")
	ErrComplex   = errors.New("the PDF is too complex")
)

// Signature is the value of a signature field.
type Signature struct {
	Format    string // its SubFilter, such as "adbe.pkcs7.detached"
	ByteRange []int  // pairs of an offset and a length; -1 stands for what isn't a whole number
	Contents  []byte
	Time      string // as the signer's program wrote it, such as "D:20260305093000+07'00'"; see [Unescape]
}

// File is a PDF whose signatures were found.
type File struct {
	// Signatures are in the order of their fields.
	Signatures []Signature

	data    []byte
	places  map[ref]place
	root    any // the trailer's reference to the catalog
	streams map[ref]*objectStream
	digests map[ref]digest

	strict          bool // a digest covers signatures' appearances and links too
	hasGenerations  bool // viewers differ on whether a reference finds an object of another generation
	encrypted       bool
	rebuilt         bool // the cross-references couldn't be used
	damaged         bool // an object wasn't where the cross-references said
	depth           int  // of the objects that are being loaded
	memory, scanned int  // what has been spent
}

// Open finds a file's signatures. Its error is [ErrBroken], [ErrEncrypted] or [ErrComplex].
func Open(data []byte) (*File, error) {
	f := newFile(data)
	if err := f.read(); err != nil {
		return nil, err
	}
	return f, nil
}

func newFile(data []byte) *File {
	return &File{data: data, places: map[ref]place{}, streams: map[ref]*objectStream{}, digests: map[ref]digest{}}
}

func (f *File) read() error {
	if !bytes.Contains(f.data[:min(len(f.data), 1024)], []byte("%PDF-")) {
		return ErrBroken
	}
	found := f.readCrossReferences() && f.findSignatures()
	if (!found || f.damaged) && !f.encrypted {
		f.rebuilt = true
		f.rebuildCrossReferences() // Viewers do the same, so the officer may well see a document.
		found = f.findSignatures()
	}
	switch {
	case f.encrypted:
		return ErrEncrypted
	case f.exhausted() || len(f.Signatures) > maxSignatures:
		return ErrComplex
	case !found:
		return ErrBroken
	}
	return nil
}

func (f *File) exhausted() bool { return f.memory > maxMemory || f.scanned > maxScanned }

// findSignatures looks in the form's fields, and then on the pages, where a signature stays if a program drops the
// form. It reports whether the file has a catalog with pages.
func (f *File) findSignatures() bool {
	f.Signatures = nil
	catalog, seen := f.dict(f.root), map[ref]bool{}
	f.visit(f.dict(catalog["AcroForm"])["Fields"], seen, 0)
	f.visit(catalog["Pages"], seen, 0)
	return f.dict(catalog["Pages"]) != nil
}

// visit collects the signatures in a field, a page, a list of those, and all below them.
func (f *File) visit(node any, seen map[ref]bool, depth int) {
	if id, ok := node.(ref); ok {
		if seen[id] {
			return
		}
		seen[id] = true
	}
	if depth > maxDepth {
		f.memory = maxMemory + 1 // A signature further down must not go unnoticed.
		return
	}
	switch node := f.resolve(node).(type) {
	case []any:
		for _, item := range node {
			f.visit(item, seen, depth+1)
		}
	case dict:
		if value := f.dict(node["V"]); value["ByteRange"] != nil || value["Contents"] != nil {
			f.Signatures = append(f.Signatures, f.signature(value))
		}
		f.visit(node["Kids"], seen, depth+1)
		f.visit(node["Annots"], seen, depth+1)
	}
}

func (f *File) signature(value dict) Signature {
	format, _ := f.resolve(value["SubFilter"]).(name)
	contents, _ := f.resolve(value["Contents"]).([]byte)
	time, _ := f.resolve(value["M"]).([]byte)
	return Signature{string(format), f.numbers(value["ByteRange"]), contents, string(time[:min(len(time), 128)])}
}

// AnnotationsFrom counts the notes, stamps and form fields that were added or rewritten at an offset or later. It
// returns 0 if there are too many objects to count.
func (f *File) AnnotationsFrom(offset int) (count int) {
	for id, at := range f.places {
		if at.stream != 0 {
			at = f.places[at.stream]
		}
		if at.offset >= offset && f.dict(id)["Rect"] != nil {
			count++
		}
	}
	if f.exhausted() {
		return 0
	}
	return count
}
