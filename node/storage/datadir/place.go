package datadir

import (
	"path/filepath"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// place fingerprints a store's location, by its marker file and the machine. A copy of the directory has another place
// and starts a new incarnation, so that no log has two writers. Each incarnation costs every peer a row for ever, so
// only stable properties are compared: not the disk's device number, which may change at each boot, nor the path. A
// property that can't be read, then or now, is empty and counts as unchanged.
type place struct {
	_        struct{} `cbor:",toarray"`
	File     string   // the marker's file number, where that is stable and reveals a copy
	Born     string   // the marker's creation time, which copying resets
	Hardware string   // the machine's serial number or UUID
}

// Elsewhere reports whether a store was copied or moved since the fingerprint kept was taken, and returns the
// fingerprint to store for next time.
func Elsewhere(dir string, kept []byte) (now []byte, moved bool, err error) {
	return placeOf(filepath.Join(dir, fileMade)).since(kept)
}

func (is place) since(kept []byte) (now []byte, moved bool, err error) {
	var was place
	if kept != nil {
		if err := wire.Unmarshal(kept, maxPlace, &was); err != nil {
			return nil, false, node.Errorf(node.Damaged, "Ghi chú về nơi đặt kho dữ liệu bị hỏng: %w", "the note of where the store lies is damaged: %w", err)
		}
	}
	for _, part := range [][2]*string{{&was.File, &is.File}, {&was.Born, &is.Born}, {&was.Hardware, &is.Hardware}} {
		before, after := part[0], part[1]
		moved = moved || *before != "" && *after != "" && *before != *after
		if *after == "" {
			*after = *before
		}
	}
	now, err = wire.Marshal(is)
	return now, moved, err
}

const maxPlace = 1 << 10
