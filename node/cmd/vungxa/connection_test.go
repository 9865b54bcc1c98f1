package main

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/internal/peers/ways"
)

func TestAddressThatMembersShareIsListedOnce(t *testing.T) {
	direct := ways.Way{Server: "one", Kind: ways.WebSocket, Address: "https://tinh.example"}
	proxied, toOther := direct, direct
	proxied.Proxy = "proxy.example:3128"
	toOther.Server, toOther.Worked = "two", true
	got := distinctWays([]ways.Way{proxied, direct, toOther})
	if direct.Worked = true; !slices.Equal(got, []ways.Way{proxied, direct}) {
		t.Errorf("got %+v", got)
	}
}
