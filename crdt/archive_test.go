package crdt

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"
)

var errDisk = errors.New("the disk has failed")

// disk is an archive of which one read can fail.
type disk struct {
	stored        map[Cite]hashedCheckpoint
	reads, failAt int
}

func (d *disk) read(at Cite) (*Checkpoint, Hash, error) {
	c, ok := d.stored[at]
	if d.reads++; !ok || d.reads == d.failAt {
		return nil, Hash{}, errDisk
	}
	return &c.Checkpoint, c.hash, nil
}

// failingOnce calls f with its nth read failing. If f gets that far it must report the failure, and is called again.
func (d *disk) failingOnce(t *testing.T, n int, f func() error) error {
	t.Helper()
	d.reads, d.failAt = 0, n
	err := f()
	if d.reads < n {
		return err
	}
	if !errors.Is(err, errDisk) {
		t.Fatalf("a failed read gave the error %v", err)
	}
	return f()
}

func TestAnUnloadedAuthorityAnswersAsOneInMemoryOrFails(t *testing.T) {
	t.Parallel()
	first := rand.Uint64N(1 << 32)
	for seed := first; seed < first+6; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { compareUnloaded(t, newRandomHub(seed)) })
	}
}

func compareUnloaded(t *testing.T, h *randomHub) {
	whole, unloaded, d := &Authority{}, &Authority{}, &disk{stored: map[Cite]hashedCheckpoint{}}
	for step := range 400 {
		c, before := h.next(), unloaded
		unloaded = before.Clone()
		applied := d.failingOnce(t, 1+h.IntN(8), func() error { return unloaded.Apply(&c.Checkpoint, c.hash) })
		for i, ask := range h.questions(c) {
			var got string
			err := d.failingOnce(t, 1+h.IntN(4), func() (err error) { got = ask(before.Using(d.read, &err)); return err })
			if want := ask(whole); got != want || err != nil {
				t.Fatalf("step %d, question %d: got %s and %v, want %s", step, i, got, err, want)
			}
		}
		if want := whole.Apply(&c.Checkpoint, c.hash); fmt.Sprint(applied) != fmt.Sprint(want) {
			t.Fatalf("step %d: Apply returned %v, want %v", step, applied, want)
		}
		if applied != nil {
			continue
		}
		h.accept(c)
		if d.stored[c.At] = c; h.oneIn(2) {
			unloaded.Unload(d.read)
		}
		if h.oneIn(15) {
			var summary Summary
			encoded, err := json.Marshal(unloaded.Summary())
			restore := func() (err error) { unloaded, err = summary.Restore(d.read); return err }
			if err = errors.Join(err, json.Unmarshal(encoded, &summary), d.failingOnce(t, 1+h.IntN(20), restore)); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestUsualWorkReadsNoArchiveAndAnUnhandledFailurePanics(t *testing.T) {
	a, empty, log := &Authority{}, &disk{}, testLog(0)
	for n := uint64(1); n <= 300; n++ {
		c := &Checkpoint{Scope: testScope, At: Cite{1, n}, Prev: a.Hash(), TimeMS: int64(n)}
		c.Heads, c.Witnesses = []Pin{{log, n, Hash{1}}}, []Witness{{log, n, c.TimeMS}}
		a.Reach(c)
		if err := a.Apply(c, Hash{1, byte(n), byte(n >> 8)}); err != nil {
			t.Fatal(err)
		}
		a.Unload(empty.read)
	}
	got := a.Effective(Write{Dot: Dot{Log: log, Seq: 9}, Cite: Cite{1, 7}})
	if got.FromMS != 7 || got.UntilMS != 9 || empty.reads > 0 {
		t.Errorf("got %+v after %d reads, want from 7 until 9 after none", got, empty.reads)
	}
	defer func() {
		if got := recover(); got != errDisk {
			t.Errorf("got the panic %v, want the archive's error", got)
		}
	}()
	a.Holds(Cite{1, 7}, Hash{1, 7})
}
