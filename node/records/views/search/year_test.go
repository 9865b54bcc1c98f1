package search_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAYearFindsItsRecordsAndThoseThatMentionIt(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	newYear := time.Date(2025, time.January, 1, 0, 0, 0, 0, testkit.Pack(t).Zone())
	const marriage = "Đăng ký kết hôn"
	for name, d := range map[string]struct {
		what, phone string
		at          time.Time
	}{
		"Lò An":      {marriage, "0900000001", newYear.Add(-time.Second)},
		"Cơ Lâu Ba":  {marriage, "0900000001", newYear},
		"Lò Chi":     {marriage, "0900000001", newYear.AddDate(1, 0, 0).Add(-time.Second)},
		"Lò Dung":    {marriage, "0902025111", newYear.AddDate(1, 0, 0)},
		"Lò Em":      {"Trích lục kết hôn 117/2025", "0900000001", newYear.AddDate(1, 1, 0)},
		"Lò Văn Năm": {"Khai sinh 117", "0900000001", newYear.AddDate(0, 6, 0)},
	} {
		n.Create("dossiers", map[string]any{
			"ChuHoSo": name, "MaTTHC": "1.000894", "TenTTHC": d.what, "SoDienThoai": d.phone,
			"NgayTiepNhan": d.at.UnixMilli(),
		})
	}
	marriages := []string{"Cơ Lâu Ba", "Lò Chi", "Lò Em"}
	for text, want := range map[string][]string{
		"ket hon 2025": marriages, "2025 ket hon": marriages, "Kết hôn Năm 2025": marriages,
		"2025":         append([]string{"Lò Văn Năm"}, marriages...),
		"ket hon 2024": {"Lò An"},
		"ket hon 2019": nil,
		"colau 2025":   {"Cơ Lâu Ba"},
		"117/2025":     {"Lò Em"},
		"090 2025 111": {"Lò Dung"},
	} {
		for _, sort := range []string{"", "ChuHoSo"} {
			expectFound(t, n, engine.Query{Collection: "dossiers", Text: text, SortField: sort}, "ChuHoSo", want...)
		}
	}
	since := []engine.Filter{{Field: "NgayTiepNhan", Op: engine.From, Value: newYear.AddDate(0, 1, 0).UnixMilli()}}
	expectFound(t, n, engine.Query{Collection: "dossiers", Text: "ket hon 2025", Filters: since}, "ChuHoSo",
		"Lò Chi", "Lò Em")
}

func TestAYearThatMostRecordsHaveLeavesOutTheOthers(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	var want []string
	for range 70 { // more than the index reads at its first look
		n.Create("meetings", map[string]any{"Ten": "Mới", "Ngay": "2025-12-31"})
		want = append(want, "Mới")
	}
	n.Create("meetings", map[string]any{"Ten": "Cũ", "Ngay": "2024-12-31"})
	expectFound(t, n, engine.Query{Collection: "meetings", Text: "2025"}, "Ten", want...)
	expectFound(t, n, engine.Query{Collection: "meetings", Text: "2024"}, "Ten", "Cũ")
}

func TestAYearIsOnlyAWordInARegisterWithoutADate(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	n.Create("residents", map[string]any{"HoTen": "Lò An"})
	expectFound(t, n, engine.Query{Collection: "residents", Text: "an 2026"}, "HoTen")
}
