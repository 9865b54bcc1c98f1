package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/duplicates/review"
	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/lists"
	"github.com/vungxa/vungxa/node/office/people/residents"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file wires households, residents and benefits.

// duplicates returns the index of the records that are one person. On a server it is nil, which knows of no merges.
func (d *Daemon) duplicates() *duplicates.Index {
	if d.merges == nil && d.self.Claims.Role != identity.RoleHub {
		d.merges = duplicates.New(d.engine, d.Pack)
	}
	return d.merges
}

func (d *Daemon) newDuplicateReview() *review.Service {
	return review.New(review.Config{Env: d.env(), Index: d.duplicates()})
}

func (d *Daemon) newHouseholdLists() *lists.Service {
	return &lists.Service{Env: d.env(), Duplicates: d.duplicates(), Unprotected: d.lacksProtection()}
}

func (d *Daemon) newResidents() *residents.Service {
	return residents.New(residents.Config{
		Env: d.env(), Merges: d.duplicates(), Counts: d.self.Claims.Role == identity.RoleBox,
	})
}

// newBenefits finds who in a commune is owed the social pension. The main machine sends the counts to the province.
func (d *Daemon) newBenefits() *benefits.Service {
	cfg := benefits.Config{Env: d.env(), Duplicates: d.duplicates(), Publishes: d.self.Keys.Office != nil}
	if commune := d.self.Config.Commune; commune != nil {
		cfg.Commune = commune.Name
	}
	d.pensions = benefits.New(cfg)
	return d.pensions
}

// roll returns who lives where today. It is empty on a node that keeps no households.
func (d *Daemon) roll() (*households.Roll, error) {
	if d.pensions == nil {
		return &households.Roll{}, nil
	}
	return d.pensions.Roll()
}

func (d *Daemon) unsignedAnswers(ctx context.Context, caller route.Caller, v *engine.View) (map[string]any, error) {
	if d.pensions == nil {
		return nil, nil
	}
	return d.pensions.UnsignedAnswers(ctx, caller, v)
}

// newGifts keeps the hand-outs of gifts and relief.
func (d *Daemon) newGifts() *handouts.Service {
	desk := &reports.Desk{Engine: d.engine, Pack: d.Pack, Now: d.env().Now}
	return &handouts.Service{Env: d.env(), Roll: d.roll, Affected: desk.Households}
}

// newBenefitCounts shows a province its communes' counts of people who are owed the social pension.
func (d *Daemon) newBenefitCounts() benefits.Province {
	return benefits.Province{Env: d.env(), Communes: d.communes()}
}
