package sample

import (
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/office/people/households"
)

// Cases say how many cases of each kind are planted. [Truth] describes the kinds.
type Cases struct {
	Turning75, Over75, Turning70, NoLongerPoor, Served int
	DeadPaid, LeftPaid, DeadStopped, Namesakes         int
	Duplicates                                         []DuplicateKind // one pair for each
}

// Truth names every planted case.
type Truth struct {
	// These are due for the social pension, and aren't paid anything.
	Turning75 []*Person // next month; if that is January, some have only a year of birth
	Over75    []*Person // for a year or more; some have only a year of birth
	Turning70 []*Person // next month, in a household that is poor or near-poor in the last round

	// These look as if they were due, but aren't.
	NoLongerPoor []*Person // 72 and unpaid, in a household that was poor in the round before the last
	Served       []*Person // turning 75 next month, with a pension or an allowance

	DeadPaid    []*Payment // the person has died, has an identity number, and is still paid
	LeftPaid    []*Payment // the same for one who has moved away
	DeadStopped []*Payment // the person has died, and the payment ended with that month

	// Namesakes are a dead person who was never paid, and a living one who is. They share name, year and hamlet, and
	// neither has an identity number or a day of birth.
	Namesakes []Pair

	Duplicates []Duplicate // all pairs of records that are one person
	Twins      []Pair      // two people with one household, sex and day of birth
}

// Pair is two records of residents.
type Pair struct{ A, B *Person }

// Duplicate is a person's record A, and a second record B of her.
type Duplicate struct {
	Pair
	Kind DuplicateKind
}

// DuplicateKind is how a second record differs from the first. Except for SameNumber, it lies in the same household
// and has no identity number.
type DuplicateKind string

// The kinds of duplicate.
const (
	SameNumber  DuplicateKind = "same-number"   // a wife who is still listed in a household of another hamlet
	Accents     DuplicateKind = "accents"       // the given name has another tone
	YearForDate DuplicateKind = "year-for-date" // only the year of birth
	SwappedDate DuplicateKind = "swapped-date"  // the day and the month are swapped
	TypingError DuplicateKind = "typing-error"  // a letter of the name is doubled
)

func casesOfEachKind(n int) *Cases {
	c := &Cases{
		Turning75: n, Over75: n, Turning70: n, NoLongerPoor: n, Served: n,
		DeadPaid: n, LeftPaid: n, DeadStopped: n, Namesakes: n,
	}
	for range n {
		c.Duplicates = append(c.Duplicates, SameNumber, Accents, YearForDate, SwappedDate, TypingError)
	}
	return c
}

// records returns how many records of residents the cases add.
func (c *Cases) records() int {
	return c.Turning75 + c.Over75 + c.Turning70 + c.NoLongerPoor + c.Served + c.DeadPaid + c.LeftPaid + c.DeadStopped +
		2*c.Namesakes + 2*len(c.Duplicates)
}

func (g *generator) plant(c *Cases) {
	g.plantPensions(c)
	g.plantDepartures(c)
	for _, kind := range c.Duplicates {
		g.Truth.Duplicates = append(g.Truth.Duplicates, Duplicate{g.duplicate(kind), kind})
	}
}

func (g *generator) plantPensions(c *Cases) {
	t, next := &g.Truth, g.month(1)
	turning := func(age int) time.Time { return next.AddDate(-age, 0, g.IntN(28)) }
	for i := range c.Turning75 {
		p := g.elder(g.household(anyHousehold), turning(75))
		if i%3 == 1 && next.Month() == time.January {
			p.Born = time.Time{}
		}
		t.Turning75 = append(t.Turning75, p)
	}
	for i := range c.Over75 {
		p := g.elder(g.household(anyHousehold), g.dayAtAge(77+g.IntN(10)))
		if i%2 == 1 {
			p.Born = time.Time{}
		}
		t.Over75 = append(t.Over75, p)
	}
	for range c.Turning70 {
		h := g.household(func(h *Household) bool { return h.Classes[1] != "" })
		t.Turning70 = append(t.Turning70, g.elder(h, turning(70)))
	}
	for range c.NoLongerPoor {
		h := g.household(func(h *Household) bool { return h.Classes[1] == "" })
		h.Classes[0] = households.Poor
		t.NoLongerPoor = append(t.NoLongerPoor, g.elder(h, g.dayAtAge(72)))
	}
	for i := range c.Served {
		p := g.elder(g.household(anyHousehold), turning(75))
		g.pay(p, []households.PaymentKind{households.Pension, households.SocialAllowance}[i%2])
		t.Served = append(t.Served, p)
	}
}

func (g *generator) plantDepartures(c *Cases) {
	t := &g.Truth
	paid := func() *Payment {
		return g.pay(g.elder(g.household(anyHousehold), g.dayAtAge(78+g.IntN(12))), households.SocialPension)
	}
	lately := func() time.Time { return g.Today.AddDate(0, 0, -3-g.IntN(20)) }
	for range c.DeadPaid {
		payment := paid()
		payment.Person.Died = lately()
		t.DeadPaid = append(t.DeadPaid, payment)
	}
	for range c.LeftPaid {
		payment := paid()
		payment.Person.Left = lately()
		t.LeftPaid = append(t.LeftPaid, payment)
	}
	for range c.DeadStopped {
		payment := paid()
		payment.Until = g.month(-2)
		payment.Person.Died = payment.Until.AddDate(0, 0, g.IntN(28))
		t.DeadStopped = append(t.DeadStopped, payment)
	}
	for range c.Namesakes {
		living := paid().Person
		living.Born, living.Number = time.Time{}, ""
		dead := living.copyInto(g.household(func(h *Household) bool {
			return h.Hamlet == living.Household.Hamlet && !h.hasName(living.Name)
		}))
		dead.Died = lately()
		t.Namesakes = append(t.Namesakes, Pair{dead, living})
	}
}

func anyHousehold(*Household) bool { return true }

// household draws a household that passes a test, if possible one whose head is young enough to have a living parent
// and has none yet. A commune too small to have any gives some other household.
func (g *generator) household(suits func(*Household) bool) *Household {
	start := g.IntN(len(g.Households))
	found := g.Households[start]
	for i := range g.Households {
		h := g.Households[(start+i)%len(g.Households)]
		if !suits(h) {
			continue
		}
		if found = h; g.Today.Year()-h.Members[0].Year < 52 && !h.has(father) && !h.has(mother) {
			break
		}
	}
	return found
}

// elder adds a head's parent with a day of birth and an identity number.
func (g *generator) elder(h *Household, born time.Time) *Person {
	female := g.chance(0.6)
	return g.documented(h, parent(female), female, born)
}

func (g *generator) documented(h *Household, relation string, female bool, born time.Time) *Person {
	p := g.add(h, relation, female, born)
	p.Born, p.Number = born, g.number(p)
	return p
}

func (p *Person) copyInto(h *Household) *Person {
	second := *p
	second.Household = h
	h.Members = append(h.Members, &second)
	return &second
}

// duplicate adds a young adult twice, so that no duplicate has anything to do with pensions.
func (g *generator) duplicate(kind DuplicateKind) Pair {
	month := 1 + g.IntN(12)
	born := date(g.Today.Year()-20-g.IntN(8), time.Month(month), 1+(month+g.IntN(11))%12)
	home := g.household(func(h *Household) bool { return g.Today.Year()-h.Members[0].Year > 46 })
	first := g.documented(home, child, kind == SameNumber || g.chance(0.5), born)
	if kind == SameNumber {
		second := first.copyInto(g.household(func(h *Household) bool {
			return h.Hamlet != home.Hamlet && !h.hasName(first.Name) && g.Today.Year()-h.Members[0].Year > 46
		}))
		second.Relation = "Con dâu"
		return Pair{first, second}
	}
	second := first.copyInto(home)
	second.Number = ""
	switch kind {
	case Accents:
		second.Name = withAnotherTone(first.Name)
	case YearForDate:
		second.Born = time.Time{}
	case SwappedDate:
		second.Born = date(born.Year(), time.Month(born.Day()), month)
	case TypingError:
		letters := []rune(first.Name)
		second.Name = first.Name + string(letters[len(letters)-1])
	}
	return Pair{first, second}
}

// withAnotherTone changes the tone of a name's last word.
func withAnotherTone(name string) string {
	const tones, acute, grave = "\u0300\u0301\u0303\u0309\u0323", "\u0301", "\u0300"
	cut := strings.LastIndex(name, " ")
	word := norm.NFD.String(name[cut:])
	if at := strings.IndexAny(word, tones); at >= 0 {
		other := acute
		if strings.HasPrefix(word[at:], acute) {
			other = grave
		}
		return name[:cut] + norm.NFC.String(word[:at]+other+word[at+len(acute):])
	}
	at := strings.IndexAny(word, "aeiouyAEIOUY") + 1
	if rest := word[at:]; rest != "" && rest[0] >= 0x80 { // a tone follows the vowel's own mark
		at += len(acute)
	}
	return name[:cut] + norm.NFC.String(word[:at]+acute+word[at:])
}
