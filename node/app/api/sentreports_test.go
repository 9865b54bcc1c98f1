package api

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

// askedForOverdue returns an officer, and the path of a report on the dossiers that are overdue after 27 November.
func askedForOverdue(t *testing.T) (*tab, string) {
	nodes := testkit.NewWorld(t)
	o, hub := newOffice(t), nodes.Province("03646")
	province := &reports.Desk{Engine: hub, Pack: o.cfg.Pack, Now: nodes.Now, SaveIn: hub.SaveIn}
	const sketch = "KẾT QUẢ GIẢI QUYẾT THỦ TỤC HÀNH CHÍNH\n" +
		"!Chỉ tiêu|Số liệu\n|Hồ sơ tiếp nhận|\n|Hồ sơ đang giải quyết quá hạn|"
	order := reports.Order{
		Template: testkit.Must(stock.Bytes(sketch)),
		Title:    "Thử", From: "2026-11-01", To: "2026-11-27", Due: nodes.Now().AddDate(0, 0, 9),
		Communes: []crdt.Scope{"c/03646"},
	}
	for _, line := range testkit.Must(province.Try(context.Background(), reports.Order{Template: order.Template})).Tying.Lines {
		line.Tie.Confirmed = true
		order.Ties = append(order.Ties, line.Tie)
	}
	id := testkit.Must(province.Request(t.Context(), "tinh", order))
	o.carry(hub.Engine, o.engine)
	return o.signIn("lan"), "/api/v0/reports/" + id
}

// wantNoLongerOverdue sends a report with one overdue dossier, makes a correction, and opens the report again.
func wantNoLongerOverdue(t *testing.T, b *tab, report string, correct func()) {
	t.Helper()
	var sent, later reports.ReportPage
	version := b.ask("GET", report, nil).is(200).json["version"]
	b.ask("POST", report+"/send", fieldValues{"version": version}).is(200).read(&sent)
	correct()
	b.ask("GET", report, nil).is(200).read(&later)
	want := []reports.ReportLaterCount{
		{Ref: "B4", Name: "Hồ sơ đang giải quyết quá hạn, Số liệu", Counted: "1", Now: "0"},
	}
	if sent.Later != nil || !slices.Equal(later.Later, want) {
		t.Errorf("got %v when it was sent, and then %v; want nothing, and then %v", sent.Later, later.Later, want)
	}
}

func TestSentReportNamesTheCellThatALaterDayOffChanges(t *testing.T) {
	b, report := askedForOverdue(t)
	b.received(nil) // for Friday the 27th
	b.after(7 * 24 * time.Hour)
	wantNoLongerOverdue(t, b, report, func() {
		day := b.saved("office_days", fieldValues{"Ngay": "2026-11-27", "Ten": "Mưa lũ"})
		b.ask("POST", "/api/v0/office/days/"+day["id"].(string)+"/promised", nil).is(200)
	})
}

func TestSentReportNamesTheCellThatALaterPortalListChanges(t *testing.T) {
	b, report := askedForOverdue(t)
	b.after(7 * 24 * time.Hour)
	importList := func(due string) {
		list := []byte("Mã hồ sơ;Tên thủ tục;Người nộp;Ngày tiếp nhận;Hẹn trả;Tình trạng\n" +
			"H01.23-261120-0001;Đăng ký khai sinh;Người Mẫu;20/11/2026 08:00;" + due + ";Đang xử lý\n")
		b.ask("POST", "/api/v0/portal/import", fieldValues{"content": list, "apply": true}).is(200)
	}
	importList("25/11/2026 08:00")
	wantNoLongerOverdue(t, b, report, func() { importList("02/12/2026 08:00") })
}

func TestDecision766DoesNotScoreWhatAListCannotTell(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	list := []byte("Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng;Ngày kết thúc;Hình thức nộp\n" +
		"H01.23-261120-0001;1.001193;Người Mẫu;20/11/2026 08:00;Đã giải quyết;20/11/2026 10:00;Trực tuyến\n" +
		"H01.23-261120-0002;1.001193;Người Thử;20/11/2026 08:10;Đang xử lý;;\n" +
		"H01.23-261120-0003;1.001193;Người Khác;20/11/2026 08:20;Đang xử lý;;\n")
	b.ask("POST", "/api/v0/portal/import", fieldValues{"content": list, "apply": true}).is(200)
	wantFigures := func(wants map[string]string) {
		t.Helper()
		o.engine.Figures().Wait()
		for id, want := range wants {
			var figure overview.Explanation
			b.ask("GET", "/api/v0/figures/"+id, nil).is(200).read(&figure)
			got := figure.Card.Now.State
			if n := figure.Card.Now.Value; n != nil {
				got = fmt.Sprint(*n)
			}
			if got != want {
				t.Errorf("%s is %s, want %s", id, got, want)
			}
		}
	}
	wantFigures(map[string]string{
		"qd766.online": "6", "qd766.results": "unknown", "qd766.scanned": "unknown", "dossiers.scanned_share": "unknown",
	})

	// What a listed dossier has doesn't count for one that was received here.
	var found struct{ Items []entered }
	b.ask("POST", "/api/v0/collections/dossiers/search", fieldValues{"text": "Người Mẫu"}).is(200).read(&found)
	b.edit(found.Items[0], fieldValues{"MaKetQua": "KQ-1"}).is(200)
	b.dossier("2026-12-01T10:00:00Z", fieldValues{"NgayTiepNhan": "2026-11-20T09:00:00+07:00"})
	wantFigures(map[string]string{"qd766.results": "0", "qd766.scanned": "0"})
}

func TestAReportWaitsForAListUntilItsSourceIsEnded(t *testing.T) {
	b, report := askedForOverdue(t)
	b.after(7 * 24 * time.Hour)
	list := []byte("Mã hồ sơ;Tên thủ tục;Người nộp;Ngày tiếp nhận;Tình trạng\n" +
		"H01.23-261120-0001;Đăng ký khai sinh;Người Mẫu;20/11/2026 08:00;Đang xử lý\n")
	request := fieldValues{"content": list, "apply": true, "system": "Một cửa tỉnh", "exported": "2026-11-25"}
	b.ask("POST", "/api/v0/portal/import", request).is(200)
	var page reports.ReportPage
	b.ask("GET", report, nil).is(200).read(&page)
	want := []portallists.ShortSource{
		portallists.ShortSource{Name: "Một cửa tỉnh", From: "2026-11-20"}.Described(),
		portallists.ShortSource{Name: "Một cửa tỉnh", Until: "2026-11-24"}.Described(),
	}
	if !slices.Equal(page.ShortSources, want) {
		t.Errorf("the report's short sources are %v, want %v", page.ShortSources, want)
	}
	var known struct {
		Systems []struct {
			ID         string
			ExportFrom string `json:"export_from"`
		}
	}
	b.ask("GET", "/api/v0/portal/systems", nil).is(200).read(&known)
	if len(known.Systems) != 1 || known.Systems[0].ExportFrom != "2026-11-20" {
		t.Fatalf("the systems are %+v, want one to export from 20 November", known.Systems)
	}
	path := "/api/v0/portal/systems/" + known.Systems[0].ID
	b.ask("PUT", path, fieldValues{"name": " "}).is(422)
	b.ask("PUT", path, fieldValues{"name": "Cũ", "until": "2036-01-01"}).is(422)
	b.ask("PUT", path+"0", fieldValues{"name": "Cũ"}).is(404)
	b.ask("PUT", path, fieldValues{"name": "Cũ", "ended": true}).is(200)
	if short := b.ask("GET", report, nil).is(200).json["short_sources"]; short != nil {
		t.Errorf("the report still waits for %v", short)
	}
}
