package redial

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/sync/link"
)

var server, box = ed25519.PublicKey("server"), ed25519.PublicKey("box")

type office struct {
	*Pacer
	now            time.Duration
	counted, calls int
}

func newOffice() *office {
	o := &office{}
	o.Pacer = New(Config{
		IsServer: func(peer ed25519.PublicKey) bool { return peer.Equal(server) },
		CallNow:  func(context.Context) { o.calls++ },
		Count:    func(_ ed25519.PublicKey, bytes int) { o.counted += bytes },
		Elapsed:  func() time.Duration { return o.now },
	})
	return o
}

// sees runs one pass of the loop, on a machine whose addresses end in the given numbers.
func (o *office) sees(t *testing.T, work bool, hosts ...byte) {
	o.cfg.HasWork = func() (bool, error) { return work, nil }
	o.cfg.Addresses = func() (all []net.Addr, _ error) {
		for _, host := range hosts {
			all = append(all, &net.IPAddr{IP: net.IPv4(192, 0, 2, host)})
		}
		return all, nil
	}
	if err := o.Loop().Run(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func TestADayOfUnansweredCallsKeepsToTheBudget(t *testing.T) {
	o := newOffice()
	o.now = 30 * 24 * time.Hour // An idle month saves nothing up.
	o.sees(t, true)
	var hurried [24]int
	for call := range 24 * 360 {
		timeout := o.ConnectTimeout()
		if within := o.Unanswered(server, os.ErrDeadlineExceeded); within != timeout {
			t.Fatalf("call %d waits %v, and the next follows within %v", call, timeout, within)
		}
		if o.now += 10 * time.Second; timeout == 10*time.Second {
			hurried[call/360]++
		}
	}
	if o.counted > 1<<20 || o.counted < 1_000_000 || hurried[2] != 360 || hurried[23] < 40 {
		t.Errorf("%d bytes are counted, and the hours have %v hurried calls", o.counted, hurried)
	}
	if o.sees(t, true, 1); o.calls != 1 {
		t.Error("no budget is left for a new network")
	}
}

func TestOnlyCallsThatMayBeBilledAreCounted(t *testing.T) {
	for name, c := range map[string]struct {
		work    bool
		peer    ed25519.PublicKey
		err     error
		within  time.Duration
		counted int
	}{
		"no answer":     {true, server, os.ErrDeadlineExceeded, 10 * time.Second, 512},
		"no network":    {true, server, fmt.Errorf("dial: %w", syscall.ENETUNREACH), 10 * time.Second, 0},
		"in the office": {true, box, os.ErrDeadlineExceeded, 10 * time.Second, 0},
		"refused":       {true, server, link.ErrRefused, 0, 0},
		"idle":          {false, server, os.ErrDeadlineExceeded, 0, 0},
	} {
		o := newOffice()
		o.sees(t, c.work)
		if within := o.Unanswered(c.peer, c.err); within != c.within || o.counted != c.counted {
			t.Errorf("%s: the next call within %v, and %d bytes", name, within, o.counted)
		}
	}
	if none := (*Pacer)(nil); none.ConnectTimeout() != 0 || none.Unanswered(server, nil) != 0 {
		t.Error("a server hurries")
	}
}

func TestOnlyANewAddressWithWorkWaitingCallsAtOnce(t *testing.T) {
	o := newOffice()
	for i, step := range []struct {
		work  bool
		hosts []byte
		calls int
	}{
		{true, []byte{1, 2}, 0}, {true, []byte{2, 1}, 0}, {true, nil, 0}, {true, []byte{1}, 1},
		{false, []byte{3}, 1}, {true, []byte{3}, 1}, {true, []byte{3, 4}, 2},
	} {
		o.sees(t, step.work, step.hosts...)
		if next := o.Loop().Next(); o.calls != step.calls || (next <= 2*time.Second) != step.work {
			t.Errorf("step %d: %d calls, and the next look in %v", i, o.calls, next)
		}
	}
}
