// Package duplicates knows which records are one person. Package review, below it, proposes pairs and serves the page.
//
// A merge rewrites nothing. It is a [Decision], a small record that names two records and holds no personal data.
// Decisions are never edited: a later one names those that it replaces. [Groups] is a pure function of all decisions
// and of the records that they name, so machines that hold the same records agree, in whatever order these arrived,
// and taking a merge back restores exactly what was.
//
// Machines that decide while offline can contradict each other. Merges that would join two different identity numbers,
// or two people whom someone has kept apart, are then suspended: the people stay apart, and a [Question] waits for an
// officer.
//
// To count residents once, and where they live, take only the records that are their own [Groups.Whereabouts]. To add
// up what belongs to a household, key it by [Groups.Home], and for a person by [Groups.Kept]:
//
//	groups, err := index.Groups()
//	…
//	person := groups.Kept(duplicates.Resident(id))
package duplicates

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	// Collection holds the decisions. The generic routes don't serve it, because it names records of any register.
	Collection = "person_decisions"
	// Residents is the register in which each record stands for one person. In all others, such as dossiers, a person
	// has many records.
	Residents = households.Residents

	keeper = "duplicates"

	fieldVerdict  = "KetLuan"
	fieldKept     = "MucGiu"
	fieldOther    = "MucKia"
	fieldReplaces = "ThayCho"
	fieldOfficer  = "CanBo"
)

// Ref names a record that is about a person.
type Ref struct {
	Collection string
	ID         crdt.RecordID
}

// Resident returns the Ref of a record in the register of residents.
func Resident(id crdt.RecordID) Ref { return Ref{Residents, id} }

// IsResident reports whether the record is in the register of residents.
func (r Ref) IsResident() bool { return r.Collection == Residents }

// String returns "COLLECTION/ID".
func (r Ref) String() string { return r.Collection + "/" + r.ID.String() }

// ParseRef reads what [Ref.String] writes.
func ParseRef(text string) (ref Ref, ok bool) {
	collection, name, _ := strings.Cut(text, "/")
	id, err := crdt.ParseRecordID(name)
	return Ref{collection, id}, err == nil
}

// Verdict is what an officer has said of two records.
type Verdict string

// The verdicts.
const (
	Same      Verdict = "same"
	Different Verdict = "different"
	Withdrawn Verdict = "withdrawn" // an earlier decision was taken back
)

// Decision is one verdict on two records.
type Decision struct {
	ID      crdt.RecordID
	Verdict Verdict
	// Kept is the record whose details are shown after a merge. For other verdicts the order means nothing.
	Kept, Other Ref
	Officer     string // her name
	AtMS        int64

	replaces []string
}

// Person is someone as one record names her.
type Person struct {
	Ref
	Name, Number, Phone, Address string
	Born                         string // "1996-12-23", the year alone, or empty
	Deleted                      bool

	// These are a resident's.
	status    households.Status
	household households.ID
	isHead    bool
	isSpouse  bool // of the head
}

// Covers reports whether the people of a register can be merged: residents, and those who come to the office.
func Covers(c *schema.Collection) bool {
	return c.Person != nil || c.ID == Residents && len(c.People()) > 0
}

// PersonIn returns whom a record is about. It returns false for a record that names nobody, and for a restricted one:
// these are never merged, so that no pair can give away who has complained.
func PersonIn(c *schema.Collection, id crdt.RecordID, values map[string]any) (Person, bool) {
	if !Covers(c) || c.IsSecret(values) {
		return Person{}, false
	}
	person := c.People()[0]
	text := func(field string) string { return fields.Text(field).Get(values) }
	p := Person{
		Ref: Ref{c.ID, id}, Name: text(person.Name), Number: households.WithoutFiller(text(person.Number)),
		Phone: text(person.Phone), Address: text(person.Address), Born: text(person.Born),
	}
	if p.IsResident() {
		r := households.ResidentOf(id, values)
		p.status, p.household, p.isHead = r.Status, r.Household, r.Relation == households.RelationHead
		p.isSpouse = namesSpouse(r.Relation)
	}
	if born, ok := c.Field(person.Born); ok && p.Born == "" {
		if year, known := fields.Number(born.Year).Lookup(values); known {
			p.Born = strconv.FormatInt(year, 10)
		}
	}
	return p, p.Name != ""
}

// Index keeps an office's [Groups] up to date, and saves decisions. It holds only the records that decisions name.
type Index struct {
	engine *engine.Engine
	pack   func() *schema.Pack

	deciding sync.Mutex // held from checking a decision until it is saved

	mu        sync.Mutex // guards the fields below
	groups    *Groups
	named     map[Ref]bool      // by the decisions behind groups, including records that haven't arrived
	unchanged map[Ref]Person    // those of them that needn't be read again; merged lists can name thousands
	revisions map[string]uint64 // of the collections that groups was read from
}

// New returns an Index, which reads nothing until it is asked.
func New(e *engine.Engine, pack func() *schema.Pack) *Index {
	return &Index{engine: e, pack: pack, revisions: map[string]uint64{}}
}

// Groups returns which records are one person now. It is cheap, and returns the same pointer until a decision or a
// record that one names has changed, so the pointer can be part of a cache's key. A nil Index knows of no merges.
func (x *Index) Groups() (*Groups, error) {
	if x == nil {
		return &noGroups, nil
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if !x.forgetChanged() && x.groups != nil {
		return x.groups, nil
	}
	x.groups = nil
	if err := x.read(); err != nil {
		return nil, fmt.Errorf("read the decisions on duplicates: %w", err)
	}
	return x.groups, nil
}

var noGroups Groups

// forgetChanged drops the people whose records have changed, and reports whether the groups are out of date.
func (x *Index) forgetChanged() (isStale bool) {
	for collection, since := range x.revisions {
		changed, now, known := x.engine.ChangedSince(collection, since)
		if x.revisions[collection] = now; !known {
			isStale, x.unchanged = true, nil
		}
		for _, id := range changed {
			ref := Ref{collection, id}
			isStale = isStale || collection == Collection || x.named[ref] || x.changesHomes(ref)
			delete(x.unchanged, ref)
		}
	}
	return isStale
}

func (x *Index) read() error {
	x.revisions[Collection] = x.engine.Revision(Collection)
	x.named = map[Ref]bool{}
	decisions, err := x.standingDecisions()
	if err != nil {
		return err
	}
	people := map[Ref]Person{}
	for _, d := range decisions {
		for _, ref := range []Ref{d.Kept, d.Other} {
			if x.named[ref] {
				continue
			}
			x.named[ref] = true
			if _, watched := x.revisions[ref.Collection]; !watched {
				x.revisions[ref.Collection] = x.engine.Revision(ref.Collection)
			}
			if p, known := x.unchanged[ref]; known {
				people[ref] = p
				continue
			}
			// A record that is missing or unreadable leaves its decisions without effect until it is back.
			switch p, err := x.person(ref); {
			case err == nil:
				people[ref] = p
			case node.CodeOf(err) != node.NotFound && node.CodeOf(err) != node.Damaged:
				return err
			}
		}
	}
	x.unchanged = maps.Clone(people)
	nameless := maps.Clone(people)
	for ref := range x.named {
		if ref.IsResident() {
			nameless[ref] = Person{Ref: ref}
		}
	}
	groups := resolve(decisions, people)
	if err := groups.joinHouseholds(x.engine); err != nil {
		return err
	}
	x.groups, groups.nameless = groups, resolve(decisions, nameless)
	return nil
}

// standingDecisions returns the decisions that no other has replaced.
func (x *Index) standingDecisions() (all []Decision, err error) {
	replaced := map[string]bool{}
	err = x.engine.EachRecord(Collection, func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		text := func(field string) string { return fields.Text(field).Get(values) }
		d := Decision{ID: id, Verdict: Verdict(text(fieldVerdict)), Officer: text(fieldOfficer), AtMS: madeMS}
		d.Kept, _ = ParseRef(text(fieldKept)) // A malformed reference names no record, so the decision has no effect.
		d.Other, _ = ParseRef(text(fieldOther))
		d.replaces = fields.List(fieldReplaces).Get(values)
		for _, earlier := range d.replaces {
			replaced[earlier] = true
		}
		all = append(all, d)
		return nil
	})
	return slices.DeleteFunc(all, func(d Decision) bool { return replaced[d.ID.String()] }), err
}

// ErrNoPerson is the error for a record that is missing, restricted, or names nobody.
var ErrNoPerson = node.Errorf(node.NotFound, "Không có người này trên máy này.",
	"there is no such person on this machine")

func (x *Index) person(ref Ref) (Person, error) {
	c, ok := x.pack().Collection(ref.Collection)
	if !ok {
		return Person{}, ErrNoPerson
	}
	held, err := x.engine.GetHeld(c, ref.ID)
	if err != nil {
		return Person{}, err
	}
	p, ok := PersonIn(c, ref.ID, held.Values)
	if !ok {
		return Person{}, ErrNoPerson
	}
	p.Deleted = held.Deleted
	return p, nil
}

// party is a node of the graph of decisions: one resident, or all records that name an applicant in the same way. Two
// machines may have decided about one applicant by different dossiers of hers.
type party string

func (p Person) party() party {
	if p.IsResident() {
		return party(p.Ref.String())
	}
	name := names.Key(p.Name)
	if number := cmp.Or(schema.Number(p.Number), fold.Text(p.Number)); number != "" {
		return party(name + "\n" + number)
	}
	return party(strings.Join([]string{name, p.Born, fold.Text(p.Phone), fold.Text(p.Address)}, "\n"))
}
