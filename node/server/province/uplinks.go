package province

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/sync/identity"
)

// Each member of a province has an uplink of its own, and all of them hold the same office key. So the centre admits a
// further uplink on that key's word, and revokes all of them together.

// maxUplinks bounds the uplinks of one office key. Each new member and each restore adds one.
const maxUplinks = 256

func (d *Desk) isCentre() bool { return d.Province.Code == places.Country.Code }

// meet takes the proof of a machine that this server refuses.
func (d *Desk) meet(ctx context.Context, proof []byte) error {
	if d.isCentre() {
		if err := d.admitUplink(ctx, proof); err != nil {
			return err
		}
	}
	return d.cfg.Meet(ctx, proof)
}

// admitUplink trusts the uplink that presents a proof, if its office key has joined and isn't revoked.
func (d *Desk) admitUplink(ctx context.Context, proof []byte) error {
	office, device, used, err := provincejoin.ReadProof(d.Root, proof)
	if err != nil {
		return err
	}
	if err := d.cfg.Cluster.CatchUp(ctx); err != nil { // Another member may have revoked the key.
		return err
	}
	if d.cfg.Checkpoints.IsRefused(device) || d.cfg.Checkpoints.IsRefused(identity.DeviceOf(office.Key)) {
		return nil
	}
	keys, err := d.joinedKeys(downlink.CommuneOf(office.Scopes[0]))
	if err != nil || !slices.ContainsFunc(keys, func(key ed25519.PublicKey) bool { return key.Equal(office.Key) }) {
		return err
	}
	uplink, err := MainMachineOf(used)
	if err != nil {
		return err
	}
	if _, known := d.cfg.Self.Directory.ByDevice(device); known { // A proof never replaces a certificate.
		return nil
	}
	known, err := d.certifiedBy(office.Key)
	if err != nil {
		return err
	}
	if len(known) >= maxUplinks {
		return fmt.Errorf("%s has had %d uplinks; revoke them, and invite it again", office.Name, len(known))
	}
	event := audit.Act{Kind: audit.Join, About: fullName(uplink), Device: device.String()}
	if err := d.cfg.Audit(ctx, event); err != nil {
		return err
	}
	return d.Believe(used.Certificates[0])
}

// joinedKeys returns the office keys with which a province has joined.
func (d *Desk) joinedKeys(code string) (keys []ed25519.PublicKey, err error) {
	err = d.Items.Each(func(_ string, encoded []byte) error {
		var i invitations.Invitation
		err := json.Unmarshal(encoded, &i)
		if i.Commune == code && i.Used != nil && i.Used.JoinedMS != 0 {
			keys = append(keys, i.Used.Key)
		}
		return err
	})
	return keys, err
}

// certifiedBy returns the known machines that an office key has certified.
func (d *Desk) certifiedBy(key ed25519.PublicKey) (devices []crdt.Device, err error) {
	issuer, err := identity.New(key)
	if err != nil {
		return nil, err
	}
	directory := d.cfg.Self.Directory
	for _, machine := range directory.All() {
		cert, _ := directory.Certificate(machine.Device)
		if _, err := issuer.Verify(cert); err == nil {
			devices = append(devices, machine.Device)
		}
	}
	return devices, nil
}

// keyHolders returns the office key that a machine holds, if any, and the machines that are revoked with it: itself,
// and at the centre the other uplinks of that key which aren't revoked yet.
func (d *Desk) keyHolders(machine identity.Claims) (ed25519.PublicKey, []crdt.Device, error) {
	if !d.isCentre() {
		key, err := d.KeyHeldBy(machine.Device)
		return key, []crdt.Device{machine.Device}, err
	}
	keys, err := d.joinedKeys(communeOf(machine))
	if err != nil {
		return nil, nil, err
	}
	for _, key := range keys {
		if uplinks, err := d.certifiedBy(key); err != nil || slices.Contains(uplinks, machine.Device) {
			return key, slices.DeleteFunc(uplinks, d.cfg.Checkpoints.IsRevoked), err
		}
	}
	return nil, []crdt.Device{machine.Device}, nil
}

// revokeLateUplinks revokes the uplinks that were admitted while a machine's office key was being revoked.
func (r *Revoker) revokeLateUplinks(ctx context.Context, machine identity.Claims) error {
	if !r.Desk.isCentre() {
		return nil
	}
	key, late, err := r.Desk.keyHolders(machine)
	if err != nil || key == nil || len(late) == 0 {
		return err
	}
	return r.Signer.Sign(ctx, machine.Scopes[0], late...)
}
