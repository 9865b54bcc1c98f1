//go:build linux && integration

package systemtest

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

const head = "so,noi_dung,ngay\n"

// brokenFiles are files that can't be imported, with what is said of each.
var brokenFiles = map[string]struct{ text, says string }{
	"russian.csv":   {head + "1,\xcd\xf3\xe4\xe8,01/03/2025 08:00\n", "UTF-8"},
	"old.xls":       {"\x09\x04\x06\x00", ".xlsx"},
	"column.csv":    {"so,noi_dung\n1,Đường hỏng\n", "ngay"},
	"truncated.csv": {head + "1,Đường hỏng,01/03/2025 08:00\n2,\"Đèn tắt", "row 3"},
	"excel.csv":     {"PK\x03\x04....", "Excel"},
	"gzip.csv":      {"\x1f\x8b\x08....", "compressed"},
	"empty.csv":     {"", "empty"},
	"nul.csv":       {head + "1,Đường\x00hỏng,01/03/2025 08:00\n", "byte"},
	"longrow.csv":   {head + "1," + strings.Repeat("a", 2<<20) + ",01/03/2025 08:00\n", "row 2"},
}

// desk is where files are imported from.
type desk struct {
	*testing.T
	dir  string
	flag []string
}

func newDesk(t *testing.T) *desk {
	d := &desk{T: t, dir: t.TempDir()}
	mapping := filepath.Join(d.dir, "mapping.yaml")
	write(t, mapping, rowMapping)
	d.flag = []string{"import", "--lang", "en", "--collection", "petitions", "--map", mapping}
	return d
}

func (d *desk) file(name, text string) string {
	d.Helper()
	path := filepath.Join(d.dir, name)
	write(d.T, path, text)
	return path
}

// into imports a file into a node.
func (d *desk) into(p *place, file string, flags ...string) *process {
	d.Helper()
	return command(d.T, d.args(p, file, flags...)...)
}

func (d *desk) args(p *place, file string, flags ...string) []string {
	return slices.Concat(d.flag, []string{"--dir", p.dir}, flags, []string{file})
}

// TestImportFaults imports what can't be imported, and what can in part, into a
// node that runs (the box) and one at rest (the laptop), by the command line.
func TestImportFaults(t *testing.T) {
	t.Parallel()
	c, d := newCommune(t), newDesk(t)
	c.run(c.province, c.box)
	places := []*place{c.box, c.laptop}
	for name, broken := range brokenFiles {
		file := d.file(name, broken.text)
		for _, p := range places {
			d.into(p, file).says(t, 1, broken.says)
		}
	}
	fewer := d.file("rows.csv", head+"1,Đường hỏng,01/03/2025 08:00\n2,Đèn tắt,31/02/2025 08:00\n3,Cống tắc\n4,,02/03/2025 08:00\n5,Cầu yếu,\n")
	for _, p := range places {
		d.into(p, d.dir).says(t, 1, "is a directory")
		d.into(p, filepath.Join(d.dir, "nothing.csv")).says(t, 1, "there is no file")
		d.into(p, "/dev/null").says(t, 1, "isn't a regular file")
		d.into(p, fewer, "--dry-run").says(t, 3, "A dry run; nothing was written:\npetitions: 5 rows\n  new 2, changed 0, unchanged 0\n")
	}
	d.huge(c.box, c.laptop)
	c.holds(c.box, 0)

	for _, p := range places {
		in := d.into(p, fewer)
		in.says(t, 3, "new 2, changed 0, unchanged 0\n  could not be read 3")
		in.says(t, 3, `row 3, column ngay, "31/02/2025 08:00": `)
		in.says(t, 3, "row 4: ")
		in.says(t, 3, "row 5, column ")
		d.into(p, fewer).says(t, 3, "new 0, changed 0, unchanged 2")
		d.into(p, d.file("changed.csv", head+"1,Đường hỏng nặng,01/03/2025 08:00\n")).says(t, 0, "new 0, changed 1, unchanged 0")
		d.outAndIn(p)
	}
	c.box.kill() // which leaves its control.json behind
	d.into(c.box, d.file("more.csv", head+"6,Mương cạn,03/03/2025 08:00\n")).says(t, 0, "new 1, changed 0, unchanged 0")
	c.run(c.box, c.laptop)
	c.settled()
	c.holds(c.province, 3)
	c.stop()
}

// outAndIn exports the one petition of a day, and imports it without a mapping.
func (d *desk) outAndIn(p *place) {
	d.Helper()
	common := []string{"--lang", "en", "--dir", p.dir, "--collection", "petitions", filepath.Join(d.TempDir(), "list.xlsx")}
	export := append([]string{"export", "--where", "NgayTiepNhan=1/3/2025", "--columns", "list"}, common...)
	command(d.T, export...).says(d.T, 0, "1 rows were written")
	command(d.T, export...).says(d.T, 1, "already exists")
	command(d.T, append([]string{"import", "--dry-run"}, common...)...).says(d.T, 0, "new 0, changed 0, unchanged 1")
}

// holds fails unless a node has so many petitions, and nothing waits.
func (c *commune) holds(p *place, want int) {
	c.t.Helper()
	n, err := p.page.total("petitions", values{})
	c.must(err)
	s, err := p.page.status()
	c.must(err)
	if n != want || s.Unsent.Count != 0 {
		c.t.Errorf("%s has %d petitions and %d unsent saves; want %d and none", p.name, n, s.Unsent.Count, want)
	}
}

// most is what an import may take in memory, in bytes, however long the file.
// Reading the pack alone takes up to 55 MiB.
const most = 80 << 20

// huge imports 50 MB: into a node that runs, with a wrong byte at the very end, and into
// one at rest, with rows that can't be read but for the last. Memory stays bounded.
func (d *desk) huge(runs, rests *place) {
	d.Helper()
	row := func(i int) string {
		return fmt.Sprintf("%d,%s,32/13/2025 08:00\n", i, strings.Repeat("Đường hỏng ", 60))
	}
	for _, x := range []struct {
		into       *place
		name, last string
		code       int
		says       string
	}{
		{runs, "wrong.csv", "\xff", 1, "UTF-8"},
		{rests, "odd.csv", "Đường hỏng", 3, "new 1, changed 0, unchanged 0"},
	} {
		file := d.long(x.name, row, "9999999,"+x.last+",01/03/2025 08:00\n")
		cmd := exec.CommandContext(d.Context(), testkit.Must(shippedProgram()), d.args(x.into, file, "--dry-run")...)
		in := testkit.Must(start(cmd, ""))
		in.says(d.T, x.code, x.says)
		took := in.peak.Load()
		d.Logf("%s into %s: %d MB in memory at most", x.name, x.into.name, took>>20)
		if took == 0 || took > most {
			d.Errorf("%s took %d bytes of memory; want at most %d", x.name, took, most)
		}
	}
}

// long writes a file of 50 MB and a last row.
func (d *desk) long(name string, row func(int) string, last string) string {
	d.Helper()
	path := filepath.Join(d.dir, name)
	f, err := os.Create(path)
	if err != nil {
		d.Fatal(err)
	}
	w := bufio.NewWriter(f)
	n, _ := w.WriteString(head) // Flush tells of the first error
	for i := 1; n < 50<<20; i++ {
		more, _ := w.WriteString(row(i))
		n += more
	}
	_, _ = w.WriteString(last)
	if err := w.Flush(); err != nil {
		d.Fatal(err)
	}
	if err := f.Close(); err != nil {
		d.Fatal(err)
	}
	return path
}
