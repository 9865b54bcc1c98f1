package members

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// testProvince has three certified servers and an office's box. No group certificate is known at first.
type testProvince struct {
	*testkit.Authority
	t               *testing.T
	one, two, three *datadir.Self
	box             *datadir.Self
}

func newProvince(t *testing.T) *testProvince {
	p := &testProvince{Authority: testkit.NewAuthority(t), t: t}
	server := func(name string) *datadir.Self {
		return p.Certify(name, identity.RoleHub, testkit.ProvinceScope, testkit.CommuneScope)
	}
	p.one, p.two, p.three = server("Máy một"), server("Máy hai"), server("Máy ba")
	p.box = p.Certify("Box", identity.RoleBox, testkit.CommuneScope)
	return p
}

// certify makes a group of servers the current one.
func (p *testProvince) certify(epoch uint64, servers ...*datadir.Self) {
	testkit.Check(p.t, p.one.Directory.Learn(p.Group(epoch, servers...)))
}

// open returns a machine's Cluster as it is before Raft and syncing are opened.
func (p *testProvince) open(self *datadir.Self) *Cluster {
	bare, dir := testkit.EngineOf(p.t, self), p.t.TempDir()
	self.Config.Authority = hex.EncodeToString(self.Authority)
	self.Config.HTTP, self.Config.Sync = "127.0.0.1:0", "127.0.0.1:0"
	testkit.Check(p.t, self.Config.Write(dir))
	return New(Config{
		Env: part.Env{Unfiltered: bare.Engine, Now: testkit.Now, Log: testkit.Log}, Dir: dir, Self: self,
		Store: bare.Store, Sealer: testkit.Sealer,
		AddToReport: func(*Report) {},
		Raft:        func() *hub.Hub { return nil },
		Replica:     func() *replica.Replica { return nil },
	})
}

// openClustered is like open, for the first server as one of several.
func (p *testProvince) openClustered(others ...datadir.Peer) *Cluster {
	p.one.Config.Group = &datadir.Group{HubEpoch: 1, Members: others}
	c := p.open(p.one)
	testkit.Check(p.t, c.loadRoster())
	return c
}

// openAlone opens the first server with Raft, as the only member.
func (p *testProvince) openAlone() *Cluster {
	p.certify(1, p.one)
	c := p.open(p.one)
	raft, err := c.OpenRaft(nil, c.MemberPart().Items)
	testkit.Check(p.t, err)
	p.t.Cleanup(func() { testkit.Check(p.t, raft.Close()) })
	sync := testkit.Replica(p.t, p.one, c.cfg.Unfiltered)
	c.cfg.Raft, c.cfg.Replica = func() *hub.Hub { return raft }, func() *replica.Replica { return sync }
	testkit.Check(p.t, c.AwaitReady(p.t.Context()))
	return c
}

// roster lists servers, the first at port 1, the second at port 2, and so on.
func (p *testProvince) roster(serial uint64, servers ...*datadir.Self) Roster {
	roster := Roster{Serial: serial}
	for i, server := range servers {
		roster.Members = append(roster.Members, Member{
			Device: deviceID(server), Name: server.Claims.Name, Certificate: server.Certificate,
			Address: fmt.Sprintf("127.0.0.1:%d", i+1),
		})
	}
	return roster
}

func deviceID(self *datadir.Self) string { return self.Claims.Device.String() }

func rosterItem(t *testing.T, roster Roster) hub.Item {
	value, err := json.Marshal(roster)
	testkit.Check(t, err)
	return hub.Item{Kind: kindMembers, Name: nameRoster, Value: value}
}

// items returns what Raft would call, with this package's items and further ones.
func (c *Cluster) items(more ...part.Item) itemStore {
	return c.newItemStore(slices.Concat(c.MemberPart().Items, more))
}

func (c *Cluster) holds(t *testing.T, kind, name string) bool {
	value, err := c.cfg.Unfiltered.Local(kind, name)
	testkit.Check(t, err)
	return value != nil
}
