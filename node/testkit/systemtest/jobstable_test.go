//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// The answers of jobs must match these.
const (
	someTotal = `"total":[1-9]`
	someItems = `"items":\[\{`
	aNumber   = `"value":[1-9]`
	aWorkbook = `^PK`
	aDocument = `"content":"UEs`
	anything  = ``
)

// These are percentages of the size. Residents are 20, households 5, and the rest is what the jobs make of them.
const (
	dossiersShare  = 50
	portalShare    = 10
	petitionsShare = 5
	meetingsShare  = 1
	formsShare     = 2
	documentsShare = 3
	copiesShare    = 3
	scansShare     = 1
	articlesShare  = 30 // These aren't records.
)

func asJSON(value any) string { return string(testkit.Must(json.Marshal(value))) }

// jobs returns the jobs in their order. A job that follows a save finds no result ready.
func (o *jobsOffice) jobs() []job {
	f, ask, year, today := fmt.Sprintf, o.requests, o.now.Year()-2, o.now.Format(time.DateOnly)
	period := f(`"from": "%d-01-01", "to": "%[1]d-12-31"`, year)
	month := o.now.AddDate(0, 0, -o.now.Day()).Format("2006-01")
	dossiers, book := "POST collections/dossiers/", f("collections/dossiers/books/%d", year)
	earlier, later := o.portalLists(o.share(portalShare))
	workbook := asJSON(testkit.Must(stock.Monthly(year, time.June)))
	backups, drive, restored := o.t.TempDir(), o.t.TempDir(), &guarded{dir: filepath.Join(o.folder, "restored")}
	near, far := o.addPC("near"), o.addPC("far")
	save := ask(dossiers+`records {"values": {"MaTTHC": "2.000815", "ChuHoSo": "Lò Văn Mới"}}`, `"id":"(?P<dossier>\w+)"`)
	addResident := func() {
		ask(f(`POST collections/residents/records {"values": {"HoTen": %q, "NgaySinh": "19%d-04-03"}}`,
			o.person().Name, 50+o.IntN(50)), `"id"`, "GET inbox/counts", anything)()
	}
	daysAgo := func(days int) string { return o.now.AddDate(0, 0, -days).Format(time.DateOnly) }
	figures := f(`"figures": ["dossiers.received"], "threshold": 5, "from": "%d-01", "to": "%[1]d-12"`, year)
	directive := func(units string) string {
		return f(`POST directives {"text": "Giảm trễ hẹn", "owner": "Chủ tịch", "deadline": "%d-12-31", "units": [%s], `+
			`"aims": [{"figure": "dossiers.on_time", "target": 95}]}`, year+3, units)
	}
	return []job{
		{"Import dossiers", grows | needed, func() { o.importRows("dossiers", dossiersShare, o.dossiers) }},
		{"Import petitions and meetings", grows | needed, func() {
			o.importRows("petitions", petitionsShare, o.petitions)
			o.importRows("meetings", meetingsShare, o.meetings)
		}},
		{"Import documents and certified copies", grows | needed, func() {
			o.importRows("documents", documentsShare, o.documents)
			o.importRows("copies", copiesShare, o.copies)
		}},
		{"Import the list of households", grows | needed, func() {
			o.importPeople(func(w io.Writer) error { return sampletest.WriteHouseholds(w, o.people, sampletest.Numbered) })
		}},
		{"Import it in another layout", grows, func() {
			o.importPeople(func(w io.Writer) error { return sampletest.WriteHouseholds(w, o.people, sampletest.ByRelation) })
		}},
		{"Import the poor and the paid", grows | needed, func() {
			o.importPeople(func(w io.Writer) error { return sampletest.WritePoverty(w, o.people, 1) })
			o.importPeople(func(w io.Writer) error { return sampletest.WritePayments(w, o.people) })
		}},
		{"The portal's first list", grows | needed, o.weeklyList(earlier, `"added":[1-9]`)},
		{"The portal's next list", grows | needed, o.weeklyList(later, `"added":[1-9]\d*,"updated":[1-9]`)},
		{"A start, and signing in", fixed, func() { o.stop(); o.startTiming(); o.start() }},
		{"Today", grows, ask("GET today", `"tasks":\[\{`, "GET reminders?everyone=true", someTotal)},
		{"The inbox", grows, ask("GET inbox/counts", anything, "GET inbox", `"items":`)},
		{"20 saves", fixed | needed, repeated(20, save)},
		{"20 saves, each with Today and the inbox", fixed, repeated(20, func() {
			save()
			ask("GET today", `"tasks":\[\{`, "GET inbox/counts", anything)()
		})},
		{"20 new residents, each with the inbox", fixed, repeated(20, addResident)},
		{"20 dossiers, from reception to hand-over", fixed, repeated(20, o.serveCitizen)},
		{"20 documents, numbered and answered", fixed, o.numberDocuments},
		{"20 certified copies, each with the day's cash", fixed, repeated(20, ask(
			`POST collections/copies/records {"values": {"NguoiYeuCau": "Lò Văn Mới", "GiayTo": "Căn cước", "SoTrang": 1, `+
				`"SoBan": 2, "Phi": 4000}}`, `"SoChungThuc":"\d`, f("GET cash?from=%s&to=%[1]s", today), someTotal))},
		{"A month's cash", grows, ask(f("GET cash?from=%s&to=%s", daysAgo(31), daysAgo(1)), someTotal)},
		{"Attach scans", grows | needed, func() { o.attachScans(o.share(scansShare)) }},
		{"20 more scans", fixed, func() { o.attachScans(20) }},
		{"Add texts of law", grows | needed, o.addLaws},
		{"20 questions to the law", grows, repeated(20, o.askLaw)},
		{"20 petitions' suggestions", fixed, repeated(20, func() {
			ask(`POST suggestions/petition {"values": {"NoiDung": `+asJSON(o.subject())+"}}", `"fields":`,
				`POST suggestions/accents {"text": "duong sat lo"}`, "đường")()
		})},
		{"Hand over an officer's work", grows, o.handOver},
		{"20 lists", fixed, repeated(10, ask(dossiers+`search {"limit": 50}`, someItems,
			dossiers+`search {"limit": 20, "overdue": true}`, someItems))},
		{"20 searches", fixed, repeated(20, func() {
			ask(f(`POST find {"q": %q, "limit": 5}`, o.person().Name), someItems)()
		})},
		{"Duplicates", grows, ask("GET duplicates", `"pairs":\[\{`)},
		{"5 births, added to their households", grows, repeated(5, o.recordBirth)},
		{"Who is owed a pension", grows, ask("GET benefits", `"findings":\[\{`)},
		{"A question", grows, ask(`POST questions {"q": "bao nhiêu hồ sơ quá hạn"}`, `"readings":\[\{`)},
		{"A year's figures", grows, ask(f("GET overview/sets/operations?period=%d", year), aNumber,
			f("GET figures/dossiers.on_time?period=%d&by=officer", year), aNumber)},
		{"A leader's overview", grows, ask("GET overview/overdue", someTotal, "GET overview/urgent", anything,
			"GET overview/findings", `"findings":`, "GET overview/approvals", anything)},
		{"A directive", grows, ask(directive(""), `"before":\{`, "GET directives?limit=20", `"effects":\[\{`)},
		{"The notice board", grows, ask("POST posters/figures {"+figures+"}", `"rows":\[\{`)},
		{"A year's report", grows, ask(f("GET reports/dossiers_%d-01-01_%[1]d-12-31/workbook", year), aWorkbook)},
		{"A department's workbook", grows, ask(
			f(`POST own-forms {"title": "Biểu của sở", "workbook": %s, %s}`, workbook, period), `"id":"(?P<form>[\w-]+)"`,
			"GET reports/<form>", `"blocks":\[\{`, "GET reports/<form>/workbook", aWorkbook)},
		{"A month's scores", grows, ask(
			f(`POST scoring/catalogue {"from": "%d-01-01", "basis": "Quy chế", "content": %s}`, year,
				asJSON(testbook.OfRows("Mã|Tên|Hệ số\nA|Hồ sơ|1\nB|Công văn|1\nC|Kế hoạch|2"))), anything,
			f(`PUT scoring {"choices": {"officer:%s": "officer", "tasks": "A"}}`, o.officers[0]), anything,
			"GET scores/"+month, `"finished":[1-9]`, f("GET scores/%s/%s", month, o.officers[0]), `"lines":\[\{`)},
		{"The week's schedule", grows, ask("GET schedule", someItems, "POST schedule/word", aDocument)},
		{"A hand-out to all households", grows, o.handOut},
		{"Excel, from the page", grows, ask(dossiers+`export {"format": "xlsx", "search": {}}`, `"rows":[1-9]\d\d`)},
		{"CSV, by the command", grows, func() {
			o.command(`[1-9][\d,]{2,} `, "export", filepath.Join(o.folder, "all.csv"), "--collection=dossiers",
				"--dir", o.dir, "--password-stdin")
		}},
		{"The first rows of a printed register", fixed, ask("POST collections/petitions/printed {}", `"rows":\[\{`)},
		{"Overdue work in Word", grows, ask(dossiers+`word {"search": {"overdue": true}}`, aDocument)},
		{"20 slips", fixed, repeated(20, ask(dossiers+"records/<dossier>/slips/receipt", "Lò Văn Mới"))},
		{"Close a year's book, and print it", grows, ask(f("GET year-end/%d", year), someTotal,
			"GET "+book, `"total":(?P<total>[1-9]\d*)`,
			"POST "+book+` {"action": "close", "total": <total>, "reason": "Hết năm"}`, anything,
			"GET "+book, `"action":"close"`, "POST "+book+"/print", "<td")},
		{"Find a person's data", grows,
			ask("GET collections/dossiers/records/<dossier>/person/holdings", `"records":\[\{`)},
		{"Erase a dossier", grows, o.erase},
		{"Restrict 20 petitions", grows, o.restrict},
		{"The audit log and the access log", fixed, ask("GET office/acts", someTotal, "GET access", `"lines":\[\{`,
			"GET access/check", `"lines":[1-9]`)},
		{"What a lost machine held", grows, ask("GET machines/<device>/holdings", `"people":[1-9]`)},
		{"Leave with all data", grows, func() {
			o.command("were written to", "rescue", "--all", filepath.Join(o.folder, "all.zip"), "--dir", o.dir,
				"--password-stdin")
		}},
		{"Verify", grows, func() { o.restart(); o.command(`Read [1-9]`, "verify", "--dir", o.dir, "--password-stdin") }},
		{"Back up", grows | needed, func() {
			o.restart()
			o.command("Backed up", "backup", "--dir", o.dir, "--to", backups)
		}},
		{"Repair", grows, func() { o.repair(backups) }},
		{"Change the data key", grows, func() {
			o.command("A password opens", "keys", "rotate", "--drop", "--dir", o.copied(), "--password-stdin")
		}},
		{"Restore", grows, func() {
			o.command("Restored", "restore", "--from", backups, "--dir", restored.dir, "--password-stdin")
		}},
		{"Restore: the first start", grows, func() {
			totals := o.totals("dossiers", "residents")
			o.stop() // The restored machine takes its place, and its ports.
			o.t.Cleanup(func() { o.start() })
			o.startTiming()
			o.runUntil(totals, restored, hoasPassword)
		}},
		{"A USB drive, out", grows | needed, func() {
			o.command(`[1-9]`, "bundle", "export", "--to", drive, "--for=far", "--dir", o.dir, "--password-stdin")
		}},
		{"A USB drive, in", grows, func() {
			o.commandAs(hoasSharedPassword, `[1-9]`, "bundle", "import", "--from", drive,
				"--dir", far.dir, "--password-stdin")
			o.commandAs(hoasSharedPassword, f(`\b%d\b`, o.share(meetingsShare)), "export", "--collection=meetings",
				filepath.Join(o.folder, "far.csv"), "--dir", far.dir, "--password-stdin")
		}},
		{"A second PC's first sync", grows, func() {
			o.runUntil(o.totals("dossiers", "residents"), near, hoasSharedPassword)
		}},
		{"20 new residents, after another PC's list", fixed, func() {
			o.importAt(near)
			addResident()
			o.startTiming()
			repeated(20, addResident)()
		}},
		{"The first sync to a province", grows | needed, o.joinProvince},
		{"The province's communes and queues", grows, o.requestsAt(o.server, "GET province/offices", `"attention":\[\{`,
			"GET province/offices/01290", `"machines":\[\{`,
			f("GET overview/communes?figures=dossiers.received,dossiers.on_time&period=%d", year), aNumber)},
		{"Hamlets' forms arrive", grows | needed, func() { o.printSlips(); o.sendForms(o.share(formsShare)) }},
		{"Enter those forms", grows | needed, func() {
			ask(f(`POST reports/disaster {"began": "%sT00:00:00+07:00", "kind": "storm"}`, today),
				`"id":"(?P<storm>[\w-]+)"`)()
			o.enterForms()
		}},
		{"10 more forms, one by one", fixed, repeated(10, func() { o.sendForms(1); o.enterForms() })},
		{"The disaster's report", grows, ask("GET reports/<storm>", `"blocks":\[\{`,
			"GET reports/<storm>/households", `"households":\[\{`)},
		{"A notice and a question to the hamlets", fixed, o.askHamlets},
		{"A province's rule and directive", fixed, func() {
			o.requestsAt(o.server, f(`POST province/rules {"kind": "copy_fees", "from": %q, "basis": "QĐ 12", `+
				`"values": {"TrangDau": 3000, "TrangSau": 1000}}`, today), `"id"`, directive(`"01290"`), `"id"`)()
			o.awaitAnswer("GET rules", "QĐ 12", 1)
			o.awaitAnswer("GET directives?limit=20", `"province_directives"`, 1)
		}},
		{"Open data", grows, o.requestsAt(o.server,
			`POST open-data/preview {"licence": "CC-BY-4.0", `+figures+"}", `"digest":"(?P<digest>\w+)"`,
			`POST open-data/publications {"digest": "<digest>", "choice": {"licence": "CC-BY-4.0", `+figures+"}}",
			`"publications":\[\{`)},
		{"Back up a province", grows, func() {
			o.command("Backed up", "backup", "--dir", o.server.dir, "--to", o.t.TempDir())
		}},
		{"The centre's first figures", grows | needed, func() { o.joinCentre(year) }},
		{"A total for the centre", grows, func() { o.nationalReport(workbook, period) }},
		{"Make a release", fixed | needed, o.makeRelease},
		{"Take an update", fixed, o.takeUpdate},
	}
}

func (o *jobsOffice) addOfficers() {
	for range 8 {
		o.ask(o.place, fmt.Sprintf(`POST office/officers {"name": "%s %c", "roles": ["chuyen-mon"]}`,
			o.person().Name, 'A'+len(o.officers)), `"officer":\{[^{]*?"id":"(?P<officer>[^"]+)"`)
		o.officers = append(o.officers, o.noted["officer"])
	}
}

// addPC adds a machine to the empty office, and leaves it switched off.
func (o *jobsOffice) addPC(name string) *guarded {
	pc := &guarded{t: o.t, dir: filepath.Join(o.folder, name)}
	if slip := joinByCode(o.t, o.page, pc.wizard("--practice"), name); slip == "" { // Only the first PC needs one.
		pc.signIn(hoasSharedPassword)
	} else {
		pc.signIn(slip)
		testkit.Check(o.t, pc.page.ask("PUT", "session/password", values{"password": hoasSharedPassword}, nil))
	}
	o.timeOnceQuiet()
	pc.process.stop(o.t, syscall.SIGTERM)
	return pc
}

// importAt imports the list of households on another machine too, after which the inbox compares all residents.
func (o *jobsOffice) importAt(pc *guarded) {
	pc.t = o.t
	pc.startLocked()
	pc.unlock(hoasSharedPassword)
	o.others = append(o.others, pc.process)
	o.awaitTotals(pc.place(), o.totals("dossiers", "residents", "households"))
	o.timeOnceQuiet()
	(&commune{t: o.t, box: &place{page: pc.page, process: pc.process}}).importList("list", func(w io.Writer) error {
		return sampletest.WriteHouseholds(w, o.people, sampletest.SheetPerHamlet)
	})
	o.awaitTotals(o.place, map[string]int{"household_copies": testkit.Must(pc.page.total("household_copies", values{}))})
	pc.process.stop(o.t, syscall.SIGTERM)
}

// runUntil runs a machine until it shows so many records, and has come to rest.
func (o *jobsOffice) runUntil(totals map[string]int, machine *guarded, password string) {
	machine.t = o.t
	machine.startLocked()
	o.others = append(o.others, machine.process)
	machine.unlock(password)
	o.awaitTotals(machine.place(), totals)
	o.timeOnceQuiet()
	machine.process.stop(o.t, syscall.SIGTERM)
}

func (o *jobsOffice) importRows(collection string, share int, list func(rows int) []byte) {
	file := filepath.Join(o.folder, collection+".csv")
	testkit.Check(o.t, os.WriteFile(file, list(o.share(share)), 0o600))
	o.command(fmt.Sprintf("new %d,", o.share(share)), "import", file, "--collection", collection, "--dir", o.dir)
}

func (o *jobsOffice) importPeople(write func(io.Writer) error) {
	if counts := (&commune{t: o.t, box: o.place}).importList("list", write); counts.People == 0 {
		o.t.Fatalf("the list gave %+v", counts)
	}
}

func (o *jobsOffice) weeklyList(file []byte, want string) func() {
	request := `POST portal/import {"content": ` + asJSON(file)
	return o.requests(request+"}", `"rows":[1-9]`, request+`, "apply": true}`, want)
}

// handOut lists all households, and ticks off one hamlet after the other.
func (o *jobsOffice) handOut() {
	o.ask(o.place, `POST handouts {"key": "the gifts of this Tết", "title": "Quà Tết", "from": "households", `+
		`"money": "600000"}`, `"id":"(?P<handout>\w+)"`)
	var handout struct{ Hamlets []struct{ Rows []values } }
	testkit.Check(o.t, json.Unmarshal(o.ask(o.place, "GET handouts/<handout>", `"rows":\[\{`), &handout))
	for _, hamlet := range handout.Hamlets {
		rows := values{}
		for _, row := range hamlet.Rows {
			rows[row["id"].(string)] = row["version"]
		}
		o.requests(`POST handouts/<handout> {"action": "pay", "rows": `+asJSON(rows)+"}", anything,
			"GET handouts/<handout>", `"paid":[1-9]`)()
	}
}

// restart ends the rest that follows the purge of erased values, so that nothing is left waiting. It isn't timed.
func (o *jobsOffice) restart() {
	o.stop()
	o.start()
	o.startTiming()
}

func (o *jobsOffice) erase() {
	const order = ` {"records": ["dossiers/<dossier>"]`
	o.requests("POST erasures/plan"+order+"}", `"mark":"(?P<mark>[^"]+)"`,
		"POST erasures"+order+`, "mark": "<mark>", "reason": "Theo yêu cầu", "password": `+asJSON(hoasPassword)+"}",
		`"records":1`)()
	o.awaitAnswer("GET erasures", `"waiting":\[(\{"name":"(near|far)"[^}]*\},?){2}\]`, 1)
}

func (o *jobsOffice) restrict() {
	o.restart()
	recent := values{"field": "NgayTiepNhan", "desc": true}
	for _, petition := range testkit.Must(o.page.search("petitions", values{"limit": 20, "sort": recent})).Items {
		o.ask(o.place, fmt.Sprintf(`PATCH collections/petitions/records/%s {"version": %q, "values": {"HanChe": true}}`,
			petition.ID, petition.Version), `"HanChe":true`)
	}
	o.awaitAnswer("GET restricted", `"exposed":0`, 1)
}

// totals counts the records of some of the office's registers.
func (o *jobsOffice) totals(collections ...string) map[string]int {
	totals := map[string]int{}
	for _, collection := range collections {
		totals[collection] = testkit.Must(o.page.total(collection, values{"limit": 1}))
	}
	return totals
}

func (o *jobsOffice) awaitTotals(p *place, totals map[string]int) {
	for collection, want := range totals {
		inTheEnd(o.t, collection+" at "+p.name, func() error {
			o.timeOnceQuiet()
			if got, err := p.page.total(collection, values{"limit": 1}); err != nil || got != want {
				return fmt.Errorf("it has %d of %d: %w", got, want, err)
			}
			return nil
		})
	}
}

func (o *jobsOffice) joinProvince() {
	server := o.server
	told(o.t, hoasPassword+"\n"+passphrase+"\n", "province", "new", "--practice", "--dir", server.dir, "--province", "04",
		"--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", "127.0.0.1:0")
	(&commune{t: o.t}).reconfigure(server, func(c *datadir.Config) { c.Public = "127.0.0.1:0" })
	server.begun(o.whole)
	o.others = append(o.others, server.process)
	told(o.t, passphrase+"\n", "province", "certify", "--dir", server.dir, "--password-stdin")
	code := server.invited(o.t, "01290")
	o.startTiming()
	o.command("has joined", "join", code, "--yes", "--dir", o.dir)
	o.awaitTotals(server, o.totals("dossiers"))
	o.await(func() bool { return testkit.Must(o.page.status()).Unsent.Count <= 1 })
}

// printSlips gives each hamlet's phone a slip.
func (o *jobsOffice) printSlips() {
	o.requestsAt(o.server, `PUT province/public {"address": "tracuu.example.org"}`, anything,
		`PUT province/public/phones {"on": true}`, `"listen":"(?P<phones>[^"]+)"`)()
	o.awaitAnswer("GET hamlet-slips", `"phones_on":true`, 1)
	for _, hamlet := range o.people.Hamlets {
		o.ask(o.place, fmt.Sprintf(`POST hamlet-slips {"hamlet": %q, "forms": ["damage"]}`, hamlet),
			`"address":"[^"#]+#(?P<slip>[^"]+)"`)
		o.slips = append(o.slips, o.noted["slip"])
	}
	o.awaitAnswer("GET hamlet-slips", `"at_province":true`, len(o.slips))
	o.startTiming()
}

// awaitAnswer repeats a request, whenever the nodes are quiet, until its answer has a pattern so many times.
func (o *jobsOffice) awaitAnswer(request, pattern string, times int) {
	o.awaitAnswerAt(o.place, request, pattern, times)
}

func (o *jobsOffice) awaitAnswerAt(at *place, request, pattern string, times int) {
	eventually(o.t, pattern, func() error {
		o.timeOnceQuiet()
		if answer := o.ask(at, request, anything); len(regexp.MustCompile(pattern).FindAll(answer, -1)) < times {
			return fmt.Errorf("the answer is %.500s", answer)
		}
		return nil
	})
}

// sendFromPhone sends a form or an answer. Like a phone, it tries again if the province is busy.
func (o *jobsOffice) sendFromPhone(slip string, form values) {
	address := fmt.Sprintf("http://%s/thon/forms/%032x", o.noted["phones"], o.Uint64())
	eventually(o.t, "a phone's form", func() error {
		request := testkit.Must(http.NewRequest("PUT", address, strings.NewReader(asJSON(form))))
		request.Header.Set("X-Slip", slip)
		response := testkit.Must(http.DefaultClient.Do(request))
		defer response.Body.Close()
		if response.StatusCode >= 300 {
			<-time.After(time.Second)
			return fmt.Errorf("%s: %s", response.Status, testkit.Must(io.ReadAll(response.Body)))
		}
		return nil
	})
}

func (o *jobsOffice) sendForms(count int) {
	for range count {
		home := o.people.Households[o.formsSent%len(o.people.Households)*7919%len(o.people.Households)]
		o.formsSent++
		name := home.Members[0].Name
		o.sendFromPhone(o.slips[slices.Index(o.people.Hamlets, home.Hamlet)], values{
			"form": "damage", "name": name,
			"answers": []values{{"name": "ChuHo", "value": name}, {"name": "GiaCam", "value": fmt.Sprint(1 + o.IntN(40))}},
		})
	}
	o.awaitAnswer("GET hamlet-forms", fmt.Sprintf(`"waiting":%d,`, count), 1)
}

// enterForms enters the waiting forms, a page at a time.
func (o *jobsOffice) enterForms() {
	for !bytes.Contains(o.ask(o.place, "GET hamlet-forms", anything), []byte(`"waiting":0,`)) {
		var waiting struct{ Forms []record }
		o.call("POST", "hamlet-forms/search", values{"state": "waiting"}, &waiting)
		var ids []string
		for _, form := range waiting.Forms {
			ids = append(ids, form.ID)
		}
		var entered struct{ Outcomes []struct{ ID, Record string } }
		o.call("POST", "hamlet-forms/entries", values{"ids": ids}, &entered)
		for _, form := range entered.Outcomes {
			if form.Record == "" { // A namesake's form is opened, and entered as another household's.
				o.ask(o.place, "POST hamlet-forms/"+form.ID+`/entry {"values": {"HoKhac": true}}`, `"record":"\w`)
			}
		}
		o.ask(o.place, "GET hamlet-dangers", anything)
	}
	if got := o.totals("damages")["damages"]; got != o.formsSent {
		o.t.Fatalf("%d forms have become %d entries", o.formsSent, got)
	}
}

func (o *jobsOffice) askHamlets() {
	request := `POST hamlet-questions {"hamlets": ` + asJSON(o.people.Hamlets)
	o.requests(request+`, "title": "Lịch tiêm phòng", "text": "Sáng thứ hai"}`, `"id"`,
		request+fmt.Sprintf(`, "title": "Rét", "due_ms": %d, "questions": [{"label": "Trâu chết", "kind": "number"}]}`,
			o.now.AddDate(0, 0, 2).UnixMilli()), `"id":"(?P<question>\w+)"`)()
	var grid hamletquestions.HamletGrid
	o.timeOnceQuiet()
	o.call("GET", "hamlet-questions/"+o.noted["question"], nil, &grid)
	for _, row := range grid.Rows {
		o.sendFromPhone(o.slips[slices.Index(o.people.Hamlets, row.Name)], values{
			"form": "question:" + o.noted["question"], "hamlet": row.Hamlet, "answers": []values{{"name": "1", "value": "2"}},
		})
	}
	o.awaitAnswer("GET hamlet-questions/<question>", fmt.Sprintf(`"sum":"?%d\b`, 2*len(o.slips)), 1)
}
