//go:build integration

package audit

import (
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// This file asks the readers about the facts that imported dossiers lack.

// readUnknownChannels compares what stands beside the share online and in the form.
func (a *reading) readUnknownChannels() {
	want := a.count("dossiers", "no_channel")
	for _, m := range []*machine{a.desk, a.province, a.centre} {
		card := a.ask(m, fmt.Sprint("figures/dossiers.online_share?period=", a.month), nil)
		a.equal("beside the share at "+m.name, card.find("card.unknown", "id", "dossiers.no_channel").number("count"), want)
	}
	first, last := a.days()
	form := a.ask(a.desk, "reports/dossiers_"+first+"_"+last, nil)
	a.equal("under the form", form.find("unknown", "fact", "channel").number("count"), want)
	a.equal("in the form's total", unknownInTotal(form), want)
}

// unknownInTotal returns the unknown part that form II.06a shows in its total of received dossiers.
func unknownInTotal(report answer) int {
	for _, block := range report.list("blocks") {
		for _, row := range block.list("rows") {
			if cell := row.find("cells", "ref", "C17"); cell.value != nil {
				return cell.number("unknown")
			}
		}
	}
	return -1
}

// The list has no channels. Of its dossiers one is open, two are resolved, and one has ended on an unknown day.
const listWithGaps = `Mã hồ sơ;Thủ tục;Chủ hồ sơ;Ngày tiếp nhận;Ngày hẹn trả;Ngày có kết quả;Trạng thái
H01.23-270302-0001;Đăng ký khai sinh;Lò Văn Một;02/03/2027 08:00;30/03/2027;;Đang xử lý
H01.23-270302-0002;Đăng ký khai sinh;Vi Thị Hai;02/03/2027 09:00;05/03/2027;03/03/2027 09:00;Đã xử lý xong
H01.23-270302-0003;Đăng ký khai sinh;Hà Văn Ba;02/03/2027 10:00;05/03/2027;03/03/2027 10:00;Đã xử lý xong
H01.23-270302-0004;Đăng ký khai sinh;Ma Thị Bốn;02/03/2027 11:00;05/03/2027;;Đã xử lý xong
`

func TestEveryReaderShowsTheFactsThatDossiersLack(t *testing.T) {
	testkit.QuickPasswords()
	maintenance.ShareProcess()
	o := newOffice(t, 1)
	desk := o.office[0]
	o.nowMS.Store(march.first.Add(9*oneDay + 10*time.Hour).UnixMilli())
	desk.do(o.leader, "POST", "portal/import",
		object{"content": []byte(listWithGaps), "apply": true, "sources": object{"H01.23": true}})
	// A dossier from paper that is already overdue gets neither a status nor a day of receipt.
	desk.do(o.leader, "POST", "collections/dossiers/records", object{"values": object{
		"MaTTHC": procedure, "ChuHoSo": "Nông Văn Năm", "KenhThucHien": "1", "GiaoCho": o.clerk,
		"NgayHenTra": march.first.Add(3 * oneDay),
	}})
	o.wantBeside(map[string]map[string]int{
		"online_share": {"dossiers.no_channel": 4},
		"received":     {"dossiers.no_receipt": 1},
		"resolved":     {"dossiers.no_ending": 1},
		"open":         {"dossiers.no_status_open": 1, "dossiers.no_receipt_open": 1},
	})
	sheet := desk.do(o.leader, "GET", fmt.Sprint("scores/", march, "/", o.clerk), nil)
	if sheet.number("no_receipt") != 1 || sheet.number("late") != 0 {
		t.Errorf("the clerk's sheet: %d without a receipt, %d late", sheet.number("no_receipt"), sheet.number("late"))
	}

	path := o.sendFormToCentre()
	checkSent := func() {
		for _, m := range []*machine{desk, o.province, o.centre} {
			report, lacking := m.do(o.officerAt(m), "GET", path, nil), map[string]int{}
			for _, part := range report.list("unknown") {
				lacking[part.text("fact")] = part.number("count")
			}
			if want := map[string]int{"channel": 4, "status": 1, "receipt": 1, "ending": 1}; !maps.Equal(lacking, want) {
				t.Errorf("the report at %s: got %v, want %v", m.name, lacking, want)
			}
			// These are the total received, its three parts, and the total resolved.
			if got := fmt.Sprint(rowOf(report, "Tổng cộng")[:5]); got != "[5 0 0 0 2]" || unknownInTotal(report) != 5 {
				t.Errorf("the report at %s has %s, with %d unknown", m.name, got, unknownInTotal(report))
			}
		}
	}
	checkSent()

	source := desk.do(o.leader, "GET", "portal/systems", nil).list("systems")[0]
	desk.do(o.leader, "PUT", "portal/systems/"+source.text("id"), object{"name": source.text("name"), "channel": online})
	o.wantBeside(map[string]map[string]int{"online_share": {}})
	if share := o.centre.do(admin, "GET", "figures/dossiers.online", nil); share.number("card.now.value") != 4 {
		t.Errorf("online at the centre, by the usual channel: got %s, want 4", share.text("card.now.value"))
	}
	checkSent()

	// The laptop stores a row as if it hadn't heard of the usual channel, and no list follows.
	const code = "H01.23-270302-0005"
	row := engine.Row{Key: code, Values: object{"MaHoSo": code}, Defaults: object{
		"MaTTHC": "1.001193", "ChuHoSo": "Vi Văn Sáu", "TrangThaiHoSo": "4", "NgayTiepNhan": o.now().UnixMilli(),
	}}
	outcomes := testkit.Must(o.office[1].Engine().Upsert(t.Context(), o.clerk, "dossiers", []engine.Row{row}, false))
	testkit.Check(t, outcomes[0].Err)
	await(t, "the usual channel of the laptop's dossier at the province", func() bool {
		return o.province.do(admin, "GET", "figures/dossiers.online", nil).number("card.now.value") == 5
	})
}

func (o *office) officerAt(m *machine) string {
	if m == o.province || m == o.centre {
		return admin
	}
	return o.leader
}

// wantBeside waits until some of March's figures have their unknown parts at the office, the province and the centre.
func (o *office) wantBeside(want map[string]map[string]int) {
	for _, m := range []*machine{o.office[0], o.province, o.centre} {
		for name, parts := range want {
			await(o.t, fmt.Sprint(parts, " beside ", name, " at ", m.name), func() bool {
				got := map[string]int{}
				figure := m.do(o.officerAt(m), "GET", fmt.Sprint("figures/dossiers.", name, "?period=", march), nil)
				for _, part := range figure.list("card.unknown") {
					got[part.text("id")] = part.number("count")
				}
				return maps.Equal(got, parts)
			})
		}
	}
}

// sendFormToCentre has the centre ask for March's form II.06a, and returns its path once the answer has arrived there.
func (o *office) sendFormToCentre() string {
	form, _ := stock.FindPeriodic("dossiers")
	workbook := testkit.Must(form.Template(march.first, march.last))
	var ties []object
	for _, line := range o.centre.do(admin, "POST", "reports/preview", object{"workbook": workbook}).list("tying.lines") {
		tie := line.at("tie").value.(object)
		tie["confirmed"], ties = true, append(ties, tie)
	}
	id := o.centre.do(admin, "POST", "reports", object{
		"title": form.Title, "from": "2027-03-01", "to": "2027-03-31", "due": o.now().Add(oneDay),
		"communes": []string{provinceCode}, "workbook": workbook, "ties": ties,
	}).text("id")
	var messages []answer
	await(o.t, "the centre's request", func() bool {
		messages = o.province.do(admin, "GET", "province/from-centre", nil).list("messages")
		return len(messages) > 0
	})
	o.province.do(admin, "POST", "province/from-centre", object{
		"id": "report/" + id, "edition": messages[0].text("edition"),
	})
	path, desk := "reports/"+id, o.office[0]
	var draft answer
	await(o.t, "the province's request", func() bool {
		var err error
		draft, err = desk.try(o.leader, "GET", path, nil)
		return err == nil
	})
	desk.do(o.leader, "POST", path+"/send", object{"version": draft.text("version")})
	o.province.catchUp(desk)
	total := o.province.do(admin, "GET", path+"/total", nil)
	o.province.do(admin, "POST", path+"/total", object{"version": total.text("version")})
	await(o.t, "the province's total", func() bool {
		return o.centre.do(admin, "GET", path, nil).number("coverage.answered") == 1
	})
	return path
}
