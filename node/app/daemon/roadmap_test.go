//go:build integration

package daemon_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap"
)

func shippedRoadmap(t *testing.T) []byte {
	b, err := os.ReadFile("../../../deploy/roadmap/roadmap.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// onRoad is a province with a roadmap, and an office that has yet to join it.
func onRoad(t *testing.T) (province, office *daemon.Daemon, provinceDir string) {
	opts, provinceDir, officeDir := inviting(), filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	opts.Roadmap = shippedRoadmap(t)
	_, err := daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, opts)
	if err == nil {
		_, err = daemon.Found(t.Context(), officeDir, officeRequest(), opts)
	}
	if err != nil {
		t.Fatal(err)
	}
	return runningWith(t, provinceDir, opts), runningWith(t, officeDir, opts), provinceDir
}

func round(t *testing.T, province *daemon.Daemon) {
	t.Helper()
	province.Engine().Figures().Wait()
	if err := province.Roadmap().Round(t.Context()); err != nil {
		t.Fatal(err)
	}
}

const road = "province/roadmap"

func TestAnOfficeThatJoinsRightAfterTheFirstStartGetsTheMenuOfItsPhase(t *testing.T) {
	t.Parallel()
	province, office, _ := onRoad(t)
	untilSo(t, func() error {
		missing := errors.New("the commune has no phase yet")
		err := province.Engine().EachPlaced(roadmap.Phases, func(record engine.Placed) error {
			if record.Scope == downlink.ScopeOf(firstCommune) {
				missing = nil
			}
			return nil
		})
		return errors.Join(err, missing)
	})
	joinProvince(t, province, office)
	signIn(t, office).sees("asks", "roadmap.phase roadmap.later.0", "1 | c/dossiers")
}

func TestPhasesAndRulesInWaves(t *testing.T) {
	t.Parallel()
	province, office, dir := onRoad(t)
	admin, officer := signIn(t, province), signIn(t, office)
	officer.sees("asks", "roadmap", "<nil>")
	round(t, province)
	joinProvince(t, province, office)
	officer.sees("asks", "roadmap.phase roadmap.later.0", "1 | c/dossiers")
	admin.sees(road, "communes.0.phase communes.0.lacks.0.check communes.0.lacks.0.value communes.1", "1 | contact | 1 | <nil>")
	round(t, province)
	officer.sees("asks", "roadmap.lacks.0.check roadmap.lacks.0.value roadmap.lacks.1.check roadmap.lacks.1.value",
		"backup | <nil> | contact | 1")
	admin.isRefused(422, road, object{"do": "phase", "phase": 2}) // nobody is ready

	// The province's own roadmap asks for nothing but a trained officer.
	own := string(shippedRoadmap(t))
	for _, id := range []string{"contact", "backup", "power", "disk"} {
		own = strings.Replace(own, "- {id: "+id+",", "# ", 1)
	}
	write := func(file string) {
		if err := os.WriteFile(filepath.Join(dir, roadmap.FileName), []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(strings.Replace(own, "measure: trained", "measure: taught", 1))
	admin.isRefused(422, road, object{"do": "set", "communes": []string{"01290"}})
	write(own)
	admin.ask("POST", road, object{"do": "set", "communes": []string{"01290"}, "trained": 1})
	admin.ask("POST", road, object{"do": "phase", "phase": 2})
	officer.sees("asks", "roadmap.phase roadmap.later.0 roadmap.news.0.title", "2 | c/petitions | 2")
	admin.sees(road, "rollouts.0.state rollouts.0.recipients.0.state", "going | took")
	id := pluck(admin.ask("GET", road, nil), "rollouts.0.id")

	officer.ask("PUT", "roadmap/"+id+"/trouble", object{"text": "Chưa có máy in"})
	admin.sees(road, "rollouts.0.recipients.0.state", "fault")
	round(t, province)
	admin.sees(road, "rollouts.0.state rollouts.0.story.3.why", "stopped | Chưa có máy in")
	admin.isRefused(409, road, object{"do": "onward", "rollout": id, "wave": 1})
	admin.ask("POST", road, object{"do": "back", "rollout": id})
	officer.sees("asks", "roadmap.phase roadmap.later.0 roadmap.news", "1 | c/dossiers | []")

	const births = "procedures/1.001193"
	before := pluck(officer.ask("GET", births, nil), "term.vi")
	rule := aRule("own_procedures", "2020-01-01", birthsIn(9), object{"waves": true})
	admin.ask("POST", "province/rules", rule)
	admin.isRefused(409, "province/rules", rule)
	officer.sees(births, "term.vi", "9 ngày làm việc")
	admin.sees("rules", "rules.0.applied rules.0.everyone", "[01290] | false")
	id = pluck(admin.ask("GET", road, nil), "rollouts.0.id")
	admin.ask("POST", road, object{"do": "onward", "rollout": id, "wave": 1})
	admin.sees("rules", "rules.0.everyone", "true")
	admin.ask("POST", road, object{"do": "back", "rollout": id})
	officer.sees(births, "term.vi", before)

	admin.isRefused(404, road, object{"do": "release", "version": "9.9.9"})
	admin.isRefused(404, road, object{"do": "pause", "rollout": "none"})
	admin.isRefused(422, road, object{"do": "set", "communes": []string{"01290"}, "phase": 5})
	admin.isRefused(422, road, object{"do": "set", "communes": []string{"99999"}, "phase": 2})
	officer.isRefused(404, road, object{"do": "set"})
}

func TestAnOfficeAtWorkKeepsItsPages(t *testing.T) {
	t.Parallel()
	province, office, _ := onRoad(t)
	officer := signIn(t, office)
	officer.ask("POST", "collections/hamlets/records", object{"values": object{"Ten": "Nà Mẫu"}})
	round(t, province)
	joinProvince(t, province, office)
	eventually(t, "the office's word", func() error {
		said := errors.New("none yet")
		err := province.Engine().EachPlaced(roadmap.Phases, func(p engine.Placed) error {
			if p.Values["BatDau"] != nil {
				said = nil
			}
			return nil
		})
		return errors.Join(err, said)
	})
	officer.sees("asks", "roadmap.phase roadmap.later", "1 | []")
}
