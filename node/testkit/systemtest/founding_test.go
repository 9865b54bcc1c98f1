//go:build linux && integration

package systemtest

import (
	"crypto/rand"
	"errors"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// releasedBoxCommands found a box as the manual of 1.3.0 does.
const releasedBoxCommands = `
# DIR=/var/lib/vungxa
# vungxa new --dir "$DIR" --commune 'Đồng Văn, Tuyên Quang' --officer 'Nguyễn Thị Thử'
# vungxa protect --shared --key-drive /media/key --dir "$DIR"
# systemctl start vungxa
`

func TestFoundingAtATerminalGoesOnToProtecting(t *testing.T) {
	t.Parallel()
	if os.Getenv(manualProgramVariable) == "" {
		runInNamespaces(t)
		return
	}
	box := newManualReader(t)
	box.typeAll("the released manual", releasedBoxCommands)
	running := regexp.MustCompile(`(?s): running.*Backup +\d{4}-`)
	for _, next := range []string{"systemctl restart vungxa", `vungxa backup --dir "$DIR" --daily --to /media/usb`} {
		eventually(t, "a box that has unlocked itself, and has a backup", func() error {
			if status := box.run(`vungxa status --dir "$DIR"`); !running.MatchString(status) {
				return errors.New(status)
			}
			return nil
		})
		box.run(next)
	}

	printedKey := regexp.MustCompile(`shown only once:\s+(\S+ \S+)`)
	for _, command := range []string{"province new --province 04 --listen 127.0.0.1:0", "centre new --listen 127.0.0.1:0"} {
		server := newManualReader(t)
		server.backups = "not now"
		dir := filepath.Join(server.root, "server")
		said := server.run("vungxa " + command + " --admin 'Nông Thị Hoa' --dir server")
		first := printedKey.FindStringSubmatch(said)
		if !testkit.Must(datadir.ReadConfig(dir)).Protected || first == nil || !strings.Contains(said, "no backup yet") {
			t.Fatalf("%s has printed:\n%s", command, said)
		}
		if said := server.run("vungxa protect --dir server"); printedKey.MatchString(said) {
			t.Errorf("%s: protect has replaced the key unasked:\n%s", command, said)
		}
		server.run("VUNGXA_KEY='" + first[1] + "' vungxa verify --dir server")
		second := printedKey.FindStringSubmatch(server.run("vungxa protect --server --dir server"))
		if second == nil || second[1] == first[1] {
			t.Fatalf("%s: protect --server has made the key %q", command, second)
		}
		server.run("VUNGXA_KEY='" + second[1] + "' vungxa verify --dir server")
	}
}

func TestPressingEnterDoesNotSkipTheBackup(t *testing.T) {
	t.Parallel()
	if os.Getenv(manualProgramVariable) == "" {
		runInNamespaces(t)
		return
	}
	r := newManualReader(t)
	tty, screen, ended := r.start("vungxa new --dir office --commune 01290 --officer 'Nông Thị Hoa'")
	seen := 0
	for _, step := range [][2]string{
		{"New password:", "1234567890"}, {"again:", "1234567890"}, {"too easy to guess", ""},
		{"New password:", hoasPassword}, {"again:", hoasPassword},
		{"Where do the daily backups go", "\n"}, {"without a backup", ""},
		{"Where do the daily backups go", "để sau"}, {"Type the code back", "\x03"},
	} {
		eventually(t, step[0], func() error {
			at := strings.Index(screen.String()[seen:], step[0])
			if at < 0 {
				return errors.New(screen.String())
			}
			seen += at + len(step[0])
			return nil
		})
		if step[1] != "" {
			testkit.Must(tty.WriteString(strings.TrimSuffix(step[1], "\n") + "\n"))
		}
	}
	if err := <-ended; err == nil || datadir.IsNode(filepath.Join(r.root, "office")) {
		t.Errorf("without the sheet typed back, it ended with %v:\n%s", err, screen)
	}
}

func TestNodeThatAScriptFoundsDoesNothingUntilItIsProtected(t *testing.T) {
	t.Parallel()
	list := filepath.Join(t.TempDir(), "list.csv")
	testkit.Check(t, os.WriteFile(list, []byte("NoiDung\nĐèn đường hỏng\n"), 0o600))
	const letter = "127.0.0.1:1/D6JD-ZNFC-R6XK-A824-RGGG"
	for name, c := range map[string]struct{ found, next, invite string }{
		"office":   {"new --commune 01290 --officer Hoa", "vungxa protect --shared --dir ", "invite"},
		"province": {"province new --province 04 --admin Hoa --listen 127.0.0.1:0", "vungxa protect --dir ", "province list"},
		"centre":   {"centre new --admin Hoa --listen 127.0.0.1:0", "vungxa protect --dir ", "centre list"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "node")
			in := func(input, command string, more ...string) *process {
				return given(t, input, append(append(strings.Fields(command), more...), "--dir", dir)...)
			}
			in("1234567890\n"+passphrase+"\n", c.found, "--password-stdin").says(t, 1, "too easy to guess")
			if name != "office" {
				in(hoasPassword+"\n1234567890\n", c.found, "--password-stdin").says(t, 1, "too easy to guess")
			}
			in(hoasPassword+"\n"+passphrase+"\n", c.found, "--password-stdin").says(t, 0, c.next+dir)
			for _, command := range []string{"run --listen 127.0.0.1:0", c.invite, "join " + letter, "dump", "signin"} {
				in("", command).says(t, 1, c.next+dir)
			}
			in("", "import --collection petitions", list).says(t, 1, c.next+dir)
			in("", "run --practice").says(t, 1, "this is a real node")

			drive := testkit.OtherDisk(t)
			secrets := protectByCommand(t, dir, hoasPassword, "--backup", drive)
			if backups := testkit.Must(filepath.Glob(filepath.Join(drive, "vungxa-daily", "*[^t]"))); len(backups) != 1 {
				t.Errorf("the drive has the backups %q", backups)
			}
			in("", "protect --shared").says(t, 0, "This machine is protected")
			in("", "dump").says(t, 1, "")
			in(secrets.Code+"\n", "verify --password-stdin").says(t, 0, "")
		})
	}
}

func TestOlderMachineIsNotProtectedByAGuessablePassword(t *testing.T) {
	t.Parallel()
	const guessable = "1234567890"
	office := &place{name: "office", dir: filepath.Join(t.TempDir(), "office")}
	told(t, guessable+"\n", "new", "--practice", "--dir", office.dir, "--commune", "01290", "--officer", "Nông Thị Hoa",
		"--password-stdin")
	testkit.MakeUnprotected(t, office.dir)
	code := testkit.Must(keyring.NewSheet(rand.Reader))
	request := daemon.ProtectRequest{Sheet: testkit.Must(keyring.SheetSecret(code)), Password: guessable}
	opts := daemon.Options{Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	err := daemon.Protect(t.Context(), office.dir, opts, request, func() {})
	if err == nil || !strings.Contains(err.Error(), "too easy to guess") {
		t.Errorf("by the command: %v", err)
	}

	office.begun(t)
	g := &guarded{t: t, dir: office.dir, page: office.page}
	g.signIn(guessable)
	wantStatus(t, http.StatusUnprocessableEntity,
		g.page.ask("POST", "protection", values{"password": guessable, "sheet": g.printSheet()}, nil))
	testkit.Check(t, g.page.ask("PUT", "session/password", values{"password": hoasPassword, "current": guessable}, nil))
	testkit.Check(t, g.page.ask("POST", "protection", values{"password": hoasPassword, "sheet": g.printSheet()}, nil))
}

// The power is cut after the data key has changed, and before node.json says so.
func TestInterruptedProtectingGoesOnWithItsFirstSheet(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "server")
	told(t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--dir", dir, "--province", "04", "--admin", "Hoa",
		"--password-stdin", "--listen", "127.0.0.1:0")
	founded := testkit.Must(datadir.ReadConfig(dir))
	first := protectByCommand(t, dir, hoasPassword)
	testkit.Check(t, founded.Write(dir))

	var second serverSecrets
	again := given(t, first.Code+"\n", "protect", "--dir", dir, "--password-stdin", "--json")
	if testkit.Check(t, again.tell(&second)); second.Code != "" {
		t.Error("it has shown a second sheet")
	}
	startWithCredential(t, dir, second.Key)
}

func TestPracticeAndRealNodesDoNotJoinEachOther(t *testing.T) {
	t.Parallel()
	practice := server(t, t.TempDir(), "practice", "province", "new", "--practice", "--province", "04")
	office := foundProtected(t)
	given(t, hoasPassword+"\n", "join", practice.invited(t, "01290"), "--yes", "--dir", office.dir).
		says(t, 1, "from a practice server")

	actual := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	foundUnprotectedProvince(t, actual.dir, "04", "127.0.0.1:0")
	actual.begun(t)
	trainee := founded(t, t.TempDir(), "trainee", "01290")
	given(t, "", "join", actual.invited(t, "01290"), "--yes", "--dir", trainee.dir).says(t, 1, "is for practice")

	// The province is from an earlier release, but its new member is protected.
	var invitation struct{ Code string }
	testkit.Check(t, given(t, passphrase+"\n", "province", "member", "add", "--dir", actual.dir,
		"--address", "127.0.0.1", "--password-stdin", "--json").tell(&invitation))
	var secrets serverSecrets
	member := filepath.Join(t.TempDir(), "member")
	testkit.Check(t, given(t, "", "province", "member", "join", invitation.Code, "--dir", member,
		"--machine", "Máy hai", "--listen", "127.0.0.1:0", "--json").tell(&secrets))
	given(t, "", "verify", "--dir", member).says(t, 1, "systemd credential")
	startWithCredential(t, member, secrets.Key)
	eventually(t, "both members at work", func() error {
		var all struct{ State string }
		if err := actual.page.ask("GET", "province/members", nil, &all); err != nil || all.State == "whole" {
			return err
		}
		return errors.New(all.State)
	})
}
