//go:build linux && integration && ondemand

package systemtest

import "testing"

// The province and the box stay on the latest release, and the laptop has tried to accept its loss with that.
func TestAcceptedLossBesideTheLatestRelease(t *testing.T) {
	if *forksBeside == "" {
		t.Fatal("needs the program of the latest release: make forks")
	}
	useShippedProgram(t)
	c := newCommune(t)
	for _, p := range c.places() {
		p.program = *forksBeside
	}
	acceptLoss(t, c)
}
