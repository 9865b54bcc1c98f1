// Package readers keeps the list of the officers who read restricted records at a province.
//
// No role gives that right: an administrator names each reader. Until then nobody reads them, also in a province
// that was founded without a list.
//
// The list is a record in the province's own scope, so all members and the backups have it, and no commune can write
// it. If two members each save a first list, only those on both are readers until it is saved again.
package readers

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var listRecords = fields.Declare[struct {
	fields.Collection
	By       fields.Text `field:"NguoiDat"`
	Officers fields.List `field:"CanBo"`
}]("restricted_readers", "readers")

// program is the author of a list that no person has chosen yet.
const program = "vungxa"

// Begin gives a new province its empty list, so that all members change one record.
func Begin(ctx context.Context, server fields.Saver) error {
	return listRecords.Save(ctx, server, program, listRecords.Create(listRecords.By.Set(program)))
}

// List says who reads restricted records.
type List []engine.Placed

// Load returns the list of the province with a scope.
func Load(records fields.Records, scope crdt.Scope) (List, error) {
	return listRecords.Where(records, func(p engine.Placed) bool { return p.Scope == scope })
}

// Viewer returns what an officer of the province sees. It has no names, since those in records mean communes' officers.
func (l List) Viewer(pack *schema.Pack, o officers.Officer) *schema.Viewer {
	if l.reads(pack, o) {
		return &schema.Viewer{Roles: slices.Concat(o.Roles, clearedRoles(pack))}
	}
	return &schema.Viewer{Roles: o.Roles, NoSecrets: true}
}

func (l List) reads(pack *schema.Pack, o officers.Officer) bool {
	omits := func(p engine.Placed) bool { return !slices.Contains(listRecords.Officers.Get(p.Values), o.ID) }
	return len(l) > 0 && isEligible(pack, o) && !slices.ContainsFunc(l, omits)
}

// isEligible reports whether an account sees records at all, and is known to be one person's.
func isEligible(pack *schema.Pack, o officers.Officer) bool {
	return !o.Undecided && slices.Contains(pack.Rights(o.Roles), schema.Read)
}

// clearedRoles returns the roles by which registers open their restricted records to a province.
func clearedRoles(pack *schema.Pack) (ids []string) {
	for _, role := range pack.RolesAt(true) {
		opens := func(c *schema.Collection) bool { return c.Secret != nil && slices.Contains(c.Secret.Roles, role.ID) }
		if slices.ContainsFunc(pack.Collections, opens) {
			ids = append(ids, role.ID)
		}
	}
	return ids
}
