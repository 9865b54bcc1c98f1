//go:build linux && integration

package systemtest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestLinksCashAndBirthsOutlastAFork(t *testing.T) {
	t.Parallel()
	current := testkit.Must(program())
	f := newForkedOffice(t, current, current)
	f.fork(1, 1)
}

// forkedOffice is a protected office whose main machine has its disk image put back, with one PC and the province.
type forkedOffice struct {
	*cluster
	province, main, pc *forkMachine
	today              time.Time
	mother             string // the resident to whose household the newborns are added
	tally              forkTally
}

// forkMachine is a node whose directory only its own release touches.
type forkMachine struct {
	*place
	t              *testing.T
	host, password string
}

func newForkedOffice(t *testing.T, pcProgram, provinceProgram string) *forkedOffice {
	f := &forkedOffice{cluster: &cluster{T: t}, today: time.Now().In(vietnam)}
	machine := func(name, program string) *forkMachine {
		m := &forkMachine{t: t, host: testkit.Loopback(), password: hoasPassword}
		m.place = &place{name: name, dir: filepath.Join(t.TempDir(), name), program: program}
		m.flags = []string{"--listen", "127.0.0.1:0", "--network", m.host}
		f.tellsAtLast(m.place)
		t.Cleanup(m.kill)
		return m
	}
	f.province, f.pc = machine("province", provinceProgram), machine("pc", pcProgram)
	f.main = machine("main", testkit.Must(program()))

	f.province.command(hoasPassword+"\n"+passphrase, "province", "new", "--province", smallProvince,
		"--admin", yearAdministrator, "--password-stdin", "--listen", f.province.host+":18740")
	testkit.MakeUnprotected(t, f.province.dir)
	f.start(f.province)
	wizard := f.main.wizard()
	f.must(wizard.ask("POST", "setup", values{
		"commune": smallCommunes[0], "officer": values{"name": yearAdministrator, "password": f.main.password},
		"sheet": (&guarded{t: t, page: f.main.page}).printSheet(), "shared": true,
	}, nil))
	f.main.signIn()
	f.province.do("POST", "province/certify", values{"passphrase": passphrase}, nil)
	var letters any
	f.province.do("POST", "province/invitations", values{"communes": smallCommunes[:1], "days": 3}, nil)
	f.province.do("POST", "province/letters", values{"communes": smallCommunes[:1]}, &letters)
	letter := typed.FindStringSubmatch(fmt.Sprint(letters))
	f.main.command(f.main.password, "join", letter[1]+letter[2], "--yes")
	f.main.signIn()
	f.main.do("PUT", "office/officers/"+yearHandle, values{
		"name": yearAdministrator, "roles": []string{"quan-tri", "mot-cua", "lanh-dao"}, "sees_residents": true,
	}, nil)
	f.addPC()
	f.importMother()
	f.check(f.main, f.pc, f.province)
	return f
}

func (f *forkedOffice) addPC() {
	f.pc.password = joinByCode(f.T, f.main.page, f.pc.wizard().ask, f.pc.name)
	f.pc.signIn()
	f.pc.password = sharedPassword
	f.pc.do("PUT", "session/password", values{"password": f.pc.password}, nil)
}

// fork has the main machine work for some days of which only the province hears, go back to its disk image, and work
// for others of which only the PC hears. It goes back once for each number in losing. All histories have the same kinds
// of work in the same order. The province then returns, and nothing is restarted after that.
func (f *forkedOffice) fork(winning int, losing ...int) {
	f.Logf("%d days of work against %d", winning, losing)
	f.stop(f.pc, f.main)
	image := f.copyOf(f.main.dir)
	f.start(f.main)
	for range winning {
		f.serveCitizens()
	}
	f.check(f.main, f.province)
	f.stop(f.province)

	for i, count := range losing {
		f.stop(f.main)
		if i > 0 {
			f.stop(f.pc)
		}
		f.replaceFiles(f.main.dir, image, true)
		f.start(f.main)
		var days []forkDay
		for range count {
			days = append(days, f.serveCitizens())
		}
		f.start(f.pc)
		for _, day := range days {
			f.followUp(day)
			// A later history gives way to the PC's at once, and is saved again before the colleague sees it.
			day.corrected.doubted, day.redated.doubted = i == 0, i == 0
		}
	}

	f.start(f.province)
	f.check(f.main, f.pc, f.province)
	f.followUp(f.serveCitizens())
	f.check(f.main, f.pc, f.province)
}

// copyOf keeps the holes in a running store's files, which are most of their size.
func (c *cluster) copyOf(dir string) string {
	to := filepath.Join(c.TempDir(), "copy")
	c.must(exec.Command("cp", "-r", "--sparse=always", dir, to).Run())
	return to
}

// replaceFiles puts a directory back, either as a copy, which the node notices, or as a disk image, which it can't.
func (c *cluster) replaceFiles(dir, from string, asImage bool) {
	const marker = "store.made" // A node recognises a copy by this file.
	old := c.copyOf(from)
	for _, file := range testkit.Must(os.ReadDir(dir)) {
		if !asImage || file.Name() != marker {
			c.must(os.RemoveAll(filepath.Join(dir, file.Name())))
		}
	}
	for _, file := range testkit.Must(os.ReadDir(old)) {
		if !asImage || file.Name() != marker {
			c.must(os.Rename(filepath.Join(old, file.Name()), filepath.Join(dir, file.Name())))
		}
	}
}

func (f *forkedOffice) start(machines ...*forkMachine) {
	for _, m := range machines {
		if m == f.province {
			f.must(m.run())
			continue
		}
		m.page = pageAt(m.launch().URL)
		f.must(m.page.ask("POST", "unlock", values{"password": m.password}, nil))
		m.signIn()
	}
}

func (f *forkedOffice) stop(machines ...*forkMachine) {
	for _, m := range machines {
		m.page.close()
		testkit.Equal(f.T, "the exit code of "+m.name, m.process.stop(f.T, syscall.SIGTERM), 0)
	}
}

// command runs a command of the machine's program, which must succeed.
func (m *forkMachine) command(input string, args ...string) {
	m.t.Helper()
	p := testkit.Must(start(exec.Command(m.program, append(args, "--dir", m.dir, "--lang", "en")...), input+"\n"))
	m.t.Cleanup(p.kill)
	if code := p.code(m.t); code != 0 {
		m.t.Fatalf("%s: %v: exit code %d: %s%s", m.name, args, code, &p.out, &p.err)
	}
}

func (m *forkMachine) launch() (printed struct{ URL, Setup string }) {
	m.process = testkit.Must(m.begin(append([]string{"run", "--json", "--dir", m.dir}, m.flags...)...))
	testkit.Check(m.t, m.process.tell(&printed))
	return printed
}

// wizard starts the program on an empty directory.
func (m *forkMachine) wizard() *page {
	url, secret, _ := strings.Cut(m.launch().Setup, "#setup=")
	m.page = pageAt(url)
	wizard := pageAt(url)
	wizard.http.Transport = withHeader{"X-Vungxa-Setup", secret}
	return wizard
}

func (m *forkMachine) signIn() { (&guarded{t: m.t, page: m.page}).signIn(m.password) }

// ask makes a request. The officer signs in again if a rollback has ended her session.
func (m *forkMachine) ask(method, path string, body, answer any) error {
	err := m.page.ask(method, path, body, answer)
	if refusedWith(err, http.StatusUnauthorized) {
		m.signIn()
		err = m.page.ask(method, path, body, answer)
	}
	if err != nil {
		return fmt.Errorf("%s: %s %s: %w", m.name, method, path, err)
	}
	return nil
}

// do makes a request that must succeed.
func (m *forkMachine) do(method, path string, body, answer any) {
	m.t.Helper()
	testkit.Check(m.t, m.ask(method, path, body, answer))
}
