// Package subset names the parts of a register that the search index can list, so that a reader of one month or one
// year needn't walk all history.
//
// A subset only saves reading. The reader may get further records, and gets all of them while the index is being built
// or if the pack doesn't index a field. So it still tests each record for what it wants.
package subset

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Subset is one of this package's types. Unless it says otherwise, it has no deleted records.
type Subset interface{ isSubset() }

type (
	// All has every stored record, including deleted ones. No row of the index lists it, but the store's keys do.
	All struct{}
	// Dated has the records whose date in a field lies between two moments, both included.
	Dated struct {
		Field        string
		FromMS, ToMS int64
	}
	// Earliest has the record with the first date in a field, from a moment on.
	Earliest struct {
		Field  string
		FromMS int64
	}
	// Equal has the records with a value in a field. Nil stands for none.
	Equal struct {
		Field string
		Value any
	}
	// Between has the records whose text in a sortable field lies between two others, both included.
	Between struct{ Field, From, To string }
	// Containing has the records with all words of a text in a field.
	Containing struct{ Field, Text string }
	// OnePerValue has a record for each value that a field has.
	OnePerValue struct{ Field string }
	// Active has the work that was received, open or ended at a moment or later, in any of its rounds.
	Active struct{ FromMS int64 }
	// Restricted has the records that their own values restrict, including deleted and hidden ones.
	Restricted struct{}
	// Deleted has the deleted records, including those that were edited meanwhile.
	Deleted struct{}
	// Uncreated has the records whose creation hasn't arrived. The index lists only an office's dossiers.
	Uncreated struct{}
	// Amended has the records with more than a plain payment, of which some entry counts or was saved between two
	// moments. It includes deleted ones.
	Amended struct{ FromMS, ToMS int64 }
	// WrittenBeyond has the records that are or were in a year's book, and have a save beyond some positions. It
	// includes deleted ones.
	WrittenBeyond struct {
		Year int
		Seen []crdt.Pos
	}
	// Claiming has the records with a claim, including deleted ones.
	Claiming claims.Claim
	// Contested has the records that share a claim with another, including deleted ones.
	Contested struct{}
	// Named has the records with some IDs.
	Named struct{ IDs []crdt.RecordID }
	// Damaged has the records that were too damaged to be indexed, and so may be missing from another subset.
	Damaged struct{}
)

func (All) isSubset()           {}
func (Dated) isSubset()         {}
func (Earliest) isSubset()      {}
func (Equal) isSubset()         {}
func (Between) isSubset()       {}
func (Containing) isSubset()    {}
func (OnePerValue) isSubset()   {}
func (Active) isSubset()        {}
func (Restricted) isSubset()    {}
func (Deleted) isSubset()       {}
func (Uncreated) isSubset()     {}
func (Amended) isSubset()       {}
func (WrittenBeyond) isSubset() {}
func (Claiming) isSubset()      {}
func (Contested) isSubset()     {}
func (Named) isSubset()         {}
func (Damaged) isSubset()       {}

// Visit is called with a record, and the time at which it was made.
type Visit = func(id crdt.RecordID, madeMS int64, values map[string]any) error

// Records can walk a whole register.
type Records interface {
	EachRecord(collection string, f Visit) error
}

// Each calls f with at least the records of some subsets. Records without an index, such as the sample on which a rule
// is tried, are walked whole.
func Each(records Records, c *schema.Collection, subsets []Subset, f Visit) error {
	if indexed, ok := records.(interface {
		EachCandidate(*schema.Collection, []Subset, Visit) error
	}); ok {
		return indexed.EachCandidate(c, subsets, f)
	}
	return records.EachRecord(c.ID, f)
}
