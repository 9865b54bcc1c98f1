package staff

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestTitlesAndNotesAreNoPartOfAName(t *testing.T) {
	for cell, want := range map[string]string{
		"Ông Nguyễn Văn A":             "Nguyễn Văn A",
		"Ông Trần Quốc Mẫu":            "Trần Quốc Mẫu",
		"ÔNG HOÀNG VĂN MẪU":            "Hoàng Văn Mẫu",
		"Ông Ông Văn Mẫu":              "Ông Văn Mẫu",
		"Ông: Lục Mẫu":                 "Lục Mẫu",
		"Ông (Bà) Lò Thị Thử":          "Lò Thị Thử",
		"Ông/Bà Lò Thị Thử":            "Lò Thị Thử",
		"Bà Văn Thị Thử":               "Văn Thị Thử",
		"Bà H'Bia Niê":                 "H'Bia Niê",
		"Bà LÒ THỊ THỬ (kiêm nhiệm)":   "Lò Thị Thử",
		"Đ/c Lò Thị Thử [từ 1/7/2025]": "Lò Thị Thử",
		"Đ/C.Lò Thị Thử":               "Lò Thị Thử",
		"Ð/c Lò Thị Thử":               "Lò Thị Thử",
		"Đc Lò Thị Thử":                "Lò Thị Thử",
		"Đồng chí: Ông Văn Mẫu":        "Ông Văn Mẫu",
		"(chưa có)":                    "",
	} {
		name, _ := tidyName(cell)
		testkit.Equal(t, cell, name, want)
	}
}

func TestAWordThatMayBeAFamilyNameStays(t *testing.T) {
	for _, cell := range []string{
		"Ông Văn Tùng", "Ông Thị Thu Hà", "Ông Thị Văn Anh", "Ông Ngọc Minh Anh", "Ông Hoàng Minh Anh", "Ông Lê Na",
		"Ông Mẫu", "Bá Văn Mẫu", "Bá Nguyễn Minh Anh", "Bà Thị Thử", "Bàn Văn Mẫu", "Đồng Văn Mẫu",
	} {
		name, _ := tidyName(cell)
		testkit.Equal(t, cell, name, cell)
	}
}

func TestNamesakesWhoDifferOnlyInANoteAreTwoPeople(t *testing.T) {
	rows := newOffice(t, testkit.NewWorld(t), baoLam).preview(
		"Họ và tên,Chức vụ\nMa Thị Hoa (A),Văn thư\nMa Thị Hoa (B),Văn thư\nBà Ma Thị Hoa (B),Văn thư\n")
	testkit.Equal(t, "rows", describe(rows), `Ma Thị Hoa|Văn thư|new [mot-cua] namesake
Ma Thị Hoa|Văn thư|new [mot-cua] namesake
Ma Thị Hoa|Văn thư|unusable: it repeats row 3`)
}
