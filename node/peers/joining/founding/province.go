package founding

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/accounts/readers"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/joining/admission"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	defaultProvinceMachine = "Máy chủ tỉnh"
	defaultCentreMachine   = "Máy chủ trung ương"
)

// ProvinceRequest says which province's first server to found.
type ProvinceRequest struct {
	Province   string // its code, such as 04 or 04/party; the code of places.Country founds the centre
	Machine    string // the name of this machine; empty for a default
	Officer    string // the name of the first administrator
	Password   string // hers; without one, she signs in by the links that the console prints
	Passphrase string // seals the province's key
	HTTP       string // host:port of the page; empty for the first free port from 8700 up
	Listen     string // host:port for offices, which join at the next port; empty for port 8740 on all networks

	// Sheet is the secret of a recovery sheet, which makes the server a protected one. Without it, the server awaits
	// protection, unless it is for practice.
	Sheet keyring.Secret
	// Practice founds a server for made-up data.
	Practice bool

	// The rest is optional.
	Key        *ed25519.PrivateKey // the province's key, if it was drawn beforehand
	Admit      bool                // make an admission key
	Address    string              // where offices reach the server, as a person types it
	Credential *keyring.Secret     // the key that systemd hands to a protected server
}

// CheckPassphrase refuses a passphrase that can't seal the key, or that is easy to guess unless it is for practice. The
// sealed key is in every copy of the server's directory, and recovers all of its offices' machines.
func (r ProvinceRequest) CheckPassphrase() error {
	if _, err := invitations.PassphraseSecret(r.Passphrase); err != nil {
		return err
	}
	if r.Practice || auth.RefuseCommon(r.Passphrase, append(auth.PlaceNames(r.Province), r.Officer)...) == nil {
		return nil
	}
	return level.Errorf(node.Invalid, "Câu mật khẩu của khóa {tỉnh} quá dễ đoán. Hãy chọn một câu riêng.",
		"the passphrase of the {province}'s key is too easy to guess; choose a phrase of your own")
}

func errNoProvince(code string) error {
	return node.Errorf(node.Invalid, "Không có tỉnh nào mang mã %q. Hãy chọn trong danh sách tỉnh của cả nước.",
		"no province has the code %q; choose one of the national list", code)
}

// Province founds a province or the centre, and returns the handle of its first administrator. The sealed key lies in
// the data directory until somebody moves it.
func Province(ctx context.Context, cfg Config, r ProvinceRequest) (officer string, err error) {
	p, communes, ok := places.Members(r.Province)
	if !ok {
		return "", errNoProvince(r.Province)
	}
	ownScope, machine := crdt.Scope("p/"+p.Code), cmp.Or(r.Machine, defaultProvinceMachine)
	if p == places.Country {
		ownScope, machine = "n", cmp.Or(r.Machine, defaultCentreMachine)
	}
	admin, err := firstOfficer(r.Officer)
	if err := errors.Join(err, CheckMachineName(machine), r.CheckPassphrase()); err != nil {
		return "", err
	}
	sync, join, err := ports.ProvinceAddresses(r.Listen)
	if err != nil {
		return "", err
	}
	config := &datadir.Config{
		Scopes: []crdt.Scope{ownScope}, Province: &datadir.Commune{Code: p.Code, Name: p.Name},
		HTTP: r.HTTP, Sync: sync, Thin: sync, Join: join, MDNSOff: true, Officers: []datadir.Officer{admin},
		Practice: r.Practice,
	}
	for _, commune := range communes {
		config.Scopes = append(config.Scopes, downlink.ScopeOf(commune.Code))
	}
	if r.Key == nil {
		r.Key = new(ed25519.PrivateKey)
		if *r.Key, err = identity.NewKey(cfg.Rand); err != nil {
			return "", err
		}
	}
	n, err := newProvince(config, machine, *r.Key, cfg.Rand)
	if err != nil {
		return "", err
	}
	n.secret, n.credential, n.password = r.Sheet, r.Credential, r.Password
	n.finish = func(ring *keyring.Ring) error { return cfg.equip(ctx, r, n, ring) }
	err = Create(cfg.Dir, func() error {
		if err := invitations.PutKey(cfg.Dir, *r.Key, r.Passphrase, cfg.Rand); err != nil {
			return err
		}
		return cfg.write(ctx, n)
	})
	if err != nil {
		return "", err
	}
	return admin.ID, nil
}

// equip gives a new province its empty list of readers, and a server the address and admission key of the request.
func (c Config) equip(ctx context.Context, r ProvinceRequest, n firstNode, ring *keyring.Ring) error {
	self, err := n.self()
	isCentre := n.config.Province.Code == places.Country.Code
	if err != nil || isCentre && !r.Admit && r.Address == "" {
		return err
	}
	return c.WithEngine(self, ring, func(e *engine.Engine) error {
		if !isCentre {
			if err := readers.Begin(ctx, e); err != nil {
				return err
			}
		}
		if r.Address != "" {
			own := addresses.Own{Self: self, Unfiltered: e, Now: c.Now}
			parsed, err := own.Parse(r.Address)
			if err == nil {
				err = own.Set(parsed)
			}
			if err != nil {
				return err
			}
		}
		if !r.Admit {
			return nil
		}
		item, err := admission.NewItem(*r.Key, n.config.Province.Name, n.config.Scopes, c.Rand)
		if err != nil {
			return err
		}
		return e.StoreLocal(admission.ItemKind, admission.ItemName, item)
	})
}

// newProvince generates the keys of a province's first server. It certifies the server for all scopes, and as the
// only member of the group that signs their checkpoints.
func newProvince(
	config *datadir.Config, machine string, key ed25519.PrivateKey, rand io.Reader,
) (n firstNode, err error) {
	config.Authority = hex.EncodeToString(identity.Public(key))
	n.config = config
	if n.keys, err = identity.NewKeys(rand); err != nil {
		return n, err
	}
	name, scopes := config.Province.Name, slices.Sorted(slices.Values(config.Scopes))
	claims := identity.Claims{Issuer: name, Name: machine, Scopes: scopes, Role: identity.RoleHub}
	n.keys.Certify(&claims)
	group := identity.Group{
		Issuer: name, Name: name, Epoch: 1, Scopes: scopes, Members: []ed25519.PublicKey{identity.Public(n.keys.Seal)},
	}
	if err := errors.Join(drawID(claims.ID[:], rand), drawID(group.ID[:], rand)); err != nil {
		return n, err
	}
	if n.certificate, err = identity.Issue(key, claims); err != nil {
		return n, err
	}
	n.authority, err = identity.IssueGroup(key, group)
	return n, err
}
