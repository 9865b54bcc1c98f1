// Package pdftest makes certificates and signed PDF files for tests, since real ones name people.
//
// A file grows by revisions, as real ones do, and each key is new:
//
//	officer := pdftest.Root("Root").Person("Officer")
//	file := pdftest.Stamp(officer.Sign(pdftest.Unsigned()))
package pdftest

import (
	"bytes"
	"compress/zlib"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Objects are the objects of one revision, by their numbers. Object 1 is the catalog.
type Objects map[int]string

// Unsigned returns a file with one page, which says "Pay 100".
func Unsigned() []byte {
	return Append([]byte("%PDF-1.7\n"), Objects{
		1: "<</Type/Catalog/Pages 2 0 R>>",
		2: "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		3: "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R>>",
		4: Stream("", "BT (Pay 100) Tj ET"),
	}, "")
}

// Stream returns a stream object, with more entries for its dictionary.
func Stream(entries, content string) string {
	return fmt.Sprintf("<<%s/Length %d>>\nstream\n%s\nendstream", entries, len(content), content)
}

// Deflate compresses a stream's content.
func Deflate(content string) string {
	var out bytes.Buffer
	w := zlib.NewWriter(&out)
	_, _ = w.Write([]byte(content)) // A buffer takes everything.
	_ = w.Close()
	return out.String()
}

// Append returns a file with one more revision, which has a cross-reference table, and more entries in its trailer.
func Append(file []byte, objects Objects, trailer string) []byte {
	if i := bytes.LastIndex(file, []byte("startxref")); i >= 0 {
		trailer += "/Prev " + strings.Fields(string(file[i:]))[1]
	}
	file, table := slices.Clone(file), "xref\n0 1\n0000000000 65535 f \n"
	for _, id := range slices.Sorted(maps.Keys(objects)) {
		table += fmt.Sprintf("%d 1\n%010d 00000 n \n", id, len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", id, objects[id])
	}
	return fmt.Appendf(file, "%strailer\n<</Size 1000/Root 1 0 R%s>>\nstartxref\n%d\n%%%%EOF\n",
		table, trailer, len(file))
}

// Stamp returns a file with a note on its page, as an office's arrival stamp adds one.
func Stamp(file []byte) []byte {
	return Append(file, Objects{
		3: "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Annots[5 0 R]>>",
		5: "<</Type/Annot/Subtype/FreeText/Rect[0 0 99 99]/Contents(Arrived)>>",
	}, "")
}

// Sign returns a file with one more signature. Its field is object 10, 12 and so on, and its value the next object.
func (s Signer) Sign(file []byte) []byte {
	const room, openRange = 8000, "[0 0000000000 0000000000 0000000000]"
	id, fields := 10+2*bytes.Count(file, []byte("/FT/Sig")), ""
	for field := 10; field <= id; field += 2 {
		fields += fmt.Sprintf("%d 0 R ", field)
	}
	file = Append(file, Objects{
		1:  "<</Type/Catalog/Pages 2 0 R/AcroForm<</SigFlags 3/Fields[" + fields + "]>>>>",
		id: fmt.Sprintf("<</FT/Sig/T(S%d)/Subtype/Widget/Rect[0 0 0 0]/P 3 0 R/V %d 0 R>>", id, id+1),
		id + 1: fmt.Sprintf("<</Type/Sig/Filter/Adobe.PPKLite/SubFilter/%s/M(D:%s+00'00')/ByteRange%s/Contents<%s>%s>>",
			s.Format, s.At.UTC().Format("20060102150405"), openRange, strings.Repeat("0", room), s.Unsigned),
	}, "")
	at := bytes.LastIndex(file, []byte(openRange))
	start := at + len(openRange+"/Contents")
	end := start + room + len("<>"+s.Unsigned)
	copy(file[at:], fmt.Sprintf("[0 %010d %010d %010d]", start, end, len(file)-end))
	hex.Encode(file[start+1:], s.Message(slices.Concat(file[:start], file[end:])))
	return file
}
