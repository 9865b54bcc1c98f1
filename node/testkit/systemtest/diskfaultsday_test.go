//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// faultyDay is the work that TestDiskFaults disturbs, at an office and its province. Like people, it tries again
// whatever is refused. It remembers what was acknowledged.
type faultyDay struct {
	dir              string
	office, province *place
	target           *place      // the one whose disk fails
	deletedTables    int         // by its compactions before the day
	rowCount         int         // of the import
	hasFailed        func() bool // the fault has struck

	dossiers, rows        map[string]bool // by name and by key; true once the office has acknowledged it
	received              map[string]bool // the names and keys of which the province has given the office a receipt
	scanOf                string          // the path of the dossier whose scan was acknowledged
	isScanReceived        bool
	isDirected, isInvited bool // the province has acknowledged its two saves
	isBackedUp            bool
}

type daysStep struct {
	name string
	do   func(*faultyDay) error
}

var daysSteps = []daysStep{
	{"start", (*faultyDay).start},
	{"saves", (*faultyDay).save},
	{"import", (*faultyDay).importRows},
	{"sync", (*faultyDay).sync},
	{"restart", (*faultyDay).restart},
	{"compaction", (*faultyDay).compact},
	{"backup", (*faultyDay).backUp},
	{"stop", (*faultyDay).stop},
}

// newFaultyDay founds a province and an office that joins it, and stops both. The target is "office" or "province".
func newFaultyDay(t *testing.T, target, program string) *faultyDay {
	d := &faultyDay{dir: t.TempDir(), dossiers: map[string]bool{}, rows: map[string]bool{}, received: map[string]bool{}}
	d.province = &place{name: "province", dir: filepath.Join(d.disk(), "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", d.province.dir,
		"--province", "04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	d.province.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", d.province.dir, "--password-stdin")
	d.office = founded(t, d.disk(), "office", "01290")
	told(t, "", "join", d.province.invited(t, "01290"), "--yes", "--dir", d.office.dir)
	d.office.joined(t)
	testkit.Check(t, d.stop())
	if d.target = d.office; target == d.province.name {
		d.target = d.province
	}
	d.target.program, d.deletedTables = program, testkit.Must(readManifest(d.target)).Deletions
	return d
}

func (d *faultyDay) disk() string    { return filepath.Join(d.dir, "disk") }
func (d *faultyDay) backups() string { return filepath.Join(d.disk(), "backups") }

// errBroken marks a failure that trying again must not hide.
var errBroken = errors.New("it has crashed or hangs")

// persist repeats an action until it succeeds. A node that has ended, or lost a log, is a failure at once.
func (d *faultyDay) persist(action func() error) error {
	var final error
	err := within(patience, func() error {
		if final = errors.Join(d.office.process.running(), d.province.process.running()); final != nil {
			return nil
		}
		err := action()
		if errors.Is(err, errBroken) || err != nil && strings.Contains(err.Error(), "has vanished from the store") {
			final, err = err, nil
		}
		return err
	})
	return errors.Join(err, final)
}

// awaitEnd returns errBroken unless the process ends by its own choice, with or without an error.
func awaitEnd(p *process) error {
	select {
	case <-p.ended:
	case <-time.After(patience):
		if err := p.Process.Signal(syscall.SIGQUIT); err != nil { // This makes it print its goroutines, and end.
			return err
		}
		<-p.ended
	}
	if said := p.err.String(); !p.ProcessState.Exited() || strings.Contains(said, "\ngoroutine ") {
		return fmt.Errorf("%s: %w: %v: %.20000s", strings.Join(p.Args, " "), errBroken, p.ProcessState, said)
	}
	return nil
}

// startNode gives a node a second try, since the fault may end the first.
func startNode(p *place) (err error) {
	for range 2 {
		if err = p.run(); err == nil || p.process == nil {
			return err
		}
		if crash := stopNode(p); crash != nil {
			return crash
		}
	}
	return err
}

func stopNode(p *place) error {
	if p.page != nil {
		p.page.close()
	}
	if err := p.process.Process.Signal(syscall.SIGINT); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	return awaitEnd(p.process)
}

// runCommand runs a command on a node's directory.
func runCommand(at *place, args ...string) error {
	p, err := at.begin(append(args, "--lang", "en", "--dir", at.dir)...)
	if err == nil {
		err = awaitEnd(p)
	}
	if err != nil || p.ProcessState.Success() {
		return err
	}
	said := tail(p.out.String()+p.err.String(), 2<<10)
	return fmt.Errorf("%s at the %s: %v: %s", args[0], at.name, p.ProcessState, said)
}

func (d *faultyDay) start() error { return errors.Join(startNode(d.province), startNode(d.office)) }
func (d *faultyDay) stop() error  { return errors.Join(stopNode(d.office), stopNode(d.province)) }

func (d *faultyDay) restart() error {
	if err := errors.Join(stopNode(d.target), startNode(d.target)); err != nil || d.isScanReceived {
		return err
	}
	return d.awaitReceipts(func() bool { return false })
}

func (d *faultyDay) kill() {
	d.office.kill()
	d.province.kill()
}

const invitee = "01279"

var daysScan = strings.Repeat("Giấy khai sinh mẫu. ", 10_000)

func (d *faultyDay) save() error {
	var last record
	for range 3 {
		err := d.persist(func() (err error) {
			name := fmt.Sprintf("Người thử %d", len(d.dossiers))
			last, err = d.office.page.create("dossiers", values{
				"MaTTHC": "2.000815", "ChuHoSo": name, "TrangThaiHoSo": "2", "NgayTiepNhan": "2025-03-04T03:00:00Z",
			})
			d.dossiers[name] = err == nil
			return err
		})
		if err != nil {
			return err
		}
	}
	path := "collections/dossiers/records/" + last.ID
	attach := func() error { return d.office.page.ask("POST", path+"/files?name=scan.txt", daysScan, nil) }
	if err := d.persist(attach); err != nil {
		return err
	}
	d.scanOf = path
	err := d.persist(func() error {
		return d.province.page.ask("POST", "directives", values{
			"text": "Giảm hồ sơ quá hạn", "owner": "Văn phòng", "units": []string{},
			"deadline": time.Now().AddDate(0, 1, 0).Format(time.DateOnly),
			"aims":     []values{{"figure": "dossiers.on_time", "target": 95}},
		}, nil)
	})
	if d.isDirected = err == nil; err != nil {
		return err
	}
	err = d.persist(func() error {
		invitation := values{"communes": []string{invitee}, "days": 30}
		return d.province.page.ask("POST", "province/invitations", invitation, nil)
	})
	d.isInvited = err == nil
	return err
}

// rowsOfALog is how many rows fill a write-ahead log, at the office and then at the province.
const rowsOfALog = 400

func (d *faultyDay) importRows() error {
	lines, text := []string{"so,noi_dung,ngay"}, strings.Repeat("Đường hỏng nặng ở đầu cầu. ", 148)
	for i := range d.rowCount {
		lines = append(lines, fmt.Sprintf("%d,%s,01/03/2025 08:30", i, text))
		d.rows[fmt.Sprint("thu/", i)] = false
	}
	file, mapping := filepath.Join(d.dir, "rows.csv"), filepath.Join(d.dir, "mapping.yaml")
	err := errors.Join(os.WriteFile(file, []byte(strings.Join(lines, "\n")), 0o600),
		os.WriteFile(mapping, []byte(rowMapping), 0o600))
	if err == nil {
		err = d.persist(func() error {
			return runCommand(d.office, "import", file, "--collection", "petitions", "--map", mapping)
		})
	}
	for key := range d.rows {
		d.rows[key] = err == nil
	}
	return err
}

// sync doesn't wait for the scan after the fault, because a province that couldn't store it pauses for two minutes.
func (d *faultyDay) sync() error { return d.awaitReceipts(d.hasFailed) }

func (d *faultyDay) awaitReceipts(isScanExcused func() bool) error {
	return d.persist(func() error {
		if err := d.office.settled(); err != nil {
			return err
		}
		if scan, err := d.scanAt(d.office); err != nil || !scan.There && !isScanExcused() {
			return errors.Join(err, errors.New("the scan hasn't reached the province"))
		}
		return d.noteReceipts()
	})
}

// keyFields names the field that tells the day's records of a collection apart.
var keyFields = map[string]string{"dossiers": "ChuHoSo", "petitions": "MaNguon"}

// noteReceipts remembers what the office shows as received by the province.
func (d *faultyDay) noteReceipts() error {
	for collection, field := range keyFields {
		records, err := d.office.page.all(collection)
		if err != nil {
			return err
		}
		for _, r := range records {
			if rank[r.Tick] >= rank["province"] {
				d.received[fmt.Sprint(r.Values[field])] = true
			}
		}
	}
	if d.scanOf == "" {
		return nil
	}
	scan, err := d.scanAt(d.office)
	d.isScanReceived = d.isScanReceived || scan.There
	return err
}

func (d *faultyDay) scanAt(p *place) (api.RecordFile, error) {
	var dossier struct{ Files []api.RecordFile }
	if err := p.page.ask("GET", d.scanOf, nil, &dossier); err != nil || len(dossier.Files) == 0 {
		return api.RecordFile{}, errors.Join(err, fmt.Errorf("the dossier has no scan at the %s", p.name))
	}
	return dossier.Files[0], nil
}

// crowdedLevelZero is how many tables in level 0 make a resting store start its compactors.
const crowdedLevelZero = 3

// compact restarts the target until level 0 is crowded, since each stop leaves a table there, and waits for the
// compaction. The import may have caused one already.
func (d *faultyDay) compact() error {
	return d.persist(func() error {
		manifest, err := readManifest(d.target)
		if err != nil || manifest.Deletions > d.deletedTables {
			return err
		}
		if len(manifest.Levels[0].Tables) < crowdedLevelZero {
			if err := d.restart(); err != nil {
				return errors.Join(errBroken, err)
			}
		}
		return errors.New("no table has been compacted")
	})
}

func badgerDir(p *place) (string, error) {
	dir := filepath.Join(p.dir, datadir.DirStore)
	current, err := store.ReadCurrent(dir)
	return filepath.Join(dir, current.Directory), err
}

func readManifest(p *place) (badger.Manifest, error) {
	dir, err := badgerDir(p)
	if err != nil {
		return badger.Manifest{}, err
	}
	f, err := os.Open(filepath.Join(dir, badger.ManifestFilename))
	if err != nil {
		return badger.Manifest{}, err
	}
	defer f.Close() // Nothing was written.
	manifest, _, err := badger.ReplayManifestFile(f, 0, badger.DefaultOptions(""))
	return manifest, err
}

func (d *faultyDay) backUp() error {
	err := d.persist(func() error { return runCommand(d.target, "backup", "--to", d.backups()) })
	d.isBackedUp = err == nil
	return err
}

// check runs the stopped target alone, so that no peer can bring back what it has lost, and then verifies it.
func (d *faultyDay) check() error {
	p := d.target
	p.wrap = nil
	defer d.kill()
	if err := p.run(); err != nil {
		return err
	}
	err := errors.Join(d.checkRecords(p), d.checkScan(p), d.checkProvincesSaves(p))
	if p == d.province && d.scanOf != "" && !d.isScanReceived { // Verify also reports a scan that is on its way.
		if err = errors.Join(err, d.office.run()); err == nil {
			err = d.awaitReceipts(func() bool { return false })
		}
	}
	verify := []string{"verify"}
	if d.isBackedUp {
		verify = append(verify, "--backup", d.backups())
	}
	return errors.Join(err, stopNode(p), runCommand(p, verify...))
}

func (d *faultyDay) checkRecords(p *place) error {
	var errs []error
	for collection, saved := range map[string]map[string]bool{"dossiers": d.dossiers, "petitions": d.rows} {
		acknowledged := map[string]bool{}
		for key, isSaved := range saved {
			acknowledged[key] = d.received[key] || isSaved && d.target == d.office
		}
		errs = append(errs, once(p, collection, keyFields[collection], acknowledged))
	}
	return errors.Join(errs...)
}

func (d *faultyDay) checkScan(p *place) error {
	if d.scanOf == "" || d.target == d.province && !d.isScanReceived {
		return nil
	}
	scan, err := d.scanAt(p)
	if err != nil {
		return err
	}
	var content string
	if err := p.page.ask("GET", d.scanOf+"/files/"+scan.Hash, nil, &content); err != nil || content != daysScan {
		return errors.Join(err, errors.New("the scan isn't whole"))
	}
	return nil
}

func (d *faultyDay) checkProvincesSaves(p *place) error {
	if d.target != d.province {
		return nil
	}
	var sent struct{ Directives []struct{} }
	var province struct {
		Communes []struct{ Code, State string }
	}
	err := errors.Join(p.page.ask("GET", directivesPath, nil, &sent), p.page.ask("GET", "province", nil, &province))
	if d.isDirected && len(sent.Directives) == 0 {
		err = errors.Join(err, errors.New("the directive is missing"))
	}
	if d.isInvited && !slices.Contains(province.Communes, struct{ Code, State string }{invitee, "invited"}) {
		err = errors.Join(err, errors.New("the invitation is missing"))
	}
	return err
}
