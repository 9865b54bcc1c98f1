//go:build integration

package daemon_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOpenDataIsOnThePublicSideOnlyWhileItIsPublished(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "province")
	testkit.Must(daemon.FoundProvince(t.Context(), dir, founding.ProvinceRequest{
		Province: "12", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Public = "127.0.0.1:0"
	testkit.Check(t, config.Write(dir))
	province := running(t, dir)
	province.Engine().Figures().Wait()
	admin, site := signIn(t, province), ""
	eventually(t, "the public port", func() error {
		port := admin.ask("GET", "province/public", nil)["port"].(map[string]any)
		if site = fmt.Sprint("http://", port["listen"]); port["serving"] != true {
			return fmt.Errorf("it is %v", port)
		}
		return nil
	})
	wantOut := func(want bool) (page string) {
		t.Helper()
		status, page := fetchPublic(t, "GET", site+"/so-lieu/", admin)
		_, front := fetchPublic(t, "GET", site+"/", admin)
		testkit.Equal(t, "served and linked", []bool{status == http.StatusOK, strings.Contains(front, "so-lieu/")},
			[]bool{want, want})
		return page
	}

	month := admin.ask("GET", "open-data", nil)["offer"].(map[string]any)["months"].([]any)[0]
	choice := object{
		"figures": []string{"dossiers.received"}, "from": month, "to": month, "threshold": 5, "licence": "CC0-1.0",
	}
	digest := admin.ask("POST", "open-data/preview", choice)["digest"].(string)
	encoded := admin.ask("GET", "open-data/files/"+digest+"?name=index.html", nil)["content"].(string)
	wantOut(false)
	admin.gets(409, "POST", "open-data/publications", object{"choice": choice, "digest": "another"})
	status := admin.ask("POST", "open-data/publications", object{"choice": choice, "digest": digest})
	if !strings.HasSuffix(wantOut(true), string(testkit.Must(base64.StdEncoding.DecodeString(encoded)))) {
		t.Error("the public page isn't the previewed one")
	}
	id := status["publications"].([]any)[0].(map[string]any)["id"].(string)
	admin.ask("DELETE", "open-data/publications/"+id, nil)
	wantOut(false)
	events := fmt.Sprint(testkit.Must((&audit.Log{Engine: province.Engine()}).List()))
	if !strings.Contains(events, "Công bố "+digest) || !strings.Contains(events, "Thu hồi "+digest) {
		t.Errorf("the audit log has %s", events)
	}
}
