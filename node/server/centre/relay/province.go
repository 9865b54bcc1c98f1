package relay

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Province is the province's side of the relay.
type Province struct {
	part.Env
	Uplink   func() *engine.Engine // returns nil until the province has joined the centre
	Communes downlink.Communes
	All      []places.Commune // whether or not they have joined
	Machines func() ([]overview.Machine, error)
	// CatchUp waits until this member has all that the others have decided.
	CatchUp func(context.Context) error

	deciding sync.Mutex // held from reading a message's state until the decision on it is saved
}

// The states of a message's current edition.
const (
	stateQueued   = "queued"   // it hasn't reached the province
	stateUnable   = "unable"   // the province's program is too old for it
	stateWaiting  = "waiting"  // it waits for a person at the province
	statePassed   = "passed"   // the province has passed it on
	stateDeclined = "declined" // the province has decided not to
	stateEnded    = "ended"    // the province has passed it on, and then withdrawn or closed it
	stateDropped  = "dropped"  // the centre withdrew it before it went to any commune
)

// Status says how far a message has come in one province. It is all that the centre learns.
type Status struct {
	Edition  string `json:"edition" doc:"Changes when the centre amends or withdraws the message."`
	State    string `json:"state" enum:"queued,unable,waiting,passed,declined,ended,dropped" doc:"Of this edition."`
	Communes int    `json:"communes" doc:"How many joined communes it was passed on to."`
	Arrived  int    `json:"arrived" doc:"How many of them have signed for it, as the province last wrote it."`
	Timely   int    `json:"timely,omitempty" doc:"At the centre: how many had a directive in its first week."`
}

// timelyWithin is how soon a commune must have a directive for the weeks after it to show its effect.
const timelyWithin = 7 * 24 * time.Hour

// received is a message with what the province has done about it.
type received struct {
	message
	copies   []engine.Placed // those passed on to communes
	own      []engine.Placed // what the province has sent by itself under the same ID, such as its own calendar
	decision values          // nil if there is none
}

// read returns the messages in an uplink, which may be nil.
func (p *Province) read(up *engine.Engine) ([]*received, error) {
	if up == nil {
		return nil, nil
	}
	messages, err := readMessages(up)
	if err != nil {
		return nil, err
	}
	var all []*received
	byID, used := map[string]*received{}, map[*source]bool{}
	for _, m := range messages {
		byID[m.id], used[m.source] = &received{message: m}, true
		all = append(all, byID[m.id])
	}
	for s := range used {
		err := p.Unfiltered.EachPlaced(s.Name(), func(record engine.Placed) error {
			if r := byID[s.messageID(record.Values)]; r != nil && fromCentre.Get(record.Values) {
				r.copies = append(r.copies, record)
			} else if r != nil {
				r.own = append(r.own, record)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, p.Unfiltered.EachPlaced(decisions.Name(), func(record engine.Placed) error {
		if r := byID[decisions.Message.Get(record.Values)]; r != nil && record.Scope == p.Scope {
			r.decision = record.Values
		}
		return nil
	})
}

// held returns the communes' copies that still stand.
func (r *received) held() []engine.Placed { return r.source.standing(r.copies) }

// latest returns the copies that stand, or all of them once they are withdrawn.
func (r *received) latest() []engine.Placed {
	if held := r.held(); len(held) > 0 {
		return held
	}
	return r.copies
}

func (r *received) state() string {
	switch held := len(r.held()) > 0; {
	case r.withdrawn() && len(r.copies) == 0:
		return stateDropped
	case r.withdrawn() && !held:
		return statePassed
	case decisions.Edition.Get(r.decision) != r.edition():
		return stateWaiting
	case decisions.Declined.Get(r.decision):
		return stateDeclined
	case r.withdrawn(): // The province has since put it in force again.
		return stateDeclined
	case !held:
		return stateEnded
	}
	return statePassed
}

func (r *received) status(joined []places.Commune) Status {
	sent, missing := map[crdt.Scope]bool{}, map[crdt.Scope]bool{}
	for _, record := range r.latest() {
		sent[record.Scope] = true
	}
	for _, record := range r.copies { // A day that was taken out of a calendar has to arrive too.
		missing[record.Scope] = missing[record.Scope] || !record.Arrived
	}
	status := Status{Edition: r.edition(), State: r.state()}
	for _, commune := range joined {
		if scope := downlink.ScopeOf(commune.Code); sent[scope] {
			status.Communes++
			if !missing[scope] {
				status.Arrived++
			}
		}
	}
	return status
}

// timely returns how many communes had a directive in its first week. A receipt keeps no time, so after that week the
// number stays as the centre was last told it.
func (r *received) timely(arrived int, told string, now time.Time) int {
	if now.Sub(time.UnixMilli(r.records[0].MadeMS)) <= timelyWithin {
		return arrived
	}
	var last Status
	if json.Unmarshal([]byte(told), &last) != nil {
		return 0 // It was told nothing.
	}
	return last.Timely
}

// SendStatuses saves in the uplink those statuses that differ from what the centre was last told.
func (p *Province) SendStatuses(ctx context.Context, up *engine.Engine) error {
	all, err := p.read(up)
	if err != nil {
		return err
	}
	joined, err := p.Communes.Joined()
	if err != nil {
		return err
	}
	told := map[string]string{}
	err = up.Each(statuses.Name(), func(v values) error {
		told[statuses.Message.Get(v)] = statuses.Status.Get(v)
		return nil
	})
	if err != nil {
		return err
	}
	unsent := map[string]string{readyKey: "{}"}
	for _, r := range all {
		status := r.status(joined)
		if r.kind() == kindDirective {
			status.Timely = r.timely(status.Arrived, told[r.id], p.Now())
		}
		encoded, err := json.Marshal(status)
		if err != nil {
			return err
		}
		unsent[r.id] = string(encoded)
	}
	maps.DeleteFunc(unsent, func(id, status string) bool { return told[id] == status })
	var changes []engine.Change
	for _, id := range slices.Sorted(maps.Keys(unsent)) {
		changes = append(changes, statuses.Put(id, statuses.Message.Set(id), statuses.Status.Set(unsent[id])))
	}
	return statuses.Save(ctx, up, keeper, changes...)
}
