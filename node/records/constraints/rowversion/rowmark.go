// Package rowversion keeps an old export from undoing newer work.
//
// Each row of an exported workbook has a mark in a hidden column: the id of its record, and a digest of what each
// exported cell held. When the row comes back, the mark tells which cells were changed in the spreadsheet, and
// whether the record has changed in the same fields since. For rows without a mark, [Losses] finds the changes that
// an old file typically makes.
//
// A digest of a telephone number could be reversed by trying all numbers, and people delete such columns before they
// pass a file on. So the digests are encrypted. The key is derived from the name of the log in which the record was
// created: it has random parts, stands in no export, and is known to every machine that holds the record.
//
// A mark is "vx1.", the record's id in hexadecimal, a dot, and in base64 a nonce and the AES-GCM ciphertext of
//
//	the digest of the whole record (4 bytes)
//	for each cell: uvarint(field id * 4 + n), then n digests (0: empty, 1: the value, 2: the value and its label)
package rowversion

import (
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	// Heading is the heading of the hidden column.
	Heading = "Dấu của lần xuất (đừng sửa)"
	// MaxLength bounds a mark in bytes; a spreadsheet's cell holds no more.
	MaxLength = 32767

	prefix = "vx1."
)

type digest [4]byte

// Mark is what one exported row held.
type Mark struct {
	record digest // of all fields, exported or not
	cells  []cell // in the order of their fields' ids
}

type cell struct {
	field   uint32
	digests []digest
}

func (m *Mark) find(field uint32) (at int, found bool) {
	return slices.BinarySearchFunc(m.cells, field, func(c cell, field uint32) int { return cmp.Compare(c.field, field) })
}

// cellOf returns what a field's cell held, and reports whether it was exported.
func (m *Mark) cellOf(f *schema.Field) ([]digest, bool) {
	if at, found := m.find(f.ID); found {
		return m.cells[at].digests, true
	}
	return nil, false
}

func (m *Mark) set(field uint32, digests []digest) {
	if at, found := m.find(field); found {
		m.cells[at].digests = digests
	} else {
		m.cells = slices.Insert(m.cells, at, cell{field, digests})
	}
}

// New begins the mark of a record.
func New(c *schema.Collection, values map[string]any) *Mark {
	return &Mark{record: recordDigest(c, values), cells: make([]cell, 0, len(c.Fields))}
}

// Add notes an exported cell. A code's label is noted too, since it may have been renamed before the file returns.
func (m *Mark) Add(f *schema.Field, value any, label string) {
	var digests []digest
	if value != nil {
		digests = append(digests, digestOf(canonical(f, value)))
	}
	if value != nil && f.List != "" && label != value {
		digests = append(digests, digestOf(canonical(f, label)))
	}
	m.set(f.ID, digests)
}

// Seal returns the text of the mark's cell. It differs for each version of a record.
func (m *Mark) Seal(id crdt.RecordID, origin crdt.LogID, version string) (string, error) {
	plain := append(make([]byte, 0, 4*(1+len(m.cells))), m.record[:]...) // Most cells are empty.
	for _, c := range m.cells {
		plain = binary.AppendUvarint(plain, uint64(c.field)*4+uint64(len(c.digests)))
		for _, d := range c.digests {
			plain = append(plain, d[:]...)
		}
	}
	key := keyOf(id, origin)
	aead, err := newAEAD(key)
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256(slices.Concat(key[:], []byte(version), plain)) // one nonce never serves two plaintexts
	nonce := sum[:aead.NonceSize()]
	sealed := aead.Seal(slices.Clone(nonce), nonce, plain, nil)
	return prefix + id.String() + "." + base64.RawStdEncoding.EncodeToString(sealed), nil
}

// Looks reports whether a text begins like a mark.
func Looks(text string) bool { return strings.HasPrefix(text, prefix) }

// RecordOf returns the id of the record that a mark was made of.
func RecordOf(text string) (id crdt.RecordID, ok bool) {
	hex, _, _ := strings.Cut(strings.TrimPrefix(text, prefix), ".")
	id, err := crdt.ParseRecordID(hex)
	return id, err == nil && Looks(text)
}

// Open reads a mark, given the logs that have written in its record. It returns nil if the mark is damaged.
func Open(text string, logs []crdt.LogID) *Mark {
	id, ok := RecordOf(text)
	sealed, err := base64.RawStdEncoding.DecodeString(text[strings.LastIndexByte(text, '.')+1:])
	if !ok || err != nil {
		return nil
	}
	for _, log := range logs {
		aead, err := newAEAD(keyOf(id, log))
		if err != nil || len(sealed) < aead.NonceSize() {
			return nil
		}
		if plain, err := aead.Open(nil, sealed[:aead.NonceSize()], sealed[aead.NonceSize():], nil); err == nil {
			return decode(plain)
		}
	}
	return nil
}

func decode(plain []byte) *Mark {
	const size = len(digest{})
	if len(plain) < size {
		return nil
	}
	m := &Mark{record: digest(plain)}
	for plain = plain[size:]; len(plain) > 0; {
		head, n := binary.Uvarint(plain)
		end := n + int(head%4)*size
		if n <= 0 || end > len(plain) {
			return nil
		}
		var digests []digest
		for d := range slices.Chunk(plain[n:end], size) {
			digests = append(digests, digest(d))
		}
		m.set(uint32(head/4), digests)
		plain = plain[end:]
	}
	return m
}

func keyOf(id crdt.RecordID, origin crdt.LogID) [32]byte {
	return sha256.Sum256(slices.Concat([]byte("vungxa row mark 1"), origin.Device[:], origin.Incarnation[:], id[:]))
}

func newAEAD(key [32]byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

// Key is the key of a row that has nothing but its mark to name its record.
func Key(text string) string {
	id, _ := RecordOf(text)
	return "export/" + id.String()
}

func digestOf(text string) digest {
	sum := sha256.Sum256([]byte(text))
	return digest(sum[:])
}

func recordDigest(c *schema.Collection, values map[string]any) digest {
	var all []byte
	for _, f := range c.Fields {
		if value := values[f.Name]; value != nil && f.KeptBy == "" {
			all = append(append(append(all, f.Name...), canonical(f, value)...), 0)
		}
	}
	return digestOf(string(all))
}
