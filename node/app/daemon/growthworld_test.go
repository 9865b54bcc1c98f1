//go:build integration

package daemon_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// presentYear is the last year of every aged office. It lies so far ahead that no history begins before this program.
const presentYear = 2049

// agedOffice is an office and its province after some years of work. Neither runs its background work, and their clock
// stands still, so whatever they read is read for a request.
type agedOffice struct {
	t                *testing.T
	nowMS            atomic.Int64
	office, province *stillNode
	others           *otherMachines
	names            map[string]string // what requests refer to, such as the id of each register's latest record
}

// stillNode is a node that only answers the requests of one officer, who has all rights.
type stillNode struct {
	*daemon.Daemon
	t                  *testing.T
	kind, dir, officer string
	opts               daemon.Options
	session            http.Header
}

func (n *stillNode) start() {
	n.stop()
	n.Daemon = testkit.Must(daemon.New(n.dir, n.opts))
	if n.kind == "province" {
		must(n.t, n.Ready(n.t.Context()))
	}
	n.settle()
}

func (n *stillNode) stop() {
	if n.Daemon != nil {
		must(n.t, n.Close())
	}
}

func (n *stillNode) settle() {
	n.Engine().Figures().Wait()
	must(n.t, n.Engine().AwaitIndex(n.t.Context()))
}

func (n *stillNode) signIn() {
	n.session = nil
	_, code, _ := strings.Cut(testkit.Must(n.SignIn(n.officer)).URL, "#code=")
	answer := n.serve(n.request("POST", "session", fmt.Sprintf(`{"code": %q}`, code)))
	if answer.Code != http.StatusOK {
		n.t.Fatal(answer.Body)
	}
	var session struct{ Secret string }
	must(n.t, json.Unmarshal(answer.Body.Bytes(), &session))
	cookie, _, _ := strings.Cut(answer.Header().Get("Set-Cookie"), ";")
	n.session = http.Header{"Cookie": {cookie}, "X-Vungxa-Session": {session.Secret}}
}

func (n *stillNode) request(method, path, body string) *http.Request {
	r := httptest.NewRequestWithContext(n.t.Context(), method, n.URL()+"api/v0/"+path, strings.NewReader(body))
	r.RemoteAddr, r.Header = "127.0.0.1:1", http.Header{"Content-Type": {"application/json"}, "Accept-Language": {"en"}}
	maps.Copy(r.Header, n.session)
	return r
}

// patientRecorder accepts deadlines, without which a slow route takes its caller for gone.
type patientRecorder struct{ *httptest.ResponseRecorder }

func (patientRecorder) SetReadDeadline(time.Time) error  { return nil }
func (patientRecorder) SetWriteDeadline(time.Time) error { return nil }

func (n *stillNode) serve(r *http.Request) *httptest.ResponseRecorder {
	answer := httptest.NewRecorder()
	n.Page().ServeHTTP(patientRecorder{answer}, r)
	return answer
}

// do makes a request that must succeed.
func (n *stillNode) do(method, path string, body any) (decoded object) {
	n.t.Helper()
	answer := n.serve(n.request(method, path, string(testkit.Must(json.Marshal(body)))))
	if answer.Code >= 300 {
		n.t.Errorf("%s %s: %s", method, path, answer.Body)
	} else if strings.HasPrefix(answer.Body.String(), "{") {
		must(n.t, json.NewDecoder(answer.Body).Decode(&decoded))
	}
	return decoded
}

func (o *agedOffice) now() time.Time {
	return time.UnixMilli(o.nowMS.Load()).In(time.FixedZone("", 7*60*60))
}

func (o *agedOffice) setYear(year int) {
	o.nowMS.Store(time.Date(year, time.June, 23, 15, 0, 0, 0, o.now().Location()).UnixMilli())
	o.others.setClock(o.now())
}

func newAgedOffice(t *testing.T, years int) *agedOffice {
	o := &agedOffice{t: t, others: newOtherMachines(t), names: map[string]string{}}
	o.setYear(presentYear - years + 1)
	o.found()
	for year := presentYear - years + 1; year <= presentYear; year++ {
		o.setYear(year)
		if year == presentYear {
			o.openWeeklyPages()
		}
		o.closeBooks(year - 1)
		work := o.workOfYear()
		o.register(fmt.Sprint(year), work)
		o.enterAgainAndSettle(fmt.Sprint(year), work)
		o.sendRules()
		o.askForReports()
	}
	o.addPresent()
	o.receiveTwice(5)()
	return o
}

// openWeeklyPages opens the pages whose results a node keeps across a start. The present year's work comes afterwards,
// so the measured requests have to catch up with it.
func (o *agedOffice) openWeeklyPages() {
	for _, n := range []*stillNode{o.office, o.province} {
		n.signIn()
		n.do("GET", "figures/dossiers.received", nil)
		n.do("GET", "reports", nil)
		n.do("GET", "rules", nil)
		n.do("GET", "procedures/1.001193", nil)
	}
	o.office.do("GET", "asks", nil)
	o.province.do("GET", "province/emergencies", nil)
}

func (o *agedOffice) found() {
	t, ctx, opts, commune := o.t, o.t.Context(), inviting(), officeRequest().Commune
	opts.Now, opts.PacketClock = o.now, time.Now
	opts.Roadmap = testkit.Must(os.ReadFile("../../../deploy/roadmap/roadmap.yaml"))
	o.office = &stillNode{t: t, kind: "office", dir: filepath.Join(t.TempDir(), "office"), opts: opts}
	o.province = &stillNode{t: t, kind: "province", dir: filepath.Join(t.TempDir(), "province"), opts: opts}
	testkit.Must(daemon.Found(ctx, o.office.dir, officeRequest(), opts))
	config := testkit.Must(datadir.ReadConfig(o.office.dir))
	config.Demo = true // Only a demo keeps residents without being protected.
	must(t, config.Write(o.office.dir))
	testkit.Must(daemon.FoundProvince(ctx, o.province.dir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, opts))
	for _, n := range []*stillNode{o.office, o.province} {
		n.Daemon = testkit.Must(daemon.OpenSticks(n.dir, opts))
		t.Cleanup(n.stop)
	}
	desk, drive := testkit.Must(o.province.Province()), t.TempDir()
	testkit.Must(desk.Invite("Mẫu", province.InviteOrder{Communes: []string{commune}}))
	testkit.Must(o.office.JoinBy(ctx, provincejoin.Request{Code: testkit.Must(desk.Code(commune)), Stick: drive}))
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase, Stick: drive}))
	testkit.Must(o.office.JoinBy(ctx, provincejoin.Request{Stick: drive, Yes: true}))
	o.province.start()
	o.office.start()
	o.office.signIn()
	o.register("staff", slices.DeleteFunc(o.sample(), func(r sample.Record) bool { return !isStaff(r) }))
	o.office.officer = o.office.do("POST", "office/officers", object{
		"name": "Lý Thị Huệ", "roles": []string{"lanh-dao", "quan-tri", "mot-cua"}, "sees_residents": true,
		"withheld": []string{},
	})["officer"].(object)["id"].(string)
}

func agedScope() crdt.Scope { return downlink.ScopeOf(officeRequest().Commune) }

func isStaff(r sample.Record) bool {
	return slices.Contains([]string{officers.Collection, "departments", "hamlets"}, r.Collection)
}

func (o *agedOffice) sample() []sample.Record {
	return sample.Office(1, o.now(), o.office.Pack(), agedScope())
}

// workOfYear returns a share of the sample office's work. That of earlier years is finished and entered in the portal.
func (o *agedOffice) workOfYear() (work []sample.Record) {
	seen, oneIn := map[string]int{}, map[string]int{"dossiers": 24, "petitions": 12, "copies": 16}
	if *growthFull {
		oneIn = map[string]int{"dossiers": 6, "petitions": 3, "copies": 4}
	}
	pack := o.office.Pack()
	for _, r := range o.sample() {
		c, _ := pack.Collection(r.Collection)
		if seen[c.ID]++; isStaff(r) || seen[c.ID]%max(1, oneIn[c.ID]) != 0 {
			continue
		}
		waits := c.KPI != nil && !c.Done(r.Values) || c.OfficialField != "" && r.Values[c.OfficialField] == nil ||
			c.Book != nil && (!closedbooks.Finished(c, r.Values) || closedbooks.YearOf(c, r.Values) != o.now().Year())
		late := c.Book != nil && closedbooks.YearOf(c, r.Values) == o.now().Year()-1
		if !waits || o.now().Year() == presentYear && !late {
			work = append(work, r)
		}
	}
	return work
}

// register saves generated records. Their keys get a prefix, and their links follow.
func (o *agedOffice) register(prefix string, records []sample.Record) {
	renamed := map[string]any{}
	for _, r := range records {
		id := func(key string) string { return crdt.RefByKey(agedScope(), r.Collection, key).ID().String() }
		renamed[id(r.Key)] = id(prefix + r.Key)
	}
	for some := range slices.Chunk(records, 25) {
		save := engine.Save{Officer: some[0].Officer, Class: crdt.ClassRecords, Keeper: officers.Collection}
		for _, r := range some {
			change := engine.Change{Collection: r.Collection, Values: maps.Clone(r.Values)}
			if r.Key != "" {
				change.Key = prefix + r.Key
			}
			for name, value := range r.Values {
				if text, _ := value.(string); len(text) == 32 && randomID.MatchString(text) {
					change.Values[name] = renamed[text]
				}
			}
			save.Changes = append(save.Changes, change)
		}
		for i, id := range testkit.Must(o.office.Engine().Save(o.t.Context(), save)) {
			o.names[some[i].Collection] = id.String()
		}
	}
	o.sync()
}

// sync gives each node the other's entries.
func (o *agedOffice) sync() {
	for from, to := range map[*stillNode]*stillNode{o.office: o.province, o.province: o.office} {
		to.takeFrom(from.Engine(), agedScope())
		to.settle()
	}
}

// closeBooks saves a year's closings itself, since a leader's request would count each register first.
func (o *agedOffice) closeBooks(year int) {
	event := closedbooks.Event{Action: closedbooks.Close, Seq: 1, Leader: "Huệ"}
	for log, head := range testkit.Must(o.office.Engine().Heads(agedScope())) {
		event.Seen = closedbooks.Union(event.Seen, []crdt.Pos{{Log: log, Seq: head.Seq}})
	}
	save := engine.Save{Officer: event.Leader, Class: crdt.ClassRecords, Keeper: closedbooks.Keeper}
	for _, c := range o.office.Pack().Collections {
		if event.Key = (closedbooks.Key{Register: c.ID, Year: year}); c.Book != nil && o.names[c.ID] != "" {
			values := testkit.Must(event.Values())
			save.Changes = append(save.Changes, engine.Change{Collection: closedbooks.Collection, Values: values})
		}
	}
	if len(save.Changes) > 0 {
		testkit.Must(o.office.Engine().Save(o.t.Context(), save))
	}
}

// askForReports has the province ask for four reports and for the damage of a flood. Each commune answers all but the
// present year's last report.
func (o *agedOffice) askForReports() {
	ctx, now := o.t.Context(), o.now()
	var communes []crdt.Scope
	for _, code := range agedCommunes() {
		communes = append(communes, downlink.ScopeOf(code))
	}
	desk := &reports.Desk{Engine: o.province.Engine(), Pack: o.province.Pack, Now: o.now, SaveIn: o.province.SaveIn}
	o.names["disaster"] = testkit.Must(desk.BeginDisasterOf(ctx, "Mẫu", "flood", now.AddDate(0, 0, -5), communes))
	var answers []engine.Change
	for day := range int64(3) {
		answers = append(answers, reports.Answer(o.names["disaster"], day+1, nil))
	}
	template := testkit.Must(stock.Monthly(now.Year(), time.June))
	for monthsAgo := 9; monthsAgo >= 0; monthsAgo -= 3 {
		to := now.AddDate(0, -monthsAgo, 14-now.Day())
		o.names["report"] = testkit.Must(desk.Request(ctx, "Mẫu", reports.Order{
			Title: to.Format("Tháng 1"), Template: template, Due: now.AddDate(0, 0, 3), Communes: communes,
			From: to.AddDate(0, -1, 1).Format(time.DateOnly), To: to.Format(time.DateOnly),
		}))
		if monthsAgo > 0 || now.Year() < presentYear {
			answers = append(answers, reports.Answer(o.names["report"], 1, nil))
		}
	}
	own := &reports.Desk{Engine: o.office.Engine(), Pack: o.office.Pack, Now: o.now}
	for _, title := range []string{"Biểu 1", "Biểu 2", "Biểu 3"} {
		day := now.Format(time.DateOnly)
		order := reports.Order{Title: title, Template: template, From: day, To: day}
		id := testkit.Must(own.AddOwn(ctx, "Huệ", order, reports.FormSource{}))
		testkit.Check(o.t, own.Send(ctx, "Huệ", id, testkit.Must(own.Open(ctx, id, "", 0)).Version, false))
		o.names["own"] = id
	}
	save := engine.Save{Officer: "Huệ", Class: crdt.ClassRecords, Keeper: reports.Keeper, Changes: answers}
	testkit.Must(o.office.Engine().Save(ctx, save))
	for _, machines := range o.others.offices {
		testkit.Must(machines[0].Save(ctx, save))
	}
	o.sync()
	o.syncNeighbours()
}

// sendRules has the province confirm the year's days off, and set a procedure's term. An officer looks at them.
func (o *agedOffice) sendRules() {
	ctx, year := o.t.Context(), o.now().Year()
	book := &rules.Book{
		Pack: o.province.Pack(), Engine: o.province.Engine(), SaveIn: o.province.SaveIn,
	}
	for _, code := range agedCommunes() {
		book.Communes = append(book.Communes, places.Commune{Code: code})
	}
	var days []rules.YearDay
	for month := 1; month <= 12; month++ {
		days = append(days, rules.YearDay{Day: fmt.Sprintf("%d-%02d-02", year, month), Name: "Nghỉ"})
	}
	must(o.t, book.ConfirmYear(ctx, "Mẫu", year, days, "TB 1"))
	testkit.Must(book.Send(ctx, "Mẫu", rules.Draft{
		Kind: rules.Procedures, From: fmt.Sprint(year, "-01-01"), Basis: "QĐ 12",
		Values: object{"Ma": "1.001193", "Ten": "Đăng ký khai sinh", "DonVi": "working_days", "ThoiHan": int64(2)},
	}))
	o.sync()
	must(o.t, (&rules.Book{Pack: o.office.Pack(), Engine: o.office.Engine()}).MarkSeen(ctx, "Huệ"))
	must(o.t, (&rules.Book{Pack: o.office.Pack(), Engine: o.office.Engine()}).Confirm(ctx))
}

// addPresent adds what doesn't pile up with the years, and what some routes need for an answer.
func (o *agedOffice) addPresent() {
	ctx, office, today := o.t.Context(), o.office, o.now().Format(time.DateOnly)
	people := sample.NewCommune(sample.Options{
		Seed: 1, Today: o.now(), Households: 5, Hamlets: sample.Hamlets(), Cases: &sample.Cases{Over75: 1},
	})
	testkit.Must(households.Save(ctx, office.Engine(), office.Pack(), "Huệ", people.Changes(agedScope())...))
	must(o.t, portallists.NoteRows(ctx, office.Engine(), "Huệ", portallists.List{
		Rows: []portallists.Row{{Code: "H14.1-481201-0001", From: "2048-12-01", Until: today}},
	}))
	office.do("POST", "scoring/catalogue", object{
		"from": "2049-01-01", "basis": "Quy chế",
		"content": testbook.OfRows("Mã|Tên|Hệ số\nA|Hồ sơ|1\nB|Công văn|1\nC|Kế hoạch|2"),
	})
	office.do("PUT", "scoring", object{"choices": object{"officer:dia-chinh": "officer", "tasks": "A"}})
	note := func(name string, answer object) { o.names[name] = fmt.Sprint(answer["id"]) }
	note("handout", office.do("POST", "handouts", object{
		"key": "gifts of Tết", "title": "Quà Tết", "from": "households", "money": "600000",
	}))
	note("question", office.do("POST", "hamlet-questions", object{
		"title": "Gia súc chết rét", "due_ms": o.now().Add(time.Hour).UnixMilli(), "hamlets": []string{"Thôn Thượng"},
		"questions": []object{{"label": "Trâu chết", "kind": "number"}},
	}))
	note("directive", o.province.do("POST", "directives", object{
		"text": "Giải quyết hồ sơ quá hạn", "owner": "Chủ tịch", "deadline": "2049-07-30",
		"units": []string{officeRequest().Commune}, "aims": []object{{"figure": "dossiers.punctual", "target": 95}},
	}))
	note("ask", o.province.do("POST", "province/asks", object{"kind": "question", "text": "Có lũ?", "due": today}))
	note("sent", o.province.do("POST", "province/documents", object{
		"number": "905/UBND-KT", "date": today, "issuer": "UBND tỉnh", "subject": "Chống rét",
		"files": []object{{"name": "905.txt", "content": []byte("Chống rét")}},
	}))
	note("law", o.province.do("POST", "law/texts", object{
		"number": "60/2014/QH13", "title": "Luật Hộ tịch", "in_force": "2016-01-01",
		"articles": []object{{"number": "15", "heading": "Đăng ký khai sinh", "text": "Trong thời hạn 60 ngày."}},
	}))
	o.province.do("POST", "definitions/drafts", object{"definition": object{
		"id": "", "label": "Sửa nhà", "counts": []object{},
		"fields": []object{{"id": 1, "label": "Chủ hộ", "type": "name", "required": true}},
	}})
	dayOff := object{"Ngay": "2049-06-25", "Ten": "Nghỉ"}
	note("day", office.do("POST", "collections/office_days/records", object{"values": dayOff}))
	preview := json.RawMessage(growthInputs["POST open-data/preview"][0])
	o.names["digest"] = fmt.Sprint(o.province.do("POST", "open-data/preview", preview)["digest"])
	o.province.do("POST", "open-data/publications", object{"choice": preview, "digest": o.names["digest"]})
	file := "collections/documents/records/" + o.names["documents"]
	office.do("POST", file+"/files?name=scan.txt", "scan")
	o.names["hash"] = fmt.Sprintf("%x", sha256.Sum256([]byte(`"scan"`)))
	photo := schema.File{Hash: sha256.Sum256([]byte(`"scan"`)), Size: 6, Type: "image/jpeg", Name: "anh-1.jpg"}
	o.names["form"] = testkit.Must(o.province.SaveIn(ctx, []engine.Save{{
		Officer: "vungxa", Keeper: "hamletforms", Class: crdt.ClassRecords, Scope: agedScope(),
		Changes: []engine.Change{{Collection: "hamlet_forms", Key: "1", Values: object{
			"Mau": "damage", "Thon": "Thôn Thượng", "VeAi": "Lý A Mẫu", "NhanLuc": o.now().UnixMilli(),
			"TraLoi": []string{`{"name": "ChuHo", "value": "Lý A Mẫu"}`}, "TepDinhKem": []string{photo.Item()},
		}}},
	}}))[0][0].String()
	o.names["machine"] = office.ClaimsOf().Device.String()
	o.sync()
}

// saveInEachRegister enters one more record in each register that has a history.
func (o *agedOffice) saveInEachRegister() {
	latest, names := map[string]sample.Record{}, maps.Clone(o.names)
	for _, r := range sample.Office(2, o.now(), o.office.Pack(), agedScope()) {
		if c, _ := o.office.Pack().Collection(r.Collection); !isStaff(r) {
			delete(r.Values, c.CodeField)
			latest[r.Collection] = r
		}
	}
	o.register("later", slices.Collect(maps.Values(latest)))
	o.names = names
}

// multiplyThisYear gives each month of the present year ten times its finished dossiers and petitions.
func (o *agedOffice) multiplyThisYear() {
	names := maps.Clone(o.names)
	work := slices.DeleteFunc(o.workOfYear(), func(r sample.Record) bool {
		c, _ := o.office.Pack().Collection(r.Collection)
		delete(r.Values, c.CodeField)
		delete(r.Values, c.OfficialField)
		return c.KPI == nil || !c.Done(r.Values) || c.Numbering != nil
	})
	for i := range 9 {
		o.register(fmt.Sprint("copy", i), work)
	}
	o.names = names
}
