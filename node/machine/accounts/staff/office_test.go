package staff

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/testkit"
)

const staff = `Họ và tên,Chức vụ
NONG THI LAN,Công chức Văn phòng
Hoàng Văn Mẫu,Chủ tịch UBND
Ma Thị Hoa,Văn thư
Ma Thị Hoa,Kế toán
Ma Thị Hòa,Kế toán
`

func TestAcceptAddsTheChosenPeopleLikeSingleOfficers(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	var announced []string
	o.Officers().BeforeChange = func(_ context.Context, c officers.Change) error {
		announced = append(announced, c.After.ID)
		return nil
	}
	rows := o.preview(staff)
	rows[2].Add, rows[3].Roles = false, []string{"mot-cua"}
	testkit.Equal(t, "added", o.accept(rows), "[hoang-van-mau ma-thi-hoa ma-thi-hoa-2]")
	testkit.Equal(t, "announced", announced, "[nong-thi-lan hoang-van-mau ma-thi-hoa ma-thi-hoa-2]")
	testkit.Equal(t, "audit events", len(testkit.Must((&audit.Log{Engine: o.Unfiltered}).List())), 4)
	for id, want := range map[string]string{
		founder.ID:   "Nông Thị Lan, Công chức Văn phòng [quan-tri] []",
		"ma-thi-hoa": "Ma Thị Hoa, Kế toán [mot-cua] [delete deleted]",
	} {
		f := testkit.Must(o.Officers().Find(id))
		testkit.Equal(t, id, fmt.Sprintf("%s, %s %v %v", f.Name, f.Post, f.Roles, f.Withheld), want)
	}
	testkit.Equal(t, "added by the same request", o.accept(rows), "[]")
	testkit.Equal(t, "the same file again", describe(o.preview(staff)), `Nong Thi Lan|Công chức Văn phòng|present
Hoàng Văn Mẫu|Chủ tịch UBND|present
Ma Thị Hoa|Văn thư|new [mot-cua] namesake
Ma Thị Hoa|Kế toán|present namesake
Ma Thị Hòa|Kế toán|present`)
}

func TestAnInterruptedAcceptIsFinishedByRepeatingIt(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	o.Officers().BeforeChange = func(_ context.Context, c officers.Change) error {
		if c.After.Post == "Kế toán" {
			return testkit.ErrInterrupted
		}
		return nil
	}
	rows := o.preview(staff)
	if _, err := o.Accept(t.Context(), founder, rows); !errors.Is(err, testkit.ErrInterrupted) {
		t.Fatalf("got %v, want the interruption", err)
	}
	o.Officers().BeforeChange = nil
	testkit.Equal(t, "added", o.accept(rows), "[ma-thi-hoa-2 ma-thi-hoa-3]")
}

func TestAnOfficerWhoHasLeftIsNotBroughtBackByAList(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	gone := officers.Officer{Name: "Hoàng Văn Mẫu", Roles: []string{"lanh-dao"}, Left: "2026-01-01"}
	testkit.Must(o.Officers().Add(t.Context(), "", gone))
	rows := o.preview(staff)[1:2]
	testkit.Equal(t, "row", describe(rows), "Hoàng Văn Mẫu|Chủ tịch UBND|left")
	rows[0].State, rows[0].Add = stateNew, true
	testkit.Equal(t, "added", o.accept(rows), "[]")
}

func TestAListThatCannotBeAddedWholeAddsNobody(t *testing.T) {
	o := newOffice(t, testkit.NewWorld(t), baoLam)
	rows := o.preview(staff)
	rows[4].Roles = nil
	_, err := o.Accept(t.Context(), founder, rows)
	testkit.Refused(t, "a person without a role", err, node.Invalid)
	for rows = rows[1:2]; len(rows) < auth.MaxOfficers; {
		rows = append(rows, rows[0])
	}
	_, err = o.Accept(t.Context(), founder, rows)
	testkit.Refused(t, "too many people", err, node.TooLarge)
	testkit.Equal(t, "officers", len(testkit.Must(o.Officers().List())), 1)
}

func TestAnOfficeHoldsBackOtherCommunesOfTheProvincesFile(t *testing.T) {
	rows := newOffice(t, testkit.NewWorld(t), lyBon).preview(allCommunes)
	testkit.Equal(t, "rows", describe(rows[1:]), `Ma Thị Hoa|Văn thư|unusable: the row belongs to another commune
Ma Thị Hoa|Văn thư|new [mot-cua]
Lý Văn Mẫu|Kế toán|unusable: the province has no such commune; check the accents, or write its present name or its code`)
}
