package crdt

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// packed is an immutable list of numbers that takes few bits for each if neighbours are close to each other.
//
// It consists of blocks of blockLen numbers. A block has each number's distance from the smallest in a fixed number of
// bits, then the smallest in 8 bytes, and then that number of bits in one byte. All are little-endian.
type packed struct {
	Len  int
	Full []byte   // the full blocks
	Ends []uint32 // where each of them ends
	Rest []byte   // the block that isn't full yet
}

const (
	blockLen     = 128
	blockTrailer = 9
)

func (p *packed) block(b int) []byte {
	switch b {
	case len(p.Ends):
		return p.Rest
	case 0:
		return p.Full[:p.Ends[0]]
	}
	return p.Full[p.Ends[b-1]:p.Ends[b]]
}

func (p *packed) at(i int) uint64 { return unpack(p.block(i/blockLen), i%blockLen) }

// with returns the list with one more number.
func (p packed) with(number uint64) packed {
	p.Rest = extend(p.Rest, p.Len%blockLen, number)
	if p.Len++; p.Len%blockLen == 0 {
		p.Full, p.Rest = slices.Concat(p.Full, p.Rest), nil
		p.Ends = slices.Concat(p.Ends, []uint32{uint32(len(p.Full))})
	}
	return p
}

// prefix returns the first n numbers.
func (p packed) prefix(n int) (first packed) {
	if full := n / blockLen; full > 0 {
		first = packed{Len: full * blockLen, Full: p.Full[:p.Ends[full-1]], Ends: p.Ends[:full]}
	}
	for first.Len < n {
		first = first.with(p.at(first.Len))
	}
	return first
}

func trailer(block []byte) (smallest uint64, width int) {
	return binary.LittleEndian.Uint64(block[len(block)-blockTrailer:]), int(block[len(block)-1])
}

func unpack(block []byte, i int) uint64 {
	smallest, width := trailer(block)
	bit := uint(i * width)
	return smallest + binary.LittleEndian.Uint64(block[bit/8:])>>(bit%8)&(1<<width-1)
}

// pack puts a number into a place of a block that is still zero.
func pack(block []byte, i int, number uint64) {
	smallest, width := trailer(block)
	bit := i * width
	word := block[bit/8:]
	binary.LittleEndian.PutUint64(word, binary.LittleEndian.Uint64(word)|(number-smallest)<<(bit%8))
}

func newBlock(n int, smallest uint64, width int) []byte {
	if width > 56 {
		width = 64 // Otherwise a number could span nine bytes.
	}
	size := (n*width + 7) / 8
	return append(binary.LittleEndian.AppendUint64(make([]byte, size, size+blockTrailer), smallest), byte(width))
}

// extend returns a copy of a block of n numbers, with one more.
func extend(old []byte, n int, number uint64) (block []byte) {
	if n == 0 {
		return newBlock(1, number, 0)
	}
	if smallest, width := trailer(old); number >= smallest && bits.Len64(number-smallest) <= width {
		block = newBlock(n+1, smallest, width)
		copy(block, old[:len(old)-blockTrailer])
	} else {
		smallest, largest := min(smallest, number), number
		for i := range n {
			largest = max(largest, unpack(old, i))
		}
		block = newBlock(n+1, smallest, bits.Len64(largest-smallest))
		for i := range n {
			pack(block, i, unpack(old, i))
		}
	}
	pack(block, n, number)
	return block
}
