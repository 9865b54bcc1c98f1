package replica

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/vungxa/vungxa/sync/reconcile"
)

// noteMemory is the name under which Notes stores what is remembered of a peer (a reconcile.Memory).
const noteMemory = "memory"

func noteStaged(lane uint8) string { return fmt.Sprint("staged/", lane) }

// recall gives a session what is remembered of the peer. If it can't be read, it is
// dropped, as it only saves bytes.
func (d *drive) recall(c *reconcile.Config) {
	b, again := d.note(noteMemory), false
	d.lease.use(func() { again, c.Stuck = d.p.again(d.r.cfg.Now()), maps.Clone(d.p.stuck) })
	if b != nil {
		m, err := reconcile.DecodeMemory(b)
		if err != nil {
			d.r.cfg.Logger.Info("the notes on a peer can't be read and are dropped", "peer", d.p.Device, "error", err)
			return
		}
		if again {
			offerAgain(m)
		}
		c.Memory = m
	}
	for lane := range uint8(reconcile.Lanes) {
		b := d.note(noteStaged(lane))
		if b == nil {
			continue
		}
		if p, err := reconcile.DecodeStaged(b); err == nil && p.Lane == lane {
			c.Staged = append(c.Staged, p)
		}
	}
}

// againEvery is how long items that a peer refuses are held back from it.
const againEvery = 24 * time.Hour

// again reports whether to offer the peer the items that it refused, which is true at most once in againEvery.
func (p *peer) again(now time.Time) bool {
	if !p.offered.IsZero() && now.Sub(p.offered).Abs() < againEvery {
		return false
	}
	p.offered = now
	return true
}

// offerAgain offers refused items as if they were new, once a day and after each start of
// this program: the refusal may have been the peer's fault, and a log that nobody writes
// any more never changes.
func offerAgain(m *reconcile.Memory) {
	for log, h := range m.Held {
		h.Times = 0
		m.Held[log] = h
	}
}

func (d *drive) note(name string) []byte {
	if d.r.cfg.Notes == nil {
		return nil
	}
	b, err := d.r.cfg.Notes.Note(d.p.Device, name)
	if err != nil {
		d.r.cfg.Logger.Info("the notes on a peer can't be read and are dropped", "peer", d.p.Device, "error", err)
		return nil
	}
	if len(b) == 0 {
		return nil
	}
	return b
}

func (d *drive) putNote(name string, b []byte) error {
	if d.r.cfg.Notes == nil {
		return nil
	}
	err := errAbandoned
	d.lease.use(func() { err = d.r.cfg.Notes.PutNote(d.p.Device, name, b) })
	if err != nil {
		return fmt.Errorf("%w: keep %s of a peer: %w", errLocal, name, err)
	}
	return nil
}

// remember stores the memory of the peer, if it has changed.
func (d *drive) remember(m *reconcile.Memory) error {
	b := d.encodeMemory(m)
	if d.kept != nil && !d.deferred && bytes.Equal(b, d.kept) {
		return nil
	}
	d.kept, d.deferred = b, false
	return d.putNote(noteMemory, b)
}

// rememberLater is like remember, but lets the memory wait for the next transaction if the notes can do that.
func (d *drive) rememberLater(m *reconcile.Memory) error {
	b := d.encodeMemory(m)
	if d.kept != nil && bytes.Equal(b, d.kept) {
		return nil
	}
	d.kept, d.deferred = b, false
	if notes := d.r.cfg.Notes; notes != nil {
		d.lease.use(func() { d.deferred = notes.DeferNote(d.p.Device, noteMemory, b) })
	}
	if d.deferred {
		return nil
	}
	return d.putNote(noteMemory, b)
}

// encodeMemory encodes the memory of the peer for storing, and copies the logs that the peer refuses into its State.
func (d *drive) encodeMemory(m *reconcile.Memory) []byte {
	m.Known = m.Known && !d.outdated()
	d.noteHeld(m)
	b, err := m.Encode()
	if err != nil { // too many logs, so every session starts without a memory
		d.r.cfg.Logger.Info("the notes on a peer can't be kept and are dropped", "peer", d.p.Device, "error", err)
		return nil
	}
	return b
}

// soon starts the timer, unless it is running, after which what the session has learnt of the peer is stored.
func (d *drive) soon() {
	if d.keep == nil && d.r.cfg.Notes != nil {
		d.keep = time.After(memoryEvery)
	}
}

func (d *drive) stage(p reconcile.Staged) error {
	if len(p.Bytes) == 0 {
		return d.putNote(noteStaged(p.Lane), nil)
	}
	b, err := p.Encode()
	if err != nil {
		return fmt.Errorf("%w: %w", errLocal, err)
	}
	return d.putNote(noteStaged(p.Lane), b)
}

// end ends the session once its connection has closed, and stores the memory of the peer and partly received items.
func (d *drive) end() error {
	m, staged := d.s.End()
	var err error
	if d.spoke { // else nothing was learnt, and a bundle may have been read meanwhile
		err = d.remember(m)
	}
	for _, p := range staged {
		err = errors.Join(err, d.stage(p))
	}
	return err
}

// noteHeld copies the logs that a peer refuses from m into the State that Peers reports, and announces any change.
func (d *drive) noteHeld(m *reconcile.Memory) {
	d.lease.use(func() {
		p := d.p
		p.mu.Lock()
		same := p.state.CounterBack == m.CounterBack && len(p.state.Held) == len(m.Held)
		p.state.Held, p.state.CounterBack = m.Held, m.CounterBack
		p.mu.Unlock()
		if !same {
			d.r.announce()
		}
	})
}
