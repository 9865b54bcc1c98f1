package scores

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	counter "github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/privacy/restricted"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

type values = map[string]any

// The tests' month is December 2026. Their clock begins on 23 November.
const december = "2026-12"

// workbook is laid out as a commune's catalogue is. Its factors are those of a real one.
var workbook = testbook.OfRows(`PHỤ LỤC III
STT|Mã CV|Nhiệm vụ|Công việc chi tiết|Sản phẩm đầu ra|Điểm chấm|Hệ số quy đổi
1|DC.01|Soạn thảo văn bản hành chính đơn giản|Soạn theo mẫu|Văn bản|5|=1
2|DC.05|Báo cáo định kỳ|Tổng hợp|Báo cáo|60|=12
3|DC.15|Xử lý văn bản đến thuộc lĩnh vực phụ trách|Nghiên cứu|Phiếu|30|=6
4|DC.22|Xử lý đơn thư, phản ánh, kiến nghị thông thường|Phân loại|Công văn|45|=9
5|HCC.04|Tiếp nhận hồ sơ TTHC trực tiếp|Nhập thông tin|Phiếu|15|=3
6|VP.34|Đăng ký khai sinh, khai sinh liên thông|Kiểm tra|Trích lục|35|=7
7|VP.39|Chứng thực bản sao từ bản chính|Đối chiếu|Bản sao|8|=1.6000000000000001`)

// people has a chairman, the head of a department with two members, and an officer outside it.
var people = []Officer{
	{ID: "chair", Name: "Lò Văn Chủ", Roles: []string{"lanh-dao"}},
	{ID: "head", Name: "Vàng Thị Trưởng", Roles: []string{"chuyen-mon"}},
	{ID: "lan", Name: "Lò Thị Lan", Post: "Chuyên viên", Roles: []string{"chuyen-mon"}},
	{ID: "son", Name: "Quàng Văn Sơn", Roles: []string{"chuyen-mon"}},
	{ID: "hoa", Name: "Cà Thị Hoa", Roles: []string{"mot-cua"}},
}

// machine is one machine of an office.
type machine struct {
	*Office
	t      *testing.T
	world  *testkit.World
	node   *testkit.Node
	people []Officer
	others []roster.Colleague
	vault  *restricted.Vault // only in an encrypting office
	logged int               // how often a sheet was put into the access log
}

func machineOf(t *testing.T, world *testkit.World, n *testkit.Node) *machine {
	m := &machine{t: t, world: world, node: n, people: slices.Clone(people)}
	m.Office = &Office{
		Env: part.Env{
			Unfiltered: n.Engine, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: world.Now,
		},
		Officers:   func() ([]Officer, error) { return m.people, nil },
		Colleagues: func() ([]roster.Colleague, error) { return m.others, nil },
		LogRead:    func(context.Context, string, crdt.RecordID) { m.logged++ },
		Letterhead: func() (map[string]string, error) {
			return map[string]string{"name": "ỦY BAN NHÂN DÂN XÃ MẪU", "place": "Mẫu"}, nil
		},
	}
	return m
}

// newOffice returns the box of an office that has no catalogue.
func newOffice(t *testing.T) *machine {
	world := testkit.NewWorld(t)
	m := machineOf(t, world, world.Box(testkit.Commune))
	m.node.Create("departments", values{"Ten": "Văn phòng", "Truong": "head", "ThanhVien": []string{"lan", "son"}})
	return m
}

// newScoringOffice returns the box of an office that has imported the workbook, and accepted what was proposed.
func newScoringOffice(t *testing.T) *machine {
	m := newOffice(t)
	m.importCatalogue("2026-06-01", workbook)
	m.acceptProposals()
	return m
}

func (m *machine) importCatalogue(from string, content []byte) ScoreSetup {
	return testkit.Must(m.Import(m.t.Context(), m.as("chair"), ScoreCatalogueFile{from, "QĐ " + from, content}))
}

func (m *machine) acceptProposals() {
	setup, choices := testkit.Must(m.Setup(m.t.Context(), m.as("chair"), nil)), map[string]string{}
	for _, question := range slices.Concat(setup.Officers, setup.Ties) {
		choices[question.Key] = question.Proposed
	}
	m.choose(choices)
}

func (m *machine) choose(choices map[string]string) {
	testkit.Must(m.Choose(m.t.Context(), m.as("chair"), ScoreChoices{Choices: choices}))
}

func (m *machine) as(id string) route.Caller {
	officer, _ := staff{officers: m.people}.officer(id)
	return route.Caller{
		Officer: auth.Officer{ID: id, Name: officer.Name, Roles: officer.Roles},
		Records: visibletest.As(m.node, m.Pack(), &schema.Viewer{Names: []string{id}, Roles: officer.Roles}),
		Need:    func(context.Context, schema.Right) error { return nil },
	}
}

// day returns ten o'clock on a day of December, which may lie beyond its end.
func day(n int) int64 { return time.Date(2026, 12, n, 3, 0, 0, 0, time.UTC).UnixMilli() }

func (m *machine) goTo(n int) { m.world.Advance(time.UnixMilli(day(n)).Sub(m.world.Now())) }

func (m *machine) save(by string, change engine.Change) crdt.RecordID {
	save := engine.Save{Officer: m.as(by).Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{change}}
	return testkit.Must(m.node.Save(m.t.Context(), save))[0]
}

// task saves a task with the days on which it was given, is due and, unless that is 0, was done.
func (m *machine) task(officer, product string, given, due, done int, more ...values) crdt.RecordID {
	task := values{
		"NoiDung": "Việc thử", "NguoiLam": officer, "NgayGiao": day(given), "Han": day(due), "TrangThai": "doing",
	}
	if product != "" {
		task["MaSanPham"] = product
	}
	if done != 0 {
		task["NgayXong"], task["TrangThai"] = day(done), "done"
	}
	for _, extra := range more {
		maps.Copy(task, extra)
	}
	return m.save("chair", engine.Change{Collection: "tasks", Values: task})
}

// step saves a change together with its line in the record's steps.
func (m *machine) step(by, collection string, id crdt.RecordID, change values, step steps.Step) {
	c, _ := m.Pack().Collection(collection)
	step.AtMS, step.Officer = m.nowMS(), m.as(by).Officer.Name
	v := testkit.Must(m.node.Get(m.t.Context(), collection, id))
	if held, isHeld := v.Values[c.AssignedField].(string); isHeld && step.To != "" {
		step.From = held
	} else if !isHeld && step.To == "" && change[c.AssignedField] == by {
		step.Taker = by
	}
	testkit.Check(m.t, undo.Append(c, v, change, step))
	m.save(by, engine.Change{Collection: collection, Record: &id, Values: change})
}

// edit saves a change with the step that the workflow adds to it. It does so as a program, which is never refused.
func (m *machine) edit(by, collection string, id crdt.RecordID, change values) {
	office := workflow.Office{Desk: &counter.Desk{Engine: m.node, Pack: m.Pack, Now: m.Now}, Me: m.as(by).Officer}
	office.Relays = true
	for _, officer := range m.people {
		office.Officers = append(office.Officers, m.as(officer.ID).Officer)
	}
	testkit.Check(m.t, office.LogEdit(m.t.Context(), testkit.Must(m.node.Get(m.t.Context(), collection, id)), change))
	m.save(by, engine.Change{Collection: collection, Record: &id, Values: change})
}

func (m *machine) finish(id crdt.RecordID) {
	m.edit("chair", "tasks", id, values{"NgayXong": m.nowMS(), "TrangThai": "done"})
}

func path(period, officer string) *SheetPath { return &SheetPath{PeriodPath{period}, officer} }

func (m *machine) sheet(officer string) ScoreSheet { return m.sheetIn(december, officer) }

func (m *machine) sheetIn(period, officer string) ScoreSheet {
	return testkit.Must(m.Sheet(m.t.Context(), m.as(officer), path(period, officer)))
}

func (m *machine) try(who, period, officer string, in ScoreRequest) error {
	_, err := m.Take(m.t.Context(), m.as(who), path(period, officer), in)
	return err
}

func (m *machine) take(who, officer string, in ScoreRequest) {
	m.t.Helper()
	testkit.Check(m.t, m.try(who, december, officer, in))
}

// submission returns what an officer sends who changes nothing.
func (m *machine) submission(period, officer string) ScoreRequest {
	return ScoreRequest{Kind: submit, Assessment: new(m.sheetIn(period, officer).Own)}
}

// confirmation returns what a head sends who agrees.
func (m *machine) confirmation(period, officer string) ScoreRequest {
	sheet := m.sheetIn(period, officer)
	return ScoreRequest{Kind: confirm, Assessment: &sheet.Own, Version: sheet.Version}
}

func (m *machine) settle(period, officer string) {
	m.t.Helper()
	testkit.Check(m.t, m.try(officer, period, officer, m.submission(period, officer)))
	testkit.Check(m.t, m.try("chair", period, officer, m.confirmation(period, officer)))
}

func (m *machine) table(who, period string) ScoreTable {
	return testkit.Must(m.Table(m.t.Context(), m.as(who), &PeriodPath{period}))
}

func (m *machine) wantResult(what, officer string, want any) {
	m.t.Helper()
	testkit.Equal(m.t, what, show(m.sheet(officer).Score.Result), want)
}

func show(numbers ...*float64) (text string) {
	for i, n := range numbers {
		if i > 0 {
			text += " "
		}
		if n == nil {
			text += "-"
		} else {
			text += fmt.Sprint(*n)
		}
	}
	return text
}

func describe(lines []ScoreLine) (text string) {
	for _, l := range lines {
		text += fmt.Sprintf("[%s %v %s", l.Product, l.Weight, l.Outcome)
		if l.Delays > 0 {
			text += " late"
		}
		if l.Extra {
			text += " extra"
		}
		text += "]"
	}
	return text
}
