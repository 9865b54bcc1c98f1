package roadmap_test

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

const version, nextVersion = "2.0.0", "2.1.0"

// cluster is a province with two releases and two communes, each of which has a machine with 1.0.0 and its own wave.
type cluster struct {
	t       *testing.T
	world   *testkit.World
	hub     *testkit.Node
	shelf   *update.Shelf
	key     ed25519.PrivateKey
	audited []string
}

var twoCommunes = []string{"00001", "00002"}

func newCluster(t *testing.T) *cluster {
	w := testkit.NewWorld(t)
	c := &cluster{t: t, world: w, hub: w.Province(twoCommunes...), shelf: update.OpenShelf(t.TempDir(), w.Now)}
	public, key, err := ed25519.GenerateKey(rand.Reader)
	testkit.Check(t, err)
	c.key = key
	releases := c.member().Releases
	testkit.Check(t, releases.Trust(key, []ed25519.PublicKey{public}))
	for _, v := range []string{version, nextVersion} {
		dir := t.TempDir()
		file := testkit.Must(update.Pack(dir, "sample/none", []byte(v), nil))
		manifest := update.Manifest{Version: v, Reads: []uint32{1}, MadeMS: 1, Files: []update.File{file}}
		testkit.Check(t, os.WriteFile(filepath.Join(dir, update.ManifestFile), testkit.Must(manifest.Sign(key)), 0o600))
		testkit.Must(releases.Add(dir))
	}
	return c
}

// member returns another server of the province. Members share their records, but no lock.
func (c *cluster) member() *roadmap.Province {
	p := provinceOn(c.t, c.world, c.hub, twoCommunes)
	testkit.Must(p.Map()).Waves.Shares = []int{50}
	communes, inUse := testkit.Must(p.Communes()), map[string][]updates.FleetMachine{}
	for i, code := range twoCommunes {
		communes[i].Machines = map[crdt.Device]fleet.Machine{{1}: {}}
		inUse[code] = []updates.FleetMachine{{Device: code, Name: "Main", Version: "1.0.0"}}
	}
	p.Releases = &updates.Province{
		Records: c.hub, SaveIn: c.hub.SaveIn, Shelf: c.shelf, Now: c.world.Now,
		Keys:  []ed25519.PublicKey{c.key.Public().(ed25519.PublicKey)},
		Fleet: func() (map[string][]updates.FleetMachine, error) { return inUse, nil },
	}
	p.Audit = func(_ context.Context, by, action, version string) error {
		c.audited = append(c.audited, by+" "+action+" "+version)
		return nil
	}
	return p
}

func (c *cluster) do(order roadmap.RoadmapOrder) {
	c.t.Helper()
	testkit.Check(c.t, c.member().Do(c.t.Context(), "Lan", order))
}

func (c *cluster) read() roadmap.ReleaseProgress {
	return testkit.Must(c.member().ReadRelease(version))
}

// expect compares the communes' states, in alphabetical order.
func (c *cluster) expect(want ...string) {
	c.t.Helper()
	var got []string
	for _, commune := range c.read().Communes {
		got = append(got, commune.State)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		c.t.Fatalf("the communes are %q, want %q", got, want)
	}
}

// interrupt has another member carry out an order just before the next save that goes through saveIn.
func (c *cluster) interrupt(saveIn *func(context.Context, []engine.Save) ([][]crdt.RecordID, error), order roadmap.RoadmapOrder) {
	*saveIn = func(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
		*saveIn = c.hub.SaveIn
		c.do(order)
		return c.hub.SaveIn(ctx, saves)
	}
}

func TestReleaseIsOfferedFollowedAndWithdrawnWithAnAuditEventForEachStep(t *testing.T) {
	c := newCluster(t)
	c.expect("unsent", "unsent")
	c.do(roadmap.RoadmapOrder{Do: "release", Version: version})
	c.expect("queued", "unsent")
	page := testkit.Must(c.member().ReadRelease(""))
	if page.Version != version || page.InWaves != version || page.Rollout.Open != 1 {
		t.Fatalf("the page doesn't open at the release in waves: %+v", page)
	}
	for _, step := range []string{"pause", "resume", "onward"} {
		c.do(roadmap.RoadmapOrder{Do: step, Rollout: page.Rollout.ID, Wave: 1})
	}
	c.expect("queued", "queued")
	c.do(roadmap.RoadmapOrder{Do: "withdraw", Version: version})
	c.expect("returning", "returning")
	want := []string{"Lan release 2.0.0", "Lan pause 2.0.0", "Lan resume 2.0.0", "Lan onward 2.0.0", "Lan withdraw 2.0.0"}
	if state := c.read().Rollout.State; state != waves.Back || !slices.Equal(c.audited, want) {
		t.Errorf("the rollout is %s, and the audit log has %q", state, c.audited)
	}
}

func TestReleaseWithoutWavesIsFollowedAndWithdrawnFromOneCommune(t *testing.T) {
	c := newCluster(t)
	c.do(roadmap.RoadmapOrder{Do: "offer", Version: version})
	c.expect("queued", "queued")
	c.do(roadmap.RoadmapOrder{Do: "withdraw", Version: version, Communes: twoCommunes[:1]})
	c.expect("queued", "returning")
	testkit.Check(t, c.member().WithdrawRelease(t.Context(), "Lan", version))
	c.expect("returning", "returning")
}

func TestRefusedReleaseOrdersChangeNothing(t *testing.T) {
	c := newCluster(t)
	c.do(roadmap.RoadmapOrder{Do: "release", Version: version})
	for name, refused := range map[string]struct {
		order roadmap.RoadmapOrder
		code  node.Code
	}{
		"overtaking the waves": {roadmap.RoadmapOrder{Do: "offer", Version: version}, node.Conflict},
		"second waves":         {roadmap.RoadmapOrder{Do: "release", Version: nextVersion}, node.Conflict},
		"no version":           {roadmap.RoadmapOrder{Do: "withdraw"}, node.NotFound},
		"an unknown version":   {roadmap.RoadmapOrder{Do: "offer", Version: "9.0.0"}, node.NotFound},
		"an unknown commune":   {roadmap.RoadmapOrder{Do: "withdraw", Version: version, Communes: []string{"9"}}, node.Invalid},
	} {
		testkit.Refused(t, name, c.member().Do(t.Context(), "Mai", refused.order), refused.code)
	}
	_, err := c.member().ReadRelease("9.0.0")
	testkit.Refused(t, "reading an unknown version", err, node.NotFound)
	if c.expect("queued", "unsent"); len(c.audited) != 1 {
		t.Errorf("the audit log has %q", c.audited)
	}
}

func TestWithdrawalWinsOverWhatAnotherMemberDoesMeanwhile(t *testing.T) {
	for _, step := range []string{"onward", "resume"} {
		for _, withdrawsLast := range []bool{false, true} {
			c := newCluster(t)
			c.do(roadmap.RoadmapOrder{Do: "release", Version: version})
			outer := roadmap.RoadmapOrder{Do: step, Rollout: c.read().Rollout.ID, Wave: 1}
			inner := roadmap.RoadmapOrder{Do: "withdraw", Version: version}
			if step == "resume" {
				c.do(roadmap.RoadmapOrder{Do: "pause", Rollout: outer.Rollout})
			}
			member := c.member()
			if withdrawsLast {
				outer, inner = inner, outer
				c.interrupt(&member.SaveIn, inner)
			} else {
				c.interrupt(&member.Releases.SaveIn, inner)
			}
			testkit.Check(t, member.Do(t.Context(), "Mai", outer))
			page := c.read()
			offered := slices.ContainsFunc(page.Communes, func(c roadmap.ReleaseCommune) bool { return c.Offered })
			if offered || page.Rollout.State != waves.Back {
				t.Errorf("%s during %s: the rollout is %s, with %+v", inner.Do, outer.Do, page.Rollout.State, page.Communes)
			}
		}
	}
}

func TestWavesThatTwoMembersBeganAtOnceDoNotBlockTheNextRelease(t *testing.T) {
	c := newCluster(t)
	begin, member := roadmap.RoadmapOrder{Do: "release", Version: version}, c.member()
	c.interrupt(&member.SaveIn, begin)
	testkit.Check(t, member.Do(t.Context(), "Mai", begin))
	c.do(roadmap.RoadmapOrder{Do: "back", Rollout: c.read().Rollout.ID})
	c.do(roadmap.RoadmapOrder{Do: "release", Version: nextVersion})
}

func TestMemberCatchesUpBeforeItJudgesAnOrder(t *testing.T) {
	c := newCluster(t)
	member := c.member()
	member.CatchUp = func(context.Context) error {
		c.do(roadmap.RoadmapOrder{Do: "release", Version: version})
		return nil
	}
	err := member.Do(t.Context(), "Mai", roadmap.RoadmapOrder{Do: "offer", Version: version})
	testkit.Refused(t, "an offer to all after another member has begun waves", err, node.Conflict)
}

func TestNewWavesIncludeACommuneThatStillRunsTheWithdrawnRelease(t *testing.T) {
	c := newCluster(t)
	c.do(roadmap.RoadmapOrder{Do: "offer", Version: version})
	c.do(roadmap.RoadmapOrder{Do: "withdraw", Version: version, Communes: twoCommunes[:1]})
	member := c.member()
	for _, commune := range testkit.Must(member.Communes()) {
		commune.Machines[crdt.Device{1}] = fleet.Machine{Last: fleet.Heard{Beat: fleet.Beat{Version: version}}}
	}
	testkit.Check(t, member.Do(t.Context(), "Lan", roadmap.RoadmapOrder{Do: "release", Version: version}))
	if to := c.read().Rollout.Recipients; len(to) != 1 || to[0].Code != twoCommunes[0] {
		t.Errorf("the waves go to %+v", to)
	}
}
