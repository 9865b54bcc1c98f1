package reports_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestMonthlyReportCountsTheBookAndAgreesWithItself(t *testing.T) {
	w := newWorld(t)
	ago := func(days int) int64 { return start.AddDate(0, 0, -days).UnixMilli() }
	certify := func(days int) reports.Row {
		values := map[string]any{"NguoiYeuCau": "Người Mẫu", "GiayTo": "Học bạ", "SoBan": int64(3), "NgayChungThuc": ago(days)}
		return reports.Row{Collection: "copies", ID: w.save("copies", values)}
	}
	book := []reports.Row{certify(9), certify(8)}
	certify(40) // before the period
	id := w.request(must(stock.Monthly(2026, 12)))
	w.shows(w.open(w.office, id), "E7=2 register|H7=2 register|J7=0|E6= empty")

	online := reports.Row{Collection: "dossiers", ID: w.save("dossiers", map[string]any{
		"MaTTHC": "2.000815", "ChuHoSo": "Người Mẫu", "KenhThucHien": "2", "NgayTiepNhan": ago(5),
	})}
	w.save("dossiers", map[string]any{ // carried over, extended, and finished before its new date
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": "2", "NgayTiepNhan": ago(45),
		"HenTraLanDau": ago(40), "NgayHenTra": ago(2), "NgayKetThucXuLy": ago(3),
	})
	w.shows(w.open(w.office, id), "F6=1 register|G6=0 register|I6=1 register|C7=3|D7=1 register|E7=2 register|"+
		"E11=0 register|C12=4|D13=33,3 register")
	w.same("the rows of E7", must(w.office.Rows(t.Context(), id, must(form.ParseRef("E7")))), book)
	w.same("the rows of the share", must(w.office.Rows(t.Context(), id, must(form.ParseRef("D13")))), []reports.Row{online})

	check(w.office.Type(t.Context(), id, must(form.Decode("D10=4|E10=1")))) // the police's numbers
	w.shows(w.open(w.office, id), "D12=5|E12=3|D13=62,5 register")
	check(w.office.Type(t.Context(), id, must(form.Decode("D13=50"))))
	w.shows(w.open(w.office, id), "D13=50,0 typed")
}

func TestShareOnTimeFollowsTheReportsCells(t *testing.T) {
	w := newWorld(t)
	due := start.AddDate(0, 0, -5).UnixMilli()
	w.save("dossiers", map[string]any{ // It ends at its deadline.
		"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "NgayTiepNhan": due - 1, "NgayHenTra": due, "NgayKetThucXuLy": due,
	})
	const head = "KẾT QUẢ GIẢI QUYẾT THỦ TỤC HÀNH CHÍNH\nTừ ngày 15/11/2026 đến ngày 14/12/2026\n"
	const foot = "\nTỷ lệ hồ sơ đúng hạn (%):|{0.0}"
	for _, c := range []struct{ table, typed, before, after string }{
		{"!Lĩnh vực|Đã giải quyết|<\n!^|Đúng hạn|Quá hạn\n|Hộ tịch||\n|Nội vụ||", "B6=2|C6=1", "B7=100,0 register", "B7=75,0 register"},
		{"!Chỉ tiêu|Số liệu\n|Hồ sơ đã giải quyết|\n|Hồ sơ đã giải quyết quá hạn|", "B4=5|B5=1", "B6=100,0 register", "B6=80,0 register"},
	} {
		id := w.request(must(stock.Bytes(head + c.table + foot)))
		w.shows(w.open(w.office, id), c.before)
		check(w.office.Type(t.Context(), id, must(form.Decode(c.typed))))
		w.shows(w.open(w.office, id), c.after)
		for _, partial := range []string{"≥ 1", form.StillCounting} {
			check(w.office.Type(t.Context(), id, must(form.Decode(strings.TrimSuffix(c.typed, "1")+partial))))
			w.shows(w.open(w.office, id), c.after[:3]+"Đang thống kê register")
		}
	}
}

func TestSentReportKeepsItsNumbersWhenALateEntryArrives(t *testing.T) {
	w := newWorld(t)
	entry := map[string]any{
		"NguoiYeuCau": "Người Mẫu", "GiayTo": "Học bạ", "SoBan": int64(1),
		"NgayChungThuc": start.AddDate(0, 0, -8).UnixMilli(),
	}
	w.save("copies", entry)
	id := w.request(must(stock.Monthly(2026, 12)))
	check(w.send(id, "D10=4", false))
	w.save("copies", entry)
	w.carry(w.office, w.province)
	w.shows(w.open(w.office, id), "C7=1|C12=5")
	w.shows(w.open(w.province, id), "C7=1|C12=5")
}
