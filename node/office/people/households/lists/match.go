package lists

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// person is what rows and records are compared by.
type person struct {
	name, key           string // the key is that of package names
	born                households.Born
	sex, number         string
	hamlet, hamletToday string
}

// How strongly a row and a record seem to be one person, apart from their households.
const (
	byYear   = 2 // name, year and hamlet agree, as they do for many namesakes
	byDate   = 3 // the whole date agrees too
	byNumber = 4 // the identity number agrees, and the name or the year
	byKey    = 8 // this very row created the record
)

func differ(a, b string) bool { return a != "" && b != "" && a != b }

// evidence returns one of the strengths above, or 0.
func evidence(a, b *person) int {
	sameYear := a.born != "" && a.born.Year() == b.born.Year()
	switch {
	case a.number != "" && a.number == b.number && (a.key == b.key || sameYear):
		return byNumber
	case a.key != b.key, !sameYear, households.NumbersDiffer(a.number, b.number), differ(a.sex, b.sex),
		differ(a.hamletToday, b.hamletToday), a.born.IsDay() && b.born.IsDay() && a.born != b.born:
		return 0
	case a.born == b.born && hasDay(a.born):
		return byDate
	}
	return byYear
}

// hasDay reports whether a birthday is known. The first of January stands for a year.
func hasDay(born households.Born) bool {
	return born.IsDay() && !strings.HasSuffix(string(born), "-01-01")
}

// candidates finds records by identity number, and by name and year.
type candidates map[searchKey][]*record

// searchKey is a name's key with a year, or an identity number.
type searchKey struct{ text, year string }

func indexOf(records []*record) candidates {
	index := make(candidates, 2*len(records))
	for _, s := range records {
		for _, key := range s.searchKeys() {
			index[key] = append(index[key], s)
		}
	}
	return index
}

func (p *person) searchKeys() []searchKey {
	keys := []searchKey{{p.key, p.born.Year()}, {text: p.number}}
	if p.number == "" {
		return keys[:1]
	}
	return keys
}

// maxNamesakes bounds the work for a list in which thousands of rows are alike.
const maxNamesakes = 100

// like returns the records for which there is any evidence.
func (c candidates) like(p *person) (found []*record) {
	for _, key := range p.searchKeys() {
		for _, s := range c[key] {
			if len(found) < maxNamesakes && evidence(p, &s.person) > 0 && !slices.Contains(found, s) {
				found = append(found, s)
			}
		}
	}
	return found
}

// claim says how well a row, or the family of which it is the head, fits a record.
type claim struct {
	row    *row
	record *record
	score  int
}

// strongestFirst orders claims the same way on every machine.
func strongestFirst(claims []claim) []claim {
	slices.SortStableFunc(claims, func(a, b claim) int { return b.score - a.score })
	return claims
}

// settle gives each row the best record that no other row has a better claim to.
func settle(claims []claim) {
	for _, c := range strongestFirst(claims) {
		if c.row.match == nil && !c.record.matched {
			c.row.match, c.record.matched = c.record, true
		}
	}
}

// vote is what the members of a family say for one stored household.
type vote struct {
	household *record
	members   int
	strongest int
	score     int
	heads     bool // the heads seem to be one person
}

// hasAllThatRemain reports whether the family has everybody in a household whose head was erased, deleted or never
// imported. No head can show that it is theirs.
func (v *vote) hasAllThatRemain() bool {
	remaining := 0
	for _, s := range v.household.members {
		if s.isHead {
			return false
		}
		if s.value.(households.Resident).Status == households.Present {
			remaining++
		}
	}
	return v.members >= remaining
}

// votes returns the stored households in which a family's people seem to be.
// A head whose own row is held back still shows which household the others belong to.
func (p *planner) votes(f *family, index candidates) (all []*vote) {
	first := f.firstAccepted()
	for _, r := range f.rows {
		if first == nil || r.refusal != nil && r != f.head {
			continue
		}
		who := r.person
		who.hamletToday = cmp.Or(who.hamletToday, first.hamletToday)
		like, voted := index.like(&who), []*vote(nil)
		if r.match != nil {
			like = []*record{r.match}
		}
		for _, s := range like {
			home := p.liveHousehold(s.household)
			if home == nil {
				continue
			}
			at := slices.IndexFunc(all, func(v *vote) bool { return v.household == home })
			if at < 0 {
				at, all = len(all), append(all, &vote{household: home})
				if home.isMerged { // The household in which its people count goes first.
					all[at].score = -byKey * MaxRows
				}
			}
			v, strength := all[at], evidence(&r.person, &s.person)
			if v.heads = v.heads || r == f.head && s.isHead; s == r.match {
				strength = byKey
			}
			if !slices.Contains(voted, v) {
				v.members, v.score, v.strongest = v.members+1, v.score+strength, max(v.strongest, strength)
				voted = append(voted, v)
			}
		}
	}
	return all
}

// matchFamilies finds each family's stored household: the one with its head, or with several of its members. One
// member alone has usually moved out of it, unless hardly anybody else lived there.
func (p *planner) matchFamilies(index candidates) {
	var claims []claim
	for _, f := range p.families {
		if f.isUnknown {
			continue
		}
		if own := p.households.byID[p.idOf(households.Households, f.rows[0])]; own != nil && !own.deleted {
			claims = append(claims, claim{f.head, own, byKey * MaxRows})
		}
		for _, v := range p.votes(f, index) {
			home := v.household
			remains := v.strongest >= byDate && len(home.members) <= 2 && home.hamletToday == f.head.hamletToday
			if v.heads {
				v.score += 2
			}
			if f.code != "" && f.code == home.code {
				v.score += 2
			}
			if v.heads || v.members > 1 || remains || v.hasAllThatRemain() {
				claims = append(claims, claim{f.head, home, v.score})
			}
		}
	}
	for _, c := range strongestFirst(claims) {
		if f := c.row.family; f.match == nil && !c.record.matched {
			f.match, c.record.matched = c.record, true
		}
	}
}

// scoreAtHome says how well a row fits a member of its own household, where less evidence is enough. It is 0 if they
// are two people, such as twins, or a grandfather and the grandson who is named after him.
func scoreAtHome(r *row, s *record) (score int) {
	sameName, sameBirth := r.key == s.key, r.born != "" && r.born == s.born
	sameNumber := evidence(&r.person, &s.person) == byNumber
	otherNumber := households.NumbersDiffer(r.number, s.number) && !s.isByHand("SoDinhDanh")
	year, _ := strconv.Atoi(r.born.Year()) // Without a birth, these are 0.
	storedYear, _ := strconv.Atoi(s.born.Year())
	nearYear := year == 0 || storedYear == 0 || max(year-storedYear, storedYear-year) <= 5 || s.isByHand("NgaySinh")
	renamed := s.isByHand("HoTen") && sameBirth && !differ(r.sex, s.sex) && !otherNumber
	if !sameNumber && !renamed && !(sameName && nearYear && (sameBirth || !otherNumber)) {
		return 0
	}
	for _, sign := range []struct {
		holds  bool
		weight int
	}{{sameName, 5}, {r.name == s.name, 1}, {sameNumber, 5}, {sameBirth, 2}, {r.number == s.number, 1}} {
		if sign.holds {
			score += sign.weight
		}
	}
	return score
}

// matchResidents matches rows first by their keys, then within their households, and then those who have moved.
func (p *planner) matchResidents() {
	p.matchByKey(p.residents)
	index := indexOf(p.residents.live)
	p.matchFamilies(index)
	var atHome, moved []claim
	for r := range p.accepted {
		if home := r.family.match; home != nil && r.match == nil {
			for _, s := range home.members {
				if score := scoreAtHome(r, s); score > 0 {
					atHome = append(atHome, claim{r, s, score})
				}
			}
		}
	}
	settle(atHome)
	for r := range p.accepted {
		if r.match != nil {
			continue
		}
		like := slices.DeleteFunc(index.like(&r.person), func(s *record) bool { return s.matched })
		for _, s := range like {
			score := evidence(&r.person, &s.person)
			if score == byNumber || len(like) == 1 && (score == byDate || r.family.isUnknown) {
				moved = append(moved, claim{r, s, score})
			}
		}
		holders := index[searchKey{text: r.number}]
		if r.number != "" && len(holders) > 0 && evidence(&r.person, &holders[0].person) == 0 {
			r.remark(new(node.Textf("Số định danh này đang ghi cho người khác: %s.",
				"This identity number is recorded for somebody else: %s.", holders[0].name)))
		}
	}
	settle(moved)
}

// matchByKey gives rows the records that they created in an earlier import of the same list.
func (p *planner) matchByKey(in *register) {
	for r := range p.accepted {
		if s := in.byID[p.idOf(in.collection, r)]; s != nil && !s.deleted {
			r.match, s.matched = s, true
		}
	}
}
