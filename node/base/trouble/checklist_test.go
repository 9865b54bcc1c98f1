package trouble

import (
	"slices"
	"testing"
)

// The test of the heartbeat's budget in sync/fleet allows for 16 bits, and all of them are taken.
func TestItemsKeepTheirNumbers(t *testing.T) {
	released := []Code{
		"marked-lost", "no-admin", "no-leader", "sole-admin", "unprotected", "no-sheet", "no-box-key", "no-password",
		"sole-unlocker", "sole-sign-in", "no-daily-backup", "unmarked", "sole-key", "founder-leads", "unready",
	}
	for i, code := range released {
		if got, complete := Items(1 | 2<<i).Codes(); !complete || !slices.Equal(got, []Code{code}) {
			t.Errorf("item %d is %v; want %s", i+1, got, code)
		}
	}
	if len(checklist) != len(released) {
		t.Errorf("%d items are declared; list the new one here, and check the heartbeat's budget", len(checklist))
	}
}
