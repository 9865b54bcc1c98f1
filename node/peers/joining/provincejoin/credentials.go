package provincejoin

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Credentials let another node with the same office key join without a letter. A province's members share those of
// their uplinks. The office key is their only secret: they contain no key of any device.
type Credentials struct {
	OfficeKey  ed25519.PrivateKey `json:"office_key"`
	Membership membership         `json:"membership"`
	// Certificates lead from the office key to the servers, in the order in which they must be trusted.
	Certificates [][]byte           `json:"certificates"`
	Servers      []invitations.Peer `json:"servers"`
	// Announced has the addresses that each server has announced last, by device.
	Announced map[string][]string `json:"announced,omitempty"`
	// Address is a further address, from the letter or from an administrator.
	Address string `json:"address,omitempty"`
}

// Credentials returns this node's credentials. It returns nil if the node hasn't joined, or has joined with a program
// that didn't keep the answer.
func (j *Joiner) Credentials() (*Credentials, error) {
	m, err := load[membership](j.cfg.Items, itemMembership)
	if err != nil || m == nil || j.cfg.Self.Keys.Office == nil {
		return nil, err
	}
	config, err := datadir.ReadConfig(j.cfg.Dir)
	if err != nil {
		return nil, err
	}
	c := &Credentials{
		OfficeKey: j.cfg.Self.Keys.Office, Membership: *m, Address: j.cfg.Ways.Address(),
		Announced: map[string][]string{},
	}
	slices.SortFunc(config.Peers, func(a, b datadir.Peer) int { return cmp.Compare(a.Device, b.Device) })
	for _, server := range config.Peers {
		if err := j.addServer(c, server); err != nil {
			return nil, err
		}
	}
	return c, nil
}

func (j *Joiner) addServer(c *Credentials, server datadir.Peer) error {
	device, err := crdt.ParseDevice(server.Device)
	if err != nil {
		return err
	}
	cert, _ := j.cfg.Self.Directory.Certificate(device)
	authorities, err := j.cfg.Self.Directory.Way(cert)
	if err != nil {
		return fmt.Errorf("verify the certificate of the server %v: %w", device, err)
	}
	for _, cert := range append(authorities, cert) {
		if !slices.ContainsFunc(c.Certificates, func(listed []byte) bool { return bytes.Equal(listed, cert) }) {
			c.Certificates = append(c.Certificates, cert)
		}
	}
	c.Servers = append(c.Servers, invitations.Peer{Device: server.Device, Address: server.Address, Thin: server.Thin})
	announced, err := j.cfg.Announced(device)
	if len(announced) > 0 {
		c.Announced[server.Device] = announced[0]
	}
	return err
}

// Adopt joins with the credentials of a node that has the same office key. The servers refuse this node until it has
// presented its proof, which it does by itself. Adopting newer credentials adds the servers that are new in them.
func (j *Joiner) Adopt(c *Credentials) error {
	if !c.OfficeKey.Equal(j.cfg.Self.Keys.Office) {
		return errors.New("the credentials are for another office key")
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, cert := range c.Certificates {
		if err := j.cfg.Trust(cert); err != nil {
			return err
		}
	}
	config, err := datadir.ReadConfig(j.cfg.Dir)
	if err != nil {
		return err
	}
	added := slices.DeleteFunc(slices.Clone(c.Servers), func(server invitations.Peer) bool {
		return slices.ContainsFunc(config.Peers, func(p datadir.Peer) bool { return p.Device == server.Device })
	})
	err = errors.Join(founding.AddCertificates(j.cfg.Dir, c.Certificates),
		save(j.cfg.Items, itemMembership, &c.Membership), save(j.cfg.Items, itemAnnounced, &c.Announced))
	if err == nil && len(config.Peers) == 0 && j.cfg.Ways.Address() == "" {
		err = j.cfg.Ways.SetAddress(c.Address)
	}
	if err != nil || len(added) == 0 {
		return err
	}
	if err := savePeers(j.cfg.Dir, added); err != nil {
		return err
	}
	return j.connect(added)
}

// AdoptedAddresses returns the addresses that a server had announced according to the adopted credentials. A new node
// needs them because it gets the announcements themselves only once it has reached a server.
func AdoptedAddresses(items Items, server crdt.Device) ([]string, error) {
	announced, err := load[map[string][]string](items, itemAnnounced)
	if announced == nil {
		return nil, err
	}
	return (*announced)[server.String()], err
}
