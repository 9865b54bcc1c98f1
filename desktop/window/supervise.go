package main

import (
	"context"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/mainmachine"
	"github.com/vungxa/vungxa/desktop/window/internal/shutdown"
	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

// supervise runs the node and its windows until the program ends. If the program runs already, it only tells that one.
func supervise(ctx context.Context, program string, n child.Node, browser, quit bool) error {
	start := supervisor.ToShow
	if quit {
		start = supervisor.ToQuit
	}
	instance, err := supervisor.Claim(n.Home, start)
	if err != nil || quit {
		return err
	}
	if browser && (instance != nil || canShow()) { // The node may run by itself, or have a native window.
		if page := n.Running(); page != "" {
			return openInBrowser(page)
		}
	}
	if instance == nil {
		return nil
	}
	s := supervisor.New(func() *exec.Cmd {
		cmd := exec.Command(program, "--view", "--home", n.Home, "--browser="+strconv.FormatBool(browser))
		if runtime.GOOS != "windows" { // There the program has no console.
			cmd.Stderr = os.Stderr
		}
		return cmd
	})
	duties := mainmachine.New(program, n.Home)
	if !browser || runtime.GOOS == "windows" { // Otherwise this runs in a terminal.
		go duties.Run(ctx, s.SetTrouble)
		go endWithDisplay()
	}
	keeper := child.NewKeeper(n, time.Now, func(state child.State) {
		duties.Follow(state)
		s.SetState(state)
	})
	reason := say(n.English, "Vùng Xa đang đóng dữ liệu.", "Vùng Xa is closing its data.")
	err = closeAtShutdown(keeper, func(end func()) (func() bool, error) { return shutdown.Watch(reason, end) })
	if err != nil {
		go untilDone(ctx, say(n.English, "Hãy thoát Vùng Xa trước khi tắt máy.", "Quit Vùng Xa before you shut down.")+
			"\n\n"+err.Error())
	}
	return s.Run(ctx, keeper, instance)
}
