package members

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
)

func TestNewRosterKeepsTheAddressesInNodeJSONAndAnOlderOneIsIgnored(t *testing.T) {
	p := newProvince(t)
	c := p.openClustered(datadir.Peer{Device: deviceID(p.two), Address: "127.0.0.2:9"})
	testkit.Check(t, c.items().PutItem(rosterItem(t, p.roster(5, p.one, p.two, p.three))))
	c.adoptRoster(p.roster(4, p.one))
	others := c.Others()
	if len(others) != 2 || others[0].address != "127.0.0.2:9" || others[1].address != "127.0.0.1:3" {
		t.Errorf("the other members are %+v", others)
	}
}

func TestUnreadableRosterIsNotStored(t *testing.T) {
	c := newProvince(t).openClustered()
	err := c.items().PutItem(hub.Item{Kind: kindMembers, Name: nameRoster, Value: []byte("{")})
	if err == nil || c.holds(t, kindMembers, nameRoster) {
		t.Errorf("got %v, want an error and nothing stored", err)
	}
}

func TestMemberKnowsWhenItIsRemoved(t *testing.T) {
	p := newProvince(t)
	c := p.openClustered()
	p.certify(2, p.one, p.two)
	listed := p.roster(1, p.one, p.two)
	listed.Group = p.Group(2, p.one, p.two)
	leaving := p.roster(2, p.one, p.two)
	leaving.Members[0].Change = Leaves
	for name, test := range map[string]struct {
		roster Roster
		want   bool
	}{
		"new, without a roster": {Roster{}, false},
		"listed":                {listed, false},
		"leaving":               {leaving, true},
		"not listed":            {p.roster(3, p.two), true},
	} {
		if c.roster = test.roster; c.removed() != test.want {
			t.Errorf("%s: removed is %v", name, !test.want)
		}
	}
	c.roster = listed
	if p.certify(3, p.two); !c.removed() {
		t.Error("another member has recovered alone, and this one still counts itself in")
	}
}

func TestServerIsReopenedWhenItBecomesOneOfSeveral(t *testing.T) {
	p := newProvince(t)
	c := p.openAlone()
	var steps []string
	c.cfg.BeforeClustering = func() error { steps = append(steps, "prepare"); return nil }
	c.cfg.Reopen = func(_ context.Context, change func(string) error) error {
		steps = append(steps, "reopen")
		return change(c.cfg.Dir)
	}
	follow := c.followRosterLoop()
	c.adoptRoster(p.roster(1, p.one))
	testkit.Check(t, follow.Run(t.Context()))
	if steps != nil {
		t.Fatalf("a roster of one caused %q", steps)
	}
	c.adoptRoster(p.roster(2, p.one, p.two))
	testkit.Check(t, follow.Run(t.Context()))
	config, err := datadir.ReadConfig(c.cfg.Dir)
	testkit.Check(t, err)
	if !slices.Equal(steps, []string{"prepare", "reopen"}) || config.Group == nil ||
		config.Group.Serial != 2 || config.Group.Members[0].Device != deviceID(p.two) {
		t.Errorf("after %q, node.json has the group %+v", steps, config.Group)
	}
}

func TestFormerMemberMayAskOnlyForAReport(t *testing.T) {
	p := newProvince(t)
	c := p.openClustered()
	c.adoptRoster(p.roster(1, p.one, p.two, p.three))
	member, former := c.Others()[0].raftName, c.Others()[1].raftName
	c.adoptRoster(p.roster(2, p.one, p.two))
	if !c.mayAsk(member, topicMachines) || !c.mayAsk(former, topicReport) || c.mayAsk(former, topicMachines) {
		t.Error("want a member to ask anything, and a former one only for a report")
	}
	if _, ok := c.pastOrPresentMember(p.box.Claims.PeerKey); ok {
		t.Error("an office's box may call as a member")
	}
}

func TestHandlersRunOnlyWhileTheNodeDoes(t *testing.T) {
	c := newProvince(t).openClustered()
	c.cfg.Handlers = map[string]Handler{"echo": func(_ context.Context, b []byte) ([]byte, error) { return b, nil }}
	synctest.Test(t, func(t *testing.T) {
		answers := func(topic string) bool {
			synctest.Wait()
			_, err := c.answer(t.Context(), topic, nil)
			return err == nil
		}
		if answers("echo") {
			t.Error("answered before the start")
		}
		ctx, stop := context.WithCancel(t.Context())
		go c.answerUntilDone(ctx)
		if !answers("echo") || answers("unknown") {
			t.Error("want only the known topic answered")
		}
		if stop(); answers("echo") {
			t.Error("answered after the stop")
		}
	})
}

func TestMemberServesThroughAnElectionButNotLongWithoutALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		leader := &leaderWatch{wake: loop.NewSignal()}
		if leader.recentlySeen(false) {
			t.Error("it serves before it has ever seen a leader")
		}
		leader.recentlySeen(true)
		leader.recentlySeen(false)
		loop.Sleep(t.Context(), 3*time.Second)
		if !leader.recentlySeen(false) {
			t.Error("it stops serving during an election")
		}
		leader.recentlySeen(true)
		leader.recentlySeen(false)
		lost := time.Now()
		for leader.recentlySeen(false) {
			<-leader.wake
		}
		if served := time.Since(lost); served != leaderlessGrace {
			t.Errorf("it served for %v after the second leader was lost", served)
		}
	})
}

func TestServerFromAnOldBackupCommitsNothing(t *testing.T) {
	p := newProvince(t)
	c := p.openAlone()
	segments := testkit.Petition(t, p.box)
	p.certify(2, p.one, p.two)
	if err := c.Commit(t.Context(), segments); !errors.Is(err, ErrOutdated) || c.CheckApplied(segments) == nil {
		t.Errorf("got %v, want a refusal and nothing stored", err)
	}
	p.certify(3, p.one) // as a recovery does
	testkit.Check(t, c.Commit(t.Context(), segments))
	testkit.Check(t, c.CheckApplied(segments))
}
