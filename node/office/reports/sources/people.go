package sources

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file counts households and residents. A report leaves the office, so it gets their numbers and never their rows.

// ranges are what a tie can choose of an age or a size. The law counts children up to 15, and the elderly from 60.
var ranges = map[string][]string{
	listing.Age:  {"-5", "-15", "6-15", "16-59", "60-", "70-74", "75-", "80-", "90-", "100-"},
	listing.Size: {"1-1", "2-4", "5-"},
}

// countedOnly returns a register of people as reports see it, without any field that names somebody, or else nil.
func countedOnly(c *schema.Collection) *schema.Collection {
	derived := listing.Fields(c.ID, 0)
	if derived == nil {
		return nil
	}
	derived = slices.DeleteFunc(derived, func(f *schema.Field) bool { return f.Name == listing.Born })
	if sex, has := c.Field("GioiTinh"); has {
		derived = append(derived, sex)
	}
	hamlet, _ := c.Field(households.FieldHamlet)
	return c.WithFields(append(derived, hamlet))
}

// rangeLabel returns the words for the code of a range, such as "từ 80".
func rangeLabel(code string) (_ node.Text, ok bool) {
	least, most, ok := listing.Range(code)
	switch {
	case !ok:
	case least == most:
		return node.Textf("%d", "%d", least), true
	case code[len(code)-1] == '-':
		return node.Textf("từ %d trở lên", "%d or more", least), true
	}
	return node.Textf("từ %d đến %d", "%d to %d", least, most), ok
}

// CountsPeople reports whether a source, which may be nil, counts those who live here today, whatever the period.
func (s *Source) CountsPeople() bool {
	return s != nil && s.register != nil && s.register.collection.Confidential
}

// whyNotWhole says what keeps a count from being whole.
func whyNotWhole(n listing.Tally) node.Text {
	switch {
	case n.Unlisted > 0 || n.All == 0:
		return node.Textf("còn thiếu danh sách nhân khẩu", "a list of residents is missing")
	case n.Unknown > 0:
		return node.Textf("có ít nhất %d, còn %d chưa rõ", "there are at least %d, and %d unknown", n.Found, n.Unknown)
	}
	return node.Textf("có ít nhất %d, còn %d dòng của danh sách hộ nghèo chưa rõ là hộ nào",
		"there are at least %d, and %d of the poverty list's rows without a household", n.Found, n.Unplaced)
}

// countPeople fills a cell from the roll if that knows the whole number, and else says what it lacks.
func (c *counter) countPeople(t *tally) {
	hamlet := ""
	for _, item := range c.pack.CodeLists[schema.HamletList].Items {
		if form.Plain(item.Label.VI) == t.hamlet && !c.pack.Successors.Hamlets.IsMerged(item.Code) {
			if hamlet != "" {
				return // Two hamlets differ only in their accents.
			}
			hamlet = item.Code
		}
	}
	if c.Roll == nil || hamlet == "" && t.hamlet != "" {
		return
	}
	count := func(s *Source) (int64, bool) {
		var where []listing.Condition
		for _, cond := range s.where {
			where = append(where, listing.Condition{Field: cond.field, Codes: cond.codes, Not: cond.not})
		}
		n, whole := listing.Count(c.Roll, t.register.ID, hamlet, where)
		if !whole {
			c.found[t.ref] = Found{Lacks: whyNotWhole(n)}
		}
		return int64(n.Found), whole
	}
	total, known := count(t.Source)
	if t.total = total; known && t.whole != nil {
		t.among, known = count(t.whole)
	}
	if c.used[t.register] = true; known {
		c.finish(t)
	}
}
