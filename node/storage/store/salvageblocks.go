package store

import (
	"bytes"
	"crypto/aes"
	"crypto/subtle"
	"io"
	"os"
)

// This file keeps one bad sector from costing a repair more than the blocks in it.

// readAround reads a file, with zeros in place of the pages that the disk can't read.
func readAround(name string) (b []byte, unread int, err error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, 0, err
	}
	defer f.Close() // Nothing was written.
	info, err := f.Stat()
	if err != nil {
		return nil, 0, err
	}
	b = make([]byte, info.Size())
	return b, readPages(f, b), nil
}

// readPages fills b from r, and returns how many pages it couldn't read.
func readPages(r io.ReaderAt, b []byte) (unread int) {
	const page = 4096
	if _, err := r.ReadAt(b, 0); err == nil {
		return 0
	}
	for at := 0; at < len(b); at += page {
		if _, err := r.ReadAt(b[at:min(at+page, len(b))], int64(at)); err != nil {
			unread++
		}
	}
	return unread
}

// firstBlockEnd returns the length of the intact block with which b begins, or 0, for a table whose index is damaged.
// A block ends with its IV, so this tries every place for one.
func (r fileReader) firstBlockEnd(b []byte) int {
	if r.key == nil {
		return 0
	}
	cipher, err := aes.NewCipher(r.key.Data)
	if err != nil {
		return 0
	}
	head := make([]byte, aes.BlockSize)
	for end := 2 * aes.BlockSize; end <= len(b); end++ {
		cipher.Encrypt(head, b[end-aes.BlockSize:end])
		subtle.XORBytes(head, head, b)
		// The first entry begins with two zeros, which compression moves by a few bytes.
		if !bytes.Contains(head[:10], []byte{0, 0}) {
			continue
		}
		if body, sum, ok := r.unpack(b[:end]); ok && whole(body, sum) {
			return end
		}
	}
	return 0
}
