package crdt

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"testing"
)

// randomHub makes checkpoints of every kind, with restores, late void ones, forks and invalid ones, and questions about
// them. It uses only released names, so it also runs against earlier releases.
type randomHub struct {
	*rand.Rand
	rarely   int // one in so many checkpoints doesn't follow the newest
	step     uint64
	accepted []hashedCheckpoint
	newest   hashedCheckpoint
}

type hashedCheckpoint struct {
	Checkpoint
	hash Hash
}

func newRandomHub(seed uint64) *randomHub {
	return &randomHub{Rand: rand.New(rand.NewPCG(seed, 0)), rarely: []int{3, 12, 150}[seed%3]}
}

func (h *randomHub) oneIn(n int) bool { return h.IntN(n) == 0 }

// earlier returns an accepted checkpoint, often a recent one, and sometimes none.
func (h *randomHub) earlier() hashedCheckpoint {
	n := len(h.accepted)
	switch {
	case n == 0 || h.oneIn(20):
		return hashedCheckpoint{}
	case h.oneIn(3):
		return h.accepted[h.IntN(n)]
	}
	return h.accepted[n-1-h.IntN(min(n, 6))]
}

func (h *randomHub) pos() Pos {
	top := 4*h.step + 8
	if h.oneIn(2) {
		return Pos{testLog(h.IntN(4)), top - h.Uint64N(min(top, 30))}
	}
	return Pos{testLog(h.IntN(4)), h.Uint64N(top)}
}

func (h *randomHub) cite() Cite {
	at := h.earlier().At
	if h.oneIn(5) {
		at.Index++
	}
	return at
}

func (h *randomHub) next() (c hashedCheckpoint) {
	h.step++
	prev, epoch := h.newest, max(h.newest.At.Epoch, 1)
	switch {
	case h.oneIn(30) && len(h.accepted) > 0:
		return h.accepted[h.IntN(len(h.accepted))]
	case h.oneIn(h.rarely):
		prev = h.earlier()
		epoch = []uint64{prev.At.Epoch, prev.At.Epoch, prev.At.Epoch + 1, epoch - 1, epoch + 2}[h.IntN(5)]
	case h.oneIn(60):
		prev.hash[31]++
	}
	c.Scope, c.Prev, c.hash = testScope, prev.hash, sha256.Sum256(fmt.Append(nil, h.Uint64()))
	c.At, c.TimeMS = Cite{epoch, prev.At.Index + h.Uint64N(40)}, hubTime(h.step)+h.Int64N(4_000_000)
	if epoch != prev.At.Epoch {
		c.At.Index = h.Uint64N(40)
	}
	for i := range 3 {
		h.addLog(&c.Checkpoint, testLog(i), epoch != prev.At.Epoch)
	}
	p := h.pos()
	switch h.IntN(25) {
	case 0:
		subject := Subject{Kind: SubjectKind(h.IntN(3)), Device: p.Log.Device, Officer: fmt.Sprint(h.IntN(9))}
		c.Cuts = []Cut{{Subject: subject, Epoch: h.step, Logs: []Pin{{Log: p.Log, Seq: p.Seq}}}}
	case 1:
		c.Lapsed = []Device{p.Log.Device}
	case 2, 3, 4:
		c.Verdicts = []Verdict{{Dot: Dot{Log: p.Log, Seq: p.Seq &^ 7}, Ruling: Ruling(1 + h.IntN(3)), Index: h.Uint64N(9)}}
	case 5:
		c.Witnesses = append(c.Witnesses, Witness{p.Log, p.Seq, c.TimeMS - h.Int64N(9_000_000)})
	}
	return c
}

func hubTime(step uint64) int64 { return 2*MaxClaimBehind + int64(step)*3_600_000 }

func (h *randomHub) addLog(c *Checkpoint, log LogID, restored bool) {
	if seq := 4*h.step + h.Uint64N(5); h.oneIn(2) {
		if restored {
			seq = 1 + h.Uint64N(seq)
		}
		c.Heads = append(c.Heads, Pin{log, seq, Hash{byte(h.Uint32()), 1}})
	}
	for i := range h.Uint64N(3) {
		c.Witnesses = append(c.Witnesses, Witness{log, 4*h.step + 2*i, c.TimeMS - h.Int64N(1000)*int64(1-i)})
	}
	if h.oneIn(30) {
		c.Floor = union(c.Floor, []Pos{{log, 1 + 3*(h.step&^3)}})
	}
}

func (h *randomHub) accept(c hashedCheckpoint) {
	if h.accepted = append(h.accepted, c); c.At.Compare(h.newest.At) >= 0 {
		h.newest = c
	}
}

// questions returns calls of every method, with random arguments. c is the checkpoint that comes next.
func (h *randomHub) questions(c hashedCheckpoint) []func(*Authority) string {
	p, q, old := h.pos(), h.pos(), h.earlier()
	w := Write{
		Dot: Dot{Log: p.Log, Seq: p.Seq}, Cite: h.cite(), Officer: "1", Over: []Pos{q}, Value: []byte{1},
		Stamp: StampAt([]int64{hubTime(h.Uint64N(h.step + 2)), h.Int64N(4 * MaxClaimAhead)}[h.IntN(2)]),
	}
	ruled := Write{Dot: Dot{Log: q.Log, Seq: q.Seq &^ 7}, Cite: h.cite(), Stamp: w.Stamp, Value: []byte{2}}
	unheld := func(LogID, uint64) (Hash, bool) { return Hash{}, false }
	all := []func(*Authority) string{
		func(a *Authority) string {
			return fmt.Sprint(a.Scope, a.Newest, a.TimeMS, a.Epoch, a.Floor, a.Lapsed, a.Hash(), a.Passed())
		},
		func(a *Authority) string { return fmt.Sprint(a.Reach(&c.Checkpoint)) },
		func(a *Authority) string { return fmt.Sprint(a.Effective(w), a.Hides(ruled), a.Names(p.Log.Device)) },
		func(a *Authority) string {
			return fmt.Sprint(Reader{Authority: a}.Cell(Cell{Writes: []Write{ruled, w}}, State))
		},
		func(a *Authority) string { return fmt.Sprint(a.Head(p.Log)) },
		func(a *Authority) string { return fmt.Sprint(a.Cut(p.Log)) },
		func(a *Authority) string { return fmt.Sprint(a.CutSince(p.Log.Device), a.CutAtMS(p.Log.Device)) },
		func(a *Authority) string { return fmt.Sprint(a.Holds(old.At, old.hash), a.Holds(w.Cite, old.hash)) },
		func(a *Authority) string { return fmt.Sprint(a.Past(p, unheld)(q.Log, q.Seq)) },
		func(a *Authority) string {
			e := Entry{Log: p.Log, Seq: p.Seq, Cites: w.Cite, Ops: []Op{{Over: []Pos{{q.Log, q.Seq / 2}}}}}
			a.Complete(&e)
			return fmt.Sprint(e.Pins)
		},
		func(a *Authority) string {
			r := Record{Cells: map[uint32]Cell{1: {Pending: []Claim{{By: w.Dot, Over: q, Cite: w.Cite}}}}}
			return fmt.Sprint(r.Covered(a, unheld), r.Cells)
		},
	}
	if !h.oneIn(10) { // The other answers are long.
		return all
	}
	return append(all,
		func(a *Authority) string { return fmt.Sprint(a.Committed(p.Log)) },
		func(a *Authority) string { return fmt.Sprint(a.Shared(p.Log)) },
		func(a *Authority) string { return listCheckpoints(a.Since([16]byte(old.hash[:16]))) },
		func(a *Authority) string { return listCheckpoints(a.Void()) },
	)
}

func listCheckpoints(all []*Checkpoint, hashes []Hash) string {
	var list []byte
	for i, c := range all {
		list = fmt.Append(list, c.At, hashes[i])
	}
	return string(list)
}

// Nodes of different releases must decide alike. The digest was taken from the Authority of release 2a19d50, which
// kept every checkpoint in plain lists.
func TestAuthorityAnswersAsReleased(t *testing.T) {
	t.Parallel()
	const want = "603adbb9ad92f71ebb9d9acd8f28058538b70f16fde3b9954ce10465fa929814"
	transcript := sha256.New()
	for seed := uint64(24); seed < 42; seed++ { // Seed 36 has a checkpoint at position zero.
		h, a := newRandomHub(seed), &Authority{}
		for range 400 {
			c := h.next()
			for _, ask := range h.questions(c) {
				fmt.Fprintln(transcript, ask(a))
			}
			err := a.Apply(&c.Checkpoint, c.hash)
			if fmt.Fprintln(transcript, err); err == nil {
				h.accept(c)
			}
		}
	}
	if got := fmt.Sprintf("%x", transcript.Sum(nil)); got != want {
		t.Errorf("the answers have the digest %s, want %s", got, want)
	}
}
