package stafflist

import (
	"fmt"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/internal/testkit/listcases"
	"github.com/vungxa/vungxa/node/officers"
)

func TestUntidyLists(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	listcases.Run(t, listcases.Importer{
		Headings: "Họ và tên|Chức vụ|Phụ cấp", Between: func(int) string { return "Văn thư" }, Number: 500,
		Read: func(t *testing.T, file []byte) (names []string, said string, err error) {
			list, err := o.Preview(t.Context(), file)
			for _, row := range list.Rows {
				if row.Add {
					names = append(names, row.Name)
				}
			}
			return names, fmt.Sprint(list.Notes), err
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
	testkit.Must(o.Officers.Add(t.Context(), "", officers.Officer{Name: "Ma Thị Hòa", Roles: []string{"mot-cua"}}))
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
