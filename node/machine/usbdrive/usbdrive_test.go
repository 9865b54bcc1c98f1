package usbdrive

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
	"github.com/vungxa/vungxa/sync/replica"
)

// connections is a Syncer whose connections a test sets. It has given five entries to a courier for each device.
type connections struct {
	bundle.Exchange
	peers  []replica.State
	sender crdt.Device // the one whose drive has arrived
}

func (c *connections) Peers() []replica.State              { return c.peers }
func (c *connections) Carried(crdt.Device) (uint64, error) { return 5, nil }
func (c *connections) HasSentBundle(d crdt.Device) bool    { return d == c.sender }

// newBox returns the Service of a box, and the devices that it knows by their names.
func newBox(t *testing.T) (*Service, *connections, map[string]crdt.Device) {
	authority, devices, syncer := testkit.NewAuthority(t), map[string]crdt.Device{}, &connections{}
	self := authority.Certify("Box", identity.RoleBox, testkit.CommuneScope)
	for name, role := range map[string]identity.Role{
		"Server 1": identity.RoleHub, "Server 2": identity.RoleHub,
		"Laptop": identity.RoleLaptop, "Lost": identity.RoleLaptop,
	} {
		devices[name] = authority.Certify(name, role, testkit.CommuneScope).Claims.Device
	}
	for range 2 {
		devices["Stranger"] = authority.Certify("Stranger", identity.RoleBox, "c/01291").Claims.Device
	}
	name := func(device crdt.Device) string {
		claims, _ := self.Directory.ByDevice(device)
		return claims.Name
	}
	return New(Config{
		Self: self, Syncer: func() Syncer { return syncer }, Deliveries: testkit.EngineOf(t, self), DeviceName: name,
		RoleNames: map[identity.Role]string{identity.RoleHub: "province", identity.RoleLaptop: "laptop"},
		Excluded:  func(c identity.Claims) bool { return c.Name == "Lost" },
		IsMember:  func(device crdt.Device) bool { return strings.HasPrefix(name(device), "Server") },
	}), syncer, devices
}

func TestRecipientsWithoutAConnectionAreProposed(t *testing.T) {
	s, syncer, devices := newBox(t)
	for _, c := range []struct{ connected, want []string }{
		{nil, []string{"Server 1", "Server 2", "Laptop"}},
		{[]string{"Laptop"}, []string{"Server 1", "Server 2"}},
		{[]string{"Server 2"}, []string{"Laptop"}}, // One member stands for all.
		{[]string{"Server 2", "Laptop"}, []string{"Server 1", "Server 2", "Laptop"}},
	} {
		syncer.peers = nil
		for _, name := range c.connected {
			peer := replica.Peer{Device: devices[name]}
			syncer.peers = append(syncer.peers, replica.State{Peer: peer, Connected: true})
		}
		proposed, err := s.resolve(nil)
		if got := s.names(proposed); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("connected to %q: got %q, %v; want %q", c.connected, got, err, c.want)
		}
	}
}

func TestNothingIsOnItsWayToAProvinceThatHasSignedForEverything(t *testing.T) {
	s, _, _ := newBox(t)
	all, err := s.recipients()
	if err != nil || len(all) != 3 || all[0].Carried != 0 || all[2].Carried != 5 {
		t.Errorf("got %+v, %v", all, err)
	}
}

func TestRecipientsNameTheirCommuneAndWhetherTheyUseDrives(t *testing.T) {
	s, syncer, devices := newBox(t)
	syncer.sender = devices["Laptop"]
	all, err := s.recipients()
	if err != nil || len(all) != 3 {
		t.Fatalf("got %+v, %v", all, err)
	}
	if server, laptop := all[0], all[2]; server.UsesDrives || server.Commune != "" || !laptop.UsesDrives || laptop.Commune != "01290" {
		t.Errorf("got %+v and %+v", server, laptop)
	}
}

func TestNodeWithManyRecipientsProposesNone(t *testing.T) {
	all := slices.Repeat([]StickReader{{Key: true}}, bundle.MaxReaders+1)
	if propose(all); all[0].Proposed {
		t.Error("a recipient is proposed among too many")
	}
	all[1].Key = false
	if propose(all[:bundle.MaxReaders]); !all[0].Proposed || all[1].Proposed {
		t.Errorf("of few recipients, only those with a key should be proposed: %+v", all[:2])
	}
}

func TestRecipientsAreFoundByAUniqueNameOrByID(t *testing.T) {
	s, _, devices := newBox(t)
	got, err := s.resolve([]string{"Laptop", devices["Stranger"].String()})
	if err != nil || !slices.Equal(got, []crdt.Device{devices["Laptop"], devices["Stranger"]}) {
		t.Errorf("got %v, %v", got, err)
	}
	for _, name := range []string{"Stranger", "Box", "Nobody"} { // ambiguous, this node itself, and unknown
		if _, err := s.resolve([]string{name}); node.CodeOf(err) != node.NotFound {
			t.Errorf("%s: got %v", name, err)
		}
	}
	if got, err := s.resolve([]string{}); err != nil || len(got) != 0 {
		t.Errorf("an empty list gives %v, %v", got, err)
	}
	s.cfg.Excluded = func(identity.Claims) bool { return true }
	s.cfg.Self.Config.Peers = []datadir.Peer{{Device: devices["Server 2"].String()}}
	if got, err := s.resolve(nil); err != nil || !slices.Equal(s.names(got), []string{"Server 2"}) {
		t.Errorf("with none proposed, the peers of node.json should count: %v, %v", got, err)
	}
}

func TestOpenRefusesWhatIsNoDrive(t *testing.T) {
	parent := t.TempDir()
	dataDir, sibling := filepath.Join(parent, "node"), filepath.Join(parent, "node2")
	file := filepath.Join(parent, "file")
	testkit.Check(t, errors.Join(os.Mkdir(dataDir, 0o700), os.Mkdir(sibling, 0o700), os.WriteFile(file, nil, 0o600)))
	for path, want := range map[string]node.Code{
		"usb": node.Invalid, dataDir: node.Invalid, filepath.Join(dataDir, "log"): node.Invalid, file: node.Invalid,
		filepath.Join(parent, "unplugged"): node.NotFound,
	} {
		if _, err := Open(dataDir, path); node.CodeOf(err) != want {
			t.Errorf("%s: got %v, want the code %s", path, err, want)
		}
	}
	drive, err := Open(dataDir, sibling)
	testkit.Check(t, err)
	testkit.Check(t, drive.Close())
}

func TestExplainKeepsTheCauseButHidesItFromTheUser(t *testing.T) {
	for cause, want := range map[error]node.Code{
		bundle.ErrFull: node.TooLarge, bundle.ErrReadOnly: node.Forbidden, fs.ErrPermission: node.Forbidden,
		reconcile.Refuse(reconcile.Scope, "none"): node.Forbidden,
	} {
		err := Explain(fmt.Errorf("write /media/lan: %w", cause))
		if node.CodeOf(err) != want || !errors.Is(err, cause) || strings.Contains(node.Reason(err).VI, "/media/lan") {
			t.Errorf("%v: got %s, %v", cause, node.CodeOf(err), err)
		}
	}
	for _, err := range []error{nil, errors.New("unknown"), errRelativePath} {
		if got := Explain(err); got != err {
			t.Errorf("%v became %v", err, got)
		}
	}
}

// revokesAll has a notice for every peer, and none for this machine.
type revokesAll struct{ Notices }

func (revokesAll) For(ed25519.PublicKey) ([]byte, error) { return []byte("notice"), nil }

func TestNoticeOfRevocationIsWrittenOnlyWithAnAnswer(t *testing.T) {
	s, _, devices := newBox(t)
	s.cfg.Notices = revokesAll{}
	drive, err := Open(t.TempDir(), t.TempDir())
	testkit.Check(t, err)
	for _, c := range []struct {
		drive   *bundle.Stick
		says    node.Text
		written bool
	}{{nil, noticeNotWanted, false}, {drive, noticeLeft, true}} {
		result := StickSwapped{Files: make([]StickFile, 1)}
		s.leaveNotices(c.drive, []bundle.File{{By: devices["Lost"]}}, &result)
		_, err := drive.Read(noticeFile(devices["Lost"]))
		if got := result.Files[0].Says; got != jsontype.Label(c.says) || (err == nil) != c.written {
			t.Errorf("got %q and the error %v; want %q and a notice: %v", got.EN, err, c.says.EN, c.written)
		}
	}
	testkit.Check(t, drive.Close())
}

func TestOnlyAServerAmongSeveralSaysHowToGetAReadableDrive(t *testing.T) {
	advises := func(self *datadir.Self) bool {
		files := New(Config{Self: self}).describeFiles([]bundle.File{{State: bundle.Foreign}})
		return strings.Contains(files[0].Says.EN, "write a drive for that office here first")
	}
	authority := testkit.NewAuthority(t)
	testkit.Equal(t, "the only server", advises(authority.Certify("1", identity.RoleHub, testkit.CommuneScope)), false)
	testkit.Equal(t, "a new member", advises(authority.Certify("2", identity.RoleHub, testkit.CommuneScope)), true)
	testkit.Equal(t, "an office", advises(authority.Certify("Box", identity.RoleBox, testkit.CommuneScope)), false)
}

func TestAConnectedRecipientWhoseFilesWaitStaysProposed(t *testing.T) {
	all := []StickReader{
		{Key: true, Connected: true, Proposed: true}, {Key: true, Connected: true}, {Key: true},
	}
	if propose(all); !all[0].Proposed || all[1].Proposed || !all[2].Proposed {
		t.Errorf("the recipients are %+v", all)
	}
}
