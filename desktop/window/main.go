// Command window is the desktop application for an officer's PC. It shows the web page in a native window, and runs the
// PC's own node.
//
// It starts the node as a child process (package child), shows a waiting page until the node reports its address, and
// then navigates there. If there is no office yet, the node's page offers to found one. If no window can be opened, the
// page opens in the browser instead. The native window needs the build tags desktop and production, and on Linux also
// the tag webkit2_41 and GTK's headers.
//
// The window is another child process, which a main machine's node outlives. DESIGN.md explains that, and printing.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

func main() {
	home := flag.String("home", defaultHome(), "the folder of the office's data")
	browser := flag.Bool("browser", !canShow(), "open the page in the browser, not in a window")
	quit := flag.Bool("quit", false, "end the program if it runs with its window closed, as an installer must")
	view := flag.Bool("view", false, "be only the window; the program starts itself with this")
	flag.Parse()
	speakVietnamese()
	err := launch(*home, *browser, *quit, *view)
	if err != nil {
		fmt.Fprintln(os.Stderr, "vungxa-window:", err)
		os.Exit(1)
	}
}

func launch(home string, browser, quit, view bool) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if home == "" {
		return errors.New("this user has no home folder; name a folder with --home")
	}
	if home, err = filepath.Abs(home); err != nil {
		return err
	}
	n := child.Node{Program: nodeBeside(program), Home: home, English: strings.HasPrefix(os.Getenv("LANG"), "en")}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if !view {
		return supervise(ctx, program, n, browser, quit)
	}
	ctx, link := supervisor.Connect(ctx, os.Stdin, os.Stdout)
	os.Stdout = os.Stderr // Wails logs there.
	if browser {
		return inBrowser(ctx, link, n.English)
	}
	return inWindow(ctx, link, home)
}

// defaultHome is where this user's programs keep their data.
func defaultHome() string {
	if dir := os.Getenv("LOCALAPPDATA"); runtime.GOOS == "windows" && dir != "" {
		return filepath.Join(dir, "VungXa")
	}
	if dir := os.Getenv("XDG_DATA_HOME"); filepath.IsAbs(dir) {
		return filepath.Join(dir, "vungxa")
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return ""
	}
	return filepath.Join(home, ".local", "share", "vungxa")
}

// nodeBeside is the node's program: it lies in the folder of the window's.
func nodeBeside(program string) string {
	return filepath.Join(filepath.Dir(program), "vungxa-node"+filepath.Ext(program))
}
