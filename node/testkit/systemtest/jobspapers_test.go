//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/batch"
	"github.com/vungxa/vungxa/node/testkit"
)

// This file has the jobs with dossiers, documents, files and texts of law.

// numberDocuments has the machine number 20 incoming documents, and their answers.
func (o *jobsOffice) numberDocuments() {
	for _, series := range []string{"numbering/series/documents", "numbering/series/outgoing"} {
		o.requests("PUT "+series+`/holder {"device": "<device>"}`, anything,
			"POST "+series+`/confirm {"last": 5000}`, anything)()
	}
	o.startTiming()
	repeated(20, o.registerAndAnswer)()
	o.awaitAnswer("GET collections/documents/records/<letter>", `"SoDen":"5020`, 1)
	o.awaitAnswer("GET collections/outgoing/records/<answer>", `"SoDi":"5020`, 1)
}

func (o *jobsOffice) registerAndAnswer() {
	subject := `"TrichYeu": ` + asJSON(o.subject())
	o.requests(`POST collections/documents/records {"values": {"CoQuan": "UBND tỉnh", `+subject+"}}",
		`"id":"(?P<letter>\w+)"`,
		`POST collections/outgoing/records {"values": {"Loai": "BC", "NguoiKy": "Hoàng Văn Mẫu", `+subject+"}}",
		`"id":"(?P<answer>\w+)"`)()
	o.step(o.t, "outgoing", o.noted["answer"], "sign", nil)
	o.step(o.t, "outgoing", o.noted["answer"], "issue", nil)
	o.ask(o.place, "GET numbering", `"series":\[\{`)
}

// serveCitizen takes a dossier with a fee from the search for its applicant to the hand-over.
func (o *jobsOffice) serveCitizen() {
	name := asJSON(o.person().Name)
	o.requests(`POST people/search {"q": `+name+"}", anything, `POST procedures/search {"q": "khai sinh"}`, `"code"`,
		fmt.Sprintf(`POST collections/dossiers/records {"values": {"MaTTHC": "2.000815", "ChuHoSo": %s, "Phi": 8000, `+
			`"NgayThuPhi": %s, "SoBienLai": "%d"}}`, name, asJSON(o.now), o.Uint32()), `"id":"(?P<served>\w+)"`)()
	for _, move := range []string{"process", "finish", "hand-over"} {
		o.step(o.t, "dossiers", o.noted["served"], move, nil)
	}
	o.ask(o.place, "GET collections/dossiers/records/<served>/history", `"saves":\[\{`)
}

// attachScans gives each of some new dossiers a file of 100 KB, and opens it.
func (o *jobsOffice) attachScans(count int) {
	for range count {
		var scan strings.Builder
		for scan.Len() < 100<<10 {
			fmt.Fprintf(&scan, "%x", o.Uint64())
		}
		files := "collections/dossiers/records/" + o.dossier(o.t, o.person().Name).ID + "/files"
		o.requests("POST "+files+"?name=scan.txt "+asJSON(scan.String()), `"hash":"(?P<scan>\w+)"`,
			"GET "+files+"/<scan>", scan.String()[:32])()
	}
}

// addLaws adds texts of 100 articles each.
func (o *jobsOffice) addLaws() {
	for n := range max(1, o.share(articlesShare)/100) {
		articles := make([]values, 100)
		for i := range articles {
			articles[i] = values{"number": fmt.Sprint(i + 1), "heading": o.legalWords(6), "text": o.legalWords(250)}
		}
		o.ask(o.place, "POST law/texts "+asJSON(values{
			"number": fmt.Sprintf("%d/2020/NĐ-CP", n+1), "title": o.legalWords(8), "in_force": "2021-01-01",
			"articles": articles,
		}), `"id"`)
	}
}

func (o *jobsOffice) askLaw() {
	o.ask(o.place, `POST law/search {"question": `+asJSON(o.legalWords(12))+"}", `"hits":\[\{`)
}

// handOver gives one officer's open work to another.
func (o *jobsOffice) handOver() {
	var work, seen struct{ Rows []batch.BatchRow }
	list := "GET assignees/" + o.officers[0] + "/work"
	testkit.Check(o.t, json.Unmarshal(o.ask(o.place, list, `"rows":\[\{`), &work))
	for rows := range slices.Chunk(work.Rows, 100) {
		request := values{"action": "assign", "handover": "away", "to": o.officers[1], "rows": rows}
		o.call("POST", "batches/preview", request, &seen)
		request["rows"] = seen.Rows
		o.call("POST", "batches", request, nil)
	}
	o.ask(o.place, list, `"rows":\[\]`)
}

// recordBirth finishes a birth's dossier, and adds the child to the mother's household.
func (o *jobsOffice) recordBirth() {
	mother, child := o.people.Households[o.IntN(len(o.people.Households))].Members[0], o.person().Name
	id := testkit.Must(o.page.create("dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": mother.Name, "TenMe": mother.Name, "TenTre": child,
		"NgaySinhTre": o.now.AddDate(0, 0, -1-o.IntN(60)).Format(time.DateOnly),
	})).ID
	o.step(o.t, "dossiers", id, "finish", nil)
	o.requests("GET residents/events", `"dossier":"`+id+`"[^\[]*\[\{[^}]*?"id":"(?P<mother>\w+)"`,
		"PUT residents/events/"+id+` {"verdict": "accepted", "resident": "<mother>"}`, `"resident":"\w`)()
}
