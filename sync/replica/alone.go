package replica

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Order is a request for one part of a bundle.
type Order struct {
	To      []crdt.Device                  // its readers, whose certificates are known here
	From    map[crdt.LogID]reconcile.Known // where the bundle's earlier parts end
	Room    int                            // bytes for the messages
	Counter uint64                         // the earlier parts' number; 0 for a new bundle
	// After starts from what is already in transit instead of what the readers have confirmed, to write what didn't fit
	// on the previous drive.
	After  bool
	Heads  bool             // also state this node's heads
	Answer reconcile.Answer // the reply to the single reader's last bundle
	// Enclosed are the attachments that earlier parts didn't finish.
	Enclosed []reconcile.Content
}

// Written is the content of one bundle part: the messages of a one-way sync session.
type Written struct {
	Scopes   []crdt.Scope
	Messages [][]byte
	Sent     map[crdt.LogID]reconcile.Known // the readers' heads once it has arrived
	Signed   []crdt.Scope                   // scopes for which it has this device's receipt
	// Enclosed are the unfinished attachments, each with the offset at which to continue.
	Enclosed []reconcile.Content
	Whole    int    // attachments written to their end
	Entries  uint64 // above what the readers are known to hold
	Items    int    // messages, as counted by reconcile.Session.Wrote
	Counter  uint64 // the bundle's number for these readers
	Known    bool   // the readers are known to hold this device's certificate
	Full     bool   // not everything fitted
	// Unfinished is set if the previous bundle for these readers was full.
	Unfinished bool
	// Held are the logs of which something was left out, and why.
	Held map[crdt.LogID]reconcile.Held
}

// Write builds the messages of one bundle part, with what its readers lack. It records nothing as sent; Carry does.
func (r *Replica) Write(ctx context.Context, o Order) (*Written, error) {
	seen, err := r.look(ctx)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errLocal, err)
	}
	p := newParcel(r, o)
	w := reconcile.Writing{From: o.From, Room: o.Room, Heads: o.Heads, Answer: o.Answer}
	if r.cfg.Incarnation != nil {
		w.Incarnation = r.cfg.Incarnation()
	}
	out := &Written{}
	for _, d := range o.To {
		if err := r.refuseBlocked(d); err != nil {
			return nil, err
		}
		reader, counts, err := r.reader(d)
		if err != nil {
			return nil, err
		}
		w.Readers = append(w.Readers, reader)
		out.Counter = max(out.Counter, counts.Out+1)
		out.Unfinished = out.Unfinished || counts.Full
		p.owed(counts.Owed)
		if err := p.waiting(d); err != nil {
			return nil, err
		}
	}
	if o.Counter > 0 {
		out.Counter = o.Counter
	}
	if o.After && o.From == nil {
		w.From = carriedByAll(w.Readers)
	}
	if w.Lacked, err = p.lacked(); err != nil {
		return nil, err
	}
	if err := r.whereabouts(o, &w); err != nil {
		return nil, err
	}
	if w.Asides, err = r.asides(o); err != nil {
		return nil, err
	}
	s, err := reconcile.NewWriting(r.config(), seen.view, w)
	if err != nil {
		return nil, err
	}
	before := s.Sent()
	for _, c := range p.first {
		s.Enclose(c)
	}
	if out.Messages, err = r.written(ctx, s); err != nil {
		return nil, err
	}
	out.Scopes, out.Sent, out.Signed, out.Full, out.Items = s.Listed(), s.Sent(), s.Signed(), s.Full(), s.Wrote()
	out.Enclosed, out.Whole, out.Known, out.Held = s.Enclosed(), s.Enclosures(), s.Known(), s.HeldBack()
	for log, k := range out.Sent {
		out.Entries += k.Seq - min(before[log].Seq, k.Seq)
	}
	return out, nil
}

func (r *Replica) written(ctx context.Context, s *reconcile.Session) (messages [][]byte, err error) {
	d := &drive{r: r, p: newPeer(Peer{}), s: s, alone: true, writes: make(chan [][]byte, 1)}
	for {
		if err := d.act(ctx); err != nil {
			return nil, err
		}
		if len(d.writes) == 0 {
			return messages, nil
		}
		messages = append(messages, <-d.writes...)
		s.Written()
	}
}

// carriedByAll returns how far each log is in transit to all the readers.
func carriedByAll(readers []reconcile.Reader) map[crdt.LogID]reconcile.Known {
	var all map[crdt.LogID]reconcile.Known
	for i, reader := range readers {
		var carried map[crdt.LogID]reconcile.Known
		if reader.Memory != nil {
			carried = reader.Memory.Carried
		}
		if i == 0 {
			all = carried
			continue
		}
		least := map[crdt.LogID]reconcile.Known{}
		for log, k := range all {
			if other := carried[log]; other.Seq < k.Seq {
				k = other
			}
			if k.Seq > 0 {
				least[log] = k
			}
		}
		all = least
	}
	return all
}

// Carry records that w is durably on a drive, in transit to its readers. It is written again until they confirm it. The
// memory of a reader that is connected now is left to its session.
func (r *Replica) Carry(to []crdt.Device, w *Written) error {
	for _, d := range to {
		err := r.amend(d, func(m *reconcile.Memory) *reconcile.Memory {
			m.Carry(w.Sent, w.Signed)
			return m
		})
		if err != nil {
			return err
		}
		_, counts, err := r.reader(d)
		if err != nil {
			return err
		}
		counts.Out, counts.Full = max(counts.Out, w.Counter), w.Full
		counts.Owed = carriedOwed(counts.Owed, w)
		if err := r.putCounts(d, counts); err != nil {
			return err
		}
	}
	return nil
}

// Carried returns how many entries are in transit to a device and not yet confirmed.
func (r *Replica) Carried(to crdt.Device) (entries uint64, err error) {
	reader, _, err := r.reader(to)
	if err != nil || reader.Memory == nil {
		return 0, err
	}
	for log, k := range reader.Memory.Carried {
		entries += k.Seq - min(k.Seq, reader.Memory.Given[log].Seq)
	}
	return entries, nil
}

// HasSentBundle reports whether this node has ever read a bundle that a device wrote.
func (r *Replica) HasSentBundle(by crdt.Device) bool { return r.counts(by).In > 0 }

// Carrying is the content of a received bundle part, whose signature has been verified.
type Carrying struct {
	By          crdt.Device
	Certificate []byte
	Counter     uint64
	Readers     int // number of recipients
	Scopes      []crdt.Scope
	Messages    [][]byte
}

// Took is the result of importing a bundle part.
type Took struct {
	Entries, Receipts int
	Pieces            int // new pieces of attachments
	Answer            reconcile.Answer
}

// Take imports a bundle part, with the same checks as a session. What it accepted is durable when it returns. A
// *reconcile.Refusal says why the rest was refused.
func (r *Replica) Take(ctx context.Context, c Carrying) (took Took, err error) {
	if err := r.refuseBlocked(c.By); err != nil {
		return took, err
	}
	seen, err := r.look(ctx)
	if err != nil {
		return took, fmt.Errorf("%w: %w", errLocal, err)
	}
	m, err := r.memory(c.By)
	if err != nil {
		return took, err
	}
	counts, at := r.counts(c.By), numbered{Under: reconcile.WrittenUnder(c.Messages), Counter: c.Counter}
	config := r.config()
	config.Memory = m
	s, err := reconcile.NewReading(config, seen.view, reconcile.Reading{By: c.Certificate, Scopes: c.Scopes, Old: counts.old(at), Several: c.Readers > 1})
	if err != nil {
		return took, err
	}
	d := &drive{r: r, p: newPeer(Peer{Device: c.By}), s: s, alone: true, forks: seen.forks}
	defer r.fetching.release(d)
	err = d.act(ctx)
	for i := 0; err == nil && i < len(c.Messages); i++ {
		s.Take(c.Messages[i])
		err = d.act(ctx)
	}
	took.Entries, took.Receipts, took.Pieces = d.entries, d.receipts, d.pieces
	if err == nil {
		d.refresh(ctx)
		err = d.act(ctx)
	}
	if err != nil {
		return took, err
	}
	took.Answer = s.Answer()
	learned := s.Learned()
	if err := r.amend(c.By, func(now *reconcile.Memory) *reconcile.Memory { return learned.Beside(now) }); err != nil {
		return took, err
	}
	counts.read(at, took.Answer.Asked)
	return took, r.putCounts(c.By, counts)
}

// refuseBlocked keeps bundles from going to a blocked device, or being taken from one.
func (r *Replica) refuseBlocked(d crdt.Device) error {
	if r.cfg.Directory.IsBlocked(d) {
		return reconcile.Refuse(reconcile.Revoked, "device %s is blocked by its office", d)
	}
	return nil
}

func (r *Replica) config() reconcile.Config {
	return reconcile.Config{
		Root: r.cfg.Root, Authorities: r.cfg.Directory.Authorities(), Own: r.cfg.Certificate, Scopes: r.cfg.Scopes,
		Known: r.cfg.Directory.Certificate, Writer: r.cfg.Directory.Writer, Cut: r.cfg.Cut, GaveWayTo: r.gaveWayTo,
		TakesLong: r.cfg.TakesLong,
	}
}

// counts holds the numbers of the last bundles written for a device and read from it.
type counts struct {
	_       struct{} `cbor:",toarray"`
	Out, In uint64
	Full    bool // the last bundle written was full
	Owed    []owed
	Under   crdt.Incarnation // the device's incarnation to which In belongs
	Before  []numbered       // the highest under its other incarnations, latest last
}

// numbered is a bundle's number within its writer's incarnation.
type numbered struct {
	_       struct{} `cbor:",toarray"`
	Under   crdt.Incarnation
	Counter uint64
}

// maxBefore bounds the incarnations of a device that are remembered.
const maxBefore = 8

// old reports whether the bundle numbered at is older than one already read from its device. A new incarnation's isn't.
func (c *counts) old(at numbered) bool {
	if at.Under == c.Under {
		return at.Counter < c.In
	}
	return slices.ContainsFunc(c.Before, func(b numbered) bool { return b.Under == at.Under && at.Counter <= b.Counter })
}

// read records a bundle that was read, and the attachments that it asked for.
func (c *counts) read(at numbered, asked []reconcile.Content) {
	if c.old(at) {
		return
	}
	last := numbered{Under: c.Under, Counter: c.In}
	c.Owed = askedOwed(c.Owed, asked, at == last)
	if at.Under != c.Under {
		c.Before = slices.DeleteFunc(append(c.Before, last), func(b numbered) bool { return b.Under == at.Under || b.Counter == 0 })
		c.Before = c.Before[max(0, len(c.Before)-maxBefore):]
	}
	c.Under, c.In = at.Under, at.Counter
}

const noteCarried = "carried"

func (r *Replica) reader(d crdt.Device) (reconcile.Reader, counts, error) {
	cert, ok := r.cfg.Directory.Certificate(d)
	if !ok {
		return reconcile.Reader{}, counts{}, fmt.Errorf("device %s has no certificate here", d)
	}
	m, err := r.memory(d)
	return reconcile.Reader{Certificate: cert, Memory: m}, r.counts(d), err
}

// memory returns what is remembered of a device, or nil if that can't be decoded.
func (r *Replica) memory(d crdt.Device) (*reconcile.Memory, error) {
	if r.cfg.Notes == nil {
		return nil, nil
	}
	b, err := r.cfg.Notes.Note(d, noteMemory)
	if err != nil || len(b) == 0 {
		return nil, err
	}
	m, err := reconcile.DecodeMemory(b)
	return m, ignore(err)
}

// counts returns a device's bundle counters. Unreadable ones are dropped, as they only save bytes.
func (r *Replica) counts(d crdt.Device) counts {
	if r.cfg.Notes == nil {
		return counts{}
	}
	b, err := r.cfg.Notes.Note(d, noteCarried)
	if err != nil || len(b) == 0 {
		return counts{}
	}
	c, err := decodeCounts(b)
	if err != nil {
		return counts{}
	}
	return c
}

// decodeCounts decodes a device's stored bundle counters, including the shorter form that an older program wrote.
func decodeCounts(b []byte) (c counts, err error) {
	var kept []cbor.RawMessage
	if err := wire.Unmarshal(b, maxCounts, &kept); err != nil {
		return c, err
	}
	elements := []any{&c.Out, &c.In, &c.Full, &c.Owed, &c.Under, &c.Before}
	for i := range min(len(kept), len(elements)) {
		err = errors.Join(err, wire.Unmarshal(kept[i], maxCounts, elements[i]))
	}
	return c, err
}

func (r *Replica) putCounts(d crdt.Device, c counts) error {
	if r.cfg.Notes == nil {
		return nil
	}
	b, err := wire.Marshal(c)
	if err != nil {
		return err
	}
	return r.cfg.Notes.PutNote(d, noteCarried, b)
}

// amend changes what is remembered of a device, unless it is connected: its session then has a newer memory.
func (r *Replica) amend(d crdt.Device, change func(*reconcile.Memory) *reconcile.Memory) error {
	if r.cfg.Notes == nil {
		return nil
	}
	if p := r.peer(d); p != nil && p.get().Connected {
		return nil
	}
	m, err := r.memory(d)
	if err != nil {
		return err
	}
	if m == nil {
		m = &reconcile.Memory{}
	}
	b, err := change(m).Encode()
	if err != nil {
		return errors.Join(errLocal, err)
	}
	return r.cfg.Notes.PutNote(d, noteMemory, b)
}
