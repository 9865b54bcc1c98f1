// Package keyholders knows whose passwords unlock each machine of an office, so that the office is told when it depends
// on one person.
//
// Passwords of one machine never sync, so each protected machine reports their officers in a record. That is its own
// word, as of its last sync. It grants nothing, and serves only the checklist for real data and the warning before an
// officer is disabled.
package keyholders

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	collection = "key_holders"
	program    = "vungxa" // the author of the records
	// maxAdministrators is how many a report names, so that they fit its field.
	maxAdministrators = 50
)

// records has one record for each machine. Handles are separated by spaces.
var records = fields.Declare[struct {
	fields.Collection
	Machine        fields.Text `field:"May"`
	Unlocking      fields.Text `field:"MoKhoa"`
	Administrators fields.Text `field:"QuanTri"`
	Shared         fields.Flag `field:"MatKhauChung"`
}](collection, "keyholders")

// report is what a machine says about itself.
type report struct {
	unlocking      []string // the officers whose password of that machine unlocks it
	administrators []string // the administrators who have a password of that machine
	shared         bool     // shared passwords unlock it and sign in
}

// Config is what a Service needs.
type Config struct {
	part.Env
	Self       *datadir.Self
	LoadedPack *schema.Pack // without the added code items, which Pack reads from the records
	// Officers lists the office's officers, also those who have left.
	Officers func() ([]officers.Officer, error)
	// Passwords returns which passwords open this machine now, and Changed fires when that may have changed.
	Passwords func() (protection.Passwords, error)
	Changed   <-chan struct{}
	// HasShared reports whether an officer has set a shared password.
	HasShared func(officer string) bool
}

// Service reports this machine's holders, and reads the other machines'.
type Service struct {
	cfg   Config
	saved string // the last report since the start; only the loop uses it
}

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

func (s *Service) isServer() bool { return s.cfg.Self.Claims.Role == identity.RoleHub }

func (s *Service) inOffice() bool {
	_, ok := s.cfg.LoadedPack.Collection(collection)
	return ok && !s.isServer()
}

// Part returns what the feature adds to a node. It must follow the part of package protection.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "key holders"}
	if s.inOffice() && s.cfg.Self.Config.Protected {
		p.Loops = []loop.Loop{{
			Name: "keyholders.report", Every: time.Hour, Watch: []string{officers.Collection, collection},
			Wake: s.cfg.Changed, Run: s.Report,
		}}
	}
	return p
}

// staying returns the officers on whom the office can rely, and the administrators among them. One whose last day is
// already set doesn't count, nor does one who may see only figures.
func (s *Service) staying() (all, administrators []string, err error) {
	listed, err := s.cfg.Officers()
	for _, o := range listed {
		if o.Left != "" || o.Retired || s.cfg.LoadedPack.OnlyFigures(o.Roles) {
			continue
		}
		all = append(all, o.ID)
		if slices.Contains(s.cfg.LoadedPack.Rights(o.Roles), schema.Manage) {
			administrators = append(administrators, o.ID)
		}
	}
	return all, administrators, err
}

// own returns this machine's report.
func (s *Service) own(administrators []string) (report, error) {
	passwords, err := s.cfg.Passwords()
	isOther := func(id string) bool { return !slices.Contains(administrators, id) }
	signIn := slices.DeleteFunc(slices.Clone(passwords.Own), isOther)
	return report{passwords.Unlocking, signIn[:min(len(signIn), maxAdministrators)], passwords.Shared}, err
}

// recorded returns the reports in the records, by machine.
func (s *Service) recorded() (map[crdt.Device]report, error) {
	reports := map[crdt.Device]report{}
	if !s.inOffice() {
		return reports, nil
	}
	all, err := records.List(s.cfg.Unfiltered)
	for _, p := range all {
		device, err := crdt.ParseDevice(records.Machine.Get(p.Values))
		if err == nil && p.ID == records.IDOf(p.Scope, device.String()) { // Any machine can write a record.
			reports[device] = report{
				strings.Fields(records.Unlocking.Get(p.Values)), strings.Fields(records.Administrators.Get(p.Values)),
				records.Shared.Get(p.Values),
			}
		}
	}
	return reports, err
}

// Report saves this machine's report if it has changed. It never saves the same twice in a row, so that a machine which
// keeps altering the record can't fill the logs.
func (s *Service) Report(ctx context.Context) error {
	all, administrators, err := s.staying()
	if err != nil || len(all) == 0 { // A PC that has just been added knows no officers yet.
		return err
	}
	own, err := s.own(administrators)
	if err != nil {
		return err
	}
	reports, err := s.recorded()
	device, text := s.cfg.Self.Claims.Device, fmt.Sprint(own)
	if before, reported := reports[device]; err != nil || reported && fmt.Sprint(before) == text || s.saved == text {
		return err
	}
	err = records.Save(ctx, s.cfg.Unfiltered, program, records.Put(device.String(),
		records.Machine.Set(device.String()),
		records.Unlocking.Set(strings.Join(own.unlocking, " ")),
		records.Administrators.Set(strings.Join(own.administrators, " ")), records.Shared.Set(own.shared)))
	if err == nil {
		s.saved = text
	}
	return err
}

// MachineHolders says who can get into one machine that isn't lost. Officers who leave aren't counted.
type MachineHolders struct {
	Name      string   `json:"name"`
	Here      bool     `json:"here"`
	Unlocking []string `json:"unlocking" nullable:"false" doc:"The handles of those whose password unlocks it."`

	isMain, reported, admitsAdministrator bool
}

// Machines returns the office's machines by name. A server knows only itself.
func (s *Service) Machines() ([]MachineHolders, error) {
	all, administrators, err := s.staying()
	if err != nil {
		return nil, err
	}
	reports, err := s.recorded()
	self := s.cfg.Self
	if err == nil && self.Config.Protected {
		reports[self.Claims.Device], err = s.own(administrators)
	}
	machines := []MachineHolders{}
	for _, c := range self.Directory.All() {
		here := c.Device == self.Claims.Device
		lost := self.Directory.IsCut(c.Device) || self.Directory.IsBlocked(c.Device)
		if !here && (lost || s.isServer() || c.Role == identity.RoleHub || !c.Covers(self.Config.Scopes[0])) {
			continue
		}
		r, reported := reports[c.Device]
		admitted := func(among, withOwn []string) []string {
			return slices.DeleteFunc(append([]string{}, among...), func(id string) bool {
				return !slices.Contains(withOwn, id) && !(r.shared && s.cfg.HasShared(id))
			})
		}
		machines = append(machines, MachineHolders{
			Name: c.Name, Here: here, Unlocking: admitted(all, r.unlocking), isMain: c.Role == identity.RoleBox,
			reported: reported, admitsAdministrator: len(admitted(administrators, r.administrators)) > 0,
		})
	}
	slices.SortFunc(machines, func(a, b MachineHolders) int { return strings.Compare(a.Name, b.Name) })
	return machines, err
}

// OfficeHolders lists who unlocks each machine.
type OfficeHolders struct {
	Machines []MachineHolders `json:"machines" nullable:"false"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/protection/holders", schema.Manage, "machine-holders",
			"Whose passwords unlock each of the office's machines, as each said when it last synced."),
			func(context.Context, route.Caller, *struct{}) (OfficeHolders, error) {
				machines, err := s.Machines()
				return OfficeHolders{machines}, err
			}),
	)
}
