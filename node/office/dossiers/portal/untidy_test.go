package portal_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/testkit"
)

// others are two dossiers that were received before and after those of the other lists.
const others = "H04.1-261102-0001,Vi Thị Lan,Việc lạ,02/11/2026 08:00,Đang xử lý\n" +
	"H04.1-261128-0001,Ma Văn Bé,Việc lạ,28/11/2026 08:00,Đang xử lý"

func TestARowWithoutItsOwnCodeIsLeftOutUntilItsListIsCorrected(t *testing.T) {
	_, rest, _ := strings.Cut(mai, ",")
	for name, rows := range map[string][]string{
		"no official code in the list": {"B-001," + rest},
		"another person's code":        {working, working, code + "," + rest},
	} {
		t.Run(name, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.drop(rows...)
			m.drop(rows...)
			testkit.Equal(t, "October and November", []int{m.leftOut("2026-10"), m.leftOut("2026-11")}, "[0 1]")
			m.drop(others)
			testkit.Equal(t, "after a list of other dossiers", m.leftOut("2026-11"), 1)
			m.drop(working, mai)
			testkit.Equal(t, "after the corrected list", m.leftOut("2026-11"), 0)
		})
	}
}

func TestADoubtfulRowIsLeftOutUntilItIsAddedOrUnticked(t *testing.T) {
	added, unticked, _ := newMachines(t)
	for _, m := range []*machine{added, unticked} {
		m.receive(nil)
		m.remove()
		m.drop(working, mai)
		testkit.Equal(t, "without an answer", m.leftOut("2026-11"), 1)
	}
	added.apply(added.preview(nil, working), nil, 2)
	unticked.Choices.Sheets = listrows.Choices{{LeaveRows: []int{2}}}
	unticked.drop(working, mai)
	testkit.Equal(t, "with one", []int{added.leftOut("2026-11"), unticked.leftOut("2026-11")}, "[0 0]")
}

func TestAListOfOtherDossiersDoesNotMakeANewEditionOlder(t *testing.T) {
	m, _, _ := newMachines(t)
	m.drop(others)
	testkit.Equal(t, "a list that shares nothing is older", m.preview(nil, working, mai).Older, false)
	m.drop(working, mai)
	p := m.preview(nil, finished, strings.Replace(mai, "30/11", "27/11", 1))
	testkit.Equal(t, "its next edition is older", p.Older, false)
	testkit.Equal(t, "importing that", m.apply(p, nil), "0 added, 2 updated")
	testkit.Equal(t, "the lists' reach", m.reach(), "28/11 08:00")
	p = m.preview(nil, working, mai)
	testkit.Equal(t, "the first edition again", []any{p.Older, m.apply(p, nil)}, "[true 0 added, 0 updated]")
}

func TestAProceduresCodeIsReadBeforeItsName(t *testing.T) {
	for _, cell := range []string{"1.001193 - Giấy cho trẻ", "[1.001193.000.00.00.H14] Giấy cho trẻ"} {
		t.Run(cell, func(t *testing.T) {
			m, _, _ := newMachines(t)
			m.drop(strings.Replace(working, "Đăng ký khai sinh", cell, 1))
			testkit.Equal(t, "read", append(m.column("MaTTHC"), m.column("TenTTHC")...), "[1.001193 Giấy cho trẻ]")
		})
	}
}

func TestAGroupsHeadingIsOfferedAsAColumn(t *testing.T) {
	m, laptop, _ := newMachines(t)
	list := "STT,Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày nhận,Trạng thái\nI,%s,,,,\n1," +
		strings.Replace(others, "\n", "\n2,", 1)
	m.Choices.Sheets = listrows.Choices{}
	p := m.read(fmt.Sprintf(list, "Lĩnh vực đất đai"))
	testkit.Equal(t, "it is asked about", slices.Contains(p.Preview.Lacking, "MaLinhVuc"), true)
	m.apply(p, nil)
	m.Choices.Columns = map[string]string{"+1": "MaLinhVuc"}
	m.apply(m.read(fmt.Sprintf(list, "Lĩnh vực đất đai")), nil)
	testkit.Equal(t, "sectors", m.column("MaLinhVuc"), "[Lĩnh vực đất đai Lĩnh vực đất đai]")
	laptop.Choices.Columns = map[string]string{"+1": "MaDonViTiepNhan"}
	testkit.Equal(t, "another commune's rows", len(laptop.read(fmt.Sprintf(list, "UBND xã Bảo Lạc")).Missing), 0)
	laptop.Choices.Columns = map[string]string{"+1": "TenTTHC", "D": ""}
	laptop.apply(laptop.read(fmt.Sprintf(list, "Đăng ký khai sinh")), nil)
	testkit.Equal(t, "procedures", laptop.column("MaTTHC"), "[1.001193 1.001193]")
}

func TestAWrongOrMissingEndingIsPointedOut(t *testing.T) {
	empty, known, _ := newMachines(t)
	known.drop(working)
	for _, m := range []*machine{empty, known} {
		for row, want := range map[string]string{
			strings.Replace(finished, "24/11", "02/11", 1): "before it was received",
			mau + "Đã giải quyết":                          "has no day for that",
		} {
			if got := m.preview(nil, row).Remarks; len(got) != 1 || !strings.Contains(got[0].Reason.EN, want) {
				t.Errorf("got the remarks %v, want %q", got, want)
			}
		}
		testkit.Equal(t, "an ending on the day of receipt", m.preview(nil, mau+"Đã trả,,23/11/2026").Remarks, "[]")
	}
}

func TestAnUnknownColumnIsAskedAboutWhileReportsLackOne(t *testing.T) {
	m, _, _ := newMachines(t)
	m.Choices.Sheets = listrows.Choices{}
	list := "Mã hồ sơ,Chủ hồ sơ,Thủ tục,Ngày nhận,Bước hiện tại,Lệ phí\n" + mau + "Treo,30000\n"
	testkit.Equal(t, "it is asked", slices.Contains(m.read(list).Preview.Lacking, "TrangThaiHoSo"), true)
	m.Choices.Columns = map[string]string{"E": "TrangThaiHoSo"}
	testkit.Equal(t, "once it is chosen", slices.Contains(m.read(list).Preview.Lacking, "TrangThaiHoSo"), false)
}
