//go:build desktop

package main

import (
	"math"
	"os"
	"reflect"
	"slices"
	"testing"
	"unsafe"

	"github.com/wailsapp/go-webview2/pkg/edge"
	"golang.org/x/sys/windows"
)

// Without the patch in deploy/patches, each of these calls ends the process. Wine has no WebView2, so the controller is
// a COM object that refuses everything.
func TestARefusedFocusOrSizeDoesNotEndTheProgram(t *testing.T) {
	view, refusals := edge.NewChromium(), 0
	view.SetErrorCallback(func(error) { refusals++ })
	view.Focus() // before there is a controller

	setController(view, func() uintptr { return uintptr(windows.E_INVALIDARG) })
	view.Focus()
	view.SetSize(edge.Rect{})
	if refusals != 2 {
		t.Errorf("%d refusals were reported, want 2", refusals)
	}
}

// setController gives the view a COM object all of whose methods are one function.
func setController(view *edge.Chromium, method any) {
	callback, methods := windows.NewCallback(method), new([32]uintptr)
	for i := range methods {
		methods[i] = callback
	}
	controller := reflect.ValueOf(view).Elem().FieldByName("controller").Addr().UnsafePointer()
	*(*unsafe.Pointer)(controller) = unsafe.Pointer(&methods)
}

func TestWebView2GetsTheZoomAndWailsTheOtherMessages(t *testing.T) {
	var factors []float64
	var passed []string
	home := t.TempDir()
	for range 2 {
		view := edge.NewChromium()
		view.MessageCallback = func(message string, _ *edge.ICoreWebView2, _ *edge.ICoreWebView2WebMessageReceivedEventArgs) {
			passed = append(passed, message)
		}
		setController(view, func(_, factor uintptr) uintptr {
			factors = append(factors, math.Float64frombits(uint64(factor)))
			return 0
		})
		setUpZoom(view, loadZoom(home), func(err error) { t.Error(err) })
		view.MessageCallback("zoom in", nil, nil)
		view.MessageWithAdditionalObjectsCallback("zoom in", nil, nil)
		view.MessageCallback("drag", nil, nil)
	}
	if !slices.Equal(factors, []float64{1, 1.1, 1.2, 1.2, 1.3, 1.4}) || !slices.Equal(passed, []string{"drag", "drag"}) {
		t.Errorf("WebView2 got %v, and Wails %q", factors, passed)
	}
	for _, name := range []string{loadZoom(home).file, home} { // Wine 8 can't remove a whole tree.
		if err := os.Remove(name); err != nil {
			t.Error(err)
		}
	}
}
