package province

import (
	"crypto/rand"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

const commune = testkit.CommuneScope

// server is a province's only server, with a real engine and Raft. It knows an office's box and laptop.
type server struct {
	*Revoker
	t           *testing.T
	root        *testkit.Authority
	box, laptop *datadir.Self
	now         time.Time
}

func newServer(t *testing.T) *server { return newServerOf(t, testkit.ProvinceCode) }

// newServerOf returns the server of a province, or of the centre for the country's code.
func newServerOf(t *testing.T, code string) *server {
	root := testkit.NewAuthority(t)
	self := root.Certify("Server", identity.RoleHub, testkit.ProvinceScope, commune)
	self.Config.Province, self.Config.Join = &datadir.Commune{Code: code}, "127.0.0.1:8741"
	testkit.Check(t, self.Directory.Learn(root.Group(1, self)))
	s := &server{
		t: t, root: root, now: testkit.Now(),
		box:    root.Certify("Máy một cửa", identity.RoleBox, commune),
		laptop: root.Certify("Máy xách tay", identity.RoleLaptop, commune),
	}
	bare, dir, now := testkit.EngineOf(t, self), t.TempDir(), func() time.Time { return s.now }

	var raft *hub.Hub
	currentRaft := func() *hub.Hub { return raft }
	follower := &checkpointsync.Follower{Self: self, Engine: bare.Engine, Disconnect: func(identity.Claims) {}}
	c := members.New(members.Config{
		Env: part.Env{Unfiltered: bare.Engine, Now: now, Log: testkit.Log}, Dir: dir, Self: self,
		Store: bare.Store, Sealer: testkit.Sealer, Raft: currentRaft,
	})
	desk, err := NewDesk(DeskConfig{
		Env: part.Env{
			Unfiltered: bare.Engine, Audit: (&audit.Log{Engine: bare.Engine}).Note, Now: now, Rand: rand.Reader,
			Log: testkit.Log,
		},
		Dir: dir, Self: self, Store: bare.Store, Cluster: c, Checkpoints: follower,
		Writer:   &Writer{Self: self, Engine: bare.Engine, Cluster: c, Raft: currentRaft},
		Rollback: testkit.Must(rollback.Load(rollback.Config{Store: bare.Store, Unfiltered: bare.Engine, Now: now})),
		Drives:   func() []usbdrive.StickPlace { return nil },
	})
	testkit.Check(t, err)
	keeper, err := heartbeat.Open(heartbeat.KeeperConfig{
		Own: self.Claims.Device, Store: bare.Store, Sign: self.Sign, Claims: self.Directory.ByDevice,
		Now: now, Log: testkit.Log,
	})
	testkit.Check(t, err)
	sync := testkit.Replica(t, self, bare.Engine)
	s.Revoker = &Revoker{
		Env: part.Env{Unfiltered: bare.Engine, Now: now}, Self: self, Cluster: c, Checkpoints: follower, Desk: desk,
		Signer: NewSigner(SignerConfig{
			Env: part.Env{Unfiltered: bare.Engine, Now: now, Log: testkit.Log}, Self: self, Store: bare.Store,
			Cluster: c, Checkpoints: follower, Raft: currentRaft,
		}),
		AuditLog: &audit.Log{Engine: bare.Engine},
		Replica:  func() *replica.Replica { return sync },
		Health:   func() *heartbeat.Keeper { return keeper },
	}

	raft, err = c.OpenRaft(nil, s.Signer.Part().Items)
	testkit.Check(t, err)
	t.Cleanup(func() { testkit.Check(t, raft.Close()) })
	testkit.Check(t, c.AwaitReady(t.Context()))
	return s
}

// signs makes one pass of a loop, and reports whether that has made a checkpoint of the commune's scope.
func (s *server) signs(name string) bool {
	before := s.Unfiltered.Authority(commune).Hash()
	loops := s.Signer.Part().Loops
	testkit.Check(s.t, loops[slices.IndexFunc(loops, func(l loop.Loop) bool { return l.Name == name })].Run(s.t.Context()))
	return s.Unfiltered.Authority(commune).Hash() != before
}
