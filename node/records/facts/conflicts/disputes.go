// Package conflicts reads one record that several machines have written while they were apart.
//
// Merging treats each field by itself, but officers decide in larger units: a step with its dates and remarks, or a
// payment with its amount. This package puts concurrent steps into an order that one machine would have accepted, and
// reads the record as they would have left it. Where there is no such order, it works out the record that each side
// would have left, and says what is safe to show meanwhile. It takes all that from the pack and the record's writes,
// and stores nothing. The reasons are in node/feature/findings/DESIGN.md.
package conflicts

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Source gives the visible writes of one record.
type Source interface {
	// Current returns a field's writes that nothing has replaced, in the order of its policy.
	Current(*schema.Field) []crdt.Write
	// Past returns all of a field's writes that are still stored. It reads the logs, and so is slow.
	Past(*schema.Field) []crdt.Write
	// Value decodes a write. It reports false for one that is erased, or that this machine can't read.
	Value(*schema.Field, crdt.Write) (any, bool)
	// Presumed returns the saves that a write is taken to replace, although a forked log has left them beside it.
	Presumed(*schema.Field, crdt.Write) []crdt.Pos
}

// Record is a merged record with its register.
type Record struct {
	Source
	Collection *schema.Collection
	Cache      *Cache
}

// Kind says what a dispute is about.
type Kind string

// The kinds of disputes.
const (
	Steps Kind = "steps" // The record has taken courses that exclude each other.
	Fee   Kind = "fee"   // A payment has met another payment, an exemption or another amount.
	Check Kind = "check" // The merged values break a rule that each save had kept.
	// Signature is a change to what was signed, made without knowing of the signature.
	Signature Kind = "signature"
	// PassedOver is a dispute about a leader's decision, after which an older or another program has taken a step. Its
	// only side is the record as it stands.
	PassedOver Kind = "passed-over"
)

// Dispute is a question about one record.
type Dispute struct {
	Kind Kind
	// Fields are those that count as conflicts because of it.
	Fields []string
	// Message describes a broken rule. A dispute has either that or sides.
	Message node.Text
	// Sides are the decisions to choose from, oldest first. [Record.Explain] fills them in.
	Sides []Side
	// OnlyHolder says that the disputed steps can all stand once somebody has said who holds the work.
	OnlyHolder bool

	key string // the field whose concurrent writes tell the sides apart
}

// Of returns the first dispute of a kind, or nil.
func Of(all []Dispute, kind Kind) *Dispute {
	if i := slices.IndexFunc(all, func(d Dispute) bool { return d.Kind == kind }); i >= 0 {
		return &all[i]
	}
	return nil
}

// Side is one of the decisions in a dispute.
type Side struct {
	Officer string // who made its last save
	AtMS    int64
	// Steps are its lines of the record's steps. A change that was made in the form has none.
	Steps []string
	// Values is what the record would hold had the opposing saves not been made, in the fields that any side wrote.
	Values map[string]any
}

// Find returns a record's disputes. values and flags are those of the record as it is shown.
func (r Record) Find(values map[string]any, flags []schema.Flag) (found []Dispute) {
	if key := r.disputedCourse(); key != "" {
		field := r.Collection.StatusField
		if slices.Contains(r.sealedFields(), key) {
			field = key
		}
		found = append(found, Dispute{Kind: Steps, Fields: []string{field}, OnlyHolder: r.onlyHoldersClash(), key: key})
	} else if r.passedOver() != nil {
		found = append(found, Dispute{Kind: PassedOver, Fields: []string{r.stepsField()}, key: r.stepsField()})
	}
	if key := r.disputedFee(); key != "" {
		found = append(found, Dispute{Kind: Fee, Fields: []string{key}, key: key})
	}
	found = append(found, r.disputedRefunds(values)...)
	for _, flag := range r.Collection.Violations(values, flags) {
		kind := Check
		if slices.ContainsFunc(flags, func(shown schema.Flag) bool { return shown.Check == flag.Check }) {
			kind = Signature
		}
		if !slices.ContainsFunc(flag.Fields, r.isUnreadable) && (kind == Check || !r.cameWithSteps(flag.Fields)) {
			found = append(found, Dispute{Kind: kind, Fields: flag.Fields, Message: flag.Message})
		}
	}
	return found
}

// disputedCourse returns the field whose writes tell apart the courses that exclude each other, or "".
func (r Record) disputedCourse() string {
	c := r.Collection
	if len(c.Moves) == 0 {
		return ""
	}
	if steps := r.stepsField(); !r.stepsAgree(r.current(steps)) {
		return steps
	}
	if r.disagrees(c.StatusField) {
		return c.StatusField
	}
	if holders := r.current(c.AssignedField); r.disagrees(c.AssignedField) &&
		(slices.ContainsFunc(holders, r.completes) || len(r.workOnTakenBack(holders)) > 0) {
		return c.AssignedField
	}
	for _, name := range r.sealedFields() {
		if r.differs(name) && slices.ContainsFunc(r.current(name), r.freezes) {
			return name
		}
	}
	return ""
}

// disputedFee returns the field in which a payment conflicts with another save, or "". An entry in a book of
// certification is paid as it is created, so its later changes are only corrections.
func (r Record) disputedFee() string {
	fee := r.Collection.Fee
	if fee == nil || r.Collection.Copies != nil {
		return ""
	}
	for _, name := range []string{fee.Paid, fee.Officer, fee.Amount} {
		if r.differs(name) && slices.ContainsFunc(r.current(name), savesOf(r.past(fee.Paid)).made) {
			return name
		}
	}
	return ""
}

// completes reports whether a write belongs to a save that finished the record with a result.
func (r Record) completes(w crdt.Write) bool { return r.Collection.Completed(r.statusWith(w)) }

// freezes reports whether a write belongs to a save that gave the record a frozen status.
func (r Record) freezes(w crdt.Write) bool { return r.Collection.IsFrozen(r.statusWith(w)) }

// statusWith returns values that hold only the status that a write's save has set, if it set any.
func (r Record) statusWith(w crdt.Write) map[string]any {
	name := r.Collection.StatusField
	status, _ := ofSave(r.past(name), w)
	return map[string]any{name: r.value(name, status)}
}
