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

	chain     []*link // from the first to the newest
	void      []*link // void checkpoints, each after its predecessor
	covered   map[LogID][]cover
	heads     map[LogID][]headStep
	floors    map[LogID][]cover // each rise of the floor
	witnesses map[LogID][]Witness
	cuts      []Cut
	verdicts  map[Dot]ruled
	rejected  map[LogID][]uint64 // seqs, sorted
	adopted   map[Pos]int        // number of adopted dots in each entry
}

// cover records a checkpoint that advanced the hub's head of a log, or the log's floor, to seq.
type cover struct {
	at  Cite
	seq uint64
}

// headStep is one item in the history of a log's head at the hub: the head, and the checkpoint that listed it.
type headStep struct {
	at   Cite
	head Head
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
	c.chain, c.void = slices.Clone(a.chain), slices.Clone(a.void)
	c.Lapsed, c.verdicts, c.adopted = maps.Clone(a.Lapsed), maps.Clone(a.verdicts), maps.Clone(a.adopted)
	c.heads, c.witnesses, c.rejected = cloneLists(a.heads), cloneLists(a.witnesses), cloneLists(a.rejected)
	c.covered, c.floors = cloneLists(a.covered), cloneLists(a.floors)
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
			last = lastWitness(a.witnesses[w.Log])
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

func lastWitness(ws []Witness) Witness {
	if len(ws) == 0 {
		return Witness{}
	}
	return ws[len(ws)-1]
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

func (a *Authority) take(c *link) {
	if a.heads == nil {
		a.heads, a.witnesses = map[LogID][]headStep{}, map[LogID][]Witness{}
		a.verdicts, a.rejected = map[Dot]ruled{}, map[LogID][]uint64{}
		a.adopted, a.Lapsed, a.covered = map[Pos]int{}, map[Device]bool{}, map[LogID][]cover{}
		a.floors = map[LogID][]cover{}
	}
	a.Scope, a.Newest, a.TimeMS = c.Scope, c.At, c.TimeMS
	a.chain = append(a.chain, c)
	for _, p := range c.Floor {
		if p.Seq > seqOf(a.Floor, p.Log) {
			a.floors[p.Log] = append(a.floors[p.Log], cover{at: c.At, seq: p.Seq})
		}
	}
	a.Floor = union(a.Floor, c.Floor)
	for _, h := range c.Heads {
		a.heads[h.Log] = append(a.heads[h.Log], headStep{at: c.At, head: Head{Seq: h.Seq, Hash: h.Hash}})
		a.cover(h.Log, h.Seq)
	}
	for _, w := range c.Witnesses {
		a.witnesses[w.Log] = append(a.witnesses[w.Log], w)
		a.cover(w.Log, w.Seq)
	}
	for _, cut := range c.Cuts {
		a.cuts = append(a.cuts, cut)
		a.Epoch = max(a.Epoch, cut.Epoch)
	}
	for _, v := range c.Verdicts {
		a.rule(v)
	}
	for _, d := range c.Lapsed {
		a.Lapsed[d] = true
	}
}

func (a *Authority) rule(v Verdict) {
	if old, ok := a.verdicts[v.Dot]; ok && old.at.Epoch == a.Newest.Epoch && old.Index > v.Index {
		return // the verdict is older than the one already held
	}
	entry := Pos{v.Dot.Log, v.Dot.Seq}
	if a.verdicts[v.Dot].Ruling == Adopted {
		a.adopted[entry]--
	}
	if v.Ruling == Adopted {
		a.adopted[entry]++
	}
	a.verdicts[v.Dot] = ruled{Verdict: v, at: a.Newest}
	seqs := a.rejected[v.Dot.Log]
	if i, ok := slices.BinarySearch(seqs, v.Dot.Seq); !ok && v.Ruling == Rejected {
		a.rejected[v.Dot.Log] = slices.Insert(seqs, i, v.Dot.Seq)
	}
}

// Head returns the hub's head of a log, and whether a checkpoint of the newest hub epoch named it.
func (a *Authority) Head(l LogID) (Head, bool) {
	if a == nil || len(a.heads[l]) == 0 {
		return Head{}, false
	}
	steps := a.heads[l]
	last := steps[len(steps)-1]
	return last.head, last.at.Epoch == a.Newest.Epoch
}

// Names reports whether any checkpoint has listed a head for one of the device's logs.
func (a *Authority) Names(d Device) bool {
	if a == nil {
		return false
	}
	for l := range a.heads {
		if l.Device == d {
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
	for _, s := range a.heads[l] {
		heads = append(heads, s.head)
	}
	return heads
}

// headAt returns the hub's head of a log as of checkpoint l. It also works for a checkpoint that a restore of the hub
// has made void, because a head is a fact, not a decision.
func (a *Authority) headAt(log LogID, l *link) (Head, bool) {
	if l == nil {
		return Head{}, false
	}
	epoch := l.At.Epoch
	for ; l != nil && !a.leads(l); l = l.prev {
		if i := slices.IndexFunc(l.Heads, func(h Pin) bool { return h.Log == log }); i >= 0 && l.At.Epoch == epoch {
			return Head{Seq: l.Heads[i].Seq, Hash: l.Heads[i].Hash}, true
		}
	}
	steps := a.heads[log]
	if l == nil || len(steps) == 0 {
		return Head{}, false
	}
	i, ok := slices.BinarySearchFunc(steps, l.At, func(s headStep, at Cite) int { return s.at.Compare(at) })
	if !ok {
		i--
	}
	if i < 0 || steps[i].at.Epoch != epoch {
		return Head{}, false
	}
	return steps[i].head, true
}
