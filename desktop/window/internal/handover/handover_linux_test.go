package handover

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
)

func TestAPaperIsServedOnceAndNeverCached(t *testing.T) {
	paper := strings.Repeat("<p>Sổ theo dõi</p>", 100_000)
	opened, done := make(chan string), make(chan error, 1)
	go func() {
		done <- Once(t.Context(), paper, func(address string) error {
			opened <- address
			<-t.Context().Done() // The browser stays open.
			return nil
		})
	}()
	get := func(address string) (body, caching string, err error) {
		answer, err := http.Get(address)
		if err != nil {
			return "", "", err
		}
		defer answer.Body.Close()
		b, err := io.ReadAll(answer.Body)
		return string(b), answer.Header.Get("Cache-Control"), err
	}
	address := <-opened
	if body, _, err := get(address + "x"); err != nil || strings.Contains(body, "Sổ") {
		t.Fatalf("a wrong address gave %d bytes and %v", len(body), err)
	}
	if body, caching, err := get(address); err != nil || !strings.HasPrefix(body, paper) || caching != "no-store" {
		t.Fatalf("got %d bytes with %q and %v", len(body), caching, err)
	}
	if body, _, _ := get(address); strings.Contains(body, "Sổ") {
		t.Error("the paper was served twice")
	}
	if err := <-done; err != nil {
		t.Error(err)
	}
}

func TestABrowserThatFailsOrNeverComesIsReported(t *testing.T) {
	if err := Once(t.Context(), "", func(string) error { return os.ErrNotExist }); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("without a browser: %v", err)
	}
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	if err := Once(ctx, "", func(string) error { giveUp(); return nil }); !errors.Is(err, context.Canceled) {
		t.Errorf("with a silent browser: %v", err)
	}
}

func TestAConnectionBelongsOnlyToItsUser(t *testing.T) {
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	conn, err := net.Dial("tcp4", listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	me, from, to := os.Getuid(), conn.LocalAddr().String(), listener.Addr().String()
	mine, anothers, unlisted := belongsTo(me, from, to), belongsTo(me+1, from, to), belongsTo(me, to, to)
	if !mine || anothers || unlisted {
		t.Errorf("mine: %v, another user's: %v, an unlisted one: %v", mine, anothers, unlisted)
	}
}
