//go:build linux && integration

package systemtest

import (
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAClerkFoundsAnOfficeAndMarksTheLeadersPCAsItJoins(t *testing.T) {
	t.Parallel()
	main := &guarded{t: t, dir: filepath.Join(t.TempDir(), "main")}
	ask, officer := main.wizard(), values{"name": "Nông Thị Hoa", "password": hoasPassword}
	testkit.Check(t, ask("POST", "setup", values{
		"commune": "01290", "officer": officer, "post": "Văn thư", "sheet": main.printSheet(), "shared": true,
	}, nil))
	main.signIn(hoasPassword)
	main.startLocked()
	main.unlock(hoasPassword)
	awaitAnswer(t, main.page, "protection/checklist", "done:true id:founder")
	awaitAnswer(t, main.page, "protection/checklist", "done:false id:leader optional:true")
	leader := values{"name": "Vừ Thị Lan", "roles": []string{"lanh-dao"}}
	testkit.Check(t, main.page.ask("POST", "office/officers", leader, nil))
	awaitAnswer(t, main.page, "protection/checklist", "done:true id:leader")

	pc, _ := addByCode(t, main.page, "Máy số 2")
	awaitAnswer(t, main.page, "restricted", "offer_first:true")
	var joined struct{ Device string }
	testkit.Check(t, main.page.ask("GET", "office/invitation", nil, &joined))
	mark := values{"marked": true, "password": hoasPassword}
	testkit.Check(t, main.page.ask("PUT", "restricted/machines/"+joined.Device, mark, nil))
	var code struct{ Code string }
	testkit.Check(t, main.page.ask("POST", "office/officers/"+lan+"/code", values{"device": joined.Device}, &code))
	lansPage := pc.asLan(values{"code": code.Code})
	testkit.Check(t, lansPage.ask("PUT", "session/password", values{"password": lansOwnPassword}, nil))
	awaitAnswer(t, lansPage, "restricted/records/any", "encrypts:true")
	pc.startLocked()
	testkit.Check(t, pc.page.ask("POST", "unlock", values{"password": lansOwnPassword}, nil))
}
