//go:build linux && ondemand

package disk_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// What is around a box under qemu: disks, sticks, a laptop's page, a province and its releases.

func at(name string) string { return filepath.Join(*built, name) }

func run(t *testing.T, input, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	var said bytes.Buffer
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s %q: %v\n%s%s", name, args, err, out, &said)
	}
	return string(out)
}

func vungxa(t *testing.T, input string, args ...string) string {
	t.Helper()
	return run(t, input, at("vungxa"), args...)
}

// eventually asks another program, which tells of no change, until it says so.
func eventually(t *testing.T, what string, so func() bool) {
	t.Helper()
	for late := time.Now().Add(longest); !so(); <-time.After(5 * time.Second) {
		if time.Now().After(late) {
			t.Fatalf("waited %v for %s", longest, what)
		}
	}
}

// field is the first text of a name in some JSON.
func field(t *testing.T, text, name string) string {
	t.Helper()
	m := regexp.MustCompile(`"` + name + `":"([^"]+)"`).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("no %s in %s", name, text)
	}
	return m[1]
}

func blank(name string, size int64) string {
	check(os.WriteFile(at(name), nil, 0o600))
	check(os.Truncate(at(name), size))
	return at(name)
}

func emptyStick(t *testing.T, name string) string {
	run(t, "", "mkfs.vfat", blank(name, 256<<20))
	return at(name)
}

func head(file string) []byte {
	f := must(os.Open(file))
	defer f.Close()
	return must(io.ReadAll(io.LimitReader(f, 32<<20)))
}

// slotsOn reads the disk of a machine that is off.
func slotsOn(t *testing.T, drive string) string {
	names := strings.Fields(strings.ReplaceAll(run(t, "", "mdir", "-b", "-i", drive+"@@1M", "::EFI/Linux"), "::/EFI/Linux/", ""))
	slices.Sort(names)
	return strings.Join(names, " ")
}

func wantSlots(t *testing.T, drive, want string) {
	t.Helper()
	if got := slotsOn(t, drive); got != want {
		t.Fatalf("the slots are %s; want %s", got, want)
	}
}

// page is a node's, as a browser has it.
type page struct {
	t           *testing.T
	url, secret string
	http        http.Client
}

func runNode(t *testing.T, dir string, flags ...string) *page {
	return openPage(t, talkTo(t, at("vungxa"), append([]string{"run", "--json", "--dir", at(dir)}, flags...)...).expect(`"url":"([^"]+)"`))
}

func openPage(t *testing.T, url string) *page {
	return &page{t: t, url: url, http: http.Client{Jar: must(cookiejar.New(nil)), Timeout: longest}}
}

func (p *page) signIn(by map[string]any) { p.secret = field(p.t, p.post("session", by), "secret") }

func (p *page) get(path string) string { return p.ask(http.MethodGet, path, "", nil) }

func (p *page) post(path string, body map[string]any) string {
	return p.ask(http.MethodPost, path, "application/json", must(json.Marshal(body)))
}

func (p *page) ask(method, path, kind string, body []byte) string {
	r := must(http.NewRequest(method, p.url+"api/v0/"+path, bytes.NewReader(body)))
	r.Header = http.Header{"Content-Type": {kind}, "X-Vungxa-Session": {p.secret}}
	answer := must(p.http.Do(r))
	defer answer.Body.Close()
	text := must(io.ReadAll(answer.Body))
	if answer.StatusCode >= 300 {
		p.t.Fatalf("%s %s: %s", method, path, text)
	}
	return string(text)
}

func foundProvince(t *testing.T) {
	check(os.RemoveAll(at("province")))
	vungxa(t, password+" a\n"+password+"\n", "province", "new", "--practice", "--dir", at("province"),
		"--province=tuyen quang", "--admin=Quan Tri", "--listen=127.0.0.1:8740", "--password-stdin")
	runNode(t, "province")
	key := vungxa(t, password+"\n", "update", "key", "--key", at("key"), "--password-stdin")
	vungxa(t, password+"\n", "update", "trust", strings.TrimSpace(key), "--dir", at("province"), "--password-stdin")
}

// invitation is the code on the commune's letter.
func invitation(t *testing.T) string {
	vungxa(t, "", "province", "invite", commune, "--dir", at("province"), "--address", provinceAddress, "--to", at("letter.html"))
	code := regexp.MustCompile(`[A-Z\d]{4}(-[A-Z\d]{4}){4}`).Find(must(os.ReadFile(at("letter.html"))))
	if code == nil {
		t.Fatal("the letter has no code")
	}
	return provinceAddress + "/" + string(code)
}

// release signs what test.sh has built, once; 1.1.0 with a delta from the stick's system.
func release(t *testing.T, version string) string {
	folder := at(version + "/release")
	if _, err := os.Stat(folder); err != nil {
		args := []string{"update", "sign", "--version", version, "--out", folder, "--key", at("key"), "--password-stdin", "--lang=en", "image/amd64=" + at(version+"/vungxa-box-amd64.efi")}
		if version == "1.1.0" {
			args = append(args, "--from", release(t, "1.0.0"))
		}
		t.Log(vungxa(t, password+"\n", args...))
	}
	return folder
}

func releaseStick(t *testing.T, version string) string {
	stick := emptyStick(t, "release.img")
	run(t, "", "mcopy", "-s", "-i", stick, release(t, version), "::")
	return stick
}

func offer(t *testing.T, version string) {
	vungxa(t, "", "update", "add", release(t, version), "--dir", at("province"))
	vungxa(t, "", "update", "offer", version, "--all", "--now", "--dir", at("province"))
}

type outcome struct{ Version, State, Reason string }

// hears waits until the province knows how a release has fared on the box.
func hears(t *testing.T, want outcome) {
	t.Helper()
	eventually(t, fmt.Sprint(want), func() bool {
		var known struct {
			Outcomes []struct {
				Version  string
				Machines []struct{ System, State, Reason string }
			}
		}
		check(json.Unmarshal([]byte(vungxa(t, "", "update", "status", "--dir", at("province"), "--json")), &known))
		for _, o := range known.Outcomes {
			for _, m := range o.Machines {
				if m.System == "image/amd64" && (outcome{o.Version, m.State, m.Reason}) == want {
					return true
				}
			}
		}
		return false
	})
	t.Log(vungxa(t, "", "update", "status", "--dir", at("province"), "--lang=en"))
}

func petition(by string) map[string]any {
	return map[string]any{"values": map[string]any{"NoiDung": "Duong vao ban bi sat lo", "NguoiGui": by}}
}

// holds waits until a node has somebody's petition.
func holds(t *testing.T, dir, by string) {
	t.Helper()
	eventually(t, by+" at the "+dir, func() bool {
		return strings.Contains(vungxa(t, "", "dump", "--collection=petitions", "--dir", at(dir)), by)
	})
}

// dataBegins is where disk.Layout puts the second partition.
const dataBegins = 513 << 20

// dataOn is every byte of a data partition, its free blocks too.
func dataOn(t *testing.T, drive string) []byte {
	f := must(os.Open(drive))
	defer f.Close()
	data := must(syscall.Mmap(int(f.Fd()), dataBegins, int(must(f.Stat()).Size()-dataBegins), syscall.PROT_READ, syscall.MAP_SHARED))
	t.Cleanup(func() { check(syscall.Munmap(data)) })
	return data
}

// hasKey looks for a slot of kind 4, as in node/storage/keyring/FORMAT.md.
func hasKey(data []byte) bool {
	for block := range slices.Chunk(data, 512) {
		if bytes.HasPrefix(block, []byte("VXK1")) && block[28] == 4 {
			return true
		}
	}
	return false
}

// copyOffice takes the node's directory off a disk, as another computer would.
func copyOffice(t *testing.T, drive string) string {
	to := t.TempDir()
	run(t, "", "dd", "if="+drive, "of="+to+"/data", "bs=1M", fmt.Sprint("skip=", dataBegins>>20), "conv=sparse")
	run(t, "", "e2fsck", "-p", "-E", "journal_only", to+"/data")
	run(t, "", "debugfs", "-R", "rdump office "+to, to+"/data")
	check(os.RemoveAll(to + "/office/control.json"))
	return to + "/office"
}
