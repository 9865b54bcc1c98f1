package review

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxBlock is the most descriptions that are compared with each other. A key that more of them share, such as the
// telephone of a hamlet's head, tells nothing about a person.
const maxBlock = 50

// finder keeps the proposed pairs up to date. It holds one short string for each record, until it is released.
type finder struct {
	residentsOnly bool

	mu        sync.Mutex // guards the fields below
	asked     bool       // since the last call of releaseIfIdle
	registers map[string]*projection
	groups    *duplicates.Groups // that the candidates were found with; nil once they are out of date
	found     []candidate
}

// projection is the packed facts of a register's records, as of one revision.
type projection struct {
	revision uint64
	packed   map[crdt.RecordID]string
}

// description is a resident, or all records that say exactly the same of an applicant.
type description struct {
	facts
	records []duplicates.Ref
	// visitor is shared by the descriptions that reception already takes for one person, and person by those and all
	// that were merged with them. Both are trees of a union-find structure.
	visitor, person set
}

func (d *description) isResident() bool { return d.records[0].IsResident() }

// set is a member of a union-find structure.
type set struct {
	parent  *set
	numbers []string // of the root: the identity numbers in the set
}

func (s *set) root() *set {
	for s.parent != nil {
		s = s.parent
	}
	return s
}

func (s *set) join(other *set) {
	if a, b := s.root(), other.root(); a != b {
		b.parent, a.numbers = a, append(a.numbers, b.numbers...)
	}
}

// candidate is a pair of descriptions that may be one person.
type candidate struct {
	a, b     *description
	evidence evidence
}

// people names the two people of a pair, whichever of their descriptions it was found by.
type people [2]*set

// peopleOf keeps two residents apart even where one applicant matches both.
func peopleOf(a, b *description) people {
	if a.isResident() && b.isResident() {
		return people{a.person.root(), b.person.root()}
	}
	return people{a.visitor.root(), b.visitor.root()}
}

func (p people) in(all map[people]bool) bool { return all[p] || all[people{p[1], p[0]}] }

// separator can't be part of a stored text.
const separator = "\x00"

func factsOf(c *schema.Collection, id crdt.RecordID, values map[string]any) (facts, bool) {
	p, ok := duplicates.PersonIn(c, id, values)
	f := facts{name: p.Name, number: p.Number, phone: p.Phone, address: p.Address, born: p.Born}
	if ok && p.IsResident() {
		f.sex = households.ResidentOf(id, values).Sex
		f.household = fields.Text(households.FieldHousehold).Get(values)
	}
	return f, ok
}

func (f facts) pack() string {
	return strings.Join([]string{f.name, f.number, f.phone, f.address, f.born, f.sex, f.household}, separator)
}

func unpack(packed string) facts {
	s := strings.Split(packed, separator)
	return facts{name: s[0], number: s[1], phone: s[2], address: s[3], born: s[4], sex: s[5], household: s[6]}
}

// candidates returns the pairs, the likeliest first. It reads only the records that have changed since the last call.
func (f *finder) candidates(
	ctx context.Context, e *engine.Engine, pack *schema.Pack, groups *duplicates.Groups,
) ([]candidate, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.asked = true; f.registers == nil {
		f.registers = map[string]*projection{}
	}
	for _, c := range pack.Collections {
		if !duplicates.Covers(c) || f.residentsOnly && c.ID != duplicates.Residents {
			continue
		}
		if err := f.update(ctx, e, c); err != nil {
			return nil, fmt.Errorf("look for duplicates in %s: %w", c.ID, err)
		}
	}
	if f.groups != groups {
		f.groups, f.found = groups, findPairs(f.descriptions(), groups)
	}
	return f.found, nil
}

// releaseIfIdle frees the memory, unless somebody has asked for the pairs since the last call.
func (f *finder) releaseIfIdle() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.asked {
		f.registers, f.groups, f.found = nil, nil, nil
	}
	f.asked = false
}

func (f *finder) update(ctx context.Context, e *engine.Engine, c *schema.Collection) error {
	p := f.registers[c.ID]
	if p == nil {
		return f.readAll(ctx, e, c)
	}
	changed, now, known := e.ChangedSince(c.ID, p.revision)
	if !known {
		return f.readAll(ctx, e, c)
	}
	for _, id := range changed {
		held, err := e.GetHeld(c, id)
		if err != nil && !isGone(err) {
			return err
		}
		before := p.packed[id]
		delete(p.packed, id)
		if facts, ok := factsOf(c, id, held.Values); ok && !held.Deleted {
			p.packed[id] = facts.pack()
		}
		if p.packed[id] != before {
			f.groups = nil
		}
	}
	p.revision = now
	return nil
}

// isGone reports whether an error means that one record is missing, hidden or unreadable.
func isGone(err error) bool {
	return node.CodeOf(err) == node.NotFound || node.CodeOf(err) == node.Damaged
}

func (f *finder) readAll(ctx context.Context, e *engine.Engine, c *schema.Collection) error {
	p := &projection{revision: e.Revision(c.ID), packed: map[crdt.RecordID]string{}}
	err := e.EachRecord(c.ID, func(id crdt.RecordID, _ int64, values map[string]any) error {
		if facts, ok := factsOf(c, id, values); ok {
			p.packed[id] = facts.pack()
		}
		return ctx.Err()
	})
	if err == nil {
		f.registers[c.ID], f.groups = p, nil
	}
	return err
}

// descriptions returns them in an order that is the same on every machine.
func (f *finder) descriptions() (all []*description) {
	applicants := map[string]*description{}
	for collection, p := range f.registers {
		for id, packed := range p.packed {
			ref, d := duplicates.Ref{Collection: collection, ID: id}, applicants[packed]
			if d == nil || ref.IsResident() {
				d = &description{facts: unpack(packed)}
				all = append(all, d)
			}
			if d.records = append(d.records, ref); !ref.IsResident() {
				applicants[packed] = d
			}
		}
	}
	byID := func(a, b duplicates.Ref) int { return bytes.Compare(a.ID[:], b.ID[:]) }
	for _, d := range applicants {
		slices.SortFunc(d.records, byID)
	}
	slices.SortFunc(all, func(a, b *description) int { return byID(a.records[0], b.records[0]) })
	return all
}

// findPairs compares only the descriptions that share a block, so its cost grows with their number and not with its
// square.
func findPairs(all []*description, groups *duplicates.Groups) (found []candidate) {
	decided := joinKnown(all, groups)
	eachPair(all, facts.blocks, func(a, b *description) {
		e, p := weigh(a.facts, b.facts), peopleOf(a, b)
		if e.proposes() && p[0] != p[1] && !p.in(decided) && !numbersDiffer(p[0].numbers, p[1].numbers) {
			if b.isResident() && !a.isResident() || a.isResident() == b.isResident() && b.isFullerThan(a.facts) {
				a, b = b, a
			}
			found = append(found, candidate{a, b, e})
		}
	})
	slices.SortStableFunc(found, func(x, y candidate) int {
		if x.evidence.isLikely() != y.evidence.isLikely() {
			if x.evidence.isLikely() {
				return -1
			}
			return 1
		}
		return strings.Compare(x.a.name, y.a.name)
	})
	return found
}

// isFullerThan reports whether a description is the better one to keep.
func (f facts) isFullerThan(other facts) bool {
	return cmp.Or(cmp.Compare(len(f.identity()), len(other.identity())), cmp.Compare(len(f.day()), len(other.day()))) > 0
}

func numbersDiffer(a, b []string) bool {
	return slices.ContainsFunc(a, func(x string) bool {
		return slices.ContainsFunc(b, func(y string) bool { return households.NumbersDiffer(x, y) })
	})
}

// joinKnown joins the descriptions that are known to be one person. It returns the people who need no proposal, because
// an officer has kept them apart or is asked about them anyway.
func joinKnown(all []*description, groups *duplicates.Groups) (decided map[people]bool) {
	byRecord := map[duplicates.Ref]*description{}
	for _, d := range all {
		if number := d.identity(); number != "" {
			d.visitor.numbers, d.person.numbers = []string{number}, []string{number}
		}
		for _, ref := range d.records {
			byRecord[ref] = d
		}
	}
	eachPair(all, visitorKeys, func(a, b *description) {
		switch {
		case a.isResident() && b.isResident() || !a.asVisitor().IsSame(b.asVisitor()):
		case !a.isResident() && !b.isResident() || a.identity() != "" && a.identity() == b.identity():
			a.visitor.join(&b.visitor)
		}
	})
	for _, members := range groups.Merged() {
		var first *description
		for _, m := range members {
			if d := byRecord[m.Ref]; d != nil {
				first = cmp.Or(first, d)
				first.visitor.join(&d.visitor)
				first.person.join(&d.person)
			}
		}
	}
	decided = map[people]bool{}
	leaveOut := func(x, y duplicates.Ref) {
		if a, b := byRecord[groups.Kept(x)], byRecord[groups.Kept(y)]; a != nil && b != nil {
			decided[people{a.visitor.root(), b.visitor.root()}] = true
			decided[people{a.person.root(), b.person.root()}] = true
		}
	}
	for _, d := range groups.Decisions() {
		if d.Verdict == duplicates.Different {
			leaveOut(d.Kept, d.Other)
		}
	}
	for _, q := range groups.Questions {
		leaveOut(q.A, q.B)
	}
	return decided
}

func (f facts) asVisitor() reception.Person {
	return reception.Person{Name: f.name, Number: f.number, Phone: f.phone, Address: f.address, Born: f.born}
}

// visitorKeys returns the blocks in which reception may take two descriptions for one person.
func visitorKeys(f facts) (keys []string) {
	name := names.Key(f.name)
	for _, value := range []string{f.number, f.phone, f.address} {
		if value != "" {
			keys = append(keys, name+separator+cmp.Or(schema.Number(value), strings.Join(fold.Words(value), " ")))
		}
	}
	if len(keys) == 0 && f.household == "" {
		keys = append(keys, name)
	}
	return keys
}

// eachPair calls f for every two descriptions that share a key, and again for each further key that they share.
func eachPair(all []*description, keys func(facts) []string, f func(a, b *description)) {
	blocks := make(map[string][]*description, len(all))
	var shared []string // in the order of the descriptions, which a map doesn't keep
	for _, d := range all {
		for _, key := range keys(d.facts) {
			if blocks[key] = append(blocks[key], d); len(blocks[key]) == 2 {
				shared = append(shared, key)
			}
		}
	}
	for _, key := range shared {
		block := blocks[key]
		for i := 0; i < len(block) && len(block) <= maxBlock; i++ {
			for _, other := range block[i+1:] {
				f(block[i], other)
			}
		}
	}
}
