package roadmap

import (
	"testing"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/updates"
	"github.com/vungxa/vungxa/node/waves"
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
		cargo := releaseCargo{&Province{Releases: &updates.Province{
			Records: oneEach{
				updates.Offers:  {"PhienBan": "1.1.0"},
				updates.Reports: {"PhienBan": "1.1.0", "May": "main", "TrangThai": string(updates.Running)},
			},
			Fleet: func() (map[string][]updates.FleetMachine, error) {
				return map[string][]updates.FleetMachine{"01290": machines}, nil
			},
		}}}
		said, err := cargo.evidence(&rollout{Rollout: &waves.Rollout{Subject: "1.1.0", State: waves.Going}})
		if e := said["01290"]; err != nil || (e.TookMS != 0) != took {
			t.Errorf("while the PC runs %s: %+v, %v", pcRuns, e, err)
		}
	}
}
