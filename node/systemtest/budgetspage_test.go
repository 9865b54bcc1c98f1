//go:build linux && integration && ondemand

package systemtest

import (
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
	o, earlier := officesToCompare(t)
	ours, theirs := o.timePage(), earlier.timePage()
	report := func(what string, steps ...string) {
		var all []comparison
		for _, step := range steps {
			all = append(all, comparison{step, numberIn(t, ours, step+": # ms"), numberIn(t, theirs, step+": # ms")})
		}
		budget{what + ", against f83b1fc", 0.6, "times"}.reportWorst(t, all...)
	}
	report("The first page in a browser slowed four times, with an empty cache", "start")
	report("A change of page there", "list", "dossier", "today", "reception")
	report("The slowest key of a word there", "search", "procedure", "name")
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
