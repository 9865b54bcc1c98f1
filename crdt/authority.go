package crdt

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
)

// Authority accumulates the hub's decisions from the checkpoints of one scope. The zero Authority has no checkpoints,
// and a nil one reads the same.
type Authority struct {
	Scope  Scope
	Newest Cite            // the newest checkpoint applied
	TimeMS int64           // of the newest checkpoint
	Epoch  uint64          // the highest authority epoch that a revocation has begun
	Floor  []Pos           // how far every counted device has each log
	Lapsed map[Device]bool // devices that no longer hold the floor back

	chain  timeline // the checkpoints from the first to the newest
	logs   map[LogID]*logTimeline
	loaded []*link // the end of the chain, with at least the newest; the archive has the others
	void   []*link // void checkpoints
	voidAt map[Cite]*link

	archive Archive
	failed  *error // see Using

	decisions packed            // the numbers of the checkpoints from which Epoch, Floor, Lapsed and the following come
	floors    map[LogID][]cover // each rise of the floor
	cutSince  map[Device]Cite
	cuts      []Cut
	verdicts  map[Dot]ruled
	rejected  map[LogID][]uint64 // seqs, sorted
	adopted   map[Pos]int        // number of adopted dots in each entry
}

// cover records a checkpoint that advanced a log's floor to seq.
type cover struct {
	at  Cite
	seq uint64
}

type ruled struct {
	Verdict
	at Cite
}

// Compare orders cites by hub epoch and raft index.
func (c Cite) Compare(d Cite) int {
	return cmp.Or(cmp.Compare(c.Epoch, d.Epoch), cmp.Compare(c.Index, d.Index))
}

// Clone returns an independent copy: Apply on one doesn't affect the other.
func (a *Authority) Clone() *Authority {
	c := *a
	c.Floor, c.cuts = slices.Clone(a.Floor), slices.Clone(a.cuts)
	c.loaded, c.void, c.voidAt = slices.Clone(a.loaded), slices.Clone(a.void), maps.Clone(a.voidAt)
	c.Lapsed, c.verdicts, c.adopted = maps.Clone(a.Lapsed), maps.Clone(a.verdicts), maps.Clone(a.adopted)
	c.logs, c.cutSince = maps.Clone(a.logs), maps.Clone(a.cutSince)
	c.rejected, c.floors = cloneLists(a.rejected), cloneLists(a.floors)
	return &c
}

func cloneLists[T any](m map[LogID][]T) map[LogID][]T {
	c := make(map[LogID][]T, len(m))
	for k, list := range m {
		c[k] = slices.Clone(list)
	}
	return c
}

// permits returns an error wrapping ErrCheckpoint if a new checkpoint is invalid or contradicts those already applied.
func (a *Authority) permits(c *Checkpoint) error {
	if c.TimeMS < 0 || c.TimeMS > maxMillis {
		return fmt.Errorf("%w: its time is none", ErrCheckpoint)
	}
	if c.TimeMS < a.TimeMS {
		return fmt.Errorf("%w: its time goes back", ErrCheckpoint)
	}
	for _, h := range c.Heads {
		old, ok := a.Head(h.Log)
		if ok && c.At.Epoch == a.Newest.Epoch && (h.Seq < old.Seq || h.Seq == old.Seq && h.Hash != old.Hash) {
			return fmt.Errorf("%w: log %v goes back from %d to %d, or is another at one seq", ErrCheckpoint, h.Log, old.Seq, h.Seq)
		}
	}
	latest := map[LogID]Witness{}
	for _, w := range c.Witnesses {
		last, more := latest[w.Log]
		if !more {
			last = a.lastWitness(w.Log)
		}
		latest[w.Log] = w
		if w.Seq <= last.Seq || w.TimeMS < last.TimeMS || w.TimeMS > c.TimeMS {
			return fmt.Errorf("%w: the witness of log %v goes back, or past the checkpoint's own time", ErrCheckpoint, w.Log)
		}
	}
	for _, p := range c.Floor {
		if p.Seq < seqOf(a.Floor, p.Log) {
			return fmt.Errorf("%w: the floor of log %v goes back", ErrCheckpoint, p.Log)
		}
	}
	if err := a.permitsVerdicts(c); err != nil {
		return err
	}
	return a.permitsCuts(c)
}

// permitsVerdicts refuses a verdict below the floor that would change what is shown, because the writes that a rejected
// step replaced may have been compacted away. A first confirmation hides nothing, and is allowed.
func (a *Authority) permitsVerdicts(c *Checkpoint) error {
	floor := union(a.Floor, c.Floor)
	for _, v := range c.Verdicts {
		_, ruled := a.verdicts[v.Dot]
		if Covers(floor, Pos{v.Dot.Log, v.Dot.Seq}) && (ruled || v.Ruling != Confirmed) {
			return fmt.Errorf("%w: a verdict on %v, which lies below the floor", ErrCheckpoint, v.Dot)
		}
	}
	return nil
}

func (a *Authority) lastWitness(log LogID) Witness {
	w := Witness{Log: log, Seq: a.logs[log].last().witnessed}
	w.TimeMS, _ = a.witness(Pos{log, w.Seq})
	return w
}

// permitsCuts refuses a revocation below the floor. Only new entries can undo what every device has acknowledged.
func (a *Authority) permitsCuts(c *Checkpoint) error {
	floor := union(a.Floor, c.Floor)
	for _, cut := range c.Cuts {
		for _, p := range floor {
			device := cut.Subject.Kind == SubjectDevice && p.Log.Device == cut.Subject.Device
			_, listed := cut.at(p.Log)
			if seq, _ := cut.at(p.Log); seq < p.Seq && (device || listed) {
				return fmt.Errorf("%w: a cut of log %v at %d, below the floor at %d", ErrCheckpoint, p.Log, seq, p.Seq)
			}
		}
	}
	return nil
}

// begin makes c the newest checkpoint.
func (a *Authority) begin(c *link) {
	if a.logs == nil {
		a.logs, a.floors, a.cutSince = map[LogID]*logTimeline{}, map[LogID][]cover{}, map[Device]Cite{}
		a.verdicts, a.rejected = map[Dot]ruled{}, map[LogID][]uint64{}
		a.adopted, a.Lapsed = map[Pos]int{}, map[Device]bool{}
	}
	a.Scope, a.Newest, a.TimeMS = c.Scope, c.At, c.TimeMS
}

// take appends a checkpoint to the chain.
func (a *Authority) take(c *link) {
	a.begin(c)
	a.chain.add(c)
	a.loaded = append(a.loaded, c)
	note := func(log LogID) {
		if t := a.logs[log]; t.len() == 0 || t.last().number < c.number {
			a.logs[log] = t.with(log, c)
		}
	}
	for _, h := range c.Heads {
		note(h.Log)
	}
	for _, w := range c.Witnesses {
		note(w.Log)
	}
	if len(c.Floor)+len(c.Cuts)+len(c.Verdicts)+len(c.Lapsed) > 0 {
		a.decide(c)
	}
}

// decide applies what a checkpoint says beyond the progress of logs.
func (a *Authority) decide(c *link) {
	a.decisions = a.decisions.with(uint64(c.number))
	for _, p := range c.Floor {
		if p.Seq > seqOf(a.Floor, p.Log) {
			a.floors[p.Log] = append(a.floors[p.Log], cover{at: c.At, seq: p.Seq})
		}
	}
	a.Floor = union(a.Floor, c.Floor)
	for _, cut := range c.Cuts {
		a.cuts = append(a.cuts, cut)
		a.Epoch = max(a.Epoch, cut.Epoch)
		if _, before := a.cutSince[cut.Subject.Device]; !before && cut.Subject.Kind == SubjectDevice {
			a.cutSince[cut.Subject.Device] = c.At
		}
	}
	for _, v := range c.Verdicts {
		a.rule(v, c.At)
	}
	for _, d := range c.Lapsed {
		a.Lapsed[d] = true
	}
}

func (a *Authority) rule(v Verdict, at Cite) {
	if old, ok := a.verdicts[v.Dot]; ok && old.at.Epoch == at.Epoch && old.Index > v.Index {
		return // the verdict is older than the one already held
	}
	entry := Pos{v.Dot.Log, v.Dot.Seq}
	if a.verdicts[v.Dot].Ruling == Adopted {
		a.adopted[entry]--
	}
	if v.Ruling == Adopted {
		a.adopted[entry]++
	}
	a.verdicts[v.Dot] = ruled{Verdict: v, at: at}
	seqs := a.rejected[v.Dot.Log]
	if i, ok := slices.BinarySearch(seqs, v.Dot.Seq); !ok && v.Ruling == Rejected {
		a.rejected[v.Dot.Log] = slices.Insert(seqs, i, v.Dot.Seq)
	}
}

// Head returns the hub's head of a log, and whether a checkpoint of the newest hub epoch named it.
func (a *Authority) Head(l LogID) (Head, bool) {
	if a == nil {
		return Head{}, false
	}
	t := a.logs[l]
	listed := t.last().listed
	if listed < 0 {
		return Head{}, false
	}
	return t.Head, a.chain.Epoch.at(listed) == a.Newest.Epoch
}

// Names reports whether any checkpoint has listed a head for one of the device's logs.
func (a *Authority) Names(d Device) bool {
	if a == nil {
		return false
	}
	for l, t := range a.logs {
		if l.Device == d && t.last().listed >= 0 {
			return true
		}
	}
	return false
}

// Committed returns every head of a log that checkpoints have listed, oldest first.
func (a *Authority) Committed(l LogID) (heads []Head) {
	if a == nil {
		return nil
	}
	t := a.logs[l]
	for i := range t.len() {
		if listed := t.at(i).listed; listed != t.at(i-1).listed {
			head, err := a.listedHead(l, listed)
			if !a.succeeded(err) {
				return nil
			}
			heads = append(heads, head)
		}
	}
	return heads
}

// listedHead returns the head of a log that checkpoint n of the chain lists.
func (a *Authority) listedHead(log LogID, n int) (Head, error) {
	if t := a.logs[log]; t.last().listed == n {
		return t.Head, nil
	}
	l, err := a.load(n)
	if err != nil {
		return Head{}, err
	}
	head, _ := l.head(log)
	return head, nil
}

// lastListing returns the last of the chain's first n checkpoints that lists a head of a log, if it is of that epoch.
func (a *Authority) lastListing(log LogID, n int, epoch uint64) (listed int, ok bool) {
	t := a.logs[log]
	listed = t.at(t.within(n) - 1).listed
	return listed, listed >= 0 && a.chain.Epoch.at(listed) == epoch
}

// headAt returns the hub's head of a log at the end of a path. It also works for a checkpoint that a restore of the hub
// has made void, because a head is a fact, not a decision.
func (a *Authority) headAt(log LogID, to path) (Head, bool) {
	if to.len() == 0 {
		return Head{}, false
	}
	epoch := a.endOf(to).Epoch
	for _, l := range slices.Backward(to.void) {
		if head, ok := l.head(log); ok && l.At.Epoch == epoch {
			return head, true
		}
	}
	listed, ok := a.lastListing(log, to.valid, epoch)
	if !ok {
		return Head{}, false
	}
	head, err := a.listedHead(log, listed)
	return head, a.succeeded(err)
}
