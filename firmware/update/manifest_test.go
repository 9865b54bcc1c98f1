package update_test

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
)

func keyOf(b byte) (ed25519.PrivateKey, []ed25519.PublicKey) {
	key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{b}, 32))
	return key, []ed25519.PublicKey{key.Public().(ed25519.PublicKey)}
}

func FuzzOnlyWhatWasSignedOpens(f *testing.F) {
	key, trusted := keyOf(1)
	other, _ := keyOf(2)
	m := update.Manifest{Version: "1.1.0", Reads: []uint32{1}, Notes: "Sửa <in> phiếu", Files: []update.File{{System: "linux/amd64", Size: 9, Parts: []update.Part{{Size: 5}}}}}
	signed, err := m.Sign(key)
	if _, unread := update.Open(signed, trusted); err != nil || unread != nil {
		f.Fatal(err, unread)
	}
	foreign, _ := m.Sign(other)
	grant, _ := update.Grant{Keys: trusted}.Sign(key)
	for _, b := range [][]byte{signed, foreign, grant, bytes.Replace(signed, []byte("1.1.0"), []byte("1.9.0"), 1), signed[:50], nil} {
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		got, err := update.Open(b, trusted)
		if err != nil {
			return
		}
		if again, _ := got.Sign(key); !bytes.Equal(again, signed) || bytes.Equal(b, foreign) {
			t.Errorf("%s opens", b)
		}
	})
}

func TestPiecesResumeAndAreChecked(t *testing.T) {
	release, dir := t.TempDir(), filepath.Join(t.TempDir(), "programs")
	f, err := update.Pack(release, "linux/amd64", []byte("a program of some length"), nil)
	if err != nil {
		t.Fatal(err)
	}
	p := f.Parts[0]
	b, _ := os.ReadFile(filepath.Join(release, p.Hash.String()))
	wrong := append(bytes.Clone(b[10:len(b)-1]), ^b[len(b)-1])
	for i, c := range []struct {
		at   int64
		b    []byte
		err  error
		have int64
	}{
		{0, b[:10], nil, 10},
		{11, b[11:], update.ErrPlace, 10},
		{10, b, update.ErrPlace, 10},
		{10, wrong, update.ErrContent, 0},
		{0, b[:10], nil, 10},
		{10, b[10:], nil, p.Size},
	} {
		shelf := update.OpenShelf(dir, time.Now)
		_, err := shelf.Append(p, c.at, c.b)
		if have, _ := shelf.Have(p); !errors.Is(err, c.err) || have != c.have {
			t.Errorf("piece %d: %v, and %d bytes are there; want %v and %d", i, err, have, c.err, c.have)
		}
	}
	shelf := update.OpenShelf(dir, time.Now)
	if err := os.WriteFile(filepath.Join(dir, p.Hash.String()), wrong, 0o600); err != nil {
		t.Fatal(err)
	}
	piece, err := shelf.Piece(p, 0, 100)
	if have, _ := shelf.Have(p); piece != nil || err != nil || have != 0 {
		t.Errorf("of a damaged part %d bytes are passed on (%v), and %d count as here", len(piece), err, have)
	}
}
