// Package alarms sends alerts by e-mail and to a webhook, once each.
//
// The caller periodically passes in all active alarms. Each channel gets one message with the alarms that are new to
// it, and remembers them across restarts until they end. A failed message is retried on the next call. An alarm is
// repeated only if the node crashes between sending it and recording that it was sent.
package alarms

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Alarm is an alert for a province's administrators. It names offices, never people.
type Alarm struct {
	ID       string   `json:"id"` // stable for as long as the alarm is active
	Kind     string   `json:"kind"`
	Communes []string `json:"communes"`
	Text     string   `json:"text"` // in Vietnamese
	English  string   `json:"text_en"`
	Link     string   `json:"link,omitempty"` // to the page about it; the Sender sets it
}

// Delivery is the result of the last attempt to send on a channel.
type Delivery struct {
	Channel string `json:"channel" enum:"mail,webhook"`
	AtMS    int64  `json:"at_ms"`
	Error   string `json:"error" doc:"Empty if it was accepted."`
}

// Config configures a Sender.
type Config struct {
	Load  func() ([]byte, error) // nil if nothing was saved yet
	Save  func([]byte) error
	Stale func() bool // reports, once, that another member has saved; may be nil
	Now   func() time.Time
}

// Sender sends alarms. It is safe for concurrent use.
type Sender struct {
	// PageURL is the page's public address, ending in a slash. If it is set before the first use, alarms link to it.
	PageURL string

	cfg     Config
	changed chan struct{}
	sending sync.Mutex // one round or change at a time; State never waits for it

	mu   sync.Mutex // guards kept
	kept *state     // nil until loaded

	aloneMu sync.Mutex                    // guards alone, and is held while such an alarm is sent
	alone   map[string]map[string]attempt // of RaiseAlone, by alarm and recipient
}

type state struct {
	Channels Channels            `json:"channels"`
	Sent     map[string][]string `json:"sent"` // sorted IDs and keys of [settled], by channel or by "channel/group"
	Last     map[string]Delivery `json:"last"`
}

// New makes a Sender.
func New(cfg Config) *Sender {
	return &Sender{cfg: cfg, changed: make(chan struct{}, 1), alone: map[string]map[string]attempt{}}
}

// Changed returns a channel that signals new settings, so that active alarms can be sent at once.
func (s *Sender) Changed() <-chan struct{} { return s.changed }

func (s *Sender) with(f func(*state) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cfg.Stale != nil && s.cfg.Stale() {
		s.kept = nil
	}
	if s.kept == nil {
		kept := &state{Channels: Channels{Security: startTLS}, Sent: map[string][]string{}, Last: map[string]Delivery{}}
		b, err := s.cfg.Load()
		if err == nil && b != nil {
			err = json.Unmarshal(b, kept)
		}
		if err != nil {
			return fmt.Errorf("read the settings of alarms: %w", err)
		}
		s.kept = kept
	}
	return f(s.kept)
}

func (s *Sender) save(st *state) error {
	b, err := json.Marshal(st)
	if err != nil {
		return err
	}
	return s.cfg.Save(b)
}

// State returns the channels without the password, and the last attempt on each that is on.
func (s *Sender) State() (c Channels, last []Delivery, err error) {
	err = s.with(func(st *state) error {
		c = st.Channels
		c.Password = ""
		for _, ch := range c.active() {
			if d, tried := st.Last[ch.name]; tried {
				last = append(last, d)
			}
		}
		return nil
	})
	return c, last, err
}

// Set replaces the channels. An empty password keeps the stored one, but only for the same server and user, so that
// nobody can redirect it. A channel with new recipients starts afresh, so they get the active alarms.
func (s *Sender) Set(c Channels) error {
	s.sending.Lock()
	defer s.sending.Unlock()
	err := s.with(func(st *state) error {
		c.Server, c.Webhook = strings.TrimSpace(c.Server), strings.TrimSpace(c.Webhook)
		if c.Password == "" && c.Server == st.Channels.Server && c.User == st.Channels.User {
			c.Password = st.Channels.Password
		}
		if err := c.check(); err != nil {
			return err
		}
		next := state{c, maps.Clone(st.Sent), maps.Clone(st.Last)}
		for _, old := range st.Channels.active() {
			if !slices.ContainsFunc(c.active(), func(ch channel) bool { return ch.to == old.to }) {
				maps.DeleteFunc(next.Sent, func(key string, _ []string) bool {
					return strings.HasPrefix(key, old.name)
				})
				delete(next.Last, old.name)
			}
		}
		if err := s.save(&next); err != nil {
			return err
		}
		*st = next
		return nil
	})
	select {
	case s.changed <- struct{}{}:
	default:
	}
	return err
}

// Raise sends each channel the active alarms that it hasn't had yet, and forgets those that have ended. A failed
// delivery is no error here: State reports it.
func (s *Sender) Raise(ctx context.Context, open []Alarm) error { return s.RaiseGroup(ctx, "", open) }

// RaiseGroup is like [Sender.Raise] for a group of alarms that has its own schedule. It ends no alarm of another group.
func (s *Sender) RaiseGroup(ctx context.Context, group string, open []Alarm) error {
	return s.each(group, func(ch channel, sent []string) ([]string, *Delivery) {
		var fresh []Alarm
		var all, old []string
		for _, a := range open {
			all = append(all, a.ID)
			if _, had := slices.BinarySearch(sent, a.ID); had {
				old = append(old, a.ID)
			} else {
				fresh = append(fresh, a)
			}
		}
		if len(fresh) == 0 {
			return old, nil
		}
		done := settled{}
		for _, key := range sent {
			done[key] = true
		}
		d, ok := s.deliver(ctx, ch, fresh, done)
		if !ok {
			for _, a := range fresh {
				old = append(old, done.of(a)...)
			}
			return old, d
		}
		return all, d
	})
}

// Test sends a test message on each active channel.
func (s *Sender) Test(ctx context.Context) error {
	if c, _, err := s.State(); err == nil && len(c.active()) == 0 {
		return node.Errorf(node.Invalid, "Hãy điền máy chủ thư hoặc địa chỉ webhook trước.", "enter a mail server or a webhook first")
	}
	test := Alarm{ID: "test", Kind: "test", Communes: []string{}, Text: "Tin thử: cảnh báo sẽ tới đây.", English: "A test: alarms will arrive here."}
	return s.each("", func(ch channel, sent []string) ([]string, *Delivery) {
		d, _ := s.deliver(ctx, ch, []Alarm{test}, settled{})
		return sent, d
	})
}

// each calls round for every active channel, with the IDs of the alarms sent to it so far. round returns the new IDs
// and its delivery, if any. They are kept in memory even if they can't be saved, so a full disk doesn't repeat alarms.
func (s *Sender) each(group string, round func(ch channel, sent []string) ([]string, *Delivery)) error {
	s.sending.Lock()
	defer s.sending.Unlock()
	var before state // only this function writes to its maps
	if err := s.with(func(st *state) error { before = *st; return nil }); err != nil {
		return err
	}
	var err error
	for _, ch := range before.Channels.active() {
		key := path.Join(ch.name, group)
		sent, tried := round(ch, before.Sent[key])
		if tried == nil && len(sent) == len(before.Sent[key]) {
			continue
		}
		err = s.with(func(st *state) error { // each save writes everything, so the last one counts
			if st.Sent[key] = slices.Sorted(slices.Values(sent)); tried != nil {
				st.Last[ch.name] = *tried
			}
			return s.save(st)
		})
	}
	return err
}

// patience is the timeout of one delivery.
const patience = 12 * time.Second

func (s *Sender) deliver(ctx context.Context, ch channel, all []Alarm, done settled) (*Delivery, bool) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	now := s.cfg.Now()
	d := &Delivery{Channel: ch.name, AtMS: now.UnixMilli()}
	delivered, err := ch.send(ctx, s.withLinks(all), now, done)
	if err != nil {
		d.Error = fmt.Sprintf("%.300s", err)
	}
	return d, delivered
}
