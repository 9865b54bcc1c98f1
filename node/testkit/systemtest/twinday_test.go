//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/office/registers/definitions/handout"
	"github.com/vungxa/vungxa/node/server/alarms/emergencies"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// workingDay is a province that makes every kind of decision after a backup. All of them go through its page.
type workingDay struct {
	*cluster
	server *place
	drive  string // for its daily backups

	communes                        []places.Commune
	online, offline, stolen, joiner *place

	ids   map[string]string // of what was made, by the start of the paths that take them
	token string            // which is revoked during the day
	scan  string            // the path of an office's attachment
	used  []string          // the requests that were made, as "POST path"
}

// The communes, by their place in workingDay.communes.
const onlineAt, offlineAt, stolenAt, joinerAt, mergedAt = 0, 1, 2, 3, 4

const erasedName = "Lù Văn Xóa"

// newWorkingDay founds the province. It doesn't run yet.
func newWorkingDay(t *testing.T) *workingDay {
	d := &workingDay{cluster: &cluster{T: t, where: t.TempDir}, drive: testkit.OtherDisk(t), ids: map[string]string{}}
	_, d.communes, _ = places.Members(smallProvince)
	d.server = d.place()
	d.members = []*place{d.server}
	told(t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--practice", "--dir", d.server.dir,
		"--province", smallProvince,
		"--machine", d.server.name, "--admin", "Nông Thị Hoa", "--password-stdin", "--listen", d.address())
	return d
}

// do makes a request as the administrator, and returns the answer if that is an object.
func (d *workingDay) do(method, path string, body any) values {
	d.Helper()
	var answer any
	if err := d.server.page.ask(method, path, body, &answer); err != nil && !strings.Contains(err.Error(), "JSON input") {
		d.Errorf("%s %s: %v", method, path, err)
	}
	d.used = append(d.used, method+" "+path)
	object, _ := answer.(values)
	return object
}

func (d *workingDay) commune(at int) string { return d.communes[at].Code }

// letter invites a commune, and returns the code on its letter.
func (d *workingDay) letter(at int) string {
	d.do("POST", "province/invitations", values{"communes": []string{d.commune(at)}, "days": 3})
	letters := d.do("POST", "province/letters", values{"communes": []string{d.commune(at)}})
	found := typed.FindStringSubmatch(fmt.Sprint(letters))
	if found == nil {
		d.Fatal("there is no letter")
	}
	return found[1] + found[2]
}

func (d *workingDay) foundOffice(at int) *place {
	office := founded(d.T, d.TempDir(), "office "+d.commune(at), d.commune(at))
	d.tellsAtLast(office)
	return office
}

// yesterday admits three offices. Two of them then lose their connection.
func (d *workingDay) yesterday() {
	d.do("POST", "province/certify", values{"passphrase": passphrase})
	for at, office := range []**place{&d.online, &d.offline, &d.stolen} {
		*office = d.foundOffice(at)
		told(d.T, "", "join", d.letter(at), "--yes", "--dir", (*office).dir)
		d.server.has(d.T, (*office).dossier(d.T, "Nông Văn Mẫu"))
	}
	d.offices = []*place{d.online}
	d.do("POST", "office/officers", leaver)
	scope := values{"name": "cong", "collections": []string{"dossiers"}, "rights": []string{"read"}}
	d.token = fmt.Sprint(d.do("POST", "office/tokens", scope)["secret"])
}

var leaver = values{"name": "Vàng A Mẫu", "roles": []string{"tinh-giam-sat"}}

// backUp makes the drive a destination of a server, and returns the recovery key if one was made.
func (d *workingDay) backUp(at *place) string {
	var added struct {
		Key string `json:"recovery_key"`
	}
	before := len(d.journals())
	d.must(at.page.ask("POST", "office/backup/daily", values{"path": d.drive}, &added))
	eventually(d.T, "a backup with a journal", func() error {
		if len(d.journals()) == before {
			return errors.New("there is none")
		}
		return nil
	})
	return added.Key
}

func (d *workingDay) journals() []string {
	return testkit.Must(filepath.Glob(filepath.Join(d.drive, "vungxa-daily", "*", "journal-*")))
}

func (d *workingDay) halt(places ...*place) {
	for _, p := range places {
		p.process.stop(d.T, syscall.SIGTERM)
	}
}

func (d *workingDay) decideEverything() {
	d.admitByDrive()
	d.sendWork()
	d.sendRegister()
	d.changeSettings()
	d.publish()
	d.markDeletionsSeen()
	merger := values{
		"basis": "NQ 1", "from": "2026-06-01", "into": d.commune(offlineAt), "merged": []string{d.commune(mergedAt)},
		"name": "Xã Mới",
	}
	d.do("DELETE", "mergers/"+firstID(d.do("POST", "mergers", merger)["decisions"]), nil)
	merger["from"], merger["into"] = "2026-07-01", d.commune(onlineAt)
	d.do("POST", "mergers", merger)
	d.do("PUT", "office/officers/vang-a-mau",
		values{"name": leaver["name"], "roles": leaver["roles"], "left": "2026-01-01"})
	d.do("POST", "office/officers", values{"name": "Giàng Thị Mới", "roles": leaver["roles"]})
	d.do("PUT", "province/readers", values{"officers": []string{"giang-thi-moi"}})
	d.do("DELETE", "office/tokens/cong", nil)
	device := testkit.Must(datadir.ReadDevice(d.stolen.dir)).String()
	d.ids["machines/"] = device
	d.do("PUT", "province/machines/"+device+"/lost", values{"lost": true})
	d.do("POST", "province/machines/revoke", values{"machine": device, "password": hoasPassword, "reason": "mất cắp"})
}

func firstID(list any) string { return fmt.Sprint(list.([]any)[0].(values)["id"]) }

// publish publishes open data twice, and takes the first back.
func (d *workingDay) publish() {
	for _, month := range []string{"2026-03", "2026-04"} {
		choice := values{
			"figures": []string{"dossiers.received"}, "from": month, "to": month, "threshold": 5, "licence": "CC0-1.0",
		}
		digest := d.do("POST", "open-data/preview", choice)["digest"]
		status := d.do("POST", "open-data/publications", values{"choice": choice, "digest": digest})
		if month == "2026-03" {
			d.do("DELETE", "open-data/publications/"+firstID(status["publications"]), nil)
		}
	}
}

func (d *workingDay) admitByDrive() {
	stick := d.TempDir()
	d.joiner = d.foundOffice(joinerAt)
	told(d.T, "", "join", d.letter(joinerAt), "--stick", stick, "--dir", d.joiner.dir)
	d.do("POST", "province/certify", values{"passphrase": passphrase, "stick": stick})
	told(d.T, "", "join", "--stick", stick, "--dir", d.joiner.dir)
	told(d.T, "", "join", "--yes", "--dir", d.joiner.dir)
	d.server.has(d.T, d.joiner.dossier(d.T, "Hoàng Thị Mẫu"))
}

// sendWork sends two of each kind, and takes the first back.
func (d *workingDay) sendWork() {
	due := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	for i, text := range []string{"Gửi nhầm", "Giảm hồ sơ quá hạn"} {
		for path, body := range map[string]values{
			"directives": {"text": text, "owner": "Văn phòng", "deadline": due, "units": []string{},
				"aims": []values{{"figure": "dossiers.on_time", "target": 95}}},
			"province/asks": {"kind": "question", "text": text, "due": due},
			"province/rules": {"kind": "copy_fees", "from": fmt.Sprint(2026+i, "-01-01"), "basis": text,
				"values": values{"TrangDau": 2000 + i, "TrangSau": 1000}},
			"province/notices": {"communes": []string{d.commune(offlineAt)}, "kind": "power", "text": text,
				"from_ms": time.Now().UnixMilli(), "until_ms": time.Now().Add(24 * time.Hour).UnixMilli()},
			"reports": {"title": text, "from": "2026-01-01", "to": "2026-01-31", "due": time.Now().AddDate(0, 1, 0),
				"workbook": d.reportForm()},
			"word/templates": {"name": text, "register": "petitions",
				"content": docxtest.File(d.T, text, "{{CoQuan.Ten}}")},
		} {
			d.ids[path+"/"] = fmt.Sprint(d.do("POST", path, body)["id"])
		}
		d.do("POST", "word/templates/"+d.ids["word/templates/"]+"/send", values{})
		d.ids["province/documents/"] = fmt.Sprint(d.do("POST", "province/documents", provinceDecision(text))["id"])
		if i == 0 {
			d.withdrawWork()
		}
	}
	d.do("POST", "reports/"+d.ids["reports/"]+"/remind", nil)
	d.do("PUT", "reports/"+d.ids["reports/"]+"/sums", values{"line": "row:A2", "off": true})
	d.acknowledgeDisaster()
	d.do("POST", "province/scoring/catalogue", values{
		"from": "2026-06-01", "basis": "Giảm hồ sơ quá hạn", "content": []byte("Mã CV;Nhiệm vụ;Hệ số\nDC.05;Báo cáo;12\n"),
	})
}

// acknowledgeDisaster asks for a disaster report, and acknowledges the casualties that the online office sends.
func (d *workingDay) acknowledgeDisaster() {
	path := fmt.Sprint("reports/", d.do("POST", "reports/disaster", values{"began": time.Now().Add(-time.Hour)})["id"])
	var draft values
	eventually(d.T, "the disaster report at the office", func() error {
		return d.online.page.ask("PATCH", path, values{"cells": values{"D9": "2"}}, &draft)
	})
	d.must(d.online.page.ask("POST", path+"/send", values{"version": draft["version"]}, nil))
	var open struct{ Emergencies []emergencies.SeenEmergency }
	eventually(d.T, "the emergency at the server", func() error {
		err := d.server.page.ask("GET", "province/emergencies", nil, &open)
		if err == nil && len(open.Emergencies) == 0 {
			err = errors.New("there is none")
		}
		return err
	})
	d.do("POST", "province/emergencies/acknowledge", open.Emergencies[0])
	again := d.do("POST", "reports/disaster", values{"began": time.Now(), "kind": "flood"})["id"]
	d.do("POST", path+"/filing", values{"action": "merge", "others": []any{again}})
}

func (d *workingDay) reportForm() []byte {
	book := excelize.NewFile()
	for i, row := range [][]any{{"STT", "Chỉ tiêu", "Số lượng"}, {1, "Số cầu treo"}, {2, "Số nhà văn hóa"}} {
		d.must(book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
	}
	return testkit.Must(book.WriteToBuffer()).Bytes()
}

func (d *workingDay) withdrawWork() {
	d.do("POST", "directives/"+d.ids["directives/"]+"/remind", values{})
	d.do("PATCH", "directives/"+d.ids["directives/"], values{"step": "withdraw"})
	d.do("DELETE", "province/asks/"+d.ids["province/asks/"], nil)
	notices, _ := d.do("GET", "province/offices", nil)["notices"].([]any)
	for _, notice := range notices {
		d.do("DELETE", fmt.Sprint("province/notices/", notice.(values)["id"]), nil)
	}
	d.do("POST", "province/rules/"+d.ids["province/rules/"]+"/end", values{})
	d.do("PUT", "reports/"+d.ids["reports/"]+"/closed", values{"closed": true})
	d.do("DELETE", "word/templates/"+d.ids["word/templates/"], nil)
	d.do("DELETE", "province/documents/"+d.ids["province/documents/"], nil)
	d.do("POST", "province/documents/"+d.ids["province/documents/"]+"/erasure",
		values{"reason": "Gửi nhầm", "password": hoasPassword})
}

// sendRegister sends a register with rows, of which the online office then has one erased.
func (d *workingDay) sendRegister() {
	register := housesAtRisk()
	register.Fields[0].Personal = true
	revision := d.do("POST", "definitions/drafts", definitions.Draft{Definition: register})["revision"]
	d.do("POST", "definitions/"+atRisk+"/send", values{"revision": revision})
	awaitTotal(d.T, d.server, atRisk, 0)
	rows := fmt.Sprintf("Xã,Chủ hộ\n%s,%s\n%s,Lò Văn Ở\n",
		d.communes[onlineAt].Name, erasedName, d.communes[offlineAt].Name)
	d.do("POST", "definitions/"+atRisk+"/rows", values{"content": []byte(rows), "send": true})
	awaitTotal(d.T, d.online, atRisk, 1)
	d.ids["definitions/"], d.ids["collections/"+atRisk+"/records/"] = atRisk, eraseHandedOutRow(d.T, d.online, atRisk)

	rows = fmt.Sprintf("Xã,Chủ hộ\n%s,Lò Văn Nhầm\n", d.communes[offlineAt].Name)
	d.do("POST", "definitions/"+atRisk+"/rows", values{"content": []byte(rows), "send": true})
	var sent []handout.Handout
	testkit.Check(d.T, d.server.page.ask("GET", "definitions/"+atRisk+"/handouts", nil, &sent))
	d.do("POST", fmt.Sprint("definitions/", atRisk, "/handouts/", sent[0].SentMS, "/withdraw"), nil)
}

func (d *workingDay) changeSettings() {
	offline := d.commune(offlineAt)
	outside := httptest.NewServer(http.NotFoundHandler()) // for the settings that name another system
	d.Cleanup(outside.Close)
	staff := "Xã,Họ và tên,Chức vụ\n" + d.communes[offlineAt].Name + ",Sùng A Mẫu,Văn thư\n"
	d.do("POST", "province/staff-lists", values{"content": []byte(staff), "send": true})
	d.do("PUT", "province/calendar/2090",
		values{"basis": "TB 1", "days": []values{{"day": "2090-01-02", "name": "Nghỉ"}}})
	d.do("PUT", "province/offices/"+offline,
		values{"days": 16, "from": 8, "to": 17, "note": "chỉ thứ Sáu", "phone": "", "silent_hours": 200})
	d.do("PUT", "province/sites/"+offline, values{"feeder": "371", "line": "cáp quang", "region": 1})
	d.do("PUT", "province/alarms",
		values{"from": "", "security": "none", "server": "", "to": "", "user": "", "webhook": outside.URL})
	d.do("PUT", "province/submissions", values{
		"adapter": "dvcqg-2020/1", "sign_in": outside.URL, "address": outside.URL,
		"user": "tinh", "password": "của cổng", "unit": "000.00.00.H35", "wait_s": 3600,
	})
	d.do("PUT", "province/public", values{"address": outside.Listener.Addr().String()})
	d.do("PUT", "province/public/phones", values{"on": true})
	d.do("PUT", "office/sign-in", values{"idle_minutes": 90})
	d.do("POST", "province/metrics", nil)
	d.do("DELETE", "province/metrics", nil)
	d.do("POST", "province/metrics", nil)
}

// markDeletionsSeen has an office delete ten open dossiers, and marks that unusual fact as seen.
func (d *workingDay) markDeletionsSeen() {
	for i := range 10 {
		r := d.online.dossier(d.T, fmt.Sprint("Lò Văn Mẫu ", i))
		d.must(d.online.page.ask("POST", "collections/dossiers/records/"+r.ID+"/delete", values{"version": r.Version}, nil))
	}
	path := "province/offices/" + d.commune(onlineAt)
	var seen values
	eventually(d.T, "the deletions in the commune's list", func() error {
		var page struct{ Office struct{ Attention []values } }
		err := d.server.page.ask("GET", path, nil, &page)
		for _, item := range page.Office.Attention {
			if item["step"] == "seen" {
				seen = values{"id": item["id"], "value": item["value"]}
				return nil
			}
		}
		return errors.Join(err, fmt.Errorf("it has %v", page))
	})
	d.do("PUT", path+"/seen", seen)
}

// notOfTheDay are the deciding requests that the day doesn't make, with the reason.
var notOfTheDay = map[string]string{
	"POST province/alarms/test": "it decides nothing",
	"POST province/recovery":    "it only answers a locked machine",
	"PATCH province/web":        "it changes node.json, which is in no journal",
	"PUT province/admission":    "the key is withheld from backups",
	"POST province/centre":      "it needs a centre",
	"POST province/from-centre": "it needs a centre",
	"PUT reports/{id}/centre":   "it needs a centre",
	"POST reports/{id}/total":   "it needs a centre",
	"POST province/roadmap":     "it needs a release, and backups have none",
	"POST province/sites":       "it stores the same as PUT province/sites/{commune}",
	"PUT province/addresses":    "the offices would call another address",
	"PUT province/help/{id}":    "it needs an office's request for help",

	"PUT province/handed-back/decisions/{id}": "it follows a restore without a journal",
	"PUT province/handed-back/offices/{id}":   "it follows a restore without a journal",

	"DELETE definitions/{id}/draft":  "it writes the same record as POST definitions/drafts",
	"POST definitions/{id}/retire":   "it sends a version like POST definitions/{id}/send, and every node would reopen again",
	"PATCH reports/{id}":             "only an office fills a report in",
	"POST reports/{id}/send":         "only an office fills a report in",
	"POST office/officers/{id}/code": "a code ends with the running program",
}

// A province decides by the requests that match deciding, except for those that match trial.
var (
	deciding = regexp.MustCompile(`^(POST|PUT|PATCH|DELETE) (province|definitions|directives|mergers|open-data|reports|` +
		`word/templates|office/(officers|tokens|sign-in))(/|$)`)
	trial = regexp.MustCompile(`/(preview|try|check|propose|read-yaml|write-yaml)$`)
)

// wantEveryRequestUsed fails for a deciding request that the day has left out.
func (d *workingDay) wantEveryRequestUsed() {
	for _, route := range routesOf(d.T, d.server) {
		if !deciding.MatchString(route) || trial.MatchString(route) || notOfTheDay[route] != "" {
			continue
		}
		pattern := parameter.ReplaceAllString(route, "*")
		if !slices.ContainsFunc(d.used, func(used string) bool { return testkit.Must(filepath.Match(pattern, used)) }) {
			d.Errorf("the day makes no request %s: add it to decideEverything, or to notOfTheDay", route)
		}
	}
}
