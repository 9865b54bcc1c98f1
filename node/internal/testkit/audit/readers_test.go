//go:build integration

package audit

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

// readers lists everything that says how work stands or what was paid. Those that aren't monthly know only the present.
var readers = []struct {
	name    string
	monthly bool
	read    func(*reading)
}{
	{"lists", false, (*reading).readLists},
	{"today", false, (*reading).readToday},
	{"figures of the office", true, func(a *reading) { a.readFigures(a.desk) }},
	{"figures of the province", true, func(a *reading) { a.readFigures(a.province) }},
	{"figures of the centre", true, func(a *reading) { a.readFigures(a.centre) }},
	{"kpis", true, (*reading).readKPIs},
	{"report forms", true, (*reading).readForms},
	{"books", false, (*reading).readBooks},
	{"slips", false, (*reading).readSlips},
	{"exports", false, (*reading).readExports},
	{"cash", true, (*reading).readCash},
	{"scores", true, (*reading).readScores},
	{"citizen's page", false, (*reading).readLookups},
}

var feeRegisters = append([]string{"dossiers"}, certifications...)

func (a *reading) isOverdue(r *record) bool { return r.latest().isOverdue(a.now()) }

// isUnfinished includes a dossier that is only prepared: an officer has it to do, though no figure counts it.
func isUnfinished(r *record) bool { return r.latest().ended.IsZero() }

func (a *reading) readLists() {
	for _, register := range workRegisters {
		search := func(filter string) answer {
			return a.ask(a.desk, "collections/"+register+"/search", object{filter: true, "limit": 200})
		}
		a.lists("open "+register, search("open").list("items"), "id", a.where(register, isUnfinished))
		a.lists("overdue "+register, search("overdue").list("items"), "id", a.where(register, a.isOverdue))
		rows := search("tasks")
		for _, r := range a.all(register) {
			row, s := rows.find("items", "id", r.id), r.latest()
			a.equal("status", row.text("values."+r.c.StatusField), s.status, r)
			a.equal("deadline", stamp(r.promiseIn(row).due), stamp(s.due), r)
			a.equal(fmt.Sprintf("marked as late (%s)", row.text("due.en")), row.text("due.late") == "true",
				a.isOverdue(r) || s.missed(s.ended) && !slices.Contains(drops, s.status), r) // Dropped work shows its status.
			if !s.reopened.IsZero() && !r.states[0].due.IsZero() {
				a.equal("reopened with a new term", s.firstDue.After(s.reopened), true, r)
			}
		}
	}
}

func (a *reading) readToday() {
	heap := func(id string, belongs func(*record) bool) {
		page, want := a.ask(a.desk, "today?limit=200&heap="+id, nil), a.where(allWork, belongs)
		a.lists(id, page.list("tasks"), "id", want)
		a.equal(id, page.find("heaps", "id", id).text("count"), len(want))
	}
	heap("overdue", a.isOverdue)
	heap("today", func(r *record) bool { return !a.isOverdue(r) && r.latest().isOverdue(dayOf(a.now()).Add(oneDay)) })
	heap("papers", func(r *record) bool { return r.latest().isWaiting() })
	heap("ready", func(r *record) bool { return r.latest().status == ready })
	a.equal("the chairman's work past its first deadline", a.ask(a.desk, "overview/overdue", nil).text("total"),
		a.count(allWork, "overdue"))
}

func (a *reading) readFigures(m *machine) {
	figure := func(id string) any {
		return a.ask(m, fmt.Sprint("figures/", id, "?period=", a.month), nil).at("card.now.value").value
	}
	for _, register := range append([]string{allWork}, workRegisters...) {
		names := []string{"received", "resolved", "in_time", "late", "open", "overdue", "reopened"}
		if register == "dossiers" {
			names = append(names, "online", "withdrawn", "refused", "stopped")
		}
		for _, name := range names {
			id, want := register+"."+name, a.having(register, a.month, name)
			if m == a.desk && register != allWork {
				rows := a.ask(m, fmt.Sprint("figures/", id, "/rows?limit=200&period=", a.month), nil)
				a.lists(id, rows.list("rows"), "task.id", want)
			}
			a.equal(id, figure(id), len(want))
		}
		count := func(fact string) int { return a.count(register, fact) }
		a.equal(register+" carried over + received + reopened - ended, in the model",
			count("carried")+count("received")+count("reopened")-count("ended"), count("open"))
	}
	for _, register := range feeRegisters {
		a.equal(register+".fees", figure(register+".fees"), a.fees(register))
	}
}

func (a *reading) readKPIs() {
	for _, m := range []*machine{a.desk, a.province} {
		sets := a.ask(m, fmt.Sprint("kpis?month=", a.month), nil)
		for _, register := range workRegisters {
			check := func(id, key, condition string) {
				got := sets.find("sets", "collection", register).find("figures", "id", id).number(key)
				a.equal(fmt.Sprintf("%s of %s.%s at %s", key, register, id, m.name), got, a.count(register, condition))
			}
			check("received", "value", "received")
			check("resolved", "value", "ended")
			check("open", "value", "open")
			check("overdue", "value", "overdue")
			check("on_time", "numerator", "in_time")
			check("on_time", "denominator", "in_time, late")
		}
	}
}

// digits returns a printed number without its separators and its unit.
var digits = strings.NewReplacer(".", "", ",", "", " ", "", "đồng", "", "−", "-").Replace

// rowOf returns the numbers in the row of a report that has a name in its second cell.
func rowOf(report answer, name string) []string {
	numbers := make([]string, 12)
	for _, block := range report.list("blocks") {
		for _, row := range block.list("rows") {
			if cells := row.list("cells"); len(cells) > 2 && cells[1].text("text") == name {
				for i, cell := range cells[2:] {
					numbers[i] = digits(cmp.Or(cell.text("input.value"), cell.text("text")))
				}
			}
		}
	}
	return numbers
}

// formColumns says what each column of a form counts. Forms put reopened work under what was carried over, and take
// work without a deadline for punctual. Form II.06a does the same with refused and withdrawn dossiers.
var formColumns = map[string][]string{
	"dossiers": {
		"received, carried, reopened", "online", "received -online", "carried, reopened",
		"ended", "early -refused -withdrawn", "ended -early -late, refused, withdrawn", "late -refused -withdrawn",
		"open", "open -overdue", "overdue",
	},
	"petitions": {
		"received, carried, reopened", "received", "carried, reopened",
		"ended", "ended -late -forwarded -refused", "late -forwarded -refused", "forwarded", "refused",
		"open", "open -overdue", "overdue",
	},
}

func (a *reading) checkForm(what, register string, report answer) {
	total := rowOf(report, "Tổng cộng")
	for i, condition := range formColumns[register] {
		want := a.count(register, condition)
		if register == "dossiers" {
			for _, book := range certifications {
				want += a.count(book, condition)
			}
		}
		a.equal(fmt.Sprintf("%s of %s, column %c (%s)", what, register, 'C'+i, condition), total[i], want)
	}
}

func (a *reading) readForms() {
	first, last := a.days()
	form := func(name string) answer { return a.ask(a.desk, "reports/"+name+"_"+first+"_"+last, nil) }
	a.checkForm("the form", "dossiers", form("dossiers"))
	a.checkForm("the form", "petitions", form("petitions"))
	report := form("certification")
	for i, name := range []string{"bản sao từ bản chính", "chữ ký", "giao dịch"} {
		row, register := rowOf(report, "Chứng thực "+name), certifications[i]
		a.equal("entries of "+register, row[0], a.count(register, "received"))
		a.equal("fees of "+register, row[2], a.fees(register))
	}
}

func (a *reading) readBooks() {
	for _, register := range slices.Concat(workRegisters, certifications) {
		var book answer
		var rows []answer
		for more := true; more; more = book.number("next") > 0 {
			book = a.ask(a.desk, fmt.Sprint("collections/", register, "/books/2027?offset=", len(rows)), nil)
			rows = append(rows, book.list("rows")...)
		}
		entries := a.where(register, func(r *record) bool { return !r.latest().received.IsZero() && !r.unregistered })
		unfinished := a.where(register, func(r *record) bool { return r.latest().isOpen() && !r.unregistered })
		a.lists("the book of "+register, rows, "id", entries)
		a.equal("unfinished in the book of "+register, book.text("unfinished"), len(unfinished))
		if !slices.Contains(certifications, register) {
			continue
		}
		isFee := func(heading answer) bool { return strings.Contains(strings.ToLower(heading.text("")), "phí") }
		column := slices.IndexFunc(book.list("headings"), isFee)
		for _, r := range entries {
			fee := book.find("rows", "id", r.id).list("cells")[column].text("")
			a.equal("the fee in the book", digits(fee), r.paid(time.Time{}, a.now()), r)
		}
	}
}

// match returns what a pattern's group matches in a page, or "".
func match(page, pattern string) string {
	return append(regexp.MustCompile(pattern).FindStringSubmatch(page), "", "")[1]
}

// printed returns a deadline in one of two layouts, of which the second is for one without an hour.
func printed(due time.Time, withHour, allDay string) string {
	switch {
	case due.IsZero():
		return ""
	case due.Equal(endOf(dayOf(due))):
		return due.Format(allDay)
	}
	return due.Format(withHour)
}

func hasSlip(r *record) bool { return r.lookupCode != "" }

func (a *reading) readSlips() {
	for _, r := range a.where("dossiers", hasSlip) {
		contents := fmt.Sprint(r.latest().due, r.payments)
		if a.earlier[r.id] == contents { // Each slip is stored and synced, so printing them all again is slow.
			continue
		}
		a.earlier[r.id] = contents
		slip := r.machine.do(a.leader, "POST", r.path()+"/slips/receipt?anew=true", nil).text("html")
		a.equal("the deadline", match(slip, `Trả kết quả: <b>(.*?)</b>`),
			printed(r.latest().due, "15:04 ngày 02/01/2006", "trong ngày 02/01/2006"), r)
		if len(r.payments) > 0 {
			a.equal("the fee", digits(match(slip, `Phí, lệ phí\D*([\d.]+)`)), r.paid(time.Time{}, a.now()), r)
		}
	}
}

// export returns the rows of an exported list by their records' names, and each row's cells by their headings.
func (a *reading) export(register string, search object) map[string]map[string]string {
	var file []byte
	request := object{"format": "csv", "english": true, "search": search}
	for _, line := range a.ask(a.desk, "collections/"+register+"/export", request).list("") {
		file = append(file, testkit.Must(base64.StdEncoding.DecodeString(line.text("line.data")))...)
	}
	lines := testkit.Must(csv.NewReader(bytes.NewReader(bytes.TrimPrefix(file, []byte("\ufeff")))).ReadAll())
	c, _ := a.pack.Collection(register)
	title, _ := c.Field(c.TitleField)
	rows := map[string]map[string]string{}
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, heading := range lines[0] {
			row[heading] = cmp.Or(row[heading], line[i])
		}
		rows[row[title.Label.EN]] = row
	}
	return rows
}

func (a *reading) readExports() {
	for _, register := range slices.Concat(workRegisters, certifications) {
		rows := a.export(register, object{})
		a.equal("rows of "+register, len(rows), len(a.all(register)))
		for _, r := range a.all(register) {
			cell := func(field string) string {
				f, _ := r.c.Field(field)
				return rows[r.name][f.Label.EN]
			}
			date := func(field string, at time.Time) {
				want := ""
				if !at.IsZero() {
					want = at.Format(time.DateOnly)
				}
				a.equal(field, match(cell(field), `^(.{10})`), want, r)
			}
			date(r.c.KPI.Received, r.latest().received)
			date(r.c.KPI.Resolved, r.latest().ended)
			if len(r.payments) > 0 {
				a.equal("the fee, which an import reads again", cell("Phi"), r.payments[0].amount, r)
				a.equal("paid", rows[r.name]["Paid (đồng)"], r.paid(time.Time{}, a.now()), r)
			}
		}
	}
	for _, register := range workRegisters {
		rows := a.export(register, object{"overdue": true})
		for _, r := range a.all(register) {
			a.equal("exported as overdue", rows[r.name] != nil, a.isOverdue(r), r)
		}
	}
}

func (a *reading) readCash() {
	first, last := a.days()
	cash, total := a.ask(a.desk, "cash?from="+first+"&to="+last, nil), 0
	got, want := map[string]int{}, map[string]int{} // by record, and by day
	for _, entry := range cash.list("payments") {
		got[entry.text("id")] += entry.number("amount")
	}
	for _, takings := range cash.list("takings") {
		got[takings.text("day")] += takings.number("amount")
	}
	for _, r := range a.records {
		paid := r.paid(a.month.first, a.month.last)
		a.equal("the cash of a record", got[r.id], paid, r)
		total += paid
		for _, p := range r.payments {
			want[p.at.Format(time.DateOnly)] += p.amount
		}
	}
	for at := a.month.first; a.month.has(at); at = at.Add(oneDay) {
		day := at.Format(time.DateOnly)
		a.equal("the cash of "+day, got[day], want[day])
	}
	a.equal("the total", cash.text("total"), total)
}

func (a *reading) readScores() {
	sheet := a.ask(a.desk, fmt.Sprint("scores/", a.month, "/", a.clerk), nil)
	for _, r := range a.where(allWork, func(r *record) bool { return r.clerks }) {
		line, s, facts := sheet.find("lines", "record", r.id), r.at(a.month.last), r.facts(a.month)
		got, want := cmp.Or(line.text("outcome"), "no line"), "no line"
		withoutProduct := r.register == "tasks" && s.status == "passed" || r.register == "documents" && s.status == "kept"
		switch {
		case facts["resolved"] && !withoutProduct:
			want = "finished"
		case facts["ended"]:
			want = "dropped"
		case s.isOverdue(a.month.last) && (!r.submitted || got == "overdue"):
			want = "overdue"
		case s.isOpen():
			want = "running"
		}
		a.equal("the outcome", got, want, r)
		if late := facts["late"] || facts["overdue"]; !late || !r.submitted {
			a.equal("delayed", line.number("delays") > 0, late, r)
		}
		a.stays("a line", fmt.Sprintf("%s with %d delays", got, line.number("delays")), r)
	}
}

func (a *reading) readLookups() {
	const hasStopped = "Work on it has stopped."
	headlines := map[string]string{
		needsPapers: "More papers are needed.", ready: "It is ready.", handedOver: "The result was handed over.",
		refused: hasStopped, withdrawn: hasStopped, stopped: hasStopped,
	}
	for _, r := range a.where("dossiers", hasSlip) {
		_, page := fetch("GET", a.publicURL+"/?lang=en&m="+r.lookupCode, nil, nil)
		s := r.latest()
		headline, due := cmp.Or(headlines[s.status], "It is being worked on."), ""
		if a.isOverdue(r) {
			headline = "It is overdue, and not known to be ready."
		}
		if s.isOpen() && !s.isWaiting() && !bytes.Contains(page, []byte("The promised day is a day off.")) {
			due = printed(s.due, "15:04, Monday 2 Jan 2006", "Monday 2 Jan 2006")
		}
		a.equal("the headline", match(string(page), `<h2 class="big">(.*?)</h2>`), headline, r)
		a.equal("the deadline", match(string(page), `Promised for</p><p><b>(.*?)</b>`), due, r)
	}
}
