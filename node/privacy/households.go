package privacy

import (
	"context"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file follows the references within the copy of the households. A household has only its head's name, and many
// payment rows have no identity number, so by their own fields they could be any namesake's.

// withHouseholds makes a head's household, a payment row that an officer has confirmed, and a dossier that was prepared
// for her, as surely hers as her record among the residents. It drops those that are known to be a namesake's.
func (s *Service) withHouseholds(ctx context.Context, all *directory, p person, hits []hit) ([]hit, error) {
	matches := map[households.ID]string{} // of residents and of the households that they head
	for _, h := range hits {
		if h.c.ID == households.Residents {
			matches[h.ID] = h.match
		}
	}
	if !slices.ContainsFunc(hits, func(h hit) bool { return h.c.Confidential }) {
		return hits, nil
	}
	namesakesHomes := map[households.ID]bool{}
	err := all.each(ctx, only(households.Residents), []string{p.name}, func(r record) {
		resident := households.ResidentOf(r.ID, r.Values)
		if resident.Relation != households.RelationHead || r.person(r.c.People()[0]).name != p.name {
			return
		}
		if match := matches[r.ID]; match != "" {
			matches[resident.Household] = match
		} else {
			namesakesHomes[resident.Household] = true
		}
	})
	if err != nil {
		return nil, err
	}
	var followed []hit
	for _, h := range hits {
		switch home, ok := h.household(); {
		case ok && matches[home] != "":
			h.match = matches[home]
		case ok && namesakesHomes[home]:
			continue
		case h.match == matchNamesake && h.isSubject() && h.text(residentFields[h.c.ID]) != "":
			continue // It comes back below if it is hers.
		}
		followed = append(followed, h)
	}
	refersToResident := func(c *schema.Collection) bool { return residentFields[c.ID] != "" }
	var residents []string
	for id := range matches {
		residents = append(residents, id.String())
	}
	err = all.each(ctx, refersToResident, residents, func(r record) {
		resident, notAnID := crdt.ParseRecordID(r.text(residentFields[r.c.ID]))
		if notAnID != nil || matches[resident] == "" || r.restricted() {
			return
		}
		if !slices.ContainsFunc(followed, func(h hit) bool { return h.ID == r.ID }) {
			followed = append(followed, hit{record: r, match: matches[resident], as: r.c.People()[0]})
		}
	})
	if err != nil {
		return nil, err
	}
	return s.withHandouts(ctx, followed)
}

// household returns the household as whose head a record names her.
func (h hit) household() (households.ID, bool) {
	if h.c.ID == damages.Collection && h.isSubject() {
		id, err := crdt.ParseRecordID(h.text(households.FieldHousehold))
		return id, err == nil
	}
	return h.ID, h.c.ID == households.Households
}

// residentFields name, for each collection, the field that says which resident a record is about.
var residentFields = map[string]string{households.Payments: households.FieldResident, "dossiers": "SoanCho"}

// povertyClasses returns the class of a resident's household in each year, which is said of her too.
func (s *Service) povertyClasses(r record) (facts []DisclosedFact, err error) {
	home := households.ResidentOf(r.ID, r.Values).Household
	reviews, known := s.cfg.Pack().Collection(households.Reviews)
	if r.c.ID != households.Residents || home == (households.ID{}) || !known {
		return nil, nil
	}
	groups, err := s.cfg.Merges.Groups()
	if err != nil {
		return nil, err
	}
	class, _ := reviews.Field("PhanLoai")
	byYear := map[int]households.Class{}
	err = households.EachReview(groups.AtHome(s.cfg.Unfiltered), func(review households.Review) {
		if review.Household == groups.Home(home) {
			byYear[review.Year] = review.Class
		}
	})
	for _, year := range slices.Sorted(maps.Keys(byYear)) {
		result := strconv.Itoa(year) + ": " + s.writeOut(class, string(byYear[year]))
		facts = append(facts, DisclosedFact{reviews.Label, result})
	}
	return facts, err
}

func only(collection string) func(*schema.Collection) bool {
	return func(c *schema.Collection) bool { return c.ID == collection }
}
