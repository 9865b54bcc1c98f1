//go:build linux && integration

package systemtest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// cluster is a province's members, and offices that save all the time.
type cluster struct {
	*testing.T
	where            func() string // gives a place for a member's directory
	members, offices []*place
	level            string // "centre" if these are the centre's members
	named            int    // members, so far
	listen           string // see address

	mu    sync.Mutex // guards acked
	acked []string   // petitions for which an office has the province's receipt
}

// address is where a new member listens. Members share a host, because tests compare answers that name it.
func (c *cluster) address() string {
	if c.listen == "" {
		c.listen = ownAddress()
	}
	return c.listen
}

// smallProvince has few communes, and so few checkpoints to sign.
const smallProvince = "12"

var smallCommunes = []string{"03388", "03390"}

// newCluster founds a province of one member, and offices that have joined it.
func newCluster(t *testing.T, offices int, where func() string) *cluster {
	c := &cluster{T: t, where: where}
	first := c.place()
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", first.dir,
		"--province", smallProvince, "--machine", first.name,
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", c.address())
	first.begun(t)
	c.members = append(c.members, first)
	told(t, passphrase+"\n", "province", "certify", "--dir", first.dir, "--password-stdin")
	for _, commune := range smallCommunes[:offices] {
		c.offices = append(c.offices, c.office(first, commune))
	}
	return c
}

func (c *cluster) office(at *place, commune string) *place {
	o := founded(c.T, c.TempDir(), "office "+commune, commune)
	c.tellsAtLast(o)
	command(c.T, "join", at.invited(c.T, commune), "--yes", "--dir", o.dir, "--lang", "en").says(c.T, 0, "has joined")
	return o
}

func (c *cluster) place() *place {
	c.named++
	name := fmt.Sprint("member-", c.named)
	p := &place{name: name, dir: filepath.Join(c.where(), name)}
	c.tellsAtLast(p)
	return p
}

func (c *cluster) tellsAtLast(p *place) {
	c.Cleanup(func() {
		if c.Failed() && p.process != nil {
			c.Logf("%s said at last: %s", p.name, tail(p.process.err.String(), 4<<10))
		}
	})
}

func (c *cluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

// command returns the first word of the commands for these servers.
func (c *cluster) command() string { return cmp.Or(c.level, "province") }

// change gives a command about members, with the passphrase.
func (c *cluster) change(at *place, args ...string) *process {
	c.Helper()
	p, err := beginWith(passphrase+"\n", slices.Concat([]string{c.command(), "member"}, args, []string{"--dir", at.dir, "--password-stdin", "--lang", "en"})...)
	c.must(err)
	c.Cleanup(p.kill)
	p.code(c.T)
	return p
}

// code is that for a new member.
func (c *cluster) code(at *place) string {
	c.Helper()
	var invited members.InvitationCode
	add := c.change(at, "add", "--json")
	if err := json.Unmarshal([]byte(add.out.String()), &invited); err != nil {
		c.Fatalf("no code at %s: %s", at.name, add.err.String())
	}
	return invited.Code
}

func (c *cluster) join(p *place, code string) *process {
	return command(c.T, c.command(), "member", "join", code, "--dir", p.dir, "--machine", p.name, "--listen",
		c.address(), "--lang", "en")
}

// add adds a member, and waits until all are at work.
func (c *cluster) add(at *place) {
	c.Helper()
	p := c.place()
	c.join(p, c.code(at)).says(c.T, 0, "is being added")
	p.begun(c.T)
	c.members = append(c.members, p)
	c.whole()
}

func (p *place) members() (all members.ProvinceMembers, err error) {
	err = p.officer().ask("GET", "province/members", nil, &all)
	return all, err
}

// is waits until a member says so of the province.
func (c *cluster) is(at *place, state string) {
	c.Helper()
	eventually(c.T, state+" at "+at.name, func() error {
		all, err := at.members()
		if err == nil && all.State != state {
			err = fmt.Errorf("%+v", all)
		}
		return err
	})
}

func (c *cluster) whole() {
	c.Helper()
	for _, p := range c.members {
		c.is(p, "whole")
	}
}

func (c *cluster) leader() (leader *place) {
	c.Helper()
	eventually(c.T, "a leader", func() error {
		for _, p := range c.members {
			if all, err := p.members(); err == nil && all.Members[0].State == "leads" {
				leader = p
				return nil
			}
		}
		return errors.New("nobody leads")
	})
	return leader
}

func (c *cluster) but(p *place) []*place {
	return slices.DeleteFunc(slices.Clone(c.members), func(other *place) bool { return other == p })
}

// known waits until the offices call just the members.
func (c *cluster) known() {
	c.Helper()
	for _, o := range c.offices {
		eventually(c.T, "the members in node.json of "+o.name, func() error {
			config, err := datadir.ReadConfig(o.dir)
			if err == nil && len(config.Peers) != len(c.members) {
				err = fmt.Errorf("it has %+v", config.Peers)
			}
			return err
		})
	}
}

// work has the offices save until what it returns is called.
func (c *cluster) work() (stop func()) {
	done := make(chan struct{})
	var wg sync.WaitGroup
	for _, o := range c.offices {
		wg.Go(func() {
			next := time.NewTicker(250 * time.Millisecond)
			defer next.Stop()
			for waiting := []string{}; ; {
				select {
				case <-done:
					return
				case <-next.C:
					waiting = c.saveAndLook(o, waiting)
				}
			}
		})
	}
	stop = sync.OnceFunc(func() { close(done); wg.Wait() })
	c.Cleanup(stop)
	return stop
}

// mostWaiting keeps offices from outrunning the province on a busy machine.
const mostWaiting = 3

// saveAndLook saves once more, and notes what the province has signed for.
func (c *cluster) saveAndLook(o *place, waiting []string) []string {
	if len(waiting) < mostWaiting {
		if r, err := o.page.create("petitions", values{"NoiDung": "Mương cạn"}); err == nil {
			waiting = append(waiting, r.ID)
		}
	}
	for ; len(waiting) > 0 && o.received(waiting[0]) == nil; waiting = waiting[1:] {
		c.mu.Lock()
		c.acked = append(c.acked, waiting[0])
		c.mu.Unlock()
	}
	return waiting
}

func (p *place) received(id string) error {
	r, err := p.page.get("petitions", id)
	if err == nil && rank[r.Tick] < rank["province"] {
		s, _ := p.page.status()
		err = fmt.Errorf("its tick is %q; the lines: %+v", r.Tick, s.Peers)
	}
	return err
}

// served waits until each office has the province's receipt for a new save.
func (c *cluster) served(when string) {
	c.Helper()
	var ids []string
	for _, o := range c.offices {
		r, err := o.page.create("petitions", values{"NoiDung": when})
		c.must(err)
		ids = append(ids, r.ID)
	}
	for i, o := range c.offices {
		eventually(c.T, "a receipt at "+o.name+" "+when, func() error { return o.received(ids[i]) })
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acked = append(c.acked, ids...)
}

// hold waits until members have every save that was acknowledged.
func (c *cluster) hold(members ...*place) {
	c.Helper()
	c.mu.Lock()
	acked := slices.Clone(c.acked)
	c.mu.Unlock()
	for _, p := range members {
		eventually(c.T, "all that was acknowledged at "+p.name, func() error {
			all, err := p.page.all("petitions")
			held := map[string]bool{}
			for _, r := range all {
				held[r.ID] = true
			}
			if lacks := slices.DeleteFunc(slices.Clone(acked), func(id string) bool { return held[id] }); err == nil && len(lacks) > 0 {
				err = fmt.Errorf("%d of %d are missing", len(lacks), len(acked))
			}
			return err
		})
	}
}

// withoutOffices stops the offices while f runs: what members lose, nobody sends them again.
func (c *cluster) withoutOffices(f func()) {
	for _, o := range c.offices {
		o.process.freeze(c.T)
		defer func() { _ = o.process.Process.Signal(syscall.SIGCONT) }() // the next save notices if it is gone
	}
	f()
}

// wipe kills a member, and removes all that it has stored.
func (c *cluster) wipe(p *place) {
	p.kill()
	for _, dir := range []string{datadir.DirStore, datadir.DirRaft, datadir.DirAttachments} {
		c.must(os.RemoveAll(filepath.Join(p.dir, dir)))
	}
}

// TestMembers is the short form of TestMembersCampaign: a province goes from one member to three while an
// office saves. Its leader is killed and wiped: the others have all that was acknowledged, and serve
// the office; it fills itself.
func TestMembers(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	stop := c.work()
	c.add(c.members[0])
	c.add(c.members[1])
	c.known()
	c.served("with three members")
	leader := c.leader()
	c.withoutOffices(func() {
		c.wipe(leader)
		c.hold(c.but(leader)...)
	})
	c.served("without the leader")
	stop()
	c.must(leader.run())
	c.hold(leader)
}

func (c *cluster) grow() {
	c.add(c.members[0])
	c.add(c.members[1])
	c.known()
	c.served("with three members")
}

func (c *cluster) recover(p *place) {
	c.is(p, "lost")
	c.change(p, "recover").says(c.T, 1, "again with --yes")
	c.change(p, "recover", "--yes").says(c.T, 0, "now the only member")
	c.must(p.signInWith(command(c.T, "signin", "--json", "--dir", p.dir))) // A recovery ends all sessions.
	c.members = []*place{p}
}

// back starts a member again.
func (c *cluster) back(p *place) {
	c.Helper()
	c.must(p.run())
	c.whole()
}

// serving is the member that the office has its line to.
func (c *cluster) serving() (at *place) {
	c.Helper()
	c.served("to see by whom")
	eventually(c.T, "the office's line", func() error {
		for _, p := range c.members {
			if all, err := p.members(); err == nil && all.Members[0].Lines > 0 {
				at = p
				return nil
			}
		}
		return errors.New("it has none")
	})
	return at
}
