// Package table stores a sparse map from integers to numbers of six bits in little space, and searches it in place.
//
// The keys are in Elias-Fano coding. The low bits of each key are stored as they are. The high bits choose a bucket,
// and the buckets are a string of bits with a one for each key and a zero after each bucket.
//
// A table begins with three numbers of four bytes: how many keys, how many buckets, and how many low bits. Then come
// the values, the index of the buckets, the low bits, the buckets, and eight bytes of padding. All is little-endian.
package table

import (
	"encoding/binary"
	"errors"
	"math/bits"
	"sort"
)

// MaxValue is the largest value that a table can hold.
const MaxValue = 1<<valueBits - 1

const (
	valueBits    = 6
	headerBytes  = 12
	paddingBytes = 8
	// The index gives the position of every indexStep-th bucket, in indexBytes bytes.
	indexStep  = 128
	indexBytes = 4
	// windowBits is how many bits one read gives from any position.
	windowBits = 56
)

// Table is an encoded map. The zero value is empty.
type Table struct {
	values, index, lows, buckets string
	bucketCount, lowBits         int
}

// Encode returns the table that gives each key its value. The keys are distinct, ascending, and not negative.
// No value is above MaxValue.
func Encode(keys []int, values []byte) string {
	bucketCount, lowBits := 0, 0
	if len(keys) > 0 {
		last := keys[len(keys)-1]
		lowBits = max(0, bits.Len(uint(last/len(keys)))-1)
		bucketCount = last>>lowBits + 1
	}
	var out []byte
	for _, number := range []int{len(keys), bucketCount, lowBits} {
		out = binary.LittleEndian.AppendUint32(out, uint32(number))
	}
	packed := make([]byte, bytesFor(len(keys)*valueBits))
	lows, buckets := make([]byte, bytesFor(len(keys)*lowBits)), make([]byte, bytesFor(len(keys)+bucketCount))
	for i, key := range keys {
		write(packed, i*valueBits, valueBits, int(values[i]))
		write(lows, i*lowBits, lowBits, key)
		write(buckets, key>>lowBits+i, 1, 1)
	}
	out = append(out, packed...)
	for bucket := 0; bucket < bucketCount; bucket += indexStep {
		out = binary.LittleEndian.AppendUint32(out, uint32(bucket+sort.SearchInts(keys, bucket<<lowBits)))
	}
	return string(out) + string(lows) + string(buckets) + string(make([]byte, paddingBytes))
}

// Open returns the table that Encode wrote, without copying it. It checks the length, but not the content.
func Open(encoded string) (Table, error) {
	if len(encoded) < headerBytes+paddingBytes {
		return Table{}, errors.New("the table has no header")
	}
	keyCount := read(encoded, 0, 32)
	t := Table{bucketCount: read(encoded, 32, 32), lowBits: read(encoded, 64, 32)}
	index := headerBytes + bytesFor(keyCount*valueBits)
	lows := index + (t.bucketCount+indexStep-1)/indexStep*indexBytes
	buckets := lows + bytesFor(keyCount*t.lowBits)
	if t.lowBits > windowBits || len(encoded) != buckets+bytesFor(keyCount+t.bucketCount)+paddingBytes {
		return Table{}, errors.New("the table's length differs from what its header says")
	}
	// Each string of bits runs on to the end, so that eight bytes can be read at any of its positions.
	t.values, t.index, t.lows, t.buckets = encoded[headerBytes:], encoded[index:], encoded[lows:], encoded[buckets:]
	return t, nil
}

// Find returns a key's rank, which is the number of smaller keys, and whether the table has the key.
// The rank means nothing if it hasn't.
func (t *Table) Find(key int) (rank int, found bool) {
	bucket, low := key>>t.lowBits, key&(1<<t.lowBits-1)
	if bucket >= t.bucketCount {
		return 0, false
	}
	start := t.skip(read(t.index, bucket/indexStep*indexBytes*8, indexBytes*8), bucket%indexStep)
	first, size := start-bucket, t.skip(start, 1)-1-start
	i, found := sort.Find(size, func(i int) int { return low - read(t.lows, (first+i)*t.lowBits, t.lowBits) })
	return first + i, found
}

// Value returns the value of the key with a rank.
func (t *Table) Value(rank int) byte { return byte(read(t.values, rank*valueBits, valueBits)) }

// skip returns the position of the bucket that comes count buckets after the one at a position.
func (t *Table) skip(position, count int) int {
	if count == 0 {
		return position
	}
	for ; ; position += windowBits {
		ends := uint64(read(t.buckets, position, windowBits)) ^ (1<<windowBits - 1)
		if here := bits.OnesCount64(ends); here < count {
			count -= here
			continue
		}
		for range count - 1 {
			ends &= ends - 1
		}
		return position + bits.TrailingZeros64(ends) + 1
	}
}

// read returns the number in width bits from a position, for a width of at most windowBits.
func read(s string, position, width int) int {
	return int(binary.LittleEndian.Uint64([]byte(s[position/8:position/8+8])) >> (position % 8) & (1<<width - 1))
}

// write puts the lowest width bits of a number at a position that holds zeros.
func write(b []byte, position, width, number int) {
	for bit := range width {
		b[(position+bit)/8] |= byte(number>>bit&1) << ((position + bit) % 8)
	}
}

func bytesFor(bitCount int) int { return (bitCount + 7) / 8 }
