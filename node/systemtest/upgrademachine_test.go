//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

const upgradeOfficer = "Nông Thị Hoa"

type upgradeRelease string

const lastRelease, thisRelease upgradeRelease = "the last release", "this release"

func (r upgradeRelease) program() string {
	if r == lastRelease {
		return *upgradeFrom
	}
	return testkit.Must(program())
}

// upgradeMachine is a node whose directory only its installed program touches.
type upgradeMachine struct {
	*place
	t              *testing.T
	commune        string // empty at the province
	host, password string
}

func (m *upgradeMachine) upgraded() bool { return m.program != *upgradeFrom }

// command runs a command of the installed program, which must succeed.
func (m *upgradeMachine) command(input string, args ...string) *process {
	m.t.Helper()
	p := testkit.Must(start(exec.Command(m.program, append(args, "--dir", m.dir, "--lang", "en")...), input+"\n"))
	m.t.Cleanup(p.kill)
	p.says(m.t, 0, "")
	return p
}

func (m *upgradeMachine) launch() {
	m.process = testkit.Must(m.begin("run", "--json", "--dir", m.dir, "--listen", "127.0.0.1:0", "--network", m.host))
}

// wizard starts the program on an empty directory.
func (m *upgradeMachine) wizard() *page {
	m.launch()
	var printed struct{ Setup string }
	testkit.Check(m.t, m.process.tell(&printed))
	url, secret, _ := strings.Cut(printed.Setup, "#setup=")
	m.page = pageAt(url)
	wizard := pageAt(url)
	wizard.http.Transport = withHeader{"X-Vungxa-Setup", secret}
	return wizard
}

// open waits for the launched program, unlocks it if it is protected, and signs in.
func (m *upgradeMachine) open() {
	var printed struct {
		URL    string
		Locked bool
	}
	testkit.Check(m.t, m.process.tell(&printed))
	m.page = pageAt(printed.URL)
	if printed.Locked {
		m.do("POST", "unlock", values{"password": m.password}, nil)
	}
	if m.commune == "" {
		testkit.Check(m.t, m.signInWith(m.process))
		return
	}
	m.signIn(m.password)
}

func (m *upgradeMachine) signIn(password string) { (&guarded{t: m.t, page: m.page}).signIn(password) }

func (m *upgradeMachine) shutDown() {
	m.page.close()
	testkit.Equal(m.t, "the exit code of "+m.name, m.process.stop(m.t, syscall.SIGTERM), 0)
}

// do makes a request that must succeed.
func (m *upgradeMachine) do(method, path string, body, answer any) {
	m.t.Helper()
	if err := m.page.ask(method, path, body, answer); err != nil {
		m.t.Fatalf("%s: %s %s: %v", m.name, method, path, err)
	}
}

// create saves a new record, and returns its path.
func (m *upgradeMachine) create(collection string, v values) string {
	m.t.Helper()
	var r record
	path := "collections/" + collection + "/records"
	m.do("POST", path, values{"values": v}, &r)
	return path + "/" + r.ID
}

// read waits until a record has arrived with the given values.
func (m *upgradeMachine) read(path string, want values) (r record) {
	m.t.Helper()
	eventually(m.t, path+" at "+m.name, func() (err error) {
		r, err = m.lookUp(path, want)
		return err
	})
	return r
}

// lookUp returns a record, and an error unless it has the given values.
func (m *upgradeMachine) lookUp(path string, want values) (r record, err error) {
	if err := m.page.ask("GET", path, nil, &r); err != nil {
		return r, err
	}
	for field, value := range want {
		if r.Values[field] != value && !r.holds(field, value) {
			return r, fmt.Errorf("%s is %v, want %v", field, r.Values[field], value)
		}
	}
	return r, nil
}

func (m *upgradeMachine) edit(path string, v values) {
	m.t.Helper()
	m.do("PATCH", path, values{"version": m.read(path, nil).Version, "values": v}, nil)
}

func (m *upgradeMachine) move(path, move string, v values) {
	m.t.Helper()
	m.do("POST", path+"/moves/"+move, values{"version": m.read(path, nil).Version, "values": v}, nil)
}

// awaitIndex waits for the index and the figures, which another release rebuilds.
func (m *upgradeMachine) awaitIndex() {
	eventually(m.t, "the index at "+m.name, func() error {
		var s struct{ Views []values }
		err := m.page.ask("GET", "node", nil, &s)
		for _, view := range s.Views {
			if view["state"] != "ready" {
				return fmt.Errorf("it has %v", view)
			}
		}
		return err
	})
}
