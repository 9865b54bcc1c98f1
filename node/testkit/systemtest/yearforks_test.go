//go:build linux && integration && ondemand

package systemtest

import "testing"

// A year seldom forks one machine's logs twice, or saves in the moment in which a fork is resolved.
func TestWorkDuringRepeatedForks(t *testing.T) {
	t.Logf("`make forks SEED=%d` plays this again", *seed)
	t.Setenv("GOGC", "400")
	y := newYear(t, *seed)
	y.alwaysForks = true
	office, dossiers := y.communes[0], yearRegisters[0]
	laptop := office.machines[1]
	for round := range 10 {
		y.settle(office)
		y.saveState(laptop)
		if round%2 == 0 { // This makes the winning history the longer one.
			for _, register := range yearRegisters {
				y.create(laptop, register)
			}
		}
		y.putBack(laptop)
		for range 12 {
			y.takeSteps(laptop, dossiers, y.create(laptop, dossiers))
		}
	}
	y.settle(office)
	y.checkSaves(office)
}
