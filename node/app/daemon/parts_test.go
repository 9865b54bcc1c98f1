//go:build integration

package daemon_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
)

func TestEachKindOfNodeRunsItsOwnLoops(t *testing.T) {
	t.Parallel()
	dir := provision(t)
	for kind, loops := range map[string]struct{ has, lacks string }{
		"box":      {"numbers.follow", "heartbeats.contacts"},
		"province": {"heartbeats.contacts", "numbers.follow"},
	} {
		d, _ := told(t, filepath.Join(dir, kind))
		serve(t, d)
		b := signIn(t, d)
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

func TestEveryRouteThatTakesAFileStatesItsLimit(t *testing.T) {
	t.Parallel()
	document, err := daemon.Spec()
	if err != nil {
		t.Fatal(err)
	}
	var described struct {
		Components struct{ Schemas map[string]json.RawMessage }
		Paths      map[string]map[string]struct {
			RequestBody json.RawMessage
			Limit       int64 `json:"x-max-file-bytes"`
		}
	}
	if err := json.Unmarshal(document, &described); err != nil {
		t.Fatal(err)
	}
	file, reference := regexp.MustCompile(`"base64"|"binary"`), regexp.MustCompile(`/schemas/([^"]+)`)
	var hasFile func(schema []byte, seen map[string]bool) bool
	hasFile = func(schema []byte, seen map[string]bool) bool {
		return file.Match(schema) || slices.ContainsFunc(reference.FindAllSubmatch(schema, -1), func(m [][]byte) bool {
			name := string(m[1])
			isNew := !seen[name]
			seen[name] = true
			return isNew && hasFile(described.Components.Schemas[name], seen)
		})
	}
	for path, methods := range described.Paths {
		for method, op := range methods {
			if takesFile := hasFile(op.RequestBody, map[string]bool{}); takesFile != (op.Limit > 0) {
				t.Errorf("%s %s: takes a file: %t, but its MaxFileBytes is %d", method, path, takesFile, op.Limit)
			}
		}
	}
}
