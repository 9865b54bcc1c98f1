// Package trouble declares, once, everything that can be wrong with a machine, an office or a server.
//
// Package doctor finds a machine's own troubles, heartbeats carry them as a [Set], and package monitor adds those
// that only a province can see. The commands, the pages, alarms and metrics all take a trouble's gravity, rank and
// words from here. The package is only data, so a province reads it without running an office's parts.
package trouble

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
)

// Code names a trouble in the API, in alarms and in metrics. A released code never changes.
type Code string

// Gravity says how soon somebody has to act.
type Gravity string

// The gravities. The first two are also the results of the checks of vungxa doctor.
const (
	Warning Gravity = "warning" // work goes on, but is at risk
	Failed  Gravity = "failed"  // something doesn't work now
	// Advisory is only for a commune's list at the province. Nothing is broken, so it has no Bit and is no need.
	Advisory Gravity = "advisory"
)

// Topic is what an item of a commune's list is about, unless that is its machines or how the office is set up.
type Topic string

// The topics. All but the first follow from the commune's records.
const (
	OfProgram    Topic = "program"
	OfUrgentWork Topic = "urgent"
	OfReport     Topic = "report"
	OfDirective  Topic = "directive"
	OfQueue      Topic = "queue"
	OfDeletions  Topic = "deleted"
	OfCounts     Topic = "counts"
	OfAccess     Topic = "access"
	OfCalendar   Topic = "calendar"
)

// Step is what the province does about an item of a commune's list.
type Step string

// The steps.
const (
	Call   Step = "call"
	Remind Step = "remind"
	Seen   Step = "seen" // It is a fact that may have a good reason, and only waits to be marked as seen.
)

// Mender is who can end a trouble.
type Mender string

// The menders.
const (
	Officer       Mender = "officer"       // anybody at the machine
	Administrator Mender = "administrator" // of the machine
	Province      Mender = "province"      // the administrator of the level above
)

// Alert says how a machine's own page tells of a trouble. Without one, it is listed behind the indicator of alerts.
type Alert string

// The alerts.
const (
	Banner  Alert = "banner" // above every page, since an officer's work is at stake
	NoAlert Alert = "none"   // it is normal in an office without a network, or a notice with its own buttons tells it
)

// Trouble is the declaration of one thing that can be wrong.
type Trouble struct {
	Code Code
	// Bit is its number in a [Set], from 1 to 64, and is never used for another. It is 0 if the province
	// finds the trouble itself, or if the trouble is that the province can't be reached.
	Bit     int
	Gravity Gravity
	Mender  Mender
	// Text says what is wrong, and Advice what to do. They leave the office, so they name no machine and no path.
	Text, Advice node.Text
	// ExplainedBy are the troubles of the same machine that cause this one. Only doctor lists it beside them.
	ExplainedBy []Code
	// Detailed replaces Text where a number {n} or a name {name} is known. It may be empty.
	Detailed node.Text

	Check string // the ID under which vungxa doctor reports it; empty if only a server's monitoring finds it
	Page  string // where it is mended, if not on the page This machine
	Alert Alert
	// OftenBrief is set if it often ends by itself within a minute. Heartbeats carry it only if it lasts.
	OftenBrief bool
	// FoundByTrying is set if a machine that has just started knows of it only after another attempt.
	FoundByTrying bool
	// Loss is set if it matters even on a spare PC. Its other troubles harm nobody while it is off.
	Loss bool
	// AtCentre is set if the centre names it for a province. A province looks after the rest itself.
	AtCentre bool

	// Item is its number among [Items], from 1, and is never used for another. It is 0 unless a checklist finds it.
	Item int
	// OfOffice is set if that item is about the whole office, and not about the machine that reports it.
	OfOffice bool

	Topic Topic
	Step  Step // empty means Call
	// Alarm is set if it raises an alarm although it is no need. Its Detailed must then have no {name}.
	Alarm bool
}

// IsNeed reports whether an office with this trouble isn't well. Needs raise alarms and are counted in the metrics, and
// some decide the coverage of figures. Other troubles are only in the commune's list.
func (t Trouble) IsNeed() bool { return t.Gravity != Advisory && t.Topic == "" }

// Outage is a trouble of a service outside the node, such as a database.
type Outage struct {
	Code  Code
	Cause error  // only the machine's administrators see it
	Loop  string // the background loop that fails because of it, if any
}

// Rank returns a trouble's place by urgency, from 0. Unknown ones come last.
func Rank(code Code) int {
	for i := range All {
		if All[i].Code == code {
			return i
		}
	}
	return len(All)
}

// Of returns a code's declaration. A code from a later program is a trouble too.
func Of(code Code) Trouble {
	if i := Rank(code); i < len(All) {
		return All[i]
	}
	return Trouble{
		Code: code, Gravity: Warning, Mender: Province, Check: "node",
		Text: text("máy báo một sự cố mà phiên bản này chưa biết",
			"a machine reports a trouble that this version doesn't know"),
		Advice: text("Hãy yêu cầu kiểm tra máy đó, và cập nhật máy chủ.",
			"Ask that machine for a check, and update the server."),
	}
}

// Causes returns those of one machine's troubles that no other explains: each once, the most urgent first.
func Causes(codes []Code) []Code {
	causes := slices.DeleteFunc(slices.Clone(codes), func(code Code) bool {
		return slices.ContainsFunc(Of(code).ExplainedBy, func(cause Code) bool { return slices.Contains(codes, cause) })
	})
	slices.SortFunc(causes, func(a, b Code) int { return cmp.Or(cmp.Compare(Rank(a), Rank(b)), cmp.Compare(a, b)) })
	return slices.Compact(causes)
}

// Clause says what is wrong, for use within a sentence. name and n may be empty and 0.
func (t Trouble) Clause(at level.Level, name string, n int) node.Text {
	template := t.Text
	if name != "" || n != 0 {
		template = cmp.Or(t.Detailed, t.Text)
	}
	fill := func(s string) string {
		return strings.ReplaceAll(strings.ReplaceAll(at.Fill(s), "{n}", strconv.Itoa(n)), "{name}", name)
	}
	return text(fill(template.VI), fill(template.EN))
}

// Title is [Trouble.Clause] with a capital letter.
func (t Trouble) Title(at level.Level, name string, n int) node.Text {
	capital := func(s string) string {
		first, size := utf8.DecodeRuneInString(s)
		return string(unicode.ToUpper(first)) + s[size:]
	}
	clause := t.Clause(at, name, n)
	return text(capital(clause.VI), capital(clause.EN))
}

// Set returns the set with only this trouble, which is empty if heartbeats don't carry it.
func (t Trouble) Set() Set {
	if t.Bit == 0 {
		return 0
	}
	return 1 << (t.Bit - 1)
}

// Set is a machine's troubles as they travel: bit n-1 stands for the trouble whose Bit is n.
type Set uint64

// SetOf returns the set of those codes that heartbeats carry.
func SetOf(codes ...Code) (set Set) {
	for _, code := range codes {
		set |= Of(code).Set()
	}
	return set
}

// Codes returns the set's codes by their bits. A bit from a later program becomes [Unknown].
func (s Set) Codes() (codes []Code) {
	for bit := 1; s != 0; bit, s = bit+1, s>>1 {
		if s&1 == 0 {
			continue
		}
		if i := slices.IndexFunc(All, func(t Trouble) bool { return t.Bit == bit }); i >= 0 {
			codes = append(codes, All[i].Code)
		} else {
			codes = append(codes, Unknown)
		}
	}
	return codes
}
