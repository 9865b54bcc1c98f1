package daemon

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/watch"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) newWatch() *watch.Watch {
	return watch.New(watch.Config{
		Store: sharing{d.engine, d}, Stale: func() bool { return d.members.alarmsSet.Swap(false) }, Facts: d.facts, Now: d.opts.Now, Rand: d.opts.Rand, Log: d.opts.Log,
		Beats: func(of crdt.Device) ([]fleet.Heard, error) { return d.health.Beats(of) },
	})
}

func (d *Daemon) watchOffices(ctx context.Context) error {
	if d.desk == nil {
		return nil
	}
	return d.WhileLeading(ctx, func(ctx context.Context) error { // alarms go out once
		d.watch.Run(ctx)
		return nil
	})
}

// facts gathers what the province knows of its offices right now.
func (d *Daemon) facts() (f watch.Facts, err error) {
	said := d.health.Machines()
	f = watch.Facts{Now: d.opts.Now().In(d.Pack().Zone()), Hub: said[d.self.Claims.Device], DaysOff: map[string]bool{}}
	f.MembersOut, f.Hub.Touched = d.membersOut(), d.health.ProvinceHours()
	silent, err := d.centreSilent()
	if f.CentreSilent = silent != nil; err != nil {
		return f, err
	}
	calendar, err := (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}).Calendar()
	if err != nil {
		return f, err
	}
	for day, works := range calendar.Days {
		f.DaysOff[day] = !works
	}
	machines, err := d.machinesByCommune(said)
	if err != nil {
		return f, err
	}
	all, err := d.desk.List()
	for _, s := range all {
		f.Communes = append(f.Communes, watch.Commune{Code: s.Code, Name: s.Name, JoinedMS: s.JoinedMS, Machines: machines[s.Code]})
	}
	return f, err
}

func (d *Daemon) machinesByCommune(said map[crdt.Device]fleet.Machine) (map[string][]watch.Machine, error) {
	connected, entries := d.inTouch(), map[crdt.Device]uint64{}
	devices, err := d.engine.Devices()
	for _, of := range devices {
		entries[of.Device] = of.Entries
	}
	out := map[string][]watch.Machine{}
	for _, c := range d.self.Directory.All() {
		for _, scope := range c.Scopes {
			if code, ok := strings.CutPrefix(string(scope), "c/"); ok && c.Role != identity.RoleHub {
				out[code] = append(out[code], watch.Machine{
					Machine: said[c.Device], Device: c.Device, Name: c.Name, Role: roleNames[c.Role], Connected: connected[c.Device], CutMS: d.cutAtMS(c), Entries: entries[c.Device],
				})
			}
		}
	}
	return out, err
}

// Offices implements api.Offices.
func (d *Daemon) Offices() (api.ProvinceOffices, error) { return d.watch.Offices() }

// Office implements api.Offices.
func (d *Daemon) Office(commune string) (api.OfficeHistory, error) { return d.watch.Office(commune) }

// Expect implements api.Offices.
func (d *Daemon) Expect(by, commune string, e api.Expected) error {
	if _, err := d.joined(commune); err != nil {
		return err
	}
	return d.watch.Expect(by, commune, e)
}

func (d *Daemon) joined(commune string) (province.Standing, error) {
	all, err := d.desk.List()
	if err != nil {
		return province.Standing{}, err
	}
	at := slices.IndexFunc(all, func(s province.Standing) bool { return s.Code == commune && s.JoinedMS != 0 })
	if at < 0 {
		return province.Standing{}, node.Errorf(node.NotFound, "Không có xã nào mang mã %q đã vào tỉnh.", "no office with the code %q has joined the province", commune)
	}
	return all[at], nil
}
