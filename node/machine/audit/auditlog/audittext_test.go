package auditlog

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEveryKindHasASentenceForAnySubject(t *testing.T) {
	pack := testkit.Pack(t)
	var kinds []string
	for _, item := range pack.CodeLists[audit.Kinds].Items {
		kinds = append(kinds, item.Code)
		for _, about := range []string{"", "Máy 2", "hai\ndòng $1 %s"} {
			got := Sentence(pack, audit.Act{Kind: item.Code, By: "Lan", About: about})
			if !strings.HasPrefix(got.VI, "Lan đã ") || got.VI == got.EN || strings.Contains(got.EN, "doesn't know") {
				t.Errorf("%s about %q has no sentence: %v", item.Code, about, got)
			}
		}
	}
	slices.Sort(kinds)
	testkit.Equal(t, "kinds with wordings", strings.Join(slices.Sorted(maps.Keys(wordings)), " "), strings.Join(kinds, " "))
}

func TestStoredSubjectsBecomeSentences(t *testing.T) {
	pack := testkit.Pack(t)
	for _, c := range []struct{ kind, about, vi, en string }{
		{audit.Export, "Hồ sơ: 2 dòng, xlsx",
			"đã xuất 2 dòng của “Hồ sơ” ra tệp", "exported 2 rows of “Hồ sơ” to a file"},
		{audit.Export, "Hồ sơ: 1 dòng, docx",
			"đã xuất 1 dòng của “Hồ sơ” ra tệp", "exported 1 row of “Hồ sơ” to a file"},
		{audit.Export, "e-mail, webhook", "đã đổi nơi nhận cảnh báo", "changed where alarms are sent"},
		{audit.Export, "vungxa dump", "đã xuất toàn bộ dữ liệu", "exported all the data"},
		{audit.Join, "vungxa join yes", "đã đồng ý kết nối với cấp trên", "agreed to join the level above"},
		{audit.Join, "Trung ương", "đã kết nối cơ quan với Trung ương", "connected the office to Trung ương"},
		{audit.Certify, "3", "đã chứng nhận 3 văn phòng", "certified 3 offices"},
		{audit.Certify, "vungxa province member remove",
			"đã bỏ một máy chủ", "removed a server"},
		{audit.Update, "back 1.3.0", "đã thu hồi bản 1.3.0", "withdrew release 1.3.0"},
		{audit.Update, "withdraw 1.3.0", "đã thu hồi bản 1.3.0", "withdrew release 1.3.0"},
		{audit.Invite, "38 xã", "đã mời 38 xã kết nối", "invited 38 communes to connect"},
		{audit.DailyBackup, "− /mnt/usb", "đã thôi tự sao lưu hằng ngày vào /mnt/usb", "turned off daily backups to /mnt/usb"},
		{audit.Failed, "vungxa backup", "đã thử sao lưu dữ liệu nhưng không thành công", "failed to back up the data"},
		{audit.CommandRefused, "vungxa export", "đã thử xuất dữ liệu nhưng bị từ chối vì sai mật khẩu hoặc mã",
			"tried to export data, but gave a wrong password or token"},
		{audit.Command, "vungxa kpi", "đã chạy lệnh “vungxa kpi”", "ran the command “vungxa kpi”"},
		{audit.Command, "vungxa tokens", "đã thao tác với mã truy cập", "worked on the access tokens"},
		{audit.OfficerCode, "vungxa signin: Hoa", "đã cấp đường dẫn đăng nhập cho Hoa", "gave Hoa a link to sign in"},
		{audit.OfficerCode, "hoa, Máy 2", "đã cấp mã cho cán bộ “hoa” đăng nhập trên máy “Máy 2”",
			"gave the officer “hoa” a code to sign in on the machine “Máy 2”"},
		{audit.Officer, "Hoa: mot-cua, lanh-dao −delete (theo lĩnh vực)",
			"đã giao cho cán bộ Hoa vai trò Một cửa, Lãnh đạo; không được xóa hồ sơ; chỉ xem lĩnh vực của mình",
			"gave Hoa the role of One-stop officer, Leader; may not delete records; sees only their own fields of work"},
		{audit.Officer, "Hoa: mot-cua −fee, 2026-11-23", "đã ghi cán bộ Hoa (Một cửa) thôi làm việc từ ngày 23/11/2026",
			"recorded that Hoa (One-stop officer) stops working here on 23/11/2026"},
		{audit.Officer, "vungxa kpi: lanh-dao",
			"đã giao cho cán bộ vungxa kpi vai trò Lãnh đạo", "gave vungxa kpi the role of Leader"},
		{audit.Register, "Sổ hộ nghèo (2)",
			"đã ban hành phiên bản 2 của sổ “Sổ hộ nghèo”", "issued version 2 of the register “Sổ hộ nghèo”"},
		{audit.OpenData, "Thu hồi 0a1b2c", "đã thu hồi dữ liệu mở đã công bố", "withdrew the published open data"},
		{audit.Block, "Máy $1 %s", "đã chặn máy “Máy $1 %s”", "blocked the machine “Máy $1 %s”"},
		{"newer", "Máy 2", "đã làm một việc mà phiên bản này chưa biết (newer Máy 2)",
			"did something that this version doesn't know (newer Máy 2)"},
	} {
		got := Sentence(pack, audit.Act{Kind: c.kind, By: "Lan", About: c.about})
		testkit.Equal(t, c.about, got, node.Text{VI: "Lan " + c.vi + ".", EN: "Lan " + c.en + "."})
	}
}

func TestASentenceSaysWhenNoOfficerIsKnown(t *testing.T) {
	for by, want := range map[string]string{
		"console:root": "Someone using the computer's account “root” backed up the data.",
		"":             "The program noticed that someone backed up the data.",
	} {
		got := Sentence(testkit.Pack(t), audit.Act{Kind: audit.Backup, By: by, About: "vungxa backup"})
		testkit.Equal(t, by, got.EN, want)
	}
}

func TestTheCentresAnswerIsNotToldAsASecondRequest(t *testing.T) {
	got := Sentence(testkit.Pack(t), audit.Act{Kind: audit.Join, About: "Trung ương"})
	if want := "The centre accepted the province."; got.EN != want {
		t.Errorf("got %q, want %q", got.EN, want)
	}
}

func TestOnlyTheProgramsOwnReasonsAreTranslated(t *testing.T) {
	for why, want := range map[string]string{
		"":                                      "",
		"Mất ở bến xe":                          "Mất ở bến xe",
		"mã của tỉnh":                           "With a code from the province",
		"vungxa run: off, 2026-11-23T08:00:00Z": "Done while the program was stopped, and recorded at its next start",
	} {
		testkit.Equal(t, why, Reason(audit.Act{Why: why}).EN, want)
	}
}

func TestEventsThatTheCentreSharesWithProvincesNameNoCommunes(t *testing.T) {
	for kind := range wordings {
		for _, about := range []string{"vungxa province invite", "Tạo khóa tiếp nhận", "Thu hồi khóa tiếp nhận"} {
			got := Sentence(testkit.Pack(t), audit.Act{Kind: kind, By: "Lan", About: about})
			recognized := !strings.Contains(got.EN, about)
			if recognized && (strings.Contains(got.EN, "commune") || strings.Contains(got.VI, "xã")) {
				t.Errorf("%s %q reads %v", kind, about, got)
			}
		}
	}
}
