package demo

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/vungxa/vungxa/node/daemon"
)

// Empty makes the nodes as Make does, with a province that has a key of its own, and no records.
func Empty(ctx context.Context, dir string, now time.Time, rand io.Reader) error {
	if err := provision(dir, commune, Nodes[founder:], daemon.Options{Rand: rand}); err != nil {
		return err
	}
	return joinProvince(ctx, dir, commune, daemon.Options{Now: func() time.Time { return now }, Rand: rand, Log: slog.New(slog.DiscardHandler)})
}
