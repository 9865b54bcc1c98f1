package review

import (
	"flag"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/testkit"
)

func residentsOf(all ...facts) (descriptions []*description) {
	for i, f := range all {
		ref := duplicates.Resident([16]byte{byte(i), byte(i >> 8), byte(i >> 16)})
		descriptions = append(descriptions, &description{facts: f, records: []duplicates.Ref{ref}})
	}
	return descriptions
}

func TestWhichPairsAreProposed(t *testing.T) {
	const name, day = "Giàng A Sử", "1964-03-07"
	known := facts{name: name, born: day, number: number1, phone: phone, sex: "nam", household: "1"}
	for what, test := range map[string]struct {
		other facts
		want  string
	}{
		"a number in two households":  {facts{name: name, number: "099 190 000 001", household: "2"}, "likely"},
		"the same row twice":          {facts{name: name, born: day, household: "1"}, "likely"},
		"another accent":              {facts{name: "Giàng A Sứ", born: day, household: "1"}, "possible"},
		"joined words":                {facts{name: "Giàng Asử", born: day, household: "1"}, "likely"},
		"joined words elsewhere":      {facts{name: "Giàng Asử", born: day, household: "2"}, "possible"},
		"joined, and only the year":   {facts{name: "Giàng Asử", born: "1964", household: "2"}, "warned"},
		"swapped letters":             {facts{name: "Giàgn A Sử", born: day, household: "1"}, "possible"},
		"no middle name":              {facts{name: "Giàng Sử", born: day, household: "1"}, "possible"},
		"only the year":               {facts{name: name, born: "1964", household: "1"}, "possible"},
		"1 January for an unknown":    {facts{name: name, born: "1964-01-01", household: "1"}, "possible"},
		"day and month swapped":       {facts{name: name, born: "1964-07-03", household: "1"}, "possible"},
		"name and day elsewhere":      {facts{name: name, born: day, household: "2"}, "possible"},
		"name and telephone":          {facts{name: name, phone: phone}, "possible"},
		"an old card":                 {facts{name: name, born: day, number: "081234567"}, "possible"},
		"a name alone":                {facts{name: name}, "warned"},
		"name and year":               {facts{name: name, born: "1964", household: "2"}, "warned"},
		"a name in one household":     {facts{name: name, household: "1"}, "warned"},
		"another day":                 {facts{name: name, born: "1964-03-08", household: "1"}, "warned"},
		"twins":                       {facts{name: "Giàng A Sùng", born: day, household: "1"}, "warned"},
		"twins a letter apart":        {facts{name: "Giàng A Sửu", born: day, household: "1"}, "warned"},
		"twins with a copied number":  {facts{name: "Giàng A Páo", born: day, number: number1, household: "1"}, "warned"},
		"a number from another card":  {facts{name: "Vàng Thị Mỷ", number: number1}, "warned"},
		"another sex":                 {facts{name: name, born: day, sex: "nu", household: "1"}, "warned"},
		"two numbers":                 {facts{name: name, born: day, number: number2, household: "1"}, "refused"},
		"father and son":              {facts{name: name, born: "1990", household: "1"}, "refused"},
		"a son with a father's card":  {facts{name: name, born: "1990", number: number1}, "refused"},
		"a family's shared telephone": {facts{name: "Vàng Thị Mỷ", phone: phone}, "warned"},
	} {
		for _, pair := range [][]facts{{known, test.other}, {test.other, known}} {
			e, got := weigh(pair[0], pair[1]), "nothing"
			switch found := findPairs(residentsOf(pair...), &duplicates.Groups{}); {
			case len(found) > 0 && e.isLikely():
				got = "likely"
			case len(found) > 0:
				got = "possible"
			case e.refusal() != nil:
				got = "refused"
			case len(e.warnings()) > 0:
				got = "warned"
			}
			equal(t, what, got, test.want)
		}
	}
}

func TestFillerNumbersSayNothing(t *testing.T) {
	f := facts{name: "Giàng A Sử", number: "000000000000"}
	equal(t, "pairs", len(findPairs(residentsOf(f, f), &duplicates.Groups{})), 0)
}

var seeds = flag.Uint64("seeds", 0, "measure precision and recall on this many generated communes, from seed 1001")

// The rules were written with seed 1 only, so that the measured seeds are unseen. They were also written with the five
// planted kinds of duplicates in view. So the recall shows that blocking loses no pair, and not how many of a real
// list's duplicates would be found. Applicants aren't measured.
func TestGeneratedCommune(t *testing.T) {
	t.Parallel()
	first, count := uint64(1), uint64(1)
	if *seeds > 0 {
		first, count = 1001, *seeds
	}
	var planted, proposed, right, likely, likelyRight, compared, people int
	for seed := first; seed < first+count; seed++ {
		c := sample.NewCommune(sample.Options{Seed: seed, Today: testkit.Start})
		var all []facts
		for _, p := range c.People {
			r := p.Resident("c/" + commune)
			all = append(all, facts{
				name: r.Name, number: r.Number, born: string(r.Born), sex: r.Sex, household: p.Household.Key,
			})
		}
		descriptions, of := residentsOf(all...), map[*description]*sample.Person{}
		for i, d := range descriptions {
			of[d] = c.People[i]
		}
		truth := map[sample.Pair]bool{}
		for _, d := range c.Truth.Duplicates {
			truth[d.Pair], truth[sample.Pair{A: d.B, B: d.A}] = true, true
		}
		eachPair(descriptions, facts.blocks, func(_, _ *description) { compared++ })
		start, seen := time.Now(), map[sample.Pair]bool{}
		found := findPairs(descriptions, &duplicates.Groups{})
		t.Logf("seed %d took %v", seed, time.Since(start).Round(time.Millisecond))
		for _, pair := range found {
			key := sample.Pair{A: of[pair.a], B: of[pair.b]}
			if seen[key] {
				continue
			}
			seen[key] = true
			proposed, right = proposed+1, right+one(truth[key])
			likely += one(pair.evidence.isLikely())
			likelyRight += one(pair.evidence.isLikely() && truth[key])
		}
		for _, pair := range append(c.Truth.Twins, c.Truth.Namesakes...) {
			if seen[pair] || seen[sample.Pair{A: pair.B, B: pair.A}] {
				t.Errorf("seed %d: proposed twins or namesakes: %s and %s", seed, pair.A.Name, pair.B.Name)
			}
		}
		planted, people = planted+len(c.Truth.Duplicates), people+len(all)
	}
	t.Logf("%d people, %d comparisons; %d planted, %d proposed, %d right; %d fairly sure, %d of them right",
		people, compared, planted, proposed, right, likely, likelyRight)
	if right*100 < planted*95 || right*100 < proposed*85 || likelyRight < likely || compared > people {
		t.Error("want a recall of 95%, a precision of 85%, no wrong pair that is fairly sure, and a comparison a person")
	}
}

func one(counts bool) int {
	if counts {
		return 1
	}
	return 0
}
