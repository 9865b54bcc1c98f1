package reception

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Person is a citizen who appears in the office's records. Times counts those records, and Last is the newest one, from
// which the details come.
type Person struct {
	Name, Number, Phone, Address, Email string
	Born                                string // "1996-12-23", or the year alone
	Times                               int
	Last                                *engine.View

	isUnclear bool // the name has no accents, and fits two people whom accents tell apart
}

// searched is how many records of a collection one search for people looks at, the newest.
const searched = engine.MaxPage

// People searches for citizens by words or digits, the last as a prefix. It returns each person once: those whose whole
// name was typed, and then the others, the newest first.
func (d *Desk) People(ctx context.Context, words string, limit int) ([]Person, error) {
	found, err := d.search(ctx, words)
	if err != nil {
		return nil, err
	}
	return d.peopleIn(ctx, found, words, limit)
}

// peopleIn is People for records that were already found.
func (d *Desk) peopleIn(ctx context.Context, found []*engine.View, words string, limit int) (_ []Person, err error) {
	all := crowd{words: words}
	for _, p := range d.persons(found) {
		all.add(p)
	}
	sortByTypedName(all.people, words, func(p Person) string { return p.Name })
	all.people, err = d.onceEach(ctx, all.people)
	return all.first(limit), err
}

// crowd collects the distinct people who match a search.
type crowd struct {
	words  string
	people []Person
}

// first returns up to limit of the people, without years of birth that were read from a number which two of them share.
func (w *crowd) first(limit int) []Person {
	people := w.people[:min(limit, len(w.people))]
	for i := range people {
		for _, other := range w.people {
			people[i].doubtYear(other)
		}
	}
	return people
}

func (w *crowd) add(p Person) {
	if !p.has(w.words) {
		return // the words match another part of the record
	}
	i := slices.IndexFunc(w.people, p.same)
	if i < 0 {
		w.people = append(w.people, p)
		return
	}
	w.people[i].fill(p)
	rest := w.people[i+1:] // one may have stood there twice, until this record had both number and telephone
	for _, other := range rest {
		if other.same(p) {
			w.people[i].fill(other)
		}
	}
	w.people = append(w.people[:i+1], slices.DeleteFunc(rest, p.same)...)
}

// ownRecords returns one person's records, newest first, without those of people who were merged with her. They match
// by identity number and name, or by name and telephone if no number is known. A number without a name matches all
// records that have it.
func (d *Desk) ownRecords(ctx context.Context, of Person) (views []*engine.View, err error) {
	found, err := d.search(ctx, slices.Compact([]string{of.Number, of.Name})...) // an older record may lack the number
	all := d.persons(found)
	of.isUnclear = of.fitsTwoOf(withAccents(all))
	for _, p := range all {
		if p.same(of) {
			views = append(views, p.Last)
		}
	}
	return views, err
}

// PersonOf returns the person whom a record is about, with all their records, newest first.
func (d *Desk) PersonOf(ctx context.Context, v *engine.View) (p Person, views []*engine.View, err error) {
	c, ok := d.Pack().Collection(v.Collection)
	if ok && c.ID == duplicates.Residents {
		if resident, named := duplicates.PersonIn(c, v.ID, v.Values); named {
			return d.residentOf(ctx, v, resident)
		}
	}
	if ok && c.Person != nil {
		p = personOf(c, v)
	}
	if p.Name == "" {
		return p, nil, node.Errorf(node.NotFound, "Hồ sơ này không ghi tên người dân.", "this record doesn't say whom it is about")
	}
	views, err = d.ownRecords(ctx, p)
	for _, other := range views {
		if other.ID == v.ID {
			continue
		}
		c, _ := d.Pack().Collection(other.Collection)
		p.fill(personOf(c, other))
	}
	if err == nil {
		p, views, err = d.withMerged(ctx, p, views)
	}
	if err != nil || isDay(p.Born) {
		return p, views, err
	}
	found, err := d.search(ctx, p.Number)
	for _, other := range d.persons(found) {
		p.doubtYear(other)
	}
	return p, views, err
}

func newestFirst(a, b *engine.View) int { return cmp.Compare(b.CreatedMS, a.CreatedMS) }

// search returns the records about people that match any of some texts.
func (d *Desk) search(ctx context.Context, texts ...string) (found []*engine.View, err error) {
	for _, words := range texts {
		for _, c := range d.Pack().Collections {
			if c.Person == nil || withoutYears(words) == "" {
				continue
			}
			page, err := d.searchByName(ctx, c, engine.Query{Text: withoutYears(words), Limit: searched}, words)
			if err != nil {
				return nil, err
			}
			found = append(found, page.Items...)
		}
	}
	return found, nil
}

// persons returns the person of each record once, newest first.
func (d *Desk) persons(of []*engine.View) (all []Person) {
	seen := map[crdt.RecordID]bool{}
	for _, v := range slices.SortedStableFunc(slices.Values(of), newestFirst) {
		if c, _ := d.Pack().Collection(v.Collection); c.Person != nil && !seen[v.ID] {
			if p := personOf(c, v); p.Name != "" {
				all, seen[v.ID] = append(all, p), true
			}
		}
	}
	accented := withAccents(all)
	for i, p := range all {
		all[i].isUnclear = p.fitsTwoOf(accented)
	}
	return all
}

func withAccents(people []Person) []Person {
	return slices.DeleteFunc(slices.Clone(people), func(p Person) bool { return !names.HasAccents(p.Name) })
}

// fitsTwoOf reports whether a person without accents may be either of two, whom she must not make one.
func (p Person) fitsTwoOf(accented []Person) bool {
	if names.HasAccents(p.Name) {
		return false
	}
	p.isUnclear = false
	first := slices.IndexFunc(accented, p.same)
	return first >= 0 && slices.ContainsFunc(accented[first+1:], func(o Person) bool {
		return names.AccentsDiffer(accented[first].Name, o.Name) && p.same(o) && !o.same(accented[first])
	})
}

// withoutYears removes years of birth from a search, since they find no record. A year alone gives "".
func withoutYears(words string) string {
	all := fold.Words(words)
	rest := slices.DeleteFunc(slices.Clone(all), func(w string) bool {
		return len(w) == 4 && (strings.HasPrefix(w, "19") || strings.HasPrefix(w, "20")) && strings.Trim(w, "0123456789") == ""
	})
	if len(rest) == len(all) && len(all) > 0 {
		return words
	}
	return strings.Join(rest, " ")
}

func personOf(c *schema.Collection, v *engine.View) Person {
	p := Person{
		Name: fields.Text(c.Person.Name).Get(v.Values), Phone: fields.Text(c.Person.Phone).Get(v.Values),
		Number:  households.WithoutFiller(fields.Text(c.Person.Number).Get(v.Values)),
		Address: fields.Text(c.Person.Address).Get(v.Values), Email: fields.Text(c.Person.Email).Get(v.Values),
		Born: fields.Text(c.Person.Born).Get(v.Values), Times: 1, Last: v,
	}
	if born, ok := c.Field(c.Person.Born); ok && p.Born == "" {
		if year, known := fields.Number(born.Year).Lookup(v.Values); known {
			p.Born = strconv.FormatInt(year, 10)
		}
	}
	p.Born = cmp.Or(p.Born, birthYear(p.Number))
	return p
}

// birthYear returns the year of birth in a 12-digit identity number. Its fourth digit encodes the century and the sex,
// and the next two are the year.
func birthYear(number string) string {
	n := schema.Number(number)
	if len(n) != 12 {
		return ""
	}
	century := []string{"19", "20", "21", "22", "23"}[int(n[3]-'0')/2]
	return century + n[4:6]
}

// same reports whether two records mean one person: one name with one number, or where one of them lacks the
// number, with one telephone; with neither, at one address. A name alone is not enough, because many people have it.
// Nor is a number alone, because it may have been mistyped or copied from the wrong card. Without a shared number,
// accents tell people apart.
func (p Person) same(o Person) bool {
	if p.Number != "" && o.Number != "" {
		return p.sharesNumber(o) && !p.namesDiffer(o)
	}
	if !names.Same(p.Name, o.Name) || p.birthdaysDiffer(o) || names.AccentsDiffer(p.Name, o.Name) ||
		(p.isUnclear || o.isUnclear) && !names.SameWithAccents(p.Name, o.Name) {
		return false
	}
	if p.Phone != "" && o.Phone != "" {
		return foldedWords(p.Phone) == foldedWords(o.Phone)
	}
	if p.Address == "" && o.Address == "" {
		return p.Number+o.Number+p.Phone+o.Phone == ""
	}
	return foldedWords(p.Address) == foldedWords(o.Address)
}

func (p Person) sharesNumber(o Person) bool {
	return p.Number != "" && foldedWords(p.Number) == foldedWords(o.Number)
}

// namesDiffer reports whether two people's names are both known and differ, ignoring accents, case, signs and spaces.
func (p Person) namesDiffer(o Person) bool {
	return p.Name != "" && o.Name != "" && !names.Same(p.Name, o.Name)
}

func (p Person) birthdaysDiffer(o Person) bool {
	return isDay(p.Born) && isDay(o.Born) && p.Born != o.Born
}

// doubtYear drops a year of birth that was only read from a number which another person has too.
func (p *Person) doubtYear(o Person) {
	if p.sharesNumber(o) && p.namesDiffer(o) && p.Born == birthYear(p.Number) {
		p.Born = ""
	}
}

// fill completes a person's missing details from an older record.
func (p *Person) fill(old Person) {
	p.Times += old.Times
	p.Number, p.Phone, p.Address = cmp.Or(p.Number, old.Number), cmp.Or(p.Phone, old.Phone), cmp.Or(p.Address, old.Address)
	p.Email = cmp.Or(p.Email, old.Email)
	if len(old.Born) > len(p.Born) {
		p.Born = old.Born
	}
}

// has reports whether search words match the person's name, identity number, telephone, address or date of birth.
func (p Person) has(words string) bool {
	number := schema.Number(words)
	if number != "" && (strings.HasPrefix(foldedWords(p.Number), number) || strings.HasPrefix(foldedWords(p.Phone), number)) {
		return true
	}
	own := fold.Words(strings.Join([]string{p.Name, p.Number, foldedWords(p.Number), p.Phone, foldedWords(p.Phone), p.Address, p.Born}, " "))
	return names.Match(own, fold.Words(words))
}
