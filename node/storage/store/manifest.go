package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/pb"
	"google.golang.org/protobuf/proto"
)

// Badger's MANIFEST names the tables that count. Tables that it doesn't name are
// deleted when Badger opens, and a MANIFEST that breaks off is read up to there,
// so one that lost its end loses tables without a word.
//
//	"Bdgr", external magic (2), version 8 (2)
//	length (4), CRC-32C (4), ManifestChangeSet (protobuf), and so on

// manifestHeader is the length in bytes of the header of Badger's MANIFEST file.
const manifestHeader = 8

// manifest is the parsed content of Badger's MANIFEST file, which lists the live tables.
type manifest struct {
	live map[uint64]manifestTable
	// deleted are the tables that it removes. It matters only where the beginning was left out.
	deleted []uint64
	whole   int64 // bytes up to the last whole change
	// flushed counts the tables that were made of write-ahead logs past the length
	// that was asked about.
	flushed int
	// rewritten says that it begins with a list of what lives, as Badger writes
	// when it has grown long.
	rewritten bool
	emptied   bool // see Store.Emptied
}

type manifestTable struct {
	level       uint32
	key         uint64
	compression uint32
}

func manifestName(dir string) string { return filepath.Join(dir, badger.ManifestFilename) }

var errManifest = errors.New("the MANIFEST has changed since it was written")

// parseManifest parses Badger's MANIFEST file b, and counts the memory table flushes recorded from offset past on.
func parseManifest(b []byte, past int64) (manifest, error) {
	m := manifest{live: map[uint64]manifestTable{}}
	if len(b) < manifestHeader || string(b[:4]) != "Bdgr" {
		return m, errManifest
	}
	m.whole = manifestHeader
	err := m.readChanges(b[manifestHeader:], past)
	return m, err
}

// readChanges applies to m the changes in head, the MANIFEST's bytes after m.whole; see parseManifest for past.
func (m *manifest) readChanges(head []byte, past int64) error {
	for len(head) >= 8 {
		n := int(binary.BigEndian.Uint32(head))
		if n > len(head)-8 {
			break // it ends within a change
		}
		var set pb.ManifestChangeSet
		body := head[8 : 8+n]
		if crc32.Checksum(body, castagnoli) != binary.BigEndian.Uint32(head[4:]) {
			return errManifest
		}
		if err := proto.Unmarshal(body, &set); err != nil {
			return fmt.Errorf("%w: %w", errManifest, err)
		}
		m.rewritten = m.rewritten || m.whole == manifestHeader && len(set.Changes) > 0
		m.emptied = m.emptied || m.empties(set.Changes)
		for _, c := range set.Changes {
			m.apply(c)
		}
		if m.whole >= past && flush(set.Changes) {
			m.flushed++
		}
		m.whole, head = m.whole+int64(8+n), head[8+n:]
	}
	return nil
}

// flush reports whether a MANIFEST change records the flush of a memory table. A compaction within level 0 also creates
// tables there, but deletes some too.
func flush(changes []*pb.ManifestChange) bool {
	return len(changes) == 1 && changes[0].Op == pb.ManifestChange_CREATE && changes[0].Level == 0
}

func (m *manifest) apply(c *pb.ManifestChange) {
	if c.Op == pb.ManifestChange_DELETE {
		delete(m.live, c.Id)
		m.deleted = append(m.deleted, c.Id)
		return
	}
	m.live[c.Id] = manifestTable{c.Level, c.KeyId, c.Compression}
}

// encodeManifest writes a MANIFEST that names tables.
func encodeManifest(tables []tableMark) ([]byte, error) {
	set := &pb.ManifestChangeSet{}
	for _, t := range tables {
		set.Changes = append(set.Changes, &pb.ManifestChange{
			Id: t.ID, Op: pb.ManifestChange_CREATE, Level: t.Level, KeyId: t.Key, Compression: t.Compression,
			EncryptionAlgo: pb.EncryptionAlgo_aes,
		})
	}
	body, err := proto.Marshal(set)
	if err != nil {
		return nil, err
	}
	b := binary.BigEndian.AppendUint16([]byte("Bdgr\x00\x00"), 8)
	b = binary.BigEndian.AppendUint32(b, uint32(len(body)))
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(body, castagnoli))
	return append(b, body...), nil
}

// readManifestEnd reads what was added to a MANIFEST since it was followed, and returns those bytes too. The error is
// errReplaced if it is another file by now.
func readManifestEnd(dir string, since followed) (m manifest, added []byte, err error) {
	f, err := openShared(manifestName(dir))
	if err != nil {
		return m, nil, err
	}
	defer f.Close() // nothing was written
	info, err := f.Stat()
	if err != nil {
		return m, nil, err
	}
	if !os.SameFile(info, since.info) || info.Size() < since.len {
		return m, nil, errReplaced
	}
	if added, err = io.ReadAll(io.NewSectionReader(f, since.len, info.Size()-since.len)); err != nil {
		return m, nil, err
	}
	m = manifest{live: map[uint64]manifestTable{}, whole: since.len}
	err = m.readChanges(added, since.len)
	return m, added, err
}

var errReplaced = errors.New("the MANIFEST was replaced")

func readManifest(dir string, past int64) (manifest, []byte, error) {
	f, err := openShared(manifestName(dir))
	if err != nil {
		return manifest{}, nil, err
	}
	defer f.Close() // nothing was written
	b, err := io.ReadAll(f)
	if err != nil {
		return manifest{}, nil, err
	}
	m, err := parseManifest(b, past)
	return m, b, err
}
