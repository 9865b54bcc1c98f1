//go:build linux && integration && outside

package systemtest

import (
	"testing"
)

const (
	realRows    = "../../../../shared/data/requests-2012-11.csv"
	realMapping = "../../../deploy/examples/requests-2012-11.yaml"
)

// TestImportOfRealRequests takes a thousand requests of a real city in, at one
// node that runs and one at rest; they are the same thousand.
func TestImportOfRealRequests(t *testing.T) {
	t.Parallel()
	c := newCommune(t)
	d := &desk{T: t, flag: []string{"import", "--lang", "en", "--collection", "petitions", "--map", realMapping}}
	c.run(c.province, c.box)
	d.into(c.box, realRows, "--dry-run").says(t, 0, "new 1000, changed 0, unchanged 0")
	c.holds(c.box, 0)
	for _, p := range []*place{c.box, c.laptop} {
		d.into(p, realRows).says(t, 0,
			"petitions: 1000 rows\n  new 1000, changed 0, unchanged 0\n  could not be read 0, flagged 16")
	}
	d.into(c.box, realRows).says(t, 0, "new 0, changed 0, unchanged 1000")
	c.run(c.laptop)
	c.settled()
	d.into(c.laptop, realRows).says(t, 0, "new 0, changed 0, unchanged 1000")
	c.holds(c.province, 1000)
	c.sameFigures("2012-11")
	c.stop()
	c.sameLogs()
}
