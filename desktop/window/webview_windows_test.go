//go:build desktop

package main

import (
	"reflect"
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

	refuse := windows.NewCallback(func() uintptr { return uintptr(windows.E_INVALIDARG) })
	methods := new([32]uintptr)
	for i := range methods {
		methods[i] = refuse
	}
	controller := reflect.ValueOf(view).Elem().FieldByName("controller").Addr().UnsafePointer()
	*(*unsafe.Pointer)(controller) = unsafe.Pointer(&methods)
	view.Focus()
	view.SetSize(edge.Rect{})
	if refusals != 2 {
		t.Errorf("%d refusals were reported, want 2", refusals)
	}
}
