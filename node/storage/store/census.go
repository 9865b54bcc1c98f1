package store

import (
	"bytes"
	"encoding/binary"

	"github.com/vungxa/vungxa/crdt"
)

// Census finds out whether the items of an [Store.Export] agree with each other. Keys that have vanished leave every
// checksum intact, so only the keys that refer to them can reveal it. The zero value is ready for use.
type Census struct {
	logs map[uint32]*logCensus // by log number

	lastID  crdt.RecordID // of the last history row
	written int           // records that have a history row
	records int
	// Operations that were kept out of their records leave a history without a record, and forks can leave two
	// records with one history.
	keptOut, forked int
}

// logCensus is what a Census has seen under one log number.
type logCensus struct {
	state   *Log   // nil until it has been seen
	name    []byte // the key that leads to this number
	entries uint64
	last    crdt.Head // the highest entry
	cited   uint64    // the highest seq in a history row
	sealed  uint64    // the highest seq with a seal
}

func (c *Census) log(number []byte) *logCensus {
	n := binary.BigEndian.Uint32(number)
	if c.logs == nil {
		c.logs = map[uint32]*logCensus{}
	}
	if c.logs[n] == nil {
		c.logs[n] = &logCensus{}
	}
	return c.logs[n]
}

// Add counts an exported item. The keys must come in ascending order.
func (c *Census) Add(key, value []byte) error {
	switch kind, _, _ := LocalOf(key); {
	case len(key) == seqKeySize && key[0] == keyEntry:
		stored, _ := decodeStored(value) // The hash of one that is too short fits no head.
		l := c.log(key[1:])
		l.entries, l.last = l.entries+1, crdt.Head{Seq: seqOf(key), Hash: stored.Hash}
	case len(key) == seqKeySize && key[0] == keySeal:
		c.log(key[1:]).sealed = seqOf(key)
	case len(key) == seqKeySize+len(c.lastID) && key[0] == keyHistory:
		if id := crdt.RecordID(key[1:]); id != c.lastID {
			c.lastID, c.written = id, c.written+1
		}
		l := c.log(key[1+len(c.lastID):])
		l.cited = max(l.cited, seqOf(key))
	case len(value) == 4 && key[0] == keyLogName:
		c.log(value).name = bytes.Clone(key)
	case len(key) == numberKeySize && key[0] == keyLog:
		state, err := decodeLog(binary.BigEndian.Uint32(key[1:]), value)
		if err != nil {
			return err
		}
		c.log(key[1:]).state = &state
	case key[0] == keyRecord:
		c.records++
	case kind == "late" || kind == "overfull":
		c.keptOut++
	case kind == "givenup":
		c.forked++
	}
	return nil
}

// Whole reports whether the items that were added lack no log, no entry and no record.
func (c *Census) Whole() bool {
	compacted := false
	for _, l := range c.logs {
		if !l.whole() {
			return false
		}
		compacted = compacted || l.state != nil && l.state.Dropped.Seq > 0
	}
	// After compaction, records and history rows outlive each other.
	return compacted || c.records >= c.written-c.keptOut && c.records <= c.written+c.forked
}

func (l *logCensus) whole() bool {
	if l.state == nil {
		return l.entries == 0 && l.name == nil && l.cited == 0 && l.sealed == 0
	}
	head, dropped := l.state.Head, l.state.Dropped.Seq
	return bytes.Equal(l.name, logNameKey(l.state.ID)) &&
		l.entries >= head.Seq-dropped && (l.last == head || l.last.Seq <= dropped && head.Seq == dropped) &&
		l.cited <= head.Seq && (l.sealed >= l.state.Sealed.Seq || l.state.Sealed.Seq <= dropped)
}
