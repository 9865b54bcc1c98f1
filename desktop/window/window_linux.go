//go:build desktop

package main

// #cgo pkg-config: webkit2gtk-4.1 gtk+-unix-print-3.0
// void set_up_webkit(char *language, char *printer);
// void forget_sessions(void);
import "C"

import (
	"context"
	_ "embed"
	"os"
	"path/filepath"
	"strings"

	"github.com/wailsapp/wails/v2/pkg/runtime"

	"github.com/vungxa/vungxa/desktop/window/download"
	"github.com/vungxa/vungxa/desktop/window/internal/handover"
)

const startPage = "wails://wails/"

// canShow tells whether there is a screen to open a window on.
func canShow() bool { return os.Getenv("DISPLAY") != "" || os.Getenv("WAYLAND_DISPLAY") != "" }

// The scripts that make up for what WebKitGTK lacks.
var (
	//go:embed inpage/files.js
	filesScript string
	//go:embed inpage/print.js
	printScript string

	webViewScripts = filesScript + printScript
)

// These are for the functions that C calls. They are set once, before any of those runs.
var (
	window   context.Context
	pageZoom *zoom
)

// setUpWebView passes strings that C keeps as long as the program runs.
func setUpWebView(ctx context.Context, home string) {
	window, pageZoom = ctx, loadZoom(home)
	var language *C.char
	if mute {
		language = C.CString("vi")
	}
	C.set_up_webkit(language, C.CString(filepath.Join(home, "printer.ini")))
}

func forgetSessions(context.Context) { C.forget_sessions() }

func presentWindow(ctx context.Context) { runtime.WindowUnminimise(ctx) }

//export zoomAfter
func zoomAfter(message *C.char) C.double {
	if err := pageZoom.step(C.GoString(message)); err != nil {
		run(window, "zoomNotKept", err.Error())
	}
	return C.double(pageZoom.factor())
}

//export printInBrowser
func printInBrowser(html *C.char) {
	paper := C.GoString(html)
	go func() {
		if err := handover.Once(window, paper, openInBrowser); err != nil {
			run(window, "notPrinted", err.Error())
		}
	}()
}

// callPage calls a function in inpage/ with one argument.
//
//export callPage
func callPage(function, argument *C.char) { run(window, C.GoString(function), C.GoString(argument)) }

// mute is set where the machine's locale names no language.
var mute bool

// speakVietnamese gives dialogs and pages a language there. The locale stays one that
// every Linux has: GTK has its translations without those of the C library.
func speakVietnamese() {
	for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
		if l := os.Getenv(name); l != "" && l != "C" && l != "POSIX" && !strings.HasPrefix(l, "C.") {
			return
		}
	}
	mute = true
	_ = os.Setenv("LC_ALL", "C.UTF-8") // these fail for odd names alone
	_ = os.Setenv("LANGUAGE", "vi")
}

//export downloaded
func downloaded(path *C.char) {
	folder, name := filepath.Split(C.GoString(path))
	run(window, "saved", name, filepath.Clean(folder))
}

//export destination
func destination(folder, suggested *C.char) *C.char {
	return C.CString(download.Unused(C.GoString(folder), C.GoString(suggested)))
}
