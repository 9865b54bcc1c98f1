// Package listing lets households and residents be listed and counted by what isn't in their own records: poverty, the
// household's size, age and payments. The values come from a [households.Roll]. They change with the day and with other
// registers, so the search index can't hold them.
//
// Only those who live here meet a condition or count, once each. A value that no list gives is unknown, and never 0.
package listing

import (
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The derived fields. A household's birth, age and sex are its head's, and its payments are those of any member.
const (
	Born    = "NamSinhChuHo"
	Sex     = "GioiTinhChuHo"
	Age     = "Tuoi"
	Size    = "SoNguoi"
	Poverty = "RaSoat"
	Paid    = "ChiTra"
)

// ownSex is the residents' stored field, by which they are counted too.
const ownSex = "GioiTinh"

// Unpaid is the code that finds those who get no payment.
const Unpaid = "none"

// Unknown stands in a cell for a value that isn't known.
var Unknown = node.Text{VI: "Chưa rõ", EN: "Unknown"}

// Fields returns a register's derived fields, which most registers don't have. round may be 0.
func Fields(collection string, round int) []*schema.Field {
	field := func(name, vi, en string, kind schema.Type, list string) *schema.Field {
		return &schema.Field{
			Name: name, Label: node.Text{VI: vi, EN: en}, Type: kind, List: list, Filter: true,
			Sortable: kind == schema.Integer || name == Poverty, Confidence: "S",
		}
	}
	poverty := field(Poverty, "Rà soát hộ nghèo", "Poverty review", schema.Code, "PhanLoaiHo")
	if round != 0 {
		poverty.Label = node.Textf("Rà soát %d", "Review of %d", round)
	}
	paid := field(Paid, "Chi trả", "Payments", schema.List, "LoaiChiTra")
	switch collection {
	case households.Households:
		return []*schema.Field{
			field(Born, "Năm sinh", "Year of birth", schema.Integer, ""),
			field(Size, "Số người", "People", schema.Integer, ""), poverty, paid,
			field(Age, "Tuổi chủ hộ", "Head's age", schema.Integer, ""),
			field(Sex, "Giới tính chủ hộ", "Head's sex", schema.Code, "GioiTinh"),
		}
	case households.Residents:
		return []*schema.Field{
			field(Age, "Tuổi", "Age", schema.Integer, ""), poverty, paid,
			field(Size, "Số người trong hộ", "Household's size", schema.Integer, ""),
		}
	}
	return nil
}

// Field returns one of a register's derived fields, or nil.
func Field(collection, name string) *schema.Field {
	all := Fields(collection, 0)
	if i := slices.IndexFunc(all, func(f *schema.Field) bool { return f.Name == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// follows has the derived columns that a list always shows, by the stored column that they follow.
var follows = map[string]map[string][]string{
	households.Households: {"ChuHo": {Born}, households.FieldHamlet: {Size, Poverty}},
	households.Residents:  {"NgaySinh": {Age}, households.FieldHamlet: {Poverty, Paid}},
}

// Columns returns a list's columns: the stored ones, the usual derived ones, and those that it is filtered by.
func Columns(c *schema.Collection, filters []engine.Filter) (names []string) {
	for _, name := range c.Columns {
		names = append(append(names, name), follows[c.ID][name]...)
	}
	for _, f := range filters {
		if Field(c.ID, f.Field) != nil && !slices.Contains(names, f.Field) {
			names = append(names, f.Field)
		}
	}
	return names
}

// row is a household, or a person with her household if she has one.
type row struct {
	home   *households.Home
	person *households.Person
	// unsized says that nobody of the household is recorded, and that no list of residents covers its hamlet.
	unsized bool
}

// rowOf returns a record's row. ok is false if the record was merged into another, or its person doesn't live here.
func rowOf(roll *households.Roll, collection string, id households.ID) (r row, ok bool) {
	if collection == households.Households {
		home := roll.Homes[id]
		if home == nil {
			return r, false
		}
		unsized := len(home.Members) == 0 && home.Headed == nil && slices.Contains(roll.Unlisted, home.Hamlet)
		return row{home: home, unsized: unsized}, home.ID == id
	}
	p := roll.People[id]
	if p == nil {
		return r, false
	}
	return row{home: roll.Homes[p.Household], person: p}, p.ID == id && p.LivesHere()
}

// isEmpty reports whether a row is a household in which nobody lives.
func (r row) isEmpty() bool { return len(r.people()) == 0 && !r.unsized }

// people returns those whom a row counts.
func (r row) people() []*households.Person {
	if r.person != nil {
		return []*households.Person{r.person}
	}
	return r.home.Members
}

// Values returns a record's derived values by field, with nil for an unknown one. A record that was merged into
// another has none, and nor has a person who doesn't live here.
func Values(roll *households.Roll, collection string, id households.ID) map[string]any {
	values := map[string]any{}
	if r, ok := rowOf(roll, collection, id); ok {
		for _, f := range Fields(collection, 0) {
			values[f.Name] = r.value(f.Name)
		}
	}
	return values
}

// value returns an int64, a code, a list of codes or nil.
func (r row) value(field string) any {
	p := r.person
	if p == nil {
		p = r.home.Headed
	}
	switch {
	case field == Size && r.home != nil && !r.unsized:
		return int64(len(r.home.Members))
	case field == Poverty && r.home != nil && r.home.Class != "":
		return string(r.home.Class)
	case field == Paid:
		return r.paid()
	case p == nil:
	case field == Age && p.Age >= 0 && p.LivesHere():
		return int64(p.Age)
	case (field == Sex || field == ownSex) && p.Sex != "" && p.LivesHere():
		return p.Sex
	case field == Born:
		if year, err := strconv.ParseInt(p.Born.Year(), 10, 64); err == nil {
			return year
		}
	}
	return nil
}

func (r row) paid() any {
	kinds, known := []string{}, !r.unsized
	for _, p := range r.people() {
		known = known && p.Paid != nil
		for _, kind := range p.Paid {
			kinds = append(kinds, string(kind))
		}
	}
	if len(kinds) == 0 && !known {
		return nil
	}
	slices.Sort(kinds)
	return slices.Compact(kinds)
}

// mayHave reports whether a row may have a code that its value lacks, because the lists don't settle that.
func (r row) mayHave(field, code string) bool {
	if field == Poverty {
		return slices.Contains(r.home.Maybe, households.Class(code))
	}
	return field == Paid && slices.ContainsFunc(r.people(), func(p *households.Person) bool {
		return slices.Contains(p.MaybePaid, households.PaymentKind(code))
	})
}
