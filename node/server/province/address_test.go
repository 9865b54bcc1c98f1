package province

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestLettersAndAnswersFollowThePublicAddresses(t *testing.T) {
	s := newServer(t)
	s.Self.Config.Sync, s.Self.Config.Thin, s.Self.Config.Join = ":8740", ":8740", ":8741"
	for _, c := range []struct {
		public             []string
		letter, sync, thin string
	}{
		{[]string{"a.example:8740"}, "a.example", "a.example:8740", "a.example:8740"},
		{[]string{"a.example:9000"}, "a.example:9001", "a.example:9000", "a.example:9000"},
		{[]string{"https://a.example"}, "https://a.example", "a.example:8740", ""},
		{[]string{"https://a:8443", "b.example:9000"}, "https://a:8443", "b.example:9000", "b.example:9000"},
	} {
		testkit.Check(t, s.Desk.own().Set(c.public))
		testkit.Check(t, s.Desk.SetHost(s.Desk.host())) // The page sends back what it has shown.
		letter, peer := s.Desk.JoinAddress(), s.Desk.peers()[0]
		if letter != c.letter || peer.Address != c.sync || peer.Thin != c.thin {
			t.Errorf("%v: the letter names %s, and the answer %+v", c.public, letter, peer)
		}
	}
	testkit.Check(t, s.Desk.SetHost("b.example:9000"))
	if all := s.Desk.publicAddresses(); len(all) != 2 || all[0] != "b.example:9000" {
		t.Errorf("after choosing the second address for letters: %v", all)
	}
}

func TestBareNameKeepsTheReverseProxy(t *testing.T) {
	s := newServer(t)
	s.Self.Config.Sync, s.Self.Config.Join = ":8740", ":8741"
	for typed, want := range map[string]string{
		"A.example": "https://a.example", "a.example:8740": "a.example", "b.example": "b.example",
	} {
		testkit.Check(t, s.Desk.own().Set([]string{"https://a.example"}))
		testkit.Check(t, s.Desk.SetHost(typed))
		if got := s.Desk.JoinAddress(); got != want {
			t.Errorf("after %s, letters name %s; want %s", typed, got, want)
		}
	}
}
