//go:build integration

package daemon_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// gets sends a request whose answer may be a refusal, and checks its status. A token replaces the session.
func (b *browser) gets(status int, method, path string, body any) {
	b.t.Helper()
	r := testkit.Must(http.NewRequest(method, b.url+path, bytes.NewReader(testkit.Must(json.Marshal(body)))))
	r.Header.Set("Content-Type", "application/json")
	if b.cookie == nil {
		r.Header.Set("Authorization", "Bearer "+b.secret)
	} else {
		r.Header.Set("X-Vungxa-Session", b.secret)
		r.AddCookie(b.cookie)
	}
	answer := testkit.Must(http.DefaultClient.Do(r))
	testkit.Check(b.t, answer.Body.Close())
	testkit.Equal(b.t, method+" "+path, answer.StatusCode, status)
}

// hires adds an officer, who signs in and sets a password.
func (b *browser) hires(officer map[string]any) *browser {
	hired := &browser{t: b.t, url: b.url}
	code := b.ask("POST", "office/officers", officer)["code"]
	hired.secret = hired.ask("POST", "session", map[string]any{"code": code})["secret"].(string)
	hired.ask("PUT", "session/password", map[string]any{"password": otherPassword})
	return hired
}

// readsLog returns a part of the access log as "officer kind reason", the oldest first.
func (b *browser) readsLog(path string) (lines []string) {
	for _, line := range slices.Backward(b.ask("GET", path, nil)["lines"].([]any)) {
		line := line.(map[string]any)
		reason, _ := line["reason"].(string)
		lines = append(lines, strings.TrimSpace(fmt.Sprint(line["officer"], " ", line["kind"], " ", reason)))
	}
	return lines
}

func TestTheChairmanFindsOutWhatCuriousColleaguesTried(t *testing.T) {
	t.Parallel()
	type values = map[string]any
	dir := filepath.Join(provision(t), "box")
	switchProtection(t, dir, true)
	box := open(t, dir)
	serve(t, box)
	founder := signIn(t, box)
	founder.ask("PUT", "session/password", values{"password": adminPassword})
	chairman := founder.hires(values{"name": "Thắng", "roles": []string{"lanh-dao"}})
	create := func(collection string, fields values) (path string, record values) {
		path = "collections/" + collection + "/records"
		record = chairman.ask("POST", path, values{"values": fields})
		return path + "/" + record["id"].(string), record
	}
	birth, registered := create("dossiers", values{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu"})
	own, received := create("dossiers", values{"MaTTHC": "x", "MaLinhVuc": "Trồng trọt", "ChuHoSo": "A", "Phi": 5000})
	complaint, _ := create("petitions", values{"NoiDung": "Cán bộ vòi tiền", "HanChe": true})

	// A specialist of another field tries to read, export, delete and change a fee.
	hung := founder.hires(values{
		"name": "Hùng", "roles": []string{"chuyen-mon"}, "fields": []string{"Trồng trọt"}, "fields_only": true,
	})
	hung.gets(404, "GET", birth, nil)
	hung.gets(403, "POST", "collections/dossiers/export", values{"search": values{}, "format": "csv"})
	hung.gets(403, "POST", birth+"/delete", values{"version": registered["version"]})
	hung.gets(403, "PATCH", own, values{"version": received["version"], "values": values{"Phi": 0}})
	hung.gets(404, "GET", complaint, nil)
	hung.gets(403, "GET", "access", nil)

	// An administrator is refused the complaint, and then reads it in a role that she gives herself for a moment.
	lan := founder.hires(values{"name": "Lan", "roles": []string{"quan-tri"}})
	lan.gets(403, "GET", complaint, nil)
	lan.gets(200, "PUT", "office/officers/lan", values{"name": "Lan", "roles": []string{"quan-tri", "lanh-dao"}})
	lan.gets(200, "GET", complaint, nil)
	lan.gets(200, "PUT", "office/officers/lan", values{"name": "Lan", "roles": []string{"quan-tri"}})
	lan.gets(200, "POST", "office/backup", values{"to": filepath.Join(t.TempDir(), "copy")})

	// She leaves, and comes back with her session and a token that she made.
	token := lan.ask("POST", "office/tokens",
		values{"name": "cu", "rights": []string{"read"}, "collections": []string{"dossiers"}})
	founder.ask("PUT", "office/officers/lan", values{"name": "Lan", "roles": []string{"quan-tri"}, "left": "2020-01-01"})
	lan.gets(401, "GET", birth, nil)
	(&browser{t: t, url: lan.url, secret: token["secret"].(string)}).gets(401, "GET", birth, nil)

	for path, want := range map[string][]string{
		"access?only=refusals": {
			"hung refused field", "hung refused export", "hung refused delete", "hung refused fee",
			"hung refused restricted", "hung refused", "lan refused read", "lan refused ended",
			"program:cu refused ended",
		},
		"access?only=exports":  {"lan export"},
		complaint + "/readers": {"hung refused restricted", "lan refused read", "lan open"},
	} {
		if got := chairman.readsLog(path); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
	// The log names a dossier by its number, but no restricted record, and none to one who may not read records.
	namedFor := func(reader *browser) (registers []string) {
		for _, line := range reader.ask("GET", "access?only=refusals&codes=true", nil)["lines"].([]any) {
			if line := line.(values); line["code"] != nil {
				registers = append(registers, line["collection"].(string))
			}
		}
		return slices.Compact(registers)
	}
	if got := namedFor(chairman); !slices.Equal(got, []string{"dossiers"}) {
		t.Errorf("the chairman is told the numbers of %q, want only those of dossiers", got)
	}
	if got := namedFor(founder.hires(values{"name": "Minh", "roles": []string{"quan-tri"}})); len(got) > 0 {
		t.Errorf("an administrator is told the numbers of %q, want none", got)
	}
	told := fmt.Sprint(chairman.ask("GET", "notices", nil))
	if !strings.Contains(told, "Lan has granted the role") || !strings.Contains(told, "Lan asked for a backup") {
		t.Errorf("the chairman's notices are %s", told)
	}
	if check := chairman.ask("GET", "access/check", nil); len(check["findings"].([]any)) > 0 || check["lines"] == 0.0 {
		t.Errorf("the check of the log says %v", check)
	}
}

// Every route is tried, so a new one that forgets the limit fails here.
func TestNoRouteShowsASpecialistTheDossiersOfAnotherField(t *testing.T) {
	t.Parallel()
	box := open(t, filepath.Join(provision(t), "box"))
	serve(t, box)
	founder, specialist := newTab(t, box.URL()), newTab(t, box.URL())
	founder.signIn(object{"code": consoleCode(t, box)})
	dossier := founder.want(201, "POST", "collections/dossiers/records", object{"values": object{
		"MaTTHC": "1.001193", "ChuHoSo": marker, "NgayTiepNhan": time.Now().AddDate(0, 0, -20).Format(time.RFC3339),
	}})["id"].(string)
	specialist.signIn(object{"code": founder.want(201, "POST", "office/officers", object{
		"name": "Hùng", "roles": []string{"chuyen-mon"}, "fields": []string{"Trồng trọt"}, "fields_only": true,
		"withheld": []string{},
	})["code"]})
	work := [2]string{"GET", "today?heap=official"}
	founder.wantText(work[1], marker)
	for _, request := range append(everyRequest(t, box.Pack(), map[string]string{"dossiers": dossier}), work) {
		status, text := specialist.send(request[0], request[1], object{})
		if status < 400 && strings.Contains(text, marker) {
			t.Errorf("%s shows the dossier: %.300s", request, text)
		}
	}
}
