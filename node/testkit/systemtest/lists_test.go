//go:build linux && integration

package systemtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/accounts/staff"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/registers/definitions/handout"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// TestProvinceDividesListsAmongAllCommunes sends rows and officers to 168 communes, of which one joins afterwards.
func TestProvinceDividesListsAmongAllCommunes(t *testing.T) {
	t.Parallel()
	const register, rowsEach = "tinh_nha", 40 // more than one entry holds
	hcm, all, _ := places.FindProvince("79")
	server := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", server.dir,
		"--province", hcm.Code, "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	server.begun(t)
	server.define(t, definitions.Definition{
		Label: "Nhà", Fields: []definitions.Field{{ID: 1, Label: "Chủ hộ", Type: definitions.Name, Personal: true}},
	}, definitions.Sending{})
	awaitTotal(t, server, register, 0)

	var rows, staff strings.Builder
	for _, commune := range all {
		fmt.Fprintf(&staff, "%s,VÀNG A MẪU,Văn thư\n", commune.Name)
		for i := range rowsEach {
			fmt.Fprintf(&rows, "%s,Hộ %d\n", commune.Name, i)
		}
	}
	list := communes.CommuneList{Content: []byte("Xã,Chủ hộ\n" + rows.String()), Send: true}
	for range 2 {
		testkit.Check(t, server.page.ask("POST", "definitions/"+register+"/rows", list, nil))
	}
	awaitTotal(t, server, register, rowsEach*len(all))
	proposals := communes.CommuneList{Content: []byte("Xã,Họ và tên,Chức vụ\n" + staff.String()), Send: true}
	testkit.Check(t, server.page.ask("POST", "province/staff-lists", proposals, nil))

	told(t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")
	office := founded(t, t.TempDir(), "office", all[0].Code)
	told(t, "", "join", server.invited(t, all[0].Code), "--yes", "--dir", office.dir)
	awaitTotal(t, office, register, rowsEach)
	acceptProposedOfficer(t, office)
	var after values
	erased := eraseHandedOutRow(t, office, register)
	testkit.Check(t, server.page.ask("POST", "definitions/"+register+"/rows", list, nil))
	testkit.Check(t, server.page.ask("GET", "collections/"+register+"/records/"+erased, nil, &after))
	if kept := fmt.Sprint(after); !strings.Contains(kept, erased) || strings.Contains(kept, "Hộ ") {
		t.Errorf("after its erasure and another hand-out, the record is %s", kept)
	}

	eventually(t, "the office's next step", func() error {
		var steps struct{ Communes []struct{ Step string } }
		err := server.page.ask("GET", "province/next-steps", nil, &steps)
		if err == nil && (len(steps.Communes) != 1 || steps.Communes[0].Step == "join") { // Only one was invited.
			err = fmt.Errorf("the steps are %+v", steps.Communes)
		}
		return err
	})
}

func awaitTotal(t *testing.T, p *place, collection string, want int) {
	t.Helper()
	eventually(t, "the records at the "+p.name, func() error {
		got, err := p.page.total(collection, values{})
		if err == nil && got != want {
			err = fmt.Errorf("it has %d, want %d", got, want)
		}
		return err
	})
}

func acceptProposedOfficer(t *testing.T, office *place) {
	var proposed staff.StaffList
	testkit.Check(t, office.page.ask("POST", "office/staff-list/preview", values{}, &proposed))
	testkit.Check(t, office.page.ask("POST", "office/staff-list/accept", proposed, nil))
	change := values{"name": "Vàng A Mẫu", "roles": []string{"chuyen-mon"}} // as an older page sends it
	testkit.Check(t, office.page.ask("PUT", "office/officers/vang-a-mau", change, nil))
	var officers []struct{ Name, Post string }
	testkit.Check(t, office.page.ask("GET", "office/officers", nil, &officers))
	testkit.Equal(t, "officers", officers, "[{Nông Thị Hoa } {Vàng A Mẫu Văn thư}]")
}

func eraseHandedOutRow(t *testing.T, office *place, register string) (id string) {
	id = testkit.Must(office.page.all(register))[0].ID
	order := values{"records": []string{register + "/" + id}}
	var plan struct{ Mark any }
	testkit.Check(t, office.page.ask("POST", "erasures/plan", order, &plan))
	order["mark"], order["reason"], order["password"] = plan.Mark, "theo yêu cầu", "một mật khẩu"
	testkit.Check(t, office.page.ask("POST", "erasures", order, nil))
	awaitErasure(t, office.page)
	return id
}

// TestARowThatIsEditedOfflineSurvivesItsWithdrawal has the edit and the withdrawal cross on USB drives.
func TestARowThatIsEditedOfflineSurvivesItsWithdrawal(t *testing.T) {
	t.Parallel()
	server := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", server.dir,
		"--province", "04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	server.begun(t)
	told(t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")
	office := founded(t, t.TempDir(), "office", "01294")
	told(t, "", "join", server.invited(t, "01294"), "--yes", "--dir", office.dir)
	server.define(t, housesAtRisk(), definitions.Sending{})
	awaitTotal(t, server, atRisk, 0)
	list := communes.CommuneList{Content: []byte("Xã,Chủ hộ\nLý Bôn,Hộ Một\nLý Bôn,Hộ Hai\n"), Send: true}
	testkit.Check(t, server.page.ask("POST", "definitions/"+atRisk+"/rows", list, nil))
	awaitTotal(t, office, atRisk, 2)
	office.offline(t)

	record := "collections/" + atRisk + "/records/" + testkit.Must(office.page.all(atRisk))[0].ID
	var stored struct{ Version string }
	testkit.Check(t, office.page.ask("GET", record, nil, &stored))
	edit := values{"version": stored.Version, "values": values{"tinh_so_nguoi": 9}}
	testkit.Check(t, office.page.ask("PATCH", record, edit, nil))
	var sent []handout.Handout
	path := "definitions/" + atRisk + "/handouts"
	testkit.Check(t, server.page.ask("GET", path, nil, &sent))
	testkit.Check(t, server.page.ask("POST", fmt.Sprint(path, "/", sent[0].SentMS, "/withdraw"), nil, nil))
	awaitTotal(t, server, atRisk, 0)

	drive := t.TempDir() // It leaves before the office has heard of the withdrawal.
	told(t, "", "bundle", "export", "--to", drive, "--for", testkit.Must(datadir.ReadDevice(server.dir)).String(),
		"--dir", office.dir)
	carry(t, server, office)
	awaitTotal(t, office, atRisk, 1)
	told(t, "", "bundle", "import", "--from", drive, "--dir", server.dir)
	awaitTotal(t, server, atRisk, 1)
	server.addsUpTo(t, 9)
}
