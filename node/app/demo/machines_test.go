//go:build integration

package demo

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func askTour(t *testing.T, tour *Tour, r tourRequest) (tourAnswer, error) {
	r.Key = tour.secret
	return tour.answer(t.Context(), route.Caller{}, &struct{ Body tourRequest }{r})
}

// checkOpensBeforeCentre lets a visitor in while the centre doesn't run yet. She leaves the commune's links cut, which
// must not hold up the rest of the start.
func checkOpensBeforeCentre(t *testing.T, tour *Tour) {
	for _, role := range []string{"officer", "colleague", "chairman", "province", "citizen"} {
		if a, err := askTour(t, tour, tourRequest{Role: role}); err != nil || a.Page == "" || a.Dossier == "" {
			t.Errorf("the %s gets %+v, %v; want a way in", role, a, err)
		}
	}
	for _, r := range []tourRequest{{Role: "centre"}, {Link: "province", Cut: true}} {
		if _, err := askTour(t, tour, r); node.CodeOf(err) != node.Unavailable {
			t.Errorf("%+v gets %v, want it refused for now", r, err)
		}
	}
	testkit.Must(askTour(t, tour, tourRequest{Link: "laptop", Cut: true}))
	testkit.Must(askTour(t, tour, tourRequest{Link: "box", Cut: true}))
}

// checkLinks follows a save that waits behind cut links, and leaves all links connected.
func checkLinks(t *testing.T, tour *Tour) {
	await := func(what string, holds func(map[string]machineState) bool) {
		t.Helper()
		for began := time.Now(); ; loop.Sleep(t.Context(), 100*time.Millisecond) {
			machines := testkit.Must(askTour(t, tour, tourRequest{})).Machines
			if holds(machines) {
				return
			} else if time.Since(began) > time.Minute {
				t.Fatalf("want %s, got %+v", what, machines)
			}
		}
	}
	testkit.Must(askTour(t, tour, tourRequest{Link: "province", Cut: true}))
	testkit.Must(askTour(t, tour, tourRequest{Role: "officer"})) // Her code's audit event is a save.
	await("three cut links, and a save on the laptop", func(m map[string]machineState) bool {
		return m["laptop"].Link == "cut" && m["box"].Link == "cut" && m["province"].Link == "cut" &&
			m["laptop"].Waiting > 0 && m["centre"].Provinces == len(otherProvinces)
	})
	testkit.Must(askTour(t, tour, tourRequest{Link: "laptop"}))
	await("the save on the box", func(m map[string]machineState) bool {
		return m["laptop"].Link == "connected" && m["box"].Waiting > 0
	})
	for _, s := range tour.sessions { // A session also ends by itself, after some hours.
		s.script = &script{ctx: t.Context()}
		s.do("DELETE session", "")
	}
	testkit.Must(askTour(t, tour, tourRequest{Role: "chairman", Offline: new(false)}))
	await("every link connected at a stop, and no save waiting", func(m map[string]machineState) bool {
		return m["laptop"] == machineState{Link: "connected"} && m["box"] == machineState{Link: "connected"} &&
			m["province"].Link == "connected" && m["centre"].Provinces == 1+len(otherProvinces)
	})
}
