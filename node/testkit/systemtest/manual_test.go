//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const manualProgramVariable = "VUNGXA_MANUAL_PROGRAM"

var (
	consoleBlock    = regexp.MustCompile("(?s)```console\n(.*?)```")
	consoleLine     = regexp.MustCompile(`(?m)^ *[$#] (.*?)(?: +# .*)?$`)
	shellDefinition = regexp.MustCompile(`^\w+(=|\(\))`)
	systemPath      = regexp.MustCompile(`([ =])(/(?:dev/shm|etc|usr|var)/)`)
	printedPage     = regexp.MustCompile(`(http://127\.0\.0\.1:\d+/\S*)\s`)
	printedSheet    = regexp.MustCompile(`(?:\d{6}[ -]){7}\d{6}`)
	printedLetter   = regexp.MustCompile(`(?s)Đồng Văn.*?((?:[0-9A-Z]{4}-){4}[0-9A-Z]{4})`)
)

// The commands are typed at a terminal as the manual has them, with their default ports. So the test runs itself again
// in namespaces of its own, which have only a loopback network, and empty disks where the manual mounts them.
func TestManualCommandsWork(t *testing.T) {
	t.Parallel()
	if os.Getenv(manualProgramVariable) == "" {
		runInNamespaces(t)
		return
	}
	for _, page := range []string{"README.md", "docs/office/README.md"} {
		newManualReader(t).follow(page)
	}

	proxy := httptest.NewTLSServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: "127.0.0.1:8741"}))
	defer proxy.Close()
	province := newManualReader(t)
	province.address, province.backups = proxy.URL, "/mnt/backup/vungxa"
	province.follow("docs/province/README.md")

	letters, err := os.ReadFile(filepath.Join(province.root, "dev/shm/letters.html"))
	testkit.Check(t, err)
	letter := printedLetter.FindSubmatch(letters)
	if letter == nil {
		t.Fatal("there is no letter for the manual's commune")
	}
	box := newManualReader(t)
	box.letter = proxy.URL + "/" + string(letter[1])
	box.follow("docs/office/box.md")

	box.wantReady()
	province.wantReady()
}

// wantReady checks what the manual promises at its end: a protected node that runs, is backed up and syncs.
func (r *manualReader) wantReady() {
	config, err := datadir.ReadConfig(filepath.Join(r.root, "var/lib/vungxa"))
	if testkit.Check(r.t, err); !config.Protected {
		r.t.Error("the node isn't protected")
	}
	ready := regexp.MustCompile(`(?s): running.*Backup +\d{4}-.*  connected`)
	eventually(r.t, "a backup and a connection", func() error {
		if status := r.run(`vungxa status --dir "$DIR"`); !ready.MatchString(status) {
			return errors.New(status)
		}
		return nil
	})
}

func runInNamespaces(t *testing.T) {
	flags := []string{"--map-root-user", "--net", "--mount", "--pid", "--kill-child", "--mount-proc"}
	const prepare = `ip link set lo up && mount -t tmpfs none /mnt && mount -t tmpfs none /media &&
		for disk in /mnt/backup /media/usb /media/key; do mkdir $disk && mount -t tmpfs none $disk || exit; done`
	probe := prepare + ` && test -d "$PWD"` // The checkout may lie below /mnt.
	if out, err := exec.Command("unshare", append(flags, "sh", "-c", probe)...).CombinedOutput(); err != nil {
		t.Skipf("SKIPPED: it needs ip, user namespaces and a checkout outside /mnt and /media: %v: %s", err, out)
	}
	path, err := shippedProgram()
	testkit.Check(t, err)
	cmd := exec.CommandContext(t.Context(), "unshare",
		append(flags, "sh", "-c", prepare+` && "$@"`, "sh", os.Args[0], "-test.run=^"+t.Name()+"$")...)
	cmd.Env = append(os.Environ(), manualProgramVariable+"="+path, "TMPDIR="+t.TempDir())
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	terminal(t) // Without terminals, it has to be this test that is reported as skipped.
	testkit.Check(t, cmd.Run())
}

// manualReader follows the manual on one machine, whose system directories lie below root.
type manualReader struct {
	t               *testing.T
	root            string
	definitions     string // the variables and functions that she has typed
	address, letter string
	backups         string // her answer when she is asked for a drive
}

func newManualReader(t *testing.T) *manualReader {
	root, err := os.MkdirTemp("", "machine") // The outer test removes it, once the services have ended.
	testkit.Check(t, err)
	testkit.Check(t, os.MkdirAll(filepath.Join(root, "dev/shm"), 0o700))
	return &manualReader{t: t, root: root, backups: "/media/usb"}
}

// follow runs every command in the console blocks of a page.
func (r *manualReader) follow(page string) {
	text, err := os.ReadFile("../../../" + page)
	testkit.Check(r.t, err)
	r.typeAll(page, strings.Join(consoleBlock.FindAllString(string(text), -1), "\n"))
}

// typeAll runs the lines of a text that begin with a prompt.
func (r *manualReader) typeAll(page, text string) {
	lines := consoleLine.FindAllStringSubmatch(text, -1)
	if len(lines) == 0 {
		r.t.Fatalf("%s has no commands", page)
	}
	local := strings.NewReplacer(
		"https://vungxa.example.org/D6JD-ZNFC-R6XK-A824-RGGG", r.letter,
		"-o vungxa -g vungxa", "", // The namespace has only one user.
		"province setup", "province setup --to /dev/shm/", // That is the default, which has to move below root too.
	)
	for _, line := range lines {
		r.t.Logf("%s: %s", page, line[1])
		command := systemPath.ReplaceAllString(local.Replace(line[1]), `$1"$$ROOT"$2`)
		switch {
		case command == "make test": // Continuous integration runs it before this test.
		case shellDefinition.MatchString(command):
			r.definitions += command + "\n"
		default:
			r.run(command)
		}
	}
}

// run types a command, answers its questions, and returns its output. A command that runs a node in the foreground
// has to print the address of a page that answers, and is then stopped with Ctrl-C.
func (r *manualReader) run(command string) string {
	tty, screen, ended := r.start(command)
	serves := strings.HasPrefix(command, "make run") || strings.HasPrefix(command, "vungxa run")
	answered, served := 0, false
	var exit error
	eventually(r.t, command, func() error {
		select {
		case exit = <-ended:
			return nil
		default:
		}
		text := screen.String()
		keys := r.answer(text[answered:])
		// The demo prints its link before it is made.
		ready := !strings.HasPrefix(command, "make run") || strings.Contains(text, "machines are ready")
		if link := printedPage.FindStringSubmatch(text); serves && ready && !served && link != nil {
			r.open(link[1])
			keys, served = "\x03", true
		}
		if keys != "" {
			answered = len(text)
			_, err := tty.WriteString(keys)
			testkit.Check(r.t, err)
		}
		return fmt.Errorf("it still runs, and has printed:\n%s", text)
	})
	if exit != nil || serves != served {
		r.t.Fatalf("%s ended with %v:\n%s", command, exit, screen)
	}
	return screen.String()
}

func (r *manualReader) start(command string) (tty *os.File, screen *output, ended chan error) {
	repository, err := filepath.Abs("../../..")
	testkit.Check(r.t, err)
	path := os.Getenv(manualProgramVariable)
	cmd := exec.Command("bash", "-ec",
		`. "$REPOSITORY/node/testkit/systemtest/testdata/manual.sh"`+"\n"+r.definitions+command)
	cmd.Env = []string{
		"LANG=en_US.UTF-8", "PATH=" + filepath.Dir(path) + ":" + os.Getenv("PATH"), "GOTOOLCHAIN=local",
		"HOME=" + r.root, "ROOT=" + r.root, "REPOSITORY=" + repository, "PROGRAM=" + path,
	}
	if offset, set := os.LookupEnv("CLOCK_OFFSET_S"); set { // by tools/scripts/on-day.sh
		cmd.Env = append(cmd.Env, "CLOCK_OFFSET_S="+offset)
	}
	tty, theirs := terminal(r.t)
	cmd.Dir, cmd.Stdin, cmd.Stdout, cmd.Stderr = r.root, theirs, theirs, theirs
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	testkit.Check(r.t, errors.Join(cmd.Start(), theirs.Close()))
	screen, ended = &output{}, make(chan error, 1)
	go func() {
		_, _ = io.Copy(screen, tty) // Reading a terminal always ends with an error, when its other side closes.
		ended <- cmd.Wait()
	}()
	return tty, screen, ended
}

// answer returns the keys for the question with which a text ends, or "" if it ends with none.
func (r *manualReader) answer(text string) string {
	text = strings.TrimSpace(text)
	question := strings.ToLower(text[strings.LastIndex(text, "\n")+1:])
	safe, _ := os.ReadFile(filepath.Join(r.root, "dev/shm/vungxa-safe.html")) // Only a province has one.
	for _, known := range [][2]string{
		{"^which province", "Tuyên Quang"},
		{"administrator's name:$", "Nông Thị Hoa"},
		{"^the address that", r.address},
		{"^where do the daily backups go", r.backups},
		{"^type the code back", printedSheet.FindString(text)},
		{"recovery.* code.*:$", string(printedSheet.Find(safe))},
		{"(password|passphrase|again).*:$", hoasPassword},
		{"^type yes or no:$", "yes"},
	} {
		if known[1] != "" && regexp.MustCompile(known[0]).MatchString(question) {
			return known[1] + "\n"
		}
	}
	return ""
}

func (r *manualReader) open(link string) {
	response, err := http.Get(link)
	testkit.Check(r.t, err)
	if testkit.Check(r.t, response.Body.Close()); response.StatusCode != http.StatusOK {
		r.t.Errorf("%s answers %s", link, response.Status)
	}
}
