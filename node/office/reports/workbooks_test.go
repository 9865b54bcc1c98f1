package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestLastMonthsCopyOfAFormThatNamesNoPeriodIsQuestioned(t *testing.T) {
	w := newApart(t)
	w.askForTheOld("2026-09-01", "2026-09-30")
	byEmail := must(stock.Bytes("THỬ\n!Chỉ tiêu|Số lượng\n|Một|3\n|Hai|"))
	take := func(content []byte) error { return w.a.TakeWorkbook(t.Context(), w.id, content) }
	check(take(byEmail))
	september := must(w.page(w.a).Workbook())
	w.askForTheOld("2026-10-01", "2026-10-31")
	testkit.Refused(t, "September's download", take(september), node.Conflict)
	w.play("a B3=4")
	w.askForTheOld("2026-11-01", "2026-11-30")
	testkit.Refused(t, "an undated copy of a recurring form", take(byEmail), node.Conflict)
	check(take(must(w.page(w.a).Workbook())))
}
