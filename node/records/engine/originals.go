package engine

import (
	"bytes"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The sweep replaces each value of a restricted record by a copy, in a save of its own. Package conflicts has to know
// who wrote a value and with which step, so this file gives it the original writes, with the values of their copies.

func isBySweep(w crdt.Write) bool { return w.Officer == CopyAuthor }

// indexOfOriginal returns the index of the write that w is a copy of, or -1. A value that needed no encryption is
// copied as it is, and names no origin.
func indexOfOriginal(past []crdt.Write, w crdt.Write) int {
	if !isBySweep(w) || len(w.Value) == 0 {
		return -1
	}
	if v, _ := envelopeOf(w.Value); len(v.Origin) > 0 {
		return slices.IndexFunc(past, func(old crdt.Write) bool { return bytes.Equal(originOfDot(old.Dot), v.Origin) })
	}
	last := -1
	for i, old := range past {
		isRepeated := !isBySweep(old) && crdt.Covers(w.Over, old.Pos()) && bytes.Equal(old.Value, w.Value)
		if isRepeated && (last < 0 || crdt.Covers(old.Over, past[last].Pos())) {
			last = i
		}
	}
	return last
}

// pastOriginals returns a field's past without the copies whose originals it has.
func pastOriginals(past []crdt.Write) []crdt.Write {
	copies := map[crdt.Dot]bool{}
	for _, w := range past {
		if i := indexOfOriginal(past, w); i >= 0 {
			past[i].Value, copies[w.Dot] = w.Value, true
		}
	}
	return slices.DeleteFunc(past, func(w crdt.Write) bool { return copies[w.Dot] })
}

// currentOriginals returns the writes of a field that would be current if none had been copied.
func (x *reader) currentOriginals(f *schema.Field, current []crdt.Write) (originals []crdt.Write) {
	if !slices.ContainsFunc(current, isBySweep) {
		return current
	}
	past := disputeSource{x}.Past(f)
	for _, w := range current {
		if i := indexOfOriginal(past, w); i >= 0 {
			original := past[i]
			original.Value = w.Value
			w = original
		}
		if !slices.ContainsFunc(originals, func(other crdt.Write) bool { return other.Dot == w.Dot }) {
			originals = append(originals, w)
		}
	}
	return slices.DeleteFunc(slices.Clone(originals), func(w crdt.Write) bool { return anySupersedes(originals, w) })
}
