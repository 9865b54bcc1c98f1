package provincejoin

import (
	"encoding/json"

	"github.com/vungxa/vungxa/node"
)

// The local items of this package. An empty value means that there is none.
const (
	itemKind    = "joining"
	itemPending = "code"  // a pending
	itemClock   = "clock" // a warning that the clocks differ, as a node.Text

	itemCertificate = "certificate" // the province's certificate for this office's key
	itemMembership  = "membership"  // a membership
	itemAnnounced   = "announced"   // Credentials.Announced, as adopted
)

// pending is an attempt to join that hasn't finished.
type pending struct {
	Code      string    `json:"code"` // as printed on the letter
	SinceMS   int64     `json:"since_ms"`
	Why       node.Text `json:"why"`                // what it waits for, or why it was refused
	OnDrive   bool      `json:"on_stick,omitempty"` // the request travels on a USB drive
	Refused   bool      `json:"refused,omitempty"`
	Confirmed bool      `json:"agreed,omitempty"` // in advance, for whichever province answers
	Offer     *offer    `json:"offer,omitempty"`
	Address   string    `json:"address,omitempty"` // at which the province has answered over the network
}

// offer is a province's answer that waits for a person's confirmation.
type offer struct {
	Province string `json:"province"`
	Answer   []byte `json:"answer"`
}

// needsRetry reports whether sending the request again can get any further. p may be nil.
func (p *pending) needsRetry() bool { return p != nil && !p.Refused && p.Offer == nil }

// pending returns the unfinished attempt, or nil.
func (j *Joiner) pending() (*pending, error) { return load[pending](j.cfg.Items, itemPending) }

func (j *Joiner) setPending(p *pending) error { return save(j.cfg.Items, itemPending, p) }

func load[T any](items Items, name string) (*T, error) {
	b, err := items.Local(itemKind, name)
	if err != nil || len(b) == 0 {
		return nil, err
	}
	value := new(T)
	return value, json.Unmarshal(b, value)
}

// save stores a value, or clears the item if value is nil.
func save[T any](items Items, name string, value *T) error {
	if value == nil {
		return items.StoreLocal(itemKind, name, []byte{})
	}
	b, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return items.StoreLocal(itemKind, name, b)
}
