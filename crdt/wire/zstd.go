package wire

import (
	"fmt"

	"github.com/klauspost/compress/zstd"
)

var (
	zstdEncoder = must(zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithEncoderCRC(false),
		zstd.WithEncoderLevel(zstd.SpeedBetterCompression), zstd.WithWindowSize(256<<10)))
	zstdDecoder = must(zstd.NewReader(nil, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxWindow),
		zstd.WithDecodeAllCapLimit(true)))
)

// maxWindow is the window that RFC 8878, section 3.1.1.1.2, asks every decoder to support. It is never allocated: the
// output serves as the window.
const maxWindow = 8 << 20

// maxBlock is what one compressed block of zstd unpacks to at most.
const maxBlock = 128 << 10

// compressQuickly returns a zstd frame. A few saves are stored as they are, in one raw block (RFC 8878, section
// 3.1.1.2): they would hardly shrink, and the encoder's tables take longer to load than the bytes take to write.
func compressQuickly(b []byte) ([]byte, error) {
	const fewSaves, lastBlock = 4 << 10, 1
	if len(b) > fewSaves {
		return zstdEncoder.EncodeAll(b, nil), nil
	}
	header := zstd.Header{SingleSegment: true, HasFCS: true, FrameContentSize: uint64(len(b))}
	frame, err := header.AppendTo(nil)
	block := len(b)<<3 | lastBlock
	return append(append(frame, byte(block), byte(block>>8), byte(block>>16)), b...), err
}

// decompress unpacks one zstd frame to at most limit bytes.
func decompress(b []byte, limit int) ([]byte, error) {
	n, err := oneFrame(b)
	if err != nil {
		return nil, err
	}
	out, err := zstdDecoder.DecodeAll(b, make([]byte, 0, min(n, limit)))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrFormat, err)
	}
	return out, nil
}

// oneFrame checks that b is exactly one zstd frame (RFC 8878, section 3.1.1.2), and returns a bound on its output size.
func oneFrame(b []byte) (unpacked int, err error) {
	var h zstd.Header
	if err := h.Decode(b); err != nil {
		return 0, fmt.Errorf("%w: no zstd frame: %w", ErrFormat, err)
	}
	if h.Skippable {
		return 0, fmt.Errorf("%w: a zstd frame of nothing", ErrFormat)
	}
	rest := b[h.HeaderSize:]
	for last := false; !last; {
		if len(rest) < 3 {
			return 0, fmt.Errorf("%w: a zstd frame that ends early", ErrFormat)
		}
		block := uint32(rest[0]) | uint32(rest[1])<<8 | uint32(rest[2])<<16
		last = block&1 == 1
		size := int(block >> 3)
		switch block >> 1 & 3 {
		case 1: // a run of one byte
			unpacked, size = unpacked+size, 1
		case 2:
			unpacked += maxBlock
		default:
			unpacked += size
		}
		if rest = rest[3:]; size > len(rest) {
			return 0, fmt.Errorf("%w: a zstd frame that ends early", ErrFormat)
		}
		rest = rest[size:]
	}
	sum := 0
	if h.HasCheckSum {
		sum = 4
	}
	if len(rest) != sum {
		return 0, fmt.Errorf("%w: %d bytes after a zstd frame; want %d", ErrFormat, len(rest), sum)
	}
	return unpacked, nil
}
