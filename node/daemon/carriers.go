package daemon

import (
	"crypto/ecdh"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/health"
	"github.com/vungxa/vungxa/node/internal/carrier"
	"github.com/vungxa/vungxa/sync/link/thin"
	"github.com/vungxa/vungxa/sync/replica"
)

// listenThin opens the thin link, where node.json names a port for it or a peer on it.
func (d *Daemon) listenThin() (err error) {
	wanted := d.self.Config.Thin != ""
	for _, p := range d.self.Config.Peers {
		wanted = wanted || p.Thin != ""
	}
	if !wanted {
		return nil
	}
	if d.self.Keys.Noise == nil {
		d.opts.Log.Warn("no thin link: this device's certificate has no key for it; certify the device anew")
		return nil
	}
	keys := []*ecdh.PrivateKey{d.self.Keys.Noise}
	if d.self.Keys.NoiseBefore != nil {
		keys = append(keys, d.self.Keys.NoiseBefore)
	}
	d.thin, err = thin.NewHost(thin.HostConfig{
		Keys: keys, Directory: d.self.Directory, Listen: d.self.Config.Thin, MaxLines: maxPeers,
		Now: d.opts.Now, Rand: d.opts.Rand,
	})
	if errors.Is(err, thin.ErrPortTaken) {
		return PortTaken(d.self.Config.Thin, "node.json: thin", err)
	}
	if err != nil {
		return node.Errorf(node.Invalid, "node.json: không mở được cổng cho đường truyền chậm (thin) %s: %w",
			"node.json: the port for the thin link (thin) %s can't be opened: %w", d.self.Config.Thin, err)
	}
	d.onClose(d.thin.Close)
	d.opts.Log.Info("the thin link is open", "address", d.thin.Addr())
	return nil
}

// addressOf is where the replica calls a peer; "": it calls.
func addressOf(p Peer) string {
	if p.Address == "" && p.Thin != "" {
		return carrier.ThinOnly + p.Thin
	}
	return p.Address
}

// carrier returns libp2p, with the thin link as a fallback where there is one.
func (d *Daemon) carrier(peers []replica.Peer) replica.Carrier {
	d.refusals = carrier.CountRefusals(replica.Over(d.host))
	if d.thin == nil {
		return d.refusals
	}
	thinAddresses := map[string]string{}
	for i, p := range d.self.Config.Peers {
		if p.Thin != "" {
			thinAddresses[string(peers[i].PeerKey)] = p.Thin
		}
	}
	return carrier.NewFallback(d.refusals, replica.Over(d.thin), thinAddresses, d.opts.Now, d.opts.Log)
}

var whyUnwelcome = node.Text{
	VI: "Máy kia từ chối máy này. Có thể máy này đã bị cắt vì được báo mất: khi đó không gì lưu ở đây tới được máy khác. " +
		"Hãy gọi ngay cho quản trị viên.",
	EN: "The other machine refuses this one. It may have been cut off as lost: then nothing that is saved here reaches " +
		"another machine. Call the administrator at once.",
}

// contactRecorder notes each contact with a peer, for the engine and for the province's list of machines.
type contactRecorder struct {
	engine *engine.Engine
	health *health.Keeper
}

// Heard implements replica.Hear.
func (c contactRecorder) Heard(device crdt.Device, atMS int64) {
	c.engine.Heard(device, atMS)
	c.health.Touch(device)
}
