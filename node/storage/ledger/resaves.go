package ledger

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// FieldResaved is a reserved set. An entry that repeats a save of a lost history, a resave, adds that save's position
// to it, as wire.EncodePositions gives it. A resave's preface, which only carries its claims on vanished entries,
// removes that position instead. Releases up to 1.3.0 store the set as a field that their pack doesn't know.
const FieldResaved = crdt.FieldReserved + 4

// Origin identifies a save, whichever entry holds it. The stamp tells it from another history's save at that position.
type Origin struct {
	At    crdt.Pos
	Stamp crdt.Stamp
}

// Resaves has the origin of each resave of one record, by the position of its entry.
type Resaves map[crdt.Pos]Origin

// ResavesOf returns the resaves of a record, which is nil for nearly all.
func ResavesOf(r *crdt.Record) Resaves {
	marks := r.Sets[FieldResaved]
	if len(marks) == 0 {
		return nil
	}
	all := Resaves{}
	for _, elem := range slices.Sorted(maps.Keys(marks)) { // All machines must agree if an entry names several origins.
		if at, ok := markedOrigin([]byte(elem)); ok {
			for _, w := range marks[elem].Writes {
				all[w.Pos()] = Origin{at, w.Stamp}
			}
		}
	}
	return all
}

// markedOrigin decodes an element of FieldResaved. An entry with a malformed one counts as a save of its own.
func markedOrigin(elem []byte) (crdt.Pos, bool) {
	at, err := wire.DecodePositions(elem)
	if err != nil || len(at) != 1 {
		return crdt.Pos{}, false
	}
	return at[0], true
}

// RepeatsAny reports whether an entry is a resave, or its preface, of a save that some positions cover.
func RepeatsAny(entry *crdt.Entry, saves []crdt.Pos) bool {
	return slices.ContainsFunc(entry.Ops, func(op crdt.Op) bool {
		if op.Field != FieldResaved {
			return false
		}
		at, ok := markedOrigin(op.Elem)
		return ok && crdt.Covers(saves, at)
	})
}

// IsResave reports whether an entry repeats a save of a lost history. The other entries of its log then do so too.
func IsResave(entry *crdt.Entry) bool {
	return slices.ContainsFunc(entry.Ops, func(op crdt.Op) bool { return op.Field == FieldResaved })
}

// OriginOf returns the save that made a write.
func (all Resaves) OriginOf(w crdt.Write) Origin {
	if origin, resaved := all[w.Pos()]; resaved {
		return origin
	}
	return Origin{w.Pos(), w.Stamp}
}

// Seen returns the saves that have a resave, and that some positions cover in any of their entries.
func (all Resaves) Seen(seen []crdt.Pos) map[Origin]bool {
	origins := map[Origin]bool{}
	for at, origin := range all {
		if crdt.Covers(seen, at) || crdt.Covers(seen, origin.At) {
			origins[origin] = true
		}
	}
	return origins
}

// Widen adds to some positions the other entries of the saves that they cover.
func (all Resaves) Widen(seen []crdt.Pos) []crdt.Pos {
	origins := all.Seen(seen)
	for at, origin := range all {
		if origins[origin] {
			seen = Including(seen, at, origin.At)
		}
	}
	return seen
}

// Including returns a list of positions, sorted by log, that also covers some more.
func Including(list []crdt.Pos, more ...crdt.Pos) []crdt.Pos {
	cell := crdt.Cell{Over: list}
	for _, p := range more {
		cell.Writes = append(cell.Writes, crdt.Write{Dot: crdt.Dot{Log: p.Log, Seq: p.Seq}})
	}
	return cell.Known()
}
