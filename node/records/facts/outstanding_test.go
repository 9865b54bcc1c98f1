package facts_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOutstandingAnswersFitARow(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("dossiers")
	for _, test := range []struct {
		name, date string
		place      any
		want       string
	}{
		{"one open question", "để sau", "Tại nhà", "thiếu ngày mất"},
		{"two open questions", "để sau", nil, "thiếu ngày mất và 1 mục khác"},
		{"an impossible date", "31/02/2026", "Tại nhà", "thiếu ngày mất"},
		{"only a year", "1990", "Tại nhà", ""},
		{"a date that nobody knows", "không rõ", "Tại nhà", ""},
	} {
		warnings := facts.Outstanding(c, map[string]any{
			"MaTTHC": "1.000656", "TenNguoiMat": "Vàng A Thử", "NoiOCuoi": "Bản Cũ", "QuanHe": "con",
			"NoiMat": test.place, "NoiDungKhai": []string{"Ngày mất (dương lịch): " + test.date},
		}, nil)
		got := ""
		for _, warning := range warnings {
			got += warning.Note.VI
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}
