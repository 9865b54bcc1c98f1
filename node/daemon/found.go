package daemon

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Founding says what office to found.
type Founding struct {
	Commune  string // its code in the national list
	Machine  string // what people call this machine; "": a name for the first one
	Officer  string // the name of the first officer, who has every role
	Password string // theirs; without one they sign in by the links that the console prints
	HTTP     string // host:port of the page; "": the first free port from 8700 on

	// Organisation names another organisation of the commune, with its own pack, key and scope.
	Organisation string
}

// Founded is the result of founding an office.
type Founded struct {
	Officer     string // the handle of the first officer
	Office      Office
	Certificate []byte // of the first machine
}

// firstMachine is the name of an office's first machine where nobody gives it another.
const firstMachine = "Máy chính"

// alone is where a node listens for others while there are none: on a free port that only
// this machine reaches.
const alone = "127.0.0.1:0"

// Found founds an office: it makes the office's key, and the node of its first machine,
// which that key certifies. The directory must be empty or not exist yet. The store's key
// lies beside the data until people choose another way.
//
// After an error the directory is empty. What a crash leaves isn't a node, and the next
// founding removes it.
func Found(ctx context.Context, dir string, f Founding, opts Options) (r Founded, err error) {
	commune, ok := places.Find(f.Commune)
	if !ok {
		return r, node.Errorf(node.Invalid, "Không có xã nào mang mã %q. Hãy chọn trong danh sách xã của cả nước.",
			"no commune has the code %q; choose one of the national list", f.Commune)
	}
	if f.Organisation != "" {
		commune.Code += "/" + f.Organisation
		pack, err := packs.Of(commune.Code)
		if err != nil {
			return r, err
		}
		commune.Name = pack.Label.VI + " " + commune.Name
	}
	if f.Machine == "" {
		f.Machine = firstMachine
	}
	f.Officer = strings.TrimSpace(norm.NFC.String(f.Officer))
	handle := officers.Handle(f.Officer, func(string) bool { return false })
	if err := errors.Join(auth.CheckOfficer(handle, f.Officer), checkMachine(f.Machine)); err != nil {
		return r, err
	}
	unlock, err := Lock(dir)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := home.Begin(dir, home.FileFounding); err != nil {
		return r, err
	}
	config := &Config{
		Scopes: []crdt.Scope{ScopeOf(commune.Code)}, Commune: &Commune{Code: commune.Code, Name: commune.Name}, HTTP: f.HTTP, Sync: alone,
		Officers: []Officer{{ID: handle, Name: f.Officer}},
	}
	if r, err = found(ctx, dir, config, f, keyring.BesideSecret(), opts); err != nil {
		return Founded{}, errors.Join(err, home.ClearAway(dir, ""))
	}
	r.Officer = handle
	return r, home.Finish(dir)
}

// checkMachine holds a machine's name to what certificates carry.
func checkMachine(name string) error {
	if identity.GoodName(name) {
		return nil
	}
	return node.Errorf(node.Invalid, "Tên máy trống, quá dài (nhiều nhất %d byte; một chữ có dấu chiếm 2 hoặc 3) hoặc có ký tự lạ. Hãy đặt tên ngắn hơn.",
		"the machine's name is empty, longer than %d bytes (a letter with accents takes 2 or 3) or has odd characters; choose a shorter one", identity.MaxName)
}

// ScopeOf is the scope of a commune's records.
func ScopeOf(commune string) crdt.Scope { return crdt.Scope("c/" + commune) }

func found(ctx context.Context, dir string, c *Config, f Founding, opens keyring.Secret, opts Options) (r Founded, err error) {
	r = Founded{Office: Office{Commune: *c.Commune}}
	if r.Office.Key, err = identity.NewKey(opts.Rand); err != nil {
		return r, err
	}
	c.Authority = r.Office.Authority()
	keys, err := identity.NewKeys(opts.Rand)
	if err != nil {
		return r, err
	}
	keys.Office = r.Office.Key
	itself, err := r.Office.certifyItself(opts.Rand)
	if err != nil {
		return r, err
	}
	if r.Certificate, err = r.Office.Certify(keys, f.Machine, identity.RoleBox, opts.Rand); err != nil {
		return r, err
	}
	if c.HTTP == "" {
		if c.HTTP, err = freeAddress(); err != nil {
			return r, err
		}
	}
	ring, err := keyring.Create(dir, opens, "", opts.Rand)
	if err != nil {
		return r, err
	}
	if f.Password != "" {
		if err := beginOffice(ctx, dir, c, keys, r.Certificate, ring, f.Password, opts); err != nil {
			return r, err
		}
	}
	return r, Enrol(dir, c, keys, ring.Keys(), r.Certificate, itself)
}

// beginOffice makes the store, with the first officer and the password, before anything
// says that there is a node.
func beginOffice(ctx context.Context, dir string, c *Config, keys Keys, own []byte, ring *keyring.Ring, password string, opts Options) (err error) {
	root, err := hex.DecodeString(c.Authority)
	if err != nil {
		return err
	}
	directory, err := identity.New(root)
	if err != nil {
		return err
	}
	claims, err := directory.Add(own)
	if err != nil {
		return err
	}
	d := &Daemon{dir: dir, opts: opts, closing: make(chan struct{}), ring: ring, self: &home.Self{
		Config: c, Authority: root, Keys: keys, Claims: claims, Certificate: own, Directory: directory,
	}}
	if _, err := d.open(d.limitMemory, d.loadPack, d.openStore, d.openAttachments, d.openEngine, d.openAuth); err != nil {
		return err
	}
	founded := acts.Act{Kind: acts.Found, By: c.Officers[0].Name, About: claims.Issuer}
	return errors.Join(d.setFirstPassword(ctx, password), d.acts().Note(ctx, founded), d.Close())
}

// setFirstPassword signs the first officer in, as the console's link would.
func (d *Daemon) setFirstPassword(ctx context.Context, password string) error {
	code, err := d.auth.NewCode(d.self.Config.Officers[0].ID)
	if err != nil {
		return err
	}
	session, _, err := d.auth.SignInByCode("founding", code)
	if err != nil {
		return err
	}
	return d.auth.SetPassword(ctx, session, password, "")
}

// The ports that are tried for a page: those of a demonstration beside this office, and more.
const (
	firstPort = 8700
	manyPorts = 100
)

// firstFree listens on the first free port for a page.
func firstFree() (l net.Listener, err error) {
	for port := firstPort; port < firstPort+manyPorts; port++ {
		if l, err = listenPage(net.JoinHostPort("127.0.0.1", strconv.Itoa(port)), "node.json: http"); err == nil {
			return l, nil
		}
	}
	return nil, err
}

// freeAddress is where firstFree would listen.
func freeAddress() (string, error) {
	l, err := firstFree()
	if err != nil {
		return "", err
	}
	return l.Addr().String(), l.Close()
}

// Office holds the key of an office. Whoever has it certifies the office's machines.
type Office struct {
	Key     ed25519.PrivateKey
	Commune Commune
}

// Authority is the public key as node.json has it.
func (o Office) Authority() string { return authorityText(identity.Public(o.Key)) }

func authorityText(key ed25519.PublicKey) string { return hex.EncodeToString(key) }

// Certify certifies a machine of the office, by its keys.
func (o Office) Certify(k Keys, name string, role identity.Role, rand io.Reader) ([]byte, error) {
	var c identity.Claims
	k.Certify(&c)
	return o.certify(c, name, role, rand)
}

// certify is Certify for who has only the machine's public keys, as claims.
func (o Office) certify(c identity.Claims, name string, role identity.Role, rand io.Reader) ([]byte, error) {
	c.Issuer, c.Name, c.Scopes, c.Role = o.Commune.Name, name, []crdt.Scope{ScopeOf(o.Commune.Code)}, role
	if _, err := io.ReadFull(rand, c.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	return identity.Issue(o.Key, c)
}

// certifyItself says what the key is for, until a province says it.
func (o Office) certifyItself(rand io.Reader) ([]byte, error) {
	a := identity.Authority{
		Issuer: o.Commune.Name, Name: o.Commune.Name, Key: identity.Public(o.Key),
		Scopes: []crdt.Scope{ScopeOf(o.Commune.Code)}, Role: identity.AuthorityOffice,
	}
	if _, err := io.ReadFull(rand, a.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	return identity.IssueAuthority(o.Key, a)
}
