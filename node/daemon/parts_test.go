//go:build integration

package daemon_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/daemon"
)

func TestEachKindOfNodeRunsAndDescribesItsOwnParts(t *testing.T) {
	document, err := daemon.Spec()
	if err != nil {
		t.Fatal(err)
	}
	var described struct{ Paths map[string]any }
	if err := json.Unmarshal(document, &described); err != nil {
		t.Fatal(err)
	}
	dir := provision(t)
	for kind, loops := range map[string]struct{ has, lacks string }{
		"box":      {"numbers.follow", "heartbeats.contacts"},
		"province": {"heartbeats.contacts", "numbers.follow"},
	} {
		d, _ := told(t, filepath.Join(dir, kind))
		serve(t, d)
		b := signIn(t, d)
		for path := range b.ask("GET", "openapi.json", nil)["paths"].(map[string]any) {
			if described.Paths[path] == nil {
				t.Errorf("the %s serves %s, but describedRoutes in parts.go lacks it", kind, path)
			}
		}
		eventually(t, "the loops of the "+kind, func() error {
			var names, hasRun []string
			for _, status := range b.ask("GET", "node/loops", nil)["loops"].([]any) {
				status := status.(map[string]any)
				names = append(names, status["name"].(string))
				if status["last_run_ms"] != nil && status["failures"] == 0.0 {
					hasRun = append(hasRun, status["name"].(string))
				}
			}
			if !slices.Contains(hasRun, loops.has) || slices.Contains(names, loops.lacks) {
				return fmt.Errorf("it has the loops %v, of which %v have run", names, hasRun)
			}
			return nil
		})
	}
}
