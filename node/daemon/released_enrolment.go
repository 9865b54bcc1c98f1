package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/provincejoin"
)

// JoinOrder is a request of `vungxa join`.
type JoinOrder = provincejoin.Request

// JoinBy does the work of `vungxa join`. An office joins its province, and a province joins the centre.
func (d *Daemon) JoinBy(ctx context.Context, o JoinOrder) (api.JoiningState, error) {
	if d.hasEnvoy() {
		return upwards{d}.order(ctx, o)
	}
	return d.provinceJoiner().Do(ctx, o)
}

// Joining implements api.Joining.
func (d *Daemon) Joining() (api.JoiningState, error) { return d.provinceJoiner().Joining() }

// Join implements api.Joining.
func (d *Daemon) Join(ctx context.Context, typed string) (api.JoiningState, error) {
	return d.provinceJoiner().Join(ctx, typed)
}

// JoinByStick implements api.Joining.
func (d *Daemon) JoinByStick(ctx context.Context, path string) (api.JoiningState, error) {
	return d.provinceJoiner().JoinByStick(ctx, path)
}

// EnterProvince implements api.Joining.
func (d *Daemon) EnterProvince(name string) (api.JoiningState, error) {
	return d.provinceJoiner().EnterProvince(name)
}

// StopJoining implements api.Joining.
func (d *Daemon) StopJoining() error { return d.provinceJoiner().StopJoining() }
