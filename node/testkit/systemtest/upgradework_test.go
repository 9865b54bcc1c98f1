//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/vungxa/vungxa/node/testkit"
)

const keptCitizen = "Nông Văn Mẫu"

// work is one round, in which every machine writes and reads whatever its release can.
func (u *upgrade) work() {
	u.round++
	if u.round == 1 || u.box.upgraded() != u.laptop.upgraded() { // Its restarts take longer than all the rest.
		u.workApart()
	}
	for _, pair := range [][2]*upgradeMachine{{u.box, u.laptop}, {u.laptop, u.box}, {u.second, u.second}} {
		author, colleague := pair[0], pair[1]
		u.editAndAttach(author, colleague)
		u.handOver(author, colleague)
		u.signReply(author, colleague)
		u.importPortalList(author, colleague)
		u.useNewTopics(author, colleague)
		if author != colleague {
			u.bookMoney(author, colleague)
			u.closeBook(author, colleague)
		}
		u.erase(author, colleague)
	}
	// While the members' releases differ, the first is upgraded and the last is not.
	first, last := u.members[0], u.members[len(u.members)-1]
	u.direct(first, u.box)
	u.directFromCentre(last, u.laptop)
	u.report(first, last)
	u.reportRequestedDisaster(last, first)
	u.countHouseholds(first)
	u.addPartyHead()
	u.settle()
}

// text returns a text that is unique to a machine and a round.
func (u *upgrade) text(m *upgradeMachine) string {
	return fmt.Sprintf("Lần %d tại %s", u.round, m.name)
}

// workApart has the box and the laptop work, each while the other is switched off. They edit one dossier, take two
// steps of another that can follow each other, and report one death each, which may be the same.
func (u *upgrade) workApart() {
	disaster, _ := u.beginDisaster(u.box)
	stepped := u.box.create("dossiers", values{"MaTTHC": "2.000815", "ChuHoSo": keptCitizen, "TrangThaiHoSo": "2"})
	dossier := u.box.create("dossiers", values{"MaTTHC": "2.000815", "ChuHoSo": keptCitizen})
	atLaptop := values{"ChuHoSo": "Nông Văn Một", "DiaChi": u.text(u.laptop)}
	atBox := values{"ChuHoSo": "Nông Văn Hai", "SoDienThoai": "0900000000"}
	u.laptop.read(dossier, nil)
	u.await(expectation{disaster, u.laptop.is, cellsCheck(disaster, nil)})
	signalMembers := func(signal syscall.Signal) {
		for _, m := range u.members {
			testkit.Check(u.T, m.process.Process.Signal(signal))
		}
	}
	signalMembers(syscall.SIGSTOP) // The laptop's work would otherwise reach the box through the province.
	u.stop(u.box)
	u.laptop.edit(dossier, atLaptop)
	u.laptop.move(stepped, "finish", values{})
	u.laptop.sendReport(disaster, 0, values{deadCell: "1"})
	u.stop(u.laptop)
	u.start(u.box)
	u.box.edit(dossier, atBox)
	u.box.move(stepped, "process", values{})
	u.box.sendReport(disaster, 0, values{deadCell: "1"})
	signalMembers(syscall.SIGCONT)
	u.start(u.laptop)
	u.awaitMembers(u.members)
	u.expectRecord(dossier, u.box.inOfficeOrProvince, atLaptop)
	u.expectRecord(dossier, u.box.inOfficeOrProvince, atBox)
	expectAnswer(u, dossier, u.box.inOffice, func(r record) bool { return slices.Contains(r.Conflicts, "ChuHoSo") })
	u.expectRecord(stepped, u.box.inOfficeOrProvince, values{"TrangThaiHoSo": "9", "GiaoCho": hoa})
	expectAnswer(u, stepped, sinceV1(u.box.inOfficeOrProvince), func(r record) bool {
		return r.Values["TrangThaiHoSo"] == "9" && r.Values["NgayKetThucXuLy"] != nil && len(r.Conflicts) == 0
	})
	u.expectDead(disaster, u.box.inOfficeOrProvince, 1, 2)
}

// editAndAttach attaches a file of several pieces, which f83b1fc asks for differently.
func (u *upgrade) editAndAttach(author, colleague *upgradeMachine) {
	text := u.text(author)
	petition := author.create("petitions", values{"NoiDung": text, "NguoiGui": keptCitizen})
	var attached struct{ Files []struct{ Hash string } }
	scan := strings.Repeat(text, 30_000)
	author.do("POST", petition+"/files?name=a.txt", scan, &attached)
	colleague.edit(petition, values{"DiaDiem": u.text(colleague)})
	u.expectRecord(petition, author.inOfficeOrProvince, values{"NoiDung": text, "DiaDiem": u.text(colleague)})
	file := petition + "/files/" + attached.Files[0].Hash
	expectAnswer(u, file, author.inOfficeOrProvince, func(content string) bool { return content == scan })
}

// handOver gives an overdue task to another officer.
func (u *upgrade) handOver(author, colleague *upgradeMachine) {
	task := author.create("tasks", values{
		"NoiDung": u.text(author), "NguoiLam": hoa, "NgayGiao": "2026-03-02T03:00:00Z", "Han": "2026-03-09T03:00:00Z",
	})
	colleague.move(task, "assign", values{"NguoiLam": "lo-van-nam"})
	u.expectRecord(task, author.inOfficeOrProvince, values{"NguoiLam": "lo-van-nam"})
}

// signReply signs a document, to which the colleague adds a note.
func (u *upgrade) signReply(author, colleague *upgradeMachine) {
	petition := author.create("petitions", values{"NoiDung": "Xin trả lời"})
	reply := author.create("outgoing", values{
		"Loai": "CV", "TrichYeu": u.text(author), "NguoiKy": upgradeOfficer, "TuPhanAnh": path.Base(petition),
	})
	author.move(reply, "sign", values{})
	colleague.read(reply, values{"TrangThai": "signed"})
	colleague.edit(reply, values{"GhiChu": u.text(colleague)})
	u.expectRecord(reply, author.inOfficeOrProvince, values{"TrangThai": "signed", "GhiChu": u.text(colleague)})
}

// erase has the colleague erase the author's dossier. Since 1.0.0, the author first names the citizen in the reason for
// a refund, which is in a field that f83b1fc doesn't know.
func (u *upgrade) erase(author, colleague *upgradeMachine) {
	dossier := u.takeFee(author, erasedCitizen)
	if author.atLeastV1() {
		u.refund(author, dossier, "Trả lại "+erasedCitizen)
	}
	author.edit(dossier, values{"SoBienLai": "9"})
	refs := []string{"dossiers/" + colleague.read(dossier, values{"SoBienLai": "9"}).ID}
	isErased := func(r record) bool { return len(r.Erased) > 0 && !strings.Contains(fmt.Sprint(r), erasedCitizen) }
	expectAnswer(u, dossier, author.inOfficeOrProvince, isErased)
	eventually(u.T, "the values at the province before their erasure", colleague.settled)
	order := values{"records": refs}
	var plan struct{ Mark any }
	colleague.do("POST", "erasures/plan", order, &plan)
	order["mark"], order["reason"], order["password"] = plan.Mark, "theo đơn đề nghị", colleague.password
	colleague.do("POST", "erasures", order, nil)
}

// newestFirst returns the protected office's machines. If only one is upgraded, it is the first.
func (u *upgrade) newestFirst() (first, other *upgradeMachine) {
	if u.laptop.upgraded() {
		return u.laptop, u.box
	}
	return u.box, u.laptop
}

// closeBook closes a year of meetings, after which neither machine changes one.
func (u *upgrade) closeBook(leader, colleague *upgradeMachine) {
	year := 2026 - 2*u.round + slices.Index(u.offices(), leader)
	meeting := colleague.create("meetings", values{"Ten": "Giao ban", "Ngay": fmt.Sprint(year, "-06-02")})
	leader.read(meeting, nil)
	book := fmt.Sprint("collections/meetings/books/", year)
	leader.do("POST", book, values{"action": "close", "total": 1}, nil)
	type state struct{ Closings, Changes []values }
	isClosed := func(b state) bool { return len(b.Closings) == 1 }
	waitForAnswer(u, book, leader.inOffice, isClosed)
	for _, m := range []*upgradeMachine{leader, colleague} {
		_, err := m.page.change("meetings", m.read(meeting, nil), values{"Ten": "Giao ban tuần"})
		wantStatus(u.T, http.StatusUnprocessableEntity, err)
	}
	expectAnswer(u, book, leader.inOffice, isClosed)
	// f83b1fc reads a record's age from its id, so it takes each record of this release for one that arrived later.
	knowsItsAge := machineFilter(leader.inOffice)
	if colleague.upgraded() {
		knowsItsAge = sinceV1(knowsItsAge)
	}
	expectAnswer(u, book, knowsItsAge, func(b state) bool { return isClosed(b) && len(b.Changes) == 0 })
}

// addPartyHead gives a role that a protected office refuses while it takes one of its machines for too old.
func (u *upgrade) addPartyHead() {
	type officer struct {
		Name  string
		Roles []string
	}
	name, roles := fmt.Sprintf("Lý Văn %c", 'A'+u.round), []string{"dang-mat-tran"}
	admin, _ := u.newestFirst()
	admin.do("POST", "office/officers", values{"name": name, "roles": roles}, nil)
	expectAnswer(u, "office/officers", admin.inOffice, func(all []officer) bool {
		return slices.ContainsFunc(all, func(o officer) bool { return o.Name == name && slices.Equal(o.Roles, roles) })
	})
}

// importPortalList has the author add a dossier from the portal's list. The colleague edits and finishes it,
// which the same list mustn't undo. Its fee was paid on the portal, and so belongs in nobody's cash.
func (u *upgrade) importPortalList(author, colleague *upgradeMachine) {
	if !author.atLeastV1() {
		return
	}
	machine := slices.Index(u.offices(), author)
	code := fmt.Sprintf("H01.23-261123-%02d%02d", u.round, machine)
	citizen := fmt.Sprintf("Lò Thị %c%c", 'A'+u.round, 'a'+machine)
	list := "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng;Lệ phí;Thu phí lúc\n" +
		code + ";2.000635;" + citizen + ";23/11/2026 08:20;Đang xử lý;8000;23/11/2026 08:20\n"
	take := func() (result struct{ Added, Updated, Rejected int }) {
		author.do("POST", "portal/import", values{"content": []byte(list), "apply": true}, &result)
		return result
	}
	testkit.Equal(u.T, "added, updated and rejected", take(), "{1 0 0}")
	u.received[receivedKey{author.commune, "dossiers", "2026-11"}]++
	var dossier string
	eventually(u.T, "the portal's dossier at "+author.name, func() error {
		all, err := author.page.all("dossiers")
		for _, r := range all {
			if r.Values["ChuHoSo"] == citizen {
				dossier = "collections/dossiers/records/" + r.ID
				return nil
			}
		}
		return errors.Join(err, errors.New("it isn't listed"))
	})
	colleague.edit(dossier, values{"DiaChi": u.text(colleague)})
	colleague.move(dossier, "finish", values{})
	want := values{"MaTrenCong": code, "DiaChi": u.text(colleague), "TrangThaiHoSo": "9", "Phi": nil}
	author.read(dossier, want)
	testkit.Equal(u.T, "added, updated and rejected by the same list", take(), "{0 0 0}")
	u.expectRecord(dossier, author.inOfficeOrProvince, want)
}

// useNewTopics has a colleague on f83b1fc edit petitions whose topics it doesn't know.
func (u *upgrade) useNewTopics(author, colleague *upgradeMachine) {
	if !author.atLeastV1() || colleague.atLeastV1() {
		return
	}
	for _, topic := range []string{"irrigation", "land", "benefits", "farming"} {
		petition := author.create("petitions", values{"NoiDung": u.text(author), "LinhVuc": topic})
		colleague.edit(petition, values{"DiaDiem": u.text(colleague)})
		u.expectRecord(petition, author.inOfficeOrProvince, values{"LinhVuc": topic, "DiaDiem": u.text(colleague)})
	}
}
