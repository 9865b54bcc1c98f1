package attach

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node"
)

const piece = 16 << 10

// feed appends a content from an offset on, until a byte.
func feed(t testing.TB, s *Store, h Hash, b []byte, from, to int) (whole bool, err error) {
	t.Helper()
	for at := from; at < to && err == nil; at += piece {
		whole, err = s.Append(h, uint64(at), uint64(len(b)), b[at:min(at+piece, to)])
	}
	return whole, err
}

func have(t testing.TB, s *Store, h Hash) int {
	t.Helper()
	n, err := s.Have(h)
	if err != nil {
		t.Fatal(err)
	}
	return int(n)
}

// Pieces are kept one by one: another run goes on where the last one ended, also
// behind one that was torn; and the whole is what its name says.
func TestPiecesBecomeAnAttachment(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	b := content(200_000)
	h := put(t, open(t, t.TempDir()), b)
	if whole, err := feed(t, s, h, b, 0, 5*piece); whole || err != nil {
		t.Fatal(whole, err)
	}
	if _, err := s.Append(h, 7*piece, uint64(len(b)), b[7*piece:8*piece]); !errors.Is(err, ErrPlace) {
		t.Errorf("a piece behind a gap: %v", err)
	}
	if _, err := s.Append(h, 0, uint64(len(b)), b[:piece]); err != nil || have(t, s, h) != 5*piece {
		t.Errorf("a piece that is here: %v", err)
	}
	lying := files(t, dir)
	raw, err := os.ReadFile(lying[0])
	if err != nil || len(lying) != 1 || bytes.Contains(raw, b[:64]) {
		t.Fatalf("%v, %v; want one sealed file", lying, err)
	}
	if err := os.WriteFile(lying[0], raw[:len(raw)-7], 0o600); err != nil { // a crash in the last one
		t.Fatal(err)
	}
	s = open(t, dir)
	if n := have(t, s, h); n != 4*piece {
		t.Fatalf("%d bytes behind a torn piece; want %d", n, 4*piece)
	}
	if held, err := s.Has(h); held || err != nil {
		t.Error("it is here before it is whole")
	}
	if whole, err := feed(t, s, h, b, 4*piece, len(b)); !whole || err != nil {
		t.Fatal(whole, err)
	}
	if got, err := get(s, h); err != nil || !bytes.Equal(got, b) {
		t.Errorf("%d bytes came together, %v", len(got), err)
	}
	if n := len(files(t, dir)); n != 1 || have(t, s, h) != 0 {
		t.Errorf("%d files; want the attachment alone", n)
	}
	for _, at := range []int{0, 1, piece, 65_535, len(b) - 3, len(b)} {
		got, total, err := s.Piece(h, uint64(at), piece)
		if err != nil || total != uint64(len(b)) || !bytes.Equal(got, b[at:min(at+piece, len(b))]) {
			t.Errorf("a piece at %d: %d bytes of %d, %v", at, len(got), total, err)
		}
	}
}

// What isn't what its name says is kept nowhere, nor what is too large; erasing takes
// pieces away, and only so many contents lie here in part.
func TestPiecesThatAreNotKept(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	b := content(3 * piece)
	if whole, err := feed(t, s, Hash{1}, b, 0, len(b)); !whole || !errors.Is(err, ErrContent) {
		t.Errorf("another content: %v, %v", whole, err)
	}
	if _, err := s.Append(Hash{1}, 0, 1<<20+1, b[:piece]); !errors.Is(err, ErrLarge) {
		t.Errorf("one that is too large: %v", err)
	}
	if left := files(t, dir); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
	if _, err := feed(t, s, Hash{2}, b, 0, piece); err != nil {
		t.Fatal(err)
	}
	if err := s.Erase(Hash{2}); err != nil || len(files(t, dir)) > 0 {
		t.Errorf("erased: %v, %v", err, files(t, dir))
	}
	for i := range byte(MaxPartial + 3) {
		if _, err := feed(t, s, Hash{9, i}, b, 0, piece); err != nil {
			t.Fatal(err)
		}
	}
	if n := len(files(t, filepath.Join(dir, dirPartial))); n != MaxPartial || have(t, s, Hash{9, 0}) > 0 || have(t, s, Hash{9, MaxPartial}) != piece {
		t.Errorf("%d in part; want %d, the first ones gone", n, MaxPartial)
	}
	if kinds := findings(t, s); len(kinds) > 0 {
		t.Errorf("found %v; pieces are nothing foreign", kinds)
	}
}

// Two devices say that an attachment is of different lengths, and one of them is wrong: it begins
// anew, since no further piece would ever fit.
func TestPiecesOfAnotherLength(t *testing.T) {
	s := open(t, t.TempDir())
	b := content(3 * piece)
	h := put(t, open(t, t.TempDir()), b)
	if _, err := s.Append(h, 0, 9*piece, b[:piece]); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Append(h, piece, uint64(len(b)), b[piece:2*piece]); !errors.Is(err, ErrContent) || have(t, s, h) != 0 {
		t.Errorf("%v; %d bytes are kept", err, have(t, s, h))
	}
	if whole, err := feed(t, s, h, b, 0, len(b)); !whole || err != nil {
		t.Errorf("from the beginning: %v, %v", whole, err)
	}
}

// All pieces are here, and the power went when the whole was to be made of them, or the disk gave
// an error: it is made when the last one has come again.
func TestTheWholeIsMadeLater(t *testing.T) {
	for _, size := range []int{1000, 3 * piece, 3*piece + 5} {
		dir := t.TempDir()
		s := open(t, dir)
		b := content(size)
		h := put(t, open(t, t.TempDir()), b)
		full := filepath.Join(dir, dirIncoming)
		if err := errors.Join(os.RemoveAll(full), os.WriteFile(full, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		if _, err := feed(t, s, h, b, 0, size); err == nil {
			t.Fatal("the whole was made without a place for it")
		}
		if err := os.Remove(full); err != nil {
			t.Fatal(err)
		}
		for _, s := range []*Store{s, open(t, dir)} {
			if n := have(t, s, h); n >= size || n < size-piece {
				t.Errorf("%d bytes of %d are said to be here; the last piece is never asked for", n, size)
			}
		}
		if whole, err := feed(t, s, h, b, have(t, s, h), size); !whole || err != nil {
			t.Errorf("with the last piece once more: %v, %v", whole, err)
		}
	}
}

// A damaged attachment is served to nobody.
func TestNoPieceOfADamagedOne(t *testing.T) {
	s := open(t, t.TempDir())
	h := put(t, s, content(100_000))
	path := s.path(s.name(h))
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	raw[len(raw)-5] ^= 1
	if err := os.WriteFile(path, raw, 0o600); err != nil {
		t.Fatal(err)
	}
	if b, _, err := s.Piece(h, 0, piece); node.CodeOf(err) != node.Damaged || b != nil {
		t.Errorf("%d bytes, %v; want damage", len(b), err)
	}
	if _, _, err := s.Piece(Hash{1}, 0, piece); node.CodeOf(err) != node.NotFound {
		t.Errorf("%v; want that it isn't here", err)
	}
}

// Pieces aren't synced one by one, so a power cut can leave a hole before later ones.
func TestATransferResumesBeforeAHole(t *testing.T) {
	dir, b := t.TempDir(), content(6*piece)
	h := put(t, open(t, t.TempDir()), b)
	_, err := feed(t, open(t, dir), h, b, 0, 5*piece)
	raw, failed := os.ReadFile(files(t, dir)[0])
	clear(raw[2*piece+4096:][:4096])
	if err := errors.Join(err, failed, os.WriteFile(files(t, dir)[0], raw, 0o600)); err != nil {
		t.Fatal(err)
	}
	s := open(t, dir)
	if n := have(t, s, h); n != 2*piece {
		t.Fatalf("%d bytes count; want %d", n, 2*piece)
	}
	if whole, err := feed(t, s, h, b, 2*piece, len(b)); !whole || err != nil {
		t.Error(whole, err)
	}
}

// Release 1.0.0 stored the last piece too, before it assembled the file.
func TestAStoredLastPieceIsRequestedAgain(t *testing.T) {
	s, b := open(t, t.TempDir()), content(100)
	h := put(t, open(t, t.TempDir()), b)
	if err := s.appendPiece(s.name(h), 0, 100, b); err != nil || have(t, s, h) != 0 {
		t.Fatal(have(t, s, h), err)
	}
	if whole, err := feed(t, s, h, b, 0, len(b)); !whole || err != nil || len(files(t, s.dir)) != 1 {
		t.Error(whole, err, files(t, s.dir))
	}
}

func TestSizeIsExactAroundTheEndsOfChunks(t *testing.T) {
	s := open(t, t.TempDir())
	for _, want := range []int{0, 1, chunkBytes - 1, chunkBytes, chunkBytes + 1, 3 * chunkBytes, 1_000_000} {
		if got, here, err := s.Size(put(t, s, content(want))); got != int64(want) || !here || err != nil {
			t.Errorf("%d bytes, %v, %v; want %d", got, here, err, want)
		}
	}
}

func TestReadingAheadServesEachReaderAndEndsWithAnErasure(t *testing.T) {
	s, b := open(t, t.TempDir()), content(2*aheadBytes+5)
	h := put(t, s, b)
	for _, readers := range []int{2, maxAhead + 1} {
		for i := 0; i*piece < len(b); i++ {
			for size := piece; size < piece+readers; size++ {
				got, total, err := s.Piece(h, uint64(i*size), size)
				want := b[min(i*size, len(b)):min((i+1)*size, len(b))]
				if err != nil || total != uint64(len(b)) || !bytes.Equal(got, want) || len(s.ahead) > maxAhead {
					t.Fatalf("piece %d of size %d: %d of %d bytes, %v", i, size, len(got), total, err)
				}
			}
		}
	}
	_, _, err := s.Piece(h, 0, piece)
	if err := errors.Join(err, s.Erase(h)); err != nil {
		t.Fatal(err)
	}
	if _, _, err := s.Piece(h, piece, piece); node.CodeOf(err) != node.NotFound {
		t.Errorf("after the erasure: %v", err)
	}
}
