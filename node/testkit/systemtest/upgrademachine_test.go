//go:build linux && integration && ondemand

package systemtest

import (
	"cmp"
	"encoding/base32"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

const upgradeOfficer = "Nông Thị Hoa"

type upgradeRelease string

const lastRelease, thisRelease upgradeRelease = "the last release", "this release"

func (r upgradeRelease) program() string {
	if r == lastRelease {
		return *upgradeFrom
	}
	return *upgradeTo
}

// upgradeMachine is a node whose directory only its installed program touches.
type upgradeMachine struct {
	*place
	t              *testing.T
	commune        string // empty at a server
	host, password string
	secrets        serverSecrets // a member's
	progress       *upgradeProgress
}

// secret returns what a command asks for. At a member that is the recovery sheet, which needs no second factor.
func (m *upgradeMachine) secret() string { return cmp.Or(m.secrets.Code, m.password) }

func (m *upgradeMachine) upgraded() bool { return m.program != *upgradeFrom }

// atLeastV1 reports whether the machine runs 1.0.0 or later, and so has refunds, ranges and the portal's lists.
func (m *upgradeMachine) atLeastV1() bool { return m.upgraded() || !*upgradeBeforeV1 }

// versionOfProgram returns the version that a program prints.
func versionOfProgram(program string) string {
	return strings.Fields(string(testkit.Must(exec.Command(program, "version").Output())))[1]
}

// command runs a command of the installed program, which must succeed.
func (m *upgradeMachine) command(input string, args ...string) *process {
	m.t.Helper()
	p := testkit.Must(start(exec.Command(m.program, append(args, "--dir", m.dir, "--lang", "en")...), input+"\n"))
	m.t.Cleanup(p.kill)
	if code := p.code(m.t); code != 0 {
		m.t.Fatalf("%s: %v: exit code %d: %s%s", m.name, args, code, &p.out, &p.err)
	}
	return p
}

// launch starts the program. A member gets its key as it would from systemd.
func (m *upgradeMachine) launch() {
	args := []string{m.program, "run", "--json", "--dir", m.dir, "--listen", "127.0.0.1:0", "--network", m.host}
	if isMember(m) {
		credentials := m.t.TempDir()
		testkit.Check(m.t, os.WriteFile(filepath.Join(credentials, "vungxa-key"), []byte(m.secrets.Key), 0o600))
		args = slices.Insert(args, 0, "CREDENTIALS_DIRECTORY="+credentials)
	}
	m.process = testkit.Must(start(exec.Command("env", args...), ""))
}

// join takes an office into the province, or the province into the centre.
func (m *upgradeMachine) join(server *upgradeMachine, code string) {
	var letters any
	server.do("POST", "province/invitations", values{"communes": []string{code}, "days": 3}, nil)
	server.do("POST", "province/letters", values{"communes": []string{code}}, &letters)
	letter := typed.FindStringSubmatch(fmt.Sprint(letters))
	m.command(m.secret(), "join", letter[1]+letter[2], "--yes").says(m.t, 0, "has joined")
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
	testkit.Equal(m.t, m.name+" starts locked", printed.Locked, m.commune == smallCommunes[0])
	if printed.Locked {
		testkit.Check(m.t, m.page.ask("POST", "unlock", values{"password": m.password}, nil))
	}
	m.beginSession()
}

func (m *upgradeMachine) beginSession() {
	m.signIn(m.password)
	if isMember(m) {
		m.giveSecondFactor()
	}
}

// giveSecondFactor completes a sign-in with a printed code, and gets new ones if none is left.
func (m *upgradeMachine) giveSecondFactor() {
	if codes := m.progress.printedCodes; len(codes) > 0 {
		eventually(m.t, "the second factor at "+m.name, func() error { // It needs a majority of the members.
			err := m.page.ask("POST", "session/second-factor", values{"code": codes[0]}, nil)
			if refusedWith(err, http.StatusUnauthorized) {
				// A member that has just started ends her sessions when it hears of a factor that another has enrolled.
				m.signIn(m.password)
			}
			return err
		})
		m.progress.printedCodes = codes[1:]
	}
	if len(m.progress.printedCodes) == 0 {
		var enrolled struct {
			Key   string
			Codes []string
		}
		testkit.Check(m.t, m.page.ask("POST", "session/second-factor/key", values{"password": m.password}, &enrolled))
		code := testkit.TOTP(testkit.Must(base32.StdEncoding.DecodeString(enrolled.Key)), time.Now())
		testkit.Check(m.t, m.page.ask("PUT", "session/second-factor/key", values{"code": code}, &enrolled))
		m.progress.printedCodes = enrolled.Codes
	}
}

func (m *upgradeMachine) signIn(password string) { (&guarded{t: m.t, page: m.page}).signIn(password) }

func (m *upgradeMachine) shutDown() {
	m.page.close()
	testkit.Equal(m.t, "the exit code of "+m.name, m.process.stop(m.t, syscall.SIGTERM), 0)
}

// ask makes a request. The officer signs in again if idleness or a new second factor has ended her session.
func (m *upgradeMachine) ask(method, path string, body, answer any) error {
	err := m.page.ask(method, path, body, answer)
	if refusedWith(err, http.StatusUnauthorized) {
		m.t.Logf("signing in again at %s", m.name)
		m.beginSession()
		err = m.page.ask(method, path, body, answer)
	}
	return err
}

// settled is like a place's, but first renews a session that has ended while the test worked at other machines.
func (m *upgradeMachine) settled() error {
	if err := m.ask("GET", "node", nil, nil); err != nil {
		return err
	}
	return m.place.settled()
}

// do makes a request that must succeed.
func (m *upgradeMachine) do(method, path string, body, answer any) {
	m.t.Helper()
	if err := m.ask(method, path, body, answer); err != nil {
		m.t.Fatalf("%s: %s %s: %v", m.name, method, path, err)
	}
}

// create saves a new record, and returns its path.
func (m *upgradeMachine) create(collection string, v values) string {
	m.t.Helper()
	var r record
	path := "collections/" + collection + "/records"
	m.do("POST", path, values{"values": v}, &r)
	m.count(collection, r)
	return path + "/" + r.ID
}

// count notes a new record for the figures of its month.
func (m *upgradeMachine) count(collection string, r record) {
	dates := map[string]string{"dossiers": "NgayTiepNhan", "petitions": "NgayTiepNhan", "tasks": "NgayGiao"}
	if field, counted := dates[collection]; counted {
		m.progress.received[receivedKey{m.commune, collection, monthOf(r.Values[field])}]++
	}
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
	if err := m.ask("GET", path, nil, &r); err != nil {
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
		err := m.ask("GET", "node", nil, &s)
		for _, view := range s.Views {
			if view["state"] != "ready" {
				return fmt.Errorf("it has %v", view)
			}
		}
		return err
	})
}
