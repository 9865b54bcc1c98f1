package privacy

import (
	"context"
	"fmt"
	"hash/maphash"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// directory tells which records may have a name, an identity number or a resident. A search for a person learns of
// those one after another, and so reads all records only once. It lasts for one request, and keeps 20 bytes for a key.
type directory struct {
	service *Service
	seed    maphash.Seed
	keys    map[string][]directoryKey // by collection, in the order of the records
}

type directoryKey struct {
	id   crdt.RecordID
	hash uint32
}

// anyReusable is a key of each record that may have named somebody else before.
const anyReusable = "\x00reusable"

func namesPeople(c *schema.Collection) bool { return len(c.People()) > 0 }

// readDirectory reads the office's chosen registers, and also calls visit with each record.
func (s *Service) readDirectory(
	ctx context.Context, chosen func(*schema.Collection) bool, visit func(record),
) (*directory, error) {
	d := &directory{s, maphash.MakeSeed(), map[string][]directoryKey{}}
	return d, s.each(ctx, s.cfg.OfficeScope, chosen, func(r record) {
		visit(r)
		var keys []string
		for _, fields := range r.c.People() {
			p := r.person(fields)
			keys = append(keys, p.name, p.number)
		}
		if resident, err := crdt.ParseRecordID(r.text(residentFields[r.c.ID])); err == nil {
			keys = append(keys, resident.String())
		}
		if r.c.Privacy.Reusable {
			keys = append(keys, anyReusable)
		}
		for i, key := range keys {
			if key != "" || i == 0 { // Those without a name are found by the empty one.
				d.keys[r.c.ID] = append(d.keys[r.c.ID], directoryKey{r.ID, d.hash(key)})
			}
		}
	})
}

func (d *directory) hash(key string) uint32 { return uint32(maphash.String(d.seed, key)) }

// each is like [Service.each] for the office's records that have one of some keys, and perhaps a few others.
func (d *directory) each(
	ctx context.Context, chosen func(*schema.Collection) bool, keys []string, f func(record),
) error {
	wanted := map[uint32]bool{}
	for _, key := range keys {
		wanted[d.hash(key)] = true
	}
	for _, c := range d.service.registers() {
		var ids []crdt.RecordID
		for _, key := range d.keys[c.ID] {
			if wanted[key.hash] && chosen(c) {
				ids = append(ids, key.id)
			}
		}
		if err := d.service.eachOf(ctx, c, slices.Compact(ids), f); err != nil {
			return err
		}
	}
	return nil
}

// eachOf calls f with those of some records that the office holds, including deleted ones.
func (s *Service) eachOf(ctx context.Context, c *schema.Collection, ids []crdt.RecordID, f func(record)) error {
	for _, id := range ids {
		if err := ctx.Err(); err != nil {
			return err
		}
		held, err := s.cfg.Unfiltered.GetHeld(c, id)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return fmt.Errorf("read %s: %w", c.ID, err)
		}
		if err == nil && held.Scope == s.cfg.OfficeScope {
			f(record{Held: held, c: c})
		}
	}
	return nil
}
