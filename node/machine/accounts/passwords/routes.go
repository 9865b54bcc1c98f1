package passwords

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// Routes returns the feature's routes. s is nil on a server.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/passwords", route.Anyone, "shared-passwords",
			"Where the officer's shared password works, and for an administrator who has one."), s.state),
		route.New(route.Post("/office/slips", schema.Manage, "sign-in-slips",
			"Make sign-in slips, on the main machine. Their codes are shown only now."), s.serveSlips),
	)
}

// Unavailable is the service of a server, which has no shared passwords and refuses to make slips.
type Unavailable struct{}

// Routes returns the routes that say so.
func (Unavailable) Routes() []route.Route { return (*Service)(nil).Routes() }

// SharedPasswordsState says how an office's shared passwords stand, as far as this machine knows.
type SharedPasswordsState struct {
	Shares bool `json:"shares" doc:"The office's ordinary PCs share passwords. If not, the rest is empty."`
	// These are about the officer who asks.
	Passwords int      `json:"passwords" doc:"How many shared ones she has. Changes made apart give more than one."`
	Behind    []string `json:"behind" nullable:"false" doc:"The machines that may still take an older password of hers."`

	Machines []PasswordMachine `json:"machines" nullable:"false"`
	// Only an administrator gets these handles.
	WithPassword []string `json:"with_password" nullable:"false" doc:"The officers who have a shared password."`
	WithSlip     []string `json:"with_slip" nullable:"false" doc:"The officers who have an unused slip."`
}

// PasswordMachine is a machine of the office.
type PasswordMachine struct {
	Device string `json:"device"`
	Name   string `json:"name"`
	Here   bool   `json:"here"`
	Main   bool   `json:"main"`
	Marked bool   `json:"marked"`
	Shared bool   `json:"shared" doc:"It is an ordinary PC that has reported that it takes shared passwords."`
}

func (s *Service) state(_ context.Context, caller route.Caller, _ *struct{}) (SharedPasswordsState, error) {
	state := SharedPasswordsState{
		Behind: []string{}, Machines: []PasswordMachine{}, WithPassword: []string{}, WithSlip: []string{},
	}
	if state.Shares = s != nil && s.Shares(); !state.Shares {
		return state, nil
	}
	reports, err := s.reports()
	if err != nil {
		return state, err
	}
	for _, m := range s.machines() {
		_, reported := reports[m.Device.String()]
		state.Machines = append(state.Machines, PasswordMachine{
			Device: m.Device.String(), Name: m.Name, Here: m.Device == s.cfg.Self.Claims.Device,
			Main: m.Role == identity.RoleBox, Marked: s.kindOf(m) == kindMarked,
			Shared: reported && s.kindOf(m) == kindOrdinary,
		})
	}
	if isAdministrator(s.cfg.LoadedPack, caller.Officer) {
		s.listOfficers(&state)
	}
	state.Passwords = len(s.account(caller.Officer.ID).passwords)
	state.Behind, err = s.behind(caller.Officer)
	return state, err
}

func (s *Service) listOfficers(state *SharedPasswordsState) {
	officers := s.cfg.Auth().Officers()
	for _, o := range officers {
		a := s.account(o.ID)
		if len(a.passwords) > 0 {
			state.WithPassword = append(state.WithPassword, o.ID)
		}
		if a.slip != nil && !s.hasLapsed(a.slip, officers) {
			state.WithSlip = append(state.WithSlip, o.ID)
		}
	}
}

// SlipsRequest asks for sign-in slips.
type SlipsRequest struct {
	Officers []string `json:"officers" minItems:"1" maxItems:"200" nullable:"false" doc:"Their sign-in names."`
}

// SignInSlips are the slips that were asked for.
type SignInSlips struct {
	Slips []SignInSlip `json:"slips" nullable:"false"`
}

func (s *Service) serveSlips(ctx context.Context, caller route.Caller, in *struct{ Body SlipsRequest }) (
	SignInSlips, error,
) {
	slips, err := s.NewSlips(ctx, caller.Officer, in.Body.Officers)
	return SignInSlips{slips}, err
}
