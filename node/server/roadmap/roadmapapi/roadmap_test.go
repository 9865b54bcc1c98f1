package roadmapapi_test

import (
	"errors"
	"os"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/server/monitor"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/roadmapapi"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOwnRoadmapReplacesTheShippedOneWithoutARestart(t *testing.T) {
	file, err := os.ReadFile("../../../../deploy/roadmap/roadmap.yaml")
	testkit.Check(t, err)
	var own roadmap.Override
	var errOwn error
	current := roadmapapi.Current(file, testkit.Pack(t), func() (roadmap.Override, bool, error) {
		return own, false, errOwn
	})
	shipped, err := current()
	testkit.Check(t, err)

	own = roadmap.Override{Present: true, Content: file}
	if got, err := current(); err != nil || got == shipped {
		t.Errorf("the province's own file wasn't read: %v", err)
	}
	own.Content = []byte("phases: [")
	if _, err := current(); err == nil {
		t.Error("a mistake in the province's file is hidden by the shipped one")
	}
	own = roadmap.Override{}
	if got, err := current(); err != nil || got != shipped {
		t.Errorf("the shipped roadmap didn't come back: %v", err)
	}
	errOwn = errors.New("unreadable")
	if _, err := current(); !errors.Is(err, errOwn) {
		t.Errorf("got %v for a file that can't be read", err)
	}
}

type observed struct {
	facts   monitor.Facts
	offices officestatus.ProvinceOffices
}

func (o observed) Facts() (monitor.Facts, error)                  { return o.facts, nil }
func (o observed) Offices() (officestatus.ProvinceOffices, error) { return o.offices, nil }

func TestCommunesHaveTheirOfficesFactsAndNoRevokedMachines(t *testing.T) {
	working, revoked, heardMS, backupMS := crdt.Device{1}, crdt.Device{2}, int64(9), int64(7)
	var o observed
	o.facts.Communes = []monitor.Commune{
		{Code: "absent"},
		{Code: "joined", Machines: []monitor.Machine{{Device: working}, {Device: revoked, CutMS: 1}}},
	}
	o.offices.Offices = make([]officestatus.Office, 1)
	office := &o.offices.Offices[0]
	office.Code, office.LastMS, office.BackupMS, office.Site.Region = "joined", &heardMS, &backupMS, 2

	all, err := roadmapapi.Communes(o)
	if err != nil || len(all) != 2 || all[0].Joined {
		t.Fatalf("got %+v, %v", all, err)
	}
	c := all[1]
	_, counted := c.Machines[working]
	if !c.Joined || c.HeardMS != 9 || *c.BackupMS != 7 || c.Region != 2 || !counted || len(c.Machines) != 1 {
		t.Errorf("the commune that has joined is %+v", c)
	}
}
