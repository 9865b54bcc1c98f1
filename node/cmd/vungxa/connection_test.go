package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/peers/connections"
)

func TestAddressThatMembersShareIsListedOnce(t *testing.T) {
	direct := connections.Way{Server: "one", Kind: connections.WebSocket, Address: "https://tinh.example"}
	proxied, toOther := direct, direct
	proxied.Proxy = "proxy.example:3128"
	toOther.Server, toOther.Worked = "two", true
	got := distinctWays([]connections.Way{proxied, direct, toOther})
	if direct.Worked = true; !slices.Equal(got, []connections.Way{proxied, direct}) {
		t.Errorf("got %+v", got)
	}
}

func TestLegendIsPrintedOnlyWithAStar(t *testing.T) {
	p := newTypist(t)
	for _, p.english = range []bool{true, false} {
		for worked, stars := range map[bool]int{false: 0, true: 2} {
			p.listWays([]connections.Way{{Kind: connections.WebSocket, Address: "https://tinh.example", Worked: worked}})
			if said := p.output(nil); strings.Count(said, "*") != stars {
				t.Errorf("want %d stars:\n%s", stars, said)
			}
		}
	}
}
