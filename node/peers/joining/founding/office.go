package founding

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"io"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

const defaultOfficeMachine = "Máy chính"

// OfficeRequest says which office to found.
type OfficeRequest struct {
	Commune  string // its code in the national list, or an office's code such as 03646/front
	Machine  string // the name of this machine; empty for a default
	Officer  string // the name of the first officer, who has every role
	Password string // hers; without one, she signs in by the links that the console prints
	HTTP     string // host:port of the page; empty for the first free port from 8700 up

	// Organisation names another organisation of the commune, with its own pack, key and scope.
	Organisation string
	// Sheet is the secret of a recovery sheet, which makes the office a protected one. Without it, the office awaits
	// protection, unless it is for practice.
	Sheet keyring.Secret
	// Shared makes that sheet the office sheet, so that the office's machines share it and their passwords.
	Shared bool
	// Practice founds an office for made-up data.
	Practice bool
}

// OfficeResult describes an office that has been founded.
type OfficeResult struct {
	Officer     string // the handle of the first officer
	Office      OfficeKey
	Certificate []byte // of the first machine
}

// Office founds an office.
func Office(ctx context.Context, cfg Config, r OfficeRequest) (OfficeResult, error) {
	commune, err := findCommune(r.Commune, r.Organisation)
	if err != nil {
		return OfficeResult{}, err
	}
	if r.Shared && r.Sheet.Kind != keyring.Sheet {
		return OfficeResult{}, node.Errorf(node.Invalid, "Văn phòng dùng chung một tờ khôi phục thì phải có tờ đó.",
			"an office whose machines share a recovery sheet needs that sheet")
	}
	machine := cmp.Or(r.Machine, defaultOfficeMachine)
	officer, err := firstOfficer(r.Officer)
	if err := errors.Join(err, CheckMachineName(machine)); err != nil {
		return OfficeResult{}, err
	}
	office, n, err := newOffice(OfficeKey{Commune: commune, Practice: r.Practice}, machine, cfg.Rand)
	if err != nil {
		return OfficeResult{}, err
	}
	n.config.HTTP, n.config.Officers = r.HTTP, []datadir.Officer{officer}
	n.secret, n.password, n.shared = r.Sheet, r.Password, r.Shared
	if err := Create(cfg.Dir, func() error { return cfg.write(ctx, n) }); err != nil {
		return OfficeResult{}, err
	}
	return OfficeResult{Officer: officer.ID, Office: office, Certificate: n.certificate}, nil
}

// Uplink founds the node through which a province joins the centre. To the centre it is an office, but it has no
// officers and no page. If office has no key, it gets a new one. secret protects its store's key.
func Uplink(dir string, office OfficeKey, machine string, secret keyring.Secret, rand io.Reader) error {
	_, n, err := newOffice(office, machine, rand)
	if err != nil {
		return err
	}
	n.config.HTTP, n.secret = ports.LocalOnly, secret
	return Create(dir, func() error { return Config{Dir: dir, Rand: rand}.write(context.Background(), n) })
}

// findCommune returns the code and name of a commune's office, or of another organisation in the commune.
func findCommune(code, organisation string) (datadir.Commune, error) {
	full, err := CodeOf(code, organisation)
	if err != nil {
		return datadir.Commune{}, err
	}
	listed, ok := places.Find(full)
	if !ok {
		return datadir.Commune{}, node.Errorf(node.Invalid,
			"Không có xã nào mang mã %q. Hãy chọn trong danh sách xã của cả nước.",
			"no commune has the code %q; choose one of the national list", code)
	}
	return datadir.Commune{Code: listed.Code, Name: listed.Name}, nil
}

// CodeOf returns the code of an organisation's office or server in a place. Without an organisation it is the State's.
func CodeOf(place, organisation string) (string, error) {
	if organisation == "" {
		return place, nil
	}
	code := place + "/" + organisation
	_, err := packs.Of(code)
	return code, err
}

// newOffice generates the keys and certificates of a main machine, and the office's key unless it has one.
func newOffice(office OfficeKey, machine string, rand io.Reader) (_ OfficeKey, n firstNode, err error) {
	if office.Key == nil {
		if office.Key, err = identity.NewKey(rand); err != nil {
			return office, n, err
		}
	}
	commune := office.Commune
	n.config = &datadir.Config{
		Scopes: []crdt.Scope{downlink.ScopeOf(commune.Code)}, Commune: &commune, Authority: office.Authority(),
		Sync: ports.LocalOnly, Practice: office.Practice,
	}
	if n.keys, err = identity.NewKeys(rand); err != nil {
		return office, n, err
	}
	n.keys.Office = office.Key
	if n.authority, err = office.SelfSign(rand); err != nil {
		return office, n, err
	}
	n.certificate, err = office.Certify(n.keys, machine, identity.RoleBox, rand)
	return office, n, err
}

// OfficeKey is an office's authority key, which certifies the office's machines.
type OfficeKey struct {
	Key     ed25519.PrivateKey
	Commune datadir.Commune
	// Practice is set for a practice office, which only a practice province admits.
	Practice bool
}

// Authority returns the public key as it is written in node.json.
func (o OfficeKey) Authority() string { return hex.EncodeToString(identity.Public(o.Key)) }

// Certify issues a certificate for the machine that has the given keys.
func (o OfficeKey) Certify(k datadir.Keys, name string, role identity.Role, rand io.Reader) ([]byte, error) {
	claims := identity.Claims{Name: name, Role: role}
	k.Certify(&claims)
	return o.Issue(claims, rand)
}

// Issue issues a certificate for claims that hold a machine's public keys, name and role.
func (o OfficeKey) Issue(claims identity.Claims, rand io.Reader) ([]byte, error) {
	claims.Issuer, claims.Scopes = o.Commune.Name, []crdt.Scope{downlink.ScopeOf(o.Commune.Code)}
	if err := drawID(claims.ID[:], rand); err != nil {
		return nil, err
	}
	return identity.Issue(o.Key, claims)
}

// SelfSign issues the key's own certificate, which states the key's scope until a province has certified it.
func (o OfficeKey) SelfSign(rand io.Reader) ([]byte, error) {
	authority := identity.Authority{
		Issuer: o.Commune.Name, Name: o.Commune.Name, Key: identity.Public(o.Key),
		Scopes: []crdt.Scope{downlink.ScopeOf(o.Commune.Code)}, Role: identity.AuthorityOffice,
	}
	if err := drawID(authority.ID[:], rand); err != nil {
		return nil, err
	}
	return identity.IssueAuthority(o.Key, authority)
}

// drawID fills in the random ID of a certificate.
func drawID(id []byte, rand io.Reader) error {
	if _, err := io.ReadFull(rand, id); err != nil {
		return fmt.Errorf("name a certificate: %w", err)
	}
	return nil
}
