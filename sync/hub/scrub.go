package hub

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/hashicorp/raft"
)

// ErrLogInUse reports that commands arrived while Scrub ran, and keep an old file of Raft's log alive.
var ErrLogInUse = errors.New("an older file of raft's log is still in use; it goes when the server is next quiet")

// Scrub replaces this member's snapshot, and removes every file of Raft's log that holds a command which was applied
// before. Afterwards Raft's files have no value that was erased from the store. Each member scrubs for itself, and one
// that lags behind a scrubbed leader is filled from its snapshot.
func (h *Hub) Scrub(ctx context.Context) error {
	return h.await(ctx, func() error {
		applied := h.Index()
		if h.raft.State() == raft.Leader { // After a start, Raft takes no snapshot until something was applied.
			if err := h.raft.Barrier(0).Error(); err != nil {
				return err
			}
		}
		if err := h.snapshotWithoutTrail(); err != nil {
			return err
		}
		if h.filler.active.Load() > 0 { // The snapshot that is being sent may be from before the erasure.
			return ErrLogInUse
		}
		files, err := os.ReadDir(h.logDir)
		if err != nil {
			return fmt.Errorf("hub: list raft's log: %w", err)
		}
		for _, file := range files { // A file is named by its first index. raft-wal removes only whole files.
			prefix, _, _ := strings.Cut(file.Name(), "-")
			first, err := strconv.ParseUint(prefix, 10, 64)
			if err == nil && filepath.Ext(file.Name()) == ".wal" && first <= applied {
				return ErrLogInUse
			}
		}
		return nil
	})
}

// snapshotWithoutTrail takes a snapshot, and keeps none of the commands that it covers.
func (h *Hub) snapshotWithoutTrail() error {
	h.trailing.Lock()
	defer h.trailing.Unlock()
	usual := h.raft.ReloadableConfig()
	none := usual
	none.TrailingLogs = 0
	if err := h.raft.ReloadConfig(none); err != nil {
		return err
	}
	return errors.Join(h.Snapshot(), h.raft.ReloadConfig(usual))
}
