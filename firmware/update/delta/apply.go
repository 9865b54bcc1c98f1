package delta

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"
)

// ErrMalformed is wrapped where a delta can't be read, or doesn't fit the older file.
var ErrMalformed = errors.New("the delta is malformed, or is for another file")

// Apply writes the new file of size bytes from an older file and a delta, without holding either in memory. The caller
// must check the result's hash.
func Apply(to io.Writer, size int64, from, delta io.ReaderAt) error {
	head := make([]byte, 4)
	if _, err := delta.ReadAt(head, 0); err != nil || string(head) != magic {
		return ErrMalformed
	}
	a, at := applier{from: from}, int64(len(magic))
	for i := range a.in {
		if _, err := delta.ReadAt(head, at); err != nil {
			return ErrMalformed
		}
		n := int64(binary.BigEndian.Uint32(head))
		z, err := zstd.NewReader(io.NewSectionReader(delta, at+4, n), zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(window))
		if err != nil {
			return err
		}
		defer z.Close()
		a.in[i], at = bufio.NewReader(z), at+4+n
	}
	return a.write(to, uint64(size))
}

type applier struct {
	from  io.ReaderAt
	in    [streams]*bufio.Reader
	at    int64  // in from
	right uint64 // bytes to copy before the next change
	err   error  // the first of reading
}

func (a *applier) note(err error) {
	if a.err == nil && err != nil {
		a.err = fmt.Errorf("%w: %w", ErrMalformed, err)
	}
}

func (a *applier) number(stream int) uint64 {
	n, err := binary.ReadUvarint(a.in[stream])
	a.note(err)
	return n
}

func (a *applier) write(to io.Writer, left uint64) error {
	buffer := make([]byte, 32<<10)
	for a.right = a.number(gaps); left > 0 && a.err == nil; {
		seek, err := binary.ReadVarint(a.in[steps])
		a.note(err)
		copied, fresh := a.number(steps), a.number(steps)
		if copied > left || fresh > left-copied {
			return ErrMalformed
		}
		for a.at, left = a.at+seek, left-copied-fresh; copied+fresh > 0 && a.err == nil; {
			var b []byte
			if copied > 0 {
				b = buffer[:min(copied, uint64(len(buffer)))]
				copied -= uint64(len(b))
				a.copy(b)
			} else {
				b = buffer[:min(fresh, uint64(len(buffer)))]
				fresh -= uint64(len(b))
				_, err := io.ReadFull(a.in[literals], b)
				a.note(err)
			}
			if _, err := to.Write(b); err != nil {
				return err
			}
		}
	}
	return a.err
}

// copy fills b with the next bytes of the older file, and applies the delta's byte changes to them.
func (a *applier) copy(b []byte) {
	if n, err := a.from.ReadAt(b, a.at); n < len(b) {
		a.note(err)
	}
	a.at += int64(len(b))
	for a.right < uint64(len(b)) && a.err == nil {
		change, err := a.in[changes].ReadByte()
		a.note(err)
		b[a.right] += change
		b, a.right = b[a.right+1:], a.number(gaps)
	}
	a.right -= uint64(len(b))
}
