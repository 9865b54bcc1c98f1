package api

import (
	"context"
	"errors"
	"io"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// EncryptedFiles keeps the attachments of restricted records, so that only marked machines can read them.
type EncryptedFiles interface {
	// PutFile stores a file encrypted. If the office doesn't encrypt, it reads nothing and returns false.
	PutFile(ctx context.Context, file schema.File, content io.Reader) (schema.File, bool, error)
	// OpenFile returns the file with its own name and type, and its content.
	OpenFile(file schema.File) (schema.File, io.ReadCloser, error)
}

// putFile stores an attachment's content, and returns file with its hash and size. If restricted is true, the content
// is encrypted where the office does that.
func (s *server) putFile(
	ctx context.Context, file schema.File, content io.Reader, restricted bool,
) (schema.File, error) {
	if restricted && s.Files.Encrypted != nil {
		if encrypted, done, err := s.Files.Encrypted.PutFile(ctx, file, content); done || err != nil {
			return encrypted, err
		}
	}
	var err error
	file.Hash, file.Size, err = s.Files.Store.Put(ctx, content)
	return file, err
}

// openFile returns a file of a record, decrypted if need be.
func (s *server) openFile(v *engine.View, file schema.File) (schema.File, io.ReadCloser, error) {
	switch {
	case file.Type != schema.EncryptedType:
		content, err := s.Files.Store.Open(file.Hash)
		if err != nil {
			return file, nil, err
		}
		file.Size = content.Size
		return file, content, nil
	case v.Locked || s.Files.Encrypted == nil:
		return file, nil, engine.ErrLocked
	}
	return s.Files.Encrypted.OpenFile(file)
}

// describe returns an attachment with its original name and type. locked means it is encrypted and can't be read here.
func (s *server) describe(v *engine.View, file schema.File) (described schema.File, locked bool, err error) {
	if file.Type != schema.EncryptedType {
		return file, false, nil
	}
	described, content, err := s.openFile(v, file)
	switch code := node.CodeOf(err); {
	case err == nil:
		return described, false, content.Close()
	case errors.Is(err, engine.ErrLocked):
		return file, true, nil
	case code == node.NotFound || code == node.Damaged:
		return file, false, nil
	}
	return file, false, err
}

// sameOriginal reports whether two files are encrypted copies of one, which two marked machines have each made.
func sameOriginal(a, b schema.File) bool {
	return a.Type == schema.EncryptedType && b.Type == a.Type && a.Name == b.Name && a.Name != schema.EncryptedName
}
