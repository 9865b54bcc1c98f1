//go:build integration

package daemon_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const publicMarker = "Zzmarker"

// plantMarkers saves one record in every register, with the marker in each text, and returns the dossier's ID.
func plantMarkers(t *testing.T, office *daemon.Daemon) (dossier crdt.RecordID) {
	pack := office.Pack()
	for _, c := range pack.Collections {
		if c.Place != "" || c.KeptBy != "" || !c.WrittenBy(schema.FromOffice) {
			continue
		}
		values := map[string]any{}
		for _, f := range c.Fields {
			isText := f.Type == schema.Text || f.Type == schema.Multiline
			switch list := pack.CodeLists[f.List]; {
			case f.KeptBy != "" || f.Generated != "":
			case f.Link != nil:
				values[f.Name] = crdt.RecordID{1}.String()
			case isText:
				values[f.Name] = publicMarker
			case f.Type == schema.List && list == nil:
				values[f.Name] = []string{publicMarker}
			case f.Required && f.Type == schema.Code && len(list.Items) > 0:
				values[f.Name] = list.Items[0].Code
			case f.Required:
				values[f.Name] = map[schema.Type]any{
					schema.Date: "2026-01-05", schema.Datetime: int64(1_767_600_000_000), schema.Integer: int64(1),
					schema.Money: int64(1), schema.Code: publicMarker, schema.Bool: true,
				}[f.Type]
			}
		}
		for _, fault := range c.Validate(values, true) {
			if values[fault.Field] == int64(1) { // It is a year.
				values[fault.Field] = int64(2026)
			} else { // It holds only numbers of a fixed form.
				delete(values, fault.Field)
			}
		}
		ids, err := office.Engine().Save(t.Context(), engine.Save{
			Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: c.ID, Values: values}},
		})
		if err != nil {
			t.Errorf("%s: %v", c.ID, err)
		} else if c.ID == "dossiers" {
			dossier = ids[0]
		}
	}
	return dossier
}

// fetchPublic returns a whole answer, with its headers.
func fetchPublic(t *testing.T, method, address string, as *browser) (status int, answer string) {
	request := testkit.Must(http.NewRequest(method, address, nil))
	request.Header.Set("X-Vungxa-Session", as.secret)
	request.AddCookie(as.cookie)
	response := testkit.Must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	if len(response.Cookies()) > 0 {
		t.Errorf("%s sets a cookie", address)
	}
	return response.StatusCode, fmt.Sprint(response.Header, string(testkit.Must(io.ReadAll(response.Body))))
}

func TestACitizenLooksADossierUpAndThePublicSideShowsNothingElse(t *testing.T) {
	t.Parallel()
	provinceDir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), provinceDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(provinceDir))
	config.Public = "127.0.0.1:0"
	testkit.Check(t, config.Write(provinceDir))
	config = testkit.Must(datadir.ReadConfig(officeDir))
	config.Demo = true // An unprotected machine would refuse the households.
	testkit.Check(t, config.Write(officeDir))
	province, office := running(t, provinceDir), running(t, officeDir)
	dossier := plantMarkers(t, office)
	joinProvince(t, province, office)

	admin, officer, site := signIn(t, province), signIn(t, office), ""
	eventually(t, "the commune knows the address", func() error {
		side := admin.ask("PUT", "province/public", map[string]any{"address": "tracuu.example.org"})
		port := side["port"].(map[string]any)
		site = fmt.Sprint("http://", port["listen"])
		if port["serving"] != true || !strings.Contains(fmt.Sprint(side["communes"]), "answered") {
			return fmt.Errorf("the public side is %v", side)
		}
		return nil
	})
	slip := officer.ask("POST", "collections/dossiers/records/"+dossier.String()+"/slips/receipt", nil)
	code := regexp.MustCompile(`(\w{4}-){3}\w{4}`).FindString(fmt.Sprint(slip["html"]))
	link := "/?m=" + code
	eventually(t, "the province answers", func() error {
		if province.Engine().Revision("lookup_codes") == 0 {
			return fmt.Errorf("the code %q hasn't arrived", code)
		}
		return nil
	})

	values := testkit.Must(office.Engine().Get(t.Context(), "dossiers", dossier)).Values
	secrets := []string{publicMarker, dossier.String(), values["MaHoSo"].(string), values["MaTTHC"].(string)}
	for path, want := range map[string]string{
		link: "Theo tin của xã tính đến", link + "&lang=en": "being worked on", "/": "Tra cứu hồ sơ",
	} {
		_, answer := fetchPublic(t, "GET", site+path, admin)
		for _, secret := range secrets {
			if !strings.Contains(answer, want) || strings.Contains(strings.ToLower(answer), strings.ToLower(secret)) {
				t.Fatalf("%s should have %q, and not %q:\n%s", path, want, secret, answer)
			}
		}
	}

	var api struct{ Paths map[string]map[string]any }
	testkit.Check(t, json.Unmarshal(testkit.Must(daemon.Spec()), &api))
	api.Paths["/index.html"] = map[string]any{"get": nil}
	for path, methods := range api.Paths {
		for method := range methods {
			status, _ := fetchPublic(t, strings.ToUpper(method), site+path, admin)
			if status != http.StatusNotFound && status != http.StatusMethodNotAllowed {
				t.Errorf("%s %s answers %d on the public port", method, path, status)
			}
		}
	}

	for _, scanned := range []string{"https://tracuu.example.org" + link, strings.ToLower(code), secrets[2]} {
		found := officer.ask("POST", "find", map[string]any{"q": scanned})
		listed := officer.ask("POST", "collections/dossiers/search", map[string]any{"text": scanned})
		id := dossier.String()
		if !strings.Contains(fmt.Sprint(found), id) || !strings.Contains(fmt.Sprint(listed), id) {
			t.Errorf("the office doesn't find the dossier by %q: %v, %v", scanned, found, listed)
		}
	}
}
