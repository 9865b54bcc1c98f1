package feebook

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Write is one visible write of a field, with its value.
type Write struct {
	crdt.Write
	Decoded any
	// Rank is 0 if it has been replaced. Otherwise it is positive, and highest for the value that the record shows.
	Rank int
	// Presumed has the saves that it is taken to replace, although a fork has left them standing beside it.
	Presumed []crdt.Pos
}

func (w Write) number() int64 { n, _ := w.Decoded.(int64); return n }
func (w Write) text() string  { s, _ := w.Decoded.(string); return s }

func (w Write) replaces(old Write) bool { return w.hasSeen(old.Pos()) }

func (w Write) hasSeen(p crdt.Pos) bool {
	return crdt.Covers(w.Over, p) || slices.Contains(w.Presumed, p)
}

// overrules reports whether w is only presumed to replace a different value, which the record still holds.
func (w Write) overrules(old Write) bool {
	differs := w.number() != old.number() || w.text() != old.text()
	return differs && old.Rank > 0 && slices.Contains(w.Presumed, old.Pos())
}

// save has the writes of one log entry, by field name.
type save struct {
	first  crdt.Write
	writes map[string]Write
}

// follows reports whether a save was made in knowledge of another.
func (s save) follows(other save) bool {
	for _, w := range s.writes {
		if w.hasSeen(other.first.Pos()) {
			return true
		}
	}
	return s.first.Dot.Log == other.first.Dot.Log && s.first.Dot.Seq > other.first.Dot.Seq
}

// savesOf returns the saves of some fields, each after those that it knew. Stamps only order the concurrent ones,
// because a clock may be wrong.
func savesOf(c *schema.Collection, writes func(*schema.Field) []Write, names ...string) (ordered []save) {
	left := map[crdt.Pos]save{}
	for _, name := range names {
		f, ok := c.Field(name)
		if !ok {
			continue
		}
		for _, w := range writes(f) {
			if _, known := left[w.Pos()]; !known {
				left[w.Pos()] = save{w.Write, map[string]Write{}}
			}
			left[w.Pos()].writes[name] = w
		}
	}
	all := slices.SortedFunc(maps.Values(left), func(a, b save) int {
		return cmp.Or(cmp.Compare(a.first.Stamp, b.first.Stamp), a.first.Dot.Compare(b.first.Dot))
	})
	var place func(save)
	place = func(s save) {
		if _, waits := left[s.first.Pos()]; !waits {
			return
		}
		delete(left, s.first.Pos())
		for _, other := range all {
			if s.follows(other) {
				place(other)
			}
		}
		ordered = append(ordered, s)
	}
	for _, s := range all {
		place(s)
	}
	return ordered
}
