package daemon

import (
	"context"
	"crypto/ecdh"
	"errors"
	"fmt"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/sync/identity"
)

// openAuth makes records of the officers whom node.json names, and lets sign in whom the
// records do.
func (d *Daemon) openAuth() (err error) {
	stored := &signIns{d: d, starting: true}
	d.auth, err = auth.New(stored, d.opts.Now, d.opts.Rand)
	if err != nil {
		return err
	}
	d.auth.Neighbours = d.pairs
	if d.before != nil {
		d.auth.Succeed(d.before)
	}
	d.onClose(func() error { return unlessReadOnly(d.auth.Close()) })
	d.office = &officers.Office{
		Engine: d.engine, Pack: d.Pack, Auth: d.auth, Now: d.opts.Now, Province: d.self.Claims.Role == identity.RoleHub, Pair: d.pairTo,
	}
	for _, o := range d.self.Config.Officers {
		if err := auth.CheckOfficer(o.ID, o.Name); err != nil {
			return fmt.Errorf("node.json: officers: %w", err)
		}
		d.office.Named = append(d.office.Named, auth.Officer{ID: o.ID, Name: o.Name})
	}
	if err := d.orLater(func() error { return d.office.Take(context.Background()) }); err != nil {
		return err
	}
	if err := d.office.Follow(); err != nil {
		return err
	}
	return d.orLater(stored.store)
}

// followOfficers lets the sign-in list and the digit of this machine's numbers follow the
// records until ctx ends: as they change, and as days go by on which someone leaves.
func (d *Daemon) followOfficers(ctx context.Context) error {
	hourly := time.NewTicker(time.Hour)
	defer hourly.Stop()
	told := ""
	for {
		changed := d.engine.Changed()
		if err := errors.Join(d.office.Follow(), d.takeDigit()); err == nil {
			told = ""
		} else if err.Error() != told {
			told = err.Error()
			d.opts.Log.Error("the machine can't follow what the office has set", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		case <-hourly.C:
		}
	}
}

// pairTo is this machine and another one of the office, for a code to sign in there.
func (d *Daemon) pairTo(device string) (auth.Pair, error) {
	id, err := crdt.ParseDevice(device)
	if err != nil {
		return auth.Pair{}, errNoMachine
	}
	claims, ok := d.self.Directory.ByDevice(id)
	if !ok || !d.colleague(claims) {
		return auth.Pair{}, errNoMachine
	}
	if claims.NoiseKey == nil || d.self.Keys.Noise == nil {
		return auth.Pair{}, node.Errorf(node.Unavailable,
			"Một trong hai máy có chứng thư cũ, chưa có khóa cho việc này. Hãy lấy mã ngay tại máy kia.",
			"one of the two machines has an old certificate, without a key for this; get a code at that machine itself")
	}
	shared, err := d.self.Keys.Noise.ECDH(claims.NoiseKey)
	return auth.Pair{From: d.self.Claims.Device, To: id, Shared: shared}, err
}

var errNoMachine = node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")

// colleague says whether a certificate is that of another machine of this office, which
// nobody has cut off: who has found a lost one makes no codes by it.
func (d *Daemon) colleague(c identity.Claims) bool {
	if c.Role == identity.RoleHub || d.self.Claims.Role == identity.RoleHub || c.Device == d.self.Claims.Device {
		return false
	}
	scope := d.self.Config.Scopes[0]
	_, cut := d.engine.Authority(scope).Cut(crdt.LogID{Device: c.Device, Scope: scope})
	return !cut && c.Covers(scope)
}

// pairs are the office's other machines and this one, for codes that they have made. One
// that hasn't heard of this machine's newest key has made them with the one before.
func (d *Daemon) pairs() (all []auth.Pair) {
	for _, c := range d.self.Directory.All() {
		if !d.colleague(c) || c.NoiseKey == nil {
			continue
		}
		for _, own := range []*ecdh.PrivateKey{d.self.Keys.Noise, d.self.Keys.NoiseBefore} {
			if own == nil {
				continue
			}
			if shared, err := own.ECDH(c.NoiseKey); err == nil { // a key of low order makes no codes
				all = append(all, auth.Pair{From: c.Device, To: d.self.Claims.Device, Shared: shared})
			}
		}
	}
	return all
}

// SignIn makes a one-time link that signs an officer in without a password. Only the
// machine's console gets it.
func (d *Daemon) SignIn(officer string) (SignInLink, error) {
	who, err := d.office.Console(context.Background(), officer)
	if err != nil {
		return SignInLink{}, err
	}
	code, err := d.auth.NewCode(who.ID)
	return SignInLink{URL: d.URL() + "#code=" + code, Officer: who.Name}, err
}

// SignInLink is a link that signs an officer in, once.
type SignInLink struct {
	URL     string `json:"sign_in"`
	Officer string `json:"officer"` // the name of who signs in by it

	Codes []MachineCode `json:"codes,omitempty"` // in the link's place, for other machines
}

// MachineCode signs an officer in at another machine of the office, once.
type MachineCode struct {
	Machine string `json:"machine"`
	Code    string `json:"code"`
}

// SignInOrder says for which officer a link is wanted; empty: an administrator.
type SignInOrder struct {
	Officer   string `json:"officer"`
	Elsewhere bool   `json:"elsewhere,omitempty"`
}

// newSignIn is the job that makes another link: the first one is used up by then.
func (d *Daemon) newSignIn(ctx context.Context, o SignInOrder, _ func(any) error) (SignInLink, error) {
	if o.Elsewhere {
		return d.codesElsewhere(ctx, o.Officer)
	}
	return d.SignIn(o.Officer)
}

// codesElsewhere is for a machine without a browser: nobody can sign in at its page to get them.
func (d *Daemon) codesElsewhere(ctx context.Context, officer string) (link SignInLink, err error) {
	who, err := d.office.Console(ctx, officer)
	if err != nil {
		return link, err
	}
	link.Officer = who.Name
	for _, c := range d.self.Directory.All() {
		if !d.colleague(c) || c.NoiseKey == nil {
			continue
		}
		code, err := d.office.NewCode(ctx, d.opts.Importer, who.ID, c.Device.String())
		if err != nil {
			return SignInLink{}, err
		}
		link.Codes = append(link.Codes, MachineCode{Machine: c.Name, Code: code.Code})
	}
	if link.Codes == nil {
		err = node.Errorf(node.NotFound, "Văn phòng chưa có máy nào khác. Hãy thêm máy trước.", "the office has no other machine yet; add one first")
	}
	return link, err
}

// unlessReadOnly is an error that isn't just a store, or its disk, that takes nothing now.
func unlessReadOnly(err error) error {
	if readOnly(err) {
		return nil
	}
	return err
}
