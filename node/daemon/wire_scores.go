package daemon

import (
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/office/scores"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) scoresPart() part.Part {
	return (&scores.Office{
		Engine: d.engine, Pack: d.Pack, Now: d.opts.Now, Letterhead: d.letterhead,
		Officers: d.scoredOfficers, Machines: d.otherOfficeMachines, LogRead: api.LogRestricted,
	}).Part()
}

func (d *Daemon) scoreCountsPart() part.Part {
	_, communes, _ := places.Members(d.self.Config.Province.Code)
	return (&scores.Province{Engine: d.engine, Pack: d.Pack, Communes: communes, SaveIn: d.SaveIn}).Part()
}

func (d *Daemon) scoredOfficers() (all []scores.Officer, err error) {
	listed, err := d.signIn.Office.List()
	for _, o := range listed {
		all = append(all, scores.Officer{ID: o.ID, Name: o.Name, Post: o.Post, Roles: o.Roles, Left: o.Left})
	}
	return all, err
}

func (d *Daemon) otherOfficeMachines() (all []scores.ScoreMachine, err error) {
	known, err := d.knownMachines()
	for _, m := range known {
		if c := m.Claims; c.Role != identity.RoleHub && c.Device != d.self.Claims.Device && !d.isLost(c) {
			all = append(all, scores.ScoreMachine{Name: d.displayName(c), HeardMS: m.LastContactMS})
		}
	}
	return all, err
}
