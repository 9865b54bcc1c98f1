package daemon

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// OpenFigures opens a node that isn't running, for reading its figures.
func OpenFigures(dir string, opts Options) (*Daemon, error) {
	d, err := OpenStored(dir, opts)
	if err != nil {
		return nil, err
	}
	return d.open(d.openHealth)
}

// Figures computes the figures that `vungxa kpi` asks for. It waits until the records have been indexed and counted.
func (d *Daemon) Figures(ctx context.Context, o overview.Order, _ func(any) error) ([]overview.Answer, error) {
	desk, err := d.countedOverview(ctx)
	if err != nil {
		return nil, err
	}
	return desk.Answer(ctx, o)
}

func (d *Daemon) countedOverview(ctx context.Context) (*overview.Desk, error) {
	if err := d.engine.AwaitIndex(ctx); err != nil { // a figure's records are found by the index
		return nil, err
	}
	d.engine.Figures().Wait()
	machines, err := d.Writers()
	if err != nil {
		return nil, err
	}
	return overview.Open(d.engine, d.Pack(), machines)
}

// serverOverview returns a server's figures for a database. Only a running province knows which communes are complete.
func (d *Daemon) serverOverview(ctx context.Context) (*overview.Desk, error) {
	if d.health == nil { // The node isn't running.
		if err := d.openHealth(); err != nil {
			return nil, err
		}
	}
	desk, err := d.countedOverview(ctx)
	if err != nil || !d.forRunning || d.isCentre() {
		return desk, err
	}
	desk.Contacts, err = d.contacts()
	return desk, err
}

func (d *Daemon) contacts() (map[string]overview.Contact, error) {
	offices, err := d.watch.Offices()
	return contactsOf(offices), err
}

func contactsOf(all officestatus.ProvinceOffices) map[string]overview.Contact {
	contacts, unheard := map[string]overview.Contact{}, officestatus.Unheard(all)
	for _, o := range all.Offices {
		contacts[o.Code] = overview.Contact{
			State: fleet.State(o.State), LastMS: o.LastMS, Unheard: slices.Contains(unheard, o.Code),
			MachineMissing: slices.ContainsFunc(o.Needs, officestatus.LacksMachine),
		}
	}
	return contacts
}

// Writers returns the offices' machines that are in use, each with the saves that its last heartbeat announced and
// that haven't arrived here. At a province, a commune that has no other is represented by a revoked one.
func (d *Daemon) Writers() (all []overview.Machine, err error) {
	if d.isCentre() {
		return d.provinces()
	}
	pack := d.Pack()
	devices, err := d.engine.Devices()
	if err != nil {
		return nil, err
	}
	held, beats, connected := map[crdt.Device]engine.Device{}, d.health.Machines(), d.cluster.Connected()
	for _, of := range devices {
		held[of.Device] = of
	}
	attending, err := d.attendance.From(devices, beats)
	if err != nil {
		return nil, err
	}
	isServer := d.self.Claims.Role == identity.RoleHub
	describe := func(machines []lastseen.Machine) (described []overview.Machine) {
		for _, listed := range machines {
			code := listed.Commune()
			if listed.NotInUse {
				continue
			}
			m := overview.Machine{
				Name: listed.Name, Commune: code, Office: overview.OfficeName(pack, code), Laptop: !listed.Main,
				Connected: connected[listed.Device], CompleteMS: listed.JoinedMS,
			}
			if listed.Certified {
				m.Hear(held[listed.Device], beats[listed.Device], d.opts.Now())
			}
			// Only a province can bound its figures, since an office may lack other saves than the province does.
			m.Single = m.Single && isServer
			described = append(described, m)
		}
		return described
	}
	if all = describe(attending); isServer {
		overview.ConnectRelayed(all, d.opts.Now())
		all = overview.AddRevoked(all, describe(d.attendance.Lost()), pack.Successors.Communes.Successor)
	}
	return all, nil
}

// provinces is Writers at the centre: it lists the provinces. One whose uplink was revoked keeps what it had sent.
func (d *Daemon) provinces() ([]overview.Machine, error) {
	inTouch, connected := d.cluster.Connected(), map[string]bool{}
	for _, c := range d.self.Directory.All() {
		if code, ok := strings.CutPrefix(string(c.Scopes[0]), "c/"); ok && c.Role != identity.RoleHub {
			connected[code] = connected[code] || inTouch[c.Device]
		}
	}
	return centre.Provinces(d.engine, d.pack, connected, d.opts.Now())
}
