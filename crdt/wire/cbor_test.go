package wire

import (
	"bytes"
	"errors"
	"iter"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
)

// wireRecord is a record as a store keeps it. Cells are sorted by field, those of
// one set by element; logs and officers are sorted, each once.
type wireRecord struct {
	_          struct{} `cbor:",toarray"`
	Format     uint
	Scope      string
	Collection string
	Record     cbor.RawMessage
	Logs       []logName
	Officers   []string
	Cells      []wireCell
}

type wireCell struct {
	_       struct{} `cbor:",toarray"`
	Field   uint32
	Elem    []byte // a set's element; empty for an assignment
	Writes  []wireWrite
	Over    []wirePos
	Pending []wireClaim
}

type wireWrite struct {
	_       struct{} `cbor:",toarray"`
	Dot     wireDot
	Stamp   uint64
	Officer uint
	Epoch   uint64
	Cite    wireCite
	Over    []wirePos
	Value   []byte
}

type wireClaim struct {
	_    struct{} `cbor:",toarray"`
	By   wireDot
	Over wirePos
	Seq  uint64 // of the pin; 0: none
	Hash []byte // of the pin; empty: none
	Cite wireCite
}

// variants yields an encoding, and each way to cut it short or to remove, insert or replace one byte.
func variants(b []byte) iter.Seq[[]byte] {
	heads := []byte{0, 1, 0x17, 0x18, 0x19, 0x1a, 0x1b, 0x1c, 0x20, 0x40, 0x58, 0x60, 0x80, 0x9f, 0xa0, 0xc0, 0xf6, 0xff}
	all := [][]byte{b, append(bytes.Clone(b), 0)}
	for i := range b {
		all = append(all, b[:i], slices.Concat(b[:i], b[i+1:]))
		for _, x := range append(heads, b[i]+1, b[i]-1) {
			all = append(all, slices.Concat(b[:i], []byte{x}, b[i:]), slices.Concat(b[:i], []byte{x}, b[i+1:]))
		}
		all = append(all, slices.Concat(b[:i], []byte{b[i]&^31 | 24, b[i] & 31}, b[i+1:])) // This head is too long.
	}
	return slices.Values(all)
}

func TestEntriesAreReadAndWrittenAsByTheLibrary(t *testing.T) {
	for _, e := range []*crdt.Entry{fullEntry(), eraseOne(fullEntry(), 1)} {
		for b := range variants(encoded(t, e)) {
			var ours, theirs wireEntry
			// The library doesn't check that the raw items are canonical.
			got, want := ours.unmarshal(b), errors.Join(Unmarshal(b, MaxErased, &theirs), CheckValue(b))
			if (got == nil) != (want == nil) || got != nil && !errors.Is(got, ErrFormat) {
				t.Fatalf("%x: the error is %v, and the library's %v", b, got, want)
			}
			if got == nil && (!bytes.Equal(must(Marshal(ours)), b) || !bytes.Equal(theirs.marshal(), b)) {
				t.Fatalf("%x is read as %+v, and written as %x", b, ours, theirs.marshal())
			}
		}
	}
}

func TestRecordsHaveTheFormThatTheLibraryReads(t *testing.T) {
	accepted := 0
	for b := range variants(must(EncodeRecord(testRecord()))) {
		r, err := DecodeRecord(b)
		if errors.Is(err, ErrFormat) {
			continue
		}
		accepted++
		again := must(EncodeRecord(r))
		for _, item := range [][]byte{b, again} {
			if err := Unmarshal(item, MaxRecord, new(wireRecord)); err != nil {
				t.Fatalf("the library refuses %x: %v", item, err)
			}
		}
		if got := must(DecodeRecord(again)); !reflect.DeepEqual(got, r) {
			t.Fatalf("%+v comes back as %+v", r, got)
		}
	}
	if accepted < 1000 {
		t.Errorf("only %d variants were accepted", accepted)
	}
}

func TestPlainValuesAreReadAsByTheLibrary(t *testing.T) {
	for _, value := range []any{0, 24, 1 << 16, uint64(math.MaxUint64), "", "Xóm Bản", strings.Repeat("a", 24)} {
		for b := range variants(must(Marshal(value))) {
			var want any
			if CheckValue(b) == nil && (major(b) == 0 || major(b) == majorText) {
				must(0, decMode.Unmarshal(b, &want))
			}
			if got := plainValue(b); got != want {
				t.Fatalf("%x is read as %v; want %v", b, got, want)
			}
		}
	}
}

func TestDecodedValuesOutliveTheirInput(t *testing.T) {
	record, entry := must(EncodeRecord(testRecord())), encoded(t, fullEntry())
	input := slices.Concat(record, entry)
	r, e := must(DecodeRecord(input[:len(record)])), must(DecodeEntry(input[len(record):]))
	clear(input)
	_ = append(e.Ops[0].Value, make([]byte, 12)...)
	if !bytes.Equal(must(EncodeRecord(r)), record) || !bytes.Equal(encoded(t, e), entry) {
		t.Error("a value changed with the input, or with its neighbour")
	}
}

func TestEncodeRecordRefusesAnOfficerThatIsNotUTF8(t *testing.T) {
	r := testRecord()
	for _, cell := range r.Cells {
		cell.Writes[0].Officer = "\xff"
	}
	if _, err := EncodeRecord(r); !errors.Is(err, ErrFormat) {
		t.Errorf("the error is %v; want ErrFormat", err)
	}
}
