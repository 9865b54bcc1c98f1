//go:build desktop

package main

import (
	"github.com/wailsapp/go-webview2/webviewloader"
)

const startPage = "http://wails.localhost/"

// oldestWebView is the oldest WebView2 that the page works in. With an older one, the browser shows the page.
const oldestWebView = "111.0.0.0"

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

// setUpWebView does nothing: WebView2 shows its own list of downloads.
func setUpWebView(func(name, folder string)) {}

// speakVietnamese does nothing: Windows always has a language.
func speakVietnamese() {}
