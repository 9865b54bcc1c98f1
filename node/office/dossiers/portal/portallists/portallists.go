// Package portallists records the official systems whose lists an office imports, how far those lists reach, and what
// they left out. Package portal writes this, and whatever counts dossiers asks [Reach].
package portallists

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Keeper is the KeptBy value of what the imports of lists write.
const Keeper = "portal"

// lists has a record for each machine, so that an older list that is imported on another can't replace a newer one.
var lists = fields.Declare[struct {
	fields.Collection
	Machine fields.Text   `field:"May"`
	UntilMS fields.Number `field:"DenLuc"`
}]("portal_lists", Keeper)

// Note records that a machine has imported a list whose latest event was at untilMS.
func Note(ctx context.Context, office fields.Saver, officer, machine string, untilMS int64) error {
	return lists.Save(ctx, office, officer, lists.Put(machine, lists.Machine.Set(machine), lists.UntilMS.Set(untilMS)))
}

// Latest returns the latest event in the lists of each commune that has imported any.
func Latest(records fields.Records) (map[crdt.Scope]int64, error) {
	all, err := lists.List(records)
	latest := map[crdt.Scope]int64{}
	for _, r := range all {
		latest[r.Scope] = max(latest[r.Scope], lists.UntilMS.Get(r.Values))
	}
	return latest, err
}
