package attachrefs

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
)

// AwaitedFrom counts the files that a machine has attached, that a record still names, and that have reached neither
// this machine nor the province. It reads the logs only if some file is awaited.
func (x *Index) AwaitedFrom(ctx context.Context, author crdt.Device, has func(attach.Hash) (bool, error)) (int, error) {
	absent, err := x.states(ctx, KindLacked, has, false)
	if err != nil {
		return 0, err
	}
	awaited := map[file]bool{}
	err = x.Store.View(func(tx *store.Tx) error {
		for _, s := range absent {
			if there, err := isAtProvince(tx, s.file()); err != nil {
				return err
			} else if !there && !s.wasHeld {
				awaited[s.file()] = true
			}
		}
		return nil
	})
	if err != nil || len(awaited) == 0 {
		return 0, err
	}
	its := map[file]Loss{}
	var look *pointing
	look = x.pointing(ctx, func(f file) error {
		if look.author == author && awaited[f] {
			its[f] = Loss{}
		}
		return nil
	})
	if err := look.entries(); err != nil {
		return 0, err
	}
	err = x.findRecords(ctx, its)
	count := 0
	for _, named := range its {
		if named.Open() {
			count++
		}
	}
	return count, err
}
