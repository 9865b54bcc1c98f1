package join

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/flynn/noise"

	"github.com/vungxa/vungxa/crdt/wire"
)

// MaxItem is the largest size of an encoded message, in bytes.
const MaxItem = 1 << 20

// Patience is the default timeout for sending or receiving one message.
const Patience = 30 * time.Second

// Conn is an encrypted pairing connection. One goroutine may send while another receives.
type Conn struct {
	line          net.Conn
	id            [4]byte
	words         [4]string
	send, receive *noise.CipherState
	patience      time.Duration
	stop          func() bool // on the caller's side
}

// Words returns four words for people to compare. They match on both machines unless there is a man in the middle.
func (c *Conn) Words() [4]string { return c.words }

// ID returns the ID of the invitation code that was used.
func (c *Conn) ID() [4]byte { return c.id }

// Wait sets the timeout for later messages, for example while the other side asks a person.
func (c *Conn) Wait(most time.Duration) { c.patience = most }

// Close closes the connection.
func (c *Conn) Close() error {
	if c.stop != nil {
		c.stop()
	}
	if err := c.line.Close(); err != nil && !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Send sends one item, as canonical CBOR.
func (c *Conn) Send(v any) error {
	b, err := wire.Marshal(v)
	if err != nil {
		return err
	}
	if len(b) > MaxItem {
		return fmt.Errorf("an item of %d bytes; at most %d", len(b), MaxItem)
	}
	if err := c.line.SetWriteDeadline(time.Now().Add(c.patience)); err != nil {
		return err
	}
	if err := c.write(binary.BigEndian.AppendUint32(nil, uint32(len(b)))); err != nil {
		return err
	}
	for ; len(b) > 0; b = b[min(len(b), piece):] {
		if err := c.write(b[:min(len(b), piece)]); err != nil {
			return err
		}
	}
	return nil
}

// Receive waits for one item, and decodes it into v.
func (c *Conn) Receive(v any) error {
	if err := c.line.SetReadDeadline(time.Now().Add(c.patience)); err != nil {
		return err
	}
	head, err := c.read(4)
	if err != nil {
		return err
	}
	size := int(binary.BigEndian.Uint32(head))
	if size > MaxItem {
		return fmt.Errorf("an item of %d bytes comes; at most %d", size, MaxItem)
	}
	var b []byte
	for len(b) < size {
		next, err := c.read(min(size-len(b), piece))
		if err != nil {
			return err
		}
		b = append(b, next...)
	}
	return wire.Unmarshal(b, MaxItem, v)
}

// piece is how many bytes of an item are encrypted at a time.
const piece = 32 << 10

// write encrypts and sends one piece of a message, without a length prefix, because both sides already know its length.
func (c *Conn) write(b []byte) error {
	sealed, err := c.send.Encrypt(nil, nil, b)
	if err != nil {
		return err
	}
	_, err = c.line.Write(sealed)
	return err
}

func (c *Conn) read(size int) ([]byte, error) {
	sealed := make([]byte, size+tag)
	if _, err := io.ReadFull(c.line, sealed); err != nil {
		return nil, err
	}
	return c.receive.Decrypt(nil, nil, sealed)
}
