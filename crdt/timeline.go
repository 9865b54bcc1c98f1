package crdt

import "sort"

// timeline is what reading a record needs of a chain of checkpoints, in about eight bytes for each. A checkpoint's
// number is its place in the chain, from 0.
type timeline struct {
	Epoch, Index, TimeMS packed
	HashByte             packed // the first byte of its hash, so that a search by hash loads few checkpoints
}

func (t *timeline) len() int { return t.Index.Len }

func (t *timeline) at(n int) Cite { return Cite{Epoch: t.Epoch.at(n), Index: t.Index.at(n)} }

// timeMS returns the time of checkpoint n, or 0 if n is -1.
func (t *timeline) timeMS(n int) int64 {
	if n < 0 {
		return 0
	}
	return int64(t.TimeMS.at(n))
}

// find returns the number of a checkpoint, or where it would be inserted, and whether it is there.
func (t *timeline) find(at Cite) (int, bool) {
	return sort.Find(t.len(), func(n int) int { return at.Compare(t.at(n)) })
}

func (t *timeline) add(l *link) {
	t.Epoch, t.Index = t.Epoch.with(l.At.Epoch), t.Index.with(l.At.Index)
	t.TimeMS, t.HashByte = t.TimeMS.with(uint64(l.TimeMS)), t.HashByte.with(uint64(l.hash[0]))
}

func (t *timeline) prefix(n int) timeline {
	return timeline{t.Epoch.prefix(n), t.Index.prefix(n), t.TimeMS.prefix(n), t.HashByte.prefix(n)}
}

// advance is what the hub had said of a log by one of its witnesses, or by a head that came without a witness.
type advance struct {
	number    int    // of the checkpoint
	listed    int    // the last checkpoint that listed a head; -1 if none did
	covered   uint64 // the highest seq that the hub has said it holds
	witnessed uint64 // the seq of the last witness
	earlierMS int64  // how long before the checkpoint this witness was
}

// logTimeline holds the advances of one log, in about three bytes for each. It is immutable, and nil has none.
type logTimeline struct {
	Log             LogID
	Head            Head // the last that a checkpoint listed
	Number, Covered packed
	// These are stored as differences, which are nearly always zero.
	SinceListed, Unwitnessed, EarlierMS packed
}

func (t *logTimeline) len() int {
	if t == nil {
		return 0
	}
	return t.Number.Len
}

// at returns an advance. At -1 it is the state of a log that the hub hasn't named.
func (t *logTimeline) at(i int) advance {
	if i < 0 {
		return advance{listed: -1}
	}
	number, covered := int(t.Number.at(i)), t.Covered.at(i)
	return advance{
		number: number, listed: number - int(t.SinceListed.at(i)),
		covered: covered, witnessed: covered - t.Unwitnessed.at(i), earlierMS: int64(t.EarlierMS.at(i)),
	}
}

func (t *logTimeline) last() advance { return t.at(t.len() - 1) }

// within returns how many advances the first n checkpoints have made.
func (t *logTimeline) within(n int) int {
	return sort.Search(t.len(), func(i int) bool { return int(t.Number.at(i)) >= n })
}

// covering returns the number of the first checkpoint that says that the hub has an entry.
func (t *logTimeline) covering(seq uint64) (n int, ok bool) {
	i := sort.Search(t.len(), func(i int) bool { return t.Covered.at(i) >= max(seq, 1) })
	if i == t.len() {
		return 0, false
	}
	return int(t.Number.at(i)), true
}

// witnessing returns the advance that witnessed an entry.
func (t *logTimeline) witnessing(seq uint64) (advance, bool) {
	i := sort.Search(t.len(), func(i int) bool { return t.Covered.at(i)-t.Unwitnessed.at(i) >= max(seq, 1) })
	if i == t.len() {
		return advance{}, false
	}
	return t.at(i), true
}

// with returns the timeline of a log with what checkpoint l says of it.
func (t *logTimeline) with(log LogID, l *link) *logTimeline {
	next := &logTimeline{Log: log}
	if t != nil {
		*next = *t
	}
	now := t.last()
	now.number, now.earlierMS = l.number, 0
	if head, ok := l.head(log); ok {
		next.Head, now.listed, now.covered = head, l.number, max(now.covered, head.Seq)
	}
	for _, w := range l.Witnesses {
		if w.Log == log {
			now.covered, now.witnessed, now.earlierMS = max(now.covered, w.Seq), w.Seq, l.TimeMS-w.TimeMS
			next.add(now)
		}
	}
	if next.len() == t.len() {
		next.add(now)
	}
	return next
}

func (t *logTimeline) add(a advance) {
	t.Number, t.Covered = t.Number.with(uint64(a.number)), t.Covered.with(a.covered)
	t.SinceListed = t.SinceListed.with(uint64(a.number - a.listed))
	t.Unwitnessed = t.Unwitnessed.with(a.covered - a.witnessed)
	t.EarlierMS = t.EarlierMS.with(uint64(a.earlierMS))
}

// prefix returns the first n advances. The caller sets Head.
func (t *logTimeline) prefix(n int) *logTimeline {
	return &logTimeline{
		Log: t.Log, Number: t.Number.prefix(n), Covered: t.Covered.prefix(n),
		SinceListed: t.SinceListed.prefix(n), Unwitnessed: t.Unwitnessed.prefix(n), EarlierMS: t.EarlierMS.prefix(n),
	}
}
