//go:build desktop

package main

import (
	"context"
	"embed"
	"path/filepath"
	"sync"

	"github.com/wailsapp/wails/v2"
	"github.com/wailsapp/wails/v2/pkg/options"
	"github.com/wailsapp/wails/v2/pkg/options/assetserver"
	"github.com/wailsapp/wails/v2/pkg/options/linux"
	"github.com/wailsapp/wails/v2/pkg/options/windows"

	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

//go:embed start
var start embed.FS

//go:embed icon/icon.png
var icon []byte

// inWindow shows the node's page in a window until that is closed or ctx ends.
func inWindow(ctx context.Context, link *supervisor.Link, home string) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	s := &Shell{link: link, ending: ctx.Done(), end: stop}
	var first sync.Once
	loaded := func(window context.Context) {
		first.Do(func() { s.begin(window) })
		s.loaded(window)
	}
	return wails.Run(&options.App{
		Title: "Vùng Xa", Width: 1280, Height: 800, MinWidth: 360, MinHeight: 480, WindowStartState: options.Maximised,
		AssetServer:              &assetserver.Options{Assets: start},
		EnableDefaultContextMenu: true, // copy and paste
		// A 1.1.0 program that has run on through an upgrade holds this lock, and shows its own window instead.
		SingleInstanceLock: &options.SingleInstanceLock{
			UniqueId: "vungxa", OnSecondInstanceLaunch: func(options.SecondInstanceData) { s.raise() },
		},
		OnStartup:     func(window context.Context) { setUpWebView(window, home) },
		OnDomReady:    loaded,
		OnBeforeClose: s.mayClose,
		Bind:          []any{s},
		Linux:         &linux.Options{Icon: icon, ProgramName: "vungxa", WebviewGpuPolicy: linux.WebviewGpuPolicyNever},
		Windows:       &windows.Options{WebviewUserDataPath: filepath.Join(home, "window")},
	})
}
