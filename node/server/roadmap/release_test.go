package roadmap

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// oneEach has one record of a commune in each collection.
type oneEach map[string]map[string]any

func (o oneEach) Revision(string) uint64 { return 0 }

func (o oneEach) EachPlaced(collection string, f func(engine.Placed) error) error {
	return f(engine.Placed{Scope: "c/01290", Values: o[collection]})
}

func TestAWithdrawnReleaseOpensNoWave(t *testing.T) {
	for _, withdrawn := range []bool{false, true} {
		cargo := releaseCargo{&Province{Releases: &updates.Province{Records: oneEach{
			updates.Offers:  {"PhienBan": "1.1.0", "DaRut": withdrawn},
			updates.Reports: {"PhienBan": "1.1.0", "TrangThai": string(updates.Running)},
		}}}}
		said, err := cargo.evidence(&rollout{Rollout: &waves.Rollout{Subject: "1.1.0", State: waves.Going}})
		if e := said["01290"]; err != nil || e.Returned != withdrawn || (e.TookMS == 0) != withdrawn {
			t.Errorf("withdrawn %v: %+v, %v", withdrawn, e, err)
		}
	}
}

func TestAWaveWaitsForEveryMachineInUse(t *testing.T) {
	for pcRuns, took := range map[string]bool{"1.0.0": false, "1.1.0": true} {
		machines := []updates.FleetMachine{{Device: "main"}, {Device: "pc", Version: pcRuns}}
		cargo := releaseAt(updates.Running, machines...)
		said, err := cargo.evidence(&rollout{Rollout: &waves.Rollout{Subject: "1.1.0", State: waves.Going}})
		if e := said["01290"]; err != nil || (e.TookMS != 0) != took {
			t.Errorf("while the PC runs %s: %+v, %v", pcRuns, e, err)
		}
	}
}

// releaseAt returns a release that was offered to an office, of whose machines only "main" has answered.
func releaseAt(answer updates.State, machines ...updates.FleetMachine) releaseCargo {
	return releaseCargo{&Province{Releases: &updates.Province{
		Records: oneEach{
			updates.Offers:  {"PhienBan": "1.1.0"},
			updates.Reports: {"PhienBan": "1.1.0", "May": "main", "TrangThai": string(answer)},
		},
		Fleet: func() (map[string][]updates.FleetMachine, error) {
			return map[string][]updates.FleetMachine{"01290": machines}, nil
		},
	}}}
}

func openedRollout() *rollout {
	r := &waves.Rollout{
		Kind: Release, Subject: "1.1.0", State: waves.Going, Policy: waves.Policy{SilentDays: 7},
		Recipients: []waves.Recipient{{Code: "01290", Wave: 1, State: waves.Waiting}},
	}
	r.Apply(waves.RolloutEvent{What: waves.Opened, Wave: 1, AtMS: 1})
	return &rollout{Rollout: r}
}

func TestAPauseLeavesARunningReleaseDespiteAnUnansweredPC(t *testing.T) {
	for main, want := range map[updates.State]bool{updates.Running: false, updates.Waiting: true} {
		cargo := releaseAt(main, updates.FleetMachine{Device: "main"}, updates.FleetMachine{Device: "pc"})
		withdrawn := false
		cargo.Releases.SaveIn = func(_ context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
			withdrawn = len(saves) > 0
			return nil, nil
		}
		if err := cargo.hold(t.Context(), "Lan", openedRollout()); err != nil || withdrawn != want {
			t.Errorf("while the main machine is %s: withdrawn %v, %v", main, withdrawn, err)
		}
	}
}

func TestAnOfficeIsSilentIfAllItsLaggingMachinesAre(t *testing.T) {
	now := time.Date(2027, 3, 1, 9, 0, 0, 0, time.UTC)
	today, old := now.UnixMilli(), now.Add(-8*day).UnixMilli()
	for name, c := range map[string]struct {
		main         updates.State
		mainMS, pcMS int64
		pcRuns       string
		unheard      []string
	}{
		"a PC is off":               {updates.Running, today, old, "1.0.0", []string{"PC"}},
		"a PC was never heard":      {updates.Running, today, 0, "", []string{"PC"}},
		"a lagging PC is heard":     {updates.Running, today, today, "1.0.0", nil},
		"an updated PC is off":      {updates.Running, today, old, "1.1.0", nil},
		"a heard machine lags too":  {updates.Waiting, today, old, "1.0.0", nil},
		"one answered and went off": {updates.Waiting, old, today, "1.1.0", []string{"Main"}},
	} {
		r, cargo := openedRollout(), releaseAt(c.main,
			updates.FleetMachine{Device: "main", Name: "Main", HeardMS: c.mainMS},
			updates.FleetMachine{Device: "pc", Name: "PC", Version: c.pcRuns, HeardMS: c.pcMS})
		said, err := cargo.Province.evidence(r, []*observed{{Commune: downlink.Commune{Code: "01290", HeardMS: today}}}, false)
		r.Hear(said, now)
		got := r.Recipients[0]
		if err != nil || got.Silent != (c.unheard != nil) || !slices.Equal(got.Unheard, c.unheard) {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

func TestACommunesStateFollowsFromItsOfferAndItsMachines(t *testing.T) {
	says := func(state updates.State) updates.Outcome {
		return updates.Outcome{State: state, Machines: []updates.Report{{Device: "main", State: state}}}
	}
	withdrawn := func(o updates.Outcome) updates.Outcome { o.Withdrawn = true; return o }
	for name, c := range map[string]struct {
		outcome   updates.Outcome
		heartbeat string
		state     string
		updated   int
	}{
		"never offered":             {updates.Outcome{}, "1.0.0", "unsent", 0},
		"installed from a package":  {updates.Outcome{}, "1.1.0", "running", 1},
		"reported before its beat":  {says(updates.Running), "1.0.0", "running", 1},
		"failed after a trial beat": {says(updates.Failed), "1.1.0", "failed", 0},
		"withdrawn and running":     {withdrawn(says(updates.Running)), "1.1.0", "returning", 1},
		"withdrawn and back":        {withdrawn(says(updates.Back)), "1.1.0", "back", 0},
		"withdrawn before it began": {withdrawn(updates.Outcome{State: updates.Arrived}), "1.0.0", "back", 0},
	} {
		got := releaseIn(downlink.Commune{}, "1.1.0", c.outcome, []updates.FleetMachine{{Device: "main", Version: c.heartbeat}})
		if got.State != c.state || got.Updated != c.updated {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
