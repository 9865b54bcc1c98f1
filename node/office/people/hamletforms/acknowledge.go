package hamletforms

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/derived"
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

	fetching bool // some photo is on its way from the province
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

// unacknowledged is what is kept of a form until the office holds all of it.
type unacknowledged struct {
	Held             int64
	Announced, Files []string
}

// Acknowledge notes in each form what this machine holds of it, unless the form says as much already.
func (a *Acknowledger) Acknowledge(ctx context.Context) error {
	open, err := tableOf(a.Unfiltered, "unacknowledged hamlet forms", func(f engine.Placed) (unacknowledged, bool) {
		form := unacknowledged{forms.Held.Get(f.Values), forms.Announced.Get(f.Values), files.Get(f.Values)}
		return form, form.Held < holdsAll && !isErased(f.Values) && !f.Forged
	})
	if err != nil {
		return err
	}
	var changes []engine.Change
	a.fetching = false
	for _, id := range derived.InOrder(open) {
		form := fields.Values(forms.Announced.Set(open[id].Announced), files.Set(open[id].Files))
		photos, err := lacking(form, a.HasFile)
		if err != nil {
			return err
		}
		level := int64(holdsAll)
		if len(photos) > 0 {
			level = holdsForm
		}
		if level > open[id].Held {
			changes = append(changes, forms.Update(id, forms.Held.Set(level)))
		}
		a.fetching = a.fetching || slices.ContainsFunc(photos, func(p Photo) bool { return p.isIn(form) })
	}
	return forms.Save(ctx, a.Unfiltered, program, changes...)
}
