package hamletforms

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// What an office holds of a form. Of two machines' values the greater counts.
const (
	holdsForm = 1
	holdsAll  = 2 // the content of all its photos too
)

// Acknowledger tells the province which forms an office holds. A sync receipt wouldn't do: it says nothing of photos,
// and a machine of 1.2.0 signs one for forms that it shows to nobody.
type Acknowledger struct {
	part.Env
	HasFile func(attach.Hash) (bool, error)

	open     memo.Cache[uint64, []engine.Placed] // the forms that aren't wholly acknowledged
	fetching bool                                // some photo is on its way from the province
}

// Part returns the loop. The arrival of a photo changes no record, so it looks for those by the clock.
func (a *Acknowledger) Part() part.Part {
	next := func() time.Duration {
		if a.fetching {
			return 2 * time.Second
		}
		return time.Hour
	}
	return part.Part{Name: "hamletforms.acknowledge", Loops: []loop.Loop{
		{Name: "hamletforms.acknowledge", Run: a.Acknowledge, Watch: []string{Collection}, Next: next},
	}}
}

// Acknowledge notes in each form what this machine holds of it, unless the form says as much already.
func (a *Acknowledger) Acknowledge(ctx context.Context) error {
	open, err := a.open.Get(a.Unfiltered.Revision(Collection), func() ([]engine.Placed, error) {
		return forms.Where(a.Unfiltered, func(form engine.Placed) bool {
			return forms.Held.Get(form.Values) < holdsAll && !isErased(form.Values)
		})
	})
	if err != nil {
		return err
	}
	var changes []engine.Change
	a.fetching = false
	for _, form := range open {
		photos, err := lacking(form.Values, a.HasFile)
		if err != nil {
			return err
		}
		level := int64(holdsAll)
		if len(photos) > 0 {
			level = holdsForm
		}
		if level > forms.Held.Get(form.Values) {
			changes = append(changes, forms.Update(form.ID, forms.Held.Set(level)))
		}
		a.fetching = a.fetching || slices.ContainsFunc(photos, func(p Photo) bool { return p.isIn(form.Values) })
	}
	return forms.Save(ctx, a.Unfiltered, program, changes...)
}
