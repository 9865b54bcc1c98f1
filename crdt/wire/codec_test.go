package wire

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

// readCarried reads columns, and returns their entries in the carried form.
func readCarried(s stream, log crdt.LogID, first uint64, salts map[uint64]Salt, before *crdt.Entry) ([][]byte, error) {
	entries, err := readColumns(s, log, first, salts, before)
	if err != nil {
		return nil, err
	}
	carried, _, err := carry(entries, false)
	return carried, err
}

// onePool always returns the value that was put last.
type onePool struct{ held any }

func (p *onePool) Get() any  { return p.held }
func (p *onePool) Put(v any) { p.held = v }

// segmentOfText returns a segment of one save that writes a text.
func segmentOfText(text string) *Segment {
	log, salt := crdt.LogID{Scope: "c/03646"}, Salt{1}
	entry := must(EncodeEntry(&crdt.Entry{
		Log: log, Seq: 1, Pack: crdt.Pack{ID: "commune"}, Key: EntryKey(salt, 1),
		Ops: []crdt.Op{{
			Collection: "dossiers", Record: crdt.Ref{Dot: crdt.Dot{Log: log, Seq: 1}}, Field: 1,
			Value: must(Marshal(text)),
		}},
	}))
	return &Segment{
		Log: log, First: 1, Entries: [][]byte{entry}, Seal: Seal{Seq: 1, Hash: ChainHash(entry)},
		Salts: map[uint64]Salt{0: salt},
	}
}

func TestReusedPredictorRemembersNothing(t *testing.T) {
	pool := &onePool{}
	codec := Codec{Pool: pool}
	for _, text := range []string{"Khai sinh cho cháu Mây", "Đăng ký kết hôn", "Khai sinh cho cháu Mây"} {
		s := segmentOfText(text)
		b := must(codec.EncodeSegment(s))
		if !bytes.Equal(b, must(EncodeSegment(s))) {
			t.Errorf("%q has other bytes with a reused predictor", text)
		}
		if back := must(codec.DecodeSegment(b)); !reflect.DeepEqual(back.Segment, s) {
			t.Errorf("%q comes back changed", text)
		}
		if p := pool.held.(*predictor); bytes.Contains(p.past[:cap(p.past)], []byte("Mây")) {
			t.Error("the pool keeps a name")
		}
	}
}

func TestDecodedOpensLikeItsSegment(t *testing.T) {
	for name, change := range map[string]func(*Segment){
		"unchanged":             func(*Segment) {},
		"a seal of other bytes": func(s *Segment) { s.Seal.Hash[0]++ },
	} {
		s := segmentOfText("Đăng ký khai sinh")
		change(s)
		d := must(Codec{}.DecodeSegment(must(EncodeSegment(s))))
		got, err := d.Open()
		want, wantErr := s.Open()
		if d.opened == nil || !reflect.DeepEqual(got, want) || (err == nil) != (wantErr == nil) {
			t.Errorf("%s: %d entries, %v; want %d, %v, from columns", name, len(got), err, len(want), wantErr)
		}
	}
}

func TestQuickCompressionComesBack(t *testing.T) {
	for _, size := range []int{1, 255, 256, 1023, 1024, 4096, 4097} {
		b := bytes.Repeat([]byte{7}, size)
		if back, err := decompress(must(compressQuickly(b)), MaxSegmentBody); err != nil || !bytes.Equal(back, b) {
			t.Errorf("%d bytes come back as %d: %v", size, len(back), err)
		}
	}
}
