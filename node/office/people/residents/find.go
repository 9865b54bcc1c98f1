package residents

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ResidentCard is a resident with what tells her from her namesakes.
type ResidentCard struct {
	ID       string `json:"id"`
	Name     string `json:"name"`
	Born     string `json:"born" doc:"As 1952-01-09, or the year alone; empty if it isn't known."`
	Number   string `json:"number"`
	Phone    string `json:"phone"`
	Sex      string `json:"sex,omitempty" doc:"A code of the list GioiTinh."`
	Relation string `json:"relation" doc:"To the head of her household."`
	Status   string `json:"status" enum:"present,left,died,unlisted"`
	Since    string `json:"since" doc:"The day of that status; may be empty."`

	Head    string `json:"head" doc:"The name of her household's head."`
	Hamlet  string `json:"hamlet" doc:"Its name today."`
	Address string `json:"address" doc:"Within the hamlet."`

	Ethnicity string `json:"ethnicity,omitempty" doc:"A code. Only in a household that was asked for with it."`
}

// FoundResidents answers a search.
type FoundResidents struct {
	Residents []ResidentCard `json:"residents" nullable:"false"`
}

// maxFound is how many residents a search offers. A further word or the year of birth finds the others.
const maxFound = 12

var yearPattern = lazyregexp.New(`\b(19|20)\d\d\b`)

// Find returns the residents with some words or digits. A year among the words is the year of birth.
func (s *Service) Find(
	ctx context.Context, records *visible.Records, words string, withDead bool,
) (FoundResidents, error) {
	found := FoundResidents{Residents: []ResidentCard{}}
	r, err := s.reader(ctx, records)
	if err != nil {
		return found, err
	}
	year, limit := "", 2*maxFound // Some of them may have died.
	if schema.Number(words) == "" && yearPattern.MatchString(words) {
		year, limit = yearPattern.FindString(words), engine.MaxPage
		words = strings.Replace(words, year, "", 1)
	}
	people, err := r.search(words, limit, func(p households.Resident) bool {
		return year == "" || p.Born.Year() == year
	})
	if err != nil {
		return found, err
	}
	if !withDead {
		people = slices.DeleteFunc(people, hasDied)
	}
	found.Residents, err = r.cards(people[:min(len(people), maxFound)])
	return found, err
}

func hasDied(p households.Resident) bool { return p.Status == households.Died }

// search returns the residents who have some words and pass a test. A record that was merged into another one stands
// for that one.
func (r reader) search(words string, limit int, fits func(households.Resident) bool) ([]households.Resident, error) {
	if len(fold.Words(words)) == 0 {
		return nil, nil
	}
	page, err := r.records.Search(r.ctx, engine.Query{Collection: households.Residents, Text: words, Limit: limit})
	if err != nil {
		return nil, err
	}
	var people []households.Resident
	for _, v := range page.Items {
		p := households.ResidentOf(v.ID, v.Values)
		if !fits(p) {
			continue
		}
		if len(r.merges.Members(duplicates.Resident(p.ID))) > 0 {
			if p, err = r.person(p.ID); err != nil {
				return nil, err
			}
		}
		if p.Name != "" && !slices.Contains(people, p) {
			people = append(people, p)
		}
	}
	return people, nil
}

// resident returns one without a name if there is none.
func (r reader) resident(id households.ID) (households.Resident, error) {
	values, err := r.values(households.Residents, id)
	p := households.ResidentOf(id, values)
	p.Household = r.merges.Home(p.Household)
	return p, err
}

// person returns a resident by the record that was kept of her, with the status and the home that count.
func (r reader) person(id households.ID) (households.Resident, error) {
	kept, err := r.resident(r.merges.Kept(duplicates.Resident(id)).ID)
	if where := r.merges.Whereabouts(id); err == nil && where != kept.ID {
		other, err := r.resident(where)
		return kept.WithWhereabouts(other), err
	}
	return kept, err
}

// withNumber returns the residents with an identity number.
func (r reader) withNumber(number string) ([]households.Resident, error) {
	number = schema.Number(number)
	return r.search(number, engine.MaxPage, func(p households.Resident) bool { return schema.Number(p.Number) == number })
}

func (r reader) cards(people []households.Resident) ([]ResidentCard, error) {
	cards := []ResidentCard{}
	for _, p := range people {
		values, err := r.values(households.Households, p.Household)
		if err != nil {
			return nil, err
		}
		cards = append(cards, r.card(p, households.HouseholdOf(p.Household, values)))
	}
	return cards, nil
}

func (r reader) card(p households.Resident, home households.Household) ResidentCard {
	return ResidentCard{
		ID: p.ID.String(), Name: p.Name, Born: string(p.Born), Number: p.Number, Phone: p.Phone, Relation: p.Relation,
		Sex: p.Sex, Status: string(p.Status), Since: p.Since,
		Head: home.Head, Hamlet: r.hamletName(cmp.Or(p.Hamlet, home.Hamlet)), Address: home.Address,
	}
}

// hamletName returns today's name of a hamlet, or of the one that it was merged into.
func (r reader) hamletName(code string) string {
	return households.HamletName(r.pack, r.pack.Successors.Hamlets.Successor(code))
}
