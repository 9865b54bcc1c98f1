package pdf

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
)

type objects = pdftest.Objects

const (
	field   = "<</FT/Sig/V<</SubFilter/adbe#2Epkcs7.detached/M(D:2026 (a\\)b))/ByteRange[0 1 2 3]/Contents<4 1 4a4>>>>>"
	catalog = "<</Pages 2 0 R/AcroForm<</Fields[10 0 R]>>>>"
)

var want = []Signature{{"adbe.pkcs7.detached", []int{0, 1, 2, 3}, []byte("AJ@"), "D:2026 (a\\)b)"}}

func revised(changed objects) []byte { return pdftest.Append(pdftest.Unsigned(), changed, "") }

func objectStreamOf(entries, content string) string {
	return pdftest.Stream("/Type/ObjStm/Filter[/FlateDecode]"+entries, pdftest.Deflate(content))
}

// compressed returns a file whose object 10 is in object 20, which only a cross-reference stream says.
func compressed(stream string, hybrid bool) []byte {
	file := revised(objects{1: catalog, 20: stream})
	rows := pdftest.Stream("/Type/XRef/Root 1 0 R/W[1 1 1]/Index[10 1]/Filter/FlateDecode"+
		"/DecodeParms<</Predictor 12/Columns 3>>/Prev "+fmt.Sprint(bytes.LastIndex(file, []byte("xref\n0 1"))),
		pdftest.Deflate("\x02\x02\x14\x00"))
	if !hybrid {
		return fmt.Appendf(file, "21 0 obj\n%s\nendobj\nstartxref\n%d\n%%%%EOF\n", rows, len(file))
	}
	file = pdftest.Append(file, objects{21: rows}, fmt.Sprint("/XRefStm ", len(file)))
	at := bytes.LastIndex(file, []byte("trailer"))
	return fmt.Appendf(nil, "%s10 1\n0000000000 00000 f \n%s", file[:at], file[at:])
}

func signedFiles() map[string][]byte {
	stream := objectStreamOf("/N 1/First 5", "10 0 "+field)
	return map[string][]byte{
		"in a table":       revised(objects{1: catalog, 10: "% a comment\n" + field}),
		"below a field":    revised(objects{1: catalog, 10: "<</Kids[11 0 R 10 0 R]>>", 11: field}),
		"only on the page": revised(objects{3: "<</Annots 9 0 R>>", 9: "[10 0 R]", 10: field}),
		"in both places":   revised(objects{1: catalog, 3: "<</Annots[10 0 R]>>", 10: field}),
		"compressed":       compressed(stream, false),
		"hybrid":           compressed(stream, true),
	}
}

func TestSignaturesAreFoundByTheCrossReferences(t *testing.T) {
	for name, data := range signedFiles() {
		// Only rebuilding the cross-references would find this object.
		file, err := Open(append(data, "10 0 obj null endobj"...))
		if err != nil || !reflect.DeepEqual(file.Signatures, want) {
			t.Errorf("%s: %v, %v", name, file, err)
		}
	}
}

func TestSignaturesAreFoundDespiteWrongCrossReferences(t *testing.T) {
	for name, data := range signedFiles() {
		for _, damaged := range [][]byte{
			data[:bytes.LastIndex(data, []byte("startxref"))+len("startxref")],
			bytes.Replace(data, []byte("Pay 100"), []byte("Pay 1000000"), 1),
		} {
			if file, err := Open(damaged); err != nil || !reflect.DeepEqual(file.Signatures, want) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestFieldWithoutAValueIsNoSignature(t *testing.T) {
	file, err := Open(revised(objects{1: catalog, 10: "<</FT/Sig/Kids[<</FT/Tx/V(text)>>]>>"}))
	if err != nil || len(file.Signatures) != 0 {
		t.Errorf("%v, %v", file, err)
	}
}

func TestEveryRowFilterIsUndone(t *testing.T) {
	filtered := []byte{0, 10, 20, 1, 1, 2, 2, 5, 5, 3, 7, 1, 4, 1, 1, 9}
	if got, want := unpredict(filtered, 2), []byte{10, 20, 1, 3, 6, 8, 10, 10, 11, 12}; !bytes.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// openWithinBounds fails if opening a file allocates or scans much more than the budgets allow.
func openWithinBounds(t *testing.T, data []byte) error {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	file, err := Open(data)
	if err == nil {
		file.AnnotationsFrom(0)
	}
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 2*maxMemory {
		t.Errorf("%d MB were allocated", allocated>>20)
	}
	return err
}

func withRows(entries, rows string) []byte {
	stream := pdftest.Stream("/Type/XRef/Root 1 0 R/Filter/FlateDecode"+entries, pdftest.Deflate(rows))
	return []byte("%PDF-1.7\n9 0 obj\n" + stream + "\nendobj\nstartxref\n9\n%%EOF")
}

func TestHostileFilesEndWithinTheBudgets(t *testing.T) {
	testsize.FullOnly(t)
	const wide = "/DecodeParms<</Predictor 12/Columns 2147483647>>"
	repeat, chain := strings.Repeat, objects{1: catalog}
	for id := 10; id < 1000; id++ {
		chain[id] = fmt.Sprintf("<</Kids[%d 0 R]>>", id+1)
	}
	inStream := func(entries, content string) []byte { return compressed(objectStreamOf(entries, content), false) }
	fields := func(list, other string) []byte {
		return revised(objects{1: "<</Pages 2 0 R/AcroForm<</Fields[" + list + "]>>>>", 9: other})
	}
	for name, c := range map[string]struct {
		data []byte
		want error
	}{
		"a table before itself":   {[]byte("%PDF-1.7\nxref\ntrailer<</Prev 9>>\nstartxref\n9"), ErrBroken},
		"a table of billions":     {[]byte("%PDF-1.7\nxref\n0 2000000000\ntrailer<<>>\nstartxref\n9"), ErrBroken},
		"rows without width":      {withRows("/W[0 0 0]/Size 2000000000", ""), ErrBroken},
		"millions of rows":        {withRows("/W[0 1 0]/Size 2000000000", repeat("\x09", 4<<20)), ErrComplex},
		"billions of columns":     {withRows("/W[1 1 1]/Size 1"+wide, "ab"), ErrBroken},
		"a decompression bomb":    {inStream("/N 1/First 5", repeat(" ", 128<<20)), ErrComplex},
		"billions of members":     {inStream("/N 2000000000/First 0", repeat("1 1 ", 1<<20)), ErrComplex},
		"a stream inside itself":  {inStream("/N 10 0 R/First 10 0 R", "10 0 1"), nil},
		"a reference to itself":   {revised(objects{1: catalog, 10: "11 0 R", 11: "10 0 R"}), nil},
		"pages in a circle":       {revised(objects{3: "<</Kids[2 0 R 3 0 R]>>"}), nil},
		"a long chain of fields":  {revised(chain), ErrComplex},
		"deep nesting":            {revised(objects{2: repeat("<</A[", 1<<20)}), ErrComplex},
		"a huge array":            {fields(repeat("1 ", 4<<20), ""), ErrComplex},
		"a huge dictionary":       {fields(repeat("<</A/B>>", 1<<20), ""), ErrComplex},
		"one string many times":   {fields(repeat("<</V 9 0 R>>", 9999), "<"+repeat("0", 1<<20)+">"), ErrComplex},
		"white space many times":  {fields(repeat("<</V 9 0 R>>", 9999), repeat(" ", 1<<20)), ErrComplex},
		"too many signatures":     {fields(repeat("<</V 9 0 R>>", maxSignatures+1), "<</Contents<00>>>"), ErrComplex},
		"trailers that don't end": {[]byte("%PDF-1.7\n" + repeat("trailer(\n", 1<<17)), ErrComplex},
	} {
		t.Run(name, func(t *testing.T) {
			if err := openWithinBounds(t, c.data); !errors.Is(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
}

func FuzzOpen(f *testing.F) {
	for _, data := range signedFiles() {
		f.Add(data)
	}
	f.Add(compressed(pdftest.Stream("/Type/ObjStm/N 1/First 5", "10 0 "+field), false))
	f.Add([]byte("%PDF-1.7\n1 0 obj<</Type/XRef/Root 1 0 R/Pages 2 0 R/W[1 1 0]/Size 3>>stream\n" +
		"\x00\x00\x01\x09\x02\x01startxref 9"))
	f.Fuzz(func(t *testing.T, data []byte) { _ = openWithinBounds(t, data) }) // Any of its errors is fine.
}
