package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Found founds an office in a directory that is empty or doesn't exist yet. An error leaves the directory empty.
func Found(ctx context.Context, dir string, f founding.OfficeRequest, opts Options) (founding.OfficeResult, error) {
	return founding.Office(ctx, foundingConfig(dir, opts), f)
}

// FoundProvince is like [Found] for a province's first server. It returns the first administrator's handle.
func FoundProvince(
	ctx context.Context, dir string, f founding.ProvinceRequest, opts Options,
) (officer string, err error) {
	return founding.Province(ctx, foundingConfig(dir, opts), f)
}

// CertifyAnew gives an office that has lost its key a new one, and certifies its machines with it: founder, which is
// the main machine, and others. None of them may be running.
func CertifyAnew(founder founding.Machine, others []founding.Machine, opts Options) error {
	return founding.Recertify(founder, others, opts.Rand, opts.Secrets)
}

// NewNewcomer prepares a machine to join an office. http is the address of its page; empty chooses a free port.
func NewNewcomer(dir, http string, opts Options) (*officejoin.Newcomer, error) {
	if err := datadir.CheckProgram(opts.Practice); err != nil {
		return nil, err
	}
	return officejoin.NewNewcomer(officejoin.NewcomerConfig{
		Dir: dir, HTTP: http, Network: opts.Network, Now: opts.Now, Rand: opts.Rand, Log: opts.Log,
		AsksForDate: opts.Uptime != nil, Practice: opts.Practice,
	})
}
