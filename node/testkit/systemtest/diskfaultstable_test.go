//go:build linux && integration

package systemtest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4/table"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

// sectorFaults change the content of one sector.
var sectorFaults = map[string]func(sector []byte){
	"a zeroed sector": func(sector []byte) { clear(sector) },
	"a flipped bit":   func(sector []byte) { sector[0] ^= 4 },
}

// TestDiskFaultsInATableBeforeItsCompaction damages a table while an office runs, after its digest was checked. The
// compaction must keep it, the node must say so, and a repair must bring every record back without a peer or a backup.
func TestDiskFaultsInATableBeforeItsCompaction(t *testing.T) {
	t.Parallel()
	for name, fault := range sectorFaults {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			testkit.Check(t, damageBeforeCompaction(t, testkit.Must(quickProgram()), fault))
		})
	}
}

// loneOffice is an office without a province, which remembers the rows that it has imported.
type loneOffice struct {
	*place
	rows map[string]bool // by key; true once the office has acknowledged it
}

// damageBeforeCompaction returns whatever was lost or went unreported.
func damageBeforeCompaction(t *testing.T, program string, fault func(sector []byte)) error {
	dir := filepath.Join(t.TempDir(), "office")
	o := loneOffice{&place{name: "office", dir: dir, program: program}, map[string]bool{}}
	told(t, "một mật khẩu\n", "new", "--practice", "--dir", o.dir, "--commune", "01290", "--officer", "Hoa",
		"--password-stdin")
	o.begun(t)
	testkit.Check(t, errors.Join(o.importRows(t), stopNode(o.place), o.run()))
	eventually(t, "the tables to be checked and at rest", o.isAtRest)
	damaged := o.largestTable(t)
	damageSector(t, damaged, fault)

	var refusal error
	for _, err := os.Stat(damaged); err == nil && refusal == nil; _, err = os.Stat(damaged) {
		if refusal = o.importRows(t); len(o.rows) > 30*rowsOfAnImport {
			t.Fatal("the table is never compacted")
		}
	}
	reported := o.stopAndCheck(damaged, refusal)

	repair := testkit.Must(o.begin("repair", "--json", "--dir", o.dir))
	var repaired recovery.Repaired
	testkit.Check(t, errors.Join(awaitEnd(repair), repair.tell(&repaired), o.run()))
	var lost uint64
	for _, span := range repaired.Lost {
		lost += span.To - span.From + 1
	}
	// An entry of an import fills a block, and a sector can lie in two blocks. The entry's records are in others.
	if lost > 2 || !slices.Equal(repaired.Damaged, []string{filepath.Base(damaged)}) {
		reported = errors.Join(reported, fmt.Errorf("the repair lost %d entries, and names %v", lost, repaired.Damaged))
	}
	return errors.Join(reported, once(o.place, "petitions", keyFields["petitions"], o.rows))
}

const rowsOfAnImport = 1000

func (o loneOffice) importRows(t *testing.T) error {
	lines, keys := []string{"so,noi_dung,ngay"}, []string{}
	for i := len(o.rows); len(keys) < rowsOfAnImport; i++ {
		lines = append(lines, fmt.Sprintf("%d,Đường hỏng nặng ở đầu cầu số %d,01/03/2025 08:30", i, i))
		keys = append(keys, fmt.Sprint("thu/", i))
	}
	dir := t.TempDir()
	file, mapping := filepath.Join(dir, "rows.csv"), filepath.Join(dir, "mapping.yaml")
	testkit.Check(t, os.WriteFile(file, []byte(strings.Join(lines, "\n")), 0o600))
	testkit.Check(t, os.WriteFile(mapping, []byte(rowMapping), 0o600))
	err := runCommand(o.place, "import", file, "--collection", "petitions", "--map", mapping)
	for _, key := range keys {
		o.rows[key] = err == nil
	}
	return err
}

// isAtRest returns an error while the node checks its tables, has a compaction to do, or hasn't finished its daily
// maintenance. That reads the log's entries, and would find the damage before a compaction does.
func (o loneOffice) isAtRest() error {
	var state struct{ Checking struct{ Left int64 } }
	var work maintenance.LoopStatuses
	manifest, err := readManifest(o.place)
	err = errors.Join(err, o.page.ask("GET", "node", nil, &state), o.page.ask("GET", "node/loops", nil, &work))
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(work.Loops, func(l maintenance.LoopStatus) bool {
		return l.Name == "maintenance.daily" && l.LastRunMS > 0 && !l.Running
	}) {
		return errors.New("the daily maintenance hasn't finished")
	}
	if n := len(manifest.Levels[0].Tables); state.Checking.Left > 0 || n >= crowdedLevelZero {
		return fmt.Errorf("%d bytes are unchecked, and level 0 has %d tables", state.Checking.Left, n)
	}
	return nil
}

func (o loneOffice) largestTable(t *testing.T) string {
	var names []string
	for id := range testkit.Must(readManifest(o.place)).Tables {
		names = append(names, table.NewFilename(id, testkit.Must(badgerDir(o.place))))
	}
	size := func(name string) int64 { return testkit.Must(os.Stat(name)).Size() }
	return slices.MaxFunc(names, func(a, b string) int { return cmp.Compare(size(a), size(b)) })
}

// damageSector changes a sector near a table's beginning. Log entries lie there, which only a compaction reads.
func damageSector(t *testing.T, name string, fault func(sector []byte)) {
	const size = 512
	content := testkit.Must(os.ReadFile(name))
	at := len(content) / 20 / size * size
	fault(content[at : at+size])
	f := testkit.Must(os.OpenFile(name, os.O_WRONLY, 0))
	_, err := f.WriteAt(content[at:at+size], int64(at))
	testkit.Check(t, errors.Join(err, f.Close()))
}

// stopAndCheck stops the node. It returns an error unless a compaction has failed and kept the damaged table, and the
// node has said so.
func (o loneOffice) stopAndCheck(damaged string, refusal error) error {
	type found struct{ Code trouble.Code }
	var status struct{ Troubles []found }
	errs := []error{o.page.ask("GET", "node/status", nil, &status), stopNode(o.place)}
	if _, err := os.Stat(damaged); err != nil {
		errs = append(errs, errors.New("the damaged table was compacted"))
	}
	if !slices.Contains(status.Troubles, found{trouble.Damage}) {
		errs = append(errs, fmt.Errorf("the page shows only the troubles %v", status.Troubles))
	}
	if !strings.Contains(fmt.Sprint(refusal), "vungxa repair") {
		errs = append(errs, fmt.Errorf("the import doesn't ask for a repair: %v", refusal))
	}
	said := o.process.err.String()
	if n := strings.Count(said, "Compact FAILED"); n < 1 || n > 2 { // Badger has two compactors.
		errs = append(errs, fmt.Errorf("%d compactions have failed; the node said: %s", n, tail(said, 2<<10)))
	}
	return errors.Join(errs...)
}
