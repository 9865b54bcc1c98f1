//go:build linux && integration

package systemtest

import (
	"bufio"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	hoa          = "nong-thi-hoa"
	hoasPassword = "mùa lúa chín vàng"
)

// guarded is a protected machine.
type guarded struct {
	t       *testing.T
	dir     string
	sheet   string
	process *process
	page    *page
}

func pageAt(url string) *page {
	return &page{url: url, http: http.Client{Timeout: patience, Transport: &http.Transport{}}}
}

// start runs the program. A machine that has stored its address on the office's network keeps it.
func (g *guarded) start(flags ...string) {
	args := []string{"run", "--json", "--dir", g.dir, "--listen", "127.0.0.1:0", "--network", testkit.Loopback()}
	g.process = spawn(g.t, append(args, flags...)...)
}

// wizard starts the program on an empty directory, and returns a function that calls the wizard's routes.
func (g *guarded) wizard(flags ...string) func(method, path string, body, answer any) error {
	var printed struct{ Setup string }
	g.start(flags...)
	testkit.Check(g.t, g.process.tell(&printed))
	url, secret, _ := strings.Cut(printed.Setup, "#setup=")
	g.page = pageAt(url)
	setup := pageAt(url)
	setup.http.Transport = withHeader{"X-Vungxa-Setup", secret}
	return setup.ask
}

// foundForPractice founds an office without a recovery sheet, as only a program that was started for practice does.
func (g *guarded) foundForPractice() {
	founding := values{"commune": "01290", "officer": values{"name": "Nông Thị Hoa", "password": hoasPassword}}
	testkit.Check(g.t, g.wizard("--practice")("POST", "setup", founding, nil))
}

type withHeader struct{ name, value string }

func (h withHeader) RoundTrip(r *http.Request) (*http.Response, error) {
	r.Header.Set(h.name, h.value)
	return (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
}

// printSheet draws a code, and returns it as the API takes it after it was typed back.
func (g *guarded) printSheet() values {
	var drawn struct{ Code string }
	testkit.Check(g.t, g.page.ask("GET", "recovery/new-code", nil, &drawn))
	g.sheet = drawn.Code
	return values{"code": drawn.Code, "typed": strings.ReplaceAll(drawn.Code, "-", " ")}
}

// foundProtected founds an office as the page's wizard does.
func foundProtected(t *testing.T) *guarded {
	g := &guarded{t: t, dir: filepath.Join(t.TempDir(), "office")}
	ask := g.wizard()
	officer := values{"name": "Nông Thị Hoa", "password": hoasPassword}
	testkit.Check(t, ask("POST", "setup", values{"commune": "01290", "officer": officer, "sheet": g.printSheet()}, nil))
	g.signIn(hoasPassword)
	return g
}

func (g *guarded) signIn(password string) {
	g.t.Helper()
	eventually(g.t, "a sign-in", func() error { return g.page.enter(values{"officer": hoa, "password": password}) })
}

// startLocked starts the machine again, and checks that it shows nothing.
func (g *guarded) startLocked() {
	g.t.Helper()
	if g.process != nil {
		g.process.stop(g.t, syscall.SIGTERM)
	}
	var printed struct {
		URL    string
		Locked bool
	}
	g.start()
	testkit.Check(g.t, g.process.tell(&printed))
	if g.page = pageAt(printed.URL); !printed.Locked {
		g.t.Fatalf("it isn't locked: %s", g.process.out.String())
	}
	wantStatus(g.t, http.StatusUnauthorized, g.page.ask("GET", "officers", nil, nil))
}

func wantStatus(t *testing.T, status int, err error) {
	t.Helper()
	if refusal, ok := errors.AsType[*problem](err); !ok || refusal.Status != status {
		t.Fatalf("%v; want the status %d", err, status)
	}
}

// recoverBy unlocks the machine with a code, and gives its administrator a new password.
func (g *guarded) recoverBy(code, password string) {
	g.t.Helper()
	testkit.Check(g.t, g.page.ask("POST", "unlock", values{"code": code}, nil))
	var recovered struct {
		Code string `json:"sign_in_code"`
	}
	eventually(g.t, "a sign-in code", func() error {
		return g.page.ask("POST", "recovery", values{"code": code}, &recovered)
	})
	testkit.Check(g.t, g.page.enter(values{"code": recovered.Code}))
	testkit.Check(g.t, g.page.ask("PUT", "session/password", values{"password": password}, nil))
}

func (g *guarded) unlock(password string) {
	g.t.Helper()
	testkit.Check(g.t, g.page.ask("POST", "unlock", values{"password": password}, nil))
	g.signIn(password)
}

func (g *guarded) place() *place { return &place{name: "office", dir: g.dir, page: g.page} }

func wantProtection(t *testing.T, p *page, protected bool) {
	t.Helper()
	eventually(t, "the state of protection", func() error {
		var got struct{ Protected bool }
		err := p.ask("GET", "protection", nil, &got)
		if err == nil && got.Protected != protected {
			err = fmt.Errorf("it is %+v", got)
		}
		return err
	})
}

// given runs a command with some input, and waits for its end.
func given(t *testing.T, input string, args ...string) *process {
	t.Helper()
	p, err := beginWith(input, append(args, "--lang", "en")...)
	testkit.Check(t, err)
	t.Cleanup(p.kill)
	p.code(t)
	return p
}

func TestAThiefGetsNothingFromACopyOrABackup(t *testing.T) {
	t.Parallel()
	const citizen = "Nông Văn Mẫu"
	g := foundProtected(t)
	dossier := g.place().dossier(t, citizen)
	g.process.stop(t, syscall.SIGTERM)
	backups := filepath.Join(t.TempDir(), "backups")
	given(t, hoasPassword+"\n", "backup", "--dir", g.dir, "--to", backups, "--password-stdin").says(t, 0, "Backed up")

	stolen := &guarded{t: t, dir: filepath.Join(t.TempDir(), "stolen")}
	testkit.Check(t, os.CopyFS(stolen.dir, os.DirFS(g.dir)))
	out := filepath.Join(t.TempDir(), "out")
	for _, args := range [][]string{
		{"dump", "--dir", stolen.dir},
		{"export", "--collection", "dossiers", "--dir", stolen.dir, out + ".csv"},
		{"keys", "add", "password", "--dir", stolen.dir},
		{"restore", "--from", backups, "--dir", out},
	} {
		given(t, "", args...).says(t, 1, "this store opens with a password")
		given(t, "a thief's guess\n", append(args, "--password-stdin")...).says(t, 1, "password is wrong")
	}
	given(t, "", "signin", "--dir", stolen.dir).says(t, 1, "is not running")
	stolen.startLocked()
	given(t, "", "signin", "--dir", stolen.dir).says(t, 1, "machine is locked")
	wantStatus(t, http.StatusUnauthorized, stolen.page.ask("POST", "unlock", values{"password": "a guess"}, nil))
	wantStatus(t, http.StatusUnauthorized, stolen.page.ask("POST", "recovery", values{"code": g.sheet}, nil))

	// The owner types one password for a command, and restores with it or with the sheet.
	given(t, hoasPassword+"\n", "dump", "--dir", g.dir, "--password-stdin").says(t, 0, citizen)
	given(t, hoasPassword+"\n", "keys", "add", "none", "--dir", g.dir, "--password-stdin").says(t, 1, "is protected")
	given(t, hoasPassword+"\n", "restore", "--from", backups, "--dir", out, "--keys", g.dir, "--password-stdin").
		says(t, 1, "--keys needs the recovery sheet")
	given(t, g.sheet+"\n", "verify", "--backup", backups, "--password-stdin").says(t, 0, "")
	for _, secret := range []string{hoasPassword, g.sheet} {
		restored := &guarded{t: t, dir: filepath.Join(t.TempDir(), "restored")}
		given(t, secret+"\n", "restore", "--from", backups, "--dir", restored.dir, "--password-stdin").
			says(t, 0, "Restored")
		restored.startLocked()
		testkit.Check(t, restored.page.ask("POST", "unlock", values{"code": g.sheet}, nil))
		restored.signIn(hoasPassword)
		restored.place().has(t, dossier)
	}

	// A backup that has lost its key file is still a protected one.
	testkit.Check(t, os.Remove(filepath.Join(backups, "keys")))
	byKeys := []string{"restore", "--from", backups, "--dir", out, "--keys", g.dir, "--password-stdin"}
	given(t, hoasPassword+"\n", byKeys...).says(t, 1, "--keys needs the recovery sheet")
	given(t, g.sheet+"\n", byKeys...).code(t) // Nobody types the new sheet back.
	if _, err := os.Stat(filepath.Join(out, "keys")); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a copy was made without a recovery sheet: %v", err)
	}
}

func TestTheWizardJudgesAPasswordBeforeAnythingIsFounded(t *testing.T) {
	t.Parallel()
	ask := (&guarded{t: t, dir: filepath.Join(t.TempDir(), "office")}).wizard()
	for password, want := range map[string]bool{"nongthihoa1990": true, hoasPassword: false} {
		var verdict struct{ Guessable bool }
		officer := values{"name": "Nông Thị Hoa", "password": password}
		if err := ask("POST", "setup/password-check", officer, &verdict); err != nil || verdict.Guessable != want {
			t.Errorf("%q: %+v, %v", password, verdict, err)
		}
	}
}

func TestOnlyAnAdministratorChangesTheSlots(t *testing.T) {
	t.Parallel()
	const clerks, further = "đồi chè xanh ngát", "một câu khác hẳn\n"
	g := foundProtected(t)
	var hired struct{ Code string }
	testkit.Check(t, g.page.ask("POST", "office/officers", values{"name": "Mai", "roles": []string{"mot-cua"}}, &hired))
	clerk := pageAt(g.page.url)
	testkit.Check(t, clerk.enter(values{"code": hired.Code}))
	testkit.Check(t, clerk.ask("PUT", "session/password", values{"password": clerks}, nil))
	keys := func(input string, args ...string) *process {
		return given(t, input, append([]string{"keys"}, append(args, "--dir", g.dir, "--password-stdin")...)...)
	}
	const refusal = "not the password of any administrator"

	keys(clerks+"\n"+further, "add", "password").says(t, 1, refusal)
	keys(hoasPassword+"\n"+further, "add", "password", "--label", "safe").says(t, 0, "safe")
	g.process.stop(t, syscall.SIGTERM)
	for _, args := range [][]string{{"remove", "1"}, {"password", "--slot", "1"}, {"rotate", "--drop"}} {
		keys(clerks+"\n"+further, args...).says(t, 1, refusal)
	}
	keys(clerks+"\n"+hoasPassword+"\n", "add", "environment").says(t, 0, "systemd")

	// A locked node can't check a password, but the sheet still serves.
	g.process = nil
	g.startLocked()
	keys(clerks+"\n"+further, "add", "password").says(t, 1, "not the recovery sheet's code")
	keys(g.sheet+"\n", "add", "environment").says(t, 0, "systemd")
}

func TestAForgottenPasswordIsReplacedWithTheSheet(t *testing.T) {
	t.Parallel()
	const chosen = "đồi chè xanh ngát"
	g := foundProtected(t)
	dossier, first := g.place().dossier(t, "Nông Văn Mẫu"), g.sheet
	renewal := values{"password": hoasPassword, "sheet": g.printSheet()}
	testkit.Check(t, g.page.ask("PUT", "protection/sheet", renewal, nil))
	wantStatus(t, http.StatusUnauthorized, g.page.ask("POST", "recovery", values{"code": first}, nil))
	g.process.stop(t, syscall.SIGTERM)
	config, err := datadir.ReadConfig(g.dir)
	testkit.Check(t, err)
	config.Protected = false // Editing node.json switches nothing off.
	testkit.Check(t, config.Write(g.dir))
	g.startLocked()
	g.recoverBy(g.sheet, chosen)
	g.startLocked()
	wantStatus(t, http.StatusUnauthorized, g.page.ask("POST", "unlock", values{"password": hoasPassword}, nil))
	g.unlock(chosen)
	g.place().has(t, dossier)
}

func TestAProvinceRequiresProtectionAndRecoversALostSheet(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	province := &place{name: "province", dir: filepath.Join(dir, "province")}
	foundUnprotectedProvince(t, province.dir, "04", ownAddress())
	province.begun(t)
	office := &place{name: "office", dir: filepath.Join(dir, "office")}
	told(t, hoasPassword+"\n", "new", "--practice", "--dir", office.dir, "--commune", "01290",
		"--officer", "Nông Thị Hoa", "--password-stdin")
	testkit.MakeUnprotected(t, office.dir)
	office.begun(t)
	dossier := office.dossier(t, "Nông Văn Mẫu")
	wantProtection(t, office.page, false)
	told(t, "", "join", province.invited(t, "01290"), "--yes", "--dir", office.dir)
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	office.joined(t)

	g := &guarded{t: t, dir: office.dir, page: office.page, process: office.process}
	g.signIn(hoasPassword)
	wrong := values{"password": "not hers at all", "sheet": g.printSheet()}
	if err := g.page.ask("POST", "protection", wrong, nil); err == nil {
		t.Fatal("a wrong password converts the machine")
	}
	testkit.Check(t, g.page.ask("POST", "protection", values{"password": hoasPassword, "sheet": g.printSheet()}, nil))
	wantProtection(t, g.page, true)
	eventually(t, "the province's slot, which a loop makes once the machine is protected", func() error {
		request, err := keyring.EscrowRequest(g.dir)
		if err == nil && request == "" {
			err = errors.New("there is none")
		}
		return err
	})
	g.startLocked()
	var request struct{ Request string }
	testkit.Check(t, g.page.ask("GET", "recovery/request", nil, &request))
	question := values{"request": request.Request, "passphrase": "not the passphrase"}
	wantStatus(t, http.StatusForbidden, province.page.ask("POST", "province/recovery", question, nil))
	var reply struct{ Code, Machine string }
	question["passphrase"] = passphrase
	testkit.Check(t, province.page.ask("POST", "province/recovery", question, &reply))
	if reply.Machine != "Máy chính, Xã Bảo Lâm" {
		t.Errorf("the province is told of %q", reply.Machine)
	}
	g.recoverBy(reply.Code, "đồi chè xanh ngát")
	g.place().has(t, dossier)
	wantStatus(t, http.StatusUnauthorized, g.page.ask("POST", "recovery", values{"code": reply.Code}, nil))
	// A machine sends a heartbeat when it starts.
	eventually(t, "the protected machine in the province's list", func() error {
		var list struct{ Offices []struct{ Protected int } }
		err := province.page.ask("GET", "province/offices", nil, &list)
		if err == nil && list.Offices[0].Protected != 1 {
			err = fmt.Errorf("it has %+v", list)
		}
		return err
	})

}

// joinOffice adds a machine to the office of a page, as the wizard does.
func joinOffice(t *testing.T, office *page, protected bool) *guarded {
	var invitation struct {
		State, Code string
		Addresses   []string
	}
	await := func(state string) {
		eventually(t, "an invitation that is "+state, func() error {
			err := office.ask("GET", "office/invitation", nil, &invitation)
			if err == nil && invitation.State != state {
				err = fmt.Errorf("it is %+v", invitation)
			}
			return err
		})
	}
	eventually(t, "an invitation", func() error {
		err := office.ask("POST", "office/invitation", nil, &invitation)
		if err == nil && invitation.Code == "" {
			err = fmt.Errorf("it is %+v", invitation)
		}
		return err
	})
	g := &guarded{t: t, dir: filepath.Join(t.TempDir(), "second")}
	ask := g.wizard()
	request := values{"code": invitation.Code, "address": invitation.Addresses[0], "machine": "Máy số 2"}
	enter := func(state string, needsSheet bool) {
		testkit.Check(t, ask("POST", "setup/join", request, nil))
		eventually(t, "joining to be "+state, func() error {
			var got struct {
				State      string
				NeedsSheet bool `json:"needs_sheet"`
			}
			err := ask("GET", "setup/join", nil, &got)
			if err == nil && (got.State != state || got.NeedsSheet != needsSheet) {
				err = fmt.Errorf("it is %+v", got)
			}
			return err
		})
	}
	if protected {
		enter("failed", true)
		request["sheet"] = g.printSheet()
	}
	enter("words", false)
	testkit.Check(t, ask("PUT", "setup/join/words", values{"same": true}, nil))
	await("words")
	testkit.Check(t, office.ask("PUT", "office/invitation/words", values{"same": true}, nil))
	await("joined")
	return g
}

func TestAnOfficeIsProtectedMachineByMachine(t *testing.T) {
	t.Parallel()
	first := &guarded{t: t, dir: filepath.Join(t.TempDir(), "first")}
	first.foundForPractice()
	first.signIn(hoasPassword)
	dossier := first.place().dossier(t, "Nông Văn Mẫu")
	second := joinOffice(t, first.page, false)
	eventually(t, "a link at the second machine", func() (err error) {
		var link struct {
			SignIn string `json:"sign_in"`
		}
		if err = given(t, "", "signin", "--json", "--dir", second.dir).tell(&link); err == nil {
			second.page, err = signIn(link.SignIn)
		}
		return err
	})
	wantProtection(t, second.page, false)

	change := values{"password": hoasPassword, "sheet": first.printSheet()}
	testkit.Check(t, first.page.ask("POST", "protection", change, nil))
	wantProtection(t, first.page, true)

	third := joinOffice(t, first.page, true)
	eventually(t, "the office's officers at the third machine", func() error {
		return third.page.ask("POST", "recovery", values{"code": third.sheet}, nil)
	})
	third.recoverBy(third.sheet, hoasPassword)
	third.place().has(t, dossier)
	third.startLocked()
	third.unlock(hoasPassword)
}

// serverSecrets is what a command prints for a protected server.
type serverSecrets struct {
	Code string `json:"recovery_code"`
	Key  string
}

// protectByCommand runs `vungxa protect`, and types the sheet back with one mistake first.
func protectByCommand(t *testing.T, dir, password string, flags ...string) (printed serverSecrets) {
	path, err := program()
	testkit.Check(t, err)
	cmd := exec.CommandContext(t.Context(), path, "protect", "--dir", dir, "--password-stdin", "--json")
	cmd.Args = append(cmd.Args, flags...)
	cmd.Stderr = t.Output()
	in, err := cmd.StdinPipe()
	testkit.Check(t, err)
	out, err := cmd.StdoutPipe()
	testkit.Check(t, errors.Join(err, cmd.Start()))
	lines := json.NewDecoder(bufio.NewReader(out))
	_, err = io.WriteString(in, password+"\n")
	testkit.Check(t, errors.Join(err, lines.Decode(&printed)))
	_, err = io.WriteString(in, printed.Code[1:]+"\n"+printed.Code+"\n")
	testkit.Check(t, errors.Join(err, lines.Decode(&printed), cmd.Wait()))
	return printed
}

func TestAProtectedServerAndItsNewMemberStartWithCredentials(t *testing.T) {
	t.Parallel()
	server := &guarded{t: t, dir: filepath.Join(t.TempDir(), "province")}
	told(t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--dir", server.dir, "--province", "04",
		"--admin", "Nông Thị Hoa", "--password-stdin", "--listen", "127.0.0.1:0")
	given(t, hoasPassword+"\n", "protect", "--dir", server.dir, "--password-stdin").says(t, 1, "wasn't typed back")
	secrets := protectByCommand(t, server.dir, hoasPassword)
	given(t, "", "protect", "--dir", server.dir).says(t, 0, "This machine is protected")
	server.startLocked()
	server.unlock(hoasPassword)
	server.process.stop(t, syscall.SIGTERM)

	startWithCredential(t, server.dir, secrets.Key)

	var invitation struct{ Code string }
	add := given(t, secrets.Code+"\n"+passphrase+"\n", "province", "member", "add", "--dir", server.dir,
		"--address", "127.0.0.1", "--password-stdin", "--json")
	testkit.Check(t, add.tell(&invitation))
	member := filepath.Join(t.TempDir(), "member")
	testkit.Check(t, given(t, "", "province", "member", "join", invitation.Code, "--dir", member,
		"--machine", "Máy hai", "--listen", "127.0.0.1:0", "--json").tell(&secrets))
	given(t, "", "verify", "--dir", member).says(t, 1, "systemd credential")
	startWithCredential(t, member, secrets.Key)
}

func startWithCredential(t *testing.T, dir, key string) {
	t.Helper()
	credentials := t.TempDir()
	testkit.Check(t, os.WriteFile(filepath.Join(credentials, "vungxa-key-sealed"), []byte(key+"\n"), 0o600))
	run := exec.Command("env", "CREDENTIALS_DIRECTORY="+credentials, testkit.Must(program()),
		"run", "--json", "--dir", dir, "--listen", "127.0.0.1:0")
	server := testkit.Must(start(run, ""))
	t.Cleanup(server.kill)
	var ready struct{ Role string }
	if testkit.Check(t, server.tell(&ready)); ready.Role != "province" {
		t.Fatal("the server waits for a password")
	}
}

// The launcher starts a program again in the same way after an update and after a crash, which is quicker to cause.
func TestTheNextProgramGetsTheKeyFromTheLauncher(t *testing.T) {
	// It isn't parallel, because another test's child could inherit the program's file while it is open for writing.
	g := foundProtected(t)
	g.process.stop(t, syscall.SIGTERM)
	path, err := program()
	testkit.Check(t, err)
	binary, err := os.ReadFile(path)
	testkit.Check(t, err)
	running := &update.Program{Version: "9.9.9", Hash: sha256.Sum256(binary)}
	state, err := json.Marshal(update.State{Running: running})
	shelf := filepath.Join(g.dir, updates.Dir)
	testkit.Check(t, errors.Join(err, os.MkdirAll(shelf, 0o700),
		os.WriteFile(filepath.Join(shelf, "state.json"), state, 0o600),
		os.WriteFile(updates.OpenShelf(g.dir, restOptions().Now).Path(running), binary, 0o700)))

	g.startLocked()
	g.unlock(hoasPassword)
	var ready struct {
		PID int
		URL string
	}
	printed := func(line int) {
		eventually(t, "a program that is ready", func() error {
			lines := strings.Split(g.process.out.String(), "\n")
			return json.Unmarshal([]byte(lines[min(line, len(lines)-1)]), &ready)
		})
	}
	if printed(1); ready.PID == 0 || ready.PID == g.process.Process.Pid {
		t.Fatalf("no program was launched: %s", g.process.out.String())
	}
	testkit.Check(t, syscall.Kill(ready.PID, syscall.SIGKILL))
	printed(2)
	g.page = pageAt(ready.URL)
	g.signIn(hoasPassword)
	if said := g.process.out.String() + g.process.err.String(); strings.Contains(said, "secrets") {
		t.Errorf("the key has left the launcher: %s", said)
	}
}
