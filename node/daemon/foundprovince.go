package daemon

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/officers"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// The ports of a province's server, which its firewall has to let in.
const (
	PortSync = 8740 // TCP and UDP: the machines of its offices
	PortJoin = 8741 // TCP: offices that join
)

// ProvinceFounding is what founds a province's hub.
type ProvinceFounding struct {
	Province   string // its code in the national list; that of places.Country founds the centre
	Machine    string // what people call this machine; "": a name for the first one
	Officer    string // the first administrator's name
	Password   string // theirs; without one they sign in by the links that the console prints
	Passphrase string // seals the province's key
	HTTP       string // host:port of the page; "": the first free port from 8700 on
	Listen     string // host:port for offices, which join at the port after it; "": all networks, PortSync. Port 0: any that are free
}

// firstHub is the name of a province's first machine where nobody gives it another.
const firstHub = "Máy chủ tỉnh"

// FoundProvince founds a province: its key, which is sealed and lies in the directory until
// somebody moves it, and its hub, which that key certifies for the province and each of its
// communes, and as the one that signs their checkpoints. It gives the handle of the first administrator. An error leaves the directory empty.
func FoundProvince(ctx context.Context, dir string, f ProvinceFounding, opts Options) (officer string, err error) {
	p, communes, ok := places.Members(f.Province)
	if !ok {
		return "", node.Errorf(node.Invalid, "Không có tỉnh nào mang mã %q. Hãy chọn trong danh sách tỉnh của cả nước.",
			"no province has the code %q; choose one of the national list", f.Province)
	}
	if f.Machine == "" && p == places.Country {
		f.Machine = "Máy chủ trung ương"
	}
	if f.Machine == "" {
		f.Machine = firstHub
	}
	f.Officer = strings.TrimSpace(norm.NFC.String(f.Officer))
	handle := officers.Handle(f.Officer, func(string) bool { return false })
	if err := errors.Join(auth.CheckOfficer(handle, f.Officer), checkMachine(f.Machine)); err != nil {
		return "", err
	}
	c := &Config{
		Scopes: scopesOf(p, communes), Province: &Commune{Code: p.Code, Name: p.Name}, HTTP: f.HTTP, MDNSOff: true,
		Officers: []Officer{{ID: handle, Name: f.Officer}},
	}
	if err := listenFor(c, f.Listen); err != nil {
		return "", err
	}
	unlock, err := Lock(dir)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := home.Begin(dir, home.FileFounding); err != nil {
		return "", err
	}
	if err := foundProvince(ctx, dir, c, f, opts); err != nil {
		return "", errors.Join(err, home.ClearAway(dir, ""))
	}
	return handle, home.Finish(dir)
}

// scopesOf are the province's own and those of its communes, its own first.
func scopesOf(p places.Province, communes []places.Commune) []crdt.Scope {
	scopes := []crdt.Scope{crdt.Scope("p/" + p.Code)}
	if p == places.Country {
		scopes[0] = "n"
	}
	for _, c := range communes {
		scopes = append(scopes, ScopeOf(c.Code))
	}
	return scopes
}

// listenFor chooses the ports of a hub, and sees to it that they are free.
func listenFor(c *Config, listen string) error {
	if listen == "" {
		listen = net.JoinHostPort("0.0.0.0", strconv.Itoa(PortSync))
	}
	host, first, err := net.SplitHostPort(listen)
	port, portErr := strconv.Atoi(first)
	if err != nil || portErr != nil || net.ParseIP(host) == nil || port < 0 || port > 65534 {
		return node.Errorf(node.Invalid, "--listen %q: cần địa chỉ IP và cổng, ví dụ 0.0.0.0:%d.", "--listen %q: give an IP address and a port, such as 0.0.0.0:%d", listen, PortSync)
	}
	var at []string
	for i := range 2 {
		wanted := 0
		if port != 0 {
			wanted = port + i
		}
		l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(wanted)))
		if err != nil {
			return PortTaken(net.JoinHostPort(host, strconv.Itoa(wanted)), "--listen", err)
		}
		defer l.Close() // after the second: so that they differ
		_, chosen, err := net.SplitHostPort(l.Addr().String())
		if err != nil {
			return err
		}
		at = append(at, net.JoinHostPort(host, chosen))
	}
	c.Sync, c.Thin, c.Join = at[0], at[0], at[1]
	return nil
}

func foundProvince(ctx context.Context, dir string, c *Config, f ProvinceFounding, opts Options) error {
	key, err := identity.NewKey(opts.Rand)
	if err != nil {
		return err
	}
	if err := province.PutKey(dir, key, f.Passphrase, opts.Rand); err != nil {
		return err
	}
	c.Authority = hex.EncodeToString(identity.Public(key))
	keys, err := identity.NewKeys(opts.Rand)
	if err != nil {
		return err
	}
	own, err := certifyHub(key, c, keys, f.Machine, opts.Rand)
	if err != nil {
		return err
	}
	if c.HTTP == "" {
		if c.HTTP, err = freeAddress(); err != nil {
			return err
		}
	}
	ring, err := keyring.Create(dir, keyring.BesideSecret(), "", opts.Rand)
	if err != nil {
		return err
	}
	if f.Password != "" {
		if err := beginOffice(ctx, dir, c, keys, own, ring, f.Password, opts); err != nil {
			return err
		}
	}
	group, err := groupOf(key, c, keys, opts.Rand)
	if err != nil {
		return err
	}
	return Enrol(dir, c, keys, ring.Keys(), own, group)
}

// certifyHub certifies a province's machine for all that the province holds.
func certifyHub(key ed25519.PrivateKey, c *Config, k Keys, name string, rand io.Reader) ([]byte, error) {
	claims := identity.Claims{Issuer: c.Province.Name, Name: name, Scopes: slices.Sorted(slices.Values(c.Scopes)), Role: identity.RoleHub}
	k.Certify(&claims)
	if _, err := io.ReadFull(rand, claims.ID[:]); err != nil {
		return nil, fmt.Errorf("name a certificate: %w", err)
	}
	return identity.Issue(key, claims)
}
