package auth

import (
	"bytes"
	"context"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
)

var boxToLaptop = Pair{From: crdt.Device{1}, To: crdt.Device{2}, Shared: bytes.Repeat([]byte{7}, 32)}

// Two machines of different versions make the same code of the same day.
func TestTheFormOfACodeElsewhere(t *testing.T) {
	if got := boxToLaptop.code("lan", 20_780, "7K"); got != "7KK1C8ZT08M8" {
		t.Errorf("the code is %s", got)
	}
}

// The box makes a code, the laptop takes it: once, on that day or the next.
func TestACodeFromAnotherMachine(t *testing.T) {
	for name, c := range map[string]struct {
		hours int // until it is typed; it is made at 2 in the morning, UTC
		pair  Pair
		want  node.Code
	}{
		"at once":              {0, boxToLaptop, ""},
		"the next day":         {45, boxToLaptop, ""},
		"two days later":       {46, boxToLaptop, node.Unauthenticated},
		"of the other way":     {0, Pair{From: boxToLaptop.To, To: boxToLaptop.From, Shared: boxToLaptop.Shared}, node.Unauthenticated},
		"of a stranger's keys": {0, Pair{From: boxToLaptop.From, To: boxToLaptop.To, Shared: []byte("other")}, node.Unauthenticated},
	} {
		box, laptop := newDesk(t), newDesk(t)
		laptop.withPassword("lan", "một mật khẩu")
		laptop.Neighbours = func() []Pair { return []Pair{c.pair} }
		code, until, err := box.NewCodeElsewhere(boxToLaptop, "lan")
		box.must(err)
		laptop.clock = laptop.clock.Add(time.Duration(c.hours) * time.Hour)
		if laptop.clock.Before(until) != (c.hours < 46) {
			t.Errorf("%s: it is said to be good until %v", name, until)
		}
		s, _, err := laptop.SignInByCode("s", code)
		if c.want != "" {
			laptop.wants(c.want, err)
			continue
		}
		laptop.must(err)
		if s.Officer.ID != "lan" {
			t.Errorf("%s: %s is signed in", name, s.Officer.ID)
		}
		laptop.must(laptop.SetPassword(context.Background(), s, "mật khẩu mới", "")) // the old one is forgotten
		again, err := New(laptop.disk, laptop.now, seeded())
		laptop.must(err)
		again.Neighbours = laptop.Neighbours
		_, _, err = again.SignInByCode("s", code)
		laptop.wants(node.Unauthenticated, err)
	}
}

// Guesses are paced before anything is computed for them.
func TestGuessedCodesFromAnotherMachine(t *testing.T) {
	d := newDesk(t)
	asked := 0
	d.Neighbours = func() []Pair { asked++; return nil }
	for range 100 {
		_, _, err := d.SignInByCode("s", "0000-0000-0000")
		if err == nil {
			t.Fatal("a guess was right")
		}
	}
	if asked != steps[byCode].free {
		t.Errorf("%d guesses were judged; want %d", asked, steps[byCode].free)
	}
}

func TestCodesForAnotherMachineAreTypableAndDifferAndEarlierOnesStillWork(t *testing.T) {
	box, laptop := newDesk(t), newDesk(t)
	laptop.Neighbours = func() []Pair { return []Pair{boxToLaptop} }
	codes := []string{boxToLaptop.code("lan", dayOf(box.clock), "EW")}
	for range 50 {
		code, _, err := box.NewCodeElsewhere(boxToLaptop, "lan")
		box.must(err)
		if codes = append(codes, code); len(code) != 14 || strings.ContainsAny(code, "ADEWY") {
			t.Errorf("the code is %s", code)
		}
	}
	for _, code := range codes {
		_, _, err := laptop.SignInByCode("s", code)
		laptop.must(err)
	}
}
