package reports_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAReportSaysHowManyRowsOfThePortalItLacks(t *testing.T) {
	w := newApart(t)
	const code = "H04.1-261201-0001"
	testkit.Check(t, portallists.NoteRows(t.Context(), w.a.node, "Lan", portallists.List{Rows: []portallists.Row{
		{Code: code, From: "2026-12-01", Until: "2026-12-02"},
		{Code: "H04.1-251001-0001", From: "2025-10-01", Until: "2025-10-02"},
	}}))
	w.ask(must(stock.Monthly(2026, 12)), false)
	w.same("in the draft", w.page(w.a).LeftOut, 1)
	w.play("a, meet")
	w.a.node.Create("dossiers", map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "MaTrenCong": code})
	w.same("as it was sent", w.page(w.a).LeftOut, 1)
	w.same("in the total", w.page(w.hub).LeftOut, 1)
	wantFootnote(t, w.page(w.a), "còn thiếu 1 dòng")
	wantFootnote(t, w.page(w.hub), "còn thiếu 1 dòng")
	w.play("a, meet")
	w.same("after sending it again", w.page(w.hub).LeftOut, 0)
}

func TestAReportNamesTheSourcesThatEndBeforeItsPeriod(t *testing.T) {
	w := newApart(t)
	day := func(month time.Month, n int) int64 {
		return time.Date(2027, month, n, 3, 0, 0, 0, time.UTC).UnixMilli()
	}
	save := func(s portallists.System) {
		testkit.Check(t, portallists.SaveSystem(t.Context(), w.a.node, "Lan", s))
	}
	want := func(when string, got []portallists.ShortSource, want ...portallists.ShortSource) {
		t.Helper()
		if !slices.Equal(got, want) {
			t.Errorf("%s, the short sources are %v, want %v", when, got, want)
		}
	}
	w.ask(must(stock.Monthly(2026, 12)), false) // Its period ends on 31 December 2027, far ahead of the clock.
	want("without lists", w.page(w.a).ShortSources)

	testkit.Check(t, portallists.Note(t.Context(), w.a.node, "Lan", "box", day(12, 26)))
	portal := portallists.ShortSource{Name: portallists.PortalName, Until: "2027-12-26", Recent: true}.Described()
	want("after an import by release 1.2.0", w.page(w.a).ShortSources, portal)

	save(portallists.System{ID: "a", Name: "Nội vụ"})
	save(portallists.System{ID: "b", Name: "Đất đai", UntilMS: day(12, 31)})
	save(portallists.System{ID: "c", Name: "Cũ", UntilMS: day(1, 5), Ended: true})
	incomplete := portallists.ShortSource{Name: "Nội vụ"}.Described()
	want("with more sources", w.page(w.a).ShortSources, portal, incomplete)

	w.play("a, meet")
	portal.Recent = false
	save(portallists.System{ID: portallists.Former, Name: portallists.PortalName, UntilMS: day(12, 31)})
	save(portallists.System{ID: "a", Name: "Nội vụ", Ended: true})
	want("as it was sent", w.page(w.a).ShortSources, portal, incomplete)
	want("at the province", w.page(w.hub).ShortByCommune[communeCode], portal, incomplete)
	wantFootnote(t, w.page(w.a), "mới có đến ngày 26/12/2027")
	wantFootnote(t, w.page(w.hub), "Chưa nhập danh sách hồ sơ cho đủ kỳ")

	w.play("a, meet")
	want("after sending it again", w.page(w.hub).ShortByCommune[communeCode])
}

func TestASentReportSaysThatItsBeginningIsMissing(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Monthly(2026, 12)), false)
	first := time.Date(2027, 12, 14, 3, 0, 0, 0, time.UTC)
	s := portallists.System{ID: "a", Name: "Nội vụ", FromMS: first.UnixMilli()}
	s.UntilMS = first.AddDate(0, 1, 0).UnixMilli()
	testkit.Check(t, portallists.SaveSystem(t.Context(), w.a.node, "Lan", s))
	w.play("a, meet")
	wantFootnote(t, w.page(w.a), "Số liệu từ Nội vụ chỉ có từ ngày 14/12/2027")
	wantFootnote(t, w.page(w.hub), "Chưa nhập danh sách hồ sơ cho đủ kỳ")
}

func TestAReachInTheFutureDoesNotSilenceAReportWhosePeriodHasEnded(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Monthly(2026, 12)), false)
	w.nodes.Advance(420 * 24 * time.Hour)
	s := portallists.System{ID: "a", Name: "Nội vụ", UntilMS: w.nodes.Now().AddDate(1, 0, 0).UnixMilli()}
	testkit.Check(t, portallists.SaveSystem(t.Context(), w.a.node, "Lan", s))
	wantFootnote(t, w.page(w.a), "Số liệu từ Nội vụ chưa đầy đủ")
}
