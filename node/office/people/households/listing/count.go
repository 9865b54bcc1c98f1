package listing

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/office/people/households"
)

// Condition selects the rows that have one of some codes in a field, or with Not none of them. The code of a number is
// a range such as "6-15", "80-" or "-5". The empty code stands for an unknown value.
type Condition struct {
	Field string
	Codes []string
	Not   bool
}

// Range reads the code of a number.
func Range(code string) (least, most int64, ok bool) {
	from, to, ok := strings.Cut(code, "-")
	least, fromErr := strconv.ParseInt(cmp.Or(from, "0"), 10, 64)
	most, toErr := strconv.ParseInt(cmp.Or(to, strconv.Itoa(math.MaxInt32)), 10, 64)
	return least, most, ok && fromErr == nil && toErr == nil
}

func (c Condition) judge(r row) (meets, sure bool) {
	value := r.value(c.Field)
	if value == nil {
		asked := slices.Contains(c.Codes, "")
		return asked && !c.Not, asked
	}
	has := slices.ContainsFunc(c.Codes, func(code string) bool {
		switch v := value.(type) {
		case int64:
			least, most, ok := Range(code)
			return ok && least <= v && v <= most
		case []string:
			return slices.Contains(v, code) || code == Unpaid && len(v) == 0
		}
		return value == code
	})
	sure = has || !slices.ContainsFunc(c.Codes, func(code string) bool { return r.mayHave(c.Field, code) })
	return sure && has != c.Not, sure
}

// judge reports whether a row meets all conditions. It isn't sure if that depends on what is unknown.
func judge(r row, where []Condition) (meets, sure bool) {
	sure = true
	for _, c := range where {
		meets, known := c.judge(r)
		if known && !meets {
			return false, true
		}
		sure = sure && known
	}
	return sure, sure
}

// Tally counts the rows of a list, or those of a hamlet.
type Tally struct {
	Found   int `json:"found" doc:"Those that live here, once each."`
	People  int `json:"people" doc:"The people in those."`
	Unknown int `json:"unknown" doc:"Those that may belong in the list, and of which that isn't known."`
	All     int `json:"all" doc:"Those that live in the commune."`
	Round   int `json:"round" doc:"The year of the poverty review in force; 0 if there is none."`

	Unlisted int `json:"unlisted,omitempty" doc:"The hamlets asked about that no list of residents covers."`
	Unplaced int `json:"unplaced,omitempty" doc:"If it is by poverty: the poverty lists' rows without a household."`
}

// addGaps counts what the registers lack in one of today's hamlets, or with "" in the commune.
func (t *Tally) addGaps(roll *households.Roll, hamlet string, where []Condition) {
	for _, code := range roll.Unlisted {
		if hamlet == "" || code == hamlet {
			t.Unlisted++
		}
	}
	if !slices.ContainsFunc(where, func(c Condition) bool { return c.Field == Poverty }) {
		return
	}
	for _, code := range roll.Unplaced {
		if hamlet == "" || code == hamlet || code == "" {
			t.Unplaced++
		}
	}
}

// add counts a row, and reports whether it meets the conditions.
func (t *Tally) add(r row, where []Condition) bool {
	meets, sure := judge(r, where)
	switch {
	case r.isEmpty():
		return false
	case meets:
		t.Found, t.People = t.Found+1, t.People+len(r.people())
	case !sure:
		t.Unknown++
	}
	return meets
}

// Count counts in one of today's hamlets, or with "" in the commune. If whole is false, there may be more: a list is
// missing, or a poverty list names a household that the copy lacks.
func Count(roll *households.Roll, collection, hamlet string, where []Condition) (t Tally, whole bool) {
	count := func(id households.ID, in string) {
		if hamlet != "" && in != hamlet {
			return
		}
		if r, ok := rowOf(roll, collection, id); ok && !r.isEmpty() {
			t.All++
			t.add(r, where)
		}
	}
	if t.Round = roll.Round; collection == households.Households {
		for id, home := range roll.Homes {
			count(id, home.Hamlet)
		}
	} else {
		for id, p := range roll.People {
			count(id, p.Hamlet)
		}
	}
	t.addGaps(roll, hamlet, where)
	return t, t.All > 0 && t.Unknown+t.Unlisted+t.Unplaced == 0
}
