// Package lookup answers a citizen's question "is it ready?" on the province's public side.
//
//	province ── its address, by downlink ──▶ office ── a slip with a code and a link ──▶ citizen
//	    ▲  ◀────── the dossier, by syncing ─────╯                                           │
//	    ╰──────────────────────────── GET /?m=CODE ─────────────────────────────────────────╯
//
// [Province] keeps the address and tells the communes, and [Confirm] reports back that an office knows it. Package
// slipcode has the codes, and package reception puts them on slips.
//
// The public side is split in two. A [Finder] reads the records, and reduces a dossier to an [Answer], which has no
// room for a name, a procedure or a number. The handler of [Mount] gets only that function, so whatever goes wrong in
// it, it has nothing else to show.
package lookup

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
)

// State is how far a dossier has come, as far as its applicant needs to know.
type State int

// The states of a dossier.
const (
	InProgress State = iota
	NeedsPapers
	NeedsPayment
	Ready
	HandedOver
	Stopped // refused, withdrawn or stopped; which of them isn't told
)

// Answer is all that the public may learn by a code.
type Answer struct {
	State   State
	Due     time.Time // the promised time, in the office's zone; zero if there is none
	AllDay  bool      // only a day was promised
	Overdue bool
	Closed  bool // the promised day is a day off, so Due is left out
	Office  Office
	AsOf    time.Time // the province has the office's news up to then; zero if it can't tell
	Stale   bool      // that was more than a day ago
}

// Office is what an office shows on its door.
type Office struct {
	Name, Address, Phone string
	Hours                map[time.Weekday][]deadline.Span
	DaysOff              []time.Time // the holidays of the coming week

	calendar *deadline.Calendar
}

// Find returns the answer for a code, or nil if the province has none.
type Find func(context.Context, slipcode.Code) (*Answer, error)
