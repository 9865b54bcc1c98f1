package hub

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt/wire"
)

// MaxCommand is the largest size of a Raft command in bytes. It fits several segments, yet a member can keep
// commandsAhead commands in memory.
const MaxCommand = 1 << 20

// maxLongCommand is the largest size of a command that has only a long segment.
const maxLongCommand = commandOverhead + segmentOverhead + wire.MaxLongSegment

// Upper bounds on the encoding overhead of a command, and of each segment in it.
const (
	commandOverhead = 16
	segmentOverhead = 5
)

// Kinds of commands.
const (
	kindSegments = 1 // log segments
	kindItem     = 2 // a shared item (items.go)
)

type command struct {
	_        struct{} `cbor:",toarray"`
	Format   uint
	Kind     uint
	Segments [][]byte // as wire.DecodeSegment reads them
}

// encodeCommands packs segments, in order, into as few commands as hold them.
func encodeCommands(segments []*wire.Segment) ([][]byte, error) {
	var commands [][]byte
	var packed [][]byte
	size := commandOverhead
	flush := func() error {
		b, err := wire.Marshal(command{Format: wire.Format, Kind: kindSegments, Segments: packed})
		commands, packed, size = append(commands, b), nil, commandOverhead
		return err
	}
	for _, s := range segments {
		b, err := wire.EncodeSegmentQuickly(s)
		if err != nil {
			return nil, fmt.Errorf("segment of %s: %w", s.Log, err)
		}
		if size+segmentOverhead+len(b) > MaxCommand && len(packed) > 0 {
			if err := flush(); err != nil {
				return nil, err
			}
		}
		packed, size = append(packed, b), size+segmentOverhead+len(b)
	}
	if len(packed) == 0 {
		return commands, nil
	}
	return commands, flush()
}

// decodeCommand returns the log segments in a Raft command from encodeCommands. Its errors wrap ErrCommand.
func decodeCommand(b []byte) ([]*wire.Segment, error) {
	var c command
	if err := wire.Unmarshal(b, maxLongCommand, &c); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrCommand, err)
	}
	if c.Format != wire.Format || c.Kind != kindSegments || len(c.Segments) == 0 {
		return nil, fmt.Errorf("%w: format %d, kind %d, %d segments", ErrCommand, c.Format, c.Kind, len(c.Segments))
	}
	segments := make([]*wire.Segment, len(c.Segments))
	for i, b := range c.Segments {
		s, err := wire.DecodeSegment(b)
		if err != nil {
			return nil, fmt.Errorf("%w: segment %d: %w", ErrCommand, i, err)
		}
		segments[i] = s
	}
	return segments, nil
}
