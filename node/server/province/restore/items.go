package restore

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/vungxa/vungxa/node/storage/store"
)

// The kinds of this package's shared items, whose values are JSON.
const (
	kindReturned  = "handed-back"      // a mark, by its record's ID
	kindForgotten = "forgotten-office" // a forgotten, by the ID of its office's key
)

// readItems returns all items of a kind, by name.
func readItems[T any](s *Service, kind string) (map[string]T, error) {
	all := map[string]T{}
	err := s.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kind, func(name string, encoded []byte) error {
			var value T
			if err := json.Unmarshal(encoded, &value); err != nil {
				return fmt.Errorf("read the item %s/%s: %w", kind, name, err)
			}
			all[name] = value
			return nil
		})
	})
	return all, err
}

func (s *Service) writeItem(ctx context.Context, kind, name string, value any) error {
	encoded, err := json.Marshal(value)
	if err == nil {
		err = s.cfg.Members.CheckKnown(kind)
	}
	if err != nil {
		return err
	}
	return s.cfg.Members.Share(ctx, kind, name, encoded)
}
