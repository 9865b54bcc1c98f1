package discovery

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link/mdns"
)

// A locked machine can't open its keys, so it can neither sync nor sign. A locked main machine instead writes a sign to
// whoever connects to its port for syncing, and hangs up without reading. Only those who have its certificate can tell
// whose sign it is. They could also forge it, so it is a hint for people, and allows or prevents nothing.
// sync/PROTOCOL.md specifies it.

const (
	signPrefix  = "vungxa locked 1\n"
	signNonce   = 8
	signDigest  = 8
	signTimeout = 3 * time.Second
)

func lockedSign(nonce []byte, key ed25519.PublicKey) []byte {
	sum := sha256.Sum256(slices.Concat([]byte(signPrefix), nonce, key))
	return slices.Concat([]byte(signPrefix), nonce, sum[:signDigest])
}

// ShowLocked lets an office's PCs find their main machine, and see that it is locked, until stop is called. On any
// other machine it does nothing. self needs no private keys.
func ShowLocked(self *datadir.Self, rand io.Reader, log *slog.Logger) (stop func() error, err error) {
	if self.Claims.Role != identity.RoleBox || ports.Number(self.Config.Sync) == 0 {
		return func() error { return nil }, nil
	}
	nonce := make([]byte, signNonce)
	if _, err := io.ReadFull(rand, nonce); err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", self.Config.Sync)
	if err != nil {
		return nil, fmt.Errorf("listen for the office's PCs: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { serveSign(ctx, l, lockedSign(nonce, self.Claims.PeerKey)) })
	if port, announce := AnnouncedPort(l.Addr().String(), self.Config.MDNSOff); announce {
		running.Go(func() {
			err := mdns.Run(ctx, mdns.Config{
				Key: self.Claims.PeerKey, Port: port, Known: func() []ed25519.PublicKey { return nil },
				Rand: rand, Log: log,
			})
			if err != nil {
				log.Warn("this locked machine can't announce itself to the office's PCs", "error", err)
			}
		})
	}
	return func() error {
		cancel()
		defer running.Wait()
		return l.Close()
	}, nil
}

func serveSign(ctx context.Context, l net.Listener, sign []byte) {
	for ctx.Err() == nil {
		conn, err := l.Accept()
		if err != nil {
			loop.Sleep(ctx, time.Second)
			continue
		}
		_, _ = conn.Write(sign) // It fits any buffer, so it doesn't block. A PC that misses it asks again.
		_ = conn.Close()
	}
}

// IsLocked reports whether the machine with a key answers at an address that it is locked.
func IsLocked(ctx context.Context, address string, key ed25519.PublicKey) bool {
	ctx, cancel := context.WithTimeout(ctx, signTimeout)
	defer cancel()
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return false
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // That ends the read.
	sign := make([]byte, len(signPrefix)+signNonce+signDigest)
	if _, err := io.ReadFull(conn, sign); err != nil {
		return false
	}
	return bytes.Equal(sign, lockedSign(sign[len(signPrefix):][:signNonce], key))
}
