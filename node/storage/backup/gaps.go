package backup

import (
	"errors"

	"github.com/vungxa/vungxa/internal/drivefs"
)

// This file decides which unreadable parts a restore can do without. A node's attachments come first in its backup, so
// a part held nothing else if the next readable one begins no later than the node's first own file.

const (
	// firstPiece follows a file's name in the key of its first piece.
	firstPiece = "\x00\x00\x00\x00\x00\x00\x00\x00\x00"
	// firstOwnItem is the first piece of the node's certificate, which sorts before its other own files.
	firstOwnItem = string(itemFile) + "certificate.cose" + firstPiece
)

// attachmentsEnd and separatorName sort, in this order, after every attachment and before the node's own files.
const (
	attachmentsEnd = "attachments/g"
	separatorName  = "attachments~end"
)

// Separator returns a file of zeros for a backup that has attachments. A part always ends after an item of its size, so
// no attachment shares a part with keys or records. A cut without it would do the same, but releases up to 1.2.0
// refuse to restore a backup that they would have cut otherwise.
func Separator() File { return Bytes(separatorName, make([]byte, meanPart)) }

// keyFrom returns the first key of the first readable part from the index i on. found is false if there is none.
func (s *Set) keyFrom(m *Manifest, i int) (key string, found bool, err error) {
	for ; i < m.Parts; i++ {
		if key, err := s.firstKey(m.row(i)); err != nil || key != "" {
			return key, err == nil, err
		}
	}
	return "", false, nil
}

// firstKey returns the first key of a part, or nothing if it can't be read. It remembers its answers, because a search
// for many files in many backups meets the same parts again and again.
func (s *Set) firstKey(p part) (string, error) {
	if key, known := s.firstKeys.Load(p.name); known {
		return key.(string), nil
	}
	var key []byte
	plain, err := s.readPart(p)
	if err == nil {
		key, _, _, err = nextItem(plain)
	}
	if errors.Is(err, drivefs.ErrStalled) {
		return "", explainStall(err)
	}
	s.firstKeys.Store(p.name, string(key))
	return string(key), nil
}

// passOver returns nil if the part with the index i, which has failed with cause, held nothing but attachments.
// Otherwise it returns the error that ends the reading.
func (s *Set) passOver(m *Manifest, i int, cause error) error {
	if !errors.Is(cause, drivefs.ErrStalled) {
		next, found, err := s.keyFrom(m, i+1)
		if err != nil || found && next <= firstOwnItem {
			return err
		}
	}
	return partError(i+1, m, cause)
}
