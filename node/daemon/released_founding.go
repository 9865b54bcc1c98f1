package daemon

import (
	"context"
	"crypto/ecdh"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/internal/base/ports"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/joining/founding"
)

// The requests and results of founding.
type (
	Founding         = founding.OfficeRequest
	Founded          = founding.OfficeResult
	ProvinceFounding = founding.ProvinceRequest
	Office           = founding.OfficeKey
	Machine          = founding.Machine
)

// The ports of a province's server, which its firewall has to let in.
const (
	PortSync = ports.ProvinceSync // TCP and UDP: offices sync with their province
	PortJoin = ports.ProvinceJoin // TCP: offices join their province
)

// PortTaken explains that another program uses an address. where names the flag or key that chooses the address.
func PortTaken(address, where string, err error) error { return ports.Taken(address, where, err) }

// ScopeOf returns the scope of a commune's records.
func ScopeOf(commune string) crdt.Scope { return downlink.ScopeOf(commune) }

// Found founds an office in a directory that is empty or doesn't exist yet. An error leaves the directory empty.
func Found(ctx context.Context, dir string, f Founding, opts Options) (Founded, error) {
	return founding.Office(ctx, foundingConfig(dir, opts), f)
}

// FoundProvince is like [Found] for a province's first server. It returns the first administrator's handle.
func FoundProvince(ctx context.Context, dir string, f ProvinceFounding, opts Options) (officer string, err error) {
	return founding.Province(ctx, foundingConfig(dir, opts), f)
}

// CertifyAnew gives an office that has lost its key a new one, and certifies its machines with it: founder, which is
// the main machine, and others. None of them may be running.
func CertifyAnew(founder Machine, others []Machine, opts Options) error {
	return founding.Recertify(founder, others, opts.Rand, opts.Secrets)
}

// Renew gives a node that isn't running a new key for the thin link, with the certificate of a higher epoch that names
// the key. It can be called again after a crash.
func Renew(dir string, opts Options, key *ecdh.PrivateKey, certificate []byte) error {
	d := unopened(dir, opts)
	if _, err := d.open(d.lock, d.openKeys, d.readSelf); err != nil {
		return err
	}
	renewal := founding.Renewal{Dir: dir, Self: d.self, StoreKeys: d.ring.Keys(), Wrote: renewalStep}
	return errors.Join(renewal.Install(key, certificate), d.Close())
}

// renewalStep lets tests look at the directory between the steps of Renew.
var renewalStep func(file string)
