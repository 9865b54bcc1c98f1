//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

// browserScript runs a script of the page's end-to-end tests, and returns what it prints.
func browserScript(t *testing.T, input, script string, args ...string) string {
	chromium := strings.TrimSpace(toolOutput(t, "", "deploy/workshop/chromium.sh"))
	return toolOutput(t, input, "env", slices.Concat([]string{
		"VUNGXA=" + testkit.Must(program()), "CHROMIUM=" + chromium,
		"timeout", "900", "node", "desktop/frontend/e2e/" + script,
	}, args)...)
}

func measurePage(t *testing.T) {
	o := largeOffice(t, "office", 100_000)
	o.start()
	o.call("PUT", "office/officers/"+hoa, values{
		"name": "Nông Thị Hoa", "roles": []string{"mot-cua", "quan-tri"}, "sees_residents": true,
	}, nil)
	o.awaitQuiet()
	out := browserScript(t, hoasPassword, "speed.mjs", o.page.url, hoa)
	t.Log(out)
	slowest := func(b budget, steps ...string) {
		var worst float64
		var each []string
		for _, step := range steps {
			ms := numberIn(t, out, step+": # ms")
			worst, each = max(worst, ms), append(each, fmt.Sprintf("%s %.0f", step, ms))
		}
		b.report(t, worst, strings.Join(each, ", "))
	}
	budget{"The first page in a browser slowed four times, with an empty cache; median of 5", 2500, "ms"}.report(t,
		numberIn(t, out, "start: # ms"))
	slowest(budget{"The slowest change of page there; medians of 5", 500, "ms"}, "list", "dossier", "today", "reception")
	slowest(budget{"The slowest key of a word there; medians of 5", 100, "ms"}, "search", "procedure", "name")
}
