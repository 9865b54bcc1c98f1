package daemon

import (
	"cmp"
	"io/fs"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) loadPack() (err error) {
	if d.self != nil {
		d.pack, err = d.packWith()
	} else {
		d.pack, err = PackIn(d.dir, d.opts)
	}
	return err
}

// PackIn returns the pack of the node in a directory. If node.json can't be read it is the
// commune's, so that a damaged node can still be dumped.
func PackIn(dir string, opts Options) (*schema.Pack, error) {
	c, err := datadir.ReadConfig(dir)
	switch {
	case err != nil:
		return packs.Commune(opts.Packs...)
	case c.Commune == nil:
		return provincePack(c, opts.Packs)
	}
	return packs.Of(c.Commune.Code, opts.Packs...)
}

// provincePack returns the pack of a server, which shows no confidential collection because it knows none.
func provincePack(c *datadir.Config, overlays []fs.FS) (*schema.Pack, error) {
	server := cmp.Or(c.Province, &datadir.Commune{}) // A plain hub belongs to no province.
	pack, err := packs.Of(server.Code, overlays...)
	if err != nil {
		return nil, err
	}
	return pack.ForProvince(), nil
}

// packCache holds the pack with the code items that the province and the office have added.
type packCache struct {
	sync.Mutex
	memo.Cache[memo.Daily, *schema.Pack] // The province's items are valid for a range of days.
}

// Pack returns the pack, with the province's and the office's own items in its open code lists, and with the
// successors of communes, hamlets and procedures.
func (d *Daemon) Pack() *schema.Pack {
	d.packCache.Lock()
	defer d.packCache.Unlock()
	revision := memo.Revision(d.engine, packs.CodeItems, rules.Collection, rules.Procedures) +
		mergers.Revision(d.engine.Revision)
	ownUnits := d.self.Claims.Role != identity.RoleHub // A province holds the units of all its communes.
	if ownUnits {
		revision += workflow.ItemsRevision(d.engine.Revision, d.pack)
	}
	day := d.opts.Now().In(d.pack.Zone()).Format(time.DateOnly)
	pack, err := d.packCache.Get(memo.Daily{Revision: revision, Day: day}, func() (*schema.Pack, error) {
		items, err := rules.Items(d.engine, d.pack, day)
		if err == nil && ownUnits {
			var units []schema.ListItem
			units, err = workflow.Items(d.engine, d.pack, day)
			items = append(items, units...)
		}
		if err != nil {
			return nil, err
		}
		pack, err := rules.WithReplacements(d.engine, d.pack.WithItems(items), day, !ownUnits)
		if err != nil {
			return nil, err
		}
		return mergers.AddTo(pack, d.engine, day, !ownUnits)
	})
	if err != nil {
		// The lists without the office's items still take its codes.
		d.opts.Log.Error("code items can't be read", "error", err)
		return d.pack
	}
	return pack
}
