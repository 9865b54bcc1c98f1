package lookup

import (
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func client(n int) netip.Prefix {
	return netip.PrefixFrom(netip.AddrFrom4([4]byte{10, byte(n >> 16), byte(n >> 8), byte(n)}), 32)
}

// guess tries unknown codes from some clients, over several connections each, for ten minutes. Meanwhile a citizen
// asks once a minute. It returns how many guesses were answered, and her longest wait.
func guess(t *testing.T, clients, connections int, citizen netip.Prefix) (guesses int64, longest time.Duration) {
	l, end := newLimiter(time.Now), time.Now().Add(10*time.Minute)
	var answered atomic.Int64
	var guessers sync.WaitGroup
	for n := range clients * connections {
		guessers.Go(func() {
			for time.Now().Before(end) {
				if _, admitted := l.admit(t.Context(), client(n%clients)); admitted {
					answered.Add(1)
				} else {
					<-time.After(slowWait)
				}
			}
		})
	}
	for range 9 {
		<-time.After(time.Minute)
		began := time.Now()
		found, admitted := l.admit(t.Context(), citizen)
		if !admitted {
			t.Error("the citizen was refused")
			break
		}
		found()
		longest = max(longest, time.Since(began))
	}
	guessers.Wait()
	return answered.Load(), longest
}

func TestAGuesserIsSlowedAndHisNeighboursAreStillAnswered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if guesses, wait := guess(t, 1, 1, client(0)); guesses > 335 || wait > slowWait {
			t.Errorf("he made %d guesses, and a neighbour waited for %v", guesses, wait)
		}
	})
}

func TestManyConnectionsGainLittleAndDelayNobodyElse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if guesses, wait := guess(t, 1, 100, client(1)); guesses > 3400 || wait > 0 {
			t.Errorf("he made %d guesses, and another client waited for %v", guesses, wait)
		}
	})
}

func TestHundredsOfGuessersLockNobodyOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if guesses, wait := guess(t, 400, 1, client(400)); guesses > 600*290 || wait > 0 {
			t.Errorf("they made %d guesses, and another client waited for %v", guesses, wait)
		}
	})
}

func TestADistrictBehindOneAddressIsNotSlowed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLimiter(time.Now)
		for n := range 1800 { // For an hour, one look-up every two seconds. Every tenth dossier hasn't arrived.
			began := time.Now()
			found, admitted := l.admit(t.Context(), client(0))
			if !admitted || time.Since(began) > 0 {
				t.Fatalf("look-up %d had to wait", n)
			}
			if n%10 != 0 {
				found()
			}
			<-time.After(2 * time.Second)
		}
	})
}

func TestTheTotalAndTheMemoryAreBounded(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	l, prompt := newLimiter(func() time.Time { return now }), 0
	for n := range 200_000 { // A thousand new clients a second.
		if now = now.Add(time.Millisecond); l.charge(client(n)) {
			prompt++
		}
	}
	if prompt < 200*200 || prompt > 202*200 || len(l.paidAt) > maxClients {
		t.Errorf("%d were answered at once in 200 seconds, and %d are remembered", prompt, len(l.paidAt))
	}
	if now = now.Add(-time.Hour); !l.charge(client(0)) {
		t.Error("a clock that was set back shuts clients out")
	}
}
