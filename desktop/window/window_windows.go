//go:build desktop

package main

import (
	"context"
	"errors"
	"os"
	"reflect"
	"strings"

	"github.com/wailsapp/go-webview2/pkg/edge"
	"github.com/wailsapp/go-webview2/webviewloader"
)

const startPage = "http://wails.localhost/"

// oldestWebView is the oldest WebView2 that the window uses, because Wails is reported to crash with earlier ones.
// With those, the browser shows the page.
const oldestWebView = "118.0.0.0"

// canShow tells whether Windows has the WebView2 that shows a page in a window. Wails
// would offer to download it.
func canShow() bool {
	version, err := webviewloader.GetAvailableCoreWebView2BrowserVersionString("")
	if err != nil || version == "" {
		return false
	}
	order, err := webviewloader.CompareBrowserVersions(version, oldestWebView)
	return err == nil && order >= 0
}

// webViewScripts is empty, because WebView2 prints, and takes dropped and pasted files, as a browser does.
const webViewScripts = ""

// setUpWebView switches off autofill, which would keep citizens' details outside the encrypted store. It switches on
// the browser's keys, such as the one for finding.
func setUpWebView(ctx context.Context, home string) {
	withWebView(ctx, func(view *edge.Chromium) error {
		endWithPage(view, os.Exit)
		setUpZoom(view, loadZoom(home), func(err error) { run(ctx, "zoomNotKept", err.Error()) })
		settings, err := view.GetSettings()
		if err != nil {
			return err
		}
		return errors.Join(view.PutIsGeneralAutofillEnabled(false), view.PutIsPasswordAutosaveEnabled(false),
			settings.PutAreBrowserAcceleratorKeysEnabled(true))
	})
}

// endWithPage ends the window's process, and so the session, when the page's process has died or may have. Wails would
// keep the window with its cookies, so that whoever reloads the page is signed in.
func endWithPage(view *edge.Chromium, exit func(code int)) {
	wails := view.ProcessFailedCallback
	view.ProcessFailedCallback = func(sender *edge.ICoreWebView2, args *edge.ICoreWebView2ProcessFailedEventArgs) {
		wails(sender, args) // It logs the failure, and exits if the whole browser has died.
		kind, err := args.GetProcessFailedKind()
		if err != nil || kind == edge.COREWEBVIEW2_PROCESS_FAILED_KIND_RENDER_PROCESS_EXITED {
			exit(1)
		}
	}
}

// setUpZoom takes the messages of inpage/zoom.js before Wails, which refuses those of the node's page. WebView2's own
// keys for zooming stay off, because their zoom lasts for one page, and Ctrl+0 would return to the remembered one.
func setUpZoom(view *edge.Chromium, z *zoom, failed func(error)) {
	apply := func(message string) {
		if err := errors.Join(z.step(message), view.GetController().PutZoomFactor(z.factor())); err != nil {
			failed(err)
		}
	}
	apply("")
	type callback = func(string, *edge.ICoreWebView2, *edge.ICoreWebView2WebMessageReceivedEventArgs)
	for _, hook := range []*callback{&view.MessageCallback, &view.MessageWithAdditionalObjectsCallback} {
		wails := *hook
		*hook = func(message string, sender *edge.ICoreWebView2, args *edge.ICoreWebView2WebMessageReceivedEventArgs) {
			if strings.HasPrefix(message, "zoom ") {
				apply(message)
			} else {
				wails(message, sender, args)
			}
		}
	}
}

// endWithDisplay does nothing: package shutdown hears when the user signs out.
func endWithDisplay() {}

func forgetSessions(ctx context.Context) {
	withWebView(ctx, func(view *edge.Chromium) error {
		cookies, err := view.GetCookieManager()
		if err != nil {
			return err
		}
		defer cookies.Release()
		return cookies.DeleteAllCookies()
	})
}

// presentWindow does nothing: on Windows, showing a window also restores it and brings it to the front.
func presentWindow(context.Context) {}

// withWebView calls use on the window's thread, and shows its error. Wails has no option for these settings, so this
// reads two of its private fields. TestWailsStillHasTheFieldsThatWindowsReads fails if they change.
func withWebView(ctx context.Context, use func(*edge.Chromium) error) {
	frontend := reflect.ValueOf(ctx.Value("frontend")).Elem()
	field := func(name string) any {
		pointer := frontend.FieldByName(name)
		return reflect.NewAt(pointer.Type().Elem(), pointer.UnsafePointer()).Interface()
	}
	field("mainWindow").(interface{ Invoke(func()) bool }).Invoke(func() {
		if err := use(field("chromium").(*edge.Chromium)); err != nil {
			go untilDone(ctx, "Cửa sổ có thể còn nhớ những gì đã gõ. Hãy báo cho người quản trị.\n"+
				"The window may remember what was typed. Tell your administrator.\n\nWebView2: "+err.Error())
		}
	})
}

// speakVietnamese does nothing: Windows always has a language.
func speakVietnamese() {}
