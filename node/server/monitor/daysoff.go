package monitor

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// The days that an office enters for itself.
const (
	daysCollection             = "office_days"
	dayField       fields.Text = "Ngay"
	worksField     fields.Flag = "LamViec"
)

// DaysOff has the days by which each office is expected, as [lastseen.DaysOff] returns them.
type DaysOff struct {
	common map[string]bool
	own    map[string]map[string]bool // by the codes of the communes that have entered some
}

// Of returns a commune's days, or with "" those that hold for all. The caller must not change the map.
func (d DaysOff) Of(commune string) map[string]bool {
	if own, has := d.own[commune]; has {
		return own
	}
	return d.common
}

// ReadDaysOff returns the days of the pack and of the province's rules, and over them each office's own.
func ReadDaysOff(env part.Env) (DaysOff, error) {
	calendar, err := provinceCalendar(env)
	if err != nil {
		return DaysOff{}, err
	}
	var entered []engine.Placed
	err = env.Unfiltered.EachPlaced(daysCollection, func(p engine.Placed) error {
		entered = append(entered, p)
		return nil
	})
	slices.SortStableFunc(entered, func(a, b engine.Placed) int { return cmp.Compare(a.MadeMS, b.MadeMS) })
	d := DaysOff{lastseen.DaysOff(calendar, env.Now()), map[string]map[string]bool{}}
	for _, p := range entered { // Of an office's entries for one day, the latest counts.
		commune := downlink.CommuneOf(p.Scope)
		if d.own[commune] == nil {
			d.own[commune] = maps.Clone(d.common)
		}
		d.own[commune][dayField.Get(p.Values)] = !worksField.Get(p.Values)
	}
	return d, err
}

// provinceCalendar returns the calendar of the pack and of the province's rules, from last year on.
func provinceCalendar(env part.Env) (*deadline.Calendar, error) {
	desk := &reception.Desk{Engine: withoutOwnDays{env.Unfiltered}, Pack: env.Pack, Now: env.Now}
	return desk.CalendarSince(env.Now().Year() - 1)
}

// withoutOwnDays hides the days that offices have entered.
type withoutOwnDays struct{ *engine.Engine }

func (e withoutOwnDays) EachRecord(collection string, f subset.Visit) error {
	if collection == daysCollection {
		return nil
	}
	return e.Engine.EachRecord(collection, f)
}
