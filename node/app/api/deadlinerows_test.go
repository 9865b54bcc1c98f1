package api

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
)

func TestLaterDateInAnImportedRowKeepsTheFirstDeadline(t *testing.T) {
	at := func(month time.Month, day int) int64 {
		return time.Date(2026, month, day, 3, 0, 0, 0, time.UTC).UnixMilli()
	}
	o := staffed(t)
	for _, c := range []struct {
		register, due, first string
		values               fieldValues
	}{
		{"dossiers", "NgayHenTra", "HenTraLanDau",
			fieldValues{"MaTTHC": "1.004873", "ChuHoSo": "x", "TrangThaiHoSo": "4", "NgayTiepNhan": at(10, 20)}},
		{"petitions", "HanGiaiQuyet", "HanDau", fieldValues{"NoiDung": "x", "NgayTiepNhan": at(10, 20)}},
		{"tasks", "Han", "HanDau", fieldValues{"NoiDung": "x", "NgayGiao": at(10, 20)}},
	} {
		for i, step := range []struct {
			row     fieldValues
			changed bool
			first   any
		}{
			{fieldValues{c.due: at(10, 30)}, false, nil},
			{fieldValues{c.due: at(12, 4)}, true, at(10, 30)},
			{fieldValues{c.due: at(12, 4)}, false, at(10, 30)},
			{fieldValues{c.due: at(12, 8), c.first: nil}, true, at(10, 30)},
			{fieldValues{c.due: at(10, 30), c.first: nil}, true, nil},
			{fieldValues{c.due: at(12, 9), c.first: at(10, 29)}, true, at(10, 29)},
		} {
			maps.Copy(step.row, c.values)
			out, err := o.engine.Upsert(t.Context(), "x", c.register, []engine.Row{{Key: "A1", Values: step.row}}, false)
			o.must(err)
			o.must(out[0].Err)
			v, err := o.engine.Get(t.Context(), c.register, out[0].Record)
			o.must(err)
			if got := v.Values[c.first]; got != step.first || out[0].Changed != step.changed {
				t.Errorf("%s, row %d: first deadline %v, changed %v; want %v, %v",
					c.register, i, got, out[0].Changed, step.first, step.changed)
			}
		}
	}
	o.counts("2026-10", "all.overdue=3 all.extended=0")
}

func TestExtendedPetitionThatBecomesUrgentIsJudgedByTheShortTerm(t *testing.T) {
	b := staffed(t).signIn("chairman")
	r := b.put("petitions", fieldValues{
		"NoiDung": "x", "TrangThai": "processing", "NgayTiepNhan": "2026-11-27T09:00:00+07:00", "HanGiaiQuyet": "2026-12-21",
	})
	b.press(r, "extend", fieldValues{"HanGiaiQuyet": "2026-12-28", "LyDo": "x"}).is(200)
	b.edit(r, fieldValues{"Khan": true}).is(200)
	if v := b.fresh(r).Values; v["HanDau"] != v["HanGiaiQuyet"] {
		t.Errorf("it is due at %v, but judged by %v", v["HanGiaiQuyet"], v["HanDau"])
	}
}

func TestLaterDateFromThePortalListIsAnExtension(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	r := b.dossier("2026-10-30T10:00:00Z", fieldValues{"MaTrenCong": "H01.23-261020-0001"})
	b.takeDueDate("H01.23-261020-0001", "04/12/2026 17:00")
	b.fresh(r).has(t, fieldValues{"HenTraLanDau": "2026-10-30T10:00:00Z", "NgayHenTra": "2026-12-04T10:00:00Z"})
	o.counts("2026-10", "dossiers.overdue=1 dossiers.extended=0")
}
