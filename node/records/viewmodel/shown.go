// Package viewmodel defines the view models in which records and saves are presented to users. They are plain data,
// filled in by the engine and the inbox.
package viewmodel

import (
	"bytes"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/delivery"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// View is a record prepared for display, with its values, conflicts and delivery status.
type View struct {
	ID          crdt.RecordID
	Collection  string
	Scope       crdt.Scope
	Origin      crdt.LogID // in which it was created
	Version     string     // what a reader of this view has seen; Change.Seen takes it
	Values      map[string]any
	Cells       map[string]CellView // fields of kind assign; only in Get
	Flags       []schema.Flag       // warnings from the pack's checks
	Conflicts   []string            // fields in which a person has to settle something
	Provisional []string            // fields that show a step which isn't confirmed yet
	Erased      []string            // fields that were erased for good, and take no value again
	// Edited says that the record was deleted by someone who hadn't seen all that
	// was written: it is in no list until a person restores it or deletes it again.
	Edited bool
	// Locked says that the record's text is encrypted and this machine can't read it. Those fields are missing.
	Locked bool
	// Overfull says that rival versions have made the record too large, so that a person should choose between them.
	// If there are none, a save didn't fit and is only in its history.
	Overfull bool
	// Damaged says that the record is here and can't be read; nothing else is set.
	Damaged   bool
	Imported  bool            // it has the key of another system, from which it came
	Tick      node.Tick       // the lowest delivery status of its current writes
	Carried   []delivery.Load // the carriers of its writes that the province isn't known to have received
	CreatedMS int64
	CreatedBy string
	UpdatedMS int64
	UpdatedBy string
	// These are [Sibling.Uncertain] for CreatedMS and UpdatedMS.
	CreatedUncertain, UpdatedUncertain bool
	// Disputes are the decisions that exclude each other. Only Get fills in their sides.
	Disputes []conflicts.Dispute
	// Paid is what was paid and refunded, as the cash counts it. The fee's own field only says what was charged.
	Paid feebook.Money `json:"-"`
	// Timeline says what became of steps that were taken apart. Only a whole view has it.
	Timeline conflicts.Timeline `json:"-"`
}

// CellView shows all concurrent values of one field.
type CellView struct {
	Conflict bool      // the concurrent values differ
	Review   bool      // a person has to settle it
	Siblings []Sibling // the first is shown
	Hidden   []Sibling // values that a revocation or a ruling hides
}

// Sibling is one of a field's concurrent values, with its author and time.
type Sibling struct {
	Value       any
	Officer     string
	Device      crdt.Device
	AtMS        int64      // as its device's clock claimed
	EffectiveMS int64      // AtMS; if that lies in the future, when the hub committed it; 0: not trusted
	Witnessed   bool       // the hub has committed it
	Suspect     bool       // its clock was wrong
	Uncertain   bool       // its clock was wrong or in doubt, or AtMS lies in the future
	Erased      bool       // its value was erased by law
	Rests       bool       // it replaced a value that is hidden
	Shown       bool       // this is the value that the record displays
	Tick        node.Tick  // its delivery status
	Why         crdt.Why   // of a hidden one
	Replaced    []Replaced // what it replaced
	At          crdt.Pos   // the position of its entry, which the values of one save share
	Seen        []crdt.Pos // how far its author had seen the logs that wrote this field
}

// Replaced is a value that another one has replaced.
type Replaced struct {
	Value   any
	Officer string
	Device  crdt.Device
	AtMS    int64
}

// Deletion says who deleted a record and when. Of several deletions it describes the newest.
type Deletion struct {
	Officer string
	Device  crdt.Device
	AtMS    int64 // as its device's clock claimed
}

// DeletionOf says who deleted a record.
func DeletionOf(r *crdt.Record) Deletion {
	by := newestOfExistence(r)
	return Deletion{by.Officer, by.Dot.Log.Device, savetime.OfWrite(by).MS}
}

func newestOfExistence(r *crdt.Record) (newest crdt.Write) {
	for _, w := range r.Cells[crdt.FieldExistence].Writes {
		if w.Stamp >= newest.Stamp && !bytes.Equal(w.Value, []byte{crdt.True}) { // An import may have been repeated.
			newest = w
		}
	}
	return newest
}
