package daemon

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/updates"
)

// Among several members the trusted keys and the manifests of releases are shared items, which each
// member copies to its shelf. The parts travel by the members' sessions.

// kindRelease has them under their names on the shelf.
const kindRelease = "release"

// noteReleases writes the items of a member that has been alone, before it is one of several.
func (d *Daemon) noteReleases() error {
	return updates.Papers(d.updating.carrier.Shelf, func(name string, b []byte) error { return d.engine.StoreLocal(kindRelease, name, b) })
}

// shelve makes the shelf follow the items, and gives the parts that belong there.
func (d *Daemon) shelve() ([]update.Part, error) {
	d.members.shelving.Lock()
	defer d.members.shelving.Unlock()
	shelf, papers := d.updating.carrier.Shelf, map[string][]byte{}
	err := d.store.View(func(tx *store.Tx) error {
		return tx.Locals(kindRelease, func(name string, b []byte) error {
			papers[name] = bytes.Clone(b)
			return nil
		})
	})
	for name, b := range papers {
		if held, unread := shelf.Get(name); unread != nil || !bytes.Equal(held, b) {
			err = errors.Join(err, shelf.Put(name, b))
		}
	}
	parts, unread := d.members.parts.Read(shelf)
	return parts, errors.Join(err, unread)
}

// keepShelf does that at each change, until ctx ends.
func (d *Daemon) keepShelf(ctx context.Context) error {
	for wait := time.Duration(0); pauseFor(ctx, wait, d.members.released.rings()); {
		parts, err := d.shelve()
		if wait = rarely; err != nil {
			d.opts.Log.Warn("this member lacks a release of the province; it tries again", "error", err)
			wait = time.Minute
		}
		for _, p := range parts {
			d.replica.Came(p.Hash) // another may have asked before the manifest was here
		}
	}
	return nil
}

// shareRelease implements updates.Province.Share.
func (d *Daemon) shareRelease(name string, b []byte) error {
	if err := d.Share(context.Background(), kindRelease, name, b); err != nil {
		return err
	}
	_, err := d.shelve()
	return err
}

// missingParts answers how many of some parts this member lacks.
func (d *Daemon) missingParts(question []byte) ([]byte, error) {
	var hashes []update.Hash
	if err := json.Unmarshal(question, &hashes); err != nil {
		return nil, err
	}
	names, err := d.updating.carrier.Shelf.Names()
	if err != nil {
		return nil, err
	}
	return json.Marshal(len(slices.DeleteFunc(hashes, func(h update.Hash) bool { return slices.Contains(names, h.String()) })))
}

// copyWait is how long a release may take to reach another member while somebody waits.
const copyWait = 15 * time.Minute

// releaseCopied waits until another member has all of a release.
func (d *Daemon) releaseCopied(ctx context.Context, version string) error {
	hashes := map[update.Hash]bool{}
	err := updates.Papers(d.updating.carrier.Shelf, func(_ string, b []byte) error {
		if m, err := update.Peek(b); err == nil && m.Version == version {
			for _, p := range m.Parts() {
				hashes[p.Hash] = true
			}
		}
		return nil
	})
	question, encoding := json.Marshal(slices.Collect(maps.Keys(hashes)))
	if err := errors.Join(err, encoding); err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(ctx, copyWait)
	defer stop()
	for d.serves() == nil && pauseFor(ctx, soon, nil) {
		for _, m := range d.otherMembers() {
			if missing, err := d.hub.Call(ctx, m.raft, aboutParts, question); err == nil && string(missing) == "0" {
				return nil
			}
		}
	}
	return node.Errorf(node.Unavailable, "Bản %s đã được thêm, nhưng mới chỉ nằm ở máy này. Hãy để máy chạy: các máy chủ khác tự lấy về.",
		"%s is added, but lies only on this machine so far; leave it running, and the other members fetch it", version)
}
