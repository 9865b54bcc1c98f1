// Package trouble declares, once, everything that can be wrong with a machine, an office or a server.
//
// Package diagnostics finds a machine's own troubles, heartbeats carry them as a [Set], and package watch adds those
// that only a province can see. The commands, the pages, alarms and metrics all take a trouble's gravity, rank and
// words from here. The package is only data, so a province reads it without running an office's parts.
package trouble

import (
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node"
)

// Code names a trouble in the API, in alarms and in metrics. A released code never changes.
type Code string

// Gravity says how soon somebody has to act.
type Gravity string

// The gravities. They are also the results of the checks of vungxa doctor.
const (
	Warning Gravity = "warning" // work goes on, but is at risk
	Failed  Gravity = "failed"  // something doesn't work now
)

// Mender is who can end a trouble.
type Mender string

// The menders.
const (
	Officer       Mender = "officer"       // anybody at the machine
	Administrator Mender = "administrator" // of the machine
	Province      Mender = "province"      // the administrator of the level above
)

// Trouble is the declaration of one thing that can be wrong.
type Trouble struct {
	Code Code
	// Bit is its number in a [Set], from 1 to 64, and is never used for another. It is 0 if heartbeats don't carry it.
	Bit     int
	Gravity Gravity
	Mender  Mender
	// Text says what is wrong, and Advice what to do. They leave the office, so they name no machine and no path.
	Text, Advice node.Text
	// ExplainedBy are the troubles of the same machine that cause this one. It isn't shown beside them.
	ExplainedBy []Code
}

// Set is a machine's troubles as they travel: bit n-1 stands for the trouble whose Bit is n.
type Set uint64

// SetOf returns the set of those codes that heartbeats carry.
func SetOf(codes ...Code) (set Set) {
	for _, t := range All {
		if t.Bit != 0 && slices.Contains(codes, t.Code) {
			set |= 1 << (t.Bit - 1)
		}
	}
	return set
}

// Codes returns the set's codes by their bits. A bit from a later program becomes a code such as "unknown-41".
func (s Set) Codes() (codes []Code) {
	for bit := 1; s != 0; bit, s = bit+1, s>>1 {
		if s&1 == 0 {
			continue
		}
		if i := slices.IndexFunc(All, func(t Trouble) bool { return t.Bit == bit }); i >= 0 {
			codes = append(codes, All[i].Code)
		} else {
			codes = append(codes, Code("unknown-"+strconv.Itoa(bit)))
		}
	}
	return codes
}
