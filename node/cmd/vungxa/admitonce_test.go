package main

import (
	"testing"

	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
)

func TestOneAdmissionServesAllStepsOfACommand(t *testing.T) {
	c := &console{}
	for _, step := range []struct{ job, grant string }{
		{"province-invite", "province-invite"},
		{"province-letters", "province-invite"},
		{"dump", "dump"},
		{"update", "update"}, // It needs no credentials, so it admits nothing else.
		{cmdguard.TrustReleases, cmdguard.TrustReleases},
		{"province-letters", "province-letters"},
	} {
		got, err := c.admit(step.job, func(r cmdguard.Request) (cmdguard.Admission, error) {
			return cmdguard.Admission{Grant: r.Job}, nil
		})
		if err != nil || got.Grant != step.grant {
			t.Errorf("%s got the grant of %q (%v), want that of %q", step.job, got.Grant, err, step.grant)
		}
	}
}
