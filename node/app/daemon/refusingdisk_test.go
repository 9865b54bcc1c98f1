//go:build integration

package daemon_test

import (
	"bufio"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// refuseWrites stops a node's store, and fails its trial writes until mend is called.
func refuseWrites(t *testing.T, d *daemon.Daemon) (mend func()) {
	dir := filepath.Join(d.DataDir(), datadir.DirStore)
	trial := filepath.Join(dir, testkit.Must(store.ReadCurrent(dir)).Directory, "trial")
	eventually(t, "the obstacle", func() error { return os.Mkdir(trial, 0o700) }) // A trial may be under way.
	if _, err := d.Store().Purge(); node.CodeOf(err) != node.ReadOnly {
		t.Fatalf("a purge on that disk: %v; want node.ReadOnly", err)
	}
	mend = sync.OnceFunc(func() { must(t, os.Remove(trial)) })
	t.Cleanup(mend)
	return mend
}

// failSystemCall makes a system call fail in the whole process until mend is called, so its test can't be parallel.
// With paths, it fails only on those.
func failSystemCall(t *testing.T, name string, paths ...string) (mend func()) {
	strace := exec.Command("strace", "-f", "-o", os.DevNull, "-e", "trace="+name, "-e", "inject="+name+":error=EIO",
		"-p", fmt.Sprint(os.Getpid()))
	for _, path := range paths {
		strace.Args = append(strace.Args, "-P", path)
	}
	messages := testkit.Must(strace.StderrPipe())
	if err := strace.Start(); err != nil {
		t.Skipf("it needs strace: %v", err)
	}
	mend = sync.OnceFunc(func() {
		must(t, strace.Process.Signal(os.Interrupt))
		t.Log("strace has ended:", strace.Wait())
	})
	t.Cleanup(mend)
	if line, err := bufio.NewReader(messages).ReadString('\n'); !strings.Contains(line, "attached") {
		t.Skipf("it needs the right to trace this process: %s%v", line, err)
	}
	return mend
}

func TestAKeyCommandRunsAlthoughItsAuditNoteMeetsAnIOError(t *testing.T) {
	outside := auditlog.Outside{Dir: t.TempDir(), User: "console:lan", Now: testkit.Now}
	failSystemCall(t, "fsync", outside.Dir)
	if err := osfile.SyncDir(outside.Dir); !errors.Is(err, syscall.EIO) {
		t.Fatalf("syncing the directory: %v; want an I/O error", err)
	}
	ran := false
	err := outside.Run("province key export", func() error {
		ran = true
		return nil
	})
	if err != nil || !ran {
		t.Errorf("got %v, and the command ran: %t", err, ran)
	}
}

func (b *tab) savePetition(text string) error {
	status, answer := b.send("POST", "collections/petitions/records", object{"values": object{"NoiDung": text}})
	if status != http.StatusCreated {
		return fmt.Errorf("status %d: %s", status, answer)
	}
	return nil
}

func (b *tab) doctorFinds(code string) bool {
	return strings.Contains(fmt.Sprint(b.want(200, "POST", "node/doctor", nil)), "code:"+code)
}

func TestAnOfficeStaysReadableDuringIOErrorsAndSavesAgainAfterwards(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	d := testkit.Must(daemon.New(dir, foundingOptions()))
	testkit.Must(d.Store().Purge()) // No compaction is then under way when the errors begin.
	stop := runUntilStopped(t, d)
	officer := signInAs(t, d, "")
	must(t, officer.savePetition("Đường hỏng"))
	for round, call := range []string{"msync", "fdatasync", "msync"} {
		mend, refused := failSystemCall(t, call), fmt.Sprint("Lần ", round)
		for range 2 {
			if err := officer.savePetition(refused); err == nil || !strings.Contains(err.Error(), "ổ đĩa") {
				t.Errorf("a save while %s fails: %v; want the reason", call, err)
			}
		}
		printed := fmt.Sprint(officer.want(200, "POST", "collections/petitions/printed", object{"whole": true}))
		// Where only fdatasync fails, Badger has the first of those saves on the disk.
		if !strings.Contains(printed, "Đường hỏng") || call == "msync" && strings.Contains(printed, refused) {
			t.Errorf("while %s fails, the register should have just what is on the disk: %s", call, printed)
		}
		if !officer.doctorFinds("cannot-store") {
			t.Errorf("while %s fails, doctor doesn't say so", call)
		}
		mend()
		eventually(t, "a save", func() error { return officer.savePetition("Cầu hỏng") })
		if found := officer.doctorFinds("recoveries"); found != (round == 2) || officer.doctorFinds("cannot-store") {
			t.Errorf("after %d recoveries: %v", round+1, officer.want(200, "POST", "node/doctor", nil))
		}
	}
	stop()
	d = testkit.Must(daemon.OpenOffice(dir, foundingOptions()))
	defer closed(t, d)
	wantSound(t, d)
}

func (o *agedOffice) answer(n *stillNode, r growthRequest) *httptest.ResponseRecorder {
	method, _, _ := strings.Cut(r.route, " ")
	return n.serve(n.request(method, o.fillIn(r.path), o.fillIn(r.body)))
}

func TestEveryReadingRouteAnswersWhileTheDiskRefusesWrites(t *testing.T) {
	t.Parallel()
	o := newAgedOffice(t, 1)
	before := map[growthRequest]int{}
	for _, r := range o.requests(o.office) {
		before[r] = o.answer(o.office, r).Code
	}
	// A save that no peer has been offered yet isn't sealed, and sealing it would need the disk.
	o.office.do("POST", "collections/petitions/records", object{"values": object{"NoiDung": "Đường hỏng"}})
	refuseWrites(t, o.office.Daemon)
	// As on a full disk, no file of records is made without its line in the audit log.
	makesFile := regexp.MustCompile(`^POST .*/(export|word|folder|extract)$`)
	for r, want := range before {
		answer := o.answer(o.office, r)
		givesReason := strings.Contains(answer.Body.String(), "disk refuses writes")
		if answer.Code != want && !(makesFile.MatchString(r.route) && givesReason) {
			t.Errorf("%s: status %d, and %d before: %.200s", r, answer.Code, want, answer.Body)
		}
	}
	if err := o.office.Reload(t.Context(), func(string) error { return nil }); node.CodeOf(err) != node.ReadOnly {
		t.Errorf("reopening the node: %v; want node.ReadOnly", err)
	}
}

func TestTheProvinceNamesADiskThatRefusesWritesAndRepeatedRecoveries(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	box := f.backedUpOffice()
	f.pass(11) // It is no longer new.
	for range 2 {
		must(t, maintenance.NoteRecovery(box.dir, f.options().Now()))
	}
	mend := refuseWrites(t, box.Daemon)
	box.MeasureNow() // It would do so within a minute.
	f.wantNeeds(box, "cannot-store")
	mend()
	f.wantNeeds(box, "recoveries")
}

func TestAServerStaysReadableWhileItsDiskRefusesWrites(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	box, admin := f.office(), signInAs(t, f.province, "")
	path := "collections/petitions/records/"
	before := saveText(t, box.Daemon, "Đường hỏng").String()
	admin.wantText(path+before, before)
	mend := refuseWrites(t, f.province)
	during := saveText(t, box.Daemon, "Cầu hỏng").String()
	if admin.want(200, "GET", path+before, nil); !admin.doctorFinds("cannot-store") {
		t.Error("doctor doesn't say that the server can't store")
	}
	mend()
	admin.wantText(path+during, "Cầu hỏng")
}

func TestAServerWhoseRaftLogFailsStaysReadableAndRecovers(t *testing.T) {
	f := newTroubledFleet(t)
	box, admin := f.office(), signInAs(t, f.province, "")
	const path = "collections/petitions/records/"
	before := saveText(t, box.Daemon, "Đường hỏng").String()
	admin.wantText(path+before, before)
	files := testkit.Must(filepath.Glob(filepath.Join(f.province.DataDir(), datadir.DirRaft, "log", "*")))
	for _, call := range []string{"pwrite64", "fsync"} {
		mend := failSystemCall(t, call, files...)
		during := saveText(t, box.Daemon, "Cầu hỏng "+call).String()
		eventually(t, "doctor's finding", func() error {
			if !admin.doctorFinds("cannot-store") {
				return fmt.Errorf("none while %s fails", call)
			}
			return nil
		})
		admin.want(http.StatusOK, "GET", path+before, nil)
		admin.want(http.StatusNotFound, "GET", path+during, nil)
		mend()
		admin.wantText(path+during, "Cầu hỏng "+call)
		if admin.doctorFinds("cannot-store") {
			t.Errorf("after %s works again, doctor still says that the server can't store", call)
		}
	}
}

func TestPrintsAndBackupsOnARefusingDiskAreLoggedOnceItWorks(t *testing.T) {
	t.Parallel()
	box, drive := newStrictBox(t), t.TempDir()
	control := testkit.Must(daemon.ReadControl(box.dir))
	mend := refuseWrites(t, box.Daemon)
	box.chairman.want(200, "POST", "collections/petitions/printed", object{"whole": true})

	door := client.Door{Page: control.URL, Secret: control.Secret}
	request := cmdguard.Request{Job: "backup", Credentials: cmdguard.Credentials{Password: adminPassword}}
	var admission cmdguard.Admission
	must(t, door.Do(t.Context(), cmdguard.Job, request, nil, &admission))
	door.Grant = admission.Grant
	must(t, door.Do(t.Context(), "backup", recovery.BackupOrder{To: filepath.Join(drive, "by-command")}, nil, new(any)))
	box.lan.want(200, "POST", "office/backup", object{"to": filepath.Join(drive, "by-page")})
	box.lan.wantText("office/backup", "by-page")

	mend()
	box.lan.wantText("office/acts", "vungxa backup", "by-page", "recorded once the disk took writes")
	box.lan.wantText("office/backup", "by-page")
	box.chairman.wantText("notices", "Lan asked to run “vungxa backup”", "Lan asked for a backup")
	box.stop()
	d := testkit.Must(daemon.OpenOffice(box.dir, foundingOptions()))
	defer closed(t, d)
	var stored string
	result := testkit.Must(d.AuditAccess(t.Context(), 0, func(line any) error {
		stored += fmt.Sprintln(line)
		return nil
	}))
	if !strings.Contains(stored, "petitions") || !strings.Contains(stored, "vungxa backup") || len(result.Findings) > 0 {
		t.Errorf("want the print and the command in an intact access log: %v\n%s", result.Findings, stored)
	}
}
