//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	upgradeFrom     = flag.String("upgrade-from", "", "the program of the release to upgrade from")
	upgradeBeforeV1 = flag.Bool("upgrade-before-v1", false, "that release is f83b1fc, the last one before 1.0.0")
	upgradeTo       = flag.String("upgrade-to", "", "the program of this release")
)

// TestUpgrade has the last release found a centre, a province of three protected members, a protected office with a box
// and a laptop, and an unprotected second office. The machines are then upgraded, with a round of work after each
// step. All that any round has saved is checked again after every later one.
//
// The centre, the province, the box and the laptop form a chain. So two orders that begin with every other link of it
// put each pair of neighbours into both mixed states.
func TestUpgrade(t *testing.T) {
	if *upgradeFrom == "" || *upgradeTo == "" {
		t.Fatal("needs the programs of both releases: make upgrade")
	}
	useShippedProgram(t)
	t.Setenv("GOGC", "400") // The nodes start often, and their memory isn't measured here.
	t.Setenv("GOMEMLIMIT", "300MiB")
	const everything = "centre+province+box+laptop+second"
	if !*upgradeBeforeV1 {
		t.Run("organisations", upgradeOrganisations)
		t.Run("hamlets", upgradeHamlets)
	}
	t.Run("centre first and restore", func(t *testing.T) {
		t.Parallel()
		u := newUpgrade(t)
		// "member" is the province's first member alone, and "province" is all of them.
		for _, step := range []string{"centre+box", "member+laptop+second"} {
			u.install(thisRelease, step)
			u.work()
		}
		u.restoreProvince(u.members[2])
		u.work()
		u.checkAgreement()
	})
	t.Run("province first and rollback", func(t *testing.T) {
		t.Parallel()
		u := newUpgrade(t)
		for _, step := range []string{"province+laptop+second", everything} {
			u.install(thisRelease, step)
			u.work()
		}
		u.install(lastRelease, everything)
		u.work()
		u.install(thisRelease, everything)
		u.checkAgreement()
	})
}

// upgrade is a province and its centre, whose machines run either release.
type upgrade struct {
	*testing.T
	upgradeProgress
	members                     []*upgradeMachine
	centre, box, laptop, second *upgradeMachine
	returnAttachment            func()
}

// upgradeProgress is what the test has done so far, by its own count.
type upgradeProgress struct {
	round, disasters int
	expected         []expectation
	received         map[receivedKey]int
	fees, refunds    int      // in đồng, at the box's office
	passphrase       string   // of the province's key
	printedCodes     []string // the unused ones of the second factor, which all members share
}

type receivedKey struct{ commune, collection, month string }

// newUpgrade has the last release found all machines, and work for a round.
func newUpgrade(t *testing.T) *upgrade {
	u := foundUpgrade(t)
	u.work()
	return u
}

func foundUpgrade(t *testing.T) *upgrade {
	u, dir := &upgrade{T: t}, t.TempDir()
	u.received = map[receivedKey]int{}
	machine := func(name, commune, password string) *upgradeMachine {
		m := &upgradeMachine{
			place: &place{name: name, dir: filepath.Join(dir, name), program: *upgradeFrom},
			t:     t, progress: &u.upgradeProgress, commune: commune, password: password, host: testkit.Loopback(),
		}
		(&cluster{T: t}).tellsAtLast(m.place)
		t.Cleanup(m.kill)
		return m
	}
	u.centre = machine("centre", "", hoasPassword)
	u.box = machine("box", smallCommunes[0], hoasPassword)
	u.laptop = machine("laptop", smallCommunes[0], hoasSharedPassword)
	u.second = machine("second", smallCommunes[1], hoasPassword)
	for i := range 3 {
		u.members = append(u.members, machine(fmt.Sprint("member-", i+1), "", hoasPassword))
	}
	u.foundServers()
	u.foundOffices()
	return u
}

func (u *upgrade) offices() []*upgradeMachine  { return []*upgradeMachine{u.box, u.laptop, u.second} }
func (u *upgrade) province() []*upgradeMachine { return slices.Concat(u.members, u.offices()) }
func (u *upgrade) all() []*upgradeMachine      { return append(u.province(), u.centre) }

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
		"centre": {u.centre}, "member": u.members[:1], "province": u.members,
		"box": {u.box}, "laptop": {u.laptop}, "second": {u.second},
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
		waitForAnswer(u, "province/members", m.is, func(all struct{ State string }) bool {
			return all.State == "whole"
		})
	}
}

func (u *upgrade) foundServers() {
	u.centre.command(hoasPassword+"\n"+passphrase, "centre", "new", "--admin", upgradeOfficer, "--password-stdin",
		"--listen", u.centre.host+":18740")
	first, papers := u.members[0], u.TempDir()
	first.command(strings.Join([]string{smallProvince, upgradeOfficer, hoasPassword, first.host, ""}, "\n"),
		"province", "setup", "--to", papers, "--machine", first.name, "--listen", first.host+":18740")
	first.secrets.Code, u.passphrase = onDocument(u.T, papers, "sheet"), onDocument(u.T, papers, "passphrase")
	first.secrets.Key = string(testkit.Must(os.ReadFile(filepath.Join(papers, "vungxa-key"))))
	u.start(u.centre, first)
	u.centre.do("POST", "province/certify", values{"passphrase": passphrase}, nil)
	first.join(u.centre, smallProvince)
	for i, m := range u.members[1:] {
		var invited members.InvitationCode
		testkit.Check(u.T, first.command(first.secret()+"\n"+u.passphrase,
			"province", "member", "add", "--json", "--password-stdin").tell(&invited))
		testkit.Check(u.T, m.command("", "province", "member", "join", invited.Code, "--json", "--machine", m.name,
			"--listen", m.host+":18740").tell(&m.secrets))
		u.start(m)
		u.awaitMembers(u.members[:i+2])
	}
}

func (u *upgrade) foundOffices() {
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
		if m == u.box {
			u.returnAttachment = u.loseAttachment()
		}
		m.join(u.members[0], m.commune)
		m.signIn(m.password)
	}
	u.laptop.signIn(joinByCode(u.T, u.box.page, u.laptop.wizard().ask, u.laptop.name))
	u.laptop.do("PUT", "session/password", values{"password": u.laptop.password}, nil)
	protected := u.box.inOfficeOrProvince
	expectAnswer(u, "protection", protected, func(state struct{ Protected bool }) bool { return state.Protected })
	awaitSheet(u.T, u.box.page, 1)
}

// restoreProvince has a member on the last release back itself up, and work on. All members are then lost, and this
// release restores that one.
func (u *upgrade) restoreProvince(m *upgradeMachine) {
	u.Logf("restoring the province from a backup of %s", m.name)
	backups := &workingDay{cluster: &cluster{T: u.T}, drive: testkit.OtherDisk(u.T)}
	backups.backUp(m.place)
	u.round++
	u.direct(m, u.box)
	u.editAndAttach(u.laptop, u.box)
	u.erase(u.box, u.laptop)
	u.settle()
	u.stop(u.members...)

	testkit.Check(u.T, os.RemoveAll(m.dir))
	u.members, m.program = []*upgradeMachine{m}, thisRelease.program()
	m.command(m.secret(), "restore", "--from", filepath.Dir(backups.journals()[0]), "--password-stdin").
		says(u.T, 0, "The later decisions are back")
	added := m.command(m.secret(), "keys", "add", "environment", "--password-stdin", "--json")
	testkit.Check(u.T, added.tell(&m.secrets))
	m.launch()
	testkit.Check(u.T, m.process.tell(&struct{}{}))
	eventually(u.T, "the loss of the majority", func() error {
		var members struct{ State string }
		if err := m.command("", "province", "member", "status", "--json").tell(&members); members.State != "lost" {
			return errors.Join(err, fmt.Errorf("the state is %q", members.State))
		}
		return nil
	})
	m.command(m.secret()+"\n"+u.passphrase, "province", "member", "recover", "--yes", "--password-stdin")
	m.open()
	m.awaitIndex()
	u.settle()
}
