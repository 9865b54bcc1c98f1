//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

var earlierMember = flag.String("earlier-member", "", "an earlier program that can be a member")

// besideEarlier prepares a test in which some nodes run the earlier program.
func besideEarlier(t *testing.T) {
	if *earlierMember == "" {
		t.Fatal("-earlier-member is missing; run make members")
	}
	useShippedProgram(t)
}

// TestMembersAgreeBesideEarlier has one member run an earlier program, also while it is filled from the others.
// It goes on serving, the others agree, and so does it once it is updated. It is there from the start, because members
// that all run this program share their passwords, and none of them can go back afterwards.
func TestMembersAgreeBesideEarlier(t *testing.T) {
	besideEarlier(t)
	p := newBusyProvince(t)
	earlier := p.place()
	earlier.program = *earlierMember
	p.join(earlier, p.code(p.members[0])).says(t, 0, "is being added")
	earlier.begun(t)
	p.members = append(p.members, earlier)
	p.whole()
	p.add(p.members[0])
	p.known()
	p.served("with three members")
	all := []*place{p.members[0], p.members[2], earlier}
	p.wipe(earlier)
	p.back(earlier)
	p.must(os.Remove(filepath.Join(all[0].dir, "roadmap.yaml")))
	p.members = all[:2]
	p.agree("beside an earlier program")
	p.members = all
	all[1].kill()
	p.served("by a majority with the earlier program")
	p.hold(earlier)
	p.back(all[1])
	earlier.kill()
	earlier.program = ""
	p.back(earlier)
	p.agree("after its update")
}

// TestMembersMigrateTheUplinkOfAnEarlierRelease updates a province's members one by one, and the centre last.
func TestMembersMigrateTheUplinkOfAnEarlierRelease(t *testing.T) {
	besideEarlier(t)
	centre, province := newCentre(t), newCluster(t, 1, t.TempDir)
	desk, sole := centre.members[0], province.members[0]
	restartWith := func(p *place, program string) {
		p.kill()
		p.program = program
		testkit.Check(t, p.run())
	}
	restartWith(desk, *earlierMember)
	restartWith(sole, *earlierMember)
	province.joinCentre(centre, sole)
	made := testkit.Must(datadir.ReadDevice(filepath.Join(sole.dir, "centre")))
	province.grow()
	province.countsAt(desk, 1)

	sole.kill()
	province.leader() // Another member leads from now on, whose uplink the earlier centre refuses.
	restartWith(sole, "")
	province.whole()
	province.countsAt(desk, 2)

	restartWith(desk, "")
	province.uplinksKnow(centre)
	testkit.Equal(t, "the first uplink", testkit.Must(datadir.ReadDevice(filepath.Join(sole.dir, "centre"))), made)
	sole.kill()
	province.countsAt(desk, 3)
}

func TestEmergenciesBesideEarlier(t *testing.T) {
	besideEarlier(t)
	s := newStorm(t)
	province, office := s.members[0], s.offices[0]
	s.restart(province, *earlierMember)
	s.report(values{"D9": "2", "D11": "777"})
	eventually(t, "a new answer in the earlier province's total", func() error {
		var page json.RawMessage
		err := province.page.ask("GET", s.path, nil, &page)
		if !strings.Contains(string(page), `"text":"777"`) {
			err = errors.Join(err, errors.New("its number is missing"))
		}
		return err
	})
	s.restart(province, "")
	s.restart(office, *earlierMember)
	s.acknowledge(province, s.alerts("2 missing"))
	s.report(values{"D8": "1"})
	s.acknowledge(province, s.alerts("1 dead, 2 missing"))
	s.served("with an earlier office")
	s.restart(office, "")
	s.officeSeesAcknowledgement()
}

func TestTheFallbackWorksBesideEarlier(t *testing.T) {
	besideEarlier(t)
	for _, earlier := range []string{"province", "box", "laptop"} {
		t.Run(earlier, func(t *testing.T) {
			c := newCommune(t)
			for _, p := range c.places() {
				if p.name == earlier {
					p.program = *earlierMember
				}
			}
			c.run()
			petition := testkit.Must(c.laptop.page.create("petitions", values{"NoiDung": "Đường hỏng"}))
			eventually(t, "the province's receipt", func() error { return c.laptop.received(petition.ID) })
			c.stop(c.box)
			switch earlier {
			case "box":
				wantMainAway(t, c.laptop.page, fallback.MainMachine{Sending: fallback.SendingNone}, false)
			case "province":
				var begun struct{ ID string }
				c.must(c.laptop.page.ask("POST", "/reports/disaster", values{"began": time.Now()}, &begun))
				eventually(t, "the report at the province", func() error {
					return c.province.page.ask("GET", "/reports/"+begun.ID, nil, nil)
				})
			}
			c.stop(c.laptop, c.province)
		})
	}
}

func TestEmergenciesBesideEarlierReachTheCentre(t *testing.T) {
	besideEarlier(t)
	s := withWebhook(newCluster(t, 1, t.TempDir))
	s.restart(s.offices[0], *earlierMember)
	s.begin().tellCentre()
}
