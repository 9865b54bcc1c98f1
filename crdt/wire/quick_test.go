package wire

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"maps"
	"testing"

	"github.com/vungxa/vungxa/crdt"
)

func TestKeyedIsHMAC(t *testing.T) {
	key := []byte("sixteen byte key")
	for size := range 600 {
		message := bytes.Repeat([]byte{byte(size)}, size)
		want := hmac.New(sha256.New, key)
		want.Write(message)
		if got := keyed(key, message[:size/3], message[size/3:]); !bytes.Equal(got[:], want.Sum(nil)) {
			t.Fatalf("a message of %d bytes has another MAC", size)
		}
	}
}

func TestQuickCodingKeepsSaltsExceptOfErasedSpans(t *testing.T) {
	log, salt := crdt.LogID{Scope: "c/03646"}, Salt{1}
	whole := must(EncodeEntry(&crdt.Entry{
		Log: log, Seq: 1, Pack: crdt.Pack{ID: "commune"}, Key: EntryKey(salt, 1),
		Ops: []crdt.Op{{
			Collection: "dossiers", Record: crdt.Ref{Dot: crdt.Dot{Log: log, Seq: 1}}, Field: 1, Value: []byte{1},
		}},
	}))
	for name, c := range map[string]struct {
		entry []byte
		salts map[uint64]Salt
	}{"whole": {whole, map[uint64]Salt{0: salt}}, "erased": {must(eraseOp(whole, 0)), nil}} {
		s := &Segment{
			Log: log, First: 1, Entries: [][]byte{c.entry}, Seal: Seal{Seq: 1, Hash: ChainHash(whole)},
			Salts: map[uint64]Salt{0: salt},
		}
		back := must(DecodeSegment(must(EncodeSegmentQuickly(s))))
		if _, err := back.Open(); err != nil || !equalEntries(back.Entries, s.Entries) ||
			!maps.Equal(back.Salts, c.salts) {
			t.Errorf("%s: %d salts, %v", name, len(back.Salts), err)
		}
	}
}
