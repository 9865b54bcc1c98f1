// Package naturalkey derives from a pack the values by which two records are recognised as the same thing.
//
// The search index lists the records that share such a key, the engine notes those that an officer saved beside each
// other knowingly, and package dedupe asks about the rest.
package naturalkey

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Version counts the changes to [Key.Value], so that an index with other values is rebuilt.
const Version = 1

// Kind says how a key is read.
type Kind int

// The kinds of keys. Name and Official read only the first of their fields that has a value.
const (
	Declared Kind = iota
	Request       // the same person's request, while it is open
	Name
	Official
	Listed // a reception without the portal's code, and a dossier from the portal's list, open or not
)

// Key is one way in which two records of a collection can be the same thing.
type Key struct {
	schema.Same
	Kind Kind
}

// Strict reports whether one machine refuses a second record with the key's value.
func (k Key) Strict() bool { return k.Kind == Name || k.Kind == Official }

// Of returns a collection's keys, the strict ones first.
func Of(c *schema.Collection) (keys []Key) {
	if c.KeptBy != "" || !c.WrittenBy(schema.FromOffice) {
		return nil
	}
	add := func(kind Kind, fields []string, unless ...string) {
		if fields[0] != "" {
			keys = append(keys, Key{schema.Same{Fields: fields, Unless: unless}, kind})
		}
	}
	if c.UniqueTitle {
		add(Name, []string{c.TitleField})
		add(Name, []string{c.CodeField, c.TitleField})
	}
	add(Official, []string{c.OfficialField, c.CodeField})
	if f, ok := c.Field(c.KeyField); ok && !f.Numbered() { // The inbox has a kind of its own for equal numbers.
		add(Declared, []string{f.Name})
	}
	for _, same := range c.Same {
		add(Declared, same.Fields, same.Unless...)
	}
	switch p, procedure := c.Person, c.ProcedureField(); { // These follow reception.Desk.Similar.
	case p == nil:
	case p.Number == "" && p.Born == "":
		add(Request, []string{p.Name, procedure}, p.Phone)
	default:
		add(Request, []string{p.Number, procedure})
		add(Request, []string{p.Phone, p.Name, procedure}, p.Number, p.Born)
		add(Request, []string{p.Born, p.Name, procedure}, p.Number)
	}
	if HasLists(c) {
		add(Listed, []string{c.Person.Name, c.ProcedureField(), c.KPI.Received})
	}
	return keys
}

// Value returns the form in which a record's key is compared, or "" if the record has none.
func (k Key) Value(c *schema.Collection, values map[string]any) string {
	if k.Kind == Listed {
		return listedValue(c, values)
	}
	if k.Strict() {
		first, _ := values[k.Fields[0]].(string)
		last, _ := values[k.Fields[len(k.Fields)-1]].(string)
		if k.Kind == Official {
			return schema.TypedOfficialCode(cmp.Or(first, last))
		}
		return plainName(cmp.Or(first, last))
	}
	if values[k.Fields[0]] == nil || k.Kind == Request && c.Done(values) {
		return ""
	}
	var parts []string
	for _, name := range k.Fields {
		parts = append(parts, normalize(c, name, values))
	}
	if parts[0] == "" {
		return ""
	}
	return strings.Join(parts, "\x00")
}

// Terms returns the texts under which an index lists a record. Two records that match have one in common.
func (k Key) Terms(c *schema.Collection, values map[string]any) []string {
	switch value := k.Value(c, values); {
	case value == "":
		return nil
	case k.Kind == Listed:
		return DossierOf(c, values).terms(value)
	default:
		return []string{value}
	}
}

// Matches reports whether the key takes two records for the same thing.
func (k Key) Matches(c *schema.Collection, a, b map[string]any) bool {
	differs := func(name string) bool { // An issuer's longer name is no other name.
		x, y := normalize(c, name, a), normalize(c, name, b)
		return x != "" && y != "" && !strings.HasPrefix(x+" ", y+" ") && !strings.HasPrefix(y, x+" ")
	}
	value := k.Value(c, a)
	return value != "" && value == k.Value(c, b) && !slices.ContainsFunc(k.Unless, differs) &&
		(k.Kind != Listed || listedMatch(c, a, b))
}

func plainName(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), " ")) }

var (
	abbreviations = strings.NewReplacer("uy ban nhan dan", "ubnd", "hoi dong nhan dan", "hdnd")
	beforeNumber  = lazyregexp.New(`^(?:so )?0*(\d)`)
)

// normalize is the same for "Số 05/QĐ-UBND" and "5/qd – ubnd". A person's name keeps its accents.
func normalize(c *schema.Collection, name string, values map[string]any) string {
	f, known := c.Field(name)
	if !known || values[name] == nil {
		return ""
	}
	text := fmt.Sprint(values[name])
	if f.Person || f.Link != nil || f.Type != schema.Text && f.Type != schema.Multiline {
		return plainName(text)
	}
	if number := schema.Number(text); number != "" {
		return number
	}
	return beforeNumber.ReplaceAllString(abbreviations.Replace(strings.Join(fold.Words(text), " ")), "$1")
}

// Decisions is the collection that has one record for each pair that has been decided.
const Decisions = "twin_decisions"

// Keeper is the name under which [Decisions] are saved.
const Keeper = "twins"

// PairKey returns the key of the decision on two records.
func PairKey(a, b crdt.RecordID) string {
	return min(a.String(), b.String()) + " " + max(a.String(), b.String())
}

// Different is the decision that both records stay. Any other decision is the ID of the one that is kept.
const Different = "different"

// The fields of a decision.
const (
	FieldPair      = "Cap"
	FieldDecision  = "KetLuan"
	FieldRemovedIn = "XoaTrongSo" // the pair's collection, once somebody has deleted one of the two
)
