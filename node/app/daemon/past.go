package daemon

import (
	"context"
	"crypto/ed25519"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/sync/join"
)

// Past simulates history in a province that isn't running: it feeds in the offices' heartbeats and saves at the times
// that its clock gives. Demos and tests use it. All input is checked as usual.
type Past struct {
	d   *Daemon
	key ed25519.PrivateKey // the province's private key
}

// OpenPast opens a stopped province for simulating history, given the passphrase of the province's key.
func OpenPast(ctx context.Context, dir, passphrase string, opts Options) (*Past, error) {
	d, err := OpenSticks(dir, opts)
	if err != nil {
		return nil, err
	}
	p := &Past{d: d}
	p.key, err = d.desk.OpenKey("", passphrase)
	if err == nil {
		err = d.hub.Ready(ctx)
	}
	// As at a real province's first start: a scope's first checkpoint is costly once there are records.
	for _, scope := range d.self.Config.Scopes {
		if err == nil {
			err = d.signer.Sign(ctx, scope)
		}
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	return p, nil
}

// Close closes the province's node that OpenPast opened.
func (p *Past) Close() error { return p.d.Close() }

// Join makes the office o join the province, invited by the officer by. machines are the certificates of its machines,
// the requesting one first.
func (p *Past) Join(by string, o founding.OfficeKey, machines [][]byte) error {
	made, err := p.d.desk.Desk.Invite(by, []string{o.Commune.Code}, invitations.DaysDefault)
	if err != nil {
		return err
	}
	code, err := join.ParseCode(made[0].Code)
	if err != nil {
		return err
	}
	o.Practice = p.d.self.Config.IsPractice()
	request, err := provincejoin.EncodeRequest(o, code, machines, p.d.opts.Now(), p.d.opts.Rand)
	if err != nil {
		return err
	}
	if _, err := p.d.desk.Open(p.key); err != nil {
		return err
	}
	answer, _, err := p.d.desk.Answer(request)
	if err == nil {
		_, err = invitations.Take(code, answer)
	}
	return err
}

// Expect sets when an office is expected to be in contact, as in [monitor.Offices].
func (p *Past) Expect(by, commune string, e officestatus.Expected) error {
	return p.d.watch.Expect(by, commune, e)
}

// Together stores all heartbeats that arrive while f runs in one batch.
func (p *Past) Together(f func() error) error { return p.d.health.Together(f) }

// Say delivers a machine's heartbeat message, as if it had arrived in a sync session.
func (p *Past) Say(by crdt.Device, word []byte) error {
	talk := p.d.health.Talk(by)
	defer talk.Close(true)
	return talk.Heard(word)
}

// Watch returns the service in which the administrator enters facts about the offices.
func (p *Past) Watch() *monitor.Watch { return p.d.watch.Watch }

// Roadmap returns the province's roadmap. The caller has to run its rounds.
func (p *Past) Roadmap() *roadmap.Province { return p.d.Roadmap() }

// Trust makes the province trust the releases that a key signs.
func (p *Past) Trust(key ed25519.PublicKey) error {
	return p.d.provinceUpdates.Releases.Trust(p.key, []ed25519.PublicKey{key})
}

// Engine returns the province's engine, which includes the records that its Device has written for offices.
func (p *Past) Engine() *engine.Engine { return p.d.engine }

// SaveIn writes for communes, as [Daemon.SaveIn] does.
func (p *Past) SaveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	return p.d.SaveIn(ctx, saves)
}

// Device returns the ID of the province's server.
func (p *Past) Device() crdt.Device { return p.d.self.Claims.Device }

// Touch records a contact with a machine. The zero device records that the province's own server is running.
func (p *Past) Touch(device crdt.Device) {
	if device == (crdt.Device{}) {
		device = p.d.self.Claims.Device
	}
	p.d.health.Touch(device)
}

// Take stores a machine's log segments at the province, as if they had arrived in a sync session.
func (p *Past) Take(ctx context.Context, segments []*wire.Segment) error {
	return p.d.ingest(ctx, segments)
}
