package staff

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/listcases"
)

func TestUntidyLists(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	var chosen listrows.Choices
	listcases.Run(t, listcases.Importer{
		Choose:   func(c listrows.Choices) { chosen = c },
		Headings: "Họ và tên|Chức vụ|Phụ cấp", Between: func(int) string { return "Văn thư" }, Number: 500,
		Read: func(t *testing.T, file []byte) (names []string, said string, err error) {
			list, err := o.Preview(t.Context(), file, chosen...)
			for _, row := range list.Rows {
				if row.Add {
					names = append(names, row.Name)
				}
			}
			return names, fmt.Sprint(list.Warnings, list.Notes), err
		},
	})
}

func ticked(rows []StaffRow) (all []string) {
	for _, row := range rows {
		if row.Add {
			all = append(all, fmt.Sprint(row.Name, row.Roles))
		}
	}
	return all
}

func TestInDoubtNobodyGetsARole(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	testkit.Must(o.Officers().Add(t.Context(), "", officers.Officer{Name: "Ma Thị Hòa", Roles: []string{"mot-cua"}}))
	const onlyTheChair = "[Lò Văn Thử[lanh-dao]]"
	for name, want := range map[string]string{
		"association-chair-as-leader": onlyTheChair, "retired-officer": onlyTheChair, "hidden-officer": onlyTheChair,
		"officer-tone-mark": "[]", "post-under-payroll-heading": "[Lò Văn Thử[lanh-dao] Ma Văn Hai[mot-cua]]",
	} {
		rows := o.preview(string(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))))
		testkit.Equal(t, name, ticked(rows), want)
	}
	rows := o.preview("STT;Họ và tên;Chức vụ\nI;Đang công tác;\n1;Lò Văn Thử;Chủ tịch xã\n" +
		"II;Cán bộ đã nghỉ hưu;\n1;Ma Văn Hai;Chủ tịch UBND\n")
	testkit.Equal(t, "below a section", ticked(rows), onlyTheChair)
	testkit.Equal(t, "the reason", rows[len(rows)-1].Doubt.EN, "the list notes “Cán bộ đã nghỉ hưu”")
}

func TestOnlyTheCommitteesPresentChairsAreLeaders(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	const header, chair = "STT;Họ và tên;Chức vụ", "\n1;Lò Văn Thử;Chủ tịch UBND xã"
	for _, file := range []string{
		header + chair + "\n2;Ma Văn Hai;Bí thư, nguyên Chủ tịch UBND\n3;Ma Văn Ba;Chủ tịch UBND xã (cũ)" +
			"\n4;Ma Văn Tư;Dự kiến Phó Chủ tịch UBND\n5;Ma Văn Năm;Phó Chủ tịch UBND tỉnh\n6;Ma Văn Sáu;Trợ lý " +
			"Chủ tịch UBND",
		header + "\nI;Lãnh đạo;\n1;Lò Văn Thử;Chủ tịch\nII;Hội Cựu chiến binh;\n1;Ma Văn Hai;Chủ tịch",
		header + "\n;Khối chính quyền;\n1;Lò Văn Thử;Chủ tịch\n;Khối đoàn thể;\n2;Ma Văn Hai;Phó Chủ tịch",
		"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM;;\n" + header + "\n1;Lò Văn Thử;Chủ tịch",
		"DANH SÁCH BAN CHẤP HÀNH HỘI NÔNG DÂN;;\n" + header + chair + "\n2;Ma Văn Hai;Chủ tịch",
		header + ";Đơn vị" + chair + ";\n2;Ma Văn Hai;Chủ tịch;CCB",
		header + ";Đã nghỉ" + chair + ";không\n2;Ma Văn Hai;Chủ tịch UBND;x",
		header + ";Ngày nghỉ hưu" + chair + ";\n2;Ma Văn Hai;Chủ tịch UBND;01/07/2025",
		header + ";Thời điểm nghỉ hưu" + chair + ";2040",
		header + ";Ghi chú" + chair + ";Kiêm bí thư\n2;Ma Văn Hai;PCT UBND;Nghỉ theo NĐ 178\n3;Ma Văn Ba;PCT " +
			"UBND;Luân chuyển",
		header + chair + "\nII;Nghỉ theo Nghị định 178;\n2;Ma Văn Hai;Chủ tịch UBND",
		header + chair + "\nII;Cán bộ hưu trí;\n2;Ma Văn Hai;Chủ tịch UBND",
		header + chair + "\nII;Các tổ chức chính trị - xã hội;\n2;Ma Văn Hai;Chủ tịch",
		header + chair + "\n2;Ma Văn Hai;Chủ tịch UBND nhiệm kỳ 2016-2021",
		header + ";Ghi chú" + chair + ";\n2;Ma Văn Hai;PCT UBND;hưu\n3;Ma Văn Ba;PCT UBND;Chờ phê chuẩn" +
			"\n4;Ma Văn Tư;Văn thư;Hết hợp đồng",
	} {
		testkit.Equal(t, file, ticked(o.preview(file+"\n")), "[Lò Văn Thử[lanh-dao]]")
	}
	for _, title := range []string{"DANH SÁCH QUY HOẠCH CÁN BỘ", "DANH SÁCH NGUYÊN LÃNH ĐẠO XÃ"} {
		testkit.Equal(t, title, ticked(o.preview(title+";;\n"+header+chair+"\n")), "[]")
	}
	testkit.Equal(t, "by former posts", ticked(o.preview(header+" trước sắp xếp"+chair+"\n")), "[]")
}

func TestOtherFormatsAndLayoutsAreReadOrRefusedWithAdvice(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	for name, want := range map[string]string{
		"xml-comment-and-cdata.xls": "[Lò Văn Thử[lanh-dao] Ma Văn Hai[mot-cua]]",
		"web-archive.xls":           "save it as .xlsx", "officers-side-by-side.xlsx": "move the right half",
	} {
		list, err := o.Preview(t.Context(), testkit.Must(os.ReadFile("testdata/"+name)))
		if got := fmt.Sprint(ticked(list.Rows), err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestAFurtherSheetGivesNoRoleUntilSheTakesIt(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	const header = "STT|Họ và tên|Chức vụ"
	file := listcases.Workbook(t, header, "1|Lò Văn Thử|Văn thư", "#2019", header, "1|Ma Văn Hai|Chủ tịch UBND xã",
		"#Khác", "STT|Đồng chí|Chức vụ", "1|Ma Văn Ba|Văn thư")
	list := testkit.Must(o.Preview(t.Context(), file))
	testkit.Equal(t, "unasked", ticked(list.Rows), "[Lò Văn Thử[mot-cua]]")
	said := fmt.Sprint(list.Notes)
	if !strings.Contains(said, "“Sheet1” is read") || !strings.Contains(said, "“2019”") {
		t.Errorf("it says %s", said)
	}
	list = testkit.Must(o.Preview(t.Context(), file, listrows.Choices{
		{Name: "Sheet1", Take: new(false)}, {Name: "2019", Take: new(true)}, {Name: "Khác", Take: new(true)},
	}...))
	testkit.Equal(t, "as chosen", ticked(list.Rows), "[Ma Văn Hai[lanh-dao] Ma Văn Ba[mot-cua]]")
}
