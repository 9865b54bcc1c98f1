package sample

import (
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ID returns the ID of the household's record in an office's scope.
func (h *Household) ID(scope crdt.Scope) households.ID {
	return households.IDOf(scope, households.Households, h.Key)
}

// ID returns the ID of the person's record in an office's scope.
func (p *Person) ID(scope crdt.Scope) households.ID {
	return households.IDOf(scope, households.Residents, p.Key)
}

// day formats a day, or gives "" for the zero time.
func day(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Format(time.DateOnly)
}

// Resident returns the person as the register has her.
func (p *Person) Resident(scope crdt.Scope) households.Resident {
	r := households.Resident{
		ID: p.ID(scope), Name: p.Name, Born: households.Born(day(p.Born)), Sex: households.Male, Number: p.Number,
		Household: p.Household.ID(scope), Relation: p.Relation, Hamlet: p.Household.Hamlet, Status: households.Present,
	}
	if p.Born.IsZero() {
		r.Born = households.Born(strconv.Itoa(p.Year))
	}
	if p.Female {
		r.Sex = households.Female
	}
	switch {
	case !p.Died.IsZero():
		r.Status, r.Since = households.Died, day(p.Died)
	case !p.Left.IsZero():
		r.Status, r.Since = households.Left, day(p.Left)
	}
	return r
}

// Changes returns the changes that put the commune into an office's registers, for [households.Save]. They include
// three imported lists of the first of the month, but no records of hamlets. No payment is confirmed as a resident's.
func (c *Commune) Changes(scope crdt.Scope) (all []engine.Change) {
	add := func(key string, r households.Record) { all = append(all, households.Create(key, r)) }
	poor := 0
	for _, h := range c.Households {
		add(h.Key, households.Household{Head: h.Members[0].Name, Number: h.Code, Hamlet: h.Hamlet})
		for _, p := range h.Members {
			add(p.Key, p.Resident(scope))
		}
		for i, year := range c.Rounds {
			review := households.Review{Household: h.ID(scope), Year: year, Class: h.Classes[i]}
			switch {
			case review.Class != "":
				poor += i
			case i > 0 && h.Classes[i-1] != "": // as the import records a household that the newer list lacks
				review.Class = households.NotPoor
			default:
				continue
			}
			add(households.ReviewKey(review.Household, year), review)
		}
	}
	for _, payment := range c.Payments {
		r := payment.Person.Resident(scope)
		add(payment.Key, households.Payment{
			Name: r.Name, Born: r.Born, Sex: r.Sex, Number: r.Number, Hamlet: r.Hamlet,
			Kind: payment.Kind, From: day(payment.From), Until: day(payment.Until),
		})
	}
	for _, list := range []households.Copy{
		{Kind: households.ResidentList, Source: "Công an xã", Households: len(c.Households), People: len(c.People)},
		{Kind: households.PovertyList, Source: "Ban chỉ đạo rà soát", Households: poor},
		{Kind: households.PaymentList, Source: "Bưu điện", People: len(c.Payments)},
	} {
		list.Date, list.ImportedMS = day(c.month(0)), c.month(0).UnixMilli()
		add("sample/"+string(list.Kind), list)
		if values := all[len(all)-1].Values; list.Kind == households.PovertyList {
			values[households.FieldCoveredHamlets] = strings.Join(c.Hamlets, "\n")
			values[households.FieldCoveredGroups] = []string{
				households.ClassGroup(c.Rounds[1], households.Poor),
				households.ClassGroup(c.Rounds[1], households.NearPoor),
			}
		}
	}
	return all
}
