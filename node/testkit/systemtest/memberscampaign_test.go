//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
)

var (
	faults       = flag.Int("faults", 25, "how often a member of a province is struck")
	olderProgram = flag.String("older-member", "", "a program of before there were members, which is tried on one")
)

// TestMembersCampaign strikes one of three members after the other while offices save, the leader every other
// time. With the offices stopped, the two others hold every save that was acknowledged; then they serve
// the offices; then the third catches up.
func TestMembersCampaign(t *testing.T) {
	useShippedProgram(t)
	rng := chance(t)
	c := newCluster(t, 2, func() string { return smallDisk(t, "500m") })
	stop := c.work()
	c.add(c.members[0])
	c.add(c.members[0])
	c.known()
	file := c.attached()
	file(c.members...)
	all := c.faults()
	for n := range *faults {
		pause(rng, 2*time.Second)
		f, p := all[n%len(all)], c.leader()
		if rng.IntN(2) == 0 && n >= len(all) {
			p = c.but(p)[rng.IntN(2)]
		}
		t.Logf("%d: %s is %s", n, p.name, f.name)
		var heal func()
		c.withoutOffices(func() {
			heal = f.strike(p)
			c.hold(c.but(p)...)
		})
		c.served("while a member is " + f.name)
		heal()
		c.whole()
		c.hold(c.members...)
		c.withoutOffices(func() { file(p) })
	}
	c.timeFailover(max(3, *faults/5))
	stop()
	c.served("at the end")
	c.hold(c.members...)
	c.sound(c.members...)
	t.Logf("%d faults, %d saves acknowledged, none lost", *faults, len(c.acked))
}

// fault is what may happen to a member.
type fault struct {
	name   string
	strike func(*place) (heal func())
}

func (c *cluster) faults() []fault {
	again := func(p *place) func() { return func() { c.must(p.run()) } }
	cables := c.lay()
	all := []fault{
		{"killed", func(p *place) func() { p.kill(); return again(p) }},
		{"cut off from the others", func(p *place) func() { cables[p].Lock(); return cables[p].Unlock }},
		{"wiped", func(p *place) func() { c.wipe(p); return again(p) }},
		{"out of room", c.fill},
	}
	if *olderProgram == "" {
		c.Log("NOT TRIED: an older program (OLDER=its path)")
		return all
	}
	return append(all, fault{"given an older program", func(p *place) func() {
		p.kill()
		old, err := start(exec.Command(*olderProgram, "run", "--dir", p.dir, "--lang", "en"), "")
		c.must(err)
		c.Cleanup(old.kill)
		old.says(c.T, 1, "node.json")
		return again(p)
	}})
}

// fill takes all the room on a member's disk.
func (c *cluster) fill(p *place) (heal func()) {
	f, err := os.Create(filepath.Join(filepath.Dir(p.dir), "neighbour"))
	c.must(err)
	for piece := make([]byte, 1<<20); err == nil; {
		_, err = f.Write(piece)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		c.Fatal(err)
	}
	return func() {
		c.must(errors.Join(f.Close(), os.Remove(f.Name())))
		if err := p.process.running(); err != nil {
			c.Logf("a disk that was taken in one moment has ended the program: %s", tail(err.Error(), 300))
			c.must(p.run())
		}
	}
}

// lay leads the members' lines to each other through cables. While a member's lock is held nothing goes
// through its cables, and nobody is told; offices still reach it.
func (c *cluster) lay() map[*place]*sync.RWMutex {
	cables, by := map[*place]*sync.RWMutex{}, map[string]*place{}
	for _, p := range c.members {
		device, err := datadir.ReadDevice(p.dir)
		c.must(err)
		cables[p], by[device.String()] = &sync.RWMutex{}, p
	}
	for _, p := range c.members {
		p.kill()
		config, err := datadir.ReadConfig(p.dir)
		c.must(err)
		for i, other := range config.Group.Members {
			config.Group.Members[i].Address = c.cable(other.Address, cables[p], cables[by[other.Device]])
		}
		c.must(errors.Join(config.Write(p.dir), p.run()))
		c.whole()
	}
	return cables
}

func (c *cluster) cable(to string, ends ...*sync.RWMutex) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	c.must(err)
	c.Cleanup(func() { c.must(l.Close()) })
	carry := func(to, from net.Conn) {
		_, _ = io.Copy(through{to, ends}, from) // either end hangs up
		_ = to.Close()
	}
	go func() {
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			out, err := net.Dial("tcp", to)
			if err != nil {
				_ = in.Close() // as a refusal
				continue
			}
			go carry(in, out)
			go carry(out, in)
		}
	}()
	return l.Addr().String()
}

type through struct {
	io.Writer
	ends []*sync.RWMutex
}

func (t through) Write(b []byte) (int, error) {
	for _, end := range t.ends {
		end.RLock()
		end.RUnlock() //lint:ignore SA2001 it waits until the cable is whole
	}
	return t.Writer.Write(b)
}

// timeFailover measures from the leader's death until every office has a receipt for a save made after it.
func (c *cluster) timeFailover(times int) {
	var took []time.Duration
	for range times {
		leader := c.leader()
		c.served("before the leader's death")
		leader.kill()
		died := time.Now()
		c.served("after the leader's death")
		took = append(took, time.Since(died).Round(100*time.Millisecond))
		c.must(leader.run())
		c.whole()
	}
	slices.Sort(took)
	c.Logf("offices are served again %v after the leader's death (median; all: %v)", took[len(took)/2], took)
}

func (c *cluster) sound(members ...*place) {
	c.Helper()
	for _, p := range members {
		command(c.T, "verify", "--dir", p.dir).says(c.T, 0, "")
	}
}

// TestMembersComeAndGo takes a province from one member to three and back to another one, through the loss of
// its majority, and through the loss of all and a backup, while an office saves.
func TestMembersComeAndGo(t *testing.T) {
	c := newCluster(t, 1, t.TempDir)
	stop := c.work()
	file := c.attached()
	c.change(c.members[0], "remove", "member-1").says(t, 1, "only member")
	c.grow()
	c.refusals()
	c.cutsTogether()

	for len(c.members) > 1 { // each at itself: who leads, and then who follows
		gone := c.leader()
		if len(c.members) == 2 {
			gone = c.but(gone)[0]
		}
		c.change(gone, "remove", gone.name).says(t, 0, "is removed")
		c.members = c.but(gone)
		if len(c.members) == 2 {
			c.is(gone, "removed")
		}
		c.served("after a removal")
		gone.kill()
	}
	c.is(c.members[0], "alone")
	c.known()
	c.hold(c.members...)

	c.grow()
	key, backups := filepath.Join(t.TempDir(), "recovery.key"), t.TempDir()
	command(t, "backup", "--dir", c.members[1].dir, "--to", backups, "--new-recovery", key).says(t, 0, "")
	c.served("after the backup")
	survivor := c.members[1]
	c.withoutOffices(func() {
		c.members[0].kill()
		c.members[2].kill()
		c.recover(survivor)
		c.hold(survivor)
	})
	c.served("after the loss of the majority")

	survivor.kill()
	restored := c.place()
	command(t, "restore", "--dir", restored.dir, "--from", backups, "--identity", key).says(t, 0, "")
	restored.begun(t)
	c.recover(restored)
	c.served("after a restore")
	c.grow()
	stop()
	c.hold(c.members...)
	file(c.members...)
	c.sound(c.members...)
}

// TestMembersOldBackup restores the first member from when it was alone. It leaves the office to
// the others while there are any, and goes on alone only when it is told to.
func TestMembersOldBackup(t *testing.T) {
	c := newCluster(t, 1, t.TempDir)
	c.work()
	key, backups := filepath.Join(t.TempDir(), "recovery.key"), t.TempDir()
	command(t, "backup", "--dir", c.members[0].dir, "--to", backups, "--new-recovery", key).says(t, 0, "")
	c.grow()
	for _, p := range c.members {
		p.kill()
	}
	restored, others := c.place(), c.members[1:]
	command(t, "restore", "--dir", restored.dir, "--from", backups, "--identity", key).says(t, 0, "")
	restored.begun(t)
	c.is(restored, "lost")
	for _, p := range others {
		c.must(p.run())
	}
	c.served("beside a member from an old backup")
	c.withoutOffices(func() { c.hold(others...) })
	for _, p := range others {
		p.kill()
	}
	c.recover(restored)
	c.served("after a restore")
	c.hold(restored)
}

// attached adds a file to a petition at an office. What it returns waits until members show it.
func (c *cluster) attached() (shown func(...*place)) {
	const content = "ảnh chụp con mương"
	at := c.offices[0].page
	r, err := at.create("petitions", values{"NoiDung": "Có ảnh"})
	c.must(err)
	files := "collections/petitions/records/" + r.ID + "/files"
	var with struct{ Files []struct{ Hash string } }
	c.must(at.ask("POST", files+"?name=a.txt", content, &with))
	return func(members ...*place) {
		for _, p := range members {
			eventually(c.T, "the file at "+p.name, func() error {
				var got string
				err := p.page.ask("GET", files+"/"+with.Files[0].Hash, nil, &got)
				if err == nil && got != content {
					err = fmt.Errorf("it holds %q", got)
				}
				return err
			})
		}
	}
}

func (c *cluster) refusals() {
	first, away := c.members[0], c.members[2]
	c.change(first, "remove", "nobody").says(c.T, 1, "the province has: member-1, member-2, member-3")
	c.change(first, "recover", "--yes").says(c.T, 1, "has its majority")
	code := c.code(first)
	c.join(&place{name: away.name, dir: filepath.Join(c.TempDir(), "twin")}, code).says(c.T, 1, "choose another name")
	c.join(&place{name: "mistyped", dir: filepath.Join(c.TempDir(), "new")}, code[:len(code)-4]+"ZZZZ").says(c.T, 1, "doesn't take this code")
	away.kill()
	c.is(first, "short")
	eventually(c.T, "a leader among the two", func() error {
		all, err := first.members()
		if err == nil && all.Members[0].State != "leads" && all.Members[1].State != "leads" {
			err = fmt.Errorf("%+v", all)
		}
		return err
	})
	c.change(first, "remove", "member-2").says(c.T, 1, "would stop")
	command(c.T, "province", "list", "--dir", away.dir, "--lang", "en").says(c.T, 1, "start it first")
	c.must(away.run())
	c.whole()
}

// cutsTogether lets an office join at one member that doesn't lead, and cuts its machine off at
// another: all members show both, the cut by a checkpoint that most of them have signed.
func (c *cluster) cutsTogether() {
	followers := c.but(c.leader())
	told(c.T, passphrase+"\n", "province", "certify", "--dir", followers[0].dir, "--password-stdin")
	late := c.office(followers[0], smallCommunes[1])
	r := late.dossier(c.T, "Nông Văn Mẫu")
	for _, p := range c.members {
		p.has(c.T, r)
	}
	device, err := datadir.ReadDevice(late.dir)
	c.must(err)
	command(c.T, "revoke", device.String(), "--reason", "mất", "--dir", followers[1].dir).says(c.T, 0, "")
	for _, p := range c.members {
		eventually(c.T, "the cut at "+p.name, func() error {
			var machines []struct {
				Device string `json:"device"`
				Cut    any    `json:"cut"`
			}
			err := p.page.ask("GET", "province/machines", nil, &machines)
			for _, m := range machines {
				if m.Device == device.String() && m.Cut != nil {
					return nil
				}
			}
			return errors.Join(err, fmt.Errorf("it has %+v", machines))
		})
	}
	late.kill()
}

// TestMembersAfterOlder has the older program found a province and an office. This one goes on with
// the province, gives it back, takes it again and adds members, while the office stays as old as it is.
func TestMembersAfterOlder(t *testing.T) {
	if *olderProgram == "" {
		t.Fatal("-older-member is missing; run make members")
	}
	useShippedProgram(t)
	c := &cluster{T: t, where: t.TempDir}
	older := func(input string, args ...string) string {
		p, err := start(exec.Command(*olderProgram, args...), input)
		c.must(err)
		t.Cleanup(p.kill)
		p.says(t, 0, "")
		return p.out.String()
	}
	first, office := c.place(), &place{name: "office", dir: filepath.Join(t.TempDir(), "office"), program: *olderProgram}
	first.program, c.members, c.offices = *olderProgram, []*place{first}, []*place{office}
	c.tellsAtLast(office)
	older("mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--dir", first.dir, "--province", smallProvince, "--machine", first.name,
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", "127.0.0.1:0")
	older("một mật khẩu\n", "new", "--dir", office.dir, "--commune", smallCommunes[0], "--officer", "Nông Thị Hoa", "--password-stdin")
	first.begun(t)
	office.begun(t)
	older(passphrase+"\n", "province", "certify", "--dir", first.dir, "--password-stdin")
	older("", "join", first.invited(t, smallCommunes[0]), "--yes", "--dir", office.dir)
	c.work()
	for _, program := range []string{"", *olderProgram, ""} {
		c.served("before the program is changed")
		c.withoutOffices(func() {
			first.kill()
			before := filepath.Join(t.TempDir(), said)
			c.must(os.WriteFile(before, []byte(older("", "dump", "--dir", first.dir)), 0o600))
			wantDumped(t, first, before)
			first.program = program
			c.must(first.run())
			c.hold(first)
		})
	}
	c.is(first, "alone")
	c.served("by this program")
	c.add(first)
	c.add(first)
	c.served("with three members")
	c.hold(c.members...)
	c.sound(c.members...)
	t.Logf("%d saves acknowledged, none lost", len(c.acked))
}

// TestMembersAgreeAfterFaults goes on through a restart of all members, and the loss of the store of the only one
// that has ever heard from the offline office.
func TestMembersAgreeAfterFaults(t *testing.T) {
	p := newBusyProvince(t)
	p.replaceRevoked(p.members[0])
	p.offerRelease(p.members[0])
	p.grow()
	p.agree("with three members")
	for _, m := range p.members {
		m.kill()
	}
	for _, m := range p.members {
		p.must(m.run())
	}
	p.whole()
	p.agree("after all were killed")
	p.wipe(p.members[0])
	p.back(p.members[0])
	p.agree("after the first was wiped")
	p.must(p.offline.run())
	eventually(t, "the office's return", func() error {
		var got struct{ Rules []struct{ Applied []string } }
		if err := p.members[2].page.ask("GET", "rules", nil, &got); err != nil || len(got.Rules[0].Applied) != 3 {
			return errors.Join(err, fmt.Errorf("%+v", got))
		}
		return nil
	})
	p.await("after the office's return", p.comparisons())
}
