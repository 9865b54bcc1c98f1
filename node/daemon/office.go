package daemon

import (
	"crypto/ed25519"

	"github.com/vungxa/vungxa/sync/replica"
)

// neighbours are the peer keys of the devices that may be met without having been named.
func (d *Daemon) neighbours() (keys []ed25519.PublicKey) {
	for _, c := range d.self.Directory.All() {
		if _, ok := d.meets(c.PeerKey); ok {
			keys = append(keys, c.PeerKey)
		}
	}
	return keys
}

// meets says of a device that isn't named in node.json whether it is one of the office:
// certified, for a scope that is kept here. A province meets all that its offices have. A line
// that the demonstration has cut stays cut.
func (d *Daemon) meets(key ed25519.PublicKey) (replica.Peer, bool) {
	claims, ok := d.self.Directory.ByPeerKey(key)
	if !ok || claims.Device == d.self.Claims.Device {
		return replica.Peer{}, false
	}
	shares := false
	for _, scope := range d.self.Config.Scopes {
		shares = shares || claims.Covers(scope)
	}
	cut, err := d.engine.Local(cutLines, claims.Device.String())
	return replica.Peer{Device: claims.Device, PeerKey: claims.PeerKey, Cut: string(cut) == "cut"}, shares && err == nil
}
