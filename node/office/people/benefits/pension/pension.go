// Package pension holds the rules of the social pension (trợ cấp hưu trí xã hội), and works out from which day a person
// is old enough for it.
//
// The rules are dated data. They are the rows of the settings collection pension_rules, which the pack, the province
// and the office may each add to (see package rules). A row changes only the values that it fills in.
package pension

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection is the settings collection with the rules.
const Collection = "pension_rules"

var stored = fields.Declare[struct {
	fields.Collection
	Age         fields.Number `field:"Tuoi"`
	LowerAge    fields.Number `field:"TuoiHoNgheo"`
	Classes     fields.Text   `field:"LoaiHo"`
	Amount      fields.Number `field:"MucTroCap"`
	YearOnly    fields.Text   `field:"ChiCoNamSinh"`
	RoundMonth  fields.Number `field:"ThangRaSoat"`
	MonthsAhead fields.Number `field:"SoThangXemTruoc"`
	ListDay     fields.Number `field:"NgayGuiDanhSach"`
	Basis       fields.Text   `field:"CanCu"`
}](Collection, "")

// Rule is what holds on one day.
type Rule struct {
	Age         int
	LowerAge    int    // in a household of one of Classes
	Classes     string // a code of the list HoDuocHuongSom
	Amount      int64  // đồng a month
	YearOnly    string // the assumed birthday of a person with only a year of birth, such as "01-01"
	RoundMonth  int    // the month of its own year from which a round of the poverty review counts
	MonthsAhead int    // how many months after the present one are searched
	ListDay     int    // the day of the month before which next month's payment list is due
	Basis       string // the text behind the latest change
}

// AgeFor returns the age from which a member of a household of a class is entitled.
func (r Rule) AgeFor(class households.Class) int {
	if class == households.Poor && r.Classes != "none" ||
		class == households.NearPoor && r.Classes == "poor-and-near-poor" {
		return min(r.Age, r.LowerAge)
	}
	return r.Age
}

// LatestRound returns the year of the latest poverty review that may count on a day.
func (r Rule) LatestRound(day time.Time) int {
	if int(day.Month()) < r.RoundMonth {
		return day.Year() - 1
	}
	return day.Year()
}

// Birth is a date of birth. Day is empty if only the year is known, and Year is 0 if nothing is.
type Birth struct {
	Day  string // such as "1952-01-09"
	Year int
}

// Reaches returns the day on which a person reaches an age. Who was born on 29 February does so on 1 March, unless the
// year is a leap year. It returns "" if her birth isn't known.
func (r Rule) Reaches(born Birth, age int) string {
	day, err := time.Parse(time.DateOnly, cmp.Or(born.Day, fmt.Sprintf("%04d-%s", born.Year, r.YearOnly)))
	if err != nil || day.Year() == 0 {
		return ""
	}
	return day.AddDate(age, 0, 0).Format(time.DateOnly)
}

// AgeOn returns the highest age that a person [Rule.Reaches] by a day, or -1 if her birth isn't known or lies ahead.
func (r Rule) AgeOn(born Birth, day string) int {
	year, birthday := born.Year, r.YearOnly
	if text, rest, isDay := strings.Cut(born.Day, "-"); isDay {
		ofDay, err := strconv.Atoi(text)
		if err != nil {
			return -1
		}
		year, birthday = ofDay, rest
	}
	text, today, _ := strings.Cut(day, "-")
	thisYear, err := strconv.Atoi(text)
	if err != nil || year == 0 {
		return -1
	}
	if birthday > today {
		year++
	}
	return max(thisYear-year, -1)
}

// Period is a run of days with one rule.
type Period struct {
	Rule
	From, Until string // its first and its last day
}

// Outlook is the rules from today to the end of the last month that is searched. The first period begins today.
type Outlook []Period

// Read returns the outlook of an office on a day.
func Read(records rules.Records, pack *schema.Pack, today time.Time) (Outlook, error) {
	words, err := rules.Words(records, pack, Collection)
	if err != nil {
		return nil, err
	}
	day := today.Format(time.DateOnly)
	rule := ruleOn(words, day)
	end := time.Date(today.Year(), today.Month()+time.Month(rule.MonthsAhead)+1, 0, 0, 0, 0, 0, time.UTC)
	outlook := Outlook{{Rule: rule, From: day}}
	for next := time.Date(today.Year(), today.Month(), today.Day(), 0, 0, 0, 0, time.UTC); !next.After(end); {
		day = next.Format(time.DateOnly)
		if rule = ruleOn(words, day); rule != outlook[len(outlook)-1].Rule {
			outlook = append(outlook, Period{Rule: rule, From: day})
		}
		outlook[len(outlook)-1].Until = day
		next = next.AddDate(0, 0, 1)
	}
	return outlook, nil
}

func ruleOn(words []rules.Word, day string) (r Rule) {
	values := map[string]any{}
	for name, w := range rules.ByField(words, day) {
		values[name] = w.Values[name]
	}
	r = Rule{
		Age: int(stored.Age.Get(values)), LowerAge: int(stored.LowerAge.Get(values)),
		Classes: stored.Classes.Get(values), Amount: stored.Amount.Get(values), YearOnly: stored.YearOnly.Get(values),
		RoundMonth: int(stored.RoundMonth.Get(values)), MonthsAhead: int(stored.MonthsAhead.Get(values)),
		ListDay: int(stored.ListDay.Get(values)), Basis: stored.Basis.Get(values),
	}
	r.MonthsAhead = min(max(r.MonthsAhead, 0), 12) // Syncing takes values that this program would refuse.
	return r
}

// Today returns the rule that holds today.
func (o Outlook) Today() Rule { return o[0].Rule }

// Entitlement says from when a person is old enough.
type Entitlement struct {
	Rule     Rule
	Age      int    // the age that entitles her: the rule's own once she has reached it, and else the lower one
	Birthday string // on which she reaches that age; it may be long ago
	From     string // today, or the later day on which she reaches the age or the rule begins
}

// Entitlement returns a person's first entitlement within the outlook, if she has one.
func (o Outlook) Entitlement(born Birth, class households.Class) (Entitlement, bool) {
	i := slices.IndexFunc(o, func(p Period) bool {
		birthday := p.Reaches(born, p.AgeFor(class))
		return birthday != "" && birthday <= p.Until
	})
	if i < 0 {
		return Entitlement{}, false
	}
	p := o[i]
	e := Entitlement{Rule: p.Rule, Age: p.AgeFor(class)}
	e.From = max(p.From, p.Reaches(born, e.Age))
	if p.Reaches(born, p.Age) <= e.From {
		e.Age = p.Age
	}
	e.Birthday = p.Reaches(born, e.Age)
	return e, true
}
