//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

type markedMachine struct {
	Device string
	Self   bool
	Marked bool
}

// marks returns whether a machine encrypts restricted records, and the machines that it takes to be in the office.
func marks(t *testing.T, at *page) (encrypts bool, machines []markedMachine) {
	var marking struct {
		Offices []struct {
			Encrypts bool
			Machines []markedMachine
		}
	}
	testkit.Check(t, at.ask("GET", "restricted", nil, &marking))
	return marking.Offices[0].Encrypts, marking.Offices[0].Machines
}

func TestAnOfficeWithoutAProvinceSurvivesTheTheftOfItsMainMachine(t *testing.T) {
	t.Parallel()
	const ownPassword, picture = "gió thổi qua đồi chè", "ảnh chụp con mương"
	stolen := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := stolen.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	founding := values{"commune": "01290", "officer": officer, "sheet": stolen.printSheet(), "shared": true}
	testkit.Check(t, ask("POST", "setup", founding, nil))
	stolen.signIn(hoasPassword)
	dossier := stolen.place().dossier(t, "Nông Văn Mẫu")
	petition := testkit.Must(stolen.page.create("petitions", values{"NoiDung": "Có ảnh"}))
	files := "collections/petitions/records/" + petition.ID + "/files"
	var attached struct{ Files []struct{ Hash string } }
	testkit.Check(t, stolen.page.ask("POST", files+"?name=a.txt", picture, &attached))
	hasAll := func(g *guarded) {
		g.place().has(t, dossier)
		eventually(t, "the file", func() error {
			var got string
			return g.page.ask("GET", files+"/"+attached.Files[0].Hash, nil, &got)
		})
	}
	pc, slip := addByCode(t, stolen.page, "Máy số 2")
	pc.signIn(slip)
	testkit.Check(t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))
	hasAll(pc)

	refound := func(sheet values) error {
		return pc.page.ask("POST", "office/refounding", values{"password": hoasSharedPassword, "sheet": sheet}, nil)
	}
	sheet := pc.printSheet()
	wantStatus(t, http.StatusConflict, refound(sheet))
	stolen.process.stop(t, syscall.SIGTERM)
	stolen.process = nil
	eventually(t, "the refounding", func() error { return refound(sheet) })
	pc.startLocked() // as after a power cut, before she has chosen a password
	pc.recoverBy(pc.sheet, ownPassword)
	hasAll(pc)
	stolen.startLocked()
	stolen.unlock(hoasPassword)

	// A complaint stays encrypted in the new office, also on a machine that joins it.
	_, machines := marks(t, pc.page)
	if len(machines) != 1 {
		t.Fatalf("the office has the machines %+v; want only this one", machines)
	}
	mark := values{"marked": true, "password": ownPassword}
	testkit.Check(t, pc.page.ask("PUT", "restricted/machines/"+machines[0].Device, mark, nil))
	added, _ := addByCode(t, pc.page, "Máy số 3")
	added.signIn(hoasSharedPassword)
	hasAll(added)
	pc.place().has(t, added.place().dossier(t, "Lý Văn Mẫu"))
	if encrypts, _ := marks(t, added.page); !encrypts {
		t.Error("the new PC doesn't encrypt restricted records")
	}

	after := pc.place().dossier(t, "Hoàng Thị Mẫu")
	added.place().has(t, after)
	if _, err := stolen.page.get("dossiers", after.ID); err == nil {
		t.Error("the stolen machine still gets the office's records")
	}
	given(t, ownPassword+"\n", "verify", "--dir", pc.dir).says(t, 0, "")
}

func TestAMarkedPCKeepsItsRestrictedRecordsInTheNewOffice(t *testing.T) {
	t.Parallel()
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	main.foundForPractice()
	main.signIn(hoasPassword)
	pc, _ := addByCode(t, main.page, "Máy lãnh đạo")
	pc.signInByLink(hoasSharedPassword)
	_, machines := marks(t, main.page)
	other := machines[slices.IndexFunc(machines, func(m markedMachine) bool { return !m.Self })]
	mark := values{"marked": true, "password": hoasPassword}
	testkit.Check(t, main.page.ask("PUT", "restricted/machines/"+other.Device, mark, nil))
	complaint := testkit.Must(main.page.create("petitions", values{"NoiDung": complaintText, "HanChe": true}))
	reads := func(g *guarded) error {
		got, err := g.page.get("petitions", complaint.ID)
		if err == nil && got.Values["NoiDung"] != complaintText {
			err = fmt.Errorf("it shows %v", got.Values["NoiDung"])
		}
		return err
	}
	eventually(t, "the complaint at the marked PC", func() error { return reads(pc) })

	main.process.stop(t, syscall.SIGTERM)
	eventually(t, "the refounding", func() error {
		return pc.page.ask("POST", "office/refounding", values{"password": hoasSharedPassword}, nil)
	})
	added, _ := addByCode(t, pc.page, "Máy số 3")
	added.signInByLink(hoasPassword)
	eventually(t, "the mark at the new PC", func() error {
		if _, machines := marks(t, added.page); !slices.Contains(machines, markedMachine{other.Device, false, true}) {
			return errors.New("it knows of none")
		}
		return nil
	})
	testkit.Check(t, reads(pc))
	if reads(added) == nil {
		t.Error("an unmarked PC reads the complaint")
	}
}
