//go:build desktop

package main

import (
	"context"
	"embed"
	"os"
	"os/signal"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/wailsapp/wails/v2"
	"github.com/wailsapp/wails/v2/pkg/options"
	"github.com/wailsapp/wails/v2/pkg/options/assetserver"
	"github.com/wailsapp/wails/v2/pkg/options/linux"
	"github.com/wailsapp/wails/v2/pkg/options/windows"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/mainmachine"
)

//go:embed start
var start embed.FS

//go:embed icon/icon.png
var icon []byte

// inWindow shows the node's page in a window until the program quits. If the program runs already, Wails passes the
// arguments to that one and exits. With onlyQuit, nothing is left to do otherwise.
func inWindow(n child.Node, duties *mainmachine.Duties, onlyQuit bool) error {
	// Linux sends SIGTERM when its user signs out. That must end the program, and not just hide it.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	s := &Shell{duties: duties, ending: ctx.Done(), end: stop}
	s.node = child.NewKeeper(n, time.Now, s.show)
	var first sync.Once
	loaded := func(window context.Context) {
		first.Do(func() { // Only the first instance gets this far, so a second one never starts a node.
			s.begin(window)
			if onlyQuit {
				stop()
				return
			}
			go keep(ctx, s.node, n.English)
			go duties.Run(ctx)
		})
		s.loaded(window)
	}
	return wails.Run(&options.App{
		Title: "Vùng Xa", Width: 1280, Height: 800, MinWidth: 360, MinHeight: 480, WindowStartState: options.Maximised,
		AssetServer:              &assetserver.Options{Assets: start},
		EnableDefaultContextMenu: true, // copy and paste
		SingleInstanceLock: &options.SingleInstanceLock{
			UniqueId: "vungxa", OnSecondInstanceLaunch: s.startedAgain,
		},
		StartHidden:   onlyQuit,
		OnStartup:     func(window context.Context) { setUpWebView(window, n.Home) },
		OnDomReady:    loaded,
		OnBeforeClose: s.mayClose,
		Bind:          []any{s},
		Linux:         &linux.Options{Icon: icon, ProgramName: "vungxa", WebviewGpuPolicy: linux.WebviewGpuPolicyNever},
		Windows:       &windows.Options{WebviewUserDataPath: filepath.Join(n.Home, "window"), IsZoomControlEnabled: true},
	})
}
