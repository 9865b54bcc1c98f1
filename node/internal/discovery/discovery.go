// Package discovery is the part that finds an office's other machines on the local network, by mDNS.
//
// A box or laptop may get another address each morning, so machines that are already certified look for each other by
// their keys. Package mdns has the protocol; this package decides whether to run it, and hands on what it finds.
package discovery

import (
	"context"
	"crypto/ed25519"
	"io"
	"log/slog"
	"net/netip"

	"github.com/vungxa/vungxa/node/internal/loop"
	"github.com/vungxa/vungxa/node/internal/part"
	"github.com/vungxa/vungxa/sync/link/mdns"
)

// Config is what discovery works with.
type Config struct {
	Key ed25519.PublicKey // this machine's peer key
	Off bool              // node.json turns mDNS off
	// Address returns where this machine listens for other nodes.
	Address func() string
	// Known returns the peer keys of the machines to look for.
	Known func() []ed25519.PublicKey
	// Found is told where one of them can be reached.
	Found func(key ed25519.PublicKey, address string) error
	Rand  io.Reader
	Log   *slog.Logger
}

// Part returns what discovery adds to a node.
func Part(cfg Config) part.Part {
	return part.Part{Name: "discovery", Loops: []loop.Loop{{Name: "discovery", Run: cfg.run}}}
}

func (cfg Config) run(ctx context.Context) error {
	port, announce := AnnouncedPort(cfg.Address(), cfg.Off)
	if !announce {
		return nil
	}
	return mdns.Run(ctx, mdns.Config{
		Key: cfg.Key, Port: port, Known: cfg.Known, Rand: cfg.Rand, Log: cfg.Log,
		Found: func(key ed25519.PublicKey, address string) {
			if err := cfg.Found(key, address); err != nil {
				cfg.Log.Debug("a device nearby was not accepted as a peer", "error", err)
			}
		},
	})
}

// AnnouncedPort reports whether a node announces itself: other machines can reach its address, and mDNS is on.
func AnnouncedPort(address string, off bool) (port uint16, announce bool) {
	at, err := netip.ParseAddrPort(address)
	return at.Port(), err == nil && !at.Addr().IsLoopback() && !off
}
