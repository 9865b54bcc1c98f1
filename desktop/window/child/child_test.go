package child

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestMain plays the node's program when a test starts this binary as one.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == "run" {
		os.Exit(play())
	}
	if len(os.Args) > 1 && os.Args[1] == "signin" {
		fmt.Println(`{"sign_in":"http://127.0.0.1:8700/#code=AAAA","officer":"Mai"}`)
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// play is a node whose store opens with "right", and that calls the test when it closes.
func play() int {
	in := bufio.NewReader(os.Stdin)
	fmt.Println(`{"ask":"password"}`)
	if line, _ := in.ReadString('\n'); line != "right\n" {
		fmt.Fprintln(os.Stderr, "a warning\nvungxa: the password is wrong")
		return 1
	}
	fmt.Println(`{"url":"http://192.0.2.1:80/"}`)
	fmt.Println(`{"url":"http://127.0.0.1:8700/","sign_in":"x","later":{"more":1}}`)
	_, _ = in.ReadString('\n') // until the window has gone
	call, err := net.Dial("tcp", os.Getenv("TEST_CLOSING"))
	if err != nil {
		return 1
	}
	_ = call.Close()
	fmt.Fprint(os.Stderr, "closed")
	return 0
}

func TestTheNodeEndsByItselfWhenTheWindowCloses(t *testing.T) {
	closing, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer closing.Close()
	t.Setenv("TEST_CLOSING", closing.Addr().String())
	n := Node{Program: os.Args[0], Home: filepath.Join(t.TempDir(), "new")}
	ctx, closeWindow := context.WithCancel(t.Context())
	answers := make(chan string, 1)
	var pages []string
	err = n.Run(ctx, func(told Told) {
		if told.Ask {
			answers <- "right"
			return
		}
		pages = append(pages, told.Page)
		closeWindow()
	}, answers)
	if err != nil || !slices.Equal(pages, []string{"http://127.0.0.1:8700/"}) {
		t.Fatalf("the pages of its own machine: %v, %v", pages, err)
	}
	if log, err := os.ReadFile(filepath.Join(n.Home, "log")); !strings.HasPrefix(string(log), "closed") {
		t.Errorf("Run has returned before the node closed: %q, %v", log, err)
	}
	if _, err := closing.Accept(); err != nil { // the test's own limit ends a wait in vain
		t.Fatal(err)
	}
}

func TestWhyANodeHasEnded(t *testing.T) {
	n := Node{Program: os.Args[0], Home: t.TempDir()}
	answers := make(chan string, 1)
	answers <- "wrong"
	if err := n.Run(t.Context(), func(Told) {}, answers); err == nil || err.Error() != "the password is wrong" {
		t.Errorf("%v", err)
	}
	n.Program = filepath.Join(t.TempDir(), "missing")
	if err := n.Run(t.Context(), func(Told) {}, answers); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%v", err)
	}
}

func TestThePageOfANodeThatRuns(t *testing.T) {
	n := Node{Program: os.Args[0], Home: t.TempDir()}
	if page := n.Running(); page != "http://127.0.0.1:8700/" {
		t.Errorf("%q: the page, without the code that signs an administrator in", page)
	}
	n.Program = filepath.Join(t.TempDir(), "missing")
	if page := n.Running(); page != "" {
		t.Errorf("%q", page)
	}
}

// script is what a node does in one life after the other.
func script(t *testing.T, lives ...func(told func(Told)) error) (states []string) {
	ctx, stop := context.WithCancel(t.Context())
	now := time.Unix(0, 0)
	k := NewKeeper(Node{}, time.Now, func(s State) { states = append(states, strings.TrimSpace(fmt.Sprint(s.Page, " ", s.Ask, " ", s.Said))) })
	k.Now = func() time.Time { return now }
	k.Wait = func(_ context.Context, d time.Duration) { now = now.Add(d) }
	k.Run = func(_ context.Context, told func(Told), _ <-chan string) error {
		if len(lives) == 0 {
			stop()
			return nil
		}
		live := lives[0]
		lives = lives[1:]
		err := live(told)
		if err == nil { // a long life, and a crash
			now = now.Add(time.Hour)
			err = errors.New("crashed")
		}
		return err
	}
	k.Keep(ctx)
	return states
}

func TestAWindowLeavesThePageOfADeadNode(t *testing.T) {
	live := func(told func(Told)) error { told(Told{Page: "http://127.0.0.1:1/"}); return nil }
	want := []string{"false", "http://127.0.0.1:1/ false", "false", "http://127.0.0.1:1/ false", "false"}
	if got := script(t, live, live); !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestAWrongPasswordIsToldWithTheNextQuestion(t *testing.T) {
	wrong := func(told func(Told)) error { told(Told{Ask: true}); return errors.New("it is wrong") }
	got := script(t, wrong, wrong)
	want := []string{"false", "true", "false", "true it is wrong", "false"}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestAPasswordIsTypedOnceForAStoreThatOpens(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	k := NewKeeper(Node{}, time.Now, nil)
	k.Wait = func(context.Context, time.Duration) {}
	questions, lives := 0, 0
	k.Show = func(s State) {
		if s.Ask {
			questions++
			go k.Answer("right")
		}
	}
	k.Run = func(ctx context.Context, told func(Told), answers <-chan string) error {
		if lives++; lives == 3 {
			stop()
			return nil
		}
		told(Told{Ask: true})
		if <-answers == "right" {
			told(Told{Page: "http://127.0.0.1:1/"})
		}
		return errors.New("crashed")
	}
	k.Keep(ctx)
	if questions != 1 {
		t.Errorf("asked %d times", questions)
	}
}

func TestWhatDoesNotHelpIsGivenUpAndTold(t *testing.T) {
	full := func(func(Told)) error { return errors.New("the disk is full") }
	k := NewKeeper(Node{}, time.Now, nil)
	ctx, stop := context.WithCancel(t.Context())
	lives := 0
	k.Wait = func(context.Context, time.Duration) {}
	k.Run = func(context.Context, func(Told), <-chan string) error { lives++; return full(nil) }
	k.Show = func(s State) {
		if s.Said == "the disk is full" {
			stop()
		}
	}
	k.Keep(ctx)
	if lives != tries {
		t.Errorf("%d lives", lives)
	}
}

func TestANodeIsRestartedOnlyIfTheShutdownIsCancelled(t *testing.T) {
	for cancelled, want := range map[bool]int{false: 1, true: 2} {
		ctx, stop := context.WithCancel(t.Context())
		k := NewKeeper(Node{}, time.Now, func(State) {})
		lives, waits := 0, 0
		k.Paused = func() bool { return lives == 1 && waits < 10 }
		k.Wait = func(context.Context, time.Duration) {
			if waits++; waits == 10 && !cancelled {
				stop()
			}
		}
		k.Run = func(context.Context, func(Told), <-chan string) error {
			if lives++; lives == 2 {
				stop()
			}
			return errors.New("ended by the system")
		}
		k.Keep(ctx)
		if lives != want || waits != 10 {
			t.Errorf("cancelled %t: %d lives after %d waits", cancelled, lives, waits)
		}
	}
}
