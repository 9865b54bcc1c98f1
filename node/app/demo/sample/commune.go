package sample

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/office/people/households"
)

// This file generates a commune's households and people, for the demo, tests and benchmarks.
//
// All data is synthetic, and the same [Options] give the same commune. Names come from small pools, as they do in the
// mountains, so many people of a hamlet share a name and a year of birth. There are twins, old people who know only
// their year of birth, and people without an identity number. Numbers begin with 099, which is no province's code.
//
// The ordinary people raise no question: everybody who is old enough for the social pension by the end of the month
// after next is paid, and nobody has died or is listed twice. The exceptions are planted, and [Truth] names them all.
// The proportions are guesses, so the data says nothing about any real commune.

// Options say which commune to generate. Only Today is needed.
type Options struct {
	Seed       uint64
	Today      time.Time
	Households int      // 0 means 3,000
	People     int      // with all planted records; 0 means 14 for every 3 households
	Hamlets    []string // nil means 21, beginning with those of the sample office
	Cases      *Cases   // nil means one of each kind for every 150 households
}

// Commune is a generated commune.
type Commune struct {
	Today      time.Time
	Hamlets    []string
	Households []*Household // by hamlet
	People     []*Person    // by household, each head first
	Payments   []*Payment
	Rounds     [2]int // the years of the last two poverty reviews
	Truth      Truth
}

// Household is a generated household.
type Household struct {
	Key     string // that its record is saved under
	Code    string // its number in the office's lists
	Hamlet  string
	Members []*Person           // the head first
	Classes [2]households.Class // in the commune's Rounds; empty if it is neither poor nor near-poor
	names   *namePool
}

// Person is one record of a resident. A planted duplicate is a second Person.
type Person struct {
	Key       string
	Name      string
	Female    bool
	Year      int
	Born      time.Time // zero if only the year is known
	Number    string    // her identity number; may be empty
	Household *Household
	Relation  string    // to the head, in Vietnamese
	Died      time.Time // zero unless she has died
	Left      time.Time // zero unless she has moved away
}

// Payment is an entry of the payment list.
type Payment struct {
	Key    string
	Person *Person
	Kind   households.PaymentKind
	From   time.Time // the first of a month
	Until  time.Time // the first of the last month that is paid; zero while it goes on
}

// The relations to a household's head.
const (
	head       = households.RelationHead
	wife       = "Vợ"
	child      = "Con"
	grandchild = "Cháu"
	father     = "Bố"
	mother     = "Mẹ"
)

var moreHamlets = []string{
	"Phiêng Mường", "Khuổi Vin", "Nà Ca", "Lũng Cải", "Nà Pồng", "Cốc Pàng", "Khau Ràng", "Phja Cò", "Nặm Trà",
	"Tổng Ác", "Pác Ròm",
}

// generator draws a commune.
type generator struct {
	*rand.Rand
	*Commune
	serial int // of the last identity number
}

// NewCommune makes a commune. It has more people than asked for only if the heads and the planted cases alone are more.
func NewCommune(o Options) *Commune {
	const stream = 5 // The dossiers and petitions use the lower ones.
	year, month, day := o.Today.Date()
	g := &generator{Rand: rand.New(rand.NewPCG(o.Seed, stream)), Commune: &Commune{
		Today: date(year, month, day), Hamlets: o.Hamlets, Rounds: [2]int{year - 2, year - 1},
	}}
	if month == time.December && day >= 15 { // this year's review is over
		g.Rounds = [2]int{year - 1, year}
	}
	if g.Hamlets == nil {
		g.Hamlets = Hamlets()
		for _, name := range moreHamlets {
			g.Hamlets = append(g.Hamlets, "Thôn "+name)
		}
	}
	count := cmp.Or(o.Households, 3000)
	cases := o.Cases
	if cases == nil {
		cases = casesOfEachKind(max(1, count/150))
	}
	for i := range count {
		g.addHousehold(i * len(g.Hamlets) / count)
	}
	for range cmp.Or(o.People, count*14/3) - count - cases.records() {
		g.addMember()
	}
	g.payTheEntitled()
	g.plant(cases)
	for _, h := range g.Households {
		g.People = append(g.People, h.Members...)
	}
	for i, p := range g.People {
		p.Key = fmt.Sprint("sample/resident/", i)
	}
	return g.Commune
}

func date(year int, month time.Month, day int) time.Time {
	return time.Date(year, month, day, 0, 0, 0, 0, time.UTC)
}

// month returns the first day of the month that lies some months from today's.
func (c *Commune) month(offset int) time.Time {
	return date(c.Today.Year(), c.Today.Month()+time.Month(offset), 1)
}

func (g *generator) chance(p float64) bool { return g.Float64() < p }

func (g *generator) among(options []string) string { return options[g.IntN(len(options))] }

func (g *generator) addHousehold(hamlet int) {
	number := len(g.Households) + 1
	h := &Household{
		Key: fmt.Sprint("sample/household/", number), Code: fmt.Sprintf("H%04d", number), Hamlet: g.Hamlets[hamlet],
		names: namePools[hamlet%len(namePools)],
	}
	if g.chance(0.15) {
		h.names = namePools[g.IntN(len(namePools))]
	}
	const poor, nearPoor = households.Poor, households.NearPoor
	classes := []households.Class{poor, poor, poor, nearPoor, nearPoor, "", "", "", "", ""}
	h.Classes[0] = classes[g.IntN(len(classes))]
	if h.Classes[1] = h.Classes[0]; g.chance(0.2) {
		h.Classes[1] = classes[g.IntN(len(classes))]
	}
	g.Households = append(g.Households, h)
	g.add(h, head, g.chance(0.15), g.dayAtAge(24+g.IntN(28)+g.IntN(28)))
}

// addMember gives some household its next plausible member.
func (g *generator) addMember() {
	h := g.Households[g.IntN(len(g.Households))]
	first, last := h.Members[0], h.Members[len(h.Members)-1]
	age, female := g.Today.Year()-first.Year, g.chance(0.5)
	switch {
	case len(h.Members) == 1 && !first.Female:
		g.add(h, wife, true, g.dayAtAge(max(19, age-g.IntN(6))))
	case last.Relation == child && !last.Born.IsZero() && g.chance(0.03):
		twin := g.add(h, child, last.Female, last.Born)
		twin.Born = last.Born
		g.Truth.Twins = append(g.Truth.Twins, Pair{last, twin})
	case age < 60 && !h.has(parent(female)) && g.chance(0.1):
		g.add(h, parent(female), female, g.dayAtAge(age+20+g.IntN(12)))
	case age > 48 && g.chance(0.45):
		g.add(h, grandchild, female, g.dayAtAge(g.IntN(min(age-44, 22))))
	default:
		g.add(h, child, female, g.dayAtAge(age-20-g.IntN(min(age-20, 18))))
	}
}

func parent(female bool) string {
	if female {
		return mother
	}
	return father
}

func (h *Household) has(relation string) bool {
	return slices.ContainsFunc(h.Members, func(p *Person) bool { return p.Relation == relation })
}

// dayAtAge draws the day of birth of somebody who is of an age today.
func (g *generator) dayAtAge(age int) time.Time { return g.Today.AddDate(-age, 0, -1-g.IntN(364)) }

// add puts a person into a household. The older she is, the likelier it is that the list has only her year of birth.
func (g *generator) add(h *Household, relation string, female bool, born time.Time) *Person {
	p := &Person{Female: female, Year: born.Year(), Born: born, Household: h, Relation: relation}
	p.Name = g.name(h, p)
	age := g.Today.Year() - p.Year
	if age > 25 && g.chance(float64(age-25)/130) {
		p.Born = time.Time{}
	}
	if g.chance(0.9) && (age >= 14 || g.chance(0.7)) {
		p.Number = g.number(p)
	}
	h.Members = append(h.Members, p)
	return p
}

// number makes an identity number that fits a person's sex and year of birth. No two are alike.
func (g *generator) number(p *Person) string {
	centuryAndSex := 2 * (p.Year/100 - 19)
	if p.Female {
		centuryAndSex++
	}
	g.serial++
	return fmt.Sprintf("099%d%02d%06d", centuryAndSex, p.Year%100, g.serial*7919%1_000_000)
}

// reaches returns the day on which a person reaches an age. A year alone counts from 1 January.
func (p *Person) reaches(age int) time.Time {
	if p.Born.IsZero() {
		return date(p.Year+age, time.January, 1)
	}
	return p.Born.AddDate(age, 0, 0)
}

// payTheEntitled puts the old on the payment list, with some pensioners and some who get an allowance.
func (g *generator) payTheEntitled() {
	horizon := g.month(3)
	for _, h := range g.Households {
		for _, p := range h.Members {
			old := p.reaches(75).Before(horizon) || h.Classes[1] != "" && p.reaches(70).Before(horizon)
			switch {
			case p.reaches(62).Before(g.Today) && g.chance(0.08):
				g.pay(p, households.Pension)
			case old && p.reaches(70).After(g.month(-1)), old && h.Classes[1] == "" && p.reaches(75).After(g.month(-1)):
				g.pay(p, households.Pension) // she is too young to have the social pension already
			case old:
				g.pay(p, households.SocialPension)
			case g.chance(0.012):
				g.pay(p, households.SocialAllowance)
			}
		}
	}
}

func (g *generator) pay(p *Person, kind households.PaymentKind) *Payment {
	payment := &Payment{Key: fmt.Sprint("sample/payment/", len(g.Payments)), Person: p, Kind: kind}
	payment.From = g.month(-3 - g.IntN(14))
	g.Payments = append(g.Payments, payment)
	return payment
}
