package daemon

import (
	"context"
	"io/fs"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/registers/definitions/handout"
	"github.com/vungxa/vungxa/node/office/registers/definitions/proposal"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/roadmap/roadmapapi"
	"github.com/vungxa/vungxa/sync/identity"
)

// RegistersJob gives the command line the province's registers that a running node has, as the YAML of overlays.
const RegistersJob = "register-overlays"

func (d *Daemon) registerOverlays(context.Context, struct{}) ([]string, error) {
	return d.registers.Overlays(d.Pack()), nil
}

// packWith loads the pack for this kind of node, extended by the overlays in Options.Packs and then by overlays.
func (d *Daemon) packWith(overlays ...fs.FS) (*schema.Pack, error) {
	overlays = slices.Concat(d.opts.Packs, overlays)
	switch {
	case d.self == nil:
		return packs.Commune(overlays...)
	case d.self.Config.Commune == nil || d.self.Claims.Role == identity.RoleHub:
		return provincePack(d.self.Config, overlays)
	}
	return packs.Of(d.self.Config.Commune.Code, overlays...)
}

// addRegisters adds the province's registers to the pack. They are in the store, so this follows its opening.
func (d *Daemon) addRegisters() error {
	pack, selection, err := definitions.Load(d.store, d.packWith, d.opts.Log)
	if pack != nil {
		d.pack, d.registers = pack, selection
	}
	return err
}

func (d *Daemon) newRegisterLoader() *definitions.Loader {
	d.loader = &definitions.Loader{
		Store: d.store, Unfiltered: d.engine, Packs: d.packWith, Pack: d.pack, Loaded: d.registers,
		Reopen: d.reopenWhenIdle, Log: d.opts.Log,
	}
	if d.self.Claims.Role != identity.RoleHub {
		d.loader.Device = d.self.Claims.Device.String()
	}
	return d.loader
}

// How often reopenWhenIdle looks whether requests are under way, and for how long at most.
const (
	idlePoll    = 100 * time.Millisecond
	maxIdleWait = 30 * time.Minute
)

// deliveryTime lets a server's connected offices fetch a new version before it closes their connections.
const deliveryTime = 2 * time.Second

// reopenWhenIdle reopens the node without cutting off an import or a USB drive, and one member after the other.
func (d *Daemon) reopenWhenIdle(ctx context.Context) error {
	if d.hub != nil {
		loop.Sleep(ctx, deliveryTime)
	}
	d.cluster.AwaitTurn(ctx)
	for waited := time.Duration(0); waited < maxIdleWait && d.front.busy() && ctx.Err() == nil; waited += idlePoll {
		loop.Sleep(ctx, idlePoll)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return d.reload(ctx, func(string) error { return nil })
}

// newDefinitions lets a province define its own registers and send them to its offices. It must be listed after
// roadmapPart, because registers may go out in waves.
func (d *Daemon) newDefinitions() *definitions.Book {
	d.definitions = &definitions.Book{
		Env: d.env(), Packs: d.packWith, SaveIn: d.SaveIn, CatchUp: d.cluster.CatchUp, Program: d.opts.Program,
		Describe: func(p *schema.Pack, c *schema.Collection) any { return api.SchemaOf(p, c) },
		Communes: func() ([]downlink.Commune, error) { return roadmapapi.Communes(d.watch) },
		MachineName: func(device crdt.Device) string {
			claims, _ := d.self.Directory.ByDevice(device)
			return claims.Name
		},
	}
	if d.roadmap != nil {
		d.roadmap.Registers, d.definitions.Waves = d.definitions, d.roadmap.SendRegister
	}
	return d.definitions
}

func (d *Daemon) newProposals() proposal.Config {
	return proposal.Config{Check: d.definitions.Check, Now: d.opts.Now}
}

func (d *Daemon) newHandouts() *handout.Service {
	return &handout.Service{Env: d.env(), Communes: d.communeIndex, Detail: d.definitions.Detail, SaveIn: d.SaveIn}
}

func (d *Daemon) provinceHandoutsPart() part.Part {
	return part.Part{Name: "handouts", Loops: []loop.Loop{handout.KeepEdited(d.engine, d.pack, d.SaveIn)}}
}

func (d *Daemon) officeHandoutsPart() part.Part {
	return part.Part{Name: "handouts", Loops: []loop.Loop{handout.KeepEdited(d.engine, d.pack, nil)}}
}
