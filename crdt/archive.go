package crdt

import (
	"fmt"
	"maps"
	"slices"
)

// Archive returns a stored checkpoint of one scope and its hash, or an error if it is missing or can't be read.
type Archive func(at Cite) (*Checkpoint, Hash, error)

// Unload drops the checkpoints from memory, except for the newest and the void ones. The archive must have them all.
//
// Every method answers as before. Only Apply, Reach, Holds, Since, After, Committed and Shared may read the archive,
// and Complete, History, Widen and [Record.Covered] for an entry that omitted a pin. Apply returns the archive's error.
// Call the others on the result of [Authority.Using]: otherwise they panic with it rather than give a wrong answer.
func (a *Authority) Unload(archive Archive) {
	a.archive, a.loaded = archive, slices.Clone(a.loaded[max(len(a.loaded)-1, 0):])
}

// Using returns a read-only view of a that reads from another archive, such as one within a transaction. If a read
// fails, it sets *failed, and the caller must discard the answer.
func (a *Authority) Using(archive Archive, failed *error) *Authority {
	if a == nil {
		return nil
	}
	view := *a
	view.archive, view.failed = archive, failed
	return &view
}

// succeeded reports whether err is nil. It passes on the archive's errors for the methods that can't return them.
func (a *Authority) succeeded(err error) bool {
	if err == nil {
		return true
	}
	if a.failed == nil {
		panic(err)
	}
	*a.failed = err
	return false
}

// load returns checkpoint n of the chain.
func (a *Authority) load(n int) (l *link, err error) {
	if unloaded := a.chain.len() - len(a.loaded); n >= unloaded {
		return a.loaded[n-unloaded], nil
	}
	l = &link{number: n}
	if n > 0 {
		l.prev = a.chain.at(n - 1)
	}
	l.Checkpoint, l.hash, err = a.archive(a.chain.at(n))
	return l, err
}

// loadFrom returns the checkpoints of the chain from number n on.
func (a *Authority) loadFrom(n int) (links []*link, err error) {
	for ; n < a.chain.len(); n++ {
		l, err := a.load(n)
		if err != nil {
			return nil, err
		}
		links = append(links, l)
	}
	return links, nil
}

// Summary restores an Authority without reading most of its checkpoints. Its fields are exported only so that it can
// be encoded.
type Summary struct {
	Chain     timeline
	Logs      []*logTimeline
	Decisions packed
	Newest    linkName
	Void      []linkName
}

// linkName is a link without the checkpoint's content.
type linkName struct {
	At, Prev Cite
	Hash     Hash
	Number   int
}

func (l *link) name() linkName {
	return linkName{At: l.At, Prev: l.prev, Hash: l.hash, Number: l.number}
}

func (n linkName) load(archive Archive) (*link, error) {
	c, hash, err := archive(n.At)
	if err == nil && hash != n.Hash {
		err = fmt.Errorf("the summary has another checkpoint at hub epoch %d, index %d", n.At.Epoch, n.At.Index)
	}
	return &link{Checkpoint: c, hash: hash, number: n.Number, prev: n.Prev}, err
}

// Summary returns the summary of an Authority that has at least one checkpoint.
func (a *Authority) Summary() Summary {
	s := Summary{Chain: a.chain, Decisions: a.decisions, Newest: a.newest().name()}
	for _, log := range slices.SortedFunc(maps.Keys(a.logs), LogID.Compare) {
		s.Logs = append(s.Logs, a.logs[log])
	}
	for _, l := range a.void {
		s.Void = append(s.Void, l.name())
	}
	return s
}

// Restore returns the Authority that was summarized, unloaded to the archive. It fails unless the archive has the same
// newest and void checkpoints, whose hashes depend on all the others. The summary must be intact.
func (s Summary) Restore(archive Archive) (*Authority, error) {
	newest, err := s.Newest.load(archive)
	if err != nil {
		return nil, err
	}
	a := &Authority{chain: s.Chain, loaded: []*link{newest}, archive: archive}
	if err := a.decideAgain(s.Decisions); err != nil {
		return nil, err
	}
	for _, t := range s.Logs {
		a.logs[t.Log] = t
	}
	for _, name := range s.Void {
		l, err := name.load(archive)
		if err != nil {
			return nil, err
		}
		a.addVoid(l)
	}
	return a, nil
}

// decideAgain completes an Authority that has only its chain, from those of the numbered checkpoints that are in it.
func (a *Authority) decideAgain(decisions packed) error {
	a.begin(a.newest())
	for i := 0; i < decisions.Len && int(decisions.at(i)) < a.chain.len(); i++ {
		l, err := a.load(int(decisions.at(i)))
		if err != nil {
			return err
		}
		a.decide(l)
	}
	return nil
}

// prefix returns a new Authority with only the first n checkpoints of the chain.
func (a *Authority) prefix(n int) (*Authority, error) {
	then := &Authority{chain: a.chain.prefix(n), archive: a.archive}
	if n == 0 {
		return then, nil
	}
	newest, err := a.load(n - 1)
	if err != nil {
		return nil, err
	}
	unloaded := a.chain.len() - len(a.loaded)
	then.loaded = slices.Concat(a.loaded[:max(n-1-unloaded, 0)], []*link{newest})
	if err := then.decideAgain(a.decisions); err != nil {
		return nil, err
	}
	for log, t := range a.logs {
		if t = t.prefix(t.within(n)); t.len() == 0 {
			continue
		}
		if t.last().listed >= 0 {
			if t.Head, err = a.listedHead(log, t.last().listed); err != nil {
				return nil, err
			}
		}
		then.logs[log] = t
	}
	return then, nil
}
