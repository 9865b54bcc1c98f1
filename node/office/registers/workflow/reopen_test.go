package workflow_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	reportform "github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// The work in these tests is received on Monday, 23 November 2026, and ends in time on that day.

const (
	november = "2026-11"
	december = "2026-12"
	january  = "2027-01"
)

var (
	correctAddress = form(values{"DiaChi": "Thôn Nà Một"})
	answer         = step("resolve", values{"TraLoi": "Đã sửa"})
)

func answeredPetition(t *testing.T) *record {
	r := newRecord(t, "petitions", values{
		"NoiDung": "Sửa cầu", "NguoiGui": "Vàng Thị Thử", "TrangThai": "processing",
		"NgayTiepNhan": in(0), "HanGiaiQuyet": in(3 * day),
	}, clerk, chairman, deputy)
	answer(r, chairman)
	return r
}

func approvedTask(t *testing.T) *record {
	r := heldTask(t, chairman)
	approve(r, chairman)
	return r
}

var reopenings = map[string]struct {
	start       func(*testing.T) *record
	reopen, end action
}{
	"a corrected dossier": {signedDossier, correctAddress, sign},
	"a poor rating":       {answeredPetition, step("close", values{"HaiLong": "poor"}), answer},
	"a rating in a form":  {answeredPetition, form(values{"HaiLong": "poor"}), answer},
	"a returned task":     {approvedTask, step("return", values{"LyDo": "Sai"}), approve},
}

// countsIn compares the figures of a period that aren't 0, and checks that each lists the record once.
func (r *record) countsIn(period, want string) {
	r.t.Helper()
	counts, q := r.node.Figures(), figures.Query{Range: testkit.Must(tally.ParseRange(period))}
	counts.Wait()
	var got []string
	for _, name := range []string{"received", "reopened", "in_time", "late", "open", "overdue"} {
		id, rows := r.c.ID+"."+name, 0
		n := int(testkit.Must(counts.Values(r.t.Context(), q, id))[0].N)
		testkit.Check(r.t, counts.Rows(r.t.Context(), q, id, func(*views.Record) bool { rows++; return true }))
		testkit.Equal(r.t, fmt.Sprint("the records behind ", id, " in ", period), rows, min(n, 1))
		for range n {
			got = append(got, name)
		}
	}
	testkit.Equal(r.t, "the figures of "+period, strings.Join(got, " "), want)
}

func TestReopeningInALaterMonthKeepsTheEndingAndBeginsANewTerm(t *testing.T) {
	for name, c := range reopenings {
		t.Run(name, func(t *testing.T) {
			r := c.start(t)
			c.reopen(r.after(14*day), chairman)
			r.countsIn(november, "received in_time")
			r.countsIn(december, "reopened open")
			c.end(r.after(14*day+time.Minute), chairman)
			r.countsIn(november, "received in_time")
			r.countsIn(december, "reopened in_time")
			r.countsIn("2026", "received reopened in_time in_time")
			r.checkIndex()
		})
	}
}

func TestReopenedWorkBecomesOverdueAndEachEndingStays(t *testing.T) {
	r := signedDossier(t)
	correctAddress(r.after(14*day), clerk)
	r.after(30*day).countsIn(december, "reopened open overdue")
	sign(r, chairman)
	form(values{"DiaChi": "Thôn Nà Hai"})(r.after(50*day), clerk)
	r.countsIn(november, "received in_time")
	r.countsIn(december, "reopened late")
	r.countsIn(january, "reopened open")
}

func TestWithinOneMonthOnlyTheLastEndingCountsAgainstTheOldDeadline(t *testing.T) {
	for name, c := range reopenings {
		t.Run(name, func(t *testing.T) {
			r := c.start(t)
			c.reopen(r.after(4*day), chairman)
			r.countsIn(november, "received open overdue")
			c.end(r, chairman)
			r.countsIn(november, "received late")
		})
	}
}

func TestTakingBackAReopeningRestoresTheEndingAndItsDeadline(t *testing.T) {
	for name, c := range reopenings {
		t.Run(name, func(t *testing.T) {
			r := c.start(t)
			c.reopen(r.after(14*day), chairman)
			r.undo(chairman)
			r.has(values{r.c.KPI.Due: in(3 * day), r.c.KPI.Resolved: in(0), "MoLaiLuc": nil, "CacLanKetThuc": nil})
			r.countsIn(november, "received in_time")
			r.countsIn(december, "")
		})
	}
}

func TestTakingBackAMistakenEndingCorrectsItsMonth(t *testing.T) {
	r := signedDossier(t).after(14 * day)
	r.undo(chairman)
	r.countsIn(november, "received open overdue")
}

func TestReopeningDoesNotMakeExtendedWorkPunctual(t *testing.T) {
	r := heldDossier(t)
	extend(r, chairman)
	both(submit, sign)(r.withDeputy().after(4*day), chairman)
	correctAddress(r.after(14*day), clerk)
	r.countsIn(november, "received late")
	r.countsIn(december, "reopened open")
}

func (r *record) withDeputy() *record {
	r.staff = append(r.staff, deputy)
	return r
}

func TestTwoMachinesThatReopenApartCountOneReopening(t *testing.T) {
	for name, c := range reopenings {
		t.Run(name, func(t *testing.T) {
			r := c.start(t).withDeputy().after(14 * day)
			other, _, _ := apart(r, c.reopen, after(day, c.reopen))
			for _, machine := range []*record{r, other} {
				testkit.Equal(t, "the conflicts", len(machine.view().Conflicts), 0)
				machine.has(values{"MoLaiLuc": in(14*day + time.Minute)})
				machine.countsIn(november, "received in_time")
				testkit.Equal(t, "reopened", machine.counted("reopened"), []int{1, 1})
			}
		})
	}
}

func TestAReopeningThatLosesToAHandOverLeavesNoTrace(t *testing.T) {
	r := signedDossier(t).withDeputy().after(14 * day)
	apart(r, correctAddress, handOver)
	r.countsIn(november, "received in_time")
	testkit.Check(t, r.choose(chairman, deputy))
	r.has(values{"NgayHenTra": in(3 * day)})
	r.countsIn(november, "received in_time")
	r.countsIn(december, "")
}

func TestTheQuestionBeforeACorrectionSaysHowItCounts(t *testing.T) {
	for wait, want := range map[time.Duration]string{day: "the old deadline stays", 14 * day: "a new term"} {
		r := signedDossier(t).after(wait)
		office := r.office(clerk)
		office.KeepSignature = true
		_, err := office.Complete(t.Context(), r.c, engine.Change{Record: &r.id, Values: values{"DiaChi": "Khác"}})
		if testkit.Refused(t, "the correction", err, node.Invalid); !strings.Contains(err.Error(), want) {
			t.Errorf("after %v the question is %q, want %q in it", wait, err, want)
		}
	}
}

func TestClearingAMistakenDateOfEndingReopensNothing(t *testing.T) {
	r := newRecord(t, "petitions", values{
		"NoiDung": "Sửa cầu", "NguoiGui": "Vàng Thị Thử", "TrangThai": "processing",
		"NgayTiepNhan": in(0), "HanGiaiQuyet": in(3 * day), "NgayGiaiQuyet": in(0),
	}, chairman)
	form(values{"NgayGiaiQuyet": nil})(r.after(14*day), chairman)
	r.countsIn(november, "received open overdue")
	r.countsIn(december, "open overdue")
}

func TestAnEndingThatASlowClockPutBeforeTheReceiptIsNotKept(t *testing.T) {
	r := heldTask(t, chairman)
	step("approve", values{"NgayXong": in(-60 * day)})(r, chairman)
	step("return", values{"LyDo": "Sai"})(r.after(day), chairman)
	r.countsIn("2026", "received open")
	r.has(values{"Han": in(3 * day)})
}

func TestTheTermOfACorrectedProcedureRunsFromTheReopening(t *testing.T) {
	r := signedDossier(t).after(14 * day)
	both(correctAddress, form(values{"MaTTHC": "1.004873"}))(r, clerk)
	r.countsIn(november, "received in_time")
	r.countsIn(december, "reopened open")
}

func TestARatingCountsOnceHoweverOftenThePetitionIsReopened(t *testing.T) {
	again := both(form(values{"TrangThai": "processing"}), answer)
	for _, rating := range []string{"good", "poor"} {
		r := answeredPetition(t)
		form(values{"HaiLong": rating})(r, chairman)
		if rating == "poor" {
			answer(r, chairman)
		}
		again(r.after(14*day), chairman)
		again(r.after(50*day), chairman)
		for month, want := range map[string]float64{november: 1, december: 0, january: 0} {
			r.node.Figures().Wait()
			q := figures.Query{Range: testkit.Must(tally.ParseRange(month))}
			got := testkit.Must(r.node.Figures().Values(t.Context(), q, "petitions.rated"))
			testkit.Equal(t, rating+" ratings in "+month, got[0].N, want)
		}
	}
}

func TestAWaitMovesTheNewTermAsItWouldThatOfANewDossier(t *testing.T) {
	wait := both(
		after(day, step("papers-missing", values{"GiayToConThieu": []string{"Tờ khai"}, "LyDo": "Thiếu"})),
		after(8*day, papersCame))
	term := "6 ngày" // It ends on a Sunday.
	r := signedDossier(t)
	form(values{"ThoiHan": term})(r, chairman)
	correctAddress(r.after(14*day), clerk)
	fresh := newRecord(t, "dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "4", "ThoiHan": term,
		"NgayTiepNhan": in(14 * day), "NgayHenTra": r.view().Values["NgayHenTra"],
	}, chairman).after(14 * day)
	wait(r, chairman)
	wait(fresh, chairman)
	r.has(values{"NgayHenTra": fresh.view().Values["NgayHenTra"]})
}

func TestOnlyALeaderGivesAReopenedDossierAnotherDeadline(t *testing.T) {
	r, change := signedDossier(t).after(14*day), values{"DiaChi": "Khác", "NgayHenTra": in(90 * day)}
	testkit.Refused(t, "a clerk's date", r.edit(clerk, change), node.Invalid)
	testkit.Check(t, r.edit(chairman, change))
	r.has(change)
	r.countsIn(november, "received in_time")
}

func TestAReportThatEndsInMidMonthKeepsAnEndingThatIsReopenedAfterIt(t *testing.T) {
	r := signedDossier(t)
	correctAddress(r.after(4*day), clerk)
	sign(r.after(5*day), chairman)
	pack := testkit.Pack(t)
	sheet := testkit.Must(stock.Bytes(`!Lĩnh vực|Hồ sơ tiếp nhận|<|Hồ sơ đã giải quyết|<|Hồ sơ đang giải quyết
!^|Tổng số|Kỳ trước|Tổng số|Quá hạn|^
|Tư pháp - hộ tịch|||||`))
	plan := testkit.Must(sources.Understand(testkit.Must(reportform.Read(sheet, nil)), pack))
	at := func(day int) time.Time { return time.Date(2026, 11, day, 0, 0, 0, 0, pack.Zone()) }
	check := func() {
		t.Helper()
		for days, want := range map[[2]int]string{
			{23, 25}: "B3=1|C3=0|D3=1|E3=0|F3=0",
			{25, 28}: "B3=1|C3=1|D3=0|E3=0|F3=1",
			{25, 31}: "B3=1|C3=1|D3=1|E3=1|F3=0",
			{23, 31}: "B3=1|C3=0|D3=1|E3=1|F3=0",
		} {
			got, period := reportform.Values{}, sources.Period{From: at(days[0]), Until: at(days[1])}
			for cell, found := range testkit.Must(plan.Count(r.node, period, "Xã Thử", nil)) {
				got[cell] = found.Value
			}
			if got.Encode() != want {
				t.Errorf("the days %v have %s, want %s", days, got.Encode(), want)
			}
		}
	}
	check()
	r.countsIn(november, "received late")
	form(values{"DiaChi": "Thôn Nà Hai"})(r.after(14*day), clerk)
	check()
	r.checkIndex()
}

func TestTwoMachinesThatReopenApartInTheMonthOfTheEndingAskNothing(t *testing.T) {
	for name, c := range reopenings {
		t.Run(name, func(t *testing.T) {
			r := c.start(t).withDeputy().after(4 * day)
			other, _, _ := apart(r, c.reopen, after(day, c.reopen))
			for _, machine := range []*record{r, other} {
				if conflicts := machine.view().Conflicts; len(conflicts) > 0 {
					t.Errorf("these fields conflict: %v", conflicts)
				}
				machine.countsIn(november, "received open overdue")
			}
		})
	}
}
