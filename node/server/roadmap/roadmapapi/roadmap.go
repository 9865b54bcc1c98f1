// Package roadmapapi is the part with which a province moves its communes through phases, and sends changes in waves.
//
// Package node/server/roadmap has the rules for both. An office reports trouble through a route here, and its machine
// confirms a phase among the errands of server/requests.
package roadmapapi

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/sync/fleet"
)

// roundEvery is the time between rounds. The first round waits too, so that offices can reconnect after a start.
const roundEvery = 5 * time.Minute

// Part returns what the roadmap adds to a province's server: a round every few minutes, on the cluster's leader.
func Part(province *roadmap.Province) part.Part {
	return part.Part{
		Name: "roadmap",
		Loops: []loop.Loop{{
			Name: "rollout.round", Run: province.Round, LeaderOnly: true,
			Delay: roundEvery, Every: roundEvery, Backoff: loop.Backoff{Min: roundEvery},
		}, {
			Name: "rollout.first", LeaderOnly: true,
			Run: func(ctx context.Context) error { return roundIfNobodyHasJoined(ctx, province) },
		}},
	}
}

// roundIfNobodyHasJoined gives a new province's communes their phases at once, since there is no office to wait for.
// One that joined before it had a phase would keep its full menu.
func roundIfNobodyHasJoined(ctx context.Context, province *roadmap.Province) error {
	communes, err := province.Communes()
	if err != nil || slices.ContainsFunc(communes, func(c downlink.Commune) bool { return c.Joined }) {
		return err
	}
	return province.Round(ctx)
}

// Shipped returns a function that parses the built-in roadmap, once, when it is first needed.
func Shipped(file []byte, pack *schema.Pack) func() (*roadmap.Map, error) {
	return sync.OnceValues(func() (*roadmap.Map, error) { return roadmap.Read(file, pack) })
}

// Current returns a function that gives the province's own roadmap, or the built-in file if it has none. It calls
// own each time, so that a change needs no restart.
func Current(file []byte, pack *schema.Pack, own func() (roadmap.Override, bool, error)) func() (*roadmap.Map, error) {
	shipped := Shipped(file, pack)
	return func() (*roadmap.Map, error) {
		override, _, err := own()
		switch {
		case err != nil:
			return nil, err
		case override.Present:
			return roadmap.Read(override.Content, pack)
		}
		return shipped()
	}
}

// Monitor is what the province observes of its offices.
type Monitor interface {
	// Facts lists all communes, with their machines.
	Facts() (monitor.Facts, error)
	// Offices lists the communes that have joined.
	Offices() (officestatus.ProvinceOffices, error)
}

// Communes returns what the roadmap needs to know of each commune. Revoked machines are left out.
func Communes(monitor Monitor) (all []downlink.Commune, err error) {
	facts, errFacts := monitor.Facts()
	table, errTable := monitor.Offices()
	joined := map[string]int{}
	for i, office := range table.Offices {
		joined[office.Code] = i
	}
	for _, known := range facts.Communes {
		c := downlink.Commune{Code: known.Code, Name: known.Name, Machines: map[crdt.Device]fleet.Machine{}}
		if i, ok := joined[known.Code]; ok {
			office := table.Offices[i]
			c.Joined, c.Region, c.Line, c.BackupMS = true, office.Site.Region, office.Site.Line, office.BackupMS
			if office.LastMS != nil {
				c.HeardMS = *office.LastMS
			}
		}
		for _, m := range known.Machines {
			if m.CutMS == 0 {
				c.Machines[m.Device] = m.Machine
			}
		}
		all = append(all, c)
	}
	return all, errors.Join(errFacts, errTable)
}
