package portal_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) read(list string) *portal.Plan {
	return testkit.Must(m.Plan(m.t.Context(), []byte(list), nil))
}

func (m *machine) explain(word, status string) {
	m.Choices.Words = map[string]map[string]string{"TrangThaiHoSo": {word: status}}
}

func (m *machine) leftOut(month string) int {
	c, _ := m.Desk.Pack().Collection("dossiers")
	return testkit.Must(portallists.LeftOut(m.Node, c, month+"-01", month+"-31"))
}

func hasNote(p *portal.Plan, text string) bool {
	return slices.ContainsFunc(p.Notes, func(note node.Text) bool { return strings.Contains(note.EN, text) })
}

func TestTwoWeeklyListsGiveWhatTheLaterGivesAlone(t *testing.T) {
	often, once, _ := newMachines(t)
	often.Desk.Now = func() time.Time { return time.Date(2027, 1, 9, 3, 0, 0, 0, time.UTC) }
	once.Desk.Now = often.Desk.Now
	first := string(testkit.Must(os.ReadFile("testdata/portal-list.xlsx")))
	later := string(testkit.Must(os.ReadFile("testdata/portal-list-later.xlsx")))
	p := often.read(first)
	testkit.Equal(t, "unread columns are named", hasNote(p, "read: Cán bộ đang xử lý; Lệ phí."), true)
	testkit.Equal(t, "unknown statuses", p.Preview.Columns[13].Unknown, "[Chờ phê duyệt]")
	often.explain("Chờ phê duyệt", "4")
	testkit.Equal(t, "the first list", often.apply(often.read(first), nil), "11 added, 0 updated")
	testkit.Equal(t, "channels", often.column("KenhThucHien"), "[1 1 1 1 1 1 2 2 2 2 2]")
	testkit.Equal(t, "sectors", slices.Contains(often.column("MaLinhVuc"), "Dân tộc"), true)
	p = often.read(later)
	often.apply(p, nil)
	testkit.Equal(t, "the later list alone", once.apply(once.read(later), nil), "12 added, 0 updated")
	for _, field := range append(p.Fields, "HenTraLanDau", "GiaHanLuc") {
		testkit.Equal(t, field, often.column(field), once.column(field))
	}
}

func TestTheHeadingsOfTheLastReleaseAreStillRead(t *testing.T) {
	m, _, _ := newMachines(t)
	for column, headings := range map[string]string{
		"MaTTHC=1.001193":            "Mã TTHC|Mã thủ tục hành chính",
		"TenTTHC=Việc lạ":            "Tên thủ tục|Thủ tục hành chính|Tên TTHC|TTHC|Tên dịch vụ công|Dịch vụ công",
		"ChuHoSo=A Pao":              "Tên chủ hồ sơ|Họ tên chủ hồ sơ|Tên người nộp|Tên công dân|Cá nhân/Tổ chức",
		"MaDoiTuong=B1234567":        "Số giấy tờ|Mã đối tượng|Căn cước",
		"DiaChi=Nà Pò":               "Địa chỉ chủ hồ sơ|Địa chỉ người nộp",
		"NgayTiepNhan=23/11/2026":    "Ngày nhận hồ sơ|Ngày tiếp nhận hồ sơ|Ngày nộp|Ngày nộp hồ sơ|Thời gian nộp",
		"NgayHenTra=23/11/2026":      "Hạn trả|Hạn xử lý|Thời gian hẹn trả|Ngày hẹn",
		"NgayKetThucXuLy=23/11/2026": "Ngày xử lý xong|Ngày hoàn thành|Ngày giải quyết xong",
		"NgayTra=23/11/2026":         "Ngày trả|Thời gian trả kết quả",
		"TrangThaiHoSo=Treo":         "Tình trạng hồ sơ|Tình trạng xử lý|Trạng thái xử lý",
		"MaDonViTiepNhan=Sở Tư pháp": "Cơ quan tiếp nhận|Nơi tiếp nhận|Tên đơn vị|Cơ quan|Đơn vị thực hiện",
	} {
		field, value, _ := strings.Cut(column, "=")
		for heading := range strings.SplitSeq(headings, "|") {
			read := m.read(fmt.Sprintf("Mã tiếp nhận;%s\n%s;%s\n", heading, code, value)).Preview.Columns
			testkit.Equal(t, heading, read[0].Field+" "+read[1].Field, "MaHoSo "+field)
		}
	}
}

func TestAnUnknownProcedureKeepsItsNameAndMayBeAReception(t *testing.T) {
	m, received, _ := newMachines(t)
	row := strings.Replace(working, "Đăng ký khai sinh", "Làm giấy cho trẻ"+strings.Repeat(" mới sinh", 60), 1)
	m.drop(row)
	testkit.Equal(t, "the procedure", fmt.Sprintf("%s %.16s", m.column("MaTTHC"), m.column("TenTTHC")),
		"[KHAC] [Làm giấy cho trẻ]")
	received.receive(nil)
	testkit.Equal(t, "beside a reception", proposed(received.preview(nil, row).Comparison), "[name/unsaid/false]")
	received.erase()
	testkit.Equal(t, "beside an erased one", len(received.preview(nil, row).Doubtful), 1)
}

func TestNoChannelIsStoredThatTheListDoesNotGive(t *testing.T) {
	m, _, _ := newMachines(t)
	returnedBy := "Cách lấy giấy," + columns + "Trực tiếp," + working + "\n"
	m.apply(m.read(returnedBy), nil)
	m.apply(m.read("Hình thức nộp,"+columns+"Ki-ốt,"+mai+"\n"), nil)
	testkit.Equal(t, "channels", m.column("KenhThucHien"), "[<nil> <nil>]")
	m.Choices.Sheets = listrows.Choices{}
	testkit.Equal(t, "questions on the page", m.read(returnedBy).Guessed, "[A]")
	m.Choices.Columns = map[string]string{"A": "Phi"}
	_, err := m.Plan(t.Context(), []byte(returnedBy), nil)
	testkit.Equal(t, "choosing the fee", node.CodeOf(err), node.Invalid)
}

func TestAWrongMeaningOfAStatusIsCorrectedWithItsDossiers(t *testing.T) {
	clerk, administrator, _ := newMachines(t)
	clerk.explain("Treo", "10")
	administrator.Create("portal_words", map[string]any{"Chu": "Treo", "TrangThai": "10"})
	for _, m := range []*machine{clerk, administrator} {
		m.drop(mau + "Treo")
		testkit.Equal(t, "the wrong status", m.column("TrangThaiHoSo"), "[10]")
		m.explain("Treo", "4")
		m.drop(mau + "Treo")
		m.Choices = imports.Choices{}
		m.drop(strings.Replace(mai, "Đã tiếp nhận", "Treo", 1))
		testkit.Equal(t, "that dossier and the next", m.column("TrangThaiHoSo"), "[4 4]")
	}
}

func TestADossierFromAListTakesTheNewestDeadline(t *testing.T) {
	putOff := func(row string) string { return strings.Replace(row, "25/11/2026", "04/12/2026", 1) }
	for name, play := range map[string]func(*machine){
		"without another event": func(m *machine) { m.drop(putOff(working)); m.drop(working) },
		"after its end":         func(m *machine) { m.drop(finished); m.drop(putOff(returned)); m.drop(finished) },
		"after other dossiers":  func(m *machine) { m.drop(mai); m.drop(putOff(finished)) },
		"after an hour of that day": func(m *machine) {
			m.drop(putOff(working) + " 10:00")
			m.drop(putOff(finished))
		},
		"after an officer's step": func(m *machine) {
			m.Edit("dossiers", m.only().ID, map[string]any{"TrangThaiHoSo": "6"})
			m.drop(strings.Replace(finished, "25/11", "26/11", 1))
			m.drop(putOff(returned))
		},
		"after an import by the last release": func(m *machine) {
			due := time.Date(2026, 12, 5, 0, 0, 0, 0, m.Desk.Pack().Zone()).UnixMilli() - 1
			row := engine.Row{Key: code, Values: map[string]any{"NgayHenTra": due}}
			testkit.Must(m.Upsert(m.t.Context(), "Lan", "dossiers", []engine.Row{row}, false))
			testkit.Equal(m.t, "the repair", m.drop(putOff(working)), "0 added, 1 updated")
		},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.drop(working)
			id := m.only().ID
			play(m)
			v := testkit.Must(m.Get(t.Context(), "dossiers", id)).Values
			testkit.Equal(t, "deadlines", []any{m.shown(v["NgayHenTra"]), v["HenTraLanDau"], v["GiaHanLuc"]},
				"[04/12 23:59 <nil> <nil>]")
		})
	}
}

func TestAnOfficersDeadlineStays(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(working)
	typed := testkit.Start.AddDate(0, 0, 1).UnixMilli()
	m.Edit("dossiers", m.only().ID, map[string]any{"NgayHenTra": typed})
	m.drop(finished)
	testkit.Equal(t, "the deadline", m.only().Values["NgayHenTra"], typed)
}

func TestALeftOutRowCountsInItsPeriodUntilItIsImported(t *testing.T) {
	for name, row := range map[string]string{
		"an unknown status":  mau + "Treo",
		"an unreadable date": strings.Replace(working, "23/11", "32/11", 1),
		"no code":            strings.TrimPrefix(working, code),
	} {
		for _, known := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", known: ", known), func(t *testing.T) {
				m, _, _ := newMachines(t)
				if known {
					m.drop(working)
				}
				foreign := "H04.2-261123-0001,Vi Thị Lan,Việc lạ,33/11/2026,Treo"
				for range 2 {
					m.apply(m.preview(map[string]bool{"H04.1": true, "H04.2": false}, row, mai, foreign), nil)
				}
				testkit.Equal(t, "October and November", []int{m.leftOut("2026-10"), m.leftOut("2026-11")}, "[0 1]")
				m.drop(working, mai)
				testkit.Equal(t, "after the corrected list", m.leftOut("2026-11"), 0)
			})
		}
	}
}

func TestARowThatAnotherMachineImportedIsNotLeftOut(t *testing.T) {
	box, laptop, sync := newMachines(t)
	laptop.drop(working)
	box.drop(mau + "Treo")
	testkit.Equal(t, "apart", box.leftOut("2026-11"), 1)
	sync()
	testkit.Equal(t, "after the sync", box.leftOut("2026-11")+laptop.leftOut("2026-11"), 0)
}

func TestOfTwoHeadingsForAFieldTheLastReleasesChoiceIsRead(t *testing.T) {
	m, _, _ := newMachines(t)
	m.apply(m.read("Mã hồ sơ;Thủ tục;Người nộp;Tên chủ hồ sơ;Hạn xử lý;Ngày hẹn trả kết quả\n"+
		code+";Việc lạ;Lò An;Ma Bé;24/11/2026;25/11/2026\n"), nil)
	v := m.only().Values
	testkit.Equal(t, "the dossier", []any{v["ChuHoSo"], m.shown(v["NgayHenTra"])}, "[Ma Bé 25/11 23:59]")
	for _, units := range []string{"Đơn vị;Cơ quan tiếp nhận", "Mã đơn vị tiếp nhận;TenDonVi", "Tổ;Cơ quan (cấp xã)"} {
		p := m.read("Mã hồ sơ;" + units + "\nH04.2-261123-0001;P1;UBND xã Bảo Lạc\n")
		testkit.Equal(t, units, p.Sources[0].Name, "H04.2 UBND xã Bảo Lạc")
	}
}

func TestNoNumberIsGuessedToBeTheApplicantsUnasked(t *testing.T) {
	m, _, _ := newMachines(t)
	m.apply(m.read("Số máy cán bộ,Người được ủy quyền,"+columns+"0912345678,004080000111,"+working+"\n"), nil)
	testkit.Equal(t, "the numbers", append(m.column("SoDienThoai"), m.column("MaDoiTuong")...), "[<nil> <nil>]")
}
