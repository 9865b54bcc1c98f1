package portallists

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var systems = fields.Declare[struct {
	fields.Collection
	ID      fields.Text   `field:"Ma"`
	Title   fields.Text   `field:"Ten"`
	FromMS  fields.Number `field:"TuLuc"`
	UntilMS fields.Number `field:"DenLuc"`
	Ended   fields.Flag   `field:"DaNgung"`
	Channel fields.Text   `field:"Kenh"`
}]("portal_systems", Keeper)

// Former is the ID of the system that stands for all lists which releases up to 1.2.0 have imported.
const Former = "portal"

// PortalName is the name of an office's first system, until an officer gives it another.
const PortalName = "Cổng dịch vụ công"

// System is an official system from which an office gets lists. The page calls it a source.
type System struct {
	ID, Name string
	FromMS   int64 // a moment of the first day that its lists reach, or 0 if that wasn't noted
	UntilMS  int64 // a moment of the last whole day that they reach, or 0 if none of them was complete
	Ended    bool  // it is no longer used, so no report waits for it

	Channel string // the code of its usual one, or ""; only SaveChannel stores it
}

// SystemsByScope returns the systems of each commune that has imported a list.
func SystemsByScope(records fields.Records) (map[crdt.Scope][]System, error) {
	stored, err := systems.List(records)
	if err != nil {
		return nil, err
	}
	all := map[crdt.Scope][]System{}
	for _, r := range stored {
		v := r.Values
		all[r.Scope] = append(all[r.Scope], System{
			systems.ID.Get(v), systems.Title.Get(v), systems.FromMS.Get(v), systems.UntilMS.Get(v),
			systems.Ended.Get(v), systems.Channel.Get(v),
		})
	}
	latest, err := Latest(records)
	for scope, ms := range latest {
		if all[scope] == nil {
			all[scope] = []System{{ID: Former, Name: PortalName, UntilMS: ms}}
		}
	}
	return all, err
}

// Systems returns an office's systems, by name.
func Systems(office fields.Records) ([]System, error) {
	byScope, err := SystemsByScope(office)
	all := slices.Concat(slices.Collect(maps.Values(byScope))...)
	slices.SortFunc(all, compareSystems)
	return all, err
}

func compareSystems(a, b System) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
}

// ParseName cleans a name that an officer has typed for a system.
func ParseName(pack *schema.Pack, name string) (string, error) {
	parsed, err := systems.Parse(pack, systems.Title.Set(name))
	return systems.Title.Get(fields.Values(parsed...)), err
}

// ErrNoSystem is returned for an ID that no system has.
var ErrNoSystem = node.Errorf(node.NotFound, "Không có nguồn danh sách này.", "there is no such source of lists")

// SaveChannel stores a system's usual channel, or with an empty code that it has none.
func SaveChannel(ctx context.Context, office Store, pack *schema.Pack, officer, id, code string) error {
	known, err := Systems(office)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(known, func(s System) bool { return s.ID == id })
	if i < 0 {
		return ErrNoSystem
	}
	channel, err := systems.Parse(pack, systems.Channel.Set(code))
	if err != nil {
		return err
	}
	if id == Former { // It may not be stored yet.
		if err := SaveSystem(ctx, office, officer, known[i]); err != nil {
			return err
		}
	}
	return systems.Save(ctx, office, officer, systems.Put(id, channel...))
}

// SaveSystem stores a system. The first one also stores [Former], which would otherwise be forgotten.
func SaveSystem(ctx context.Context, office Store, officer string, s System) error {
	known, err := Systems(office)
	if err != nil {
		return err
	}
	put := func(s System) engine.Change {
		return systems.Put(s.ID, systems.ID.Set(s.ID), systems.Title.Set(s.Name), systems.FromMS.Set(s.FromMS),
			systems.UntilMS.Set(s.UntilMS), systems.Ended.Set(s.Ended))
	}
	changes := []engine.Change{put(s)}
	if len(known) == 1 && known[0].ID == Former && s.ID != Former {
		changes = append(changes, put(known[0]))
	}
	return systems.Save(ctx, office, officer, changes...)
}
