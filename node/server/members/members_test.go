package members

import (
	"context"
	"crypto/ed25519"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/replica"
)

func TestRosterRefuses(t *testing.T) {
	of := func(names ...string) (r Roster) {
		for _, name := range names {
			name, change, _ := strings.Cut(name, " ")
			r.Members = append(r.Members, Member{Device: name, Name: name, Address: name + ":1", Change: Change(change)})
		}
		return r
	}
	with := func(r Roster, name string) error { _, err := r.With(of(name).Members[0]); return err }
	without := func(r Roster, name, away string) error {
		_, err := r.Without(name, func(m Member) bool { return m.Name != away })
		return err
	}
	for name, c := range map[string]struct {
		err  error
		says string
	}{
		"a second":               {with(of("a"), "b"), ""},
		"a name twice":           {with(of("a"), "a"), "another name"},
		"a fifth":                {with(of("a", "b", "c", "d"), "e"), "remove one first"},
		"two changes":            {with(of("a", "b joins"), "c"), "still being added"},
		"one that never came":    {without(of("a", "b joins"), "b", "b"), ""},
		"the one that is away":   {without(of("a", "b", "c"), "c", "c"), ""},
		"another than that":      {without(of("a", "b", "c"), "b", "c"), "would stop"},
		"the last":               {without(of("a"), "a", ""), "only member"},
		"beside one that leaves": {without(of("a", "b", "c leaves"), "b", ""), "still being added or removed"},
	} {
		if (c.err == nil) != (c.says == "") || c.err != nil && !strings.Contains(c.err.Error(), c.says) {
			t.Errorf("%s: %v; want %q", name, c.err, c.says)
		}
	}
}

// lines is a carrier whose members speak when a frame is put into their channel.
type lines struct {
	replica.Carrier
	called chan *line
}

type line struct {
	replica.Conn
	frames chan []byte
}

func (l lines) Dial(context.Context, string, ed25519.PublicKey) (replica.Conn, error) {
	c := &line{frames: make(chan []byte, 1)}
	l.called <- c
	return c, nil
}

func (l *line) ReadFrame() ([]byte, error) { return <-l.frames, nil }
func (l *line) Close() error               { return nil }

// An office calls one member; a second only when that is silent, and the third when the line ends.
func TestTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		carrier, conns := lines{called: make(chan *line, 3)}, make(chan replica.Conn, 3)
		turns := &Turns{Carrier: carrier, Patience: Patience, Member: func(ed25519.PublicKey) (bool, bool) { return true, true }}
		for range 3 {
			go func() {
				conn, _ := turns.Dial(t.Context(), "", nil)
				conns <- conn
			}()
		}
		called := func(after time.Duration, want int) {
			t.Helper()
			<-time.After(after)
			if synctest.Wait(); len(carrier.called) != want {
				t.Fatalf("%d more were called; want %d", len(carrier.called), want)
			}
		}
		speak := func(l *line, conn replica.Conn) error {
			l.frames <- []byte{1}
			_, err := conn.ReadFrame()
			return err
		}
		called(Patience/2, 1)
		slowLine, slow := <-carrier.called, <-conns
		called(Patience, 1)
		quickLine, quick := <-carrier.called, <-conns
		if first, second := speak(quickLine, quick), speak(slowLine, slow); first != nil || !errors.Is(second, errAnother) {
			t.Fatal(first, second)
		}
		_ = slow.Close()
		called(time.Hour, 0)
		_ = quick.Close()
		called(0, 1)
	})
}
