package join

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"io"
	"log/slog"

	"github.com/vungxa/vungxa/sync/link/mdns"
)

// beacon returns the value that announces an invitation over mDNS, in place of a device's key.
func beacon(id [4]byte) ed25519.PublicKey {
	sum := sha256.Sum256(append([]byte("vungxa join beacon 1"), id[:]...))
	return sum[:]
}

// Announce lets a machine that has the code find this one on the local network, until ctx ends.
func Announce(ctx context.Context, id [4]byte, port uint16, rand io.Reader, log *slog.Logger) error {
	return mdns.Run(ctx, mdns.Config{
		Key: beacon(id), Port: port, Rand: rand, Log: log,
		Known: func() []ed25519.PublicKey { return nil }, Found: func(ed25519.PublicKey, string) {},
	})
}

// Find returns the address of the machine on the local network that issued a code. It returns ErrUnknown if ctx ends
// first.
func Find(ctx context.Context, id [4]byte, rand io.Reader, log *slog.Logger) (address string, err error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	err = mdns.Run(ctx, mdns.Config{
		Key: make(ed25519.PublicKey, ed25519.PublicKeySize), Rand: rand, Log: log, // port 0: it only asks
		Known: func() []ed25519.PublicKey { return []ed25519.PublicKey{beacon(id)} },
		Found: func(_ ed25519.PublicKey, at string) {
			address = at
			stop()
		},
	})
	if address == "" {
		return "", errors.Join(ErrUnknown, err)
	}
	return address, nil
}
