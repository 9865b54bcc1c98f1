//go:build integration

package daemon_test

import (
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnOfficerWhoSeesHouseholdsAnswersARequestWithoutSeparateRights(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "box")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	box, _ := stoppable(t, dir)
	page := signIn(t, box)
	dossier := map[string]any{"values": map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mẫu"}}
	own := page.ask("POST", "collections/dossiers/records", dossier)["id"].(string)
	second := page.ask("POST", "collections/dossiers/records", dossier)
	deleted := second["id"].(string)
	page.ask("POST", "collections/dossiers/records/"+deleted+"/delete", map[string]any{"version": second["version"]})
	code := page.ask("POST", "office/officers", map[string]any{
		"name": "Nông Thị Hoa", "roles": []string{"chuyen-mon"}, "sees_residents": true,
		"withheld": []string{"export", "delete", "deleted", "fee"},
	})["code"]

	hoa := &browser{t: t, url: page.url}
	hoa.secret, _ = hoa.ask("POST", "session", map[string]any{"code": code})["secret"].(string)
	person := "collections/dossiers/records/" + own + "/person/"
	chosen := map[string]any{"records": []string{"dossiers/" + own, "dossiers/" + deleted}}
	testkit.Equal(t, "records offered", len(hoa.ask("GET", person+"holdings", nil)["records"].([]any)), 2)
	testkit.Equal(t, "records shown", len(hoa.ask("POST", person+"extract", chosen)["records"].([]any)), 2)
	hoa.ask("POST", person+"erasure-request", chosen)
}
