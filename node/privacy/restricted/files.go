package restricted

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"

	"filippo.io/age"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

const (
	fileMark    = "vxf1"
	fileLabel   = "file"
	filePurpose = "restricted attachment 1"
	// fileOverhead is more than encryption adds to the largest attachment.
	fileOverhead = 16 << 10
)

// fileHead is what an encrypted attachment says of itself, encrypted like a value.
type fileHead struct {
	_    struct{} `cbor:",toarray"`
	Key  [32]byte
	Type string
	Name string
}

type countingReader struct {
	io.Reader
	count int64
}

func (r *countingReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	r.count += int64(n)
	return n, err
}

// PutFile stores a file encrypted, and returns what a record keeps of it. That gives away neither its name nor its
// type. If the office has marked no machine, it reads nothing and returns false.
func (v *Vault) PutFile(ctx context.Context, file schema.File, content io.Reader) (schema.File, bool, error) {
	if err := v.Prepare(ctx); err != nil || !v.Active() {
		return file, false, err
	}
	head := fileHead{Type: file.Type, Name: file.Name}
	if _, err := io.ReadFull(v.cfg.Rand, head.Key[:]); err != nil {
		return file, false, err
	}
	encoded, err := wire.Marshal(head)
	if err == nil {
		encoded, err = v.Encrypt(fileLabel, encoded)
	}
	if err != nil {
		return file, false, err
	}
	counted := &countingReader{Reader: content}
	body, err := age.EncryptReader(counted, sealed.Own(keyring.Keys{Data: head.Key}, filePurpose))
	if err != nil {
		return file, false, err
	}
	start := append(binary.BigEndian.AppendUint16([]byte(fileMark), uint16(len(encoded))), encoded...)
	hash, _, err := v.cfg.Attachments.Put(ctx, io.MultiReader(bytes.NewReader(start), body))
	file = schema.File{Hash: hash, Size: counted.count, Type: schema.EncryptedType, Name: schema.EncryptedName}
	return file, true, err
}

// OpenFile returns an encrypted attachment's own name and type, and its content. The error is [engine.ErrLocked] if
// this machine can't read it.
func (v *Vault) OpenFile(file schema.File) (schema.File, io.ReadCloser, error) {
	stored, err := v.cfg.Attachments.Open(file.Hash)
	if err != nil {
		return file, nil, err
	}
	head, err := v.readHead(stored)
	var content io.Reader
	if err == nil {
		content, err = sealed.NewReader(stored, keyring.Keys{Data: head.Key}, filePurpose)
	}
	if err != nil {
		_ = stored.Close() // It was only read.
		return file, nil, err
	}
	file.Type, file.Name = head.Type, head.Name
	return file, struct {
		io.Reader
		io.Closer
	}{content, stored}, nil
}

func (v *Vault) readHead(stored io.Reader) (head fileHead, err error) {
	start := make([]byte, len(fileMark)+2)
	if _, err := io.ReadFull(stored, start); err != nil || string(start[:len(fileMark)]) != fileMark {
		return head, engine.ErrLocked
	}
	encrypted := make([]byte, binary.BigEndian.Uint16(start[len(fileMark):]))
	if _, err := io.ReadFull(stored, encrypted); err != nil {
		return head, engine.ErrLocked
	}
	plain, ok := v.Decrypt(fileLabel, encrypted)
	if !ok || wire.Unmarshal(plain, len(plain), &head) != nil {
		return head, engine.ErrLocked
	}
	return head, nil
}

// copyFiles stores encrypted copies of the readable ones among a record's attachments, and returns their items by
// those of the originals. It leaves out what hasn't arrived yet, and what would be too large once it is encrypted.
// The copies are sound even if it reports that another one has failed.
func (v *Vault) copyFiles(ctx context.Context, items []string) (copies map[string]string, failed error) {
	copies = map[string]string{}
	for _, item := range items {
		file, err := schema.ParseFile(item)
		if err != nil || file.Type == schema.EncryptedType || file.Size > attach.MaxBytes-fileOverhead {
			continue
		}
		encrypted, err := v.copyFile(ctx, file)
		switch code := node.CodeOf(err); {
		case err == nil:
			encrypted.Name = schema.CopyName(item)
			copies[item] = encrypted.Item()
		case code != node.NotFound && code != node.Damaged && code != node.TooLarge:
			failed = errors.Join(failed, err)
		}
	}
	return copies, failed
}

func (v *Vault) copyFile(ctx context.Context, file schema.File) (schema.File, error) {
	content, err := v.cfg.Attachments.Open(file.Hash)
	if err != nil {
		return file, err
	}
	encrypted, _, err := v.PutFile(ctx, file, content)
	return encrypted, errors.Join(err, content.Close())
}
