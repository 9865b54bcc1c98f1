package rollback

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/store"
)

// Latest returns the latest rollback, also if it is closed, or nil if there was none. The caller must not change it.
func (s *Service) Latest() *State { return s.latest() }

// Reopen shows the latest rollback again, because something has turned up that a person must check.
func (s *Service) Reopen() error {
	return s.update(func(tx *store.Tx) error {
		state, err := Read(tx)
		if err != nil || state == nil || state.IsOpen() {
			return err
		}
		state.ClosedMS = 0
		return write(tx, state)
	})
}

// checkNothingRequired returns an error that names the first required check, if there is one.
func (s *Service) checkNothingRequired(ctx context.Context) error {
	for _, source := range s.checks {
		checks, err := source(ctx)
		if err != nil {
			return err
		}
		for _, check := range checks {
			if check.Required {
				return node.Errorf(node.Conflict,
					"Còn việc phải làm trước. %s", "something must be done first. %s", check.Text)
			}
		}
	}
	return nil
}
