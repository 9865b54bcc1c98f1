package fleet

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Cause is the kind of explanation for an office not connecting to the province, such as a power or network outage.
type Cause string

// The causes, in the order in which they are tried.
const (
	CauseNotice   Cause = "notice"   // works or a storm that the administrator has entered
	CauseProvince Cause = "province" // no office is heard: the province's own connection
	CausePower    Cause = "power"    // offices on one feeder
	CauseLine     Cause = "line"     // offices on one network link
	CauseVersion  Cause = "version"  // offices that had just got the same program
	CauseTogether Cause = "together" // offices that dropped out together, with nothing known in common
	CauseBye      Cause = "bye"      // switched off on purpose
)

// Sureness is how confident Explain is in the reason that it gives for an office's silence.
type Sureness string

// The levels of confidence.
const (
	Sure     Sureness = "sure"
	Likely   Sureness = "likely"
	Possible Sureness = "possible"
)

// Witness is what Explain knows of one office, silent or not: its last contact, and what it shares with other offices.
type Witness struct {
	Code         string    // identifies the office
	Feeder, Line string    // its power feeder and network link; empty if unknown
	Last         time.Time // its last contact
	Missed       time.Time // the first deadline that it missed; zero if none
	Dropped      bool      // it fell silent at an hour when it is usually connected; see Known.Dropped
	Bye          bool      // its last heartbeat was a recent goodbye at an unusual time
	Version      string    // of the machine that was heard last
	Updated      time.Time // when that machine got it
}

// Notice is an announced outage, which affects the offices in Codes.
type Notice struct {
	ID          string
	From, Until time.Time
	Codes       []string
}

// Reason explains the silence of one or more offices.
type Reason struct {
	Cause Cause    `json:"cause"`
	Name  string   `json:"name"` // of the feeder, line or version, or the notice's ID
	Sure  Sureness `json:"sure"`
}

const (
	atOnce     = 30 * time.Minute    // a steady connection is only recorded every 20 minutes
	lingers    = 2 * time.Hour       // a battery may outlast the power by this much
	justAfter  = 24 * time.Hour      // an update is suspected this long
	guessLasts = 14 * 24 * time.Hour // then somebody should ask, whatever was inferred
	several    = 3                   // so many at once are no coincidence
)

// failedBy returns the latest time at which the office can have failed; the earliest is Last.
func (w Witness) failedBy() time.Time {
	if w.Dropped {
		return w.Last.Add(atOnce)
	}
	return w.Missed
}

// inquiry holds the state while Explain looks for shared causes of offices' silences: the evidence and the results.
type inquiry struct {
	now     time.Time
	all     []Witness
	reasons map[string]Reason
}

// Explain returns the reasons for silences, by office. An office has at most one.
func Explain(all []Witness, notices []Notice, now time.Time) map[string]Reason {
	q := inquiry{now, all, map[string]Reason{}}
	q.byNotices(notices)
	q.byProvince()
	q.bySupply()
	q.byVersion()
	q.byMoment()
	q.give(Reason{CauseBye, "", Sure}, filter(q.open(all), func(w Witness) bool { return w.Bye && !w.Missed.IsZero() }))
	return q.reasons
}

func filter(all []Witness, keep func(Witness) bool) (kept []Witness) {
	for _, w := range all {
		if keep(w) {
			kept = append(kept, w)
		}
	}
	return kept
}

func groupBy(all []Witness, name func(Witness) string) map[string][]Witness {
	groups := map[string][]Witness{}
	for _, w := range all {
		if key := name(w); key != "" {
			groups[key] = append(groups[key], w)
		}
	}
	return groups
}

// open returns those of the offices whose silence is still unexplained, and recent enough to guess about.
func (q inquiry) open(among []Witness) []Witness {
	return filter(among, func(w Witness) bool {
		return !w.failedBy().IsZero() && q.reasons[w.Code] == Reason{} && q.now.Sub(w.failedBy()) < guessLasts
	})
}

func (q inquiry) give(r Reason, to []Witness) {
	for _, w := range to {
		q.reasons[w.Code] = r
	}
}

// byNotices explains offices' silences by the announced outages that are in force. It skips offices that fell silent
// long before the outage: a storm must not hide a broken box.
func (q inquiry) byNotices(notices []Notice) {
	for _, n := range notices {
		if q.now.Before(n.From) || q.now.After(n.Until) {
			continue
		}
		q.give(Reason{CauseNotice, n.ID, Sure}, filter(q.all, func(w Witness) bool {
			return w.failedBy().After(n.From.AddDate(0, 0, -1)) && slices.Contains(n.Codes, w.Code)
		}))
	}
}

// outage is a possible explanation for silences: the largest set of offices in a group that can have failed together.
type outage struct {
	Reason
	hit     []Witness
	against int // others of the group that were heard afterwards
}

func (q inquiry) outageAmong(group []Witness) (o outage) {
	open := q.open(group)
	at := busiest(open)
	o.hit = filter(open, func(w Witness) bool { return !w.Last.After(at) && !w.failedBy().Before(at) })
	for _, w := range group {
		if w.Last.After(at.Add(lingers)) {
			o.against++
		}
	}
	return o
}

// busiest returns the moment at which the largest number of the given silent offices could all have failed together.
func busiest(open []Witness) (at time.Time) {
	var begins, ends []time.Time
	for _, w := range open {
		begins, ends = append(begins, w.Last), append(ends, w.failedBy())
	}
	slices.SortFunc(begins, time.Time.Compare)
	slices.SortFunc(ends, time.Time.Compare)
	most := 0
	for i, begin := range begins {
		ended, _ := slices.BinarySearchFunc(ends, begin, time.Time.Compare)
		if n := i + 1 - ended; n >= most {
			most, at = n, begin
		}
	}
	return at
}

func feederOf(w Witness) string { return w.Feeder }
func lineOf(w Witness) string   { return w.Line }

func (q inquiry) byProvince() {
	o := q.outageAmong(q.all)
	share := func(name func(Witness) string) bool { return len(groupBy(o.hit, name)[name(o.hit[0])]) == len(o.hit) }
	if len(o.hit) >= several && o.against == 0 && !share(feederOf) && !share(lineOf) {
		q.give(Reason{CauseProvince, "", Likely}, o.hit)
	}
}

// bySupply attributes offices' silences to a failed power feeder or network link that they share, the best fit first.
func (q inquiry) bySupply() {
	found := append(q.outagesBy(CausePower, feederOf), q.outagesBy(CauseLine, lineOf)...)
	slices.SortStableFunc(found, func(a, b outage) int { return cmp.Compare(len(b.hit)-b.against, len(a.hit)-a.against) })
	for _, o := range found {
		rival := func(other outage) bool {
			return other.Cause != o.Cause && other.against == o.against && slices.Equal(other.hit, o.hit)
		}
		hit := q.open(o.hit)
		if len(hit) >= several && o.against == 0 && !slices.ContainsFunc(found, rival) {
			o.Sure = Likely
		}
		if len(hit) > 1 {
			q.give(o.Reason, hit)
		}
	}
}

// outagesBy groups offices by their feeder or link (name), and returns the groups in which most fell silent together.
// It tolerates a few offices that are still heard: they may have a generator or use a USB drive.
func (q inquiry) outagesBy(cause Cause, name func(Witness) string) (found []outage) {
	groups := groupBy(q.all, name)
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		if o := q.outageAmong(groups[key]); len(o.hit) > max(1, 2*o.against) {
			o.Reason = Reason{cause, key, Possible}
			found = append(found, o)
		}
	}
	return found
}

// byVersion blames silences on a program version if a third of its offices, and at least two, stopped right after it.
func (q inquiry) byVersion() {
	for version, group := range groupBy(q.all, func(w Witness) string { return w.Version }) {
		hit := filter(q.open(group), func(w Witness) bool { return !w.Missed.IsZero() && w.Last.Sub(w.Updated) < justAfter })
		if len(hit) > 1 && len(hit)*3 >= len(group) {
			q.give(Reason{CauseVersion, version, Likely}, hit)
		}
	}
}

func (q inquiry) byMoment() {
	dropped := filter(q.all, func(w Witness) bool { return w.Dropped && !w.Bye })
	for o := q.outageAmong(dropped); len(o.hit) >= several; o = q.outageAmong(dropped) {
		q.give(Reason{CauseTogether, o.hit[0].Last.In(q.now.Location()).Format(time.DateOnly), Possible}, o.hit)
	}
}
