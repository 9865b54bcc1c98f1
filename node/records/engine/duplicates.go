package engine

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file says whether an officer's decision on two duplicates still makes them one family.

// holds reports whether a tie is followed. One between duplicates always is while they name the same person. Otherwise
// it isn't once somebody has restored the copy that was given up, and it never leads to a present record that outlives
// its people, such as a hamlet with another head.
func (e *Engine) holds(tx *store.Tx, t tie) (bool, error) {
	c, known := e.cfg.Pack.Collection(t.to.Collection)
	if t.decision == (crdt.RecordID{}) || !known {
		return true, nil
	}
	decisions, _ := e.cfg.Pack.Collection(naturalkey.Decisions) // The tie was read from them.
	var readers []*reader
	for _, at := range []RecordRef{{Collection: decisions.ID, ID: t.decision}, {Collection: c.ID, ID: t.from}, t.to} {
		r, err := tx.Record(at.Collection, at.ID)
		if err != nil || r == nil {
			return true, unlessDamaged(err) // Nothing says that it was taken back.
		}
		readers = append(readers, e.reader(tx, r, e.authorities()))
	}
	decision, from, to := readers[0], readers[1], readers[2]
	givenUp := to
	if decision.text(decisions, naturalkey.FieldDecision) == t.to.ID.String() {
		givenUp = from
	}
	reached, _ := to.existence()
	stands := !givenUp.isRestoredSince(decision) && (!c.Privacy.Reusable || reached != crdt.Present)
	stands = stands || nameTheSame(c, from, to)
	if err := cmp.Or(decision.err, from.err, to.err); node.CodeOf(err) != node.Damaged {
		return stands, err
	}
	return stands, nil
}

// isRestoredSince reports whether a record is present, or was restored unseen by the save that made a decision and
// deleted it. No clock has a part in that.
func (x *reader) isRestoredSince(decision *reader) bool {
	if is, _ := x.existence(); is == crdt.Present {
		return true
	}
	history := x.prior(crdt.FieldExistence, "")
	var seen []crdt.Pos
	for _, w := range history {
		if slices.ContainsFunc(decision.entries(), func(save *crdt.Entry) bool { return save.Pos() == w.Pos() }) {
			seen = append(seen, w.Over...)
		}
	}
	return slices.ContainsFunc(history, func(w crdt.Write) bool {
		isSeen := func(p crdt.Pos) bool { return p.Log == w.Dot.Log && p.Seq >= w.Dot.Seq }
		return slices.Equal(w.Value, []byte{crdt.True}) && len(w.Over) > 0 && !slices.ContainsFunc(seen, isSeen)
	})
}

// nameTheSame reports whether two records have the same person's name, and no identity number or date of birth tells
// her from a namesake. In a register without people, their titles are compared.
func nameTheSame(c *schema.Collection, a, b *reader) bool {
	person := schema.PersonFields{Name: c.TitleField}
	if people := c.People(); len(people) > 0 {
		person = people[0]
	}
	var texts [2]map[string]string
	for i, x := range []*reader{a, b} {
		values := map[string]any{}
		x.readDeleted(&View{Values: values}, c)
		x.reveal(c, values) // What is locked here isn't compared.
		texts[i] = map[string]string{}
		for _, field := range []string{person.Name, person.Number, person.Born} {
			text, _ := values[field].(string)
			texts[i][field] = strings.ToLower(strings.Join(strings.Fields(text), " "))
		}
	}
	for field, text := range texts[0] {
		if other := texts[1][field]; text != "" && other != "" && text != other {
			return false
		}
	}
	return texts[0][person.Name] != "" && texts[1][person.Name] != ""
}
