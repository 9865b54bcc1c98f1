//go:build integration

package daemon_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// troubledFleet is a province and its offices' machines, all running, whose days pass at once.
type troubledFleet struct {
	*testing.T
	offset   atomic.Int64 // of everybody's clock
	province *daemon.Daemon
	communes []places.Commune
	machines []*fleetMachine

	unprotected bool // its nodes are real ones of an earlier release, and not for practice
}

type fleetMachine struct {
	*daemon.Daemon
	commune, dir, drive string
	ahead               atomic.Int64 // the error of its clock
	diskFull            atomic.Bool
	stop                func() // nil while it is off
}

func (f *troubledFleet) options() daemon.Options {
	opts := inviting()
	opts.Now = func() time.Time { return time.Now().Add(time.Duration(f.offset.Load())) }
	opts.Room = func(string) (store.Room, error) { return store.Room{Free: 50 << 30, Total: 100 << 30}, nil }
	return opts
}

// newTroubledFleet begins on a Monday morning, in a month without a holiday.
func newTroubledFleet(t *testing.T) *troubledFleet { return foundFleet(t, false) }

func foundFleet(t *testing.T, unprotected bool) *troubledFleet {
	f, dir := &troubledFleet{T: t, unprotected: unprotected}, filepath.Join(t.TempDir(), "province")
	f.offset.Store(int64(time.Until(time.Date(2027, 3, 1, 9, 0, 0, 0, deadline.Vietnam))))
	_, f.communes, _ = places.Members("04")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, f.options()))
	if unprotected {
		testkit.MakeUnprotected(t, dir)
	}
	opts := f.options()
	opts.Roadmap = shippedRoadmap(t)
	f.province = runningWith(t, dir, opts)
	testkit.Must(testkit.Must(f.province.Province()).Certify(province.CertifyOrder{Passphrase: passphrase}))
	return f
}

// office founds the next commune's office, and joins it to the province.
func (f *troubledFleet) office() *fleetMachine {
	m, order := &fleetMachine{commune: f.communes[0].Code, dir: filepath.Join(f.TempDir(), "box")}, officeRequest()
	f.communes, order.Commune = f.communes[1:], m.commune
	testkit.Must(daemon.Found(f.Context(), m.dir, order, f.options()))
	if f.unprotected {
		testkit.MakeUnprotected(f, m.dir)
	}
	config := testkit.Must(datadir.ReadConfig(m.dir))
	config.Sync = nobodyThere(f.T) // Otherwise the first invitation reopens the node.
	testkit.Check(f, config.Write(m.dir))
	f.start(m)
	invitation := province.InviteOrder{Communes: []string{m.commune}, Days: 3}
	testkit.Must(testkit.Must(f.province.Province()).Invite("Lò Thị Mẫu", invitation))
	testkit.Must(m.JoinBy(f.Context(), provincejoin.Request{Code: f.province.Letter(m.commune), Yes: true}))
	return m
}

// backedUpOffice is an office with daily backups on a drive that is named after a person.
func (f *troubledFleet) backedUpOffice() *fleetMachine {
	m := f.office()
	m.drive = testkit.OtherDisk(f.T)
	request := backups.DailyRequest{To: m.drive, Recipients: []string{recoveryKey(f.T).Recipient().String()}}
	testkit.Must(m.ConfigureDailyBackups(f.Context(), request))
	return m
}

// pc adds a PC to an office.
func (f *troubledFleet) pc(box *fleetMachine) *fleetMachine {
	page := signIn(f.T, box.Daemon)
	code, address := page.invited()
	n := testkit.Must(daemon.NewNewcomer(filepath.Join(f.TempDir(), "pc"), "127.0.0.1:0", f.options()))
	testkit.Must(n.Join(f.Context(), officejoin.Request{Code: code, Address: address, Machine: "Máy hai"}, page.agreeing))
	m := &fleetMachine{commune: box.commune, dir: n.Dir}
	f.start(m)
	saveText(f.T, m.Daemon, "Đường hỏng")
	return m
}

func (f *troubledFleet) open(m *fleetMachine) {
	opts := f.options()
	now, room := opts.Now, opts.Room
	opts.Now = func() time.Time { return now().Add(time.Duration(m.ahead.Load())) }
	opts.Room = func(dir string) (store.Room, error) {
		if m.diskFull.Load() {
			return store.Room{Free: 4 << 30, Total: 100 << 30}, nil
		}
		return room(dir)
	}
	m.Daemon = testkit.Must(daemon.New(m.dir, opts))
}

func (f *troubledFleet) start(m *fleetMachine) {
	f.open(m)
	f.run(m)
}

func (f *troubledFleet) run(m *fleetMachine) {
	if m.stop = serve(f.T, m.Daemon); !slices.Contains(f.machines, m) {
		f.machines = append(f.machines, m)
	}
	eventually(f.T, "the officers", func() error { _, err := m.SignIn(""); return err })
}

func (m *fleetMachine) switchOff() {
	m.stop()
	m.stop = nil
}

func (m *fleetMachine) device() crdt.Device { return m.ClaimsOf().Device }

// pass lets days go by. On each, every running machine does its daily work, and the province hears of it.
func (f *troubledFleet) pass(days int) {
	for range days {
		f.offset.Add(int64(24 * time.Hour))
		morning := f.options().Now().Add(-time.Hour).UnixMilli()
		testkit.Check(f, f.province.DoDailyWork(f.Context()))
		running := slices.DeleteFunc(slices.Clone(f.machines), func(m *fleetMachine) bool { return m.stop == nil })
		for _, m := range running {
			testkit.Check(f, m.DoDailyWork(f.Context()))
		}
		for _, m := range running {
			patiently(f.T, "today's heartbeat from "+m.commune, func() error {
				for _, heard := range testkit.Must(f.province.Office(m.commune)).Machines {
					if heard.Device == m.device().String() && heard.SaidMS != nil && *heard.SaidMS > morning {
						return nil
					}
				}
				return errors.New("it hasn't arrived")
			})
		}
	}
}

// wantNeeds waits until the province names exactly these kinds of needs for an office.
func (f *troubledFleet) wantNeeds(m *fleetMachine, want string) {
	f.Helper()
	patiently(f.T, "the needs of "+m.commune, func() error {
		office := testkit.Must(f.province.Office(m.commune)).Office
		var kinds []string
		for _, need := range office.Needs {
			kinds = append(kinds, need.Kind)
		}
		if got := strings.Join(kinds, " "); got != want || want == "" && office.State != "well" {
			return fmt.Errorf("it is %s with the needs %q, want %q", office.State, got, want)
		}
		return nil
	})
}

// check asks an office for a check, and returns the report of its main machine.
func (f *troubledFleet) check(m *fleetMachine, kind, wantID string) string {
	f.Helper()
	admin := signIn(f.T, f.province)
	request := object{"kind": kind, "due": "2100-01-01", "communes": []string{m.commune}}
	path := "province/asks/" + pluck(admin.ask("POST", "province/asks", request), "id")
	admin.sees(path, "offices.0.replies.0.report.findings.0.id", wantID)
	answer := string(testkit.Must(json.Marshal(admin.ask("GET", path, nil)["offices"])))
	if regexp.MustCompile(`Lan|127(\.\d+){3}|%!`).MatchString(answer) {
		f.Errorf("the answer has a name, an address or a broken sentence: %s", answer)
	}
	return answer
}

func TestTheProvinceNamesEachTroubleAndLeavesHealthyCommunesAlone(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	want := map[*fleetMachine]string{}
	plant := func(needs string) *fleetMachine {
		m := f.backedUpOffice()
		want[m] = needs
		return m
	}
	healthy, withPC := plant(""), plant("")
	f.pc(withPC)
	disk, damage, files, clock := plant("disk"), plant("damage"), plant("files"), plant("clock")
	refused, drive, silent := plant("refused"), plant("drive"), plant("silent")
	lost, replace := plant("lost"), plant("replace")
	unheard := plant("unheard")
	lostPC := f.pc(unheard)
	byHand, never := f.office(), f.office()
	want[byHand], want[never] = "backup", "no-backup"
	backUp(t, byHand.Daemon, filepath.Join(t.TempDir(), "backups"))
	saveWithScan(t, healthy.Daemon, "Lò Văn Một")
	f.pass(1)

	disk.diskFull.Store(true)
	clock.ahead.Store(int64(40 * time.Minute))
	silent.switchOff()
	lostPC.switchOff()
	unplugged := drive.drive + " elsewhere"
	testkit.Check(t, os.Rename(drive.drive, unplugged))
	t.Cleanup(func() { testkit.Check(t, os.RemoveAll(unplugged)) })

	damage.switchOff()
	current := filepath.Join(damage.dir, "store", "CURRENT")
	flipped := testkit.Must(os.ReadFile(current))
	flipped[len(flipped)-5] ^= 1
	testkit.Check(t, os.WriteFile(current, flipped, 0o600))
	f.start(damage)

	refused.switchOff()
	f.open(refused)
	refused.Misseal(func() {
		saveText(t, refused.Daemon, "Hỏng")
		testkit.Must(refused.Engine().Heads(crdt.Scope("c/" + refused.commune)))
	})
	f.run(refused)

	files.switchOff() // The scan vanishes before the province or a backup has it.
	f.open(files)
	saveWithScan(t, files.Daemon, "Lan")
	testkit.Check(t, os.RemoveAll(filepath.Join(files.dir, "attachments")))
	testkit.Check(t, os.Mkdir(filepath.Join(files.dir, "attachments"), 0o700))
	f.run(files)

	f.pass(10)
	admin := signIn(t, f.province)
	admin.ask("PUT", "province/machines/"+lost.device().String()+"/lost", object{"lost": true})
	admin.ask("POST", "province/machines/revoke",
		object{"machine": replace.device().String(), "reason": "mất", "password": "mật khẩu quản trị"})
	replace.switchOff()
	for m, needs := range want {
		f.wantNeeds(m, needs)
	}

	for _, c := range []struct {
		office            *fleetMachine
		kind, id, finding string
	}{
		{healthy, "doctor", "doctor", "No problem was found."},
		{healthy, "verify", "verify", "Attachments read: 1."},
		{healthy, "files", "files", "There is no file to get back."},
		{disk, "doctor", "disk", "The disk is 96 % full."},
		{clock, "doctor", "clock", "40 minutes ahead"},
		{drive, "doctor", "backup", "Connect the drive for backups again."},
		{unheard, "doctor", "connection", "longer than usual (1): [withheld]"},
		{damage, "verify", "store", "Damaged places in the store: 1."},
		{files, "verify", "attachments/missing", "Missing attachments: 1."},
		{files, "files", "files", "still missing: 1."},
	} {
		if answer := f.check(c.office, c.kind, c.id); !strings.Contains(answer, c.finding) {
			t.Errorf("the answer to %s lacks %q: %s", c.kind, c.finding, answer)
		}
	}

	// Scans come back when the province asks for them, without anybody at the office.
	_, scan := saveWithScan(t, healthy.Daemon, "Lò Văn Hai")
	f.pass(1)
	testkit.Check(t, os.RemoveAll(filepath.Join(healthy.dir, "attachments")))
	f.check(healthy, "files", "files")
	awaitTrue(t, "the scan", healthy.Attachments().Has, scan)
	f.wantNeeds(healthy, "")

	testkit.Check(t, os.Rename(unplugged, drive.drive))
	testkit.Check(t, drive.DoDailyWork(t.Context()))
	f.wantNeeds(drive, "")
}

func TestAnOfficeThatGoesBackToPaperGetsAdviceAndStaysWell(t *testing.T) {
	t.Parallel()
	f := foundFleet(t, true)
	paper, installing := f.backedUpOffice(), f.backedUpOffice()
	signIn(t, f.province).ask("POST", road, object{"do": "set", "communes": []string{paper.commune}, "phase": 2})
	f.pass(15)
	admin, both := signIn(t, f.province), []string{paper.commune, installing.commune}
	admin.sees("province/advice", "items.0.kind items.0.communes", "unused | ["+paper.commune+"]")
	admin.sees("province/advice", "items.1.kind items.1.communes", fmt.Sprint("sole-admin | ", both))
	admin.sees("province/advice", "items.2.kind items.2.communes", fmt.Sprint("unprotected | ", both))
	f.wantNeeds(paper, "")

	officer := signIn(t, paper.Daemon)
	officer.ask("POST", "collections/petitions/records", object{"values": object{"NoiDung": "Đèn hỏng"}})
	admin.sees("province/advice", "items.0.kind", "sole-admin")
}
