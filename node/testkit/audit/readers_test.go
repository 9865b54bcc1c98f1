//go:build integration

package audit

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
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
	{"figures by officer", true, (*reading).readOfficers},
	{"the time before the first record", false, (*reading).readFebruary},
	{"completeness", true, (*reading).readCompleteness},
	{"warnings of steps", false, (*reading).readWarnings},
	{"kpis", true, (*reading).readKPIs},
	{"report forms", true, (*reading).readForms},
	{"sent reports", true, (*reading).readSentReport},
	{"unknown parts", true, (*reading).readUnknownChannels},
	{"signed books", true, (*reading).readSignedBooks},
	{"books", false, (*reading).readBooks},
	{"slips", false, (*reading).readSlips},
	{"exports", false, (*reading).readExports},
	{"cash", true, (*reading).readCash},
	{"scores", true, (*reading).readScores},
	{"citizen's page", false, (*reading).readLookups},
}

var feeRegisters = append([]string{"dossiers"}, certifications...)

func (a *reading) isOverdue(r *record) bool { return r.latest().isOverdue(a.now()) }

func (a *reading) readLists() {
	for _, register := range workRegisters {
		search := func(filter string) answer {
			return a.ask(a.desk, "collections/"+register+"/search", object{filter: true, "limit": 200})
		}
		a.lists("open "+register, search("open").list("items"), "id", a.having(register, a.month, "open"))
		a.lists("overdue "+register, search("overdue").list("items"), "id", a.where(register, a.isOverdue))
		rows := search("tasks")
		for _, r := range a.all(register) {
			row, s := rows.find("items", "id", r.id), r.latest()
			a.equal("status", row.text("values."+r.c.StatusField), s.status, r)
			a.equal("deadline", stamp(r.promiseIn(row).due), stamp(s.due), r)
			// Dropped work shows its status instead.
			endedLate := !s.ended.IsZero() && s.missed(s.ended) && !slices.Contains(drops, s.status)
			a.equal(fmt.Sprintf("marked as late (%s)", row.text("due.en")), row.text("due.late") == "true",
				a.isOverdue(r) || endedLate, r)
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
			names = append(names, "online", "no_channel", "withdrawn", "refused", "stopped")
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
		for name, whole := range map[string]string{"on_time": "in_time, late", "punctual": "in_time, late, overdue"} {
			got := math.NaN() // A share of nothing has no value.
			if share, known := figure(register + "." + name).(json.Number); known {
				got = testkit.Must(share.Float64())
			}
			want := 100 * float64(count("in_time")) / float64(count(whole))
			a.equal(register+"."+name, fmt.Sprintf("%.3f", got), fmt.Sprintf("%.3f", want))
		}
	}
	for _, register := range feeRegisters {
		a.equal(register+".fees", figure(register+".fees"), a.fees(register))
	}
}

// readOfficers compares for whom the work counts. Work that has waited for an approver may be late for her instead.
func (a *reading) readOfficers() {
	for _, m := range []*machine{a.desk, a.province} {
		for _, register := range workRegisters {
			for _, name := range []string{"received", "resolved", "open", "overdue"} {
				for _, officer := range []string{a.clerk, a.colleague} {
					path := fmt.Sprint("figures/", register, ".", name, "/rows?limit=200&commune=", communeCode,
						"&by=officer&key=", officer, "&period=", a.month)
					rows, counted := a.ask(m, path, nil), a.having(register, a.month, name)
					for _, r := range a.all(register) {
						if name != "overdue" || !r.submitted {
							a.equal(fmt.Sprintf("%s.%s of %s at %s", register, name, officer, m.name),
								rows.find("rows", "task.id", r.id).value != nil,
								slices.Contains(counted, r) && r.officer(a.month) == officer, r)
						}
					}
					if m == a.desk { // The office's numbers come from its sums, and the rows from the records.
						figure := a.ask(m, strings.Replace(path, "/rows?limit=200&", "?", 1), nil)
						a.equal(fmt.Sprintf("%s.%s of %s", register, name, officer),
							figure.number("card.now.value"), len(rows.list("rows")))
					}
				}
			}
		}
	}
}

func (a *reading) readFebruary() {
	for _, m := range []*machine{a.desk, a.province, a.centre} {
		figure := a.ask(m, "figures/dossiers.received?period=2027-02", nil)
		a.equal("February's dossiers at "+m.name, figure.text("card.now.state"), "unknown")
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
var digits = strings.NewReplacer(".", "", ",", "", " ", "", "đồng", "", "−", "-", "không thu", "0").Replace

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
		"received, carried, reopened", "online", "received -online -no_channel", "carried, reopened",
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
	dossiers := form("dossiers")
	a.checkForm("the form", "dossiers", dossiers)
	a.equal("rows of the portal that were left out", dossiers.number("left_out"), a.leftOut(a.month))
	a.checkForm("the form", "petitions", form("petitions"))
	report := form("certification")
	for i, name := range []string{"bản sao từ bản chính", "chữ ký", "giao dịch"} {
		row, register := rowOf(report, "Chứng thực "+name), certifications[i]
		a.equal("entries of "+register, row[0], a.count(register, "received"))
		a.equal("fees of "+register, row[2], a.fees(register))
	}
}

// readSentReport has the province ask for form II.06a once a month is over. Not even a correction changes the answer.
func (a *reading) readSentReport() {
	if !a.isOver() {
		return
	}
	path, sent := a.earlier[a.month.String()]
	if !sent {
		form, _ := stock.FindPeriodic("dossiers")
		first, last := a.days()
		workbook := testkit.Must(form.Template(a.month.first, a.month.last))
		var ties []object
		for _, line := range a.ask(a.province, "reports/preview", object{"workbook": workbook}).list("tying.lines") {
			tie := line.at("tie").value.(object)
			tie["confirmed"], ties = true, append(ties, tie)
		}
		path = "reports/" + a.province.do(admin, "POST", "reports", object{
			"title": form.Title, "from": first, "to": last, "due": a.now().Add(oneDay),
			"communes": []string{communeCode}, "workbook": workbook, "ties": ties,
		}).text("id")
		a.desk.catchUp(a.province)
		a.desk.do(a.leader, "POST", path+"/send", object{"version": a.ask(a.desk, path, nil).text("version")})
		a.province.catchUp(a.desk)
		a.checkForm("the province's total", "dossiers", a.ask(a.province, path, nil))
		a.earlier[a.month.String()] = path
	}
	for _, m := range []*machine{a.province, a.desk} {
		a.stays("the sent report", fmt.Sprint(rowOf(a.ask(m, path, nil), "Tổng cộng")))
	}
}

// checkFees compares the fees in a book's rows with what was paid in some time. A refund may have a row of its own.
func (a *reading) checkFees(register string, headings, rows []answer, first, last time.Time) {
	isFee := func(heading answer) bool { return strings.Contains(strings.ToLower(heading.text("")), "phí") }
	column, got := slices.IndexFunc(headings, isFee), map[string]int{}
	for _, row := range rows {
		got[row.text("id")] += testkit.Must(strconv.Atoi(digits(row.list("cells")[column].text(""))))
	}
	for _, r := range a.all(register) {
		a.equal("the fee in the book", got[r.id], r.paid(first, last), r)
	}
}

func (a *reading) readSignedBooks() {
	first, last := a.days()
	for _, register := range certifications {
		book := a.ask(a.desk, "collections/"+register+"/printed", object{"from": first, "to": last})
		entries, paid := 0, 0
		for _, total := range book.list("totals") {
			entries, paid = entries+total.number("entries"), paid+total.number("paid")
		}
		a.equal("entries of "+register, entries, a.count(register, "received"))
		a.equal("fees of "+register, paid, a.fees(register))
		a.checkFees(register, book.list("columns"), book.list("rows"), a.month.first, a.month.last)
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
		a.equal("entries in the book of "+register, book.text("total"), len(entries))
		a.equal("unfinished in the book of "+register, book.text("unfinished"), len(unfinished))
		if slices.Contains(certifications, register) {
			a.checkFees(register, book.list("headings"), rows, march.first, a.now())
		} else {
			a.lists("the book of "+register, rows, "id", entries)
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
		if s := r.latest(); !s.ended.IsZero() {
			timing := a.ask(a.desk, r.path(), nil).text("ended")
			a.equal("late on the control slip", timing == "late", s.missed(s.ended), r)
		}
		contents := fmt.Sprint(r.latest().due, r.payments)
		if a.earlier[r.id] == contents { // Each slip is stored and synced, so printing them all again is slow.
			continue
		}
		a.earlier[r.id] = contents
		slip := r.machine.do(a.leader, "POST", r.path()+"/slips/receipt?anew=true", nil).text("html")
		a.equal("the deadline", match(slip, `Trả kết quả: <b>(.*?)</b>`),
			printed(r.latest().due, "15:04 ngày 02/01/2006", "trong ngày 02/01/2006"), r)
		if len(r.payments) > 0 {
			fee := match(slip, `Phí, lệ phí\D*?([\d.]+|không thu)`)
			a.equal("the fee", digits(fee), r.paid(time.Time{}, a.now()), r)
		}
	}
}

// export returns the rows of an exported list by their records' names, and each row's cells by field or heading.
func (a *reading) export(register string, search object) map[string]map[string]string {
	var file []byte
	request := object{"format": "csv", "english": true, "search": search}
	for _, line := range a.ask(a.desk, "collections/"+register+"/export", request).list("") {
		file = append(file, testkit.Must(base64.StdEncoding.DecodeString(line.text("line.data")))...)
	}
	lines := testkit.Must(csv.NewReader(bytes.NewReader(bytes.TrimPrefix(file, []byte("\ufeff")))).ReadAll())
	c, _ := a.pack.Collection(register)
	fields := map[string]string{} // by heading
	for _, f := range slices.Backward(c.Fields) {
		fields[f.Label.EN] = f.Name
	}
	for _, column := range c.PrintedColumns() {
		fields[column.Label.EN] = column.Field
	}
	rows := map[string]map[string]string{}
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, heading := range lines[0] {
			row[cmp.Or(fields[heading], heading)] = line[i]
		}
		rows[row[c.TitleField]] = row
	}
	return rows
}

func (a *reading) readExports() {
	for _, register := range slices.Concat(workRegisters, certifications) {
		rows := a.export(register, object{})
		a.equal("rows of "+register, len(rows), len(a.all(register)))
		for _, r := range a.all(register) {
			row := rows[r.name]
			date := func(field string, at time.Time) {
				want := ""
				if !at.IsZero() {
					want = at.Format(time.DateOnly)
				}
				a.equal(field, match(row[field], `^(.{10})`), want, r)
			}
			date(r.c.KPI.Received, r.latest().received)
			date(r.c.KPI.Resolved, r.latest().ended)
			if len(r.payments) > 0 {
				a.equal("the fee, which an import reads again", row["Phi"], r.payments[0].amount, r)
				a.equal("paid", row["For reference: Net paid (đồng)"], r.paid(time.Time{}, a.now()), r)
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
	path := fmt.Sprint("scores/", a.month, "/", a.clerk)
	sheet := a.ask(a.desk, path, nil)
	if a.month == april { // Only this sheet is confirmed, and then not even a correction changes it.
		a.stays("the confirmed score and lines", fmt.Sprint(sheet.text("score.result"), " ", len(sheet.list("lines"))))
		if sheet.text("status") == "confirmed" {
			return
		}
		points := object{"general": slices.Repeat([]int{1}, len(sheet.list("criteria")))}
		for _, step := range [][2]string{{a.clerk, "submit"}, {a.leader, "confirm"}} {
			version := a.desk.do(step[0], "GET", path, nil).text("version")
			a.desk.do(step[0], "POST", path+"/steps", object{"kind": step[1], "assessment": points, "version": version})
		}
	}
	for _, r := range a.where(allWork, func(r *record) bool { return r.wanders && r.at(a.month.last).isOpen() }) {
		outcome := sheet.find("lines", "record", r.id).text("outcome")
		isOpen := outcome == "running" || outcome == "overdue"
		a.equal("open on the clerk's sheet", isOpen, r.officer(a.month) == a.clerk, r)
	}
	for _, r := range a.where(allWork, func(r *record) bool { return r.clerks }) {
		line, s, facts := sheet.find("lines", "record", r.id), r.at(a.month.last), r.facts(a.month)
		got, want := cmp.Or(line.text("outcome"), "no line"), "no line"
		withoutProduct := r.register == "tasks" && s.status == "passed" ||
			r.register == "documents" && s.status == "kept"
		switch {
		case facts["resolved"] && !withoutProduct:
			want = "finished"
		case facts["ended"]:
			want = "dropped"
		case s.isOpen() && s.isPast(s.due, a.month.over()) && (!r.submitted || got == "overdue"):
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
