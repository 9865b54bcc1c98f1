//go:build linux && integration && ondemand

package systemtest

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

var upgradeFrom = flag.String("upgrade-from", "", "the program of the release a8faf07")

// TestUpgrade has the last release found a province of three members, a protected office with a box and a laptop, and a
// second office. Copies of it are then upgraded in every order, with a round of work after each step.
func TestUpgrade(t *testing.T) {
	if *upgradeFrom == "" {
		t.Fatal("needs the program of the last release: make upgrade")
	}
	useShippedProgram(t)
	dir, archive := filepath.Join(t.TempDir(), "machines"), filepath.Join(t.TempDir(), "founded.tar")
	founded := newUpgrade(t, dir)
	founded.found()
	founded.work()
	founded.stop(founded.all()...)
	tar(t, "-cSf", archive, "--exclude=ballast", "-C", dir, ".")
	resume := func(t *testing.T) *upgrade {
		testkit.Check(t, os.RemoveAll(dir))
		u := newUpgrade(t, dir)
		tar(t, "-xf", archive, "-C", dir)
		u.round, u.expected = founded.round, slices.Clone(founded.expected)
		u.start(u.all()...)
		return u
	}

	// "member" is the province's first member alone, and "province" is all of them.
	for _, order := range []string{
		"member,province,box,laptop+second",
		"province,laptop,box+second",
		"box+second,province,laptop",
		"box,laptop,province+second",
		"laptop+second,province,box",
		"laptop,box+second,province",
	} {
		t.Run(order, func(t *testing.T) {
			u := resume(t)
			for step := range strings.SplitSeq(order, ",") {
				u.install(thisRelease, step)
				u.work()
			}
			u.checkAgreement()
		})
	}
	t.Run("rollback", func(t *testing.T) {
		const everything = "province+box+laptop+second"
		u := resume(t)
		u.install(thisRelease, everything)
		u.work()
		u.install(lastRelease, everything)
		u.work()
		u.install(thisRelease, everything)
		u.work()
		u.checkAgreement()
	})
}

// upgrade is a province whose machines run either release.
type upgrade struct {
	*testing.T
	members             []*upgradeMachine
	box, laptop, second *upgradeMachine

	round              int
	expected           []expectation
	sentClockHours     bool
	signedAfterUpgrade []string // the ids of outgoing documents
}

func newUpgrade(t *testing.T, dir string) *upgrade {
	testkit.Check(t, os.MkdirAll(dir, 0o700))
	machine := func(name, commune, password string) *upgradeMachine {
		m := &upgradeMachine{
			place: &place{name: name, dir: filepath.Join(dir, name), program: *upgradeFrom},
			t:     t, commune: commune, password: password, host: testkit.Loopback(),
		}
		(&cluster{T: t}).tellsAtLast(m.place)
		t.Cleanup(m.kill)
		return m
	}
	u := &upgrade{
		T: t, box: machine("box", smallCommunes[0], hoasPassword),
		laptop: machine("laptop", smallCommunes[0], hoasSharedPassword),
		second: machine("second", smallCommunes[1], hoasPassword),
	}
	for i := range 3 {
		u.members = append(u.members, machine(fmt.Sprint("member-", i+1), "", hoasPassword))
	}
	return u
}

func (u *upgrade) offices() []*upgradeMachine { return []*upgradeMachine{u.box, u.laptop, u.second} }
func (u *upgrade) all() []*upgradeMachine     { return slices.Concat(u.members, u.offices()) }

func (u *upgrade) start(machines ...*upgradeMachine) {
	for _, m := range machines {
		m.launch()
	}
	for _, m := range machines {
		m.open()
	}
}

func (u *upgrade) stop(machines ...*upgradeMachine) {
	for _, m := range machines {
		m.shutDown()
	}
}

// install restarts machines with a release, one after another. Their names are joined by "+".
func (u *upgrade) install(release upgradeRelease, names string) {
	byName := map[string][]*upgradeMachine{
		"member": u.members[:1], "province": u.members, "box": {u.box}, "laptop": {u.laptop}, "second": {u.second},
	}
	u.Logf("installing %s on %s", release, names)
	for name := range strings.SplitSeq(names, "+") {
		for _, m := range byName[name] {
			if m.program != release.program() {
				u.stop(m)
				m.program = release.program()
				u.start(m)
				u.awaitMembers(u.members)
				m.awaitIndex()
			}
		}
	}
}

func (u *upgrade) awaitMembers(members []*upgradeMachine) {
	for _, m := range members {
		(&cluster{T: u.T}).is(m.place, "whole")
	}
}

func (u *upgrade) found() {
	first := u.members[0]
	first.command(hoasPassword+"\n"+passphrase, "province", "new", "--province", smallProvince, "--machine", first.name,
		"--admin", upgradeOfficer, "--password-stdin", "--listen", first.host+":18740")
	u.start(first)
	for i, m := range u.members[1:] {
		var invited daemon.MemberInvited
		add := first.command(passphrase, "province", "member", "add", "--json", "--password-stdin")
		testkit.Check(u.T, add.tell(&invited))
		m.command("", "province", "member", "join", invited.Code, "--machine", m.name, "--listen", m.host+":18740")
		u.start(m)
		u.awaitMembers(u.members[:i+2])
	}
	first.do("POST", "province/certify", values{"passphrase": passphrase}, nil)

	for _, m := range []*upgradeMachine{u.box, u.second} {
		wizard := m.wizard()
		founding := values{"commune": m.commune, "officer": values{"name": upgradeOfficer, "password": m.password}}
		if m == u.box {
			founding["sheet"], founding["shared"] = (&guarded{t: u.T, page: m.page}).printSheet(), true
		}
		testkit.Check(u.T, wizard.ask("POST", "setup", founding, nil))
		m.signIn(m.password)
		m.do("PUT", "office/officers/"+hoa, values{
			"name": upgradeOfficer, "roles": []string{"quan-tri", "mot-cua", "lanh-dao"}, "sees_residents": true,
		}, nil)
		m.do("POST", "office/officers", values{"name": "Lò Văn Nam", "roles": []string{"mot-cua"}}, nil)
		var letters any
		first.do("POST", "province/invitations", values{"communes": []string{m.commune}, "days": 3}, nil)
		first.do("POST", "province/letters", values{"communes": []string{m.commune}}, &letters)
		letter := typed.FindStringSubmatch(fmt.Sprint(letters))
		m.command(m.password, "join", letter[1]+letter[2], "--yes")
		m.signIn(m.password)
	}
	u.laptop.signIn(joinByCode(u.T, u.box.page, u.laptop.wizard().ask, u.laptop.name))
	u.laptop.do("PUT", "session/password", values{"password": u.laptop.password}, nil)
	wantProtection(u.T, u.laptop.page, true, "")
	awaitSheet(u.T, u.box.page, 1)
}
