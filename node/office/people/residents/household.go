package residents

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// HouseholdView is a household as a page shows it.
type HouseholdView struct {
	ID         string            `json:"id" doc:"Empty if no household was found."`
	Head       string            `json:"head"`
	Hamlet     string            `json:"hamlet" doc:"Its name today."`
	HamletCode string            `json:"hamlet_code,omitempty" doc:"As the household's record has it."`
	Person     *ResidentCard     `json:"person,omitempty" doc:"The resident whom the record is about."`
	Members    []ResidentCard    `json:"members" nullable:"false" doc:"The head first, and those who are gone last."`
	Reviews    []HouseholdReview `json:"reviews" nullable:"false" doc:"The newest year first."`
}

// HouseholdReview is a household's poverty class in one year's round.
type HouseholdReview struct {
	ID       string `json:"id"`
	Year     int    `json:"year"`
	Class    string `json:"class" enum:"poor,near_poor,not_poor"`
	Basis    string `json:"basis"`
	Replaced bool   `json:"replaced" doc:"Another result was recorded for that year afterwards."`
}

// Household returns a household, or that of the person whom a record is about.
func (s *Service) Household(
	ctx context.Context, records *visible.Records, collection, id string, asked HouseholdSearch,
) (HouseholdView, error) {
	view := HouseholdView{Members: []ResidentCard{}, Reviews: []HouseholdReview{}}
	r, err := s.reader(ctx, records)
	if err != nil {
		return view, err
	}
	record, err := r.open(collection, id)
	if err != nil {
		return view, err
	}
	home, person := record.ID, households.Resident{}
	if collection != households.Households {
		if person, err = r.residentOf(record, asked.Number); err != nil {
			return view, err
		}
		home = person.Household
	}
	home = r.merges.Home(home)
	values, err := r.values(households.Households, home)
	household := households.HouseholdOf(home, values)
	if person.Name != "" {
		card := r.card(person, household)
		view.Person = &card
	}
	if err != nil || values == nil {
		return view, err
	}
	view.ID, view.Head, view.Hamlet = home.String(), household.Head, r.hamletName(household.Hamlet)
	view.HamletCode = household.Hamlet
	if view.Members, err = r.members(household, asked.WithEthnicity); err != nil {
		return view, err
	}
	view.Reviews, err = r.reviews(home)
	return view, err
}

// residentOf returns the resident whom a record is about, or one without a name. She is the one whom an officer has
// confirmed, or else the only one with that identity number and that name.
func (r reader) residentOf(record *engine.View, number string) (households.Resident, error) {
	c, _ := r.pack.Collection(record.Collection)
	applicant, named := duplicates.PersonIn(c, record.ID, record.Values)
	switch c.ID {
	case households.Residents:
		return households.ResidentOf(record.ID, record.Values), nil
	case households.Payments:
		row := households.PaymentOf(record.ID, record.Values)
		if row.Resident != (households.ID{}) {
			return r.person(row.Resident)
		}
		applicant, named = duplicates.Person{Name: row.Name, Number: row.Number}, true
	}
	if !named {
		return households.Resident{}, nil
	}
	applicant.Number = cmp.Or(applicant.Number, number)
	for _, member := range r.merges.MembersOf(applicant) {
		if member.IsResident() && !member.Deleted {
			return r.person(member.ID)
		}
	}
	holders, err := r.withNumber(applicant.Number)
	holders = slices.DeleteFunc(holders, func(p households.Resident) bool {
		return !names.Same(p.Name, applicant.Name)
	})
	if len(holders) != 1 {
		return households.Resident{}, err
	}
	return holders[0], err
}

// inHousehold returns the records of a household, and of those that were merged into it.
func (r reader) inHousehold(collection string, home households.ID) (all []*engine.View, err error) {
	for _, id := range r.merges.Households(home) {
		found, err := r.where(collection, households.FieldHousehold, id)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

func (r reader) members(home households.Household, withEthnicity bool) ([]ResidentCard, error) {
	found, err := r.inHousehold(households.Residents, home.ID)
	cards := []ResidentCard{}
	for _, v := range found {
		if p := households.ResidentOf(v.ID, v.Values); p.Name != "" && r.merges.Whereabouts(p.ID) == p.ID {
			card := r.card(p, home)
			if withEthnicity {
				card.Ethnicity = p.Ethnicity
			}
			cards = append(cards, card)
		}
	}
	rank := func(member ResidentCard) int {
		switch {
		case member.Status != string(households.Present):
			return 2
		case member.Relation == households.RelationHead:
			return 0
		}
		return 1
	}
	slices.SortStableFunc(cards, func(a, b ResidentCard) int { return cmp.Or(rank(a)-rank(b), cmp.Compare(a.Born, b.Born)) })
	return cards, err
}

func (r reader) reviews(home households.ID) ([]HouseholdReview, error) {
	found, err := r.inHousehold(households.Reviews, home)
	slices.SortStableFunc(found, func(a, b *engine.View) int { return cmp.Compare(b.CreatedMS, a.CreatedMS) })
	all, seen := []HouseholdReview{}, map[int]bool{}
	for _, v := range found {
		review := households.ReviewOf(v.ID, v.Values)
		all = append(all, HouseholdReview{v.ID.String(), review.Year, string(review.Class), review.Basis, seen[review.Year]})
		seen[review.Year] = true
	}
	slices.SortStableFunc(all, func(a, b HouseholdReview) int { return b.Year - a.Year })
	return all, err
}
