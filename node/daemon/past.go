package daemon

import (
	"context"
	"crypto/ed25519"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/provincejoin"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/roadmap"
	"github.com/vungxa/vungxa/sync/join"
)

// Past gives a province that isn't running what offices would have said and sent, at the times
// that its clock tells. Demonstrations and tests are made by it; all that comes in is checked as
// always.
type Past struct {
	d   *Daemon
	key ed25519.PrivateKey // the province's
}

// OpenPast opens it, with the passphrase of the province's key.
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

// Close closes the province.
func (p *Past) Close() error { return p.d.Close() }

// Join invites an office and lets it in with its machines, the one that asks first.
func (p *Past) Join(by string, o Office, machines [][]byte) error {
	made, err := p.d.desk.Desk.Invite(by, []string{o.Commune.Code}, province.DaysDefault)
	if err != nil {
		return err
	}
	code, err := join.ParseCode(made[0].Code)
	if err != nil {
		return err
	}
	request, err := provincejoin.EncodeRequest(o, code, machines, p.d.opts.Now(), p.d.opts.Rand)
	if err != nil {
		return err
	}
	if _, err := p.d.desk.Open(p.key); err != nil {
		return err
	}
	answer, _, err := p.d.desk.Answer(request)
	if err == nil {
		_, err = province.Take(code, answer)
	}
	return err
}

// Expect is api.Offices'.
func (p *Past) Expect(by, commune string, e api.Expected) error { return p.d.Expect(by, commune, e) }

// Together writes all that machines say while f runs at once.
func (p *Past) Together(f func() error) error { return p.d.health.Together(f) }

// Say takes a machine's word about how it is, as over a line.
func (p *Past) Say(by crdt.Device, word []byte) error {
	talk := p.d.health.Talk(by)
	defer talk.Close(true)
	return talk.Heard(word)
}

// Watch is where the administrator enters what is known of offices.
func (p *Past) Watch() api.Watch { return p.d.monitoring.Watch }

// Roadmap is the province's. Its rounds are the caller's to make.
func (p *Past) Roadmap() *roadmap.Province { return p.d.Roadmap() }

// Trust has the province believe the releases that a key signs.
func (p *Past) Trust(key ed25519.PublicKey) error {
	return p.d.updater.Releases.Trust(p.key, []ed25519.PublicKey{key})
}

// Engine has the province's records, among them what its Device has written for offices.
func (p *Past) Engine() *engine.Engine { return p.d.engine }

// SaveIn writes for communes, as [Daemon.SaveIn] does.
func (p *Past) SaveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	return p.d.SaveIn(ctx, saves)
}

// Device is the province's server.
func (p *Past) Device() crdt.Device { return p.d.self.Claims.Device }

// Touch notes that a machine is in touch; no device: the province's own runs.
func (p *Past) Touch(device crdt.Device) {
	if device == (crdt.Device{}) {
		device = p.d.self.Claims.Device
	}
	p.d.health.Touch(device)
}

// Take takes the saves of a machine.
func (p *Past) Take(ctx context.Context, segments []*wire.Segment) error {
	return p.d.ingest(ctx, segments)
}
