package sample

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

var today = date(2026, time.December, 26)

func TestDefaultCommuneHasItsSizeAndManyNamesakes(t *testing.T) {
	c := NewCommune(Options{Seed: 1, Today: today})
	if len(c.Households) != 3000 || len(c.People) != 14000 || len(c.Hamlets) != 21 {
		t.Fatalf("%d households, %d people, %d hamlets", len(c.Households), len(c.People), len(c.Hamlets))
	}
	names, numbers := map[string]int{}, map[string]int{}
	namesakes, repeated, yearOnly := 0, 0, 0
	for _, p := range c.People {
		key := fmt.Sprint(p.Name, p.Year, p.Household.Hamlet)
		namesakes += min(1, names[key])
		names[key]++
		if numbers[p.Number]++; p.Number != "" && numbers[p.Number] > 1 {
			repeated++
		}
		if p.Born.IsZero() {
			yearOnly++
		} else if p.Born.After(today) {
			t.Errorf("%s isn't born yet", p.Key)
		}
	}
	t.Log(namesakes, yearOnly, numbers[""], len(c.Truth.Twins), len(c.Payments))
	if namesakes < 200 || yearOnly < 500 || numbers[""] < 1000 || len(c.Truth.Twins) < 50 {
		t.Errorf("%d namesakes, %d with a year alone, %d without a number, %d twins",
			namesakes, yearOnly, numbers[""], len(c.Truth.Twins))
	}
	if repeated != 20 {
		t.Errorf("%d numbers are repeated, want only the 20 that were planted", repeated)
	}
}

func TestOnlyPlantedPeopleAreDueAndUnpaid(t *testing.T) {
	for seed := range uint64(12) {
		c := NewCommune(Options{Seed: seed, Today: today.AddDate(0, int(seed), 0), Households: 450})
		paid := map[*Person]bool{}
		for _, payment := range c.Payments {
			paid[payment.Person] = true
		}
		planted := slices.Concat(c.Truth.Turning75, c.Truth.Over75, c.Truth.Turning70)
		for _, p := range c.People {
			age := 75
			if p.Household.Classes[1] != "" {
				age = 70
			}
			due := p.reaches(age).Before(c.month(2)) && !paid[p] && p.Died.IsZero()
			if due != slices.Contains(planted, p) {
				t.Errorf("seed %d: %s is due: %v", seed, p.Key, due)
			}
		}
	}
}

func TestDuplicatesDifferAsTheirKindSays(t *testing.T) {
	for _, d := range NewCommune(Options{Seed: 2, Today: today, Households: 1500}).Truth.Duplicates {
		a, b := d.A, d.B
		ok := map[DuplicateKind]bool{
			SameNumber:  a.Number == b.Number && a.Household != b.Household,
			Accents:     a.Name != b.Name && fold.Text(a.Name) == fold.Text(b.Name),
			YearForDate: b.Born.IsZero() && !a.Born.IsZero(),
			SwappedDate: a.Born != b.Born && a.Born.Day() == int(b.Born.Month()),
			TypingError: fold.Text(a.Name) != fold.Text(b.Name),
		}
		if !ok[d.Kind] || a.Year != b.Year || a.Key == b.Key {
			t.Errorf("%s: %+v and %+v", d.Kind, a, b)
		}
	}
}

func TestSameSeedGivesSameCommune(t *testing.T) {
	o := Options{Seed: 3, Today: today, Households: 60}
	if !reflect.DeepEqual(NewCommune(o), NewCommune(o)) {
		t.Error("two communes of one seed differ")
	}
}
