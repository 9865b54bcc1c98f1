package refound

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// survivor is a PC of an office whose main machine is lost.
type survivor struct {
	dir    string
	office founding.OfficeKey
	main   *datadir.Self
}

func newSurvivor(t *testing.T) survivor {
	mainDir, dir := filepath.Join(t.TempDir(), "main"), t.TempDir()
	founded := testkit.Must(founding.Office(t.Context(), founding.Config{Dir: mainDir, Rand: rand.Reader},
		founding.OfficeRequest{Commune: testkit.Commune, Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0", Practice: true}))
	main, keys := testkit.SelfIn(mainDir), testkit.Must(identity.NewKeys(rand.Reader))
	certificate := testkit.Must(founded.Office.Certify(keys, "Máy số 2", identity.RoleLaptop, rand.Reader))
	config := *main.Config
	config.Peers = []datadir.Peer{{Device: main.Claims.Device.String()}}
	ring := testkit.Must(keyring.Create(dir, keyring.BesideSecret(), "", rand.Reader))
	testkit.Check(t, datadir.Enrol(dir, &config, keys, ring.Keys(), certificate, main.Certificate))
	return survivor{dir, founded.Office, main}
}

func (s survivor) plan() plan {
	return testkit.Must(newPlan(testkit.SelfIn(s.dir), testkit.Ring(s.dir).Keys(), rand.Reader))
}

func TestTheNewOfficeKnowsTheLostMachineOnlyAsAnAuthor(t *testing.T) {
	s := newSurvivor(t)
	device := testkit.SelfIn(s.dir).Claims.Device
	testkit.Check(t, s.plan().begin(s.dir))
	testkit.Check(t, Finish(s.dir))
	self := testkit.SelfIn(s.dir)
	if self.Claims.Device != device || self.Claims.Role != identity.RoleBox || self.Keys.Office == nil {
		t.Errorf("the PC isn't the main machine under its own name: %+v", self.Claims)
	}
	if author, _ := self.Directory.ByDevice(s.main.Claims.Device); !author.SealKey.Equal(s.main.Claims.SealKey) {
		t.Error("the lost machine's saves can't be verified")
	}
	if self.Directory.Allows(s.main.Claims.PeerKey) || len(self.Config.Peers) > 0 {
		t.Error("the lost machine is still a peer")
	}
	keys := testkit.Must(identity.NewKeys(rand.Reader))
	if self.Directory.Learn(testkit.Must(s.office.Certify(keys, "Máy lạ", identity.RoleLaptop, rand.Reader))) == nil {
		t.Error("the stolen key still admits machines")
	}
}

func TestARefoundingThatWasCutShortIsFinishedAtTheNextStart(t *testing.T) {
	for _, lacking := range []string{datadir.FileOfficeKey, datadir.FileCertificate, datadir.DirCertificates,
		datadir.FileConfig} {
		s := newSurvivor(t)
		before, p := testkit.Must(os.ReadFile(filepath.Join(s.dir, datadir.FileConfig))), s.plan()
		testkit.Check(t, p.begin(s.dir))
		testkit.Check(t, p.write(s.dir))
		if lacking == datadir.FileConfig {
			testkit.Check(t, os.WriteFile(filepath.Join(s.dir, lacking), before, 0o600))
		} else {
			testkit.Check(t, os.RemoveAll(filepath.Join(s.dir, lacking)))
		}
		testkit.Check(t, Finish(s.dir))
		self := testkit.SelfIn(s.dir)
		if self.Config.Authority != p.Authority || self.Keys.Office == nil || len(self.Directory.All()) != 2 {
			t.Errorf("without %s: the identity is incomplete", lacking)
		}
		if datadir.IsThere(s.dir, filePlan) {
			t.Errorf("without %s: the plan is left", lacking)
		}
	}
}

func TestRefoundingIsRefusedWhileTheMainMachineIsThere(t *testing.T) {
	s := newSurvivor(t)
	for name, cfg := range map[string]Config{
		"on the main machine":   {Self: s.main},
		"while it is connected": {Self: testkit.SelfIn(s.dir), Connected: func(crdt.Device) bool { return true }},
	} {
		_, err := New(cfg).refound(context.Background(), route.Caller{}, &struct{ Body RefoundRequest }{})
		if node.CodeOf(err) != node.Conflict {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAnUnmarkedPCIsToldWhoReadsTheRestrictedRecords(t *testing.T) {
	s := newSurvivor(t)
	service := New(Config{
		Self: testkit.SelfIn(s.dir), Connected: func(crdt.Device) bool { return false },
		IsMarked: func(device crdt.Device) bool { return device == s.main.Claims.Device },
	})
	got := testkit.Must(service.describe(t.Context(), route.Caller{}, nil))
	if got.Obstacle != nil || !slices.Equal(got.Readers, []string{s.main.Claims.Name}) {
		t.Errorf("got %+v", got)
	}
}
