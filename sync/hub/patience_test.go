package hub

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestAProposalWaitsLongerOnlyWhileTheMemberIsBusy(t *testing.T) {
	for busyFor, want := range map[time.Duration]time.Duration{
		0: patience, 5 * patience / 2: 3 * patience, time.Hour: busyPatience,
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			ctx, stop := patientContext(t.Context(), func() bool { return time.Since(began) < busyFor })
			defer stop()
			<-ctx.Done()
			if waited := time.Since(began); waited != want {
				t.Errorf("busy for %v: it gives up after %v; want %v", busyFor, waited, want)
			}
		})
	}
}
