package heartbeat

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
)

// rereadLast reads a machine's last heartbeat again from its signed bytes, if it lacks its generation or its
// checklist. An earlier release stores the machine's record without the fields that it doesn't know. A machine that was
// updated before this one would therefore count as outdated until its next heartbeat, which may be a day away.
func (k *Keeper) rereadLast(d crdt.Device, last *fleet.Heard) error {
	const sinceReadiness = 3 // the first generation that reports it
	if last.Number == 0 || last.OpenItems != 0 || last.Generation > 0 && last.Generation < sinceReadiness {
		return nil
	}
	var runs [][]byte
	err := k.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindBeats+d.String(), func(_ string, b []byte) error {
			runs = append(runs, slices.Clone(b))
			return nil
		})
	})
	if err != nil {
		return err
	}
	for _, b := range slices.Backward(runs) {
		r, err := k.decodeRun(d, b)
		if err != nil {
			return err
		}
		if r.From <= last.Number && last.Number <= r.To {
			last.Beat = r.run.Beats[last.Number-r.From]
			break
		}
	}
	return nil
}
