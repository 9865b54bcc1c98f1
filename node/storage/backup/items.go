package backup

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/node"
)

// The first byte of a backup item's key says whether it is a piece of a file or an item of the store.
const (
	itemFile  = 'f' // f name 0 offset -> bytes of the file from there
	itemStore = 's' // s key           -> value
)

// filePiece is the size in bytes of the pieces into which a backup splits a file.
const filePiece = 256 << 10

// File is a file that goes into a backup. Its name has no zero byte.
type File struct {
	Name string
	Open func() (io.ReadCloser, error)
}

// Bytes returns a File with the content b.
func Bytes(name string, b []byte) File {
	return File{name, func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(b)), nil }}
}

// Node returns the items of a node's backup: its files, followed by the store's items from export. Two files with the
// same name are an error.
func Node(files []File, export Items) Items {
	files = slices.SortedFunc(slices.Values(files), func(a, b File) int { return cmp.Compare(a.Name, b.Name) })
	return func(yield func(key, value []byte) error) error {
		for _, f := range files {
			if err := f.items(yield); err != nil {
				return fmt.Errorf("%s: %w", f.Name, err)
			}
		}
		prefixed := []byte{itemStore}
		return export(func(key, value []byte) error {
			prefixed = append(prefixed[:1], key...)
			return yield(prefixed, value)
		})
	}
}

func (f File) items(yield func(key, value []byte) error) (err error) {
	r, err := f.Open()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	head := append(append([]byte{itemFile}, f.Name...), 0)
	buf := make([]byte, filePiece)
	for at := uint64(0); ; {
		n, err := io.ReadFull(r, buf)
		last := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
		if err != nil && !last {
			return err
		}
		if n > 0 || at == 0 {
			if err := yield(binary.BigEndian.AppendUint64(head, at), buf[:n]); err != nil {
				return err
			}
		}
		if at += uint64(n); last {
			return nil
		}
	}
}

// Sink receives the content of a node's backup: first its files, piece by piece, and then the store's items. The slices
// are valid only during the call. A nil function skips that kind of item.
type Sink struct {
	File func(name string, offset uint64, piece []byte) error
	Item func(key, value []byte) error
	// Gap is called in place of each unreadable part that held nothing but attachments. The attachment before it may
	// lack its end, and the one after it its beginning. If Gap is nil and File isn't, such a part ends the reading.
	Gap func() error
}

// Restore reads a node's backup and passes its files and items to a sink.
func (s *Set) Restore(ctx context.Context, m *Manifest, to Sink) error {
	if to.File == nil && to.Gap == nil {
		to.Gap = func() error { return nil }
	}
	return s.readAll(ctx, m, &reader{f: to.take, gap: to.Gap})
}

// take passes one item of a backup to the function for its kind.
func (to Sink) take(key, value []byte) error {
	switch {
	case len(key) > 0 && key[0] == itemStore:
		if to.Item == nil {
			return nil
		}
		return to.Item(key[1:], value)
	case len(key) > 9 && key[0] == itemFile && key[len(key)-9] == 0:
		if to.File == nil {
			return nil
		}
		name, at := key[1:len(key)-9], binary.BigEndian.Uint64(key[len(key)-8:])
		return to.File(string(name), at, value)
	}
	return node.Errorf(node.Invalid,
		"Bản sao lưu chứa loại dữ liệu mà chương trình này không biết. Hãy dùng phiên bản mới hơn.",
		"the backup holds a kind of item that this program doesn't know; use a newer version of it")
}
