package api

import (
	"fmt"
	"slices"
	"testing"
)

func TestExportedAnswersImportWithoutLossOrChange(t *testing.T) {
	b := staffed(t).signIn("chairman")
	typed := b.dossier("2026-12-04", fieldValues{
		"MaTTHC": "1.001193", "TenTTHC": "Khai sinh", "NamSinh": 1990,
		"TenTre": "Lò Văn Páo", "GioiTinhTre": "nam", "DanTocTre": "08",
		"NgaySinhTre": "2026-10-12", "SoDinhDanhMe": "004190000123",
	})
	b.dossier("2026-12-04", fieldValues{"MaTTHC": "1.000656", "TenTTHC": "Khai tử", "NoiDungKhai": []string{
		"Họ tên người mất: Vàng A Sử", "Ngày sinh người mất: 1941", "Ngày mất (dương lịch): mùng ba", "Nơi mất: để sau",
		"Quan hệ với người mất: con",
	}})
	byName := fieldValues{"sort": fieldValues{"field": "MaHoSo", "desc": false}}
	x := &oldExport{tab: b, t: t}
	x.xlsx, x.csv = b.exported("dossiers", "xlsx", byName), b.exported("dossiers", "csv", byName)
	rows := x.open()
	for heading, want := range map[string]string{
		"Năm sinh": "1990", "Giới tính của trẻ": "Nam", "Dân tộc của trẻ": "Mông", "Năm sinh người mất": "1941",
	} {
		column := slices.Index(rows[0], heading)
		if got := rows[1][column] + rows[2][column]; got != want {
			t.Errorf("the column %s has %q, want %q", heading, got, want)
		}
	}
	x.take(x.xlsx, onPage, nothingDone)
	x.take(x.csv, onPage, nothingDone)

	other := &oldExport{tab: staffed(t).signIn("chairman"), t: t}
	other.take(x.csv, onPage, "2 new, 0 changed, 0 held, 0 rejected")
	if again := other.exported("dossiers", "csv", byName); again != x.csv {
		t.Errorf("another office exports\n%s\nwant\n%s", again, x.csv)
	}

	row := slices.IndexFunc(rows, func(cells []string) bool { return slices.Contains(cells, "Lò Văn Páo") })
	x.take(rows.set(row, "Họ tên trẻ", "Lò Văn Pảo").saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	x.has(typed, "TenTre", "Lò Văn Pảo")
	if first := x.fresh(typed).Values["NoiDungKhai"].([]any)[0]; first != "Họ, chữ đệm, tên trẻ: Lò Văn Pảo" {
		t.Errorf("older programs read %q", first)
	}
}

func TestOddAnswersLowerTheQualityAndBlockNothing(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	bride := fieldValues{"MaTTHC": "1.000894", "NgaySinhVoChong": "2012-05-01", "NgayTiepNhan": "2026-10-20T02:00:00Z"}
	var before struct {
		Warnings []any
		Fee      *int64
	}
	b.ask("POST", "/api/v0/collections/dossiers/preview", fieldValues{"values": bride}).is(200).read(&before)
	if len(before.Warnings) != 1 || before.Fee == nil || *before.Fee != 0 {
		t.Errorf("got %+v, want one warning and no charge", before)
	}
	b.dossier("2026-12-04", bride)
	x := &oldExport{tab: b, t: t}
	list := "Mã hồ sơ,MaTTHC,Chủ hồ sơ,Ngày tiếp nhận,Số định danh của mẹ\n"
	for i, number := range []string{"123", "không có", "004190000123"} {
		list += fmt.Sprintf("A%d,1.001193,Lê Một,20/10/2026 09:00,%s\n", i, number)
	}
	x.take(list, onPage, "3 new, 0 changed, 0 held, 0 rejected")
	o.counts("2026-10", "dossiers.wrong=2 quality.right=50")
}
