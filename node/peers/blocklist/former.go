package blocklist

import (
	"context"
	"crypto/sha256"

	"github.com/vungxa/vungxa/sync/identity"
)

// AsFormer returns the claims under which a new office knows a machine of the one before it. They vouch for what the
// machine has written. It can't connect with them, since nobody has the private half of their peer key, and nothing is
// encrypted to it.
func AsFormer(machine identity.Claims) identity.Claims {
	nobodys := sha256.Sum256(append([]byte("vungxa former machine 1\x00"), machine.Device[:]...))
	machine.PeerKey, machine.NoiseKey, machine.HPKEKey = nobodys[:], nil, nil
	return machine
}

// blockFormer has a main machine block the machines of the office before it, so that their USB drives are refused too,
// and nothing waits for them. The caller holds l.mu.
func (l *List) blockFormer(ctx context.Context, recorded map[string]bool) error {
	if l.obstacle() != nil {
		return nil
	}
	for _, machine := range l.cfg.Self.Directory.All() {
		device := machine.Device.String()
		if recorded[device] || l.resaved[device] || !machine.PeerKey.Equal(AsFormer(machine).PeerKey) {
			continue
		}
		block, signed, err := l.sign(machine.Device)
		if err != nil {
			return err
		}
		l.obey(block, signed)
		if err := l.save(ctx, program, signed); err != nil {
			return err
		}
		l.resaved[device] = true
	}
	return nil
}
