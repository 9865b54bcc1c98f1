package numbering

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections that this package keeps, and their fields.
const (
	seriesCollection = "number_series"
	fieldID          = "Ma"
	fieldKinds       = "Loai"
	fieldHolder      = "MayGiu"
	fieldPrevious    = "MayTruoc"
	fieldReleased    = "DaThoi"
	fieldConfirmed   = "XacNhan" // in both collections
	fieldDay         = "Ngay"
	fieldExternal    = "NoiKhacCap"

	countsCollection  = "number_counts"
	fieldRun          = "DaySo"
	fieldGiven        = "DaCap"
	fieldConfirmation = "LanXacNhan"
)

// appointment is one naming of a holder, as "DEVICE/RANDOM". Naming the same machine again makes a new one.
type appointment string

func (a appointment) device() string {
	device, _, _ := strings.Cut(string(a), "/")
	return device
}

// series is a sequence of numbers that starts again each year.
type series struct {
	// id is the register's for its main series, which takes all kinds that no other series has. Another series' id is
	// "REGISTER-KIND".
	id       string
	register *schema.Collection
	kinds    []string

	holder    appointment // empty if there is none
	external  bool        // another system gives the numbers
	previous  appointment
	released  appointment // equals previous once that holder has stopped, or was given up for dead
	confirmed string      // "APPOINTMENT/INCARNATION"
	day       string      // of the last number or confirmation
}

func (sr series) isMain() bool { return sr.id == sr.register.ID }

// run names the series' numbers of one year.
func (sr series) run(year string) string { return sr.id + "/" + year }

// awaitsRelease reports whether the previous holder may still be giving numbers.
func (sr series) awaitsRelease() bool { return sr.previous != "" && sr.released != sr.previous }

// holderConfirmed reports whether the last number was confirmed for the present holder, in whatever incarnation.
func (sr series) holderConfirmed() bool {
	return strings.HasPrefix(sr.confirmed, string(sr.holder)+"/")
}

func (sr series) change(values map[string]any) engine.Change {
	values[fieldID] = sr.id
	return engine.Change{Collection: seriesCollection, Key: sr.id, Values: values}
}

// allSeries returns each register's main series, followed by its others in the order of their ids.
func (s *Service) allSeries() (all []series, err error) {
	stored := map[string]map[string]any{}
	err = s.eachKept(seriesCollection, func(values map[string]any) {
		stored[fields.Text(fieldID).Get(values)] = values
	})
	for _, c := range s.registers() {
		all = append(all, seriesFrom(c, c.ID, stored[c.ID]))
		for _, id := range slices.Sorted(maps.Keys(stored)) {
			if strings.HasPrefix(id, c.ID+"-") && stored[id][fieldKinds] != nil {
				all = append(all, seriesFrom(c, id, stored[id]))
			}
		}
	}
	return all, err
}

func (s *Service) eachKept(collection string, f func(values map[string]any)) error {
	return s.cfg.Unfiltered.EachPlaced(collection, func(r engine.Placed) error {
		if r.Scope == s.cfg.Scope {
			f(r.Values)
		}
		return nil
	})
}

func seriesFrom(c *schema.Collection, id string, values map[string]any) series {
	text := func(name fields.Text) string { return name.Get(values) }
	return series{
		id: id, register: c, kinds: fields.List(fieldKinds).Get(values), external: values[fieldExternal] == true,
		holder: appointment(text(fieldHolder)), previous: appointment(text(fieldPrevious)),
		released: appointment(text(fieldReleased)), confirmed: text(fieldConfirmed), day: text(fieldDay),
	}
}

var errNoSeries = node.Errorf(node.NotFound, "Không có dãy số này.", "there is no such series")

func (s *Service) findSeries(id string) (series, error) {
	all, err := s.allSeries()
	i := slices.IndexFunc(all, func(sr series) bool { return sr.id == id })
	if err != nil {
		return series{}, err
	}
	if i < 0 {
		return series{}, errNoSeries
	}
	return all[i], nil
}

// seriesOf returns the id of the series that numbers a kind of document. If two machines have put the kind into
// different series, all agree on the first.
func seriesOf(all []series, c *schema.Collection, kind string) string {
	for _, sr := range all {
		if sr.register.ID == c.ID && slices.Contains(sr.kinds, kind) {
			return sr.id
		}
	}
	return c.ID
}

// State says who gives a series' numbers, or what this machine waits for before it does.
type State string

// The states of a series.
const (
	Unheld    State = "unheld"    // no holder was appointed
	External  State = "external"  // another system gives the numbers, and officers record them
	Elsewhere State = "elsewhere" // another machine holds it
	Appointed State = "appointed" // this machine was appointed, and nobody has confirmed the last number yet
	Restored  State = "restored"  // this machine was restored or copied since the confirmation
	NewYear   State = "new_year"  // the clock shows a later year than the last number's
	OddClock  State = "odd_clock" // the clock shows a day before the last number's, or long after it
	Ready     State = "ready"     // this machine gives the numbers
)

// longPause is the time without a number after which the clock is doubted.
const longPause = 60 * 24 * time.Hour

func (s *Service) stateOf(sr series, today string) State {
	switch {
	case sr.external:
		return External
	case sr.holder == "":
		return Unheld
	case sr.holder.device() != s.cfg.Device:
		return Elsewhere
	case !sr.holderConfirmed():
		return Appointed
	case sr.confirmed != s.confirmation(sr.holder):
		return Restored
	case s.cfg.Clock.Doubted(): // Its own day says nothing, so dayFor judges each document's.
		return Ready
	}
	return sr.clockState(today)
}

// clockState judges this machine's day by that of the series' last number.
func (sr series) clockState(today string) State {
	last, errLast := time.Parse(time.DateOnly, sr.day)
	now, errNow := time.Parse(time.DateOnly, today)
	switch {
	case sr.day == "":
		return Ready
	case errLast != nil || errNow != nil || now.Before(last) || now.Sub(last) > longPause:
		return OddClock
	case now.Year() != last.Year():
		return NewYear
	}
	return Ready
}

// confirmation returns what a confirmation made here and now says.
func (s *Service) confirmation(a appointment) string {
	return string(a) + "/" + s.cfg.Unfiltered.Incarnation().String()
}

// count is how far a series has got in one year.
type count struct {
	given        int64  // by any holder; it falls only when a person corrects the last number
	confirmed    int64  // by a person
	confirmation string // the series' last one in that year, as "APPOINTMENT/INCARNATION"
}

func (c count) last() int64 { return max(c.given, c.confirmed) }

// counts returns the counts by run.
func (s *Service) counts() (map[string]count, error) {
	all := map[string]count{}
	err := s.eachKept(countsCollection, func(values map[string]any) {
		given := fields.Number(fieldGiven).Get(values)
		confirmed := fields.Number(fieldConfirmed).Get(values)
		all[fields.Text(fieldRun).Get(values)] = count{given, confirmed, fields.Text(fieldConfirmation).Get(values)}
	})
	return all, err
}

func countChange(run string, values map[string]any) engine.Change {
	values[fieldRun] = run
	return engine.Change{Collection: countsCollection, Key: run, Values: values}
}
