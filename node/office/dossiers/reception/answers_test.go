package reception_test

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	birth, death, marriage = "1.001193", "1.000656", "1.000894"
	pension, assistance    = "1.014027", "1.116909"
	lines                  = "NoiDungKhai"
)

type values = map[string]any

func dossier(procedure string, more values) values {
	all := values{"MaTTHC": procedure, "ChuHoSo": "Lò Thị Mai", "NgayTiepNhan": testkit.Start.UnixMilli()}
	maps.Copy(all, more)
	return all
}

func view(t *testing.T, n *testkit.Node, id crdt.RecordID) *engine.View {
	return testkit.Must(n.Get(t.Context(), "dossiers", id))
}

func wantValues(t *testing.T, v *engine.View, want values) {
	t.Helper()
	for name, value := range want {
		testkit.Equal(t, name, v.Values[name], value)
	}
}

func TestAnswersAreRepeatedAsLinesForOlderPrograms(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	id := box.Create("dossiers", dossier(birth, values{
		"TenTre": "Lò Văn Páo", "GioiTinhTre": "nam", "NgaySinhTre": "2026-11-20", "DanTocTre": "08",
	}))
	box.Edit("dossiers", id, values{"NoiSinh": "Trạm y tế"})
	wantValues(t, view(t, box, id), values{lines: []string{
		"Họ, chữ đệm, tên trẻ: Lò Văn Páo", "Giới tính: Nam", "Ngày sinh: 20/11/2026", "Nơi sinh: Trạm y tế",
		"Dân tộc: Mông", "Quê quán: để sau",
	}})
}

func TestStoredLinesAreReadAsAnswersAndLoseNothing(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	stored := []string{
		"Họ, chữ đệm, tên trẻ: Lò Văn Páo", "Giới tính: nữ", "Ngày sinh: rằm tháng mười", "Nơi sinh: để sau",
		"Dân tộc: H'Mông", "Quê quán: Nà Mẫu", "Bà ngoại đi thay",
	}
	id := box.Create("dossiers", dossier(birth, values{lines: stored}))
	wantValues(t, view(t, box, id), values{
		"TenTre": "Lò Văn Páo", "GioiTinhTre": "nu", "NgaySinhTre": nil, "NoiSinh": nil, "DanTocTre": "08",
		lines: stored,
	})

	version := view(t, box, id).Version
	box.Edit("dossiers", id, values{"TenTre": "Lò Văn Páo", lines: stored})
	testkit.Equal(t, "the version after saving the same", view(t, box, id).Version, version)

	box.Edit("dossiers", id, values{"NoiSinh": "Ở nhà", "QueQuan": nil})
	stored[3], stored[5] = "Nơi sinh: Ở nhà", "Quê quán: để sau"
	wantValues(t, view(t, box, id), values{"TenTre": "Lò Văn Páo", "QueQuan": nil, lines: stored})
}

// The file has a line for each question that a release has asked: procedure, name, type and label.
func TestReleasedQuestionsKeepTheirTypesAndTheirLinesAreRead(t *testing.T) {
	desk, _ := deskOf(t)
	dossiers, _ := desk.Pack().Collection("dossiers")
	for row := range strings.Lines(string(testkit.Must(os.ReadFile("testdata/released-questions.tsv")))) {
		cells := strings.Split(strings.TrimSpace(row), "\t")
		code, name, kind, label := cells[0], cells[1], cells[2], cells[3]
		asks := testkit.Must(desk.Procedure(code)).Asks
		i := slices.IndexFunc(asks, func(a procedures.Ask) bool { return a.Name == name && a.Type == kind })
		if i < 0 {
			t.Errorf("%s no longer asks for %s as a %s", code, name, kind)
			continue
		}
		record := dossier(code, nil)
		field := dossiers.Questions(record)[i].Field
		isRead := func(answer string) bool {
			return dossiers.ReadLines(record, []string{label + ": " + answer})[field] != nil
		}
		if !slices.ContainsFunc([]string{"2", "20/11/2026", "Nam", "Mông"}, isRead) {
			t.Errorf("%s no longer reads the line %q", code, label)
		}
	}
}

func TestOlderProgramCorrectsAnAnswerByItsLine(t *testing.T) {
	w := testkit.NewWorld(t)
	box := w.Box("00001")
	id := box.Create("dossiers", dossier(birth, values{"TenTre": "Lò Văn Páo"}))
	w.Advance(time.Minute)
	box.Edit("dossiers", id, values{lines: []string{"Họ, chữ đệm, tên trẻ: Lò Văn Pảo"}})
	wantValues(t, view(t, box, id), values{"TenTre": "Lò Văn Pảo"})
	box.Edit("dossiers", id, values{"NoiSinh": "Ở nhà"})
	wantValues(t, view(t, box, id), values{"TenTre": "Lò Văn Pảo", "NoiSinh": "Ở nhà"})
}

func TestOfficersWhoAnswerOfflineBothKeepTheirAnswers(t *testing.T) {
	for name, first := range map[string]values{
		"typed":  {"TenTre": "Lò Văn Páo"},
		"stored": {lines: []string{"Họ, chữ đệm, tên trẻ: Lò Văn Páo"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := testkit.NewWorld(t)
			box, laptop := w.Box("00001"), w.Laptop("00001")
			id := box.Create("dossiers", dossier(birth, first))
			w.Sync(box, laptop)
			box.Edit("dossiers", id, values{"TenTre": "Lò Văn Pảo", "QueQuan": "Nà Mẫu"})
			w.Advance(time.Minute)
			laptop.Edit("dossiers", id, values{"NoiSinh": "Ở nhà"})
			w.Sync(box, laptop)
			for _, n := range []*testkit.Node{box, laptop} {
				v := view(t, n, id)
				wantValues(t, v, values{"TenTre": "Lò Văn Pảo", "QueQuan": "Nà Mẫu", "NoiSinh": "Ở nhà"})
				wantValues(t, v, values{lines: []string{
					"Họ, chữ đệm, tên trẻ: Lò Văn Pảo", "Giới tính: để sau", "Ngày sinh: để sau", "Nơi sinh: Ở nhà",
					"Dân tộc: để sau", "Quê quán: Nà Mẫu",
				}})
				testkit.Equal(t, "conflicts", len(v.Conflicts), 0)
			}
		})
	}
}

func TestAnotherProcedureKeepsTheAnswersThatStillApply(t *testing.T) {
	answers := values{"TenDuongSu": "Vàng Thị Dợ", "NamSinhDuongSu": int64(1948), "CheDoDangHuong": "không có"}
	for name, first := range map[string]values{
		"typed": answers,
		"stored": {lines: []string{
			"Họ tên người hưởng: Vàng Thị Dợ", "Ngày sinh người hưởng: 1948", "Lương hưu, trợ cấp đang hưởng: không có",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			box := testkit.NewWorld(t).Box("00001")
			id := box.Create("dossiers", dossier(pension, first))
			box.Edit("dossiers", id, values{"MaTTHC": pension + ".000.00.00.H14"}) // as the portal writes it
			wantValues(t, view(t, box, id), answers)
			box.Edit("dossiers", id, values{"MaTTHC": assistance})
			v := view(t, box, id)
			wantValues(t, v, values{"TenDuongSu": "Vàng Thị Dợ", "NamSinhDuongSu": int64(1948), "CheDoDangHuong": nil})
			testkit.Equal(t, "the first question", v.Values[lines].([]string)[0], "Thuộc diện nào: để sau")
			box.Edit("dossiers", id, values{"MaTTHC": "KHAC"})
			wantValues(t, view(t, box, id), values{"TenDuongSu": "Vàng Thị Dợ", "NamSinhDuongSu": int64(1948)})
		})
	}
}

func TestCorrectingTheApplicantCorrectsHerAsTheMother(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	id := box.Create("dossiers", dossier(birth, values{"TenMe": "Lò Thị Mai", "TenCha": "Lò Văn Sơn"}))
	box.Edit("dossiers", id, values{"ChuHoSo": "Lò Thị Mài", "MaDoiTuong": "004196000123"})
	wantValues(t, view(t, box, id), values{
		"TenMe": "Lò Thị Mài", "SoDinhDanhMe": "004196000123", "TenCha": "Lò Văn Sơn", "SoDinhDanhCha": nil,
	})
}

func TestOddAnswersAreSavedAndFlagged(t *testing.T) {
	box := testkit.NewWorld(t).Box("00001")
	for _, c := range []struct {
		procedure string
		answers   values
		want      string
	}{
		{marriage, values{"NgaySinhVoChong": "2012-05-01"}, "partner-under-18"},
		{marriage, values{"NgaySinhVoChong": "2008-11-24"}, "partner-under-18"},
		{marriage, values{"NgaySinhVoChong": "2008-11-23", "GioiTinhVoChong": "nu"}, ""},
		{marriage, values{"NamSinhVoChong": int64(2007), "GioiTinhVoChong": "nam"}, "partner-groom-under-20"},
		{marriage, values{"NamSinh": int64(2012)}, "applicant-under-18"},
		{marriage, values{"NgaySinh": "2007-06-01", "GioiTinhVoChong": "nu"}, "applicant-groom-under-20"},
		{birth, values{"NamSinh": int64(2012)}, ""},
		{birth, values{"SoDinhDanhMe": "123"}, "identity-number"},
		{birth, values{"SoDinhDanhMe": "004 196 000 123", "SoDinhDanhCha": "Không có"}, ""},
		{birth, values{lines: []string{"Số định danh của mẹ: 123"}}, "identity-number"},
		{death, values{"NgayMat": "2027-03-01"}, "date-to-come"},
		{death, values{"NgayMat": "2026-11-23", "NamSinhNguoiMat": int64(1941)}, ""},
		{death, values{"NgayMat": "1940-11-23", "NamSinhNguoiMat": int64(1941)}, "died-before-born"},
		{pension, values{"NamSinh": int64(48)}, "year-of-birth"},
		{"1.012753", values{"DienTich": "hai sào", "SoBan": int64(0)}, "measure count"},
	} {
		var got []string
		for _, flag := range view(t, box, box.Create("dossiers", dossier(c.procedure, c.answers))).Flags {
			got = append(got, flag.Check)
			testkit.Equal(t, "advisory", flag.Advisory, true)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%v is flagged by %q, want %q", c.answers, got, c.want)
		}
	}
}

func deskOf(t *testing.T) (*reception.Desk, *testkit.Node) {
	w := testkit.NewWorld(t)
	box := w.Box("00001")
	return &reception.Desk{Engine: box, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: w.Now}, box
}

func TestYearOfBirthAloneIsKnownOnTheNextVisit(t *testing.T) {
	desk, box := deskOf(t)
	box.Create("dossiers", dossier(pension, values{"NamSinh": int64(1948)}))
	testkit.Equal(t, "born", testkit.Must(desk.People(t.Context(), "lo thi mai", 1))[0].Born, "1948")
}

func TestFeeFollowsFromProcedureAndAnswers(t *testing.T) {
	const unknown = -1
	desk, box := deskOf(t)
	dossiers, _ := desk.Pack().Collection("dossiers")
	want := func(amount int64, procedure string, answers values) {
		t.Helper()
		got := int64(unknown)
		if quote := testkit.Must(desk.Fee(dossiers, dossier(procedure, answers))); quote.Amount != nil {
			got = *quote.Amount
		}
		if got != amount {
			t.Errorf("%s with %v costs %d, want %d", procedure, answers, got, amount)
		}
	}
	onTime, late := values{"NgaySinhTre": "2026-09-24"}, values{"NgaySinhTre": "2026-09-23"}
	want(0, birth, onTime)
	want(unknown, birth, late)
	want(unknown, birth, nil)
	want(0, birth, values{"NgaySinhTre": "2026-01-01", "LyDoMienPhi": "Hộ nghèo"})
	want(8000, "2.000635", nil)
	want(24000, "2.000635", values{"SoBan": int64(3)})
	want(unknown, "2.000635", values{"SoBan": int64(-3)})
	want(14000, "2.000815", values{"SoTrang": int64(5), "SoBan": int64(2)})
	want(200000, "2.000815", values{"SoTrang": int64(500)})
	want(unknown, "KHAC", nil)
	want(unknown, "1.013978", nil) // The province sets the fee for a first land title, whatever the portal says.

	box.Create("own_procedures", values{"Ma": birth, "Ten": "Khai sinh", "Phi": "5.000 đồng"})
	box.Create("own_procedures", values{"Ma": "2.000635", "Ten": "Trích lục", "Phi": "4000"})
	box.Create("own_procedures", values{"Ma": death, "Ten": "Khai tử", "Phi": "5.000 đồng; trực tuyến giảm một nửa"})
	want(0, birth, onTime)
	want(5000, birth, late)
	want(12000, "2.000635", values{"SoBan": int64(3)})
	want(unknown, death, values{"NgayMat": "2026-01-01"})
}

func TestHouseholdsAreAskedTheSameAsOrganizationsForAFirstLandTitle(t *testing.T) {
	desk, _ := deskOf(t)
	household := testkit.Must(desk.Procedure("1.013978"))
	testkit.Equal(t, "the number of questions", len(household.Asks), 8)
	testkit.Equal(t, "the questions", household.Asks, testkit.Must(desk.Procedure("1.012753")).Asks)
	testkit.Equal(t, "the short name", household.Short, "Cấp sổ đỏ lần đầu")
}

func TestFirstLandTitleInFullWordsIsTheHouseholds(t *testing.T) {
	desk, _ := deskOf(t)
	const words = "cấp giấy chứng nhận quyền sử dụng đất lần đầu"
	for text, want := range map[string]string{words: "1.013978", words + " tổ chức": "1.012753"} {
		testkit.Equal(t, text, testkit.Must(desk.Procedures(text, 5))[0].Code, want)
	}
}

func TestFirstLandTitleIsFoundByItsShortNameAndNeedsNoSurvey(t *testing.T) {
	desk, _ := deskOf(t)
	first := testkit.Must(desk.Procedures("cap so do lan dau", 5))[0]
	testkit.Equal(t, "the first procedure", first.Code, "1.013978")
	testkit.Equal(t, "unsure", first.Unsure, false)
	survey := procedures.Paper{Name: "Mảnh trích đo bản đồ địa chính thửa đất (nếu có)", Optional: true}
	optional := slices.ContainsFunc(testkit.Must(desk.Procedure(first.Code)).Cases, func(c procedures.Case) bool {
		return slices.Contains(c.Papers, survey)
	})
	testkit.Equal(t, "the survey is optional", optional, true)
}

func TestSlipNamesNoHourForADeadlineWithoutOne(t *testing.T) {
	desk, _ := deskOf(t)
	dossiers, _ := desk.Pack().Collection("dossiers")
	day := time.Date(2026, 12, 30, 0, 0, 0, 0, desk.Pack().Zone())
	for after, want := range map[time.Duration]string{
		24*time.Hour - time.Millisecond: "trong ngày 30/12/2026",
		17 * time.Hour:                  "17:00 ngày 30/12/2026",
	} {
		slip := testkit.Must(desk.Slip(dossiers, values{"NgayHenTra": day.Add(after).UnixMilli()}, "apology", ""))
		testkit.Equal(t, "the promised time", slip.Values["due"], want)
	}
}
