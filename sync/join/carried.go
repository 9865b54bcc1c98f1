package join

import (
	"crypto/hmac"
	"crypto/sha256"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/passhash"
)

// Carried is the length of a code that authenticates files on a USB drive: 12 letters, or 55 bits. Whoever finds the
// drive can guess offline, so each guess costs 64 MiB and a tenth of a second.
const Carried = 12

// carried is the pairing file that Carry writes for a USB drive: an encoded item, authenticated by a code and a salt.
type carried struct {
	_      struct{} `cbor:",toarray"`
	Format uint64
	Salt   []byte
	Item   []byte
	MAC    []byte // of purpose and item, by the code
}

const saltBytes = 16

// Carry encodes v as a file for a USB drive, authenticated by a code that isn't in the file. purpose keeps one kind of
// file from being taken for another.
func Carry(rand io.Reader, code, purpose string, v any) ([]byte, error) {
	item, err := wire.Marshal(v)
	if err != nil {
		return nil, err
	}
	c := carried{Format: MachineFormat, Salt: make([]byte, saltBytes), Item: item}
	if _, err := io.ReadFull(rand, c.Salt); err != nil {
		return nil, fmt.Errorf("draw a salt: %w", err)
	}
	if c.MAC, err = c.mac(code, purpose); err != nil {
		return nil, err
	}
	return wire.Marshal(c)
}

// Read decodes a file made by Carry into v. It returns ErrWrong if the code is different or the file was changed.
func Read(b []byte, code, purpose string, v any) error {
	var c carried
	if err := wire.Unmarshal(b, MaxItem, &c); err != nil {
		return err
	}
	if c.Format != MachineFormat || len(c.Salt) != saltBytes {
		return ErrFormat
	}
	mac, err := c.mac(code, purpose)
	if err != nil {
		return err
	}
	if !hmac.Equal(mac, c.MAC) {
		return ErrWrong
	}
	return wire.Unmarshal(c.Item, MaxItem, v)
}

func (c *carried) mac(code, purpose string) ([]byte, error) {
	letters, err := plain(code, Carried)
	if err != nil {
		return nil, err
	}
	m := hmac.New(sha256.New, passhash.Key([]byte(letters), c.Salt, 3, 64<<10, 1, sha256.Size))
	m.Write([]byte(purpose))
	m.Write([]byte{0})
	m.Write(c.Item)
	return m.Sum(nil), nil
}
