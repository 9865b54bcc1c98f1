package reconcile_test

import (
	"bytes"
	"crypto/sha256"
	"testing"

	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// transfer connects a sender that has some pictures with a receiver that wants them in that order.
func transfer(t *testing.T, sizes ...int) (sender, receiver *end) {
	sender, receiver = connect(t, newNode(t, "box", identity.RoleBox), newNode(t, "hub", identity.RoleHub))
	sender.files = &files{held: map[[32]byte][]byte{}}
	receiver.files = &files{held: map[[32]byte][]byte{}, part: map[[32]byte][]byte{}}
	for _, size := range sizes {
		picture := []byte(noise(1, size))[:size]
		sender.files.held[sha256.Sum256(picture)] = picture
		receiver.files.wanted = append(receiver.files.wanted, sha256.Sum256(picture))
	}
	return sender, receiver
}

func wantPictures(t *testing.T, sender, receiver *end, hashes ...[32]byte) {
	t.Helper()
	for i, hash := range hashes {
		if !bytes.Equal(receiver.files.held[hash], sender.files.held[hash]) {
			t.Errorf("picture %d hasn't arrived", i)
		}
	}
}

func TestEachPieceIsAskedForOnceAndBeforeTheLastIsComplete(t *testing.T) {
	for size, want := range map[int]int{5: 1, reconcile.MaxChunk: 1, reconcile.MaxChunk + 1: 2, 100_000: 7} {
		sender, receiver := transfer(t, size)
		hash, requests := receiver.files.wanted[0], 0
		receiver.hook = func(frame []byte) {
			if parse(t, frame).Kind != "get" {
				return
			}
			if stored := len(receiver.files.part[hash]); stored != max(0, requests-1)*reconcile.MaxChunk {
				t.Errorf("piece %d of %d bytes is asked for with %d stored", requests, size, stored)
			}
			requests++
		}
		settle(t, sender, receiver)
		if wantPictures(t, sender, receiver, hash); requests != want {
			t.Errorf("%d bytes took %d requests, want %d", size, requests, want)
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
