package benefits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// decisionFields are where a record keeps what an officer has decided about it. Residents and payments both have them.
type decisionFields struct {
	fields.Collection
	Kind   fields.Text `field:"QuyetDinh"`
	Why    fields.Text `field:"LyDoQuyetDinh"`
	By     fields.Text `field:"NguoiQuyetDinh"`
	Day    fields.Text `field:"NgayQuyetDinh"`
	Ground fields.Text `field:"CanCuQuyetDinh"`
}

var (
	residentDecisions = fields.Declare[decisionFields](households.Residents, "")
	paymentDecisions  = fields.Declare[decisionFields](households.Payments, "")
)

// decision is what an officer has decided about a resident or a row. Its zero value is none.
type decision struct {
	kind, why, by, day string
	ground             string // what was true when she decided; its form depends on the kind
}

func (f decisionFields) read(values map[string]any) decision {
	return decision{
		kind: f.Kind.Get(values), why: f.Why.Get(values), by: f.By.Get(values), day: f.Day.Get(values),
		ground: f.Ground.Get(values),
	}
}

func (f decisionFields) values(d decision) []fields.Value {
	return []fields.Value{
		f.Kind.Set(d.kind), f.Why.Set(d.why), f.By.Set(d.by), f.Day.Set(d.day), f.Ground.Set(d.ground),
	}
}

// person is a resident with all records that were merged into hers.
type person struct {
	households.Resident // the record that was kept, completed from the others

	records  []households.ID
	names    []string // their keys
	numbers  []string
	decision decision // the latest in any of her records
	head     string   // the name of her household's head
}

// clone returns a copy to keep. The original's texts lie among those of all other residents, and would each keep a
// whole page of memory from being returned.
func (p *person) clone() *person {
	c := *p
	c.records, c.names, c.numbers = slices.Clone(p.records), cloneTexts(p.names), cloneTexts(p.numbers)
	for _, text := range []*string{
		&c.Name, &c.Sex, &c.Number, &c.Relation, &c.Hamlet, &c.Ethnicity, &c.Phone, &c.Since, &c.Note, &c.head,
		(*string)(&c.Born), (*string)(&c.Status),
	} {
		*text = strings.Clone(*text)
	}
	return &c
}

func cloneTexts(texts []string) (clones []string) {
	for _, text := range texts {
		clones = append(clones, strings.Clone(text))
	}
	return clones
}

func (p *person) isGone() bool { return p.Status != households.Present }

// seemsGone includes a death that nobody has confirmed, whichever list notes it.
func (p *person) seemsGone() bool { return p.isGone() || p.isSaidDead() }

// isSaidDead reports whether a list has noted her death, and no officer has confirmed it.
func (p *person) isSaidDead() bool {
	var note string
	switch p.Status {
	case households.Unlisted:
		note = p.Note
	case households.Present: // A poverty list changes nobody's status.
		note, _ = households.SplitNote(p.Note)
	}
	died, _ := households.DeathIn(note)
	return died
}

// add takes in one of the person's records.
func (p *person) add(r households.Resident, d decision, kept bool) {
	first := len(p.records) == 0
	p.records = append(p.records, r.ID)
	if name := names.Key(r.Name); !slices.Contains(p.names, name) {
		p.names = append(p.names, name)
	}
	if number := schema.Number(r.Number); number != "" && !slices.Contains(p.numbers, number) {
		p.numbers = append(p.numbers, number)
	}
	if d.day > p.decision.day {
		p.decision = d
	}
	if first {
		p.Resident = r
		return
	}
	other := r
	if kept {
		p.Resident, other = r, p.Resident
	}
	p.Number, p.Phone, p.Sex = cmp.Or(p.Number, other.Number), cmp.Or(p.Phone, other.Phone), cmp.Or(p.Sex, other.Sex)
	p.Note = cmp.Or(p.Note, other.Note)
	if p.Born == "" || other.Born.IsDay() && string(p.Born) == other.Born.Year() {
		p.Born = other.Born
	}
}

// row is a row of the payment list, with the people whom it may be about.
type row struct {
	households.Payment
	decision decision

	// owners are whom it is about for certain. There are several only while one person's records wait to be merged.
	owners []*person
	// candidates are whom it may be about, if it has no owner.
	candidates []*person
}

// commune is the registers in memory. It lives only while a survey or a roll is made.
type commune struct {
	summary Findings
	outlook pension.Outlook
	people  []*person
	rows    []*row
	owned   map[*person][]*row                  // the rows that are each person's for certain
	reviews map[households.ID]households.Review // by household, the one that counts
	notPoor map[households.ID]bool              // the households that a review in force has found so
	homes   map[households.ID]households.Household
	listed  []households.Review // the rows of poverty lists for which no household was found
}

func readCommune(
	settings, from households.Reader, pack *schema.Pack, merges *duplicates.Groups, now time.Time,
) (c *commune, err error) {
	c = &commune{reviews: map[households.ID]households.Review{}, notPoor: map[households.ID]bool{}}
	if c.outlook, err = pension.Read(settings, pack, now); err != nil {
		return nil, err
	}
	rule := c.outlook.Today()
	c.summary = Findings{
		Today: now.Format(time.DateOnly), Amount: rule.Amount, NextMonth: addMonths(now.Format(monthLayout), 1),
		PaymentsDue: fmt.Sprintf("%s-%02d", now.Format(monthLayout), rule.ListDay),
	}
	from = merges.AtHome(from)
	if err := c.readPeople(from, pack, merges); err != nil {
		return nil, err
	}
	if err := c.readHomes(from); err != nil {
		return nil, err
	}
	if err := c.readReviews(from, pack, rule.LatestRound(now)); err != nil {
		return nil, err
	}
	if len(c.people) == 0 { // Then no row can be matched, and nothing is asked about.
		c.listed = nil
		return c, nil
	}
	if err := c.readRows(from, pack); err != nil {
		return nil, err
	}
	c.matchRows()
	return c, c.summarise(from, pack)
}

func (c *commune) readPeople(from households.Reader, pack *schema.Pack, merges *duplicates.Groups) error {
	byID := map[households.ID]*person{}
	elsewhere := map[*person]households.Resident{} // the whereabouts of those whose kept record doesn't give them
	err := from.EachRecord(households.Residents, func(id households.ID, _ int64, values map[string]any) error {
		r := households.ResidentOf(id, values)
		if r.Name == "" { // She was erased.
			return nil
		}
		r.Hamlet = pack.Successors.Hamlets.Successor(r.Hamlet)
		kept := merges.Kept(duplicates.Resident(id)).ID
		if byID[kept] == nil {
			byID[kept] = &person{}
			c.people = append(c.people, byID[kept])
		}
		byID[kept].add(r, residentDecisions.read(values), kept == id)
		if kept != id && merges.Whereabouts(id) == id {
			elsewhere[byID[kept]] = r
		}
		return nil
	})
	for p, r := range elsewhere {
		p.Resident = p.WithWhereabouts(r)
	}
	return err
}

func (c *commune) readHomes(from households.Reader) error {
	c.homes = map[households.ID]households.Household{}
	err := households.EachHousehold(from, func(h households.Household) { c.homes[h.ID] = h })
	for _, p := range c.people {
		p.head = c.homes[p.Household].Head
	}
	return err
}

// readReviews takes each household's newest review up to a year. A round's results come in a few hamlets or households
// at a time, so one from the year before still counts. Older ones don't.
func (c *commune) readReviews(from households.Reader, pack *schema.Pack, latest int) error {
	err := households.EachReview(from, func(r households.Review) {
		if r.Name != "" {
			r.Hamlet = pack.Successors.Hamlets.Successor(r.Hamlet)
			c.listed = append(c.listed, r)
		}
		if r.Year <= latest && r.Year >= c.reviews[r.Household].Year && r.Household != (households.ID{}) {
			c.reviews[r.Household], c.summary.Round = r, max(c.summary.Round, r.Year)
		}
	})
	for home, r := range c.reviews {
		if r.Class == households.NotPoor || r.Year < c.summary.Round-1 {
			c.notPoor[home] = r.Year >= c.summary.Round-1
			delete(c.reviews, home)
		}
	}
	return err
}

func (c *commune) readRows(from households.Reader, pack *schema.Pack) error {
	return from.EachRecord(households.Payments, func(id households.ID, _ int64, values map[string]any) error {
		if p := households.PaymentOf(id, values); p.Name != "" {
			p.Hamlet = pack.Successors.Hamlets.Successor(p.Hamlet)
			c.rows = append(c.rows, &row{Payment: p, decision: paymentDecisions.read(values)})
		}
		return nil
	})
}

func (c *commune) summarise(from households.Reader, pack *schema.Pack) error {
	s := &c.summary
	s.HasList, s.HasPayments = true, len(c.rows) > 0
	homes := map[households.ID]bool{}
	for _, p := range c.people {
		if p.isGone() {
			continue
		}
		s.People++
		homes[p.Household] = true
		if p.Born == "" {
			s.Undated++
		}
	}
	delete(homes, households.ID{})
	s.Households = len(homes)
	var err error
	if s.Partial, err = households.HasUnfinishedImport(from); err != nil {
		return err
	}
	residents, err := households.SourceOf(from, pack, households.ResidentList, "")
	if err != nil {
		return err
	}
	s.Source, s.ListDate, s.ListLatest = residents.Names, residents.Oldest, residents.Latest
	payments, err := households.SourceOf(from, pack, households.PaymentList, "")
	if err != nil {
		return err
	}
	newest, err := households.NewestCopy(from, households.PaymentList)
	s.PaymentDate, s.PaymentLatest = payments.Oldest, newest.Date
	return err
}

const monthLayout = "2006-01"

// monthOf returns the month of a day, or "" for no day.
func monthOf(day string) string { return day[:min(len(day), len(monthLayout))] }

// addMonths returns "" for what is no month.
func addMonths(month string, n int) string {
	first, err := time.Parse(monthLayout, month)
	if err != nil {
		return ""
	}
	return first.AddDate(0, n, 0).Format(monthLayout)
}
