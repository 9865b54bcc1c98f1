//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// newCentre founds a centre of one member, which certifies provinces at once.
func newCentre(t *testing.T) *cluster {
	t.Helper()
	first := server(t, t.TempDir(), "centre", "centre", "new", "--practice")
	c := &cluster{T: t, where: t.TempDir, level: "centre", members: []*place{first}, named: 1}
	c.tellsAtLast(first)
	return c
}

// centreOfThree founds a centre of three members. Its letters come from the first.
func centreOfThree(t *testing.T) *cluster {
	t.Helper()
	c := newCentre(t)
	c.growToThree()
	return c
}

func (c *cluster) growToThree() {
	c.Helper()
	for len(c.members) < 3 {
		c.add(c.members[0])
	}
}

// joinCentre enters a letter from the centre's first member at one of the province's members.
func (c *cluster) joinCentre(centre *cluster, at *place) {
	c.Helper()
	desk := centre.members[0]
	told(c.T, passphrase+"\n", "centre", "certify", "--dir", desk.dir, "--password-stdin")
	letter := desk.letterTo(c.T, testkit.Must(datadir.ReadConfig(at.dir)).Province.Code)
	command(c.T, "join", letter, "--yes", "--dir", at.dir, "--lang", "en").says(c.T, 0, "The province has joined")
}

// uplinksKnow waits until each of the province's members has an uplink of its own, which knows all of the centre's
// members and has synced with one. Any member of either can then be killed.
func (c *cluster) uplinksKnow(centre *cluster) {
	c.Helper()
	devices := map[crdt.Device]bool{}
	for _, p := range c.members {
		eventually(c.T, "the uplink of "+p.name, func() error {
			uplink, err := datadir.ReadPublic(filepath.Join(p.dir, "centre"))
			if err != nil {
				return err
			}
			var machines []province.ProvinceMachine
			err = centre.leader().page.ask("GET", "province/machines", nil, &machines)
			heard := slices.ContainsFunc(machines, func(m province.ProvinceMachine) bool {
				_, revoked := m.Cut.Get()
				return m.Device == uplink.Claims.Device.String() && m.LastHeardMS != nil && !revoked
			})
			if err != nil || !heard || len(uplink.Config.Peers) != len(centre.members) {
				return errors.Join(err, fmt.Errorf("it calls %+v, and the centre has %+v", uplink.Config.Peers, machines))
			}
			devices[uplink.Claims.Device] = true
			return nil
		})
	}
	testkit.Equal(c.T, "the number of distinct uplinks", len(devices), len(c.members))
}

// countsAt saves the province's nth petition, and waits until one of the centre's members counts exactly n.
func (c *cluster) countsAt(centre *place, n int) record {
	c.Helper()
	began := time.Now()
	petition := c.offices[0].petition(c.T, fmt.Sprint("PA-", n), "published", "2026-03-05", false)
	centre.shows(c.T, fmt.Sprintf("100%% in 1/3321; Tỉnh Lai Châu %d, 100%% in 1/38, silent 0", n))
	c.Logf("petition %d was counted at the centre after %v", n, time.Since(began).Round(time.Second))
	return petition
}

func TestUplinkSurvivesTheLossOfEitherLeader(t *testing.T) {
	t.Parallel()
	centre, province := newCentre(t), newCluster(t, 1, t.TempDir)
	province.grow()
	province.joinCentre(centre, province.but(province.leader())[0])
	centre.growToThree() // The letter's answer has named only the first member.
	province.uplinksKnow(centre)
	petition := province.countsAt(centre.leader(), 1)

	follower := province.but(province.leader())[1]
	_, code := follower.listed(t, "PA-1")
	told(t, "", "province", "send", "--list", code, "--dir", follower.dir)
	centre.leader().holdsSent(t, 1)

	dead := centre.leader()
	dead.kill()
	survivor := centre.but(dead)[0]
	province.countsAt(survivor, 2)
	eventuallySays(t, "the others serve the provinces. Bring it back; if it is gone for good: vungxa centre member remove",
		"centre", "member", "status", "--dir", survivor.dir)
	command(t, "centre", "member", "status", "--dir", follower.dir, "--lang", "en").says(t, 1, "use vungxa province")

	sender := province.leader()
	sender.kill()
	province.countsAt(survivor, 3)
	testkit.Must(province.offices[0].page.change("petitions", petition, values{"HanChe": true}))
	survivor.holdsSent(t, 0) // The new sender withdraws what the former one has sent.

	province.wipe(sender)
	province.back(sender) // Its new uplink is admitted while one of the centre's members is dead.
	province.uplinksKnow(centre)
	province.countsAt(survivor, 4)
}

// A machine that loses its power closes no connection, so the uplink has to notice the silence.
func TestUplinkLeavesAMemberOfTheCentreThatHangs(t *testing.T) {
	t.Parallel()
	centre, province := centreOfThree(t), newCluster(t, 1, t.TempDir)
	province.joinCentre(centre, province.members[0])
	province.uplinksKnow(centre)
	last := centre.members[2]
	told(t, "", "centre", "address", testkit.Must(datadir.ReadConfig(last.dir)).Sync, "--dir", last.dir)
	eventuallySays(t, "has connected to it", "centre", "address", "--dir", last.dir)

	hanging := centre.serving()
	testkit.Check(t, hanging.process.Process.Signal(syscall.SIGSTOP))
	province.countsAt(centre.but(hanging)[0], 1)
}

func TestUplinkSurvivesARestoreWithoutALetter(t *testing.T) {
	t.Parallel()
	centre, province := newCentre(t), newCluster(t, 1, t.TempDir)
	lost := province.members[0]
	province.joinCentre(centre, lost)
	province.countsAt(centre.members[0], 1)
	key, backups := filepath.Join(t.TempDir(), "recovery.key"), t.TempDir()
	told(t, "", "backup", "--dir", lost.dir, "--to", backups, "--new-recovery", key)
	province.countsAt(centre.members[0], 2)
	lost.kill()

	restored := province.place()
	told(t, "", "restore", "--dir", restored.dir, "--from", backups, "--identity", key)
	restored.begun(t)
	province.countsAt(centre.members[0], 3)
	before := testkit.Must(datadir.ReadPublic(filepath.Join(lost.dir, "centre")))
	after := testkit.Must(datadir.ReadPublic(filepath.Join(restored.dir, "centre")))
	if before.Claims.Device == after.Claims.Device || !before.Authority.Equal(after.Authority) {
		t.Error("the restored server must have a new uplink with the same office key")
	}
}

func TestUplinkOfAStolenMemberNeedsARevocationAndANewLetter(t *testing.T) {
	t.Parallel()
	centre, province := centreOfThree(t), newCluster(t, 1, t.TempDir)
	desk := centre.members[0]
	province.joinCentre(centre, province.members[0])
	province.grow() // The new members get the credentials with the province's data.
	province.uplinksKnow(centre)
	province.countsAt(desk, 1)

	stolen := province.members[2]
	stolen.kill()
	province.members = province.but(stolen)
	province.change(province.leader(), "remove", stolen.name).says(t, 0, "have the centre revoke")
	command(t, "revoke", "Tỉnh Lai Châu", "--reason", "mất máy chủ", "--dir", desk.dir, "--lang", "en").
		says(t, 0, "Revoked all uplinks of Tỉnh Lai Châu")
	for _, p := range province.members {
		eventuallySays(t, "join again by a new invitation", "province", "member", "status", "--dir", p.dir)
	}

	province.joinCentre(centre, province.but(province.leader())[0])
	province.uplinksKnow(centre)
	province.countsAt(desk, 2)
	old := testkit.Must(datadir.ReadPublic(filepath.Join(stolen.dir, "centre"))).Authority
	for _, p := range province.members {
		if old.Equal(testkit.Must(datadir.ReadPublic(filepath.Join(p.dir, "centre"))).Authority) {
			t.Errorf("%s still uses the stolen key", p.name)
		}
	}
}

// server is a province's or the centre's, founded and running.
func server(t *testing.T, dir, name string, founding ...string) *place {
	t.Helper()
	p := &place{name: name, dir: filepath.Join(dir, name)}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", append(founding, "--dir", p.dir, "--admin", "Lò Thị Mẫu",
		"--password-stdin", "--listen", ownAddress())...)
	p.begun(t)
	told(t, passphrase+"\n", founding[0], "certify", "--dir", p.dir, "--password-stdin") // so that nobody waits
	return p
}

// letterTo gives what stands on the centre's letter to a province.
func (p *place) letterTo(t *testing.T, province string) string {
	t.Helper()
	to := filepath.Join(t.TempDir(), "letters.html")
	command(t, "centre", "invite", province, "--dir", p.dir, "--to", to, "--lang", "en").says(t, 0,
		"Provinces invited: 1")
	b, err := os.ReadFile(to)
	found := typed.FindSubmatch(b)
	if err != nil || found == nil {
		t.Fatalf("no letter for %s: %v", province, err)
	}
	return string(found[1]) + string(found[2])
}

// petition saves one that was due on 10 March.
func (p *place) petition(t *testing.T, code, status, resolved string, restricted bool) record {
	t.Helper()
	r, err := p.page.create("petitions", values{
		"MaPhanAnh": code, "NoiDung": "lời riêng tư", "NguoiGui": "Hoàng Văn Kín", "TrangThai": status,
		"HanChe":       restricted,
		"NgayTiepNhan": "2026-03-04T03:00:00Z", "HanGiaiQuyet": "2026-03-10T03:00:00Z",
		"NgayGiaiQuyet": resolved + "T03:00:00Z",
	})
	testkit.Check(t, err)
	return r
}

// shows waits until the centre's overview of March reads so: the country, then each province.
func (p *place) shows(t *testing.T, want string) {
	t.Helper()
	eventually(t, "the overview of the country", func() error {
		var all overview.Explanation
		var each []overview.Office
		err := errors.Join(p.page.ask("GET", "/figures/petitions.on_time?period=2026-03", nil, &all),
			p.page.ask("GET", "/overview/communes?period=2026-03&figures=all.received,petitions.on_time", nil, &each))
		if err != nil || all.Card.Now.Value == nil {
			return errors.Join(err, errors.New("the country's figure is unknown"))
		}
		got := fmt.Sprintf("%g%% in %d/%d", *all.Card.Now.Value, all.Reach.Cover.Heard, all.Reach.Cover.Communes)
		for _, o := range each {
			if o.Values[1].Value == nil {
				return fmt.Errorf("nothing is known of %s", o.Name)
			}
			got += fmt.Sprintf("; %s %g, %g%% in %d/%d, silent %d", o.Name, *o.Values[0].Value, *o.Values[1].Value,
				o.Reach.Cover.Heard, o.Reach.Cover.Communes, len(o.Reach.Missing))
		}
		if got != want {
			return fmt.Errorf("it reads %q; want %q", got, want)
		}
		return nil
	})
}

func (p *place) holdsSent(t *testing.T, want int) {
	t.Helper()
	eventually(t, "the records at the centre", func() error {
		n, err := p.page.total("province_records", values{})
		if err == nil && n != want {
			err = fmt.Errorf("%d; want %d", n, want)
		}
		return err
	})
}

var listCode = regexp.MustCompile(`--list (\w+)`)

// listed gives the list that a province's administrator sees, and its code.
func (p *place) listed(t *testing.T, want string) (list, code string) {
	t.Helper()
	eventually(t, want+" in the list", func() error {
		if list = command(t, "province", "send", "--dir", p.dir).out.String(); !strings.Contains(list, want) {
			return errors.New(list)
		}
		return nil
	})
	return list, listCode.FindStringSubmatch(list)[1]
}
