//go:build linux && integration

package systemtest

import (
	"cmp"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// Each test here loses a province's server after a working day, brings it back in one way, and compares it with its
// twin: the answers that the server gave before it was lost.

func TestTwinOfAProtectedServerThatIsRestored(t *testing.T) {
	t.Parallel()
	d := newWorkingDay(t)
	sheet := protectByCommand(t, d.server.dir, hoasPassword).Code
	unlock := func() {
		g := &guarded{t: t, dir: d.server.dir}
		g.startLocked()
		g.unlock(hoasPassword)
		d.server.process, d.server.page = g.process, g.page
	}
	unlock()
	spareCode := d.enrolSecondFactor()
	d.yesterday()
	d.halt(d.offline, d.stolen)
	protectByCommand(t, d.offline.dir, foundersPassword)
	d.backUp(d.server)
	twin := d.work()

	d.server.dir = filepath.Join(t.TempDir(), "restored")
	given(t, sheet+"\n"+hoasPassword+"\n", "restore", "--from", filepath.Dir(d.journals()[0]), "--dir", d.server.dir,
		"--new-password", "--password-stdin").says(t, 0, "The later decisions are back as far as")
	unlock()
	d.do("POST", "session/second-factor", values{"code": spareCode})
	d.server.answersWith(t, "province", "It admits nobody by itself")
	d.server.answersWith(t, "session", "stale_codes:true")
	d.server.answersWith(t, "node/rollback", "Officers who have yet to renew theirs: 1.")
	d.wantLike(twin)
	testkit.Equal(t, "the journals, with the restored server's own", len(d.journals()), "2")

	// The commune that was offline is protected too, and gets the day by a USB drive alone.
	drive := t.TempDir()
	reader := testkit.Must(datadir.ReadDevice(d.offline.dir)).String()
	d.do("POST", "sticks/swap", values{"path": drive, "to": []string{reader}})
	d.halt(d.server)
	told(t, foundersPassword+"\n", "bundle", "import", "--from", drive, "--dir", d.offline.dir, "--password-stdin")
	office := &guarded{t: t, dir: d.offline.dir}
	office.startLocked()
	office.unlock(foundersPassword)
	d.must(office.page.ask("PUT", "session/password", values{"password": hoasPassword}, nil)) // Hers is too weak now.
	d.offline.page = office.page
	d.wantDayAtOffline()
}

// foundersPassword is that of each office's first officer.
const foundersPassword = "một mật khẩu"

// enrolSecondFactor returns one of the printed codes, which stand in for the phone.
func (d *workingDay) enrolSecondFactor() any {
	text := fmt.Sprint(d.do("POST", "session/second-factor/key", values{"password": hoasPassword})["key"])
	key := testkit.Must(base32.StdEncoding.DecodeString(strings.ReplaceAll(text, " ", "")))
	return d.do("PUT", "session/second-factor/key", values{"code": testkit.TOTP(key, time.Now())})["codes"].([]any)[0]
}

func TestTwinOfAServerWhoseDirectoryIsPutBack(t *testing.T) {
	t.Parallel()
	d := newWorkingDay(t)
	d.server.begun(t)
	d.yesterday()
	d.backUp(d.server)
	d.halt(d.offline, d.stolen, d.server)
	putBack := d.snapshot(d.server)
	d.must(d.server.run())
	twin := d.work()

	putBack()
	d.must(d.server.run())
	d.wantLike(twin)
	d.must(d.offline.run())
	d.wantDayAtOffline()
}

func TestTwinOfACentreHasTheOfficerThatWasAddedAfterItsCopy(t *testing.T) {
	t.Parallel()
	d := &workingDay{cluster: &cluster{T: t}, drive: testkit.OtherDisk(t)}
	d.server = server(t, t.TempDir(), "centre", "centre", "new", "--practice")
	officers := func() (all []values) {
		d.must(d.server.page.ask("GET", "office/officers", nil, &all))
		return all
	}
	d.backUp(d.server)
	d.halt(d.server)
	putBack := d.snapshot(d.server)
	d.must(d.server.run())
	d.do("POST", "office/officers", values{"name": "Giàng Thị Mới", "roles": officers()[0]["roles"]})
	d.halt(d.server)

	putBack()
	d.must(d.server.run())
	testkit.Equal(t, "the officers", len(officers()), "2")
}

// snapshot copies the directory of a stopped server, and returns what puts that copy back.
func (d *workingDay) snapshot(server *place) (putBack func()) {
	kept := d.TempDir()
	d.must(os.CopyFS(kept, os.DirFS(server.dir)))
	return func() { d.must(errors.Join(os.RemoveAll(server.dir), os.CopyFS(server.dir, os.DirFS(kept)))) }
}

// The survivor takes part in the day, since some decisions need every member. Its directory is then put back and its
// own backups are removed, so only the lost members' journals have that day.
func TestTwinOfARecoveredMemberThatHadMissedTheDay(t *testing.T) {
	t.Parallel()
	d := newWorkingDay(t)
	d.server.begun(t)
	d.yesterday()
	d.add(d.server)
	d.add(d.server)
	d.offices = []*place{d.online, d.offline, d.stolen}
	d.known()
	d.halt(d.offline, d.stolen)
	first, second, survivor := d.members[0], d.members[1], d.members[2]
	d.backUp(first)
	d.backUp(survivor)
	d.awaitLastHeartbeat(offlineAt)
	d.halt(survivor)
	before, putBack := d.itemsOf(survivor), d.snapshot(survivor)
	d.back(survivor)
	d.decideAmongMembers(second)
	twin := d.work()
	d.halt(second, survivor)
	after := d.itemsOf(first)
	putBack()
	for _, journal := range d.journals() {
		if strings.Contains(journal, "vungxa-"+survivor.name) {
			d.must(os.RemoveAll(filepath.Dir(journal)))
		}
	}

	d.server = survivor
	delete(twin, "setup") // These name the member that answers.
	delete(twin, "province/addresses")
	twin["province"] = withPortsOf(survivor, first, twin["province"])
	d.must(survivor.run())
	earlier := *survivor.page // recover signs in again.
	d.recover(survivor)
	eventually(t, "the end of the sessions from before", func() error {
		if earlier.ask("GET", "office/officers", nil, nil) == nil {
			return errors.New("the old one works")
		}
		return nil
	})
	d.must(survivor.page.enter(values{"officer": hoa, "password": hoasPassword}))
	d.wantLike(twin)
	d.must(d.offline.run())
	d.wantDayAtOffline()
	d.halt(survivor)
	d.wantEveryKindBack(before, after, d.itemsOf(survivor))
}

// awaitLastHeartbeat waits until all members have the same heartbeats of an office that has stopped. They are no
// decisions, so neither Raft nor a journal has them, and members pull them from each other.
func (d *workingDay) awaitLastHeartbeat(office int) {
	eventually(d.T, "the office's heartbeats at every member", func() error {
		var histories []string
		for _, member := range d.members {
			var history struct{ Machines []struct{ Points []values } }
			if err := member.page.ask("GET", "province/offices/"+d.commune(office), nil, &history); err != nil {
				return err
			}
			histories = append(histories, fmt.Sprint(history))
		}
		if histories = slices.Compact(histories); len(histories) > 1 {
			return fmt.Errorf("they have %v", histories)
		}
		return nil
	})
}

// withPortsOf replaces one member's ports in an answer by another's.
func withPortsOf(to, from *place, answer string) string {
	ports := func(p *place) []string {
		return province.FirewallPorts(testkit.Must(datadir.ReadConfig(p.dir)))
	}
	for i, port := range ports(from) {
		answer = strings.ReplaceAll(answer, port, ports(to)[i])
	}
	return answer
}

// decideAmongMembers changes the kinds of items that need the command line, or that only members share.
func (d *workingDay) decideAmongMembers(second *place) {
	d.backUp(second)
	bucket := newWatchedBucket(d.cluster)
	d.scans(d.server, bucket.SecretKey+"\n", "use", "--endpoint", bucket.address, "--bucket", bucket.Name,
		"--access-key", bucket.AccessKey, "--secret-stdin").says(d.T, 0, "Files in the bucket")
}

// work makes the day's decisions, and stops the server and the offices. It returns the twin's answers.
func (d *workingDay) work() (twin map[string]string) {
	d.decideEverything()
	d.wantEveryRequestUsed()
	for _, office := range []*place{d.online, d.joiner} {
		d.wantDayAt(office)
		d.server.has(d.T, office.dossier(d.T, "Lý Văn Mẫu")) // It arrives behind the receipts for all that.
	}
	d.attachScan()
	twin = d.answers()
	d.halt(d.online, d.joiner, d.server)
	return twin
}

// wantLike checks the server that has come back. The stolen box calls first.
func (d *workingDay) wantLike(twin map[string]string) {
	d.wantErased()
	request := testkit.Must(http.NewRequest("GET", d.server.page.url+"api/v0/schema", nil))
	request.Header.Set("Authorization", "Bearer "+d.token)
	response := testkit.Must(d.server.page.http.Do(request))
	d.must(response.Body.Close())
	testkit.Equal(d.T, "the answer to the revoked token", response.StatusCode, "401")

	if err := d.stolen.run(); err != nil { // It may hear of its revocation before its officer has signed in.
		wantStatus(d.T, http.StatusForbidden, err)
	}
	eventually(d.T, "the stolen box's end", func() error {
		status := command(d.T, "status", "--dir", d.stolen.dir, "--lang", "en").out.String()
		if !strings.Contains(status, "revoked") {
			return errors.New(status)
		}
		return nil
	})
	d.stolen.kill()

	d.must(errors.Join(d.online.run(), d.joiner.run()))
	eventually(d.T, "the twin's answers", func() (differences error) {
		answers := d.answers()
		for _, path := range slices.Sorted(maps.Keys(twin)) {
			differences = errors.Join(differences, difference(path, twin[path], answers[path]))
		}
		return differences
	})
	d.wantScan()
	d.server.hasFile(d.T, "province_documents", d.ids["province/documents/"], signedDecision)
}

func (d *workingDay) wantDayAtOffline() {
	d.wantDayAt(d.offline)
	awaitTotal(d.T, d.offline, atRisk, 1)
}

const scanContent = "ảnh chụp tờ khai"

// attachScan has the commune that joined during the day send an attachment.
func (d *workingDay) attachScan() {
	files := "collections/dossiers/records/" + d.joiner.dossier(d.T, "Lò Văn Mẫu").ID + "/files"
	var with struct{ Files []struct{ Hash string } }
	d.must(d.joiner.page.ask("POST", files+"?name=a.txt", scanContent, &with))
	d.scan = files + "/" + with.Files[0].Hash
	d.wantScan()
}

func (d *workingDay) wantScan() {
	var got string
	eventually(d.T, "the scan at the server", func() error { return d.server.page.ask("GET", d.scan, nil, &got) })
	testkit.Equal(d.T, "the scan", got, scanContent)
}

// wantErased looks at the row whose erasure an office had ordered, while no office has been in touch.
func (d *workingDay) wantErased() {
	path := "collections/" + atRisk + "/records/"
	eventually(d.T, "the erased row", func() error {
		var row values
		err := d.server.page.ask("GET", path+d.ids[path], nil, &row)
		if strings.Contains(fmt.Sprint(row), erasedName) {
			d.Fatalf("the erased name is back: %v", row)
		}
		return err
	})
}

// wantDayAt waits until an office has what was sent to all of them.
func (d *workingDay) wantDayAt(office *place) {
	office.hasFile(d.T, "documents", office.arrived(d.T, "Giảm hồ sơ quá hạn").ID, signedDecision)
	for _, path := range []string{directivesPath, "reports", "rules", "asks", "word/templates", "scoring"} {
		eventually(d.T, path+" at "+office.name, func() error {
			var answer any
			err := office.page.ask("GET", path, nil, &answer)
			if !strings.Contains(fmt.Sprint(answer), "Giảm hồ sơ quá hạn") {
				return errors.Join(err, fmt.Errorf("it has %v", answer))
			}
			return nil
		})
	}
}

var parameter = regexp.MustCompile(`\{\w+\}`)

// routesOf returns what a node serves, as "GET path".
func routesOf(t *testing.T, p *place) (routes []string) {
	var document struct{ Paths map[string]values }
	testkit.Check(t, p.page.ask("GET", "openapi.json", nil, &document))
	for path, methods := range document.Paths {
		for method := range methods {
			routes = append(routes, strings.ToUpper(method)+" "+strings.TrimPrefix(path, "/api/v0/"))
		}
	}
	slices.Sort(routes)
	return routes
}

// notCompared are the GET routes whose answers rightly differ, with the reason.
var notCompared = map[string]string{
	"events":                               "it is a stream",
	"reports/{id}/workbook":                "it is no JSON, and is made from the answer of reports/{id}",
	"session":                              "it is another one",
	"notices":                              "what an officer has read is each machine's own",
	"office/tokens":                        "backups leave tokens out, so wantLike tries the revoked one",
	"office/backup":                        "each machine has its own backups",
	"office/backup/daily":                  "each machine has its own backups",
	"office/keys":                          "each machine has its own keys",
	"protection/keys":                      "each machine has its own keys",
	"protection/holders":                   "each machine has its own keys",
	"protection/checklist":                 "it is about those keys and backups",
	"recovery/new-code":                    "it is random",
	"node":                                 "it describes the running program",
	"node/clock":                           "it tells the time",
	"node/loops":                           "it describes the running program",
	"node/status":                          "it tells of the rollback",
	"node/rollback":                        "it tells of the rollback",
	"province/members":                     "Raft begins anew",
	"office/machines":                      "it counts the entries that tell of the rollback",
	"access":                               "each server has its own access log, and these requests add to it",
	"access/check":                         "it is the access log",
	"collections/{c}/records/{id}/readers": "it is the access log",
}

// volatile are the fields that tell of no decision, with what they tell of.
var volatile = map[string]string{
	"now_ms": "the clock", "as_of_ms": "the clock", "until_ms": "the clock, in a stretch that is going on",
	"heard_ms": "the latest contact", "last_ms": "the latest contact", "last_heard_ms": "the latest contact",
	"last_seen_ms": "the latest sign-in", "synced_ms": "the latest contact",
	"connected": "a connection", "proposed": "a connection, which makes a USB drive needless",
	"stretches": "when an office was connected", "full": "how full a disk is",
	"contact_ms": "the latest call to the portal", "trouble": "the latest call to the portal",
	"deliveries": "the latest attempt to send an alarm",
	"tick":       "the newest checkpoint", "witnessed": "the newest checkpoint",
	"position": "a count of the store's own transactions",
	"on_hold":  "the rollback, which stops admission",
}

// answers asks every GET route. A parameter is filled with what the day has made, if it has made something there.
func (d *workingDay) answers() map[string]string {
	fixed := strings.NewReplacer("{c}", atRisk, "{register}", "petitions", "{commune}", d.commune(offlineAt),
		"{template}", d.ids["word/templates/"], "figures/{id}", "figures/dossiers.received",
		"sets/{id}", "sets/operations")
	queries := map[string]string{
		"directives": "?limit=20", "overview/communes": "?figures=dossiers.received", "office/calendar": "?year=2090",
	}
	all := map[string]string{}
	for _, route := range routesOf(d.T, d.server) {
		path, isGet := strings.CutPrefix(route, "GET ")
		if !isGet || notCompared[path] != "" {
			continue
		}
		filled := fixed.Replace(path)
		start, _, _ := strings.Cut(filled, "{")
		filled = parameter.ReplaceAllString(strings.Replace(filled, "{id}", cmp.Or(d.ids[start], "none"), 1), "none")
		var answer any
		if err := d.server.page.ask("GET", filled+queries[path], nil, &answer); err != nil {
			answer = err.Error()
		}
		var ofGaps []string
		if strings.HasPrefix(path, "overview/") || strings.HasPrefix(path, "figures/") {
			// These follow from the gap of an office that hasn't called since the rollback.
			ofGaps = []string{"left_out", "apart", "incomplete", "unjudged"}
		}
		all[path] = string(testkit.Must(json.MarshalIndent(withoutVolatile(answer, ofGaps...), "", " ")))
	}
	return all
}

// withoutVolatile also drops the gaps and needs that only say that an office hasn't called since the rollback.
func withoutVolatile(answer any, more ...string) any {
	switch answer := answer.(type) {
	case values:
		for key, inner := range answer {
			answer[key] = withoutVolatile(inner, more...)
			if volatile[key] != "" || slices.Contains(more, key) || key == "needs" && fmt.Sprint(answer[key]) == "[]" {
				delete(answer, key)
			}
		}
	case []any:
		kept := []any{}
		for _, inner := range answer {
			if object, _ := inner.(values); object["reason"] != "restored" && object["kind"] != "restored" {
				kept = append(kept, withoutVolatile(inner, more...))
			}
		}
		return kept
	}
	return answer
}

// difference names the lines that only one of two answers has.
func difference(path, twin, got string) error {
	only := func(a, b string) []string {
		lines := strings.Split(a, "\n")
		for other := range strings.SplitSeq(b, "\n") {
			if i := slices.Index(lines, other); i >= 0 {
				lines = slices.Delete(lines, i, i+1)
			}
		}
		return strings.Fields(strings.Join(lines, " "))
	}
	// The audit log also has the rollback itself. Only its total is then the twin's alone.
	if lost := only(twin, got); twin == got || path == "office/acts" && len(lost) == 2 && lost[0] == `"total":` {
		return nil
	}
	return fmt.Errorf("%s: only the twin has %.300s; only the server has %.300s",
		path, strings.Join(only(twin, got), " "), strings.Join(only(got, twin), " "))
}

// itemsOf returns the shared items of a stopped server, by the kinds that its parts declare and by name.
func (d *workingDay) itemsOf(server *place) map[string]map[string]string {
	all := map[string]map[string]string{}
	stopped := testkit.Must(daemon.OpenToDiagnose(server.dir, restOptions()))
	kinds := testkit.Must(stopped.SharedKinds())
	d.must(stopped.Close())
	node := testkit.Must(daemon.OpenStore(server.dir, restOptions()))
	err := node.Store().View(func(tx *store.Tx) (err error) {
		for _, kind := range kinds {
			all[kind] = map[string]string{}
			err = errors.Join(err, tx.Locals(kind, func(name string, value []byte) error {
				all[kind][name] = string(value)
				return nil
			}))
		}
		return err
	})
	d.must(errors.Join(err, node.Close()))
	return all
}

// kindsNotBack are the kinds of shared items that the day needn't change or the journal doesn't bring back.
var kindsNotBack = map[string]string{
	"members":   "the recovery makes a new list",
	"group":     "the recovery makes a new group",
	"account":   "passwords and second factors are withheld",
	"admission": "the key is withheld",
	"release":   "backups have no releases",
	"uplink":    "it needs a centre, so the tests of the uplink restore it",

	"handed-back":      "only a restore without a journal makes these",
	"forgotten-office": "only a restore without a journal makes these",
}

// wantEveryKindBack fails for a kind of which the day has changed no item, and for a change that was undone.
func (d *workingDay) wantEveryKindBack(before, twin, back map[string]map[string]string) {
	for kind, items := range twin {
		changed := 0
		for name, value := range items {
			old, existed := before[kind][name]
			rules, _ := store.LocalKindOf(kind)
			if value == old || kindsNotBack[kind] != "" || !existed && !rules.Backup {
				continue
			}
			if changed++; back[kind][name] == old {
				d.Errorf("the item %s/%s is as it was before the day", kind, name)
			}
		}
		if changed == 0 && kindsNotBack[kind] == "" {
			d.Errorf("the day changes no item of the kind %q: add that to decideEverything", kind)
		}
	}
}
