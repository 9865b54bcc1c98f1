package staff

import (
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnUntidyWorkbookIsReadWithTheCauseOfEachUnusableRow(t *testing.T) {
	book := excelize.NewFile()
	for i, line := range []string{
		"ỦY BAN NHÂN DÂN XÃ BẢO LÂM", "|DANH SÁCH CÁN BỘ, CÔNG CHỨC", "",
		"STT|Họ và tên||Năm sinh|Chức vụ|Chức vụ Đảng",
		"I|Lãnh đạo",
		"1|HOÀNG VĂN|MẪU|1975|Chủ tịch UBND|Phó Bí thư",
		"2|Đ/c Lò  Thị|Thử|1980|Phó CT",
		"3|h'bia|niê|1990|Công chức VH-XH",
		"4|Ma Thị|Hoa|1991|Văn thư",
		"5|Ma Thị|Hoa|1995|Văn thư",
		"6|Ma Thị|Hoa|1995|Văn thư",
		"7|||1970|Kế toán",
		"8|Nguy?n V?n|Nam|1970|Kế toán",
		"9|Lý Văn|0912345678|1970|Kế toán",
		"10|Sùng A|Mẫu|1965|Bảo vệ",
		"11",
	} {
		var cells []any
		for text := range strings.SplitSeq(line, "|") {
			cells = append(cells, text)
		}
		testkit.Check(t, book.SetSheetRow("Sheet1", testkit.Must(excelize.CoordinatesToCellName(1, i+1)), &cells))
	}
	testkit.Check(t, book.MergeCell("Sheet1", "B4", "C4"))
	rows := newOffice(t, testkit.NewWorld(t), baoLam).preview(testkit.Must(book.WriteToBuffer()).String())
	testkit.Equal(t, "rows", describe(rows), `Lãnh đạo||unusable: it seems a heading, total or signature
Hoàng Văn Mẫu|Chủ tịch UBND|new [lanh-dao]
Lò Thị Thử|Phó CT|new [lanh-dao]
H'Bia Niê|Công chức VH-XH|new [chuyen-mon]
Ma Thị Hoa|Văn thư|new [mot-cua] namesake
Ma Thị Hoa|Văn thư|new [mot-cua] namesake
Ma Thị Hoa|Văn thư|unusable: it repeats row 10
|Kế toán|unusable: the name is missing
Nguy?n V?n Nam|Kế toán|unusable: letters were lost; save it as .xlsx
Lý Văn 0912345678|Kế toán|unusable: the name has digits or signs
Sùng A Mẫu|Bảo vệ|new`)
}

func TestColumnsAreFoundByTheirUsualHeadings(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	for file, want := range map[string]string{
		"TT;Họ đệm;Tên;Chức danh\n1;Lò Thị;Thử;Kế toán\n":                "Lò Thị Thử|Kế toán|new [chuyen-mon]",
		"HO VA TEN,CHUC VU,Vai trò\nLò Thị Thử,Kế toán,Quản trị\n":       "Lò Thị Thử|Kế toán|new [quan-tri]",
		"Họ tên cán bộ (ghi rõ),Chức vụ hiện nay\nLò Thị Thử,PCT UBND\n": "Lò Thị Thử|PCT UBND|new [lanh-dao]",
		"Họ tên,Chức vụ,Đơn vị\nLò Thị Thử,Chủ tịch,Hội Nông dân\n":      "Lò Thị Thử|Chủ tịch|new",
		"Họ và tên\nLò Thị Thử\n":                                        "Lò Thị Thử||new",
	} {
		testkit.Equal(t, file, describe(o.preview(file)), want)
	}
	_, err := o.Preview(t.Context(), []byte("Thôn,Số hộ\nNà Pồng,40\n"))
	testkit.Refused(t, "a list without names", err, node.Invalid)
}

func TestOnlyTheCommitteesChairsAreProposedAsLeaders(t *testing.T) {
	for want, posts := range map[string]string{
		"lanh-dao":   "Chủ tịch|PHÓ CHỦ TỊCH UBND XÃ|Phó Bí thư, Chủ tịch UBND|PCT|Q. Chủ tịch|P.CT",
		"mot-cua":    "Văn thư|Công chức Bộ phận Một cửa|Giám đốc Trung tâm Phục vụ hành chính công|CV TTPVHCC",
		"chuyen-mon": "Công chức VH-XH|CC Tư pháp - Hộ tịch|Trưởng phòng Kinh tế|Chánh Văn phòng HĐND và UBND",
		"": "Chủ tịch Hội LHPN|Phó CT HĐND|Chủ tịch UBMTTQ|Bí thư Đảng ủy|Nguyên Chủ tịch UBND|Lái xe|" +
			"Giúp việc Chủ tịch UBND|Quản trị mạng|",
	} {
		for post := range strings.SplitSeq(posts, "|") {
			testkit.Equal(t, post, strings.Join(proposeRoles(testkit.Pack(t), "", post, "", nil), ","), want)
		}
	}
}
