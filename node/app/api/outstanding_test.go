package api

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/testkit"
)

// outstanding returns what a record's row in its list says against going on with it.
func (b *tab) outstanding(e entered) (said []string) {
	b.o.t.Helper()
	var page struct {
		Items []struct {
			Task struct {
				ID          string
				Missing     []string
				Outstanding []label
			}
		}
	}
	b.ask("POST", "/api/v0/collections/"+e.Collection+"/search", fieldValues{"tasks": true}).is(200).read(&page)
	for _, item := range page.Items {
		if item.Task.ID == e.ID {
			said = item.Task.Missing
			for _, note := range item.Task.Outstanding {
				said = append(said, note.EN)
			}
		}
	}
	return said
}

func (b *tab) putDeath(more fieldValues) entered {
	values := fieldValues{
		"MaTTHC": "1.000656", "ChuHoSo": "Vàng A Páo", "TrangThaiHoSo": "4", "GiaoCho": "worker",
		"NgayTiepNhan": b.o.Now().Add(-time.Hour).Format(time.RFC3339),
		"NgayHenTra":   b.o.Now().Add(day).Format(time.RFC3339),
	}
	for name, value := range more {
		values[name] = value
	}
	return b.put("dossiers", values)
}

func TestRowAndRecordNameTheSameUnansweredQuestions(t *testing.T) {
	b := staffed(t).signIn("worker")
	answers := fieldValues{"TenNguoiMat": "Vàng A Sử", "NoiMat": "Ở nhà", "NoiOCuoi": "Nà Mẫu", "QuanHe": "con"}
	unanswered := func(e entered) any { return b.ask("GET", e.path(), nil).is(200).json["unanswered"] }

	imported := b.putDeath(nil)
	testkit.Equal(t, "a dossier whose questions were asked elsewhere", b.outstanding(imported), "[]")
	testkit.Equal(t, "its record", unanswered(imported) == nil, true)

	r := b.putDeath(answers)
	testkit.Equal(t, "the row", b.outstanding(r), "[lacks date of death]")
	testkit.Equal(t, "the record", unanswered(r), "[NgayMat]")
	b.press(r, "finish", nil).is(200)
	testkit.Equal(t, "before the hand-over", b.outstanding(r), "[lacks date of death]")
	b.press(r, "hand-over", nil).is(200)
	testkit.Equal(t, "after the hand-over", b.outstanding(r), "[]")
	testkit.Equal(t, "its record", unanswered(r), "[NgayMat]")

	for _, ending := range []string{"withdraw", "stop"} {
		r = b.putDeath(answers)
		b.press(r, ending, fieldValues{"LyDo": "Nộp trùng"}).is(200)
		testkit.Equal(t, "the row after "+ending, b.outstanding(r), "[]")
		testkit.Equal(t, "the record after "+ending, unanswered(r) == nil, true)
	}
	r = b.putDeath(answers)
	b.edit(r, fieldValues{"NgayMat": "2026-11-20"}).is(200)
	testkit.Equal(t, "once it is answered", b.outstanding(r), "[]")

	answers["NoiDungKhai"] = []string{"Ngày mất (dương lịch): mùng ba"}
	testkit.Equal(t, "an answer that is kept as written", b.outstanding(b.putDeath(answers)), "[]")
}

func TestRowNamesMissingPapersWhileTheTermRuns(t *testing.T) {
	b := staffed(t).signIn("worker")
	r := b.putDeath(fieldValues{"GiayToConThieu": []string{"Giấy báo tử"}})
	testkit.Equal(t, "the row", b.outstanding(r), "[Giấy báo tử]")
	b.press(r, "finish", nil).is(200)
	testkit.Equal(t, "once it is finished", b.outstanding(r), "[]")
}

func TestObjectionStandsUntilTheWorkIsSubmittedAgain(t *testing.T) {
	o := staffed(t)
	worker, chairman := o.signIn("worker"), o.signIn("chairman")
	for _, c := range []struct {
		r              entered
		objects, field string
		result         fieldValues
	}{
		{worker.putDeath(nil), "send-back", "YKien", nil},
		{chairman.put("tasks", fieldValues{"NoiDung": "x", "TrangThai": "doing", "NguoiLam": "worker"}),
			"return", "LyDo", fieldValues{"KetQua": "Xong"}},
	} {
		worker.press(c.r, "submit", c.result).is(200)
		chairman.press(c.r, c.objects, fieldValues{c.field: "Sai tên"}).is(200)
		testkit.Equal(t, "the row", worker.outstanding(c.r), "[Send back: Sai tên]")

		holder := map[string]string{"dossiers": "GiaoCho", "tasks": "NguoiLam"}[c.r.Collection]
		chairman.press(c.r, "assign", fieldValues{holder: "head"}).is(200)
		testkit.Equal(t, "for its next holder", worker.outstanding(c.r), "[Send back: Sai tên]")
		var record struct{ Objection struct{ Note string } }
		worker.ask("GET", c.r.path(), nil).is(200).read(&record)
		testkit.Equal(t, "the record", record.Objection.Note, "Sai tên")

		o.signIn("head").press(c.r, "submit", c.result).is(200)
		testkit.Equal(t, "once it is submitted again", worker.outstanding(c.r), "[]")
	}
}

// warnings returns the titles of what a record's page says before a step.
func (b *tab) warnings(e entered, move string) (titles []string) {
	b.o.t.Helper()
	var record struct{ Moves []workspace.PossibleMove }
	b.ask("GET", e.path(), nil).is(200).read(&record)
	i := slices.IndexFunc(record.Moves, func(m workspace.PossibleMove) bool { return m.ID == move })
	if i < 0 {
		b.o.t.Fatalf("the step %s isn't offered", move)
	}
	for _, warning := range record.Moves[i].Warnings {
		titles = append(titles, warning.Title.EN)
	}
	return titles
}

func wantTexts(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func TestUndecidedExtensionIsOutstandingExceptForItsDecision(t *testing.T) {
	o := staffed(t)
	worker, chairman := o.signIn("worker"), o.signIn("chairman")
	r := worker.putDeath(nil)
	later := fieldValues{"NgayHenTra": o.Now().Add(3 * day).Format(time.RFC3339), "LyDo": "Chờ xác minh"}
	worker.press(r, "request-extension", later).is(200)

	wantTexts(t, "the holder's row", worker.outstanding(r), "extension undecided")
	wantTexts(t, "finishing", worker.warnings(r, "finish"), "Nobody has decided on the extension")
	wantTexts(t, "the row that offers its approval", chairman.outstanding(r))
	wantTexts(t, "the approval", chairman.warnings(r, "approve-extension"))
	var approvals struct {
		Rows []struct{ Task struct{ Outstanding []label } }
	}
	chairman.ask("GET", "/api/v0/overview/approvals", nil).is(200).read(&approvals)
	if len(approvals.Rows) != 1 || len(approvals.Rows[0].Task.Outstanding) > 0 {
		t.Errorf("the approvals are %+v, want one row with nothing outstanding", approvals.Rows)
	}
	row := fieldValues{"collection": r.Collection, "id": r.ID, "version": worker.ask("GET", r.path(), nil).json["version"]}
	batch := worker.ask("POST", "/api/v0/batches", fieldValues{"action": "submit", "rows": []fieldValues{row}}).is(200)
	if !strings.Contains(string(batch.raw), "extension undecided") {
		t.Errorf("a batch answers %s, want it to name the extension", batch.raw)
	}

	chairman.press(r, "approve-extension", nil).is(200)
	wantTexts(t, "the row afterwards", worker.outstanding(r))
	wantTexts(t, "finishing afterwards", worker.warnings(r, "finish"))
}

func TestConcludingStepsCarryTheirWarnings(t *testing.T) {
	o := staffed(t)
	worker, chairman := o.signIn("worker"), o.signIn("chairman")
	r := worker.putDeath(fieldValues{"TenNguoiMat": "Vàng A Sử", "GiayToConThieu": []string{"Giấy báo tử"}})
	const papers, questions = "Still missing", "Required questions are still unanswered"
	wantTexts(t, "finishing", worker.warnings(r, "finish"), papers, questions)
	wantTexts(t, "submitting", worker.warnings(r, "submit"))
	worker.press(r, "submit", nil).is(200)
	wantTexts(t, "signing", chairman.warnings(r, "sign"), papers, questions)
	wantTexts(t, "handing over unsigned", worker.warnings(r, "hand-over"), papers, questions,
		"The dossier awaits a signature. Hand it over only if a leader has signed on paper.")
}

func TestListBehindCompleteDataNamesWhatEachLacks(t *testing.T) {
	b := staffed(t).signIn("chairman")
	answers := fieldValues{"TenNguoiMat": "Vàng A Sử", "NoiOCuoi": "Nà Mẫu", "QuanHe": "con"}
	b.putDeath(answers) // Open work can still be completed.
	b.press(b.putDeath(nil), "hand-over", nil).is(200)
	b.press(b.putDeath(answers), "hand-over", nil).is(200)
	b.put("dossiers", fieldValues{"MaTTHC": "1.000656", "ChuHoSo": "Lò Thị Mẫu", "TrangThaiHoSo": "4"})

	var list struct {
		Rows []struct {
			Why   []label
			Steps []struct{ Offers []string }
		}
	}
	b.ask("GET", "/api/v0/figures/quality.complete/rows", nil).is(200).read(&list)
	var got []string
	for _, row := range list.Rows {
		got = append(got, fmt.Sprintf("%s (steps: %d)", row.Why[0].EN, len(row.Steps)))
	}
	wantTexts(t, "the rows", got, "lacks received, due (steps: 1)", "lacks date of death; place of death (steps: 0)")
}
