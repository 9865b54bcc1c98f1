//go:build integration

package daemon_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// mustDiffer is all that the officer complained of can notice. SECURITY.md has each sentence. A pattern matches the
// facts that readEverything returns.
var mustDiffer = []struct{ sentence, facts string }{
	{"A register's numbers have a gap, and its book counts the restricted entries.",
		`=[^=]*(TẠM-|ĐT|NV|\d-\d/)|^(collections/\w+/books|year-end)/.*\.(total|restricted|unfinished)=|` +
			`/print\?.*(=$|hạn chế)`},
	{"The office's figures count it by its days and its kind, but under no hamlet, department or officer.",
		`^(figures/[^/]+|overview/(sets/\w+|communes|findings)|kpis)\?`},
	{"The score sheet of whoever works on it has a line without a number or a text.",
		`^scores/[\d-]+\?|^scores/[\d-]+/dung\S* 200 \.(late|open|received|lines\[)`},
	{"The machines show that something was saved, and when.",
		`\.(version|position)=|^(node|node/status|node/loops|office/machines)\?`},
	{"The access log shows when colleagues signed in and read lists, but has no line about the record.",
		`^access(/check)?\?`},
	{"An administrator who looks up its number for an erasure learns that it exists, and whether it is finished.",
		`^erasures/(search|plan)\?`},
}

// telling matches the facts that no entry of mustDiffer excuses: those about the hamlet, the inquiry or the records. A
// figure for one group also has its other groups, of which "-" is that of the records without any.
var telling = regexp.MustCompile(`key=\w+ 200 \.(card|parts|listed|groups|values)|` +
	`\.(record|restricted)=(true|\w{32})|` +
	` 200 .*(` + denouncersHamlet + `|` + inquiringDepartment + `|\[dung\]|` + markerAfter + `)|` +
	`\.lines\[\w+\]\.(title|subject|day_ms)=.|^erasures/.* 200 .*\.(at_ms=[^0]|status\.)`)

const denouncersHamlet, inquiringDepartment, investigator = "Khuoi", "Thanhtra", "dung"

// twinOffice is a stopped office of a marked machine and a PC. Its copies all run at the same, standing time.
type twinOffice struct {
	t             *testing.T
	dirs          [2]string
	now           time.Time
	machines      [2]*daemon.Daemon // of the copy that is running
	records       [][2]string       // the register and the id of each record that the officer asks for
	number, scan  string            // of the denunciation, and the hash of its file
	administrator *tab              // at the marked machine
}

func (b *tab) create(register string, values object) string {
	b.t.Helper()
	return b.want(201, "POST", "collections/"+register+"/records", object{"values": values})["id"].(string)
}

func signInAs(t *testing.T, d *daemon.Daemon, officer string) *tab {
	b := newTab(t, d.URL())
	eventually(t, "the officer's account", func() error {
		link, err := d.SignIn(officer)
		if err == nil {
			_, code, _ := strings.Cut(link.URL, "#code=")
			if b.signIn(object{"code": code}) == "password" {
				b.want(204, "PUT", "session/password", object{"password": otherPassword})
			}
		}
		return err
	})
	return b
}

func newTwinOffice(t *testing.T) *twinOffice {
	dir := filepath.Join(t.TempDir(), "first")
	testkit.Must(daemon.Found(t.Context(), dir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(dir))
	config.Sync = ownAddress()
	must(t, config.Write(dir))
	marked := switchOn(t, dir)
	pc, founder := marked.admit("Máy hai"), signInAs(t, marked.Daemon, "")
	founder.addOfficer("Minh", "lanh-dao", "quan-tri")
	founder.addOfficer("Thắng", "lanh-dao")
	founder.addOfficer("Lan", "mot-cua")
	founder.addOfficer("Dũng", "chuyen-mon")
	founder.create("hamlets", object{"Ten": denouncersHamlet, "PhuTrach": "minh"})
	founder.create("departments", object{"Ten": inquiringDepartment, "Truong": "minh"})
	founder.want(200, "PUT", "restricted/machines/"+marked.ClaimsOf().Device.String(),
		object{"marked": true, "password": officeRequest().Password})
	pc.comesToSay("restricted", `"encrypts":true`)
	founder.create("tasks", object{"NoiDung": "earlier"}) // With such a save each machine makes its key.
	// The denouncer has also written an ordinary letter, from which the officer can look her up.
	letter := signInAs(t, pc.Daemon, "lan").create("letters", object{
		"Loai": "request", "NoiDung": markerPublic, "NguoiGui": markerStem, "Thon": denouncersHamlet,
		"NguoiLam": investigator, "BoPhan": inquiringDepartment,
	})
	marked.comesToSay("collections/letters/records/"+letter, markerPublic)
	pc.stop()
	marked.stop()
	config = testkit.Must(datadir.ReadConfig(dir))
	config.Sync = "" // The copies exchange their entries only when the test says so.
	must(t, config.Write(dir))
	return &twinOffice{t: t, dirs: [2]string{dir, pc.dir}, now: time.Now(), records: [][2]string{{"letters", letter}}}
}

// exchange gives each machine the other's entries.
func (o *twinOffice) exchange() {
	scope := downlink.ScopeOf(officeRequest().Commune)
	for i := range o.machines {
		from, to := o.machines[i].Engine(), o.machines[1-i].Engine()
		held := testkit.Must(to.Heads(scope))
		for log, head := range testkit.Must(from.Heads(scope)) {
			for seq := held[log].Seq; seq < head.Seq; {
				segment := testkit.Must(from.Segment(log, seq, head.Seq))
				must(o.t, to.Ingest(o.t.Context(), []*wire.Segment{segment}))
				seq = segment.Last()
			}
		}
	}
}

// play starts a copy of the office, lets something happen there, and returns what Minh then reads on each machine.
func (o *twinOffice) play(happen func(clerkAtPC, leaderAtMarked *tab)) (facts [2]map[string]int) {
	t, opts := o.t, inviting()
	opts.Now = func() time.Time { return o.now }
	for i, original := range o.dirs {
		dir := t.TempDir()
		must(t, os.CopyFS(dir, os.DirFS(original)))
		switchProtection(t, dir, i == 0) // Only a protected machine tells the leaders of sign-in codes.
		o.machines[i] = testkit.Must(daemon.New(dir, opts))
		defer serve(t, o.machines[i])()
	}
	clerk, leader := signInAs(t, o.machines[1], "lan"), signInAs(t, o.machines[0], "thang")
	o.administrator = signInAs(t, o.machines[0], "nong-thi-hoa")
	o.exchange()
	happen(clerk, leader)
	clerk.create("letters", object{"Loai": "request", "NoiDung": "later"})
	leader.create("tasks", object{"NoiDung": "later"})
	o.exchange()
	for i, d := range o.machines {
		d.Engine().Figures().Wait()
		must(t, d.Engine().AwaitIndex(t.Context()))
		facts[i] = o.readEverything(signInAs(t, d, "minh"), d.Pack())
	}
	return facts
}

// denounce has the clerk take down a letter that is overdue at once, which the other leader gives to an investigator.
func (o *twinOffice) denounce(clerk, leader *tab) {
	letter := clerk.create("letters", object{
		"Loai": "denunciation", "VeCanBo": "minh", "NoiDung": markerAfter, "NguoiGui": markerStem,
		"Thon": denouncersHamlet,
		// An earlier time could fall into the period with which the figures compare.
		"NgayNhan": o.now.Add(-2 * time.Millisecond), "Han": o.now.Add(-time.Millisecond),
	})
	o.exchange()
	clerk.wantText("reminders", letter)
	leader.wantText("reminders", letter)
	saved := leader.want(201, "POST", "collections/letters/records/"+letter+"/files?name=scan.txt", markerAfter)
	o.number, o.scan = saved["values"].(object)["So"].(string), saved["files"].([]any)[0].(object)["hash"].(string)
	task := leader.create("tasks", object{"TuDonThu": letter, "NguoiLam": investigator, "BoPhan": inquiringDepartment})
	reply := leader.create("outgoing", object{"TuDonThu": letter, "Loai": "CV", "TrichYeu": markerAfter})
	leader.wantText("access?only=restricted", letter)
	o.records = append(o.records, [2]string{"letters", letter}, [2]string{"tasks", task}, [2]string{"outgoing", reply})
	o.inquire(leader, task)
}

// admitInvestigator has her sign in at the marked machine for the first time.
func (o *twinOffice) admitInvestigator() *tab {
	code := o.administrator.want(200, "POST", "office/officers/"+investigator+"/code", object{})["code"]
	return enter(o.t, o.machines[0].URL(), code, adminPassword)
}

// inquire has the investigator do her task at the marked machine.
func (o *twinOffice) inquire(leader *tab, task string) {
	her, path := o.admitInvestigator(), "collections/tasks/records/"+task
	move := func(by *tab, step string, values object) {
		version := by.want(200, "GET", path, nil)["version"]
		by.want(200, "POST", path+"/moves/"+step, object{"version": version, "values": values})
	}
	her.wantText("today", task)
	move(her, "accept", object{})
	her.want(201, "POST", path+"/files?name=minutes.txt", markerAfter)
	her.want(200, "POST", "collections/tasks/printed", object{"whole": true, "restricted": true})
	move(her, "submit", object{"KetQua": markerAfter})
	move(leader, "return", object{"LyDo": markerAfter})
}

// inputs returns the queries, or for a POST the bodies, with which a route is tried besides an empty one.
func (o *twinOffice) inputs(row operationRow, today string) []string {
	inHamlet := `{"limit": 1, "filters": [{"field": "Thon", "op": "eq", "value": "` + denouncersHamlet + `"}]}`
	splits := []string{
		"by=hamlet", "by=department", "by=officer", "by=kind", "by=hamlet&key=" + denouncersHamlet,
		"by=department&key=" + inquiringDepartment, "by=officer&key=" + investigator,
	}
	byName := []string{`{"q": "` + markerStem + `"}`, `{"q": "` + o.number + `"}`}
	ordinary, denunciation := o.records[0][1], o.records[1][1]
	return map[string][]string{
		"GET duplicates/comparison": {"a=letters/" + ordinary + "&b=letters/" + denunciation},
		"GET reports/{id}/rows":     {"cell=A1"},
		"GET access":                {"only=restricted", "elsewhere=true"},
		"GET cash":                  {"from=" + today},
		"GET directives":            {"limit=5"},
		"GET figures/{id}":          splits,
		"GET figures/{id}/rows":     {"limit=1", "limit=2", "skip=1", "limit=1&by=hamlet&key=" + denouncersHamlet},
		"GET overview/communes":     {"figures=letters.open", "figures=letters.open&by=hamlet&key=" + denouncersHamlet},
		"GET overview/directives":   {"limit=5"},
		"GET overview/overdue":      {"limit=1"},
		"GET overview/sets/{id}":    splits[4:],
		"GET reminders":             {"everyone=true"},
		"GET today":                 {"limit=1", "whose=concerning", "heap=overdue"},

		"POST collections/{c}/export":  {`{"format": "csv", "search": {}}`},
		"POST collections/{c}/preview": {`{"values": {}}`},
		"POST collections/{c}/printed": {`{"whole": true, "restricted": true}`},
		"POST collections/{c}/search":  {inHamlet, `{"limit": 1, "overdue": true}`},
		"POST collections/{c}/similar": {
			`{"values": {"NguoiGui": "` + markerStem + `", "NoiDung": "` + markerAfter + `"}}`,
		},
		"POST find":          byName,
		"POST people/search": byName,
		"POST questions":     {`{"q": "bao nhiêu đơn thư quá hạn ở thôn ` + denouncersHamlet + `"}`},

		"POST collections/{c}/records/{id}/person/extract": {`{"records": ["letters/` + denunciation + `"]}`},

		"POST due":                  {`{"procedure": "1.001193"}`},
		"POST erasures/plan":        {`{"records": ["letters/` + denunciation + `"]}`},
		"POST erasures/search":      {`{"text": "` + o.number + `"}`},
		"POST posters/figures":      {`{"figures": ["letters.received"], "threshold": 5, "from": "", "to": ""}`},
		"POST procedures/search":    byName,
		"POST suggestions/accents":  {`{"text": "` + markerStem + `"}`},
		"POST suggestions/late":     {`{"records": [{"collection": "letters", "id": "` + denunciation + `"}]}`},
		"POST suggestions/petition": {`{"values": {"NoiDung": "` + markerAfter + `"}}`},
	}[row["method"]+" "+row["path"]]
}

// paths fills in a route's parameters in every way that could lead to the denunciation.
func (o *twinOffice) paths(template string, pack *schema.Pack) (all []string) {
	now := o.now.In(pack.Zone())
	add := func(register, id string) {
		for _, officer := range []string{"minh", "lan", investigator} {
			path := strings.NewReplacer("{c}", register, "{register}", register, "{id}", id, "{record}", id,
				"{officer}", officer, "{hash}", o.scan,
				"{year}", now.Format("2006"), "{period}", now.Format("2006-01")).Replace(template)
			if path = pathParameter.ReplaceAllString(path, "x"); !slices.Contains(all, path) {
				all = append(all, path)
			}
		}
	}
	for _, record := range o.records {
		add(record[0], record[1])
	}
	switch {
	case strings.HasPrefix(template, "figures/"):
		mayCountIt := func(f *schema.Figure) bool { return f.Counted.Collection.Secret != nil }
		for _, figure := range pack.Figures {
			if slices.ContainsFunc(figure.Counts(), mayCountIt) {
				add("", figure.ID)
			}
		}
	case strings.HasPrefix(template, "overview/sets/"):
		for _, set := range pack.FigureSets {
			add("", set.ID)
		}
	case !strings.Contains(template, "{id}"):
		for _, c := range pack.Collections {
			add(c.ID, "")
		}
	}
	return all
}

// readEverything asks every route of the golden table that reads, and counts the facts in the answers. A fact is a
// request, the place of a value in its answer, and that value.
func (o *twinOffice) readEverything(officer *tab, pack *schema.Pack) map[string]int {
	facts := map[string]int{}
	for _, row := range goldenOperations(o.t, "office") {
		inputs, isGet := o.inputs(row, o.now.Format(time.DateOnly)), row["method"] == "GET"
		reads := isGet || inputs != nil || row.has("rights", "read") || row.has("rights", "figures")
		// The stream of events never ends. It says only that something was saved.
		if !reads || !row.has("served on", "office") || !row.has("credentials", "session") || row["path"] == "events" {
			continue
		}
		for _, input := range append(inputs, "") {
			wellFormed := input == "" && inputs != nil
			for _, path := range o.paths(row["path"], pack) {
				address, body := path, json.RawMessage(cmp.Or(input, "{}"))
				if isGet {
					address, body = path+"?"+input, nil
				}
				status, text := officer.send(row["method"], address, body)
				answer := decodeAnswer(text)
				if status == 200 && (strings.Contains(input, "limit") || strings.Contains(input, "skip")) {
					countItems(answer)
				}
				o.addFacts(facts, fmt.Sprintf("%s?%s %d ", path, input, status), answer)
				if status == 401 || status == 429 || status >= 500 {
					o.t.Fatalf("%s: status %d: %s", address, status, text)
				}
				wellFormed = wellFormed || status != 422 || !strings.Contains(text, `"location"`)
			}
			if !wellFormed {
				o.t.Errorf("%s %s refuses %q; give it a valid input in inputs", row["method"], row["path"], input)
			}
		}
	}
	return facts
}

// decodeAnswer returns the values of an answer, which may have several lines of JSON, or else its text.
func decodeAnswer(text string) (all []any) {
	for line := range strings.Lines(text) {
		var value any
		if json.Unmarshal([]byte(line), &value) != nil {
			return []any{text}
		}
		var exported struct{ Line struct{ Data []byte } }
		if json.Unmarshal([]byte(line), &exported) == nil && exported.Line.Data != nil {
			value = string(exported.Line.Data)
		}
		all = append(all, value)
	}
	return all
}

// countItems replaces the lists of one page by their lengths. Which of two equal records comes first is random.
func countItems(answer []any) {
	page, _ := answer[0].(object)
	for name, value := range page {
		if items, ok := value.([]any); ok {
			page[name] = len(items)
		}
	}
}

var randomID = regexp.MustCompile(`\b[0-9a-f]{16,}\b`)

// addFacts ignores the order of lists, and all ids but those that the officer asks for. An item of a list that has a
// key, such as a hamlet's part of a figure, has that key in its place.
func (o *twinOffice) addFacts(facts map[string]int, place string, value any) {
	switch value := value.(type) {
	case object:
		if key, ok := value["key"].(string); ok {
			place += "[" + key + "]"
		}
		for name, inner := range value {
			o.addFacts(facts, place+"."+name, inner)
		}
	case []any:
		for _, item := range value {
			o.addFacts(facts, place, item)
		}
	default:
		for line := range strings.FieldsFuncSeq(fmt.Sprint(value), func(r rune) bool { return r == '\n' }) {
			facts[place+"="+randomID.ReplaceAllStringFunc(strings.TrimSpace(line), func(id string) string {
				if slices.ContainsFunc(o.records, func(record [2]string) bool { return record[1] == id }) {
					return id
				}
				return "ID"
			})]++
		}
	}
}

// Two offices differ only in a denunciation of Minh, who is a leader and an administrator, heads the department that
// inquires, and is in charge of the denouncer's hamlet. He even knows the number and the ids of the records. In both,
// the investigator gets a sign-in code, which the audit log has to show, but his notices must not name her.
func TestTheOfficerComplainedOfReadsTheSameAsWithoutTheComplaint(t *testing.T) {
	t.Parallel()
	office := newTwinOffice(t)
	with, without := office.play(office.denounce), office.play(func(_, _ *tab) { office.admitInvestigator() })
	var patterns []*regexp.Regexp
	for _, entry := range mustDiffer {
		patterns = append(patterns, regexp.MustCompile(entry.facts))
	}
	needed := map[int]bool{}
	for i, machine := range []string{"the marked machine", "the PC"} {
		var told string
		for fact := range with[i] {
			if strings.HasPrefix(fact, "notices?") {
				told += fact + "\n"
			}
		}
		if !strings.Contains(told, "an officer's account") || strings.Contains(told, "Dũng") {
			t.Errorf("on %s he should be told of a sign-in code, but not whose it was:\n%s", machine, told)
		}
		all := maps.Clone(with[i])
		maps.Copy(all, without[i])
		for _, fact := range slices.Sorted(maps.Keys(all)) {
			if with[i][fact] == without[i][fact] {
				continue
			}
			entry := slices.IndexFunc(patterns, func(p *regexp.Regexp) bool { return p.MatchString(fact) })
			if needed[entry] = true; entry < 0 || telling.MatchString(fact) {
				t.Errorf("on %s he reads this %d times with the complaint, and %d without: %.400s",
					machine, with[i][fact], without[i][fact], fact)
			}
		}
	}
	promise := string(testkit.Must(os.ReadFile("../../../SECURITY.md")))
	for i, entry := range mustDiffer {
		if listed := strings.Contains(promise, entry.sentence); !listed || !needed[i] {
			t.Errorf("%q: SECURITY.md has it: %t; the offices differ in it: %t", entry.sentence, listed, needed[i])
		}
	}
}

// A revocation leaves no record, so only the hidden save can say who may see it.
func TestTheInboxShowsARevokedMachinesComplaintToItsClerkAndNotToTheAccused(t *testing.T) {
	t.Parallel()
	office := newTwinOffice(t)
	for i, dir := range office.dirs {
		office.machines[i] = switchOn(t, dir).Daemon
	}
	marked, pc := office.machines[0], office.machines[1]
	letter := signInAs(t, pc, "lan").create("letters", object{
		"Loai": "denunciation", "VeCanBo": "minh", "NoiDung": markerAfter, "Thon": denouncersHamlet,
	})
	office.exchange()
	must(t, marked.Engine().ApplyCheckpoint(&crdt.Checkpoint{
		Scope: downlink.ScopeOf(officeRequest().Commune), At: crdt.Cite{Epoch: 1, Index: 1},
		Cuts: []crdt.Cut{{Subject: crdt.Subject{Device: pc.ClaimsOf().Device}, Epoch: 1}},
	}, crdt.Hash{1}))
	must(t, marked.Engine().AwaitIndex(t.Context()))
	signInAs(t, marked, "lan").wantText("inbox", letter)
	_, inbox := signInAs(t, marked, "minh").send("GET", "inbox", nil)
	if strings.Contains(inbox, letter) || !strings.Contains(inbox, markerPublic) {
		t.Errorf("his inbox should have only the ordinary letter: %s", inbox)
	}
}
