//go:build linux && integration && ondemand

package systemtest

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// browserScript runs a script of the page's end-to-end tests, and returns what it prints.
func browserScript(t *testing.T, input, script string, args ...string) string {
	chromium := strings.TrimSpace(toolOutput(t, "", "tools/scripts/chromium.sh"))
	return toolOutput(t, input, "env", slices.Concat([]string{
		"VUNGXA=" + testkit.Must(program()), "CHROMIUM=" + chromium,
		"timeout", "900", "node", "desktop/frontend/e2e/" + script,
	}, args)...)
}

// measurePage times the page in a Chromium that has no graphics card, and shares the processor with the node. A list
// counts as shown when its first 12 rows are painted. PROFILES=FOLDER saves a profile of each step.
func measurePage(t *testing.T) {
	out := largeOffice(t, "office", 100_000).timePage()
	times := func(steps ...string) map[string]float64 {
		ms := map[string]float64{}
		for _, step := range steps {
			ms[step] = numberIn(t, out, step+": # ms")
		}
		return ms
	}
	budget{"The first page in a browser slowed four times, with an empty cache", 2500, "ms"}.report(t,
		numberIn(t, out, "start: # ms"))
	budget{"A change of page there", 500, "ms"}.reportSlowest(t, times("list", "dossier", "today", "reception"))
	budget{"A key press there", 100, "ms"}.reportSlowest(t, times("search", "procedure", "name"))
}

// timePage returns what speed.mjs prints for an officer at the counter.
func (o *measuredOffice) timePage() string {
	o.start()
	defer o.stop()
	o.call("PUT", "office/officers/"+hoa, values{
		"name": "Nông Thị Hoa", "roles": []string{"mot-cua", "quan-tri"}, "sees_residents": true,
	}, nil)
	o.awaitQuiet()
	return browserScript(o.t, hoasPassword, "speed.mjs", o.page.url, hoa)
}
