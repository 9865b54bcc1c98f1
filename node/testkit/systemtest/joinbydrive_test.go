//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/app/doctor"
	"github.com/vungxa/vungxa/node/testkit"
)

// TestAStoppedProtectedOfficeJoinsByDrive gives each command the password once. The office never runs, so its drive has
// saves but no heartbeat, and the province must still count that as a contact.
func TestAStoppedProtectedOfficeJoinsByDrive(t *testing.T) {
	t.Parallel()
	province, drive := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}, t.TempDir()
	foundUnprotectedProvince(t, province.dir, "04", ownAddress())
	province.begun(t)
	office := foundProtected(t)
	office.process.stop(t, syscall.SIGTERM)
	atOffice := func(args ...string) {
		t.Helper()
		told(t, hoasPassword+"\n", append(args, "--dir", office.dir, "--password-stdin")...)
	}

	early := testkit.Must(beginWith(hoasPassword+"\n",
		"bundle", "export", "--to", drive, "--dir", office.dir, "--password-stdin"))
	t.Cleanup(early.kill)
	early.says(t, 0, "vungxa join")
	atOffice("join", province.invited(t, "01290"), "--stick", drive)
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--stick", drive, "--password-stdin")
	atOffice("join", "--stick", drive)
	atOffice("join", "--yes")
	atOffice("bundle", "export", "--to", drive)
	told(t, "", "bundle", "import", "--dir", province.dir, "--from", drive)

	var machines []doctor.Machine
	said := command(t, "machines", "--dir", province.dir, "--json")
	said.says(t, 0, "")
	listed := said.out.String()
	testkit.Check(t, json.Unmarshal([]byte(listed), &machines))
	if !slices.ContainsFunc(machines, func(m doctor.Machine) bool { return m.Kind == "box" && m.LastContactMS > 0 }) {
		t.Errorf("the office has no last contact: %s", listed)
	}
}
