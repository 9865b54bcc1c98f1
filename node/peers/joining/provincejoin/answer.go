package provincejoin

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
	"github.com/vungxa/vungxa/sync/replica"
)

// clockTolerance is how far the office's clock may be from the province's without a warning.
const clockTolerance = 24 * time.Hour

// receive acts on the province's answer.
func (j *Joiner) receive(p *pending, code join.Code, encoded []byte) error {
	answer, err := invitations.Take(code, encoded)
	if err != nil {
		return errors.Join(err, j.setPending(nil))
	}
	if err := j.compareClocks(time.UnixMilli(answer.TimeMS), p.OnDrive); err != nil {
		return err
	}
	if answer.Waiting() {
		p.Why = textAwaitingKey(j.cfg.Level)
		return j.setPending(p)
	}
	name, err := j.checkProvince(answer)
	if err != nil {
		return errors.Join(err, j.setPending(nil))
	}
	if !p.Confirmed && !j.hasJoined(answer.Root) {
		p.Why, p.Offer = textConfirm(j.cfg.Self.Config.Commune.Code, name), &offer{Province: name, Answer: encoded}
		return j.setPending(p)
	}
	return errors.Join(j.enter(p, answer), j.setPending(nil))
}

// compareClocks stores or clears the warning about a wrong clock. A USB drive may have travelled for weeks, so with an
// answer from a drive only a clock that is behind counts.
func (j *Joiner) compareClocks(theirs time.Time, onDrive bool) error {
	ours := j.cfg.Now()
	if ahead := ours.Sub(theirs); ahead > -clockTolerance && (ahead < clockTolerance || onDrive) {
		return j.cfg.Items.StoreLocal(itemKind, itemClock, []byte{})
	}
	warning := textClocksDiffer(j.cfg.Level, ours.In(j.cfg.Zone), theirs.In(j.cfg.Zone))
	return save(j.cfg.Items, itemClock, &warning)
}

// checkProvince returns the name of the province that has answered. It refuses any but the commune's own province in
// the national list.
func (j *Joiner) checkProvince(answer *invitations.Answer) (string, error) {
	name, err := answer.Signed(identity.Public(j.cfg.Self.Keys.Office))
	if err != nil {
		return "", err
	}
	commune, listed := places.Member(j.cfg.Self.Config.Commune.Code)
	if listed && fold.Text(commune.Province.Name) != fold.Text(name) {
		return "", errForeignProvince(name, commune.Name, commune.Province.Name)
	}
	return name, nil
}

// hasJoined reports whether the office already trusts a province's key.
func (j *Joiner) hasJoined(key []byte) bool {
	trusted := j.cfg.Self.Directory.Above(identity.AuthorityProvince)
	return slices.ContainsFunc(trusted, func(a identity.Authority) bool { return bytes.Equal(a.Key, key) })
}

// EnterProvince confirms the province that has answered, by the name that a person has read.
func (j *Joiner) EnterProvince(name string) (JoiningState, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	p, err := j.pending()
	if err != nil {
		return JoiningState{}, err
	}
	if p == nil || p.Offer == nil || p.Offer.Province != name {
		return JoiningState{}, errNoOffer(name)
	}
	_, code, err := ParseLetter(p.Code)
	if err != nil {
		return JoiningState{}, err
	}
	answer, err := invitations.Take(code, p.Offer.Answer)
	if err == nil {
		err = j.enter(p, answer)
	}
	if err := errors.Join(err, j.setPending(nil)); err != nil {
		return JoiningState{}, err
	}
	return j.Joining()
}

// enter trusts the province's key, and makes its servers peers of the office.
func (j *Joiner) enter(p *pending, answer *invitations.Answer) error {
	self := j.cfg.Self
	for _, trusted := range self.Directory.Above(identity.AuthorityProvince) {
		if !bytes.Equal(trusted.Key, answer.Root) {
			return errAlreadyJoined(trusted.Name, answer.Province)
		}
	}
	certs, err := answer.Believe(self.Keys.Office, self.Config.Commune.Name, j.cfg.Rand)
	if err != nil {
		return err
	}
	for _, cert := range certs {
		if err := j.cfg.Trust(cert); err != nil {
			return err
		}
	}
	if err := founding.AddCertificates(j.cfg.Dir, certs); err != nil {
		return err
	}
	if i := slices.IndexFunc(answer.Certificates, identity.IsAuthority); i >= 0 {
		if err := j.cfg.Items.StoreLocal(itemKind, itemCertificate, answer.Certificates[i]); err != nil {
			return err
		}
	}
	kept := membership{Root: answer.Root, Addresses: addressesOn(p.Code), JoinedMS: answer.TimeMS}
	for _, cert := range answer.Certificates {
		if identity.IsAuthority(cert) {
			kept.Authorities = append(kept.Authorities, cert)
		}
	}
	if err := save(j.cfg.Items, itemMembership, &kept); err != nil {
		return err
	}
	if err := savePeers(j.cfg.Dir, answer.Peers); err != nil {
		return err
	}
	// The answer has only ports, since older programs read it too. A web address is known from the letter.
	if address := cmp.Or(p.Address, addressesOn(p.Code)[0]); ports.IsWeb(address) {
		if err := j.cfg.Ways.SetAddress(address); err != nil {
			return err
		}
	}
	return j.connect(answer.Peers)
}

// OfficeCertificate returns the province's certificate for this office's key, or nil if none was kept.
func (j *Joiner) OfficeCertificate() ([]byte, error) {
	return j.cfg.Items.Local(itemKind, itemCertificate)
}

// savePeers writes the province's servers into node.json. The thin link to them is used from the next start on.
func savePeers(dir string, servers []invitations.Peer) error {
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return err
	}
	for _, s := range servers {
		config.Peers = slices.DeleteFunc(config.Peers, func(p datadir.Peer) bool { return p.Device == s.Device })
		config.Peers = append(config.Peers, datadir.Peer{Device: s.Device, Address: s.Address, Thin: s.Thin})
	}
	return config.Write(dir)
}

func (j *Joiner) connect(servers []invitations.Peer) error {
	for _, s := range servers {
		device, err := crdt.ParseDevice(s.Device)
		if err != nil {
			return err
		}
		claims, ok := j.cfg.Self.Directory.ByDevice(device)
		if !ok {
			return fmt.Errorf("the province names a machine %v without a certificate", device)
		}
		if err := j.cfg.Connect(replica.Peer{Device: device, PeerKey: claims.PeerKey, Address: s.Address}); err != nil {
			return err
		}
	}
	return nil
}
