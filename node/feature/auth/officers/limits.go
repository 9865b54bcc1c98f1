package officers

import (
	"slices"
	"sync"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The fields of a record that limit an officer. An older program neither shows nor writes them, so they survive its
// edits. A record without them has no limits, except that it doesn't see residents.
const (
	fieldWithheld   = "KhongDuoc"
	fieldFieldsOnly = "ChiLinhVuc"
	fieldResidents  = "XemHoDan"
)

// Limits are what an officer may not do although her roles would allow it.
type Limits struct {
	Withheld   []schema.Right // some of schema.SeparateRights
	FieldsOnly bool           // she sees only the dossiers of her fields of work, and those that are given to her

	SeesResidents bool // an administrator has given her schema.SeeResidents, which no role includes
}

func limitsOf(values map[string]any) (l Limits) {
	withheld := fields.List(fieldWithheld).Get(values)
	for _, right := range schema.SeparateRights {
		if slices.Contains(withheld, string(right)) {
			l.Withheld = append(l.Withheld, right)
		}
	}
	l.FieldsOnly = fields.Flag(fieldFieldsOnly).Get(values)
	l.SeesResidents = fields.Flag(fieldResidents).Get(values)
	return l
}

// addLimits adds an officer's limits to the values of her record, and calls fault for each invalid request field.
func (f Officer) addLimits(values map[string]any, fault func(place, vi, en string)) {
	values[fieldWithheld], values[fieldFieldsOnly], values[fieldResidents] = nil, nil, nil
	var withheld []string
	for _, right := range schema.SeparateRights {
		if slices.Contains(f.Withheld, right) {
			withheld = append(withheld, string(right))
			values[fieldWithheld] = withheld
		}
	}
	if f.FieldsOnly {
		values[fieldFieldsOnly] = true
	}
	if f.SeesResidents {
		values[fieldResidents] = true
	}
	if f.FieldsOnly && len(f.Fields) == 0 {
		fault("fields", "hãy chọn ít nhất một lĩnh vực, hoặc bỏ giới hạn", "choose a field of work, or lift the limit")
	}
}

// ExceedsLimitsOf reports whether an officer has a separate right, or sees a field of work, that she didn't before.
func (f Officer) ExceedsLimitsOf(before Officer) bool {
	regained := func(right schema.Right) bool { return !slices.Contains(f.Withheld, right) }
	isNew := func(field string) bool { return !slices.Contains(before.Fields, field) }
	return slices.ContainsFunc(before.Withheld, regained) || f.SeesResidents && !before.SeesResidents ||
		before.FieldsOnly && (!f.FieldsOnly || slices.ContainsFunc(f.Fields, isNew))
}

// officerCache holds the officers as of one revision of their records.
type officerCache struct {
	sync.Mutex
	memo.Cache[memo.Daily, []Officer]
}

func (o *Office) cached() ([]Officer, error) {
	o.cache.Lock()
	defer o.cache.Unlock()
	return o.cache.Get(memo.Daily{Revision: o.Engine.Revision(Collection), Day: o.today()}, o.List)
}

// Find returns the officer with a handle, or the zero Officer. It is cheap enough for every request.
func (o *Office) Find(id string) (Officer, error) {
	all, err := o.cached()
	if i := find(all, id); err == nil && i >= 0 {
		return all[i], nil
	}
	return Officer{}, err
}

// Unsettled returns the accounts that are undecided or wait for a review. It is cheap enough for every request.
func (o *Office) Unsettled() ([]Officer, error) {
	all, err := o.cached()
	isSettled := func(f Officer) bool { return !f.Undecided && len(f.InReview()) == 0 }
	return slices.DeleteFunc(slices.Clone(all), isSettled), err
}
