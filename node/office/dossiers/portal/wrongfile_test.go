package portal_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
)

func TestAFileWithoutThePortalsCodesIsRefusedOnceWithItsCause(t *testing.T) {
	m, _, _ := newMachines(t)
	m.click(m.preview(nil, working))
	for list, cause := range map[string]string{
		"Họ và tên,Chức vụ\nHoàng Văn Chủ,Chủ tịch UBND\nLý Thị Hai,Chuyên viên\n":  "isn't a list of dossiers",
		"Mã biên nhận,Người nộp\nHKD-2026-001,Lò Mí Páo\nHKD-2026-002,Vi Thị Lan\n": "codes of its own",
	} {
		m.Choices.Sheets = listrows.Choices{}
		_, err := m.Plan(t.Context(), []byte(list), nil)
		if node.CodeOf(err) != node.Invalid || !strings.Contains(err.Error(), cause) {
			t.Errorf("got %v, want a refusal that says %q", err, cause)
		}
	}
	want(t, "mistyped codes in a familiar list", m.preview(nil, "H4"+mai[3:], "H4"+working[3:]).Rejected, 2)
}

func TestTheAnswersAboutAFileStayIfAllItsRowsAreSkipped(t *testing.T) {
	m, _, _ := newStaffedMachines(t)
	m.click(m.preview(nil, working))
	const list = "Số hồ sơ;Người nộp;Tên thủ tục;Ngày nhận;Cán bộ xử lý\n" +
		"H04.1-261124-0900;Vi Thị Lan;Việc lạ;24/11/2026;Vàng A Ba\n"
	m.System, m.Skip, m.Choices.Columns = "Nội vụ", []int{2}, map[string]string{"E": "GiaoCho"}
	m.click(m.read(list))
	p := m.read(list)
	want(t, "skipped rows", len(p.Skipped), 1)
	want(t, "the source is new", p.NewSystem, false)
	want(t, "questions", questionsIn(p), 0)
}
