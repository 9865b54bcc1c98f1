package scores

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) wantForm(period string, wanted ...string) {
	m.t.Helper()
	form := testkit.Must(m.Form(m.t.Context(), m.as("lan"), path(period, "lan")))
	docxtest.Keep(m.t, "score-"+period, form.Content)
	text := strings.Join(strings.Fields(docxtest.Text(m.t, form.Content)), " ")
	for _, want := range wanted {
		if unwanted, isUnwanted := strings.CutPrefix(want, "!"); strings.Contains(text, unwanted) == isUnwanted {
			m.t.Errorf("%s: want %q in %s", form.Name, want, text)
		}
	}
}

func TestOfficeFilesOfBothFormsHaveTheSheetsNumbers(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.task("lan", "DC.01", 1, 5, 6)
	m.wantForm(december, "Điểm tiêu chí chung: "+gap, "nhiệm vụ: 64,17", "công chức: "+gap)
	request := m.submission(december, "lan")
	request.Assessment.General = []float64{5, 4, 2.5, 2.5, 2.5, 2.5, 1.25, 2.5, 2.5, 2.5}
	request.Assessment.Strengths = "Đúng giờ <&> {{HoTen}}"
	m.take("lan", "lan", request)
	m.wantForm(december, "Chưa được xác nhận", "!Vàng Thị Trưởng")
	m.take("head", "lan", m.confirmation(december, "lan"))
	m.wantForm(december, "tháng 12 năm 2026", "Họ và tên: Lò Thị Lan", "Chuyên viên", "Đơn vị công tác: Văn phòng",
		"thực thi công vụ 10 9 1", "cơ quan, tổ chức, đơn vị 2,5 1,25", "Tổng cộng 30 27,75", "nhiệm vụ: 64,17",
		"công chức: 91,92", "Đúng giờ <&> {{HoTen}}", "Vàng Thị Trưởng", "!Chưa được xác nhận", "!{{Dong")

	m.wantForm("2026", "11 Chưa xác nhận 12 91,92", "của 1 tháng có điểm 91,92", "!cả năm", "!☒", "!{{")
	own := ScoreRequest{Kind: submit, Assessment: &ScoreAssessment{Grade: "good"}}
	testkit.Check(t, m.try("lan", "2026", "lan", own))
	m.wantForm("2026", "☒ Hoàn thành tốt nhiệm vụ", "QUYỀN ☐ Hoàn thành xuất sắc nhiệm vụ ☐ Hoàn thành tốt")
	decision := m.confirmation("2026", "lan")
	decision.Reason, decision.Assessment.Comment = "Theo biên bản họp", "Cử đi học"
	testkit.Check(t, m.try("head", "2026", "lan", decision))
	m.wantForm("2026", "XỬ LÝ Cử đi học", "!Theo biên bản họp")
}

func TestAYearTakesMonthsThatWereScoredOnPaper(t *testing.T) {
	m := newScoringOffice(t)
	submitting := func(paper ...ScoreOnPaper) error {
		own := &ScoreAssessment{Grade: "good", Paper: paper}
		return m.try("lan", "2026", "lan", ScoreRequest{Kind: submit, Assessment: own})
	}
	m.wantForm("2026", "Chưa tháng nào có điểm")
	for name, paper := range map[string][]ScoreOnPaper{
		"too many points": {{1, 101}}, "no month": {{0, 80}}, "the future": {{12, 80}}, "twice": {{1, 8}, {2, 8}, {1, 9}},
	} {
		testkit.Refused(t, name, submitting(paper...), node.Invalid)
	}
	m.goTo(35)
	var paper []ScoreOnPaper
	for month := range 12 {
		paper = append(paper, ScoreOnPaper{month + 1, 88})
	}
	testkit.Check(t, submitting(paper...))
	m.task("lan", "DC.01", 1, 5, 4)
	m.settle(december, "lan")
	m.wantForm("2026", "11 88 Chấm trên giấy 12 100 Tổng điểm trung bình cả năm 89", "Chưa được xác nhận")

	decision := m.confirmation("2026", "lan")
	decision.Assessment.Paper[0].Total = 76
	testkit.Refused(t, "a correction without a reason", m.try("head", "2026", "lan", decision), node.Invalid)
	decision.Reason = "Theo phiếu tháng 1"
	testkit.Check(t, m.try("head", "2026", "lan", decision))
	m.wantForm("2026", "1 76 Chấm trên giấy", "cả năm 88", "!Chưa")
	testkit.Equal(t, "outdated", m.sheetIn("2026", "lan").Outdated, false)
}

func TestOnlyAnotherOfficersFormNeedsTheRightToExport(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	head := m.as("head")
	head.Need = func(context.Context, schema.Right) error { return node.Errorf(node.Forbidden, "Không.", "no") }
	_, err := m.Form(t.Context(), head, path(december, "head"))
	testkit.Check(t, err)
	_, err = m.Form(t.Context(), head, path(december, "lan"))
	testkit.Refused(t, "another's", err, node.Forbidden)
	_, err = m.Form(t.Context(), m.as("chair"), path(december, "chair"))
	testkit.Refused(t, "of somebody who isn't scored", err, node.Invalid)
}

func (m *machine) submitDecemberOnPaper() error {
	own := &ScoreAssessment{Grade: "good", Paper: []ScoreOnPaper{{12, 95}}}
	return m.try("lan", "2026", "lan", ScoreRequest{Kind: submit, Assessment: own})
}

func TestPaperHidesNoSubmittedMonth(t *testing.T) {
	m, _ := withOpenTask(t, 35)
	testkit.Check(t, m.submitDecemberOnPaper())
	m.take("lan", "lan", m.submission(december, "lan"))
	testkit.Equal(t, "with the paper first", show(m.sheetIn("2026", "lan").Score.Total), "-")
	testkit.Check(t, m.try("lan", "2026", "lan", ScoreRequest{Kind: reopen, Reason: "Ghi lại"}))
	testkit.Refused(t, "with the month first", m.submitDecemberOnPaper(), node.Invalid)
}

func TestAYearIsOutdatedIfItsHeadCouldNotSeeItsPaper(t *testing.T) {
	m, _ := withOpenTask(t, 35)
	testkit.Check(t, m.submitDecemberOnPaper())
	released := content{By: "head", Kept: &numbers{Months: make([]*float64, 12)}}
	released.Kind, released.Assessment = confirm, &ScoreAssessment{Grade: "good"}
	change := testkit.Must(newStep(sheetID{202600, "lan"}, 2, released))
	testkit.Check(t, storedSteps.Save(t.Context(), m.Unfiltered, "head", change))
	testkit.Equal(t, "confirmed by an earlier release", m.sheetIn("2026", "lan").Outdated, true)

	testkit.Check(t, m.try("head", "2026", "lan", ScoreRequest{Kind: reopen, Reason: "Xem lại"}))
	decision := m.confirmation("2026", "lan")
	decision.Assessment.Paper, decision.Reason = nil, "Không có phiếu giấy"
	testkit.Check(t, m.try("head", "2026", "lan", decision))
	testkit.Equal(t, "removed on purpose", m.sheetIn("2026", "lan").Outdated, false)
}

func TestBothFormsSayThatTheListsMissAPartOfTheirPeriod(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.wantForm(december, "!Số liệu từ")
	source := portallists.System{ID: "a", Name: "Cổng", FromMS: day(3), UntilMS: day(10)}
	testkit.Check(t, portallists.SaveSystem(t.Context(), m.node, "Lan", source))
	for _, period := range []string{december, "2026"} {
		m.wantForm(period, "Số liệu từ Cổng chỉ có từ ngày 03/12/2026.", "Số liệu từ Cổng mới có đến ngày 10/12/2026.")
	}
}
