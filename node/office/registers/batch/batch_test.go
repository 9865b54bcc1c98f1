package batch

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

var (
	hoa   = auth.Officer{ID: "hoa", Name: "Lò Thị Hoa", Roles: []string{"mot-cua"}}
	son   = auth.Officer{ID: "son", Name: "Lò Văn Sơn", Roles: []string{"chuyen-mon"}}
	pao   = auth.Officer{ID: "pao", Name: "Giàng A Páo", Roles: []string{"lanh-dao"}}
	admin = auth.Officer{ID: "tin", Name: "Lê Văn Tin", Roles: []string{"quan-tri"}}
)

// office is one machine with a real engine. Mai has left it.
type office struct {
	*testkit.Node
	t    *testing.T
	desk *reception.Desk
}

func newOffice(t *testing.T) office {
	world := testkit.NewWorld(t)
	box := world.Box("03646")
	save := engine.Save{Officer: admin.Name, Class: crdt.ClassRecords, Keeper: "officers"}
	for _, said := range []values{
		{"TenDangNhap": hoa.ID, "HoTen": hoa.Name, "VaiTro": hoa.Roles},
		{"TenDangNhap": son.ID, "HoTen": son.Name, "VaiTro": son.Roles},
		{"TenDangNhap": "mai", "HoTen": "Hà Thị Mai", "NgayThoi": "2020-01-01"},
	} {
		save.Changes = append(save.Changes, engine.Change{Collection: "officers", Values: said})
	}
	testkit.Must(box.Save(t.Context(), save))
	pack := testkit.Pack(t)
	pack = pack.WithItems(testkit.Must(workflow.Items(box, pack, world.Now().Format(time.DateOnly))))
	return office{box, t, &reception.Desk{Engine: box, Pack: func() *schema.Pack { return pack }, Now: world.Now}}
}

func (o office) as(me auth.Officer) Runner {
	rules := &workflow.Office{
		Engine: o.Node, Whole: o.Node, Desk: o.desk, Officers: []auth.Officer{hoa, son, pao, admin}, Me: me,
		History: o.History,
	}
	return Runner{
		Saver: saving.Saver{SaveUnfiltered: o.Save, Unfiltered: o.Engine, Author: me.Name, Office: rules},
		Log:   slog.New(slog.DiscardHandler),
		Name:  func(c *schema.Collection, _ *engine.View) string { return c.Label.EN },
	}
}

// add enters a record that is in progress, unless more says otherwise.
func (o office) add(collection string, more values) BatchRow {
	said := map[string]values{
		"dossiers": {
			"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2",
			"NgayTiepNhan": testkit.Start.UnixMilli(),
		},
		"tasks":     {"NoiDung": "x", "TrangThai": "doing"},
		"petitions": {"NoiDung": "x", "TrangThai": "processing"},
		"letters":   {"NoiDung": "x", "Loai": "request", "TrangThai": "doing"},
		"documents": {"TrichYeu": "x", "TrangThai": "assigned"},
		"outgoing":  {"TrichYeu": "x", "Loai": "CV", "NguoiKy": pao.Name, "TrangThai": "draft"},
		"hamlets":   {"Ten": "Thôn Đông"},
	}[collection]
	maps.Copy(said, more)
	return BatchRow{Collection: collection, ID: o.Create(collection, said).String()}
}

func (o office) view(row BatchRow) *engine.View {
	return testkit.Must(o.Get(o.t.Context(), row.Collection, testkit.Must(crdt.ParseRecordID(row.ID))))
}

func (o office) steps(row BatchRow) []steps.Step {
	c, _ := o.desk.Pack().Collection(row.Collection)
	return undo.Standing(c, o.view(row))
}

func (o office) has(row BatchRow, want values) {
	o.t.Helper()
	for name, value := range want {
		testkit.Equal(o.t, row.Collection+"."+name, o.view(row).Values[name], value)
	}
}

func rowsOf(outcomes []BatchOutcome) (rows []BatchRow) {
	for _, outcome := range outcomes {
		rows = append(rows, outcome.BatchRow)
	}
	return rows
}

// run previews a batch and then runs it, as the page does, and checks that the preview told the truth.
func (o office) run(me auth.Officer, request BatchRequest) []BatchOutcome {
	o.t.Helper()
	planned := testkit.Must(o.as(me).Preview(o.t.Context(), request))
	for i, row := range rowsOf(planned) {
		request.Rows[i].Version = o.view(row).Version
		testkit.Equal(o.t, "a preview's row keeps its version", row.Version == "" || row == request.Rows[i], true)
	}
	done := testkit.Must(o.as(me).Run(o.t.Context(), request))
	for i := range done {
		testkit.Equal(o.t, "the preview's refusal", planned[i].Refused, done[i].Refused)
	}
	return done
}

func assign(to auth.Officer, rows ...BatchRow) BatchRequest {
	return BatchRequest{Action: Assign, To: to.ID, Rows: rows}
}

// refusals checks each row's refusal for some words, where "" stands for a row that was done.
func refusals(t *testing.T, outcomes []BatchOutcome, want ...string) {
	t.Helper()
	testkit.Equal(t, "rows", len(outcomes), len(want))
	for i, words := range want {
		got := outcomes[i].Refused
		if (got == nil) != (words == "") || got != nil && !strings.Contains(got.EN, words) {
			t.Errorf("row %d is refused with %v, want %q", i, got, words)
		}
	}
}

func TestOpenWorkOfAClosedBookIsAssignedAndTakenBack(t *testing.T) {
	o := newOffice(t)
	then := testkit.Start.AddDate(-1, 0, 0)
	open := o.add("documents", values{"NgayDen": then.UnixMilli(), "NguoiLam": "hoa"})
	finished := o.add("documents", values{"NgayDen": then.UnixMilli(), "TrangThai": "done"})
	c, _ := o.desk.Pack().Collection("documents")
	testkit.Equal(t, "closed", testkit.Must(o.CloseBook(t.Context(), c, then.Year())).Closed(), true)
	done := o.run(pao, assign(son, finished, open))
	refusals(t, done, "finished", "")
	o.has(open, values{"NguoiLam": "son"})
	o.has(finished, values{"NguoiLam": nil})
	refusals(t, testkit.Must(o.as(pao).TakeBack(t.Context(), rowsOf(done[1:]))), "")
	o.has(open, values{"NguoiLam": "hoa"})
}

func TestAssignTakesTheRegistersOwnStepAndNamesRefusedRows(t *testing.T) {
	o := newOffice(t)
	dossier, letter := o.add("dossiers", nil), o.add("letters", values{"TrangThai": "new"})
	petition := o.add("petitions", nil)
	finished, his := o.add("tasks", values{"TrangThai": "done"}), o.add("tasks", values{"NguoiLam": "son"})
	done := o.run(hoa, assign(son, dossier, finished, letter, his, petition, o.add("hamlets", nil)))
	refusals(t, done, "", "finished", "", "has it already", "", "no work")
	o.has(dossier, values{"GiaoCho": "son"})
	o.has(letter, values{"NguoiLam": "son", "TrangThai": "assigned"})
	o.has(petition, values{"CanBoXuLy": "son", "TrangThai": "processing"})
	o.has(finished, values{"NguoiLam": nil})
	want := steps.Step{N: 1, AtMS: o.desk.Now().UnixMilli(), Move: "assign", Officer: hoa.Name, To: son.Name}
	for _, row := range []BatchRow{dossier, letter, petition} {
		testkit.Equal(t, "the steps", o.steps(row), []steps.Step{want})
	}
}

func TestBadRequestsChangeNothing(t *testing.T) {
	o := newOffice(t)
	row := o.add("dossiers", nil)
	_, err := o.as(pao).Run(t.Context(), assign(son, row))
	testkit.Refused(t, "without a version", err, node.Invalid)
	row.Version = o.view(row).Version
	for _, action := range []string{"sign", "refuse", "hand-over", "issue", ""} {
		_, err = o.as(pao).Run(t.Context(), BatchRequest{Action: action, Rows: []BatchRow{row}})
		testkit.Refused(t, action, err, node.Invalid)
	}
	for _, to := range []auth.Officer{admin, {ID: "mai"}, {}} {
		_, err = o.as(pao).Run(t.Context(), assign(to, row))
		testkit.Refused(t, "to "+to.ID, err, node.Invalid)
	}
	_, err = o.as(pao).Preview(t.Context(), assign(son, make([]BatchRow, MaxRows+1)...))
	testkit.Refused(t, "too many", err, node.TooLarge)
	odd := assign(son, BatchRow{"dossiers", "x", "v"}, BatchRow{"boats", row.ID, "v"})
	refusals(t, testkit.Must(o.as(pao).Run(t.Context(), odd)), "no such record", "no such record")
	testkit.Equal(t, "the version", o.view(row).Version, row.Version)
}

func TestRowsThatChangedSinceThePreviewAreRefused(t *testing.T) {
	o := newOffice(t)
	first, second := o.add("dossiers", nil), o.add("dossiers", nil)
	rows := rowsOf(testkit.Must(o.as(hoa).Preview(t.Context(), assign(son, first, second, first))))
	o.Edit("dossiers", o.view(second).ID, values{"GiaoCho": "pao"})
	refusals(t, testkit.Must(o.as(hoa).Run(t.Context(), assign(son, rows...))), "", "changed since")
	o.has(second, values{"GiaoCho": "pao"})
}

func TestAFailedSaveLeavesTheOtherRowsDoneAndHidesItsCause(t *testing.T) {
	o := newOffice(t)
	request := assign(son, o.add("dossiers", nil), o.add("dossiers", nil))
	request.Rows = rowsOf(testkit.Must(o.as(hoa).Preview(t.Context(), request)))
	runner, log := o.as(hoa), &strings.Builder{}
	runner.Log = slog.New(slog.NewTextHandler(log, nil))
	runner.Saver.SaveUnfiltered = func(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
		if save.Changes[0].Record.String() == request.Rows[0].ID {
			return nil, errors.New("bad sector")
		}
		return o.Save(ctx, save)
	}
	refusals(t, testkit.Must(runner.Run(t.Context(), request)), "something went wrong", "")
	testkit.Equal(t, "the cause is logged", strings.Contains(log.String(), "bad sector"), true)
}

func TestSubmitIsOnlyForWhatTheRecordsPageOffers(t *testing.T) {
	o := newOffice(t)
	dossier, others := o.add("dossiers", nil), o.add("dossiers", values{"GiaoCho": "son"})
	task, draft := o.add("tasks", values{"KetQua": "Xong"}), o.add("outgoing", nil)
	rows := []BatchRow{dossier, others, task, o.add("tasks", nil), draft, o.add("letters", nil)}
	rows = append(rows, o.add("outgoing", values{"NguoiKy": nil}))
	done := o.run(hoa, BatchRequest{Action: Submit, Rows: rows})
	refusals(t, done, "", "can't submit", "", "needed for this step", "", "can't submit", "Choose the signer")
	o.has(dossier, values{"TrinhKyLuc": o.desk.Now().UnixMilli(), "GiaoCho": "hoa"})
	o.has(task, values{"TrangThai": "approval"})
	o.has(draft, values{"TrangThai": "submitted"})

	submitted := rowsOf([]BatchOutcome{done[0], done[2], done[4]})
	refusals(t, testkit.Must(o.as(hoa).TakeBack(t.Context(), submitted)), "", "", "")
	o.has(dossier, values{"TrinhKyLuc": nil, "GiaoCho": nil})
	o.has(task, values{"TrangThai": "doing", "KetQua": "Xong"})
	o.has(draft, values{"TrangThai": "draft"})
}

func TestSubmitLeavesOutRowsWithSomethingOutstanding(t *testing.T) {
	o := newOffice(t)
	sentBack := o.run(hoa, BatchRequest{Action: Submit, Rows: []BatchRow{o.add("dossiers", nil)}})[0].BatchRow
	v := o.view(sentBack)
	c, _ := o.desk.Pack().Collection("dossiers")
	remark := engine.Change{Record: &v.ID, Seen: v.Version, Values: values{"YKien": "Sai tên mẹ"}}
	testkit.Must(o.as(pao).Saver.Move(t.Context(), c, "send-back", remark))
	sentBack.Version = ""
	rows := []BatchRow{
		sentBack, o.add("dossiers", values{"GiayToConThieu": []string{"Giấy chứng sinh"}}),
		o.add("dossiers", values{"TenTre": "Lò Văn Páo"}), o.add("dossiers", nil),
	}
	done := o.run(hoa, BatchRequest{Action: Submit, Rows: rows})
	refusals(t, done, "Sai tên mẹ", "Giấy chứng sinh", "lacks", "")
	o.has(sentBack, values{"TrinhKyLuc": nil})
}

func TestTakeBackSparesRowsThatHaveChanged(t *testing.T) {
	o := newOffice(t)
	held, changed := o.add("dossiers", values{"GiaoCho": "pao"}), o.add("dossiers", nil)
	rows := rowsOf(o.run(hoa, assign(son, held, changed)))
	o.Edit("dossiers", o.view(changed).ID, values{"ChuHoSo": "Vàng Thị Khác"})
	refusals(t, testkit.Must(o.as(son).TakeBack(t.Context(), rows[:1])), "only the officer who took")
	refusals(t, testkit.Must(o.as(hoa).TakeBack(t.Context(), rows)), "", "changed since")
	o.has(held, values{"GiaoCho": "pao"})
	o.has(changed, values{"GiaoCho": "son"})
	refusals(t, testkit.Must(o.as(hoa).TakeBack(t.Context(), rows[:1])), "changed since")
}

func TestTakeBackLeavesAHandedOverResultAlone(t *testing.T) {
	o := newOffice(t)
	row := o.add("dossiers", nil)
	c, _ := o.desk.Pack().Collection("dossiers")
	change := engine.Change{Record: &o.view(row).ID, Seen: o.view(row).Version}
	row.Version = testkit.Must(o.as(pao).Saver.Move(t.Context(), c, "hand-over", change)).Version
	refusals(t, testkit.Must(o.as(pao).TakeBack(t.Context(), []BatchRow{row})), "can't be taken back here")
}

func TestRestrictedRecordsGoOnlyToThoseWhoSeeThemAlready(t *testing.T) {
	o := newOffice(t)
	plain := o.add("petitions", values{"HanChe": true})
	helped := o.add("petitions", values{"HanChe": true, "PhoiHop": []string{"son"}})
	about := o.add("petitions", values{"VeCanBo": "son", "PhoiHop": []string{"son"}})
	refusals(t, o.run(pao, assign(son, plain, helped, about)), "restricted", "", "restricted")
	refusals(t, o.run(pao, assign(pao, plain, about)), "", "")
}

func TestHandoverCoversEveryRegisterKeepsStatusesAndSaysWhy(t *testing.T) {
	o := newOffice(t)
	letter := o.add("letters", values{"NguoiLam": "hoa"})
	open := []BatchRow{
		o.add("dossiers", values{"GiaoCho": hoa.Name}), o.add("petitions", values{"CanBoXuLy": "hoa"}),
		o.add("tasks", values{"NguoiLam": "hoa"}), letter, o.add("documents", values{"NguoiLam": "hoa"}),
		o.add("outgoing", values{"NguoiSoan": "hoa"}),
	}
	o.add("tasks", values{"NguoiLam": "hoa", "TrangThai": "done"})
	o.add("outgoing", values{"NguoiSoan": "hoa", "TrangThai": "signed"})
	o.add("tasks", values{"NguoiLam": "son", "NguoiGiao": "hoa"})
	o.add("hamlets", values{"PhuTrach": "hoa"})
	request := assign(son, testkit.Must(o.as(pao).OpenWork(t.Context(), "hoa"))...)
	testkit.Equal(t, "her open work", request.Rows, open)

	request.Handover = steps.Away
	done := o.run(pao, request)
	refusals(t, done, "", "", "", "", "", "")
	o.has(letter, values{"NguoiLam": "son", "TrangThai": "doing"})
	for _, row := range open {
		step := o.steps(row)[0]
		testkit.Equal(t, row.Collection, []any{step.Handover, step.From, step.To}, []any{steps.Away, "hoa", son.Name})
	}
	testkit.Equal(t, "what stays", len(testkit.Must(o.as(pao).OpenWork(t.Context(), "hoa"))), 0)
	refusals(t, testkit.Must(o.as(pao).TakeBack(t.Context(), rowsOf(done))), "", "", "", "", "", "")
	testkit.Equal(t, "her work again", testkit.Must(o.as(pao).OpenWork(t.Context(), "hoa")), open)
}

func TestHandoverOfWorkThatAListNamesSaysWhy(t *testing.T) {
	o := newOffice(t)
	row := o.add("dossiers", nil)
	v := o.view(row)
	testkit.Must(o.Save(t.Context(), engine.Save{
		Officer: pao.Name, Class: crdt.ClassRecords, Keeper: "listed_holders", Changes: []engine.Change{{
			Collection: v.Collection, Record: &v.ID, Seen: v.Version, Values: values{"CanBoTheoDanhSach": []string{"1 a hoa"}},
		}},
	}))
	request := assign(son, testkit.Must(o.as(pao).OpenWork(t.Context(), "hoa"))...)
	request.Handover = steps.Away
	refusals(t, o.run(pao, request), "")
	if step := o.steps(row)[0]; step.Handover != steps.Away || step.To != son.Name {
		t.Errorf("the step is %+v", step)
	}
}

func TestTakingOverFromAnOfficerWhoLeftIsAlwaysAHandover(t *testing.T) {
	o := newOffice(t)
	assigned, taken := o.add("tasks", values{"NguoiLam": "mai"}), o.add("dossiers", values{"GiaoCho": "Hà Thị Mai"})
	o.run(pao, assign(son, assigned))
	o.run(hoa, BatchRequest{Action: Submit, Rows: []BatchRow{taken}})
	o.has(taken, values{"GiaoCho": "hoa"})
	for _, row := range []BatchRow{assigned, taken} {
		step := o.steps(row)[0]
		testkit.Equal(t, row.Collection, []any{step.Handover, step.From}, []any{steps.Left, "mai"})
	}
}

func TestAssigneesMayWrite(t *testing.T) {
	want := []Assignee{{hoa.ID, hoa.Name}, {son.ID, son.Name}, {pao.ID, pao.Name}}
	testkit.Equal(t, "assignees", newOffice(t).as(hoa).Assignees(), want)
}
