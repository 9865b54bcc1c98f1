package daemon

import (
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/connections/transport"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/link"
)

// CheckRestored asks whether a machine that was just restored has been revoked since its backup. It returns an error
// with the code node.Forbidden if so. unconfirmed is the name of its province if that couldn't be asked.
func CheckRestored(ctx context.Context, dir string, opts Options) (unconfirmed string, err error) {
	d, err := OpenStored(dir, opts)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	if d.self.Claims.Role == identity.RoleHub || d.provinceName() == "" {
		return "", nil
	}
	accepted, err := d.askPeersAboutSelf(ctx)
	switch {
	case d.revocation.Err() != nil:
		return "", checkpointsync.ErrRevoked
	case err != nil || accepted:
		return "", err
	}
	return d.provinceName(), nil
}

// askPeersAboutSelf finds out whether this machine was revoked. It calls each peer until one proves the revocation, or
// a server of the province takes the connection, which accepted reports.
func (d *Daemon) askPeersAboutSelf(ctx context.Context) (accepted bool, err error) {
	peers, err := d.peers()
	if err != nil {
		return false, err
	}
	d.host, err = link.New(link.Config{Key: d.self.Keys.Peer, Allow: d.self.Directory.Allows, Tunnel: d.router.Tunnel})
	if err != nil {
		return false, err
	}
	d.onClose(d.host.Close)
	dialer := d.router.Fast(d.fastCarrier()) // Not the thin link, whose calls succeed before anybody has answered.
	for _, peer := range peers {
		if peer.Address == "" || accepted || d.revocation.Err() != nil {
			continue
		}
		ways := d.router.Count(peer.Address, peer.PeerKey)
		call, cancel := context.WithTimeout(ctx, time.Duration(ways)*transport.WayTimeout)
		conn, err := dialer.Dial(call, peer.Address, peer.PeerKey)
		if err == nil {
			accepted = d.isServer(peer.Device)
			_ = conn.Close() // Nothing was sent.
		}
		cancel()
	}
	return accepted, ctx.Err()
}

// KeepForRescue closes a restored machine to officers for good, as if it had learned of its revocation.
func KeepForRescue(dir string, opts Options) error {
	d, err := OpenStored(dir, opts)
	if err != nil {
		return err
	}
	return errors.Join(d.revocation.Retire(d.opts.Now().UnixMilli()), d.Close())
}
