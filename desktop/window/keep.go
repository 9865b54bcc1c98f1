package main

import (
	"context"
	"os"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/shutdown"
)

// closeWithin is how long the node may hold up a shutdown.
const closeWithin = 25 * time.Second

// keep runs the node until ctx ends or Windows shuts down. Windows then waits until the node has closed its store, so
// that the next start counts no power cut.
func keep(ctx context.Context, keeper *child.Keeper, english bool) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	closed := make(chan struct{})
	defer close(closed)
	reason := say(english, "Vùng Xa đang đóng dữ liệu.", "Vùng Xa is closing its data.")
	var err error
	keeper.Paused, err = shutdown.Watch(reason, func() {
		stop()
		select {
		case <-closed:
		case <-time.After(closeWithin):
		}
		os.Exit(0) // If another program cancels the shutdown now, no window is left without its node.
	})
	if err != nil {
		go untilDone(ctx, say(english, "Hãy thoát Vùng Xa trước khi tắt máy.", "Quit Vùng Xa before you shut down.")+
			"\n\n"+err.Error())
	}
	keeper.Keep(ctx)
}
