//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/peers/fallback"
	"github.com/vungxa/vungxa/node/server/alarms/emergencies"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// reportMissing sends a disaster report from a machine, and waits until the province shows it.
func reportMissing(t *testing.T, from, province *page) (path string, seen emergencies.SeenEmergency) {
	t.Helper()
	var begun struct{ ID string }
	var page reports.ReportPage
	testkit.Check(t, from.ask("POST", "/reports/disaster", values{"began": time.Now()}, &begun))
	path = "/reports/" + begun.ID
	testkit.Check(t, from.ask("PATCH", path, values{"cells": values{"D9": "2"}}, &page))
	testkit.Check(t, from.ask("POST", path+"/send", values{"version": page.Version}, nil))
	eventually(t, "the emergency at the province", func() error {
		var open emergencies.OpenEmergencies
		err := province.ask("GET", "/province/emergencies", nil, &open)
		if err != nil || len(open.Emergencies) != 1 || open.Emergencies[0].Summary.EN != "2 missing" {
			return errors.Join(err, fmt.Errorf("got %+v", open))
		}
		e := open.Emergencies[0]
		seen = emergencies.SeenEmergency{Report: e.Report, Commune: e.Commune, Answers: e.Answers}
		return nil
	})
	return path, seen
}

// wantMainAway waits for what a PC's page says of its main machine, and for whether the PC calls the province.
func wantMainAway(t *testing.T, pc *page, want fallback.MainMachine, calls bool) {
	t.Helper()
	eventually(t, "the PC's page", func() error {
		var node struct {
			MainAway fallback.MainMachine `json:"main_away"`
			Peers    []struct{ Role string }
		}
		err := pc.ask("GET", "/node", nil, &node)
		isPeer := slices.Contains(node.Peers, struct{ Role string }{"province"})
		if err == nil && (fmt.Sprint(node.MainAway) != fmt.Sprint(want) || isPeer != calls) {
			err = fmt.Errorf("it says %+v, want %+v", node, want)
		}
		return err
	})
}

// wantLocked waits until the province names a machine as locked, or none if the name is empty.
func wantLocked(t *testing.T, province *page, machine string) {
	t.Helper()
	eventually(t, "the province's needs", func() error {
		var all officestatus.ProvinceOffices
		err, got := province.ask("GET", "/province/offices", nil, &all), ""
		for _, office := range all.Offices {
			for _, need := range office.Needs {
				if need.Kind == "locked" {
					got += need.Machine
				}
			}
		}
		if err == nil && got != machine {
			err = fmt.Errorf("%q is locked, want %q", got, machine)
		}
		return err
	})
}

func editConfig(t *testing.T, dir string, change func(*datadir.Config)) {
	config := testkit.Must(datadir.ReadConfig(dir))
	change(config)
	testkit.Check(t, config.Write(dir))
}

// The office is protected, and has only a metered thin link. Its main machine is first off, and then locked.
func TestADisasterReportGetsPastAMainMachineThatIsOffOrLocked(t *testing.T) {
	t.Parallel()
	province := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	foundUnprotectedProvince(t, province.dir, "04", "127.0.0.1:0")
	province.begun(t)
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := main.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	founding := values{"commune": "01290", "officer": officer, "sheet": main.printSheet(), "shared": true}
	testkit.Check(t, ask("POST", "setup", founding, nil))
	main.signIn(hoasPassword)
	given(t, hoasPassword+"\n", "join", province.invited(t, "01290"), "--yes", "--dir", main.dir).says(t, 0, "")
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	main.place().joined(t)
	pc, slip := addByCode(t, main.page, "Máy số 2")
	pc.signIn(slip)
	testkit.Check(t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))

	editConfig(t, main.dir, func(c *datadir.Config) {
		server := &c.Peers[0]
		testkit.Equal(t, "the host of the thin link", strings.HasPrefix(server.Thin, "127.0.0.1:"), true)
		server.Address, server.Terms = "", &datadir.Terms{KiB: 512}
	})
	main.startLocked()
	main.unlock(hoasPassword)
	petition := testkit.Must(pc.page.create("petitions", values{"NoiDung": "Đường hỏng"}))
	eventually(t, "the province's receipt at the PC", func() error { return pc.place().received(petition.ID) })
	wantMainAway(t, pc.page, fallback.MainMachine{}, false)

	// At night both are off, and somebody starts the laptop.
	main.process.stop(t, syscall.SIGTERM)
	main.process = nil
	pc.startLocked()
	pc.unlock(hoasSharedPassword)
	wantMainAway(t, pc.page, fallback.MainMachine{Sending: fallback.SendingWaiting, RecordsOnly: true}, false)
	path, seen := reportMissing(t, pc.page, province.page)
	wantMainAway(t, pc.page, fallback.MainMachine{Sending: fallback.SendingDirect, RecordsOnly: true}, true)
	testkit.Check(t, province.page.ask("POST", "/province/emergencies/acknowledge", seen, nil))
	eventually(t, "the acknowledgement at the laptop", func() error {
		var page reports.ReportPage
		err := pc.page.ask("GET", path, nil, &page)
		if a := page.Acknowledgement; a == nil || a.By != "Lò Thị Mẫu" {
			err = errors.Join(err, fmt.Errorf("got %+v", a))
		}
		return err
	})
	wantLocked(t, province.page, "")

	main.startLocked()
	lockedMain := main.process
	defer func() {
		if t.Failed() { // It says there if another program took its port while it was off.
			t.Logf("the locked main machine's log: %s", lockedMain.err.String())
		}
	}()
	locked := fallback.MainMachine{Locked: true, Sending: fallback.SendingDirect, RecordsOnly: true}
	wantMainAway(t, pc.page, locked, true)
	wantLocked(t, province.page, "Máy chính")
	doctor := given(t, hoasSharedPassword+"\n", "doctor", "--dir", pc.dir, "--lang", "en")
	doctor.code(t)
	if said := doctor.out.String(); !strings.Contains(said, "The main machine is locked") {
		t.Errorf("the doctor says: %s%s", said, doctor.err.String())
	}

	// The need outlasts the PC, and ends without it.
	pc.process.stop(t, syscall.SIGTERM)
	pc.process = nil
	wantLocked(t, province.page, "Máy chính")
	main.unlock(hoasPassword)
	wantLocked(t, province.page, "")
	pc.startLocked()
	pc.unlock(hoasSharedPassword)
	wantMainAway(t, pc.page, fallback.MainMachine{}, false)
	eventually(t, "the report at the main machine", func() error { return main.page.ask("GET", path, nil, nil) })
	wantLocked(t, province.page, "")
}
