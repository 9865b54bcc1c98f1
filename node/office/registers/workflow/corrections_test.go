package workflow_test

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

const birth, death, extract, parentage = "1.001193", "1.000656", "2.000635", "1.001022"

func TestReturningToAProcedureRestoresItsAnswers(t *testing.T) {
	for name, answers := range map[string]values{
		"typed":  {"TenTre": "Lò Văn Páo", "NoiSinh": "Ở nhà", "DanTocTre": "08"},
		"stored": {"NoiDungKhai": []string{"Họ, chữ đệm, tên trẻ: Lò Văn Páo", "Nơi sinh: Ở nhà", "Dân tộc: Mông"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newDossier(t, clerk)
			testkit.Check(t, r.edit(clerk, answers))
			for _, wrong := range []string{death, extract} {
				testkit.Check(t, r.edit(clerk, values{"MaTTHC": wrong}))
			}
			r.has(values{"TenTre": nil, "NoiSinh": nil})
			testkit.Check(t, r.edit(clerk, values{"MaTTHC": birth}))
			r.has(values{"TenTre": "Lò Văn Páo", "NoiSinh": "Ở nhà", "DanTocTre": "08"})

			testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage}))
			testkit.Check(t, r.edit(clerk, values{"TenTre": nil})) // both procedures ask for it
			testkit.Check(t, r.edit(clerk, values{"MaTTHC": birth, "NoiSinh": "Trạm y tế"}))
			r.has(values{"TenTre": nil, "NoiSinh": "Trạm y tế", "DanTocTre": "08"})
		})
	}
}

func TestUnpaidComputedFeeFollowsCorrectedCopiesAndPages(t *testing.T) {
	const certifiedCopies = "2.000815"
	for name, c := range map[string]struct {
		fee, said values
		want      int64
	}{
		"fewer copies": {values{"Phi": int64(12000)}, values{"SoBan": int64(2)}, 8000},
		"more pages":   {values{"Phi": int64(12000)}, values{"SoTrang": int64(3)}, 15000},
		"set by hand":  {values{"Phi": int64(5000)}, values{"SoBan": int64(2)}, 5000},
		"paid":         {values{"Phi": int64(12000), "NgayThuPhi": in(0)}, values{"SoBan": int64(2)}, 12000},
	} {
		t.Run(name, func(t *testing.T) {
			said := values{"MaTTHC": certifiedCopies, "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2",
				"NgayTiepNhan": in(0), "SoTrang": int64(2), "SoBan": int64(3)}
			maps.Copy(said, c.fee)
			r := newRecord(t, "dossiers", said, clerk)
			before := r.view().Values
			testkit.Check(t, r.edit(clerk, c.said))
			r.has(values{"Phi": c.want})
			needsRight := testkit.Must(r.office(clerk).Desk.ChangesFee(r.c, before, r.view().Values))
			testkit.Equal(t, "needs the right to change fees", needsRight, false)
		})
	}
}

func TestCorrectedCopiesWriteNoFeeThatDoesNotDependOnThem(t *testing.T) {
	r := newRecord(t, "dossiers", values{"MaTTHC": "KHAC", "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2"}, clerk)
	change := engine.Change{Collection: r.c.ID, Record: &r.id, Seen: r.view().Version, Values: values{"SoBan": int64(2)}}
	_, written := testkit.Must(r.office(clerk).Complete(t.Context(), r.c, change))[0].Values["Phi"]
	testkit.Equal(t, "the fee is written", written, false)
}

func TestUnpaidComputedFeeFollowsACorrectedProcedure(t *testing.T) {
	for name, c := range map[string]struct {
		from, to string
		fee      values
		want     any
	}{
		"computed":       {birth, extract, values{"NgaySinhTre": "2026-11-20", "Phi": int64(0)}, int64(8000)},
		"unknown before": {"KHAC", extract, nil, int64(8000)},
		"unknown after":  {extract, "KHAC", values{"Phi": int64(8000)}, nil},
		"set by hand":    {extract, "KHAC", values{"Phi": int64(5000)}, int64(5000)},
		"paid":           {extract, "KHAC", values{"Phi": int64(8000), "NgayThuPhi": in(0)}, int64(8000)},
		"exempt":         {birth, extract, values{"Phi": int64(0), "LyDoMienPhi": "Hộ nghèo"}, int64(0)},
	} {
		t.Run(name, func(t *testing.T) {
			said := values{"MaTTHC": c.from, "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2", "NgayTiepNhan": in(0)}
			maps.Copy(said, c.fee)
			r := newRecord(t, "dossiers", said, clerk)
			before := r.view().Values
			testkit.Check(t, r.edit(clerk, values{"MaTTHC": c.to}))
			r.has(values{"Phi": c.want})
			needsRight := testkit.Must(r.office(clerk).Desk.ChangesFee(r.c, before, r.view().Values))
			testkit.Equal(t, "needs the right to change fees", needsRight, false)
		})
	}
}

// overdueDossier returns a birth that was due after a day, twenty days after its receipt.
func overdueDossier(t *testing.T) *record {
	return newRecord(t, "dossiers", values{
		"MaTTHC": birth, "ChuHoSo": "Vàng Thị Thử", "TrangThaiHoSo": "2", "NgayTiepNhan": in(0), "NgayHenTra": in(day),
	}, clerk, chairman).after(20 * day)
}

func TestAProcedureThatWasChangedByMistakeGetsItsDeadlineBackThatDay(t *testing.T) {
	for later, restored := range map[time.Duration]bool{time.Minute: true, day: false} {
		r := newDossier(t, clerk, chairman)
		testkit.Check(t, r.edit(clerk, values{"MaTTHC": parentage}))
		promised := r.view().Values["NgayHenTra"]
		testkit.Check(t, r.after(2*day).edit(clerk, values{"MaTTHC": death}))
		if !facts.Now(r.c, r.view().Values, in(2*day)).Overdue {
			t.Fatal("the wrong procedure hasn't made it overdue")
		}
		testkit.Check(t, r.after(2*day+later).edit(clerk, values{"MaTTHC": parentage}))
		if got := r.view().Values["NgayHenTra"] == promised; got != restored {
			t.Errorf("after %v the deadline is back: %t, want %t", later, got, restored)
		}
	}
}

func TestAnImportedRowWithAnotherProcedureKeepsAMissedDeadline(t *testing.T) {
	r := overdueDossier(t)
	testkit.Check(t, r.store(clerk, engine.Change{Collection: r.c.ID, Record: &r.id, Values: values{"MaHoSo": "H1"}}))
	row := engine.Row{Key: "H1", Values: values{"MaHoSo": "H1", "MaTTHC": parentage, "NgayHenTra": in(30 * day)}}
	testkit.Must(r.node.Upsert(t.Context(), "Hoa", r.c.ID, []engine.Row{row}, false))
	if now := r.view().Values; now["NgayHenTra"] != in(30*day) || now["HenTraLanDau"] != in(day) {
		t.Errorf("it is due at %v, and first at %v", now["NgayHenTra"], now["HenTraLanDau"])
	}
}
