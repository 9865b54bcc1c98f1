package overview_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// withWrittenNames saves dossiers of which the catalogue knows only the first.
func withWrittenNames(r *region) *region {
	var changes []engine.Change
	for _, d := range [][3]string{
		{births, "Khai sinh", landSector},
		{"KHAC", "Cấp đổi sổ", "Lĩnh vực ĐẤT ĐAI"}, {"KHAC", "Cấp đổi sổ", landSector}, {"9.000001", "Đo", landSector},
		{"KHAC", "Gia hạn phép", "Xây dựng"}, {"KHAC", "Xác nhận", "Giao thông"}, {"KHAC", "Xác nhận", ""},
	} {
		values := map[string]any{
			"MaTTHC": d[0], "TenTTHC": d[1], "ChuHoSo": "Người Mẫu", "NgayTiepNhan": lateNovember.UnixMilli() - hourMS,
		}
		if d[2] != "" {
			values["MaLinhVuc"] = d[2]
		}
		changes = append(changes, engine.Change{Collection: "dossiers", Values: values})
	}
	r.save(0, changes)
	return r
}

// wantSplit compares the received dossiers by a dimension, and the rows behind each part.
func (r *region) wantSplit(by string, want map[string]int) {
	r.t.Helper()
	d, ctx, got := r.desk(), r.t.Context(), map[string]int{}
	e := testkit.Must(d.Explain(ctx, testkit.Must(d.Query(overview.Question{By: by})), "dossiers.received"))
	for _, part := range e.Split {
		q, rows := testkit.Must(d.Query(overview.Question{By: by, Key: part.Key})), 0
		testkit.Check(r.t, d.Figures.Hits(ctx, q, "dossiers.received", func(figures.Hit) bool { rows++; return true }))
		if got[part.Key] = int(*part.Now.Value); rows != got[part.Key] {
			r.t.Errorf("%s has %d rows, but counts %d", part.Key, rows, got[part.Key])
		}
	}
	if !maps.Equal(got, want) {
		r.t.Errorf("by %s: %v, want %v", by, got, want)
	}
}

var writtenSectors = map[string]int{
	"Hộ tịch": 1, landSector: 3, "Hoạt động xây dựng": 1, "Giao thông": 1, overview.NoKey: 1,
}

func TestAnOfficeKeepsWrittenNamesApart(t *testing.T) {
	r := withWrittenNames(newRegion(t, 1, lateNovember))
	r.wantSplit("kind", map[string]int{births: 1, "9.000001": 1, "Cấp đổi sổ": 2, "Gia hạn phép": 1, "Xác nhận": 2})
	r.wantSplit("sector", writtenSectors)
	explain := func(by, key string) overview.Explanation {
		q := testkit.Must(r.desk().Query(overview.Question{By: by, Key: key}))
		return testkit.Must(r.desk().Explain(t.Context(), q, "dossiers.received"))
	}
	want := []string{"9.000001", "Cấp đổi sổ"}
	if got := explain("sector", landSector).Procedures; !slices.Equal(got, want) {
		t.Errorf("a directive on land would go to %v, want %v", got, want)
	}
	if got := *explain("kind", "KHAC").Card.Now.Value; got != 5 {
		t.Errorf("an earlier directive on all unlisted procedures counts %v, want 5", got)
	}
}

func TestAProvinceKeepsToCodesAndHasTheSameSectors(t *testing.T) {
	r := withWrittenNames(newRegion(t, 2, lateNovember))
	r.wantSplit("kind", map[string]int{births: 1, "9.000001": 1, "KHAC": 5})
	r.wantSplit("sector", writtenSectors)
}
