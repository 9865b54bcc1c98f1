package update

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/firmware/update/delta"
)

// ManifestFile is the name of the signed manifest in a release's folder.
const ManifestFile = "release.json"

// ReadSigned reads the manifest in a release's folder.
func ReadSigned(folder string) ([]byte, error) {
	f, err := os.Open(filepath.Join(folder, ManifestFile))
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(io.LimitReader(f, MaxSigned+1))
	return b, errors.Join(err, f.Close())
}

// Pack writes the parts of a file into a release's folder: the whole, and a delta from each of the older releases that
// has a file for the same system. older lists those releases' folders.
func Pack(folder, system string, content []byte, older []string) (File, error) {
	f := File{System: system, Size: int64(len(content)), Hash: sha256.Sum256(content)}
	if err := f.pack(folder, nil, content); err != nil {
		return f, err
	}
	for _, other := range older {
		from, err := unpack(other, system)
		if err == nil && from != nil {
			err = f.pack(folder, from, content)
		}
		if err != nil {
			return f, fmt.Errorf("a delta from %s: %w", other, err)
		}
	}
	return f, nil
}

func (f *File) pack(folder string, from, to []byte) error {
	var p Part
	if from != nil {
		p.From = sha256.Sum256(from)
	}
	if slices.ContainsFunc(f.Parts, func(has Part) bool { return has.From == p.From }) {
		return nil
	}
	b, err := delta.Make(from, to)
	if err != nil {
		return err
	}
	if err := f.build(io.Discard, bytes.NewReader(from), bytes.NewReader(b)); err != nil {
		return err // better found here than in a thousand offices
	}
	p.Size, p.Hash = int64(len(b)), sha256.Sum256(b)
	f.Parts = append(f.Parts, p)
	return os.WriteFile(filepath.Join(folder, p.Hash.String()), b, 0o644)
}

// unpack returns a release's file for a system, or nil if it has none.
func unpack(folder, system string) ([]byte, error) {
	signed, err := ReadSigned(folder)
	if err != nil {
		return nil, err
	}
	m, err := Peek(signed)
	if err != nil {
		return nil, err
	}
	f, ok := m.File(system)
	if !ok {
		return nil, nil
	}
	whole, err := os.ReadFile(filepath.Join(folder, f.For(Hash{})[0].Hash.String()))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = f.build(&out, bytes.NewReader(nil), bytes.NewReader(whole))
	return out.Bytes(), err
}

// ErrContent means that a part, or the file built from it, doesn't have the hash in the manifest.
var ErrContent = errors.New("it doesn't have the hash that the release names")

func (f File) build(to io.Writer, from, part io.ReaderAt) error {
	sum := sha256.New()
	err := delta.Apply(io.MultiWriter(to, sum), f.Size, from, part)
	if errors.Is(err, delta.ErrMalformed) || err == nil && Hash(sum.Sum(nil)) != f.Hash {
		return ErrContent
	}
	return err
}

// HashFile returns the SHA-256 of a file.
func HashFile(name string) (Hash, error) {
	f, err := os.Open(name)
	if err != nil {
		return Hash{}, err
	}
	h, err := hashOf(f)
	return h, errors.Join(err, f.Close())
}

func hashOf(r io.ReaderAt) (Hash, error) {
	sum := sha256.New()
	_, err := io.Copy(sum, io.NewSectionReader(r, 0, MaxFile+1))
	return Hash(sum.Sum(nil)), err
}

// Take copies parts from a release's folder to the shelf, and returns how many of them the folder lacks.
func (s *Shelf) Take(folder string, parts []Part) (missing int, err error) {
	for _, p := range parts {
		f, err := os.Open(filepath.Join(folder, p.Hash.String()))
		if errors.Is(err, fs.ErrNotExist) {
			missing++
			continue
		}
		if err != nil {
			return missing, err
		}
		s.mu.Lock()
		err = s.put(p.Hash.String(), func(w io.Writer) error {
			sum := sha256.New()
			if _, err := io.Copy(io.MultiWriter(w, sum), io.LimitReader(f, p.Size)); err != nil || Hash(sum.Sum(nil)) == p.Hash {
				return err
			}
			return fmt.Errorf("%s: %w", f.Name(), ErrContent)
		})
		s.mu.Unlock()
		if err = errors.Join(err, f.Close()); err != nil {
			return missing, err
		}
	}
	return missing, nil
}
