package demo

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// addHouseholds gives the office a small commune, so that the demo starts quickly. Six people reach the age for the
// social pension next month and two did long ago, two who have died are still paid, and two are listed twice.
func addHouseholds(ctx context.Context, office *daemon.Daemon, scope crdt.Scope, seed uint64, now time.Time) error {
	commune := sample.NewCommune(sample.Options{
		Seed: seed, Today: now.In(office.Pack().Zone()), Households: 150, Hamlets: sample.Hamlets(),
		Cases: &sample.Cases{
			Turning75: 3, Over75: 2, Turning70: 3, NoLongerPoor: 1, Served: 2, DeadPaid: 2, DeadStopped: 1,
			Duplicates: []sample.DuplicateKind{sample.SameNumber, sample.Accents},
		},
	})
	changes := commune.Changes(scope)
	// Reports take the numbers of households and people from the register of hamlets.
	err := office.Engine().EachRecord("hamlets", func(id crdt.RecordID, _ int64, values map[string]any) error {
		homes, people := map[*sample.Household]bool{}, int64(0)
		for _, p := range commune.People {
			if p.Household.Hamlet == values["Ten"] && p.Died.IsZero() && p.Left.IsZero() {
				homes[p.Household], people = true, people+1
			}
		}
		counts := map[string]any{"SoHo": int64(len(homes)), "SoKhau": people}
		changes = append(changes, engine.Change{Collection: "hamlets", Record: &id, Values: counts})
		return nil
	})
	if err == nil {
		_, err = households.Save(ctx, office.Engine(), office.Pack(), sample.Registrar, changes...)
	}
	if err != nil {
		return err
	}
	return addHandout(ctx, office, scope, now)
}
