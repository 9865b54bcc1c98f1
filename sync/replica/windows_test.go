package replica

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestTheWindowsOf168OfficesShareOneBudget(t *testing.T) {
	const offices, wanted, budget = 168, 1 << 20, 16 << 20
	w, random := &windows{held: map[*drive]int{}}, rand.New(rand.NewPCG(1, 1))
	sessions, inFlight, all := make([]drive, offices), make([]int, offices), 0
	for range 100 * offices {
		i := random.IntN(offices)
		used := inFlight[i] / 2 // Half is acknowledged, and the session then fills its window.
		now := max(used, w.reserve(&sessions[i], used, wanted))
		if all, inFlight[i] = all+now-inFlight[i], now; all > budget {
			t.Fatalf("%d bytes are in flight", all)
		}
	}
	for i := range sessions {
		if inFlight[i] != budget/offices {
			t.Errorf("office %d ends with %d bytes", i, inFlight[i])
		}
		w.reserve(&sessions[i], 0, 0)
	}
	if got := w.reserve(&sessions[0], 0, wanted); got != wanted || len(w.held) != 1 {
		t.Errorf("a session that is alone gets %d bytes, among %d holders", got, len(w.held))
	}
}

// wantingMany lacks the attachments 0, 1, 2 and so on.
type wantingMany struct{ wanting }

func (wantingMany) Lacks(_ []crdt.Scope, except map[[32]byte]bool) (*reconcile.Content, error) {
	var hash [32]byte
	for except[hash] {
		hash[0]++
	}
	return &reconcile.Content{Hash: hash}, nil
}

func TestQueuedFilesStayWithTheirSessionButYieldToADrive(t *testing.T) {
	now := time.Unix(0, 0)
	f, r := newFetching(), &Replica{cfg: Config{Now: func() time.Time { return now }}}
	claim := func(d *drive, coming ...[32]byte) *reconcile.Content {
		seek := reconcile.Seek{Except: map[[32]byte]bool{}, Coming: coming}
		for _, hash := range coming {
			seek.Except[hash] = true
		}
		c, err := f.claim(d, wantingMany{}, seek)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	first := &drive{r: r}
	var coming [][32]byte
	for range 20 {
		coming = append(coming, claim(first, coming...).Hash)
	}
	store := func(hash [32]byte) error {
		return f.append(first, wanting{}, reconcile.Append{Hash: hash, Total: 2, Bytes: []byte{0}})
	}
	now = now.Add(fetchPatience - time.Second)
	if err := store(coming[1]); err != nil {
		t.Fatal(err)
	}
	now = now.Add(time.Minute)
	for i := range byte(maxFetching - 1) {
		if c := claim(&drive{r: r}); c == nil || c.Hash[0] != 20+i {
			t.Fatalf("session %d got %v", i+2, c)
		}
	}
	if claim(&drive{r: r}) != nil || claim(first, coming...) == nil {
		t.Error("the limit doesn't count sessions")
	}
	if usb := (&drive{r: r, alone: true}); !f.seize(usb, coming[2]) || store(coming[2]) == nil || store(coming[1]) != nil {
		t.Error("a drive should take over exactly the file that it has")
	}
}

func TestAnOfficesMachineTakesOverAFileThatWaitsAtTheHub(t *testing.T) {
	f, r := newFetching(), &Replica{cfg: Config{Now: func() time.Time { return time.Unix(0, 0) }}}
	hub, otherHub, pc := &drive{r: r, withHub: true}, &drive{r: r, withHub: true}, &drive{r: r}
	for i, c := range []struct {
		by     *drive
		coming [][32]byte
		want   byte
	}{{hub, nil, 0}, {hub, [][32]byte{{0}}, 1}, {otherHub, nil, 2}, {pc, nil, 1}} {
		seek := reconcile.Seek{Except: map[[32]byte]bool{{0}: c.coming != nil}, Coming: c.coming}
		if got, err := f.claim(c.by, wantingMany{}, seek); err != nil || got.Hash[0] != c.want {
			t.Fatalf("claim %d got %v, %v", i, got, err)
		}
	}
	f.join(hub)
	f.leave(pc)
	if err := f.append(hub, wanting{}, reconcile.Append{Hash: [32]byte{1}, Total: 2, Bytes: []byte{0}}); err != nil {
		t.Errorf("the hub didn't get back what the machine lacks: %v", err)
	}
}
