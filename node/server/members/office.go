package members

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// OfficePart returns what an office does about its province's members: it makes them its peers as their addresses and
// certificates arrive. dialAddress returns the address at which the replica dials a peer, or "" if it doesn't.
func (c *Cluster) OfficePart(dialAddress func(datadir.Peer) string) part.Part {
	f := &peerFollower{Cluster: c, dialAddress: dialAddress}
	return part.Part{Name: "cluster", Loops: []loop.Loop{{
		Name: "cluster.follow-addresses", Run: f.follow,
		Wake: c.wakeAddresses, Changed: []func() <-chan struct{}{f.certificatesChanged},
	}}}
}

// peerFollower keeps an office's peers in step with the members.
type peerFollower struct {
	*Cluster
	dialAddress func(datadir.Peer) string
	applied     peerInputs
}

// peerInputs is everything that decides which members are an office's peers.
type peerInputs struct {
	addresses string
	epoch     uint64 // of the group certificate
	certified int    // how many of that group's members have a certificate here
}

// certificatesChanged returns nil while the province has only ever had one member, so that saves don't wake the loop.
func (f *peerFollower) certificatesChanged() <-chan struct{} {
	changed := f.cfg.Unfiltered.Changed()
	if addresses, err := f.cfg.Unfiltered.Local(kindMembers, nameAddresses); err == nil && addresses == nil {
		return nil
	}
	return changed
}

func (f *peerFollower) follow(context.Context) error {
	addresses, err := f.cfg.Unfiltered.Local(kindMembers, nameAddresses)
	if addresses == nil {
		return err
	}
	group := f.certifiedGroup()
	inputs := peerInputs{addresses: string(addresses), epoch: group.Epoch}
	for _, key := range group.Members {
		if f.isServer(identity.DeviceOf(key)) {
			inputs.certified++
		}
	}
	if inputs == f.applied {
		return nil
	}
	if err := f.updatePeers(Places(addresses)); err != nil {
		return err
	}
	f.applied = inputs
	return nil
}

// updatePeers adds the members to node.json, on the same terms as the one that is there, and removes former members.
// The thin link to a new member is used from the next start on.
func (f *peerFollower) updatePeers(places []Place) error {
	config, err := datadir.ReadConfig(f.cfg.Dir)
	if err != nil {
		return err
	}
	before := config.Peers
	first := slices.IndexFunc(before, func(p datadir.Peer) bool {
		return f.isServer(deviceOf(p)) && f.dialAddress(p) != ""
	})
	if first < 0 {
		return nil // This machine doesn't dial the province.
	}
	peers := slices.Clone(before)
	var certs [][]byte
	for _, place := range places {
		cert, certified := f.self.Directory.Certificate(place.Device)
		listed := slices.ContainsFunc(peers, func(p datadir.Peer) bool { return deviceOf(p) == place.Device })
		if certified && f.InGroup(place.Device) && !listed {
			peers, certs = append(peers, peerLike(before[first], place)), append(certs, cert)
		}
	}
	if slices.ContainsFunc(peers, func(p datadir.Peer) bool { return f.InGroup(deviceOf(p)) }) { // Never drop the last.
		peers = slices.DeleteFunc(peers, func(p datadir.Peer) bool { return f.IsFormer(deviceOf(p)) })
	}
	if slices.Equal(before, peers) {
		return nil
	}
	if err := founding.AddCertificates(f.cfg.Dir, certs); err != nil {
		return err
	}
	config.Peers = peers
	if err := config.Write(f.cfg.Dir); err != nil {
		return err
	}
	return f.updateReplica(before, peers)
}

// deviceOf returns zero for a peer whose device can't be read. The next start reports that.
func deviceOf(p datadir.Peer) crdt.Device {
	device, _ := crdt.ParseDevice(p.Device)
	return device
}

// peerLike returns a peer for a member, with the transports and terms of the model.
func peerLike(model datadir.Peer, member Place) datadir.Peer {
	peer := datadir.Peer{Device: member.Device.String(), Terms: model.Terms}
	if model.Address != "" {
		peer.Address = member.Address
	}
	if model.Thin != "" {
		peer.Thin = member.Address
	}
	return peer
}

func (f *peerFollower) updateReplica(before, now []datadir.Peer) (err error) {
	for _, p := range now {
		if !slices.Contains(before, p) {
			claims, _ := f.self.Directory.ByDevice(deviceOf(p))
			terms, parseErr := p.Terms.Parse()
			peer := replica.Peer{
				Device: claims.Device, PeerKey: claims.PeerKey, Address: f.dialAddress(p), Terms: terms,
			}
			err = errors.Join(err, parseErr, f.cfg.Replica().Add(peer))
		}
	}
	for _, p := range before {
		if !slices.Contains(now, p) {
			err = errors.Join(err, f.cfg.Replica().SetCut(deviceOf(p), true))
		}
	}
	return err
}
