package lists

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestHeadingsAreRecognisedByAllTheirWords(t *testing.T) {
	for role, headings := range map[Role]string{
		roleSerial:        "STT|Số TT|Thứ tự",
		roleHouseholdCode: "Mã hộ|Mã định danh hộ|Số hộ khẩu",
		roleName:          "Họ và tên|Họ tên đối tượng|Họ và tên người hưởng trợ cấp|Họ, chữ đệm và tên khai sinh",
		roleHead:          "Chủ hộ|Họ và tên chủ hộ|Họ tên của chủ hộ|Tên chủ hộ gia đình",
		roleRelation:      "QH với chủ hộ|Mối quan hệ|Quan hệ với chủ hộ 1. Chủ hộ 2. Vợ, chồng",
		roleBorn:          "Ngày, tháng, năm sinh|Sinh năm|Năm sinh của thành viên|Ngày sinh dd/mm/yyyy",
		roleSex:           "Giới tính|GT|Giới tính 1: Nam 2: Nữ",
		roleNumber:        "Số ĐDCN/CCCD|Số thẻ căn cước công dân|Mã định danh cá nhân|CMND 9 số",
		roleHamlet:        "Thôn, bản|Địa chỉ thường trú|Nơi ở hiện nay|Nơi đăng ký thường trú",
		roleClass:         "Phân loại hộ|Thuộc diện|Kết quả rà soát năm 2026",
		roleKind:          "Loại đối tượng|Loại trợ cấp|Chế độ đang hưởng",
		roleAmount:        "Số tiền|Mức trợ cấp hằng tháng (đồng)",
		roleFrom:          "Hưởng từ tháng|Thời gian bắt đầu hưởng",
		roleDied:          "Ngày chết|Ngày, tháng, năm mất|Đã chết|Năm mất|Ngày tử vong",
		roleStatus:        "Trạng thái|Tình trạng cư trú|Lý do giảm|Còn sống/đã chết",
		rolePhone:         "Điện thoại|Số điện thoại liên hệ|SĐT|Số ĐT|Điện thoại di động",
		roleEthnicity:     "Dân tộc|Thành phần dân tộc",
		"": "Dân tộc thiểu số|Điện thoại thông minh|SĐT trưởng thôn|Điện thoại người thân|DT|" +
			"Diện tích|Loại đất|Loại nhà ở|Nhóm máu|Giới thiệu|TT hôn nhân|Tình trạng hôn nhân|" +
			"Tình trạng nhà ở|Địa chỉ email|Địa chỉ nơi làm việc|Họ và tên cán bộ điều tra|Họ tên người khai thay|" +
			"Họ tên vợ|Năm sinh của con|Ngày hết hạn CCCD|Số tiền vay|Kết quả học tập|Mất sức|Ngày mất của chồng|" +
			"Tạm trú từ ngày|Số sổ đỏ|Học sinh năm học 2026|Số thành viên",
	} {
		for heading := range strings.SplitSeq(headings, "|") {
			if got := roleOfHeadings([]string{heading}); got != role {
				t.Errorf("%q means %q; want %q", heading, got, role)
			}
		}
	}
}

func TestColumnsUnderTheHeadsGroupAreAboutTheHead(t *testing.T) {
	var columns []imports.ListColumn
	for _, group := range []string{"Thông tin chủ hộ", "Thành viên trong hộ"} {
		for _, heading := range []string{"Họ và tên", "Năm sinh", "Giới tính", "Số CCCD"} {
			columns = append(columns, imports.ListColumn{Headings: []string{group, heading}})
		}
	}
	testkit.Equal(t, "with members", proposeRoles(columns),
		[]Role{roleHead, roleHeadBorn, roleHeadSex, roleHeadNumber, roleName, roleBorn, roleSex, roleNumber})
	testkit.Equal(t, "heads alone", proposeRoles(columns[:4]), []Role{roleHead, roleBorn, roleSex, roleNumber})
}

func TestAnUnknownHeadingThatBeginsLikeANameServesIfNoOtherDoes(t *testing.T) {
	for headings, want := range map[string][]Role{
		"Họ và tên đối tượng trợ giúp xã hội": {roleName},
		"Họ và tên hộ nghèo":                  {roleName},
		"Họ tên chủ hộ vay vốn":               {roleHead},
		"Chủ hộ|Họ và tên NCT":                {roleHead, roleName},
		"Họ và tên NCT|Họ và tên":             {"", roleName},
		"Họ tên vợ|Họ tên con|Họ và tên cán bộ điều tra|Họ tên trưởng thôn|Họ tên người khai thay": {"", "", "", "", ""},
	} {
		var columns []imports.ListColumn
		for heading := range strings.SplitSeq(headings, "|") {
			columns = append(columns, imports.ListColumn{Headings: []string{heading}})
		}
		testkit.Equal(t, headings, proposeRoles(columns), want)
	}
}
