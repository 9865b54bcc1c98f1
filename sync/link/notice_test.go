package link

import (
	"crypto/ed25519"
	"errors"
	"net"
	"testing"
)

// noticeFor has a notice for the host of that name alone.
type noticeFor string

func (n noticeFor) Has(peer ed25519.PublicKey) bool       { return peer.Equal(public(string(n))) }
func (n noticeFor) For(ed25519.PublicKey) ([]byte, error) { return []byte("revoked"), nil }

func TestRefusedPeerGetsItsNoticeAndNothingElse(t *testing.T) {
	server := host(t, "server", func(c *Config) {
		c.Allow, c.Notices = func(ed25519.PublicKey) bool { return false }, noticeFor("lost")
	})
	server.ServePages(func(net.Conn, ed25519.PublicKey) { t.Error("a refused peer got a page") })
	lost, stranger := host(t, "lost", nil), host(t, "stranger", nil)

	if _, err := lost.Dial(t.Context(), server.Addr(), public("server")); !errors.Is(err, ErrRefused) {
		t.Errorf("a sync connection: %v", err)
	}
	if _, err := lost.DialPage(t.Context(), server.Addr(), public("server")); !errors.Is(err, ErrRefused) {
		t.Errorf("a page: %v", err)
	}
	if notice, err := lost.AskNotice(t.Context(), server.Addr(), public("server")); string(notice) != "revoked" {
		t.Errorf("its notice is %q, %v", notice, err)
	}
	if notice, err := stranger.AskNotice(t.Context(), server.Addr(), public("server")); err == nil {
		t.Errorf("a stranger got the notice %q", notice)
	}
	if _, err := server.DialPage(t.Context(), lost.Addr(), public("lost")); !errors.Is(err, ErrNotAllowed) {
		t.Errorf("a call to the refused peer: %v", err)
	}
}
