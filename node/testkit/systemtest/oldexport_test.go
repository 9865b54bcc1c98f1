//go:build linux && integration

package systemtest

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/testkit"
)

// TestOldExportByCommand exports on the box, changes the record, and imports the old file on the box while it runs
// and on the laptop at rest.
func TestOldExportByCommand(t *testing.T) {
	t.Parallel()
	c, d := newCommune(t), newDesk(t)
	c.run(c.province, c.box, c.laptop)
	file := filepath.Join(d.dir, "list.xlsx")
	run := func(p *place, args ...string) *process {
		return command(t, append(args, "--lang", "en", "--dir", p.dir, "--collection", "petitions", file)...)
	}
	d.into(c.box, d.file("first.csv", head+"1,Đường hỏng,01/03/2025 08:00\n")).says(t, 0, "new 1")
	run(c.box, "export", "--columns", "NoiDung").says(t, 0, "1 rows were written")
	d.into(c.box, d.file("newer.csv", head+"1,Đường đã sửa,\n")).says(t, 0, `in the file "", here "01/03/2025 08:00"`)
	c.settled()
	c.stop()
	c.run(c.box)
	for _, p := range []*place{c.box, c.laptop} {
		run(p, "import").says(t, 0, "new 0, changed 0, unchanged 1")
	}

	f, err := excelize.OpenFile(file)
	if err == nil {
		err = errors.Join(f.SetCellStr(f.GetSheetName(0), "A2", "Cầu hỏng"), f.Save(), f.Close())
	}
	testkit.Check(t, err)
	for _, p := range []*place{c.box, c.laptop} {
		run(p, "import").says(t, 3, `in the file "Cầu hỏng", here "Đường đã sửa"`)
		run(p, "import", "--overwrite").says(t, 0, "new 0, changed 1, unchanged 0")
	}
	c.stop()
}
