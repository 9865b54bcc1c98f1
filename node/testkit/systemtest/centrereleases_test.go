//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"flag"
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/server/centre/progress"
	"github.com/vungxa/vungxa/node/testkit"
)

var beforeProgress = flag.String("before-progress", "", "a program whose provinces don't report their roadmap")

// mixedCountry founds a centre and a province, of which the named one runs the earlier program. The province's only
// commune lies in region III, has resolved one petition, and is switched off.
func mixedCountry(t *testing.T, earlier string) (centre, province *place) {
	if *beforeProgress == "" {
		t.Fatal("-before-progress is missing; run make centre")
	}
	useShippedProgram(t)
	dir := t.TempDir()
	found := func(kind string, more ...string) *place {
		p := &place{name: kind, dir: filepath.Join(dir, kind), program: testkit.Must(program())}
		if kind == earlier {
			p.program = *beforeProgress
		}
		run := func(input string, args ...string) {
			args = append(args, "--dir", p.dir, "--password-stdin")
			testkit.Must(start(exec.Command(p.program, args...), input+passphrase+"\n")).says(t, 0, "")
		}
		run(hoasPassword+"\n", append([]string{kind, "new", "--admin", "Mẫu", "--listen", "127.0.0.1:0"}, more...)...)
		testkit.MakeUnprotected(t, p.dir)
		p.begun(t)
		run("", kind, "certify")
		return p
	}
	centre, province = found("centre"), found("province", "--province", "04")
	office := foundedUnprotected(t, dir, "office", "01290")
	told(t, "", "join", province.invited(t, "01290"), "--yes", "--dir", office.dir)
	office.petition(t, "PA-1", "resolved", "2026-03-05", false)
	province.has(t, office.dossier(t, "Hoàng Văn Kín"))
	eventually(t, "the office's saves at the province", office.settled)
	office.kill()
	testkit.Check(t, province.page.ask("PUT", "/province/sites/01290", values{"region": 3, "feeder": "", "line": ""}, nil))
	told(t, "", "join", centre.letterTo(t, "04"), "--yes", "--dir", province.dir)
	centre.shows(t, mixedOverview)
	return centre, province
}

const mixedOverview = "100% in 1/3321; Tỉnh Cao Bằng 2, 100% in 1/56, silent 0"

func (p *place) coverAtCentre(t *testing.T) *overview.Cover {
	var board overview.Board
	testkit.Check(t, p.page.ask("GET", "/overview/sets/operations", nil, &board))
	return board.Reach.Cover
}

func (p *place) awaitProgress(t *testing.T, what string, holds func(progress.RoadmapProgress) bool) {
	t.Helper()
	eventually(t, what, func() error {
		var view progress.RoadmapProgress
		if err := p.page.ask("GET", "/province/progress", nil, &view); err != nil || !holds(view) {
			return errors.Join(err, fmt.Errorf("the provinces are %+v", view.Provinces))
		}
		return nil
	})
}

func (p *place) restartAsThisRelease(t *testing.T) {
	p.kill()
	p.program = ""
	p.begun(t)
}

func hasRegionIII(view progress.RoadmapProgress) bool {
	return !view.Preview && view.Total != nil && view.Total.RegionIII.Joined == 1
}

func TestMixedReleasesEarlierCentreCountsNothingTwice(t *testing.T) {
	centre, province := mixedCountry(t, "centre")
	province.awaitProgress(t, "the report in the uplink", hasRegionIII)
	eventually(t, "the centre's receipt", func() error {
		var list struct{ Unsent int }
		if err := province.page.ask("GET", "/province/centre", nil, &list); err != nil || list.Unsent > 0 {
			return errors.Join(err, fmt.Errorf("%d saves are unsent", list.Unsent))
		}
		return nil
	})
	centre.shows(t, mixedOverview)
	testkit.Equal(t, "communes that are behind", centre.coverAtCentre(t).Behind, 0)

	province.kill()
	centre.restartAsThisRelease(t)
	centre.awaitProgress(t, "the report that the earlier program had kept", hasRegionIII)
}

func TestMixedReleasesEarlierProvinceIsNotReporting(t *testing.T) {
	centre, province := mixedCountry(t, "province")
	testkit.Equal(t, "outdated provinces", centre.coverAtCentre(t).Outdated, 1)
	target := values{"phase": 2, "region_iii": "2098-12-31", "others": "", "provinces": []string{}}
	testkit.Check(t, centre.page.ask("POST", "/centre/targets", target, nil))
	centre.awaitProgress(t, "a target that has arrived, and no counts", func(view progress.RoadmapProgress) bool {
		return view.Total == nil && view.Provinces[0].Split == nil && view.Provinces[0].Targets[0].Arrived
	})

	province.restartAsThisRelease(t)
	centre.awaitProgress(t, "the updated province's report", hasRegionIII)
	province.awaitProgress(t, "the target", func(view progress.RoadmapProgress) bool {
		return len(view.Provinces[0].Targets) == 1
	})
	testkit.Equal(t, "complete communes", centre.coverAtCentre(t).Complete, 1)
}
