//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"maps"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/reports"
)

const keptCitizen = "Nông Văn Mẫu"

// work is one round, in which every machine writes and reads whatever its release can.
func (u *upgrade) work() {
	u.round++
	if u.round == 1 || u.box.upgraded() != u.laptop.upgraded() { // Its restarts take longer than all the rest.
		u.editApart()
	}
	for _, pair := range [][2]*upgradeMachine{{u.box, u.laptop}, {u.laptop, u.box}, {u.second, u.second}} {
		author, colleague := pair[0], pair[1]
		u.editAndAttach(author, colleague)
		u.handOver(author, colleague)
		u.signReply(author, colleague)
		u.erase(author, colleague)
	}
	// While the members' releases differ, the first is upgraded and the last is not.
	u.direct(u.members[0], u.box)
	u.direct(u.members[2], u.laptop)
	u.report(u.members[0], u.box, u.laptop)
	u.report(u.members[2], u.laptop, u.box)
	u.reportCasualties()
	u.closeBook()
	u.refund()
	u.addPartyHead()
	u.countClockHours()
	u.settle()
}

// text returns a text that is unique to a machine and a round.
func (u *upgrade) text(m *upgradeMachine) string {
	return fmt.Sprintf("Lần %d tại %s", u.round, m.name)
}

// editApart has the box and the laptop edit one dossier, each while the other is switched off.
func (u *upgrade) editApart() {
	dossier := u.box.create("dossiers", values{"MaTTHC": "2.000815", "ChuHoSo": keptCitizen})
	atLaptop := values{"ChuHoSo": "Nông Văn Một", "DiaChi": u.text(u.laptop)}
	atBox := values{"ChuHoSo": "Nông Văn Hai", "SoDienThoai": "0900000000"}
	u.laptop.read(dossier, nil)
	u.stop(u.box)
	u.laptop.edit(dossier, atLaptop)
	u.stop(u.laptop)
	u.start(u.box)
	u.box.edit(dossier, atBox)
	u.start(u.laptop)
	u.expectRecord(dossier, u.box.inOfficeOrProvince, atLaptop)
	u.expectRecord(dossier, u.box.inOfficeOrProvince, atBox)
	expectAnswer(u, dossier, u.box.inOffice, func(r record) bool { return slices.Contains(r.Conflicts, "ChuHoSo") })
}

func (u *upgrade) editAndAttach(author, colleague *upgradeMachine) {
	text := u.text(author)
	petition := author.create("petitions", values{"NoiDung": text, "NguoiGui": keptCitizen})
	var attached struct{ Files []struct{ Hash string } }
	author.do("POST", petition+"/files?name=a.txt", text, &attached)
	colleague.edit(petition, values{"DiaDiem": u.text(colleague)})
	u.expectRecord(petition, author.inOfficeOrProvince, values{"NoiDung": text, "DiaDiem": u.text(colleague)})
	file := petition + "/files/" + attached.Files[0].Hash
	expectAnswer(u, file, author.inOfficeOrProvince, func(content string) bool { return content == text })
}

// handOver gives an overdue task to another officer.
func (u *upgrade) handOver(author, colleague *upgradeMachine) {
	task := author.create("tasks", values{
		"NoiDung": u.text(author), "NguoiLam": hoa, "NgayGiao": "2026-03-02T03:00:00Z", "Han": "2026-03-09T03:00:00Z",
	})
	colleague.move(task, "assign", values{"NguoiLam": "lo-van-nam"})
	u.expectRecord(task, author.inOfficeOrProvince, values{"NguoiLam": "lo-van-nam"})
}

// signReply signs a document, which this release notes in a new field. The colleague's edit must keep that field.
func (u *upgrade) signReply(author, colleague *upgradeMachine) {
	petition := author.create("petitions", values{"NoiDung": "Xin trả lời"})
	reply := author.create("outgoing", values{
		"Loai": "CV", "TrichYeu": u.text(author), "NguoiKy": upgradeOfficer, "TuPhanAnh": path.Base(petition),
	})
	author.move(reply, "sign", values{})
	if author.upgraded() {
		u.signedAfterUpgrade = append(u.signedAfterUpgrade, path.Base(reply))
	}
	colleague.read(reply, values{"TrangThai": "signed"})
	colleague.edit(reply, values{"GhiChu": u.text(colleague)})
	u.expectRecord(reply, author.inOfficeOrProvince, values{"TrangThai": "signed", "GhiChu": u.text(colleague)})
}

// erase has the colleague erase the author's dossier. If she can, she also records two damaged households and erases
// one, so that older machines get records and an order for a register that they don't know.
func (u *upgrade) erase(author, colleague *upgradeMachine) {
	dossier := author.create("dossiers", values{"MaTTHC": "2.000815", "ChuHoSo": erasedCitizen})
	refs := []string{"dossiers/" + colleague.read(dossier, nil).ID}
	isErased := func(r record) bool { return len(r.Erased) > 0 && !strings.Contains(fmt.Sprint(r), erasedCitizen) }
	expectAnswer(u, dossier, author.inOfficeOrProvince, isErased)
	if colleague.upgraded() && colleague != u.second { // Only a protected machine saves households.
		kept := values{"ChuHo": keptCitizen, "Ngay": "2026-03-04", "Nha": "4", "GhiChu": u.text(colleague)}
		u.expectRecord(colleague.create("damages", kept), onceUpgraded(author.inOffice), kept)
		household := colleague.create("damages", values{"ChuHo": erasedCitizen, "Ngay": "2026-03-04"})
		refs = append(refs, "damages/"+path.Base(household))
		expectAnswer(u, household, onceUpgraded(author.inOffice), isErased)
	}
	eventually(u.T, "the values at the province before their erasure", colleague.settled)
	order := values{"records": refs}
	var plan struct{ Mark any }
	colleague.do("POST", "erasures/plan", order, &plan)
	order["mark"], order["reason"], order["password"] = plan.Mark, "theo đơn đề nghị", colleague.password
	colleague.do("POST", "erasures", order, nil)
}

// direct sends a directive, which both offices acknowledge. This release aims at a figure that the last one lacks.
func (u *upgrade) direct(member, office *upgradeMachine) {
	type directive struct {
		ID, Text string
		Copies   []struct {
			By string `json:"acknowledged_by"`
		}
	}
	aim := values{"figure": "dossiers.on_time", "target": 95}
	if member.upgraded() {
		aim["figure"] = "dossiers.punctual"
	}
	var sent directive
	member.do("POST", "directives", values{
		"text": u.text(member), "owner": "Văn phòng", "units": smallCommunes, "aims": []values{aim},
		"deadline": time.Now().AddDate(0, 1, 0).Format(time.DateOnly),
	}, &sent)
	for _, m := range []*upgradeMachine{office, u.second} {
		eventually(u.T, "the directive at "+m.name, func() error {
			var list struct{ Directives []directive }
			if err := m.page.ask("GET", "directives?limit=20", nil, &list); err != nil {
				return err
			}
			for _, d := range list.Directives {
				if d.Text == u.text(member) {
					return m.page.ask("PATCH", "directives/"+d.ID, values{"step": "acknowledge"}, nil)
				}
			}
			return fmt.Errorf("it has %v", list)
		})
	}
	expectAnswer(u, "directives/"+sent.ID, isMember, func(d directive) bool {
		return len(d.Copies) == 2 && d.Copies[0].By != "" && d.Copies[1].By != ""
	})
}

// report asks both offices for two numbers. The colleague corrects one of the author's, and the province adds them up.
func (u *upgrade) report(member, author, colleague *upgradeMachine) {
	var asked struct{ ID string }
	member.do("POST", "reports", values{
		"title": u.text(member), "from": "2026-01-01", "to": "2026-01-31", "due": time.Now().AddDate(0, 1, 0),
		"workbook": (&workingDay{cluster: &cluster{T: u.T}}).reportForm(), "communes": smallCommunes,
	}, &asked)
	report := "reports/" + asked.ID
	author.sendReport(report, 0, values{"C2": "5", "C3": "7"})
	colleague.sendReport(report, 1, values{"C2": "3"})
	u.second.sendReport(report, 0, values{"C2": "10", "C3": "20"})
	expectAnswer(u, report, isMember, func(page reports.ReportPage) bool {
		totals := map[string]string{}
		for _, block := range page.Blocks {
			for _, row := range block.Rows {
				for _, cell := range row.Cells {
					totals[cell.Ref] = cell.Text
				}
			}
		}
		return totals["C2"] == "13" && totals["C3"] == "27"
	})
}

// sendReport waits for a report and the office's earlier answers to it, and sends another.
func (m *upgradeMachine) sendReport(report string, earlier int, cells values) {
	var page reports.ReportPage
	eventually(m.t, "the report at "+m.name, func() error {
		err := m.page.ask("GET", report, nil, &page)
		if err == nil && len(page.Sendings) != earlier {
			err = fmt.Errorf("it has %d answers", len(page.Sendings))
		}
		return err
	})
	m.do("PATCH", report, values{"cells": cells}, &page)
	m.do("POST", report+"/send", values{"version": page.Version}, nil)
}

// reportCasualties sends a disaster report, which must alert the province once that is upgraded.
func (u *upgrade) reportCasualties() {
	var begun struct{ ID string }
	began := time.Now().AddDate(0, 0, -5*u.round) // An earlier release takes three days for one disaster.
	u.laptop.do("POST", "reports/disaster", values{"began": began}, &begun)
	u.laptop.sendReport("reports/"+begun.ID, 0, values{"D9": "2"})
	type emergency struct{ Report string }
	expectAnswer(u, "province/emergencies", onceUpgraded(isMember), func(open struct{ Emergencies []emergency }) bool {
		return slices.Contains(open.Emergencies, emergency{begun.ID})
	})
}

// newestFirst returns the protected office's machines. If only one is upgraded, it is the first.
func (u *upgrade) newestFirst() (first, other *upgradeMachine) {
	if u.laptop.upgraded() {
		return u.laptop, u.box
	}
	return u.box, u.laptop
}

// closeBook closes a year of meetings. An older machine can still edit one, and the book then points that out.
func (u *upgrade) closeBook() {
	leader, other := u.newestFirst()
	if !leader.upgraded() {
		return
	}
	year := 2026 - u.round
	meeting := other.create("meetings", values{"Ten": "Giao ban", "Ngay": fmt.Sprint(year, "-06-02")})
	leader.read(meeting, nil)
	book := fmt.Sprint("collections/meetings/books/", year)
	leader.do("POST", book, values{"action": "close", "total": 1}, nil)
	renamed, changes := values{"Ten": "Giao ban tuần"}, 0
	_, err := leader.page.change("meetings", leader.read(meeting, nil), renamed)
	wantStatus(u.T, http.StatusUnprocessableEntity, err)
	if !other.upgraded() {
		other.edit(meeting, renamed)
		u.expectRecord(meeting, other.inOfficeOrProvince, renamed)
		changes++
	}
	expectAnswer(u, book, onceUpgraded(leader.inOffice), func(b struct{ Closings, Changes []values }) bool {
		return len(b.Closings) == 1 && len(b.Changes) == changes
	})
}

// addPartyHead gives somebody the new role. A protected office refuses it while it has an older machine.
func (u *upgrade) addPartyHead() {
	type officer struct {
		Name  string
		Roles []string
	}
	name, roles := fmt.Sprintf("Lý Văn %c", 'A'+u.round), []string{"dang-mat-tran"}
	admin, other := u.newestFirst()
	add := func() error {
		return admin.page.ask("POST", "office/officers", values{"name": name, "roles": roles}, nil)
	}
	switch {
	case other.upgraded():
		eventually(u.T, "the Party's role in an upgraded office", add)
		expectAnswer(u, "office/officers", admin.inOffice, func(all []officer) bool {
			return slices.ContainsFunc(all, func(o officer) bool { return o.Name == name && slices.Equal(o.Roles, roles) })
		})
	case admin.upgraded():
		if err := add(); err == nil || !strings.Contains(err.Error(), "runs an earlier release") {
			u.Errorf("the Party's role at %s, beside an older machine: %v", admin.name, err)
		}
	}
}

// countClockHours sends a term in clock hours. Older machines keep the earlier term for their own dossiers, and their
// edits leave the due dates of the others' dossiers as they are.
func (u *upgrade) countClockHours() {
	const procedure = "1.001193"
	friday := time.Date(2026, time.November, 27, 2, 0, 0, 0, time.UTC) // 09:00 in Vietnam
	if !u.sentClockHours {
		if !u.members[0].upgraded() {
			return
		}
		u.sentClockHours = true
		u.members[0].do("POST", "province/rules", values{
			"kind": "own_procedures", "from": "2026-11-01", "basis": "QĐ 24",
			"values": values{"Ma": procedure, "Ten": "Đăng ký khai sinh", "DonVi": "clock_hours", "ThoiHan": 24},
		}, nil)
		everywhere := func(*upgradeMachine) bool { return true }
		expectAnswer(u, "rules", everywhere, func(list struct{ Rules []values }) bool { return len(list.Rules) == 1 })
		u.settle()
	}
	for author, colleague := range map[*upgradeMachine]*upgradeMachine{u.box: u.laptop, u.laptop: u.box} {
		due := friday.Add(8 * time.Hour)
		if author.upgraded() {
			due = friday.Add(24 * time.Hour)
		}
		var form struct{ Values values }
		author.do("POST", "due", values{"procedure": procedure, "received_ms": friday.UnixMilli()}, &form)
		maps.Copy(form.Values, values{"MaTTHC": procedure, "ChuHoSo": keptCitizen, "NgayTiepNhan": friday})
		dossier := author.create("dossiers", form.Values)
		colleague.edit(dossier, values{"DiaChi": u.text(colleague)})
		expectAnswer(u, dossier, author.inOfficeOrProvince, func(r record) bool {
			got, err := time.Parse(time.RFC3339, fmt.Sprint(r.Values["NgayHenTra"]))
			return err == nil && got.Equal(due) && r.Values["DiaChi"] != nil
		})
	}
}
