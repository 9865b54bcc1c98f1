package updates

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/storage/store"
)

// In a cluster, the list of trusted keys and the manifests are shared items, which each member copies to its shelf.
// The parts are too large for Raft, so members fetch them from each other in their sync sessions.

// kindRelease is the kind of those items. An item has the name of its file on the shelf.
const kindRelease = "release"

const (
	copyTimeout = 15 * time.Minute // how long `vungxa update add` waits for another member to have a release
	copyPoll    = 300 * time.Millisecond
)

// Cluster is what a ProvinceService needs of a cluster of several servers.
type Cluster struct {
	// Ready waits until this member has applied everything that is committed.
	Ready func(context.Context) error
	// Share commits a shared item.
	Share func(ctx context.Context, kind, name string, value []byte) error
	// Serves returns an error while this member may be out of date.
	Serves func() error
	// AskOthers calls [ProvinceService.CountMissing] on the other members, and yields the answers of those that it
	// reaches.
	AskOthers func(ctx context.Context, question []byte) iter.Seq[[]byte]
	// Announce tells the other members that a part may be fetched from this one.
	Announce func(hash [32]byte)
}

// SeedItems stores the shelf's files as items. A single server calls it before it becomes one of several members.
func (p *ProvinceService) SeedItems() error {
	return Papers(p.Releases.Shelf, func(name string, content []byte) error {
		return p.cfg.StoreItem(kindRelease, name, content)
	})
}

// copyItems brings the shelf up to date with the items, and returns the parts that belong on it.
func (p *ProvinceService) copyItems() ([]update.Part, error) {
	p.copying.Lock()
	defer p.copying.Unlock()
	items := map[string][]byte{}
	err := p.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindRelease, func(name string, content []byte) error {
			items[name] = bytes.Clone(content)
			return nil
		})
	})
	shelf := p.Releases.Shelf
	for name, content := range items {
		if stored, errGet := shelf.Get(name); errGet != nil || !bytes.Equal(stored, content) {
			err = errors.Join(err, shelf.Put(name, content))
		}
	}
	parts, errRead := p.cfg.Transfer.cluster.Read(shelf)
	return parts, errors.Join(err, errRead)
}

func (p *ProvinceService) followItems(context.Context) error {
	parts, err := p.copyItems()
	for _, part := range parts {
		p.cfg.Cluster.Announce(part.Hash) // Another member may have asked for it before the manifest was here.
	}
	return err
}

// CatchUp makes the records and the shelf show what another member may just have written, trusted or added.
func (p *ProvinceService) CatchUp(ctx context.Context) error {
	if p.cfg.Cluster == nil {
		return nil
	}
	if err := p.cfg.Cluster.Ready(ctx); err != nil {
		return err
	}
	_, err := p.copyItems()
	return err
}

// share puts a file on the shelves of all members.
func (p *ProvinceService) share(name string, content []byte) error {
	if err := p.cfg.Cluster.Share(context.Background(), kindRelease, name, content); err != nil {
		return err
	}
	_, err := p.copyItems()
	return err
}

// CountMissing answers another member. The question is a JSON list of parts' hashes, and the answer is how many of
// them this member lacks.
func (p *ProvinceService) CountMissing(question []byte) ([]byte, error) {
	var hashes []update.Hash
	if err := json.Unmarshal(question, &hashes); err != nil {
		return nil, err
	}
	names, err := p.Releases.Shelf.Names()
	if err != nil {
		return nil, err
	}
	missing := slices.DeleteFunc(hashes, func(h update.Hash) bool { return slices.Contains(names, h.String()) })
	return json.Marshal(len(missing))
}

// awaitCopy waits until another member has all parts of a release, so that it survives the loss of this one.
func (p *ProvinceService) awaitCopy(ctx context.Context, version string) error {
	hashes, err := p.partsOf(version)
	if err != nil {
		return err
	}
	question, err := json.Marshal(hashes)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, copyTimeout)
	defer cancel()
	for ; p.cfg.Cluster.Serves() == nil && ctx.Err() == nil; loop.Sleep(ctx, copyPoll) {
		for missing := range p.cfg.Cluster.AskOthers(ctx, question) {
			if string(missing) == "0" {
				return nil
			}
		}
	}
	return node.Errorf(node.Unavailable,
		"Bản %s đã được thêm, nhưng mới chỉ nằm ở máy này. Hãy để máy chạy: các máy chủ khác tự lấy về.",
		"%s is added, but lies only on this machine so far; leave it running, and the other members fetch it", version)
}

func (p *ProvinceService) partsOf(version string) ([]update.Hash, error) {
	hashes := map[update.Hash]bool{}
	err := Papers(p.Releases.Shelf, func(_ string, content []byte) error {
		if manifest, err := update.Peek(content); err == nil && manifest.Version == version {
			for _, part := range manifest.Parts() {
				hashes[part.Hash] = true
			}
		}
		return nil
	})
	return slices.Collect(maps.Keys(hashes)), err
}
