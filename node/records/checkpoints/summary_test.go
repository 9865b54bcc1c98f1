package checkpoints_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/checkpoints"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

const summaryKind, firstPart = "checkpoint-summary", scope + "/0000"

// summarized returns a store with checkpoints and their summary.
func summarized(t *testing.T, all []checkpoints.Kept) *store.Store {
	s := testkit.Store(t, testkit.Now)
	storeObeyed(t, s, all)
	book, _ := load(s)
	testkit.Check(t, book.Summarize())
	return s
}

func local(t *testing.T, s *store.Store, kind, name string) (value []byte) {
	testkit.Check(t, s.View(func(tx *store.Tx) (err error) { value, err = tx.Local(kind, name); return err }))
	return value
}

func putLocal(t *testing.T, s *store.Store, kind, name string, value []byte) {
	testkit.Check(t, s.Update(func(tx *store.Tx) error { return tx.PutLocal(kind, name, value) }))
}

// wantState checks that a book has the state that applying one scope's checkpoints in memory gives.
func wantState(t *testing.T, book *checkpoints.Book, all []checkpoints.Kept) {
	t.Helper()
	want := &crdt.Authority{}
	for _, k := range all {
		testkit.Check(t, want.Apply(&k.Checkpoint, k.Hash))
	}
	describe := func(a *crdt.Authority) []byte {
		summary := a.Summary()
		summary.Void = nil // They are in the order of arrival.
		_, void := a.Void()
		slices.SortFunc(void, func(g, h crdt.Hash) int { return bytes.Compare(g[:], h[:]) })
		_, chain := a.Since([16]byte{})
		var heads []crdt.Head
		var times []crdt.Time
		for _, k := range all {
			for _, h := range k.Checkpoint.Heads {
				head, _ := a.Head(h.Log)
				write := crdt.Write{Dot: crdt.Dot{Log: h.Log, Seq: h.Seq + 1}, Cite: k.Checkpoint.At}
				heads, times = append(heads, head), append(times, a.Effective(write))
			}
		}
		return testkit.Must(wire.Marshal([]any{summary, void, chain, heads, times, a.Epoch, a.CutAtMS(crdt.Device{99})}))
	}
	if !bytes.Equal(describe(book.Authority(want.Scope)), describe(want)) {
		t.Fatalf("after %d checkpoints, the book differs from an Authority that has them in memory", len(all))
	}
}

func TestAStartAppliesOnlyTheCheckpointsAfterTheEnginesSummary(t *testing.T) {
	_, box := newBox(t)
	all := newCommune(1).next(checkpoints.SummaryEvery + 5)
	for _, k := range all {
		testkit.Check(t, box.ApplyCheckpoint(&k.Checkpoint, k.Hash))
	}
	book, _ := load(box.Store)
	testkit.Equal(t, "applied", book.Unsummarized(scope), 5)
	wantState(t, book, all)
}

// Hubs are restored, and their former epochs' checkpoints still arrive. This release and one without summaries take
// turns at the store.
func TestRestartsGiveTheSameStateWhicheverReleaseStoredTheCheckpoints(t *testing.T) {
	t.Parallel()
	seed := rand.Uint64()
	t.Log("seed", seed)
	random := rand.New(rand.NewPCG(seed, 0))
	s := testkit.Store(t, testkit.Now)
	hubs := [][]*commune{{newCommune(1)}, {newCommune(2)}} // by commune and epoch
	stored := make([][]checkpoints.Kept, len(hubs))
	book, _ := load(s)
	for range 30 {
		i := random.IntN(len(hubs))
		if len(stored[i]) > 0 && random.IntN(4) == 0 {
			restored := *hubs[i][0]
			restored.last = stored[i][random.IntN(len(stored[i]))]
			restored.last.Checkpoint.At = crdt.Cite{Epoch: uint64(len(hubs[i])) + 1}
			hubs[i] = append(hubs[i], &restored)
		}
		hub := hubs[i][random.IntN(len(hubs[i]))]
		hub.made = len(stored[i]) // Time goes on for all of them.
		more := hub.next(1 + random.IntN(40))
		stored[i] = append(stored[i], more...)
		former := more[:random.IntN(len(more)+1)]
		storeObeyed(t, s, former)
		lacking := book.Unsummarized(hub.last.Checkpoint.Scope) + len(former)
		book, _ = load(s)
		testkit.Equal(t, "applied by the start", book.Unsummarized(hub.last.Checkpoint.Scope), lacking)
		for _, k := range more[len(former):] {
			testkit.Check(t, s.Update(func(tx *store.Tx) error { return checkpoints.Keep(tx, &k.Checkpoint, k.Hash, nil) }))
			testkit.Check(t, book.Obeyed(&k.Checkpoint, testkit.Must(book.Current().With(&k.Checkpoint, k.Hash))))
			testkit.Check(t, book.Summarize())
		}
		wantState(t, book, stored[i])
	}
}

func TestASummaryThatDoesNotFitIsIgnoredAndReplaced(t *testing.T) {
	t.Parallel()
	longer := newCommune(1).next(checkpoints.SummaryEvery + 1)
	all := longer[:checkpoints.SummaryEvery]
	forked := slices.Clone(all)
	forked[len(all)-1].Hash[5]++
	s := summarized(t, all)
	good := local(t, s, summaryKind, firstPart)
	flipped := slices.Clone(good)
	flipped[len(good)/2] ^= 1
	for what, summary := range map[string][]byte{
		"empty": {}, "cut short": good[:len(good)-1], "flipped": flipped,
		"from a later time":  local(t, summarized(t, longer), summaryKind, firstPart),
		"of another history": local(t, summarized(t, forked), summaryKind, firstPart),
	} {
		putLocal(t, s, summaryKind, firstPart, summary)
		book, _ := load(s)
		testkit.Equal(t, what+": applied", book.Unsummarized(scope), len(all))
		wantState(t, book, all)
		testkit.Check(t, book.Summarize())
		testkit.Equal(t, what+": replaced", bytes.Equal(local(t, s, summaryKind, firstPart), good), true)
	}

	putLocal(t, s, "flip", checkpoints.Name(&all[len(all)-1].Checkpoint), []byte{})
	book, _ := load(s)
	wantState(t, book, all[:len(all)-1]) // A pending checkpoint doesn't count, even if the summary has it.
}

func TestALongSummaryIsUsedOnlyIfAllItsPartsBelongTogether(t *testing.T) {
	t.Parallel()
	all := newCommune(1).next(2 * checkpoints.SummaryEvery)
	for i := range 2000 {
		c, log := &all[i%50].Checkpoint, crdt.LogID{Scope: scope, Device: crdt.Device{200, byte(i), byte(i >> 8)}}
		c.Heads = append(c.Heads, crdt.Pin{Log: log, Seq: 1})
	}
	s := summarized(t, all[:checkpoints.SummaryEvery])
	testkit.Equal(t, "it has a third part", len(local(t, s, summaryKind, scope+"/0002")) > 0, true)
	storeObeyed(t, s, all[checkpoints.SummaryEvery:])
	book, _ := load(s)
	testkit.Equal(t, "applied", book.Unsummarized(scope), checkpoints.SummaryEvery)
	wantState(t, book, all)

	putLocal(t, s, summaryKind, firstPart, local(t, summarized(t, all), summaryKind, firstPart))
	book, _ = load(s)
	testkit.Equal(t, "applied after a crash between two parts", book.Unsummarized(scope), len(all))
	wantState(t, book, all)
}

func TestAnUnreadableCheckpointIsAnErrorAndNoVerdict(t *testing.T) {
	_, box := newBox(t)
	hub := newCommune(1)
	all := hub.next(5)
	for _, k := range all {
		testkit.Check(t, box.ApplyCheckpoint(&k.Checkpoint, k.Hash))
	}
	lost, name := all[2], checkpoints.Name(&all[2].Checkpoint)
	intact := local(t, box.Store, "checkpoint", name)
	putLocal(t, box.Store, "checkpoint", name, []byte("?"))
	hub.last = all[1]
	hub.last.Checkpoint.At.Epoch++
	restored := hub.next(1)[0]

	_, errHolds := box.HoldsCheckpoint(scope, lost.Checkpoint.At, lost.Hash)
	_, errChain := box.Chain(&identity.Group{}, scope, reconcile.Named{}, identity.MaxChain)
	for i, err := range []error{
		errHolds, errChain,
		box.ApplyCheckpoint(&lost.Checkpoint, lost.Hash), box.ApplyCheckpoint(&restored.Checkpoint, restored.Hash),
	} {
		testkit.Equal(t, fmt.Sprint("error ", i), node.CodeOf(err), node.Unavailable)
	}
	testkit.Equal(t, "the newest", box.Authority(scope).Hash(), all[4].Hash)

	putLocal(t, box.Store, "checkpoint", name, intact)
	testkit.Check(t, box.ApplyCheckpoint(&restored.Checkpoint, restored.Hash))
	testkit.Equal(t, "the newest once it can be read", box.Authority(scope).Hash(), restored.Hash)
}
