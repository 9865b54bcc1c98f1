package backup

import (
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"lukechampine.com/blake3"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/sealed"
)

// maxManifest bounds a manifest, in bytes: 24 million parts, some 3 TB.
const maxManifest = 1 << 30

// magic begins every manifest's file.
const magic = "vungxa backup 1\n"

// About is a backup's metadata: when it was made, and of which device and store.
type About struct {
	MadeMS      int64  // by the device's clock
	Program     string // version of the program
	Device      crdt.Device
	StoreID     [16]byte // of the store
	StoreFormat uint32   // of its keys and values
	// Certificate is the device's certificate, and Sign signs with its key. Both are optional.
	Certificate []byte
	Sign        func(message []byte) []byte
}

// Manifest describes one backup: its metadata and the parts that it consists of.
type Manifest struct {
	About
	Number   uint64 // of the backup within its set
	Previous Digest // of the manifest's file before it; zero in the first
	Items    uint64 // how many it has
	Bytes    uint64 // of all items, before they are packed
	Parts    int
	table    []byte // the encoded list of parts

	signature, signed []byte
}

type storedManifest struct {
	_           struct{} `cbor:",toarray"`
	Format      uint64
	Set         [16]byte
	Number      uint64
	Previous    Digest
	MadeMS      int64
	Program     string
	Device      crdt.Device
	StoreID     [16]byte
	StoreFormat uint32
	Certificate []byte
	Items       uint64
	Bytes       uint64
	Table       []byte
	Signature   []byte // over all of the above; empty where nobody signed
}

// message returns the bytes that a device signs to vouch for a manifest.
func (m storedManifest) message() ([]byte, error) {
	m.Signature = nil
	b, err := wire.Marshal(m)
	digest := blake3.Sum256(b)
	return append([]byte("vungxa backup manifest 1\x00"), digest[:]...), err
}

// SignedBy reports whether the backup was signed with a device's seal key. Only the signature shows who made a backup:
// anyone who knows the public recovery key can make one that the recovery key opens.
func (m *Manifest) SignedBy(key ed25519.PublicKey) bool {
	return ed25519.Verify(key, m.signed, m.signature)
}

func (m *Manifest) rows() iter.Seq[part] {
	return func(yield func(part) bool) {
		for i := 0; i+partRow <= len(m.table) && yield(readPart(m.table[i:])); i += partRow {
		}
	}
}

func (m *Manifest) row(i int) part { return readPart(m.table[i*partRow:]) }

func (s *Set) manifestFile(number uint64) string {
	return filepath.Join(s.dir, fmt.Sprintf("%06d%s", number, endManifest))
}

func manifestPurpose(number uint64) string { return fmt.Sprintf("backup 1 manifest %d", number) }

// numbers returns the numbers of the backups whose manifests are in the directory, ascending.
func (s *Set) numbers() ([]uint64, error) {
	entries, err := s.place().ReadDir(s.dir)
	if err != nil {
		return nil, fmt.Errorf("read the backup directory: %w", err)
	}
	var numbers []uint64
	for _, e := range entries {
		text, ok := strings.CutSuffix(e.Name(), endManifest)
		if n, err := strconv.ParseUint(text, 10, 64); ok && err == nil && n > 0 {
			numbers = append(numbers, n)
		}
	}
	slices.Sort(numbers)
	return numbers, nil
}

// newest is the newest backup; nil where there is none.
func (s *Set) newest() (*Manifest, error) {
	numbers, err := s.numbers()
	if err != nil || len(numbers) == 0 {
		return nil, err
	}
	return s.Manifest(numbers[len(numbers)-1])
}

// Manifests returns the numbers of the set's backups in ascending order. It fails if there are none.
func (s *Set) Manifests() ([]uint64, error) {
	numbers, err := s.numbers()
	if err == nil && len(numbers) == 0 {
		err = node.Errorf(node.NotFound, "Thư mục %s chưa có bản sao lưu nào hoàn thành. Hãy chạy lại lệnh sao lưu.",
			"there is no finished backup in %s; run the backup again", s.dir)
	}
	return numbers, err
}

// Manifest reads the manifest of the backup with a number, or of the newest if number is 0.
func (s *Set) Manifest(number uint64) (*Manifest, error) {
	if number == 0 {
		numbers, err := s.Manifests()
		if err != nil {
			return nil, err
		}
		number = numbers[len(numbers)-1]
	}
	b, err := s.place().ReadFile(s.manifestFile(number))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, node.Errorf(node.NotFound, "Không có bản sao lưu số %d trong %s.", "there is no backup %d in %s", number, s.dir)
	}
	if err != nil {
		return nil, fmt.Errorf("read backup %d: %w", number, err)
	}
	m, err := s.openManifest(number, b)
	if err != nil {
		return nil, node.Errorf(node.Damaged, "Bản sao lưu số %d bị hỏng: %w. Hãy dùng một bản khác (`vungxa restore --number`), hoặc một bản chép khác của thư mục này.",
			"backup %d is damaged: %w; use another one (`vungxa restore --number`), or another copy of this directory", number, err)
	}
	return m, nil
}

func (s *Set) openManifest(number uint64, b []byte) (*Manifest, error) {
	_, body, err := splitManifest(b)
	if err != nil {
		return nil, err
	}
	packed, err := sealed.Open(s.keys, manifestPurpose(number), body)
	if err != nil {
		return nil, err
	}
	plain, err := s.pack.dec.DecodeAll(packed, nil)
	if err != nil {
		return nil, fmt.Errorf("unpack: %w", err)
	}
	var m storedManifest
	if err := wire.Unmarshal(plain, maxManifest, &m); err != nil {
		return nil, err
	}
	if m.Format != Format || m.Number != number || m.Set != s.keys.StoreID || len(m.Table)%partRow != 0 {
		return nil, node.Errorf(node.Damaged, "đây là bản số %d của bộ khác, hoặc có định dạng %d", "it is number %d of another set, or of format %d", m.Number, m.Format)
	}
	message, err := m.message()
	if err != nil {
		return nil, err
	}
	return &Manifest{
		signature: m.Signature, signed: message,
		About: About{MadeMS: m.MadeMS, Program: m.Program, Device: m.Device, StoreID: m.StoreID,
			StoreFormat: m.StoreFormat, Certificate: m.Certificate},
		Number: m.Number, Previous: m.Previous, Items: m.Items, Bytes: m.Bytes,
		Parts: len(m.Table) / partRow, table: m.Table,
	}, nil
}

// splitManifest splits a manifest file into its copy of set.key and its encrypted body.
func splitManifest(b []byte) (key, body []byte, err error) {
	rest, ok := strings.CutPrefix(string(b), magic)
	if !ok || len(rest) < 4 {
		return nil, nil, node.Errorf(node.Damaged, "phần đầu không phải của một bản sao lưu", "it does not start like a backup")
	}
	n := binary.BigEndian.Uint32([]byte(rest))
	if n > maxKeyFile || int(n) > len(rest)-4 {
		return nil, nil, node.Errorf(node.Damaged, "tệp bị cắt cụt", "it is cut short")
	}
	return []byte(rest[4 : 4+n]), []byte(rest[4+n:]), nil
}

func (s *Set) keyCopy(number uint64) ([]byte, error) {
	b, err := s.place().ReadFile(s.manifestFile(number))
	if err != nil {
		return nil, err
	}
	key, _, err := splitManifest(b)
	return key, err
}

// writeManifest completes a backup by writing the manifest that lists its parts.
func (s *Set) writeManifest(about About, w *writer, latest *Manifest) error {
	m := storedManifest{
		Format: Format, Set: s.keys.StoreID, Number: 1, MadeMS: about.MadeMS, Program: about.Program, Device: about.Device,
		StoreID: about.StoreID, StoreFormat: about.StoreFormat,
		Certificate: about.Certificate, Items: w.report.Items, Bytes: w.report.Bytes, Table: w.table,
	}
	if latest != nil {
		b, err := s.place().ReadFile(s.manifestFile(latest.Number))
		if err != nil {
			return err
		}
		m.Number, m.Previous = latest.Number+1, blake3.Sum256(b)
	}
	if about.Sign != nil {
		message, err := m.message()
		if err != nil {
			return err
		}
		m.Signature = about.Sign(message)
	}
	plain, err := wire.Marshal(m)
	if err != nil {
		return err
	}
	body, err := sealed.Seal(s.keys, manifestPurpose(m.Number), s.pack.enc.EncodeAll(plain, nil))
	if err != nil {
		return err
	}
	b := binary.BigEndian.AppendUint32([]byte(magic), uint32(len(s.keyFile)))
	b = append(append(b, s.keyFile...), body...)
	w.report.Number, w.report.MadeMS = m.Number, m.MadeMS
	return s.place().WriteFile(s.manifestFile(m.Number), b)
}
