package daemon

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// Offices learn where the members are from the one that they have a line to, beside the entries.

// namePlaces is the local item of an office with what it was told last.
const namePlaces = "places"

// timesTold is in how many sessions an office is told of a roster: nobody answers, and a line may break.
const timesTold = 3

func (d *Daemon) isHub(device crdt.Device) bool {
	role, _ := d.roleOf(device)
	return role == identity.RoleHub
}

// withMembers is a carrier as several members need it.
func (d *Daemon) withMembers(c replica.Carrier) replica.Carrier {
	switch {
	case d.together():
		d.members.door = &members.Door{Carrier: c, Fellow: func(key ed25519.PublicKey) bool { _, ok := d.fellowOnce(key); return ok }}
		return d.members.door
	case d.hub != nil:
		return c
	}
	return &members.Turns{Carrier: c, Patience: members.Patience, Member: func(key ed25519.PublicKey) (is, several bool) {
		claims, _ := d.self.Directory.ByPeerKey(key)
		g, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
		return g.Member(claims.Device) != nil || claims.Role == identity.RoleHub && g.Epoch <= 1, len(g.Members) > 1
	}}
}

// placing adds the word about members' places to what is said beside the entries.
type placing struct {
	replica.Asides
	d *Daemon
}

func (p placing) Talk(peer crdt.Device) replica.Talk {
	return &placingTalk{Talk: p.Asides.Talk(peer), d: p.d, peer: peer}
}

func (p placing) Write(to crdt.Device, most int) ([][]byte, error) {
	r, _ := p.d.known()
	if len(r.Members) == 0 || p.d.isHub(to) {
		return p.Asides.Write(to, most)
	}
	word, err := r.Word()
	words, writing := p.Asides.Write(to, most-1)
	return append(words, word), errors.Join(err, writing)
}

func (p placing) Read(by crdt.Device, word []byte) error {
	return errors.Join(p.d.heardAside(by, word), p.Asides.Read(by, word))
}

type placingTalk struct {
	replica.Talk
	d    *Daemon
	peer crdt.Device
	said uint64 // the roster's serial
}

func (t *placingTalk) Next(idle bool) ([]byte, error) {
	if r, _ := t.d.known(); r.Serial > t.said { // a busy line may never be idle
		if t.said = r.Serial; !t.d.isHub(t.peer) && t.d.tells(t.peer) {
			return r.Word()
		}
	}
	return t.Talk.Next(idle)
}

func (t *placingTalk) Heard(word []byte) error {
	return errors.Join(t.d.heardAside(t.peer, word), t.Talk.Heard(word))
}

// tells counts that an office is told, unless it has been often enough.
func (d *Daemon) tells(peer crdt.Device) bool {
	m := &d.members
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.told == nil {
		m.told = map[crdt.Device]int{}
	}
	m.told[peer]++
	return m.told[peer] <= timesTold
}

// heardAside passes an office's word on to the other members, and keeps a member's about places.
func (d *Daemon) heardAside(by crdt.Device, word []byte) error {
	if d.hub != nil {
		select {
		case d.members.beats <- passedBeat{By: by, Word: bytes.Clone(word)}:
		default: // there are no others, or too many wait
		}
		return nil
	}
	if !d.isHub(by) || members.Places(word) == nil {
		return nil
	}
	held, err := d.engine.Local(kindMembers, namePlaces)
	if err != nil || bytes.Equal(held, word) {
		return err
	}
	defer d.members.placed.wake()
	return unlessReadOnly(d.engine.StoreLocal(kindMembers, namePlaces, word))
}

// followPlaces makes members an office's peers as their certificates come, until ctx ends.
func (d *Daemon) followPlaces(ctx context.Context) error {
	var done followed
	for {
		changed := d.engine.Changed()
		word, err := d.engine.Local(kindMembers, namePlaces)
		if word == nil {
			changed = nil // the province has only ever had one
		} else if now := d.toFollow(word); now != done {
			if err = d.callMembers(members.Places(word)); err == nil {
				done = now
			}
		}
		if err != nil {
			d.opts.Log.Warn("the province's members can't be made peers; it is tried again", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		case <-d.members.placed.rings():
		}
	}
}

// followed is all that an office's peers among the members depend on.
type followed struct {
	word      string
	epoch     uint64
	certified int
}

func (d *Daemon) toFollow(word []byte) followed {
	g, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
	f := followed{word: string(word), epoch: g.Epoch}
	for _, key := range g.Members {
		if d.isHub(identity.DeviceOf(key)) {
			f.certified++
		}
	}
	return f
}

// callMembers writes the members into node.json, on the terms of the one that is there, and takes former
// ones out. The thin link to a new one is used from the next start on.
func (d *Daemon) callMembers(places []members.Place) error {
	c, err := ReadConfig(d.dir)
	if err != nil {
		return err
	}
	first := slices.IndexFunc(c.Peers, func(p Peer) bool { return d.isHub(deviceOf(p)) && addressOf(p) != "" })
	if first < 0 {
		return nil // this machine doesn't call the province
	}
	before, like := slices.Clone(c.Peers), c.Peers[first]
	var certs [][]byte
	for _, place := range places {
		cert, certified := d.self.Directory.Certificate(place.Device)
		if certified && d.inGroup(place.Device) && !slices.ContainsFunc(c.Peers, func(p Peer) bool { return deviceOf(p) == place.Device }) {
			c.Peers, certs = append(c.Peers, peerLike(like, place)), append(certs, cert)
		}
	}
	if slices.ContainsFunc(c.Peers, func(p Peer) bool { return d.inGroup(deviceOf(p)) }) {
		c.Peers = slices.DeleteFunc(c.Peers, func(p Peer) bool { return d.former(deviceOf(p)) })
	}
	if slices.Equal(before, c.Peers) {
		return nil
	}
	if err := founding.AddCertificates(d.dir, certs); err != nil {
		return err
	}
	if err := c.Write(d.dir); err != nil {
		return err
	}
	return d.followPeers(before, c.Peers)
}

// deviceOf is zero where node.json names no device.
func deviceOf(p Peer) crdt.Device {
	device, _ := crdt.ParseDevice(p.Device) // a start says what is wrong with it
	return device
}

// peerLike is a member that is called as another is.
func peerLike(like Peer, at members.Place) Peer {
	p := Peer{Device: at.Device.String(), Terms: like.Terms}
	if like.Address != "" {
		p.Address = at.Address
	}
	if like.Thin != "" {
		p.Thin = at.Address
	}
	return p
}

func (d *Daemon) followPeers(before, now []Peer) (err error) {
	for _, p := range now {
		if !slices.Contains(before, p) {
			claims, _ := d.self.Directory.ByDevice(deviceOf(p))
			terms, parsing := p.Terms.Parse()
			err = errors.Join(err, parsing, d.replica.Add(replica.Peer{Device: claims.Device, PeerKey: claims.PeerKey, Address: addressOf(p), Terms: terms}))
		}
	}
	for _, p := range before {
		if !slices.Contains(now, p) {
			err = errors.Join(err, d.replica.SetCut(deviceOf(p), true))
		}
	}
	return err
}

// former says whether a device was a member of the province, and isn't any more.
func (d *Daemon) former(device crdt.Device) bool {
	g, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
	r, _ := d.known()
	_, joins := r.Find(device.String())
	return g.Epoch > 1 && d.isHub(device) && g.Member(device) == nil && !joins
}

// lines are those that people are shown. For an office the province is one: the member that it has
// a line to, or had last. Members have their own page.
func (d *Daemon) lines() []replica.State {
	all := d.replica.Peers()
	if g, _ := d.self.Directory.Group(d.self.Config.Scopes[0]); g.Epoch <= 1 && !d.together() {
		return all
	}
	var best *replica.State
	for _, s := range all {
		if d.hub == nil && d.isHub(s.Device) && (best == nil || d.worth(s) > d.worth(*best)) {
			best = &s
		}
	}
	if d.together() {
		d.addContactsElsewhere(all)
	}
	return slices.DeleteFunc(all, func(s replica.State) bool { return d.isHub(s.Device) && (best == nil || s.Device != best.Device) })
}

// worth orders the lines to members.
func (d *Daemon) worth(s replica.State) int64 {
	switch {
	case s.Connected:
		return 1 << 62
	case d.former(s.Device):
		return -1
	case s.LastContactMS != nil:
		return *s.LastContactMS
	}
	return 0
}

// standsBy says whether a device is a member that no stick is written for: a fellow, or a former one.
func (d *Daemon) standsBy(device crdt.Device) bool {
	g, _ := d.self.Directory.Group(d.self.Config.Scopes[0])
	return g.Epoch > 1 && d.isHub(device) && (d.hub != nil || d.former(device))
}
