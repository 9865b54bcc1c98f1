//go:build integration

package daemon_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

func TestSignaturesAreShownOnlyToWhoMayOpenTheFile(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "first")
	_, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
	must(t, err)
	config, err := datadir.ReadConfig(dir)
	must(t, err)
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	must(t, config.Write(dir))
	marked := switchOn(t, dir)
	unmarked, clerk := marked.admit("Máy hai"), marked.hires(object{"name": "Lan", "roles": []string{"mot-cua"}})
	marked.ask("PUT", "restricted/machines/"+marked.ClaimsOf().Device.String(),
		object{"marked": true, "password": officeRequest().Password})

	authority := pdftest.Root("Chứng thực thử")
	attach := func(restricted bool) (record, check string) {
		const petitions = "collections/petitions/records"
		saved := marked.ask("POST", petitions, object{"values": object{"NoiDung": "a", "HanChe": restricted}})
		record = fmt.Sprint(petitions, "/", saved["id"])
		marked.raw("POST", record+"/files?name=a.pdf", string(authority.Person("Lý Văn Thử").Sign(pdftest.Unsigned())))
		file := marked.ask("GET", record, nil)["files"].([]any)[0].(object)
		return record, fmt.Sprint("/files/", file["hash"], "/signatures")
	}
	plain, plainCheck := attach(false)
	restricted, restrictedCheck := attach(true)

	clerk.gets(200, "GET", plain+plainCheck, nil)
	clerk.gets(404, "GET", restricted+restrictedCheck, nil)
	clerk.gets(404, "GET", plain+restrictedCheck, nil)
	clerk.gets(403, "POST", "certificates", object{"content": authority.PEM()})
	marked.comesToSay(restricted+restrictedCheck, "Lý Văn Thử", `"trust":"unconfirmed"`, `"added_bytes":0`)

	marked.ask("POST", "certificates", object{"content": authority.PEM()})
	marked.comesToSay("office/acts", "trusted the certificate with the fingerprint")
	unmarked.comesToSay(plain+plainCheck, `"trust":"confirmed"`)
	unmarked.comesToSay(restricted, `"locked":true`)
	unmarked.comesToSay(restricted+restrictedCheck, "máy này không đọc được")
}
