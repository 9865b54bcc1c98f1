package privacy

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// person is someone as one record names her, in the form in which people are compared.
type person struct {
	name, number, phone, born string
	written                   string // her name as the record has it
}

func (r record) person(fields schema.PersonFields) person {
	return person{
		name: names.Key(r.text(fields.Name)), number: r.identityNumber(fields),
		phone: compact(r.text(fields.Phone)), born: r.text(fields.Born), written: r.text(fields.Name),
	}
}

func (r record) identityNumber(fields schema.PersonFields) string {
	return compact(households.WithoutFiller(r.text(fields.Number)))
}

// compact keeps only the letters and digits of a text, folded.
func compact(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return r
		}
		return -1
	}, fold.Text(text))
}

// Why a record is offered. Only the first two may be chosen without a person's tick.
const (
	matchNumber    = "record"      // it has the number that was asked for
	matchSame      = "same"        // the same name, with the same identity number or telephone
	matchMentioned = "mentioned"   // the same, but the record is about someone else too
	matchOtherName = "number_only" // the same identity number under another name
	matchNamesake  = "namesake"    // the same name, and nothing that tells them apart
	matchUnread    = "unread"      // a file has the words of her name or her number, and this machine lacks its text
)

// compare returns how surely two people are one, or "" if they aren't.
func (p person) compare(other person) string {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	share := func(a, b string) bool { return a != "" && a == b }
	switch {
	case share(p.number, other.number) && p.name == other.name:
		return matchSame
	case share(p.number, other.number):
		return matchOtherName
	case !share(p.name, other.name) || differ(p.number, other.number) || differ(p.born, other.born):
		return ""
	case share(p.phone, other.phone):
		return matchSame
	}
	return matchNamesake
}

// hit is a record that may be about a person.
type hit struct {
	record
	match string
	as    schema.PersonFields // where it names her; empty in a document

	mentions []DisclosedFact // the lines of a document that have her name or number
	hidden   bool            // the officer may not see those
}

// isSubject reports whether the record is hers, and doesn't only mention her.
func (h hit) isSubject() bool { return !h.isDocument() && h.as == h.c.People()[0] }

var matchOrder = []string{matchNumber, matchSame, matchMentioned, matchOtherName, matchNamesake, matchUnread}

func surerFirst(a, b hit) int {
	return cmp.Or(
		cmp.Compare(slices.Index(matchOrder, a.match), slices.Index(matchOrder, b.match)), cmp.Compare(b.MadeMS, a.MadeMS),
	)
}

// recordsOf returns the records that may be about a person, the surest first. It leaves out restricted records, so
// that nobody can find out by a search whether someone has complained.
func (s *Service) recordsOf(ctx context.Context, all *directory, p person) (hits []hit, err error) {
	var reusable []record
	err = all.each(ctx, namesPeople, []string{p.name, cmp.Or(p.number, p.name), anyReusable}, func(r record) {
		var places []hit
		for i, fields := range r.c.People() {
			match := p.compare(r.person(fields))
			if match == matchSame && i > 0 {
				match = matchMentioned
			}
			if match != "" {
				places = append(places, hit{record: r, match: match, as: fields})
			}
		}
		if len(places) > 0 && !r.restricted() {
			hits = append(hits, slices.MinFunc(places, surerFirst))
		} else if r.c.Privacy.Reusable && !r.restricted() {
			reusable = append(reusable, r)
		}
	})
	for i := 0; i < len(reusable) && err == nil; i++ {
		var former []hit
		former, err = s.asFormerHead(reusable[i], p)
		hits = append(hits, former...)
	}
	slices.SortStableFunc(hits, surerFirst)
	return hits, err
}

// Candidate is a record that a search offers.
type Candidate struct {
	RecordSummary
	Match string `json:"match" enum:"record,same,mentioned,number_only,namesake,unread" doc:"Why it is offered."`
	Sure  bool   `json:"sure" doc:"Otherwise a person has to choose it."`
	// Details is for officers only.
	Details string `json:"details,omitempty" doc:"How the record describes the person. Not for administrators."`
	Hidden  bool   `json:"hidden,omitempty" doc:"It is on a score sheet, and only a leader is shown the details."`
}

func (s *Service) candidate(h hit) Candidate {
	return Candidate{RecordSummary: s.summary(h.record), Match: h.match, Sure: h.match == matchSame}
}

// Find returns the records with a number, and those of the person with that identity number, for an administrator.
// Names aren't searched. If several records have the number, or several names have the identity number, none is sure.
func (s *Service) Find(ctx context.Context, text string) (found []Candidate, err error) {
	wanted := compact(text)
	if err := s.atOffice(); err != nil || wanted == "" {
		return nil, err
	}
	var people []person
	all, err := s.readDirectory(ctx, everyRegister, func(r record) {
		if r.hasNumber(text) {
			found = append(found, s.candidate(hit{record: r, match: matchNumber}))
		}
		for _, fields := range r.c.People() {
			if r.identityNumber(fields) == wanted && !r.restricted() {
				people = append(people, r.person(fields))
			}
		}
	})
	if r, getErr := s.get(strings.TrimSpace(text)); getErr == nil && !r.c.Erasable() {
		found = append(found, s.candidate(hit{record: r, match: matchNumber}))
	}
	if len(found) == 1 {
		found[0].Sure = true
	}
	if len(people) == 0 && schema.Number(text) != "" {
		people = []person{{number: wanted}} // Only a text may have it.
	}
	if err != nil || len(people) == 0 {
		return found, err
	}
	p, oneName := people[0], true
	for _, other := range people {
		oneName = oneName && other.name == p.name
		p.phone, p.born = cmp.Or(p.phone, other.phone), cmp.Or(p.born, other.born)
	}
	hers := matchSame
	if !oneName {
		p, hers = person{number: wanted}, matchOtherName
	}
	hits, err := s.recordsOf(ctx, all, p)
	if err == nil {
		hits, err = s.withDocuments(ctx, p, hits)
	}
	if err == nil {
		hits, err = s.withMerged(ctx, all, hits, hers)
	}
	if err == nil {
		hits, err = s.withHouseholds(ctx, all, p, hits)
	}
	for _, h := range hits {
		if !slices.ContainsFunc(found, func(c Candidate) bool { return c.Ref == h.ref() }) {
			found = append(found, s.candidate(h))
		}
	}
	return found, err
}

// hasNumber reports whether a text is the record's number, with or without its register's prefix, or its reference.
func (r record) hasNumber(text string) bool {
	is := func(number string) bool { return number != "" && strings.EqualFold(number, strings.TrimSpace(text)) }
	number := r.text(r.c.CodeField)
	return is(number) || is(r.c.ConsecutiveNumber(r.Values)) || number != "" && is(r.c.CodePrefix+" "+number) ||
		is(r.text(r.c.OfficialField)) || is(r.ref())
}
