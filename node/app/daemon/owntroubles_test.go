//go:build integration

package daemon_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// wantAlerts waits until the machine's own page alerts of exactly these troubles.
func (f *troubledFleet) wantAlerts(m *fleetMachine, want string) {
	f.Helper()
	patiently(f.T, "the alerts of "+m.commune, func() error {
		var codes []string
		for _, trouble := range m.Diagnostics().Status(f.Context()).Troubles {
			if trouble.Alert != "none" {
				codes = append(codes, trouble.Code)
			}
		}
		if got := strings.Join(codes, " "); got != want {
			return fmt.Errorf("they are %q, want %q", got, want)
		}
		return nil
	})
}

// look does what the machine does every minute.
func (f *troubledFleet) look(m *fleetMachine) {
	for _, l := range m.Loops() {
		if l.Name == "heartbeats.troubles" {
			testkit.Check(f, l.Run(f.Context()))
		}
	}
}

func TestARunningOfficeAndItsProvinceNameItsTroublesAtOnce(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	m := f.backedUpOffice()
	f.pass(8)
	want := func(codes string) {
		t.Helper()
		f.wantAlerts(m, codes)
		f.look(m)
		f.wantNeeds(m, codes)
		testkit.Equal(t, "it is well", testkit.Must(f.province.Office(m.commune)).Office.Well, codes == "")
	}
	want("")

	m.diskFull.Store(true)
	want("disk")
	signIn(t, m.Daemon).sees("node/status", "troubles.0.code", "disk")
	m.diskFull.Store(false)
	want("")

	testkit.Check(t, os.Rename(m.drive, m.drive+" elsewhere"))
	want("") // Its backup is recent.
	testkit.Check(t, os.Rename(m.drive+" elsewhere", m.drive))
	want("")

	for name, code := range map[string]string{
		"keys": "key-file", "certificate.cose": "identity", "seal-key.sealed": "identity", "node.json": "identity",
	} {
		f.pass(1) // A trouble that keeps coming back would be held.
		path := filepath.Join(m.dir, name)
		whole := testkit.Must(os.ReadFile(path))
		testkit.Check(t, os.WriteFile(path, whole[:len(whole)/3], 0o600))
		want(code)
		testkit.Check(t, os.WriteFile(path, whole, 0o600))
		want("")
	}
}

func TestATaskThatKeepsFailingIsNamedInTheOfficeAndAtTheProvince(t *testing.T) {
	t.Parallel()
	f := newTroubledFleet(t)
	m := f.office()
	m.switchOff()
	f.open(m)
	testkit.Check(t, m.Engine().StoreLocal("backup", "schedule", []byte("{")))
	f.run(m)
	f.wantAlerts(m, "task unreadable")
	f.look(m)
	f.wantNeeds(m, "task")

	testkit.Check(t, m.Engine().StoreLocal("backup", "schedule", []byte("{}")))
	f.wantAlerts(m, "no-backup")
	f.look(m)
	patiently(t, "the end of the trouble", func() error {
		if needs := testkit.Must(f.province.Office(m.commune)).Office.Needs; len(needs) > 0 {
			return fmt.Errorf("it needs %v", needs)
		}
		return nil
	})
}
