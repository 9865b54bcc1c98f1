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

// Without the patch in tools/patches, each of these calls ends the process. Wine has no WebView2, so the controller is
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

// comObject returns a COM object all of whose methods are one function.
func comObject(method any) unsafe.Pointer {
	callback, methods := windows.NewCallback(method), new([32]uintptr)
	for i := range methods {
		methods[i] = callback
	}
	return unsafe.Pointer(&methods)
}

func setController(view *edge.Chromium, method any) {
	controller := reflect.ValueOf(view).Elem().FieldByName("controller").Addr().UnsafePointer()
	*(*unsafe.Pointer)(controller) = comObject(method)
}

func TestWebView2sDeadPageEndsTheWindow(t *testing.T) {
	for name, c := range map[string]struct {
		kind   uint32
		result windows.Handle
		ends   bool
	}{
		"the page has died":      {kind: edge.COREWEBVIEW2_PROCESS_FAILED_KIND_RENDER_PROCESS_EXITED, ends: true},
		"the kind can't be read": {result: windows.E_FAIL, ends: true},
		"the page is slow":       {kind: edge.COREWEBVIEW2_PROCESS_FAILED_KIND_RENDER_PROCESS_UNRESPONSIVE},
		"a frame has died":       {kind: edge.COREWEBVIEW2_PROCESS_FAILED_KIND_FRAME_RENDER_PROCESS_EXITED},
		"the graphics have died": {kind: edge.COREWEBVIEW2_PROCESS_FAILED_KIND_GPU_PROCESS_EXITED},
	} {
		view, passed, ended := edge.NewChromium(), false, false
		view.ProcessFailedCallback = func(*edge.ICoreWebView2, *edge.ICoreWebView2ProcessFailedEventArgs) { passed = true }
		endWithPage(view, func(int) { ended = true })
		view.ProcessFailed(nil, (*edge.ICoreWebView2ProcessFailedEventArgs)(comObject(func(_ uintptr, kind *uint32) uintptr {
			*kind = c.kind
			return uintptr(c.result)
		})))
		if ended != c.ends || !passed {
			t.Errorf("%s: ended is %t, want %t; passed to Wails is %t", name, ended, c.ends, passed)
		}
	}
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
