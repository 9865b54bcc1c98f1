package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// No compiler checks what withWebView reads by reflection, and no test runs it.
func TestWailsStillHasTheFieldsThatWindowsReads(t *testing.T) {
	out, err := exec.Command("go", "mod", "download", "-json", "github.com/wailsapp/wails/v2").Output()
	if err != nil {
		t.Fatal(err, string(out))
	}
	var module struct{ Dir string }
	if err := json.Unmarshal(out, &module); err != nil {
		t.Fatal(err)
	}
	for code, file := range map[string]string{
		`WithValue(ctx, "frontend", appFrontend)`: "app/app_production.go",
		"chromium *edge.Chromium":                 "frontend/desktop/windows/frontend.go",
		"mainWindow *Window":                      "frontend/desktop/windows/frontend.go",
		"type Window struct { winc.Form":          "frontend/desktop/windows/window.go",
		"*ControlBase) Invoke(f func()) bool":     "frontend/desktop/windows/winc/controlbase.go",
	} {
		source, err := os.ReadFile(filepath.Join(module.Dir, "internal", file))
		if !strings.Contains(strings.Join(strings.Fields(string(source)), " "), code) {
			t.Errorf("%s lacks %q (%v)", file, code, err)
		}
	}
}
