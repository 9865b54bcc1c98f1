package reconcile_test

import (
	"bytes"
	"crypto/sha256"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// transfer connects a sender that has some pictures with a receiver that wants them in that order.
func transfer(t *testing.T, sizes ...int) (sender, receiver *end) {
	sender, receiver = transferWith(t)
	addPictures(sender, receiver, sizes...)
	return sender, receiver
}

func transferWith(t *testing.T, change ...func(*reconcile.Config)) (sender, receiver *end) {
	box, hub := newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub)
	sender, receiver = resume(t, disk{}, box, hub, change...)
	sender.files = &files{held: map[[32]byte][]byte{}}
	receiver.files = &files{held: map[[32]byte][]byte{}, part: map[[32]byte][]byte{}}
	return sender, receiver
}

func addPictures(sender, receiver *end, sizes ...int) {
	for i, size := range sizes {
		picture := []byte(noise(i+1, size))
		sender.files.held[sha256.Sum256(picture)] = picture
		receiver.files.wanted = append(receiver.files.wanted, sha256.Sum256(picture))
	}
	receiver.s.MoreContent()
}

// withoutStreams has a sender ignore the offer to stream, as the release f83b1fc does.
func withoutStreams(t *testing.T, sender *end) {
	pass := sender.spoil
	sender.spoil = func(frame []byte) [][]byte {
		switch {
		case parse(t, frame).Kind == "streams":
			return nil
		case pass != nil:
			return pass(frame)
		}
		return [][]byte{frame}
	}
}

func wantPictures(t *testing.T, sender, receiver *end, hashes ...[32]byte) {
	t.Helper()
	for i, hash := range hashes {
		if !bytes.Equal(receiver.files.held[hash], sender.files.held[hash]) {
			t.Errorf("picture %d hasn't arrived", i)
		}
	}
}

func TestAFileTakesOneRequestOrOneForEachPiece(t *testing.T) {
	for streams, want := range map[bool]int{true: 4, false: 1 + 1 + 2 + 7} {
		sender, receiver := transfer(t, 5, reconcile.MaxChunk, reconcile.MaxChunk+1, 100_000)
		if !streams {
			withoutStreams(t, sender)
		}
		sent := map[string]int{}
		receiver.hook = func(frame []byte) { sent[parse(t, frame).Kind]++ }
		settle(t, sender, receiver)
		if wantPictures(t, sender, receiver, receiver.files.wanted...); sent["get"] != want || sent["streams"] != 1 {
			t.Errorf("streams %v: the receiver sent %v, want %d requests", streams, sent, want)
		}
	}
}

func TestTooManyRequestsEndTheSession(t *testing.T) {
	for _, c := range []struct {
		streams, ends bool
		requests      int
	}{{false, false, 1}, {false, true, 2}, {true, false, 64}, {true, true, 65}} {
		sender, receiver := transfer(t)
		if settle(t, sender, receiver); c.streams {
			sender.s.Receive(reconcile.Frame(68), true)
		}
		for i := range c.requests {
			sender.s.Receive(reconcile.Frame(10, [32]byte{byte(i)}, 0), true)
		}
		if settle(t, sender, receiver); sender.closed != c.ends {
			t.Errorf("%+v: the refusal is %v", c, sender.refusal)
		}
	}
}

func TestAReceiversSpentBudgetStopsAllItsRequests(t *testing.T) {
	l := newSimulatedLink(t, 40e3, testRoundTrip)
	addPictures(l.sender, l.receiver, 200_000, 200_000, 200_000)
	l.run(10 * time.Second)
	before := l.sender.bytes
	l.receiver.s.Late()
	l.until(l.empty)
	if more := l.sender.bytes - before; more > 2*reconcile.MaxChunk || l.receiver.s.Flow().Awaits || l.receiver.closed {
		t.Errorf("%d more bytes came; %+v, %v", more, l.receiver.s.Flow(), l.receiver.refusal)
	}
}

// Each seed takes the steps of both sides in another order, while they pause and resume and the connection is cut.
func TestFilesSurvivePausesAndCutsWhichLoseOnlyWhatWasUnderWay(t *testing.T) {
	for seed := range uint64(20) {
		random, disks := rand.New(rand.NewPCG(seed, 0)), disk{}
		sender, receiver := transfer(t, 90_000, 5, 20_000, 700, 2*reconcile.MaxChunk, 60_000)
		held, wanted, arrived := sender.files, receiver.files, 0
		for range 4 {
			hangUp(sender, receiver)
			for _, lost := range receiver.in {
				arrived -= len(lost)
			}
			sender, receiver = resume(t, disks, sender.node, receiver.node)
			sender.files, receiver.files = held, wanted
			if sender.hook = func(frame []byte) { arrived += len(frame) }; seed%4 == 0 {
				withoutStreams(t, sender)
			}
			for range random.IntN(1000) {
				e := []*end{sender, receiver}[random.IntN(2)]
				if steps[random.IntN(len(steps))](e); seed%2 == 1 && e.todo == nil && random.IntN(30) == 0 {
					e.s.PauseContent(random.IntN(2) == 0)
				}
			}
			sender.finish()
			if receiver.finish(); sender.closed || receiver.closed {
				t.Fatalf("seed %d: %v, %v", seed, sender.refusal, receiver.refusal)
			}
		}
		sender.s.PauseContent(false)
		receiver.s.PauseContent(false)
		settle(t, sender, receiver)
		// The files have 203,473 bytes. A pause may change their order, and so cost the piece that a cut has left.
		if wantPictures(t, sender, receiver, wanted.wanted...); t.Failed() || seed%2 == 0 && arrived > 208_000 {
			t.Fatalf("seed %d: %d bytes have arrived", seed, arrived)
		}
	}
}

func TestThePieceAfterADeclinedOneIsDropped(t *testing.T) {
	sender, receiver := transfer(t, 100_000, 50_000)
	declined := receiver.files.wanted[0]
	sender.hook = func(frame []byte) {
		if parse(t, frame).Kind == "part" { // The first piece no longer fits, but the second would.
			receiver.files.part[declined] = make([]byte, max(reconcile.MaxChunk, len(receiver.files.part[declined])))
		}
	}
	settle(t, sender, receiver)
	wantPictures(t, sender, receiver, receiver.files.wanted[1])
	if stored := len(receiver.files.part[declined]); stored != reconcile.MaxChunk {
		t.Errorf("%d bytes of the declined picture are stored", stored)
	}
	if sender.bytes > 100_000 {
		t.Errorf("the sender wasn't stopped, and sent %d bytes", sender.bytes)
	}
}

// This test's driver ignores ContentPaused, as the release a8faf07 does.
func TestAPeerThatKeepsAskingDuringAPauseGetsEverythingAfterIt(t *testing.T) {
	sender, receiver := transfer(t, 5, 20_000, 40_000)
	sender.s.PauseContent(true)
	settle(t, sender, receiver)
	if n := len(receiver.files.held) + len(receiver.files.part); n > 0 || !receiver.s.ContentPaused() {
		t.Fatalf("%d pictures came, and the pause is known: %v", n, receiver.s.ContentPaused())
	}
	sender.s.PauseContent(false)
	sender.drain()
	settle(t, sender, receiver)
	wantPictures(t, sender, receiver, receiver.files.wanted...)
}

func TestAPauseRefusesBrieflyAndEndsTheSessionAfterManyRequests(t *testing.T) {
	for count, ends := range map[int]bool{128: false, 129: true, 1025: true} {
		sender, receiver := transfer(t)
		for i := range count {
			receiver.files.wanted = append(receiver.files.wanted, [32]byte{byte(i), byte(i >> 8)})
		}
		sent := map[string]int{}
		sender.hook = func(frame []byte) { sent[parse(t, frame).Kind] += len(frame) }
		sender.s.PauseContent(true)
		settle(t, sender, receiver)
		if each := sent["refused"] / count; each < sha256.Size || each > 48 {
			t.Errorf("a refusal takes %d bytes", each)
		}
		sender.s.PauseContent(false)
		sender.drain()
		if settle(t, sender, receiver); receiver.closed != ends {
			t.Errorf("after %d refusals, the session has ended: %v", count, receiver.closed)
		}
	}
}
