package relay

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// covers is the collection in which every release of a province's program writes as soon as it has joined.
const covers = "province_covers"

// Centre is the centre's side of the relay.
type Centre struct {
	Unfiltered fields.Records
	Joined     func() ([]places.Commune, error) // the provinces
}

// Delivery is the status of a message in one province.
type Delivery struct {
	Status
	Code      string `json:"code"`
	Name      string `json:"name"`
	Withdrawn bool   `json:"withdrawn" doc:"The state is that of the withdrawal."`
}

// Deliveries returns the status of a message in each joined province that it was sent to. The message is named by its
// ID, or by that of any of its records.
func (c *Centre) Deliveries(id string) ([]Delivery, error) {
	messages, errMessages := readMessages(c.Unfiltered)
	joined, errJoined := c.Joined()
	if err := cmp.Or(errMessages, errJoined); err != nil {
		return nil, err
	}
	for _, m := range messages {
		if slices.ContainsFunc(m.records, func(r engine.Placed) bool { return r.ID.String() == id }) {
			id = m.id
			break
		}
	}
	messages = slices.DeleteFunc(messages, func(m message) bool { return m.id != id })
	reported, outdated, err := c.readStatuses(id)
	if err != nil {
		return nil, err
	}
	var all []Delivery
	for _, province := range joined {
		scope := downlink.ScopeOf(province.Code)
		i := slices.IndexFunc(messages, func(m message) bool { return m.records[0].Scope == scope })
		if i < 0 {
			continue
		}
		m, status := messages[i], reported[scope]
		switch {
		case outdated[scope]:
			status.State = stateUnable
		case status.Edition == m.edition():
		case slices.ContainsFunc(m.records, func(r engine.Placed) bool { return !r.Arrived }):
			status.State = stateQueued
		default:
			status.State = stateWaiting
		}
		status.Edition = m.edition()
		all = append(all, Delivery{status, province.Code, province.Name, m.withdrawn()})
	}
	return all, nil
}

// readStatuses returns what each province has said about a message, and which of them run a program that ignores
// messages. A status that can't be understood counts as none.
func (c *Centre) readStatuses(id string) (map[crdt.Scope]Status, map[crdt.Scope]bool, error) {
	reported, outdated := map[crdt.Scope]Status{}, map[crdt.Scope]bool{}
	err := c.Unfiltered.EachPlaced(covers, func(record engine.Placed) error {
		outdated[record.Scope] = true
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	known := []string{stateWaiting, statePassed, stateDeclined, stateEnded, stateDropped}
	return reported, outdated, c.Unfiltered.EachPlaced(statuses.Name(), func(record engine.Placed) error {
		delete(outdated, record.Scope)
		if statuses.Message.Get(record.Values) != id {
			return nil
		}
		var s Status
		if json.Unmarshal([]byte(statuses.Status.Get(record.Values)), &s) == nil && slices.Contains(known, s.State) {
			reported[record.Scope] = s
		}
		return nil
	})
}
