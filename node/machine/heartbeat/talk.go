package heartbeat

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// talk exchanges heartbeats in one sync session. Its fields are guarded by the Keeper's mu.
type talk struct {
	k       *Keeper
	peer    crdt.Device
	hub     bool                   // the peer is a province's hub
	answers [][]byte               // replies to send
	told    map[crdt.Device]uint64 // the newest heartbeat sent, by machine
	had     uint64                 // this machine's newest heartbeat that the peer had before the session
	wanted  []fleet.Held           // gaps that the peer wants to have filled
	early   map[crdt.Device][]byte // relayed heartbeats that wait for their machine's certificate
}

// mostEarly bounds the machines whose heartbeats wait for a certificate in one session.
const mostEarly = 32

// Talk starts the exchange of heartbeats with a peer for one sync session.
func (k *Keeper) Talk(peer crdt.Device) replica.Talk {
	k.mu.Lock()
	defer k.mu.Unlock()
	c, _ := k.cfg.Claims(peer)
	t := &talk{
		k: k, peer: peer, hub: c.Role == identity.RoleHub, had: k.known[peer][k.cfg.Own],
		told: map[crdt.Device]uint64{}, early: map[crdt.Device][]byte{},
	}
	if t.hub {
		k.hubs++
	}
	return t
}

// Close ends the exchange. If the peer sent anything (met), the heartbeats sent to it count as received, since an
// acknowledgement would cost its own datagram. A lost one shows as a gap before the next heartbeat.
func (t *talk) Close(met bool) {
	k := t.k
	k.mu.Lock()
	defer k.mu.Unlock()
	if t.hub {
		k.hubs--
	}
	if !met {
		return
	}
	for d, to := range t.told {
		k.know(t.peer, d, max(to, k.known[t.peer][d]))
	}
}

func (k *Keeper) know(peer, of crdt.Device, to uint64) {
	if k.known[peer] == nil {
		k.known[peer] = map[crdt.Device]uint64{}
	}
	k.known[peer][of] = to
}

// Next returns the next message for the peer, or nil: a reply, the newest heartbeat, or, if idle, older ones it lacks.
func (t *talk) Next(idle bool) ([]byte, error) {
	k := t.k
	k.mu.Lock()
	defer k.mu.Unlock()
	if idle {
		k.noteInSync()
	}
	if err := t.hearEarly(); err != nil {
		return nil, err
	}
	if len(t.answers) > 0 {
		word := t.answers[0]
		t.answers = t.answers[1:]
		return word, nil
	}
	besideHub := !t.hub && k.hubs > 0 // The peer is a colleague, and the province is connected too.
	if k.hub || besideHub && !k.main {
		return nil, nil
	}
	// If the peer confirms a number that wasn't sent, it may have another heartbeat under it, from before a restore.
	confirmed := min(k.known[t.peer][k.cfg.Own], t.had)
	if k.self.Last != (fleet.Beat{}) && k.self.Number > max(confirmed, t.told[k.cfg.Own]) {
		t.told[k.cfg.Own] = k.self.Number
		return k.newest()
	}
	if !idle {
		return nil, nil
	}
	// The other machines' heartbeats go before this one's past, against which the peer counts their silence.
	for d, m := range k.machines {
		if to := m.Held.To(); d != t.peer && to > max(k.known[t.peer][d], t.told[d]) {
			t.told[d] = to
			if word, err := k.carried(d, to, to); word != nil || err != nil {
				return word, err
			}
		}
	}
	if len(t.wanted) > 0 {
		gap := t.wanted[0]
		t.wanted = t.wanted[1:]
		return k.fill(gap)
	}
	return nil, nil
}

// newest returns the message with this machine's latest heartbeat. The caller holds mu.
func (k *Keeper) newest() ([]byte, error) {
	now := minutes(k.cfg.Now())
	r, err := fleet.Sign(k.cfg.Own, k.self.Number, now-min(now, k.self.Last.AtMin), []fleet.Beat{k.self.Last}, k.cfg.Sign)
	if err != nil {
		return nil, err
	}
	return r.Word(k.cfg.Own)
}

// fill returns a message with as many of a gap's heartbeats as fit. The caller holds mu.
func (k *Keeper) fill(gap fleet.Held) ([]byte, error) {
	if gap.Device != k.cfg.Own {
		return k.carried(gap.Device, gap.First, gap.Last)
	}
	var beats []fleet.Beat
	first := uint64(0)
	err := k.cfg.Store.View(func(tx *store.Tx) error {
		for n := gap.First; n <= min(gap.Last, gap.First+mostLooked) && len(beats) < fleet.MaxBeats; n++ {
			b, err := tx.Local(kindOwn, number(n))
			if err != nil {
				return err
			}
			var beat fleet.Beat
			if b == nil || json.Unmarshal(b, &beat) != nil {
				if first != 0 {
					return nil // they must be consecutive
				}
				continue
			}
			if first == 0 {
				first = n
			}
			beats = append(beats, beat)
		}
		return nil
	})
	switch {
	case err != nil:
		return nil, err
	case first == 0:
		return fleet.Gone{First: gap.First, Last: min(gap.Last, gap.First+mostLooked)}.Word()
	case first > gap.First:
		return fleet.Gone{First: gap.First, Last: first - 1}.Word()
	}
	r, err := fleet.Sign(k.cfg.Own, first, 0, beats, k.cfg.Sign)
	if err != nil {
		return nil, err
	}
	return r.Word(k.cfg.Own)
}

// mostLooked bounds a scan of heartbeats. It exceeds the number that a machine keeps.
const mostLooked = fleet.KeepDays * 24

// carried returns the message with the first stored run of machine d's heartbeats that overlaps the numbers first to
// last, or nil. The caller holds mu.
func (k *Keeper) carried(d crdt.Device, first, last uint64) (word []byte, err error) {
	runs, err := k.storedRuns(d)
	if err != nil {
		return nil, err
	}
	for _, r := range runs {
		if r.From <= last && r.To >= first {
			return r.run.Bytes, nil
		}
	}
	return nil, nil
}

// Heard handles a message from the peer, and queues the reply and any gap that the peer wants filled.
func (t *talk) Heard(word []byte) error {
	k := t.k
	said, _ := fleet.Read(word, t.peer, k.cfg.Own) // hear reports a message that can't be read.
	run, isRun := said.(*fleet.Run)
	if isRun && !k.hub && k.cfg.Relay != nil {
		defer k.cfg.Relay() // An idle session would otherwise keep it until this machine's next heartbeat.
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	// A new PC's certificate travels with its first entry or receipt, so its relayed heartbeat can come first. The peer
	// won't send that again, and the next one may be a day away.
	if isRun && len(t.early) < mostEarly {
		if _, known := k.cfg.Claims(run.Device); !known {
			t.early[run.Device] = slices.Clone(word)
			return nil
		}
	}
	return t.hear(word)
}

// hearEarly handles the waiting heartbeats whose machine's certificate has arrived. The caller holds mu.
func (t *talk) hearEarly() error {
	for d, word := range t.early {
		if _, known := t.k.cfg.Claims(d); known {
			delete(t.early, d)
			if err := t.hear(word); err != nil {
				return err
			}
		}
	}
	return nil
}

// hear handles a message at once. The caller holds mu.
func (t *talk) hear(word []byte) error {
	held, gap, err := t.k.read(t.peer, word, true)
	if err != nil {
		return err
	}
	if gap.First > 0 {
		t.wanted = append(t.wanted, gap)
	}
	if held.To == 0 {
		return nil
	}
	answer, err := held.Word(t.peer)
	t.answers = append(t.answers, answer)
	return err
}

// read processes a peer's message. It returns the reply, and a gap that the peer wants filled; either may be zero. A
// message that can't be parsed or verified is ignored, and doesn't end the connection. Only a live message, not one
// from a USB drive, shows the sender's clock. The caller holds mu.
func (k *Keeper) read(by crdt.Device, word []byte, live bool) (answer, gap fleet.Held, err error) {
	said, err := fleet.Read(word, by, k.cfg.Own)
	if err != nil {
		k.cfg.Log.Warn("a peer said something about how a machine is that can't be read", "peer", by, "error", err)
		return answer, gap, nil
	}
	switch w := said.(type) {
	case *fleet.Run:
		c, ok := k.cfg.Claims(w.Device)
		if !ok || w.Device == k.cfg.Own || !w.Verify(c.SealKey) {
			k.cfg.Log.Warn("a peer told of a machine that isn't known here, or didn't sign it", "peer", by, "device", w.Device)
			return answer, gap, nil
		}
		m := k.machine(w.Device)
		if !k.hub && len(m.Held) == 0 && w.From > 1 {
			m.Held, _ = m.Held.Add(1, w.From-1) // a relay starts with the first run that it gets
		}
		maybeOld := !k.hub && m.Last.Number == 0 && w.Device != by // A new PC is told of long-silent colleagues too.
		if w.To() > m.Last.Number && !maybeOld && (k.cfg.Revoked == nil || !k.cfg.Revoked(c)) {
			k.touch(m) // a heartbeat counts as a contact, even if relayed
			k.changed(w.Device)
		}
		fresh, err := k.take(w, live && w.Device == by)
		last := w.Beats[len(w.Beats)-1]
		// A later heartbeat with a lower number may fill a gap, but its machine must learn that its count is behind.
		behind := w.Device == by && w.To() < m.Last.Number && last.AtMin > m.Last.AtMin
		if answer = k.holds(w.Device); fresh && answer.First == 0 && last.Bye == 0 && !behind {
			answer = fleet.Held{} // nothing is missing, and no reply is awaited
		}
		if w.Device == by && w.To() == m.Last.Number && last != m.Last.Beat {
			answer.To++ // It has used this number before, for a heartbeat that it couldn't store. Now it takes another.
		}
		return answer, gap, err
	case *fleet.Held:
		k.heldBy(by, w)
		if w.First > 0 {
			gap = *w
		}
	case *fleet.Gone:
		m := k.machine(by)
		*m = m.Gone(*w)
		k.changed(by)
		return k.holds(by), gap, nil
	}
	return answer, gap, nil
}

// holds returns the message that says which of a machine's heartbeats are stored here.
func (k *Keeper) holds(d crdt.Device) fleet.Held {
	spans := k.machine(d).Held
	first, last := spans.Gap()
	return fleet.Held{Device: d, To: spans.To(), First: first, Last: last}
}

func (k *Keeper) heldBy(peer crdt.Device, h *fleet.Held) {
	k.know(peer, h.Device, h.To)
	if h.Device != k.cfg.Own {
		return
	}
	if h.To > k.self.Number { // this store was restored, so its next heartbeat must count as new
		k.self.Number, k.self.Last = h.To, fleet.Beat{}
		if k.cfg.Remeasure != nil {
			k.cfg.Remeasure()
		}
	}
	if c, _ := k.cfg.Claims(peer); c.Role == identity.RoleHub && h.To == k.self.Number {
		close(k.said)
		k.said = make(chan struct{})
	}
}

// Said returns a channel that is closed when a hub confirms the newest heartbeat, or nil if no hub is connected.
func (k *Keeper) Said() <-chan struct{} {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.hubs == 0 || k.hub {
		return nil
	}
	return k.said
}

// Write returns the heartbeats and acknowledgements to put on a USB drive for a device, up to most messages.
func (k *Keeper) Write(to crdt.Device, most int) (words [][]byte, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if m := k.machines[to]; m != nil && m.Held.To() > 0 {
		answer, err := k.holds(to).Word(to)
		if err != nil {
			return nil, err
		}
		words = append(words, answer)
	}
	if k.hub || k.self.Number == 0 {
		return words, nil
	}
	from := k.known[to][k.cfg.Own] + 1
	if k.self.Last != (fleet.Beat{}) && from <= k.self.Number {
		word, err := k.newest()
		if err != nil {
			return nil, err
		}
		words = append(words, word)
	}
	for d, m := range k.machines { // A long past of this machine's own must not crowd these out.
		if newest := m.Held.To(); d != to && newest > k.known[to][d] && len(words) < most {
			word, err := k.carried(d, newest, newest)
			if err != nil {
				return nil, err
			}
			words = append(words, word)
		}
	}
	for len(words) < most && from < k.self.Number {
		word, err := k.fill(fleet.Held{Device: k.cfg.Own, First: from, Last: k.self.Number - 1})
		if err != nil {
			return nil, err
		}
		said, err := fleet.Read(word, k.cfg.Own, to)
		if err != nil {
			return nil, err
		}
		words = append(words, word)
		switch w := said.(type) {
		case *fleet.Run:
			from = w.To() + 1
		case *fleet.Gone:
			from = w.Last + 1
		}
	}
	return slices.DeleteFunc(words, func(w []byte) bool { return len(w) == 0 }), nil
}

// Read handles a heartbeat message that a device has sent by USB drive.
func (k *Keeper) Read(by crdt.Device, word []byte) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, _, err := k.read(by, word, false) // the answer goes with the next bundle
	return err
}

// Farewell is how long a stopping machine waits for a hub to confirm its last heartbeat.
const Farewell = time.Second
