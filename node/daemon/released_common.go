package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/remotepage"
	"github.com/vungxa/vungxa/node/internal/signin"
)

type (
	// SignInOrder says for which officer a link is wanted.
	SignInOrder = signin.Request
	// SignInLink signs an officer in once.
	SignInLink = signin.Link
	// MachineCode signs an officer in once, at another machine of the office.
	MachineCode = signin.MachineCode
	// VisitOrder asks for another node's page.
	VisitOrder = remotepage.Request
)

// SignIn returns a one-time link that signs an officer in without a password. Only the machine's console may get it.
func (d *Daemon) SignIn(officer string) (SignInLink, error) {
	return d.signIn.NewLink(context.Background(), officer)
}

// Visit opens another node's page on this machine, and returns its address here.
func (d *Daemon) Visit(ctx context.Context, to string) (api.Visited, error) {
	return d.remotePages.Visit(ctx, to)
}

// Offices implements api.Offices.
func (d *Daemon) Offices() (api.ProvinceOffices, error) { return d.monitoring.Offices() }

// Office implements api.Offices.
func (d *Daemon) Office(commune string) (api.OfficeHistory, error) {
	return d.monitoring.Office(commune)
}

// Expect implements api.Offices.
func (d *Daemon) Expect(by, commune string, e api.Expected) error {
	return d.monitoring.Expect(by, commune, e)
}
