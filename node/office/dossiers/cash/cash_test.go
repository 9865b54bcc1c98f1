package cash

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestCountAddsDossiersAndCopiesByDayAndOfficer(t *testing.T) {
	pack, box := testkit.Pack(t), testkit.NewWorld(t).Box("00001")
	midnight := time.Date(2026, 11, 24, 0, 0, 0, 0, pack.Zone()).UnixMilli()
	dossier := func(amount int64, paid any, officer string) {
		box.Create("dossiers", map[string]any{
			"MaTTHC": "2.000635", "ChuHoSo": "Lò Thị Mai", "Phi": amount, "NgayThuPhi": paid, "NguoiThuPhi": officer,
		})
	}
	dossier(8000, midnight-1, "Hoa")
	dossier(16000, midnight-2, "Sơn")
	dossier(24000, midnight, "Hoa")
	dossier(50000, nil, "Hoa") // not paid yet
	dossier(0, midnight-1, "Lan")
	box.Create("copies", map[string]any{
		"NguoiYeuCau": "Lò Thị Mai", "GiayTo": "Học bạ", "SoBan": int64(1),
		"Phi": int64(4000), "NgayChungThuc": midnight - 3, "NguoiThu": "Hoa",
	})
	service := &Service{Env: part.Env{Unfiltered: box.Engine, Pack: func() *schema.Pack { return pack }}}
	count := func(from, to string) (Cash, error) {
		return service.Count(t.Context(), route.Caller{Records: visibletest.All(box)}, &Period{from, to})
	}

	day := testkit.Must(count("2026-11-23", ""))
	testkit.Equal(t, "the day's takings", day.Takings, []Takings{
		{"2026-11-23", "Hoa", map[string]int64{"dossiers": 8000, "copies": 4000}, 12000},
		{"2026-11-23", "Sơn", map[string]int64{"dossiers": 16000}, 16000},
	})
	testkit.Equal(t, "the day's total", day.Total, int64(28000))
	testkit.Equal(t, "the first payment's register", day.Payments[0].Collection, "copies")

	month := testkit.Must(count("2026-11-01", "2026-12-01"))
	testkit.Equal(t, "the month's total", month.Total, int64(52000))
	testkit.Equal(t, "the last day", month.Takings[2].Day, "2026-11-24")

	for _, bad := range []Period{{"2026-02-31", ""}, {"2026-11-23", "2026-11-22"}, {"2026-11-01", "2026-12-02"}} {
		_, err := count(bad.From, bad.To)
		testkit.Refused(t, "a bad period", err, node.Invalid)
	}
}

func TestCountMarksRepeatedAndConflictingPayments(t *testing.T) {
	pack, world := testkit.Pack(t), testkit.NewWorld(t)
	box, laptop := world.Box("00001"), world.Laptop("00001")
	now := testkit.Start.UnixMilli()
	dossier := func(name string, paid any) map[string]any {
		return map[string]any{"MaTTHC": "2.000815", "ChuHoSo": name, "Phi": int64(4000), "NgayThuPhi": paid}
	}
	box.Create("copies", map[string]any{
		"NguoiYeuCau": "lo thi mai", "GiayTo": "Học bạ", "SoBan": int64(1), "Phi": int64(4000), "NgayChungThuc": now,
	})
	box.Create("dossiers", dossier("Lò Thị Mai", now+1))
	paidTwice := box.Create("dossiers", dossier("Lò Văn Sơn", nil))
	world.Sync(box, laptop)
	box.Edit("dossiers", paidTwice, map[string]any{"NgayThuPhi": now + 2, "NguoiThuPhi": "Hoa"})
	laptop.Edit("dossiers", paidTwice, map[string]any{"NgayThuPhi": now + 3, "NguoiThuPhi": "Lan"})
	world.Sync(box, laptop)

	service := &Service{Env: part.Env{Unfiltered: box.Engine, Pack: func() *schema.Pack { return pack }}}
	caller := route.Caller{Records: visibletest.All(box)}
	cash := testkit.Must(service.Count(t.Context(), caller, &Period{From: "2026-11-23"}))
	testkit.Equal(t, "the total", cash.Total, int64(16000))
	entry := cash.Payments[0].Code
	testkit.Equal(t, "the entry has a number", entry != "", true)
	var repeats []string
	var conflicts []bool
	for _, payment := range cash.Payments {
		repeats, conflicts = append(repeats, payment.Repeats), append(conflicts, payment.Conflict)
	}
	testkit.Equal(t, "repeats", repeats, []string{"", entry, "", ""})
	testkit.Equal(t, "conflicts", conflicts, []bool{false, false, true, true})
}

func TestCountMarksAPaymentWhoseAmountWasChangedElsewhere(t *testing.T) {
	pack, world := testkit.Pack(t), testkit.NewWorld(t)
	box, laptop := world.Box("00001"), world.Laptop("00001")
	id := box.Create("dossiers", map[string]any{"MaTTHC": "2.000635", "ChuHoSo": "Lò Thị Mai", "Phi": int64(8000)})
	world.Sync(box, laptop)
	box.Edit("dossiers", id, map[string]any{"Phi": int64(8000), "NgayThuPhi": testkit.Start.UnixMilli()})
	laptop.Edit("dossiers", id, map[string]any{"Phi": int64(16000)})
	world.Sync(box, laptop)

	service := &Service{Env: part.Env{Unfiltered: box.Engine, Pack: func() *schema.Pack { return pack }}}
	conflicts := func() bool {
		caller := route.Caller{Records: visibletest.All(box)}
		cash := testkit.Must(service.Count(t.Context(), caller, &Period{From: "2026-11-23"}))
		return cash.Payments[0].Conflict
	}
	testkit.Equal(t, "a conflict", conflicts(), true)
	box.Edit("dossiers", id, map[string]any{"Phi": int64(8000)})
	testkit.Equal(t, "a conflict after an officer has chosen", conflicts(), false)
}

func TestCountFindsAPaymentWhoseDateWasRemoved(t *testing.T) {
	pack, box := testkit.Pack(t), testkit.NewWorld(t).Box("00001")
	id := box.Create("dossiers", map[string]any{
		"MaTTHC": "2.000635", "ChuHoSo": "Lò Thị Mai", "Phi": int64(8000), "NgayThuPhi": testkit.Start.UnixMilli(),
	})
	service := &Service{Env: part.Env{Unfiltered: box.Engine, Pack: func() *schema.Pack { return pack }}}
	entries := func() int {
		caller := route.Caller{Records: visibletest.All(box)}
		cash := testkit.Must(service.Count(t.Context(), caller, &Period{From: "2026-11-23"}))
		return len(cash.Payments)
	}
	testkit.Equal(t, "the payment", entries(), 1)

	box.Edit("dossiers", id, map[string]any{"NgayThuPhi": nil})
	testkit.Equal(t, "the payment and its correction", entries(), 2)
}
