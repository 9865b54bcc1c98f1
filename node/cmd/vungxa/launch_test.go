package main

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
)

func TestWhatALauncherCountsAsACrash(t *testing.T) {
	c := &console{english: true}
	parsed, err := newParser(c).Parse([]string{"version"})
	if err != nil {
		t.Fatal(err)
	}
	for ended, want := range map[error]int{
		nil:             0,
		update.ErrAgain: update.ExitAgain,
		node.Errorf(node.Unauthenticated, "sai", "a wrong password"): update.ExitMendable,
		ports.Taken("127.0.0.1:1", "--listen", nil):                  update.ExitMendable,
		errors.New("bring the store from format 1 to 2"):             exitBroken,
	} {
		if got := c.end(t.Context(), parsed, watched(ended)); got != want {
			t.Errorf("%v: exit code %d; want %d", ended, got, want)
		}
	}
}
