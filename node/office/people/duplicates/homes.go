package duplicates

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/fields"
)

// This file works out which households are one, because their people were merged. Like a merge, that rewrites nothing,
// so it also holds for what another machine records in the old household meanwhile.

// Home returns the household in which the members and the reviews of a household count. That is the household itself
// unless it was merged.
func (g *Groups) Home(household households.ID) households.ID {
	if home, merged := g.homes[household]; merged {
		return home
	}
	return household
}

// Households returns a household and those that were merged into it.
func (g *Groups) Households(home households.ID) []households.ID {
	all := []households.ID{home}
	for old, into := range g.homes {
		if into == home {
			all = append(all, old)
		}
	}
	slices.SortFunc(all[1:], compareIDs)
	return all
}

// AtHome returns a reader in which every record names its [Groups.Home].
func (g *Groups) AtHome(from households.Reader) households.Reader { return atHome{from, g} }

type atHome struct {
	from households.Reader
	g    *Groups
}

func (r atHome) EachRecord(collection string, f func(households.ID, int64, map[string]any) error) error {
	return r.from.EachRecord(collection, func(id households.ID, madeMS int64, values map[string]any) error {
		old, _ := crdt.ParseRecordID(fields.Text(households.FieldHousehold).Get(values)) // It may name none.
		if home, merged := r.g.homes[old]; merged {
			values = maps.Clone(values)
			values[households.FieldHousehold] = home.String()
		}
		return f(id, madeMS, values)
	})
}

// joinHouseholds merges a household into another that one of its members heads, if its own head counts there too, or
// if that member is the head's spouse and nobody is left. So those who move in with another family, or set up their
// own, take no poverty class along.
func (g *Groups) joinHouseholds(from households.Reader) error {
	g.homes, g.mayEmpty = map[households.ID]households.ID{}, map[households.ID][]households.ID{}
	headGoesTo, headedByMember := map[households.ID]households.ID{}, map[[2]households.ID]bool{}
	partnerGoesTo := map[[2]households.ID]bool{}
	for _, members := range g.merged {
		for _, m := range members {
			if m.status != households.Present || m.Deleted || m.household == (households.ID{}) {
				continue
			}
			now := g.people[Resident(g.Whereabouts(m.ID))]
			if now.household == m.household || now.household == (households.ID{}) {
				continue
			}
			if m.isHead {
				headGoesTo[m.household] = now.household
			}
			if m.isHead && now.isSpouse || m.isSpouse && now.isHead {
				partnerGoesTo[[2]households.ID{m.household, now.household}] = true
			}
			if now.isHead {
				headedByMember[[2]households.ID{m.household, now.household}] = true
			}
			if now.isHead && m.isSpouse && !slices.Contains(g.mayEmpty[m.household], now.household) {
				g.mayEmpty[m.household] = append(g.mayEmpty[m.household], now.household)
			}
		}
	}
	for old, home := range headGoesTo {
		if headedByMember[[2]households.ID{old, home}] {
			g.homes[old] = home
			delete(g.mayEmpty, old)
		}
	}
	g.joinCouples(partnerGoesTo)
	for old, homes := range g.mayEmpty {
		if len(homes) == 1 {
			g.homes[old] = homes[0]
		}
	}
	defer g.followChains() // Only the stayers settle which merges hold.
	if len(g.mayEmpty) == 0 {
		return nil
	}
	g.stayers = map[households.ID]bool{}
	return households.EachResident(from, func(r households.Resident) {
		if g.mayEmpty[r.Household] != nil && r.Status == households.Present && g.Whereabouts(r.ID) == r.ID {
			g.stayers[r.ID] = true
			delete(g.homes, r.Household)
		}
	})
}

// followChains makes every merged household lead to one that isn't merged itself. Of a circle, the last by ID stays.
func (g *Groups) followChains() {
	steps, joined := g.homes, map[households.ID][]households.ID{}
	g.homes = map[households.ID]households.ID{}
	for _, old := range slices.SortedFunc(maps.Keys(steps), compareIDs) {
		if home := g.Home(steps[old]); home != old {
			for _, id := range append(joined[old], old) {
				g.homes[id], joined[home] = home, append(joined[home], id)
			}
		}
	}
}

// joinCouples merges two households that have one couple under different heads, if a partner was kept in each.
func (g *Groups) joinCouples(partnerGoesTo map[[2]households.ID]bool) {
	inOrder := func(a, b [2]households.ID) int { return slices.CompareFunc(a[:], b[:], compareIDs) }
	for _, move := range slices.SortedFunc(maps.Keys(partnerGoesTo), inOrder) {
		old, home := move[0], move[1]
		if !partnerGoesTo[[2]households.ID{home, old}] || g.Home(old) != old || g.Home(home) != home {
			continue
		}
		for _, id := range g.Households(old) {
			g.homes[id] = home
		}
		delete(g.mayEmpty, old)
		delete(g.mayEmpty, home)
	}
}

// namesSpouse reports whether a relation to the head begins with the word for a wife or a husband.
func namesSpouse(relation string) bool {
	words := strings.FieldsFunc(strings.ToLower(relation), func(r rune) bool { return !unicode.IsLetter(r) })
	return len(words) > 0 && slices.Contains([]string{"vợ", "chồng", "vo", "chong"}, words[0])
}

// changesHomes reports whether a changed record may have left a household empty, or moved into an empty one.
func (x *Index) changesHomes(ref Ref) bool {
	if !ref.IsResident() || x.groups == nil || len(x.groups.mayEmpty) == 0 {
		return false
	}
	p, err := x.person(ref)
	return err != nil || x.groups.stayers[ref.ID] || x.groups.mayEmpty[p.household] != nil
}
