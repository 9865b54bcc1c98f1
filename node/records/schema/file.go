package schema

import (
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt/wire"
)

// File describes an attachment of a record: its content's hash, its size, type and name. A field of type Files holds a
// list of the strings that [File.Item] returns.
type File struct {
	Hash [32]byte // SHA-256 of the content
	Size int64    // in bytes
	Type string   // media type, as the content was found to be
	Name string
}

// Item encodes the file as one line of text, the form in which a field of type Files holds it.
func (f File) Item() string {
	return strings.Join([]string{hex.EncodeToString(f.Hash[:]), strconv.FormatInt(f.Size, 10), f.Type, f.Name}, " ")
}

// ParseFile parses an attachment's description from the line of text that [File.Item] returns.
func ParseFile(item string) (f File, err error) {
	parts := strings.SplitN(item, " ", 4)
	if len(parts) != 4 || len(parts[0]) != 2*len(f.Hash) {
		return f, fmt.Errorf("a file of a record has %d parts", len(parts))
	}
	if _, err = hex.Decode(f.Hash[:], []byte(parts[0])); err != nil {
		return f, fmt.Errorf("a file of a record: %w", err)
	}
	f.Size, err = strconv.ParseInt(parts[1], 10, 64)
	f.Type, f.Name = parts[2], parts[3]
	return f, err
}

// pointed is a File as it is encoded in logs and records. Its first element is a node/storage/attach reference, which
// makes the content replicate with the record and be kept as long as it.
type pointed struct {
	_         struct{} `cbor:",toarray"`
	Reference []byte
	Size      int64
	Type      string
	Name      string
}

const referenceMark = "vxa1"

func encodeFile(item string) ([]byte, error) {
	f, err := ParseFile(item)
	if err != nil {
		return nil, err
	}
	return wire.Marshal(pointed{Reference: append([]byte(referenceMark), f.Hash[:]...), Size: f.Size, Type: f.Type, Name: f.Name})
}

func decodeFile(b []byte) (string, error) {
	var p pointed
	if err := wire.Unmarshal(b, len(b), &p); err != nil {
		return "", err
	}
	hash, ok := strings.CutPrefix(string(p.Reference), referenceMark)
	if !ok || len(hash) != len(File{}.Hash) {
		return "", fmt.Errorf("a file without a reference")
	}
	return File{Hash: [32]byte([]byte(hash)), Size: p.Size, Type: p.Type, Name: p.Name}.Item(), nil
}
