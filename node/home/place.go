package home

import (
	"path/filepath"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
)

// place is where a store lies: by the file that says that it was made, and by the machine.
// A copy of the directory has another place, and begins logs of its own before it writes,
// so that no log has two writers. Each new name costs every peer a row for ever, so only what
// lasts is compared: not the number of the disk's device, which may be another after each
// start, and not the path. What can't be read, then or now, is empty and counts as unchanged.
type place struct {
	_        struct{} `cbor:",toarray"`
	File     string   // which file of its disk the mark is, where that tells a copy and lasts
	Born     string   // when the mark was made; copying makes it anew
	Hardware string   // the machine's own number, as its maker gave it
}

// Elsewhere says whether a store lies in another place than it did,
// and what to keep for the next time.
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
