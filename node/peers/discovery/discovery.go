// Package discovery is the part that finds an office's other machines on the local network, by mDNS.
//
// A box or laptop may get another address each morning, so machines that are already certified look for each other by
// their keys. Package mdns has the protocol; this package decides whether to run it, and hands on what it finds.
// A [Succession] lets the PCs find a main machine that has replaced the one which admitted them.
package discovery

import (
	"context"
	"crypto/ed25519"
	"io"
	"log/slog"
	"net/netip"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/part"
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

	Succession Succession
	// OpenPort makes a main machine that listens only on loopback reachable from the office's network.
	OpenPort func(context.Context) error
	// Changed returns a channel that is closed when records or certificates arrive.
	Changed func() <-chan struct{}
}

// Part returns what discovery adds to a node.
func Part(cfg Config) part.Part {
	return part.Part{Name: "discovery", Loops: []loop.Loop{
		{Name: "discovery", Run: cfg.run},
		{Name: "discovery.open-port", Run: cfg.openPort, Changed: []func() <-chan struct{}{cfg.Changed}},
	}}
}

// openPort lets a successor be called. A newly founded office has no port until it needs one.
func (cfg Config) openPort(ctx context.Context) error {
	if cfg.Off || cfg.Succession.Self.Config.Sync != ports.LocalOnly {
		return loop.ErrDone
	}
	if !cfg.Succession.IsSuccessor() {
		return nil
	}
	if err := cfg.OpenPort(ctx); err != nil {
		return err
	}
	return loop.ErrDone
}

func (cfg Config) introduce() []byte {
	note, err := cfg.Succession.Introduction()
	if err != nil {
		cfg.Log.Debug("this machine can't introduce itself to the office's other machines", "error", err)
	}
	return note
}

func (cfg Config) meetSuccessor(note []byte) {
	switch isNew, err := cfg.Succession.Accept(note); {
	case err != nil:
		cfg.Log.Debug("an introduction was refused", "error", err)
	case isNew:
		cfg.Log.Info("the office has a new main machine, which the province has certified")
	}
}

func (cfg Config) run(ctx context.Context) error {
	port, announce := AnnouncedPort(cfg.Address(), cfg.Off)
	if !announce {
		return nil
	}
	return mdns.Run(ctx, mdns.Config{
		Key: cfg.Key, Port: port, Known: cfg.Known, Rand: cfg.Rand, Log: cfg.Log,
		Note: cfg.introduce, Noted: cfg.meetSuccessor,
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
