//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

var dossierColumns = []string{
	"MaHoSo", "MaTTHC", "TenTTHC", "KenhThucHien", "ChuHoSo", "SoDienThoai", "DiaChi", "NgayTiepNhan", "NgayHenTra",
	"NgayKetThucXuLy", "NgayTra", "TrangThaiHoSo",
}

// dossierFile writes a CSV file of dossiers from the last five years, numbered from first.
func dossierFile(t *testing.T, first, rows int) string {
	dossiers, zone := testkit.Must(loadgen.NewDossiers(time.Now())), testkit.Pack(t).Zone()
	file := testkit.Must(os.Create(filepath.Join(t.TempDir(), "dossiers.csv")))
	w := csv.NewWriter(file)
	testkit.Check(t, w.Write(dossierColumns))
	for n := first; n < first+rows; n++ {
		dossier, row := dossiers.Values(0, n), make([]string, len(dossierColumns))
		dossier["SoDienThoai"] = fmt.Sprintf("09%08d", n%20_000*4999)
		weeksAgo := n % 241
		if dossier["NgayKetThucXuLy"] == nil {
			weeksAgo = 0 // What is open is recent.
		}
		for i, name := range dossierColumns {
			switch value := dossier[name].(type) {
			case string:
				row[i] = value
			case int64:
				row[i] = time.UnixMilli(value).In(zone).AddDate(0, 0, -7*weeksAgo).Format("02/01/2006 15:04")
			}
		}
		testkit.Check(t, w.Write(row))
	}
	w.Flush()
	testkit.Check(t, errors.Join(w.Error(), file.Close()))
	return file.Name()
}

// importFile imports new dossiers with the command, while the node is stopped.
func (o *measuredOffice) importFile(file string, rows int) {
	out := toolOutput(o.t, hoasPassword+"\n", testkit.Must(program()), "import", file, "--collection", "dossiers",
		"--dir", o.dir, "--key-env", budgetKeyVariable, "--lang", "en")
	testkit.Equal(o.t, "imported rows", int(numberIn(o.t, out, "new #,")), rows)
}

// sqliteImport returns a script with which sqlite3 imports the same file. It has the store's indexes and searchable
// words, and syncs after as many rows as one of our saves holds.
func sqliteImport(file string, rows int) string {
	dossiers := testkit.Must(loadgen.NewDossiers(time.Now()))
	var searchable []string
	for _, name := range dossierColumns {
		if field, _ := dossiers.Collection.Field(name); field.Search {
			searchable = append(searchable, name)
		}
	}
	columns, words := strings.Join(dossierColumns, ", "), strings.Join(searchable, " || ' ' || ")
	var script strings.Builder
	fmt.Fprintf(&script, "pragma journal_mode = wal; pragma synchronous = full; pragma temp_store = memory;\n%s"+
		".import --csv --schema temp %q file\n", dossiers.SQLiteSchema(), file)
	for first := 1; first <= rows; first += crdt.MaxRecords {
		batch := fmt.Sprintf("from file where rowid between %d and %d", first, first+crdt.MaxRecords-1)
		fmt.Fprintf(&script, "begin; insert into dossiers (n, %s) select rowid, * %s;\n", columns, batch)
		fmt.Fprintf(&script, "insert into words (rowid, word) select rowid, %s %s; commit;\n", words, batch)
	}
	return script.String() + "select 'rows ' || max(n) from dossiers;\n"
}

// timedCommands returns the seconds that some work takes, and the processor time of the commands that it waits for.
// On a busy machine, only the latter can be compared.
func timedCommands(t *testing.T, work func()) (seconds, processorSeconds float64) {
	used := func() time.Duration {
		var usage syscall.Rusage
		testkit.Check(t, syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage))
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	before := used()
	return timed(work).Seconds(), (used() - before).Seconds()
}

// measureImports times whole commands. An import reads its file and works out index rows on the second core, but
// commits one save after the other.
func measureImports(t *testing.T) {
	var diskBytes []float64
	for _, rows := range []int{10_000, 100_000} {
		office, file := newMeasuredOffice(t, t.TempDir()), dossierFile(t, 0, rows)
		ours, ourProcessor := timedCommands(t, func() { office.importFile(file, rows) })
		script := sqliteImport(file, rows)
		peers, peersProcessor := timedCommands(t, func() {
			out := toolOutput(t, script, "sqlite3", "-bail", filepath.Join(t.TempDir(), "db"))
			testkit.Equal(t, "SQLite's rows", int(numberIn(t, out, "rows #")), rows)
		})
		budget{fmt.Sprintf("Importing a file of %d,000 rows, against SQLite in C", rows/1000), 2.5, "times"}.report(t,
			ours/peers, fmt.Sprintf("%.1f s against %.1f", ours, peers),
			fmt.Sprintf("of processor time, %.1f s against %.1f", ourProcessor, peersProcessor))
		used := toolOutput(t, "", "du", "-s", "--block-size=1", filepath.Join(office.dir, datadir.DirStore))
		diskBytes = append(diskBytes, numberIn(t, used, "^#"))
	}
	budget{"Disk space for each further record", 1.7, "KB"}.report(t, (diskBytes[1]-diskBytes[0])/90_000/1000)
}

// importHouseholds imports the residents of a generated commune, as the page does.
func (o *measuredOffice) importHouseholds(options sample.Options) {
	options.Today = time.Now()
	people := sample.NewCommune(options)
	counts := (&commune{t: o.t, box: o.place}).importList("households", func(w io.Writer) error {
		return sampletest.WriteHouseholds(w, people, sampletest.Numbered)
	})
	testkit.Equal(o.t, "imported people", counts.People, len(people.People))
}

func measureHouseholds(t *testing.T) {
	var importing, comparing []float64
	for _, households := range []int{1000, 10_000} {
		o := newMeasuredOffice(t, t.TempDir())
		o.start()
		o.giveAllRoles()
		importing = append(importing, o.processorSeconds(func() {
			// The households are small, because one list may have 30,000 rows.
			o.importHouseholds(sample.Options{Seed: 1, Households: households, People: households * 29 / 10})
		}))
		o.awaitQuiet()
		o.stop()
		comparing = append(comparing, o.secondsForDuplicates())
	}
	t.Logf("seconds of processor time for 1,000 and 10,000 households: %.2f to import, and %.2f to find duplicates",
		importing, comparing)
}

// secondsForDuplicates returns the median processor time of three searches for duplicates. The node restarts for
// each, since it keeps the result, and a small office would still have its records in memory after the import.
func (o *measuredOffice) secondsForDuplicates() float64 {
	var seconds []float64
	for range 3 {
		o.start()
		o.awaitQuiet()
		seconds = append(seconds, o.processorSeconds(func() { o.call("GET", "duplicates", nil, nil) }))
		o.stop()
	}
	slices.Sort(seconds)
	return seconds[1]
}
