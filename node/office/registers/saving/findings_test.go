package saving

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// afterWorkingApart returns a dossier on which two machines have acted, a quarter of an hour apart.
func afterWorkingApart(t *testing.T, first, second func(office, *engine.View)) (office, *engine.View) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	machine := func(n *testkit.Node) office {
		return office{n, t, &reception.Desk{Engine: n, Pack: func() *schema.Pack { return pack }, Now: world.Now}}
	}
	a, b := machine(world.Box("03646")), machine(world.Laptop("03646"))
	v := testkit.Must(a.dossier(values{"Phi": int64(8000)}))
	world.Sync(a.Node, b.Node)
	first(a, v)
	world.Advance(15 * time.Minute)
	second(b, v)
	world.Sync(a.Node, b.Node)
	return a, testkit.Must(a.Get(t.Context(), v.Collection, v.ID))
}

func TestAFindingSaysWhoDecidedWhatAndWhy(t *testing.T) {
	o, v := afterWorkingApart(t,
		func(o office, v *engine.View) { testkit.Must(o.move(clerk, v, "finish")) },
		func(o office, v *engine.View) {
			change := engine.Change{Record: &v.ID, Seen: v.Version, Values: values{"LyDo": "Đổi ý"}}
			testkit.Must(o.as(chairman).Move(t.Context(), o.collection(v.Collection), "withdraw", change))
		})
	c := o.collection(v.Collection)
	withdraw, _ := c.Move("withdraw")
	open := o.as(clerk).Findings(c, v)
	choice := open[0].Choices[1]
	testkit.Equal(t, "the text", choice.Text.VI, "Páo: "+withdraw.Label.VI+" lúc 09:45 23/11/2026 — “Đổi ý”")
	testkit.Equal(t, "the status that it leaves", choice.Values["TrangThaiHoSo"], "7")

	testkit.Check(t, findings.Settle(t.Context(), route.Caller{}, open, open[0].ID(), open[0].Choices[0].ID))
	v = testkit.Must(o.Get(t.Context(), c.ID, v.ID))
	testkit.Equal(t, "when it was finished", v.Values["NgayKetThucXuLy"], testkit.Start.UnixMilli())
	testkit.Equal(t, "the other step's reason", v.Values["LyDo"], nil)
	testkit.Equal(t, "findings", len(o.as(clerk).Findings(c, v)), 0)
	last := testkit.Must(o.History(t.Context(), c.ID, v.ID, "", 1)).Saves[0]
	testkit.Equal(t, "the history", ChoiceLabel(c, last).EN, "Chose to keep “Finish”")
}

func TestAChoiceOfFeeSaysHowMuchToReturn(t *testing.T) {
	saves := func(said values) func(office, *engine.View) {
		return func(o office, v *engine.View) { testkit.Must(o.edit(o.as(chairman), v, said)) }
	}
	at := testkit.Start.UnixMilli()
	for _, tc := range []struct {
		other   values
		refunds []string
	}{
		{values{"NgayThuPhi": at + 60_000, "NguoiThuPhi": "Hoa"}, []string{"8,000", "8,000"}},
		{values{"NgayThuPhi": at + 60_000, "NguoiThuPhi": "Hoa", "Phi": int64(16000)}, []string{"16,000", "8,000"}},
		{values{"Phi": int64(0), "LyDoMienPhi": "Hộ nghèo"}, []string{"", "8,000"}},
	} {
		o, v := afterWorkingApart(t, saves(values{"NgayThuPhi": at, "NguoiThuPhi": "Páo"}), saves(tc.other))
		open := o.as(chairman).Findings(o.collection(v.Collection), v)
		var refunds []string
		for _, choice := range open[0].Choices {
			_, rest, _ := strings.Cut(choice.Text.EN, "return ")
			amount, _, _ := strings.Cut(rest, " đ to the citizen")
			refunds = append(refunds, amount)
		}
		testkit.Equal(t, "the refunds", refunds, tc.refunds)

		testkit.Check(t, findings.Settle(t.Context(), route.Caller{}, open, open[0].ID(), "1"))
		book, _, err := o.FeeBook(o.collection(v.Collection), v.ID)
		testkit.Equal(t, "the refund", testkit.Must(book, err).Entries[len(book.Entries)-1].Amount, -8000)
	}
}

func TestFinishedWorkCountsAsDoneUntilAnAssignmentIsChosenOverIt(t *testing.T) {
	o, v := afterWorkingApart(t,
		func(o office, v *engine.View) { testkit.Must(o.move(clerk, v, "finish")) },
		func(o office, v *engine.View) {
			change := engine.Change{Record: &v.ID, Seen: v.Version, Values: values{"GiaoCho": chairman.ID}}
			testkit.Must(o.as(chairman).Move(t.Context(), o.collection(v.Collection), "assign", change))
		})
	c := o.collection(v.Collection)
	testkit.Equal(t, "done meanwhile", c.Done(v.Values), true)
	open := o.as(chairman).Findings(c, v)
	testkit.Check(t, findings.Settle(t.Context(), route.Caller{}, open, open[0].ID(), "1"))
	testkit.Equal(t, "done afterwards", c.Done(testkit.Must(o.Get(t.Context(), c.ID, v.ID)).Values), false)
}

func TestKeepingOrDroppingAnExemptionNeedsTheRightToChangeFees(t *testing.T) {
	saves := func(said values) func(office, *engine.View) {
		return func(o office, v *engine.View) { testkit.Must(o.edit(o.as(chairman), v, said)) }
	}
	o, v := afterWorkingApart(t, saves(values{"NgayThuPhi": testkit.Start.UnixMilli(), "NguoiThuPhi": "Páo"}),
		saves(values{"Phi": int64(0), "LyDoMienPhi": "Hộ nghèo"}))
	saver := o.as(clerk)
	saver.Fees = &FeeGuard{
		Desk: o.desk, Unfiltered: o.Node, Refuse: func(*schema.Collection) error { return errNoFee },
	}
	choices := saver.Findings(o.collection(v.Collection), v)[0].Choices
	testkit.Equal(t, "the payment", choices[0].Refusal(t.Context(), route.Caller{}), errNoFee)
	testkit.Equal(t, "the exemption", choices[1].Refusal(t.Context(), route.Caller{}), errNoFee)
}

func TestSettlingADisputedEndKeepsTheChosenSidesDate(t *testing.T) {
	for _, tc := range []struct {
		said  values
		ended any
	}{
		{values{"TrangThaiHoSo": "9"}, testkit.Start.UnixMilli()},
		{values{"TrangThaiHoSo": "9", "ChuHoSo": "Vàng Thị Mẫu"}, testkit.Start.UnixMilli()},
		{values{"TrangThaiHoSo": "10"}, testkit.Start.UnixMilli()},
		// The portal's list gives a blank for a date that the record doesn't show.
		{values{"TrangThaiHoSo": "9", "NgayKetThucXuLy": nil}, testkit.Start.UnixMilli()},
		{values{"TrangThaiHoSo": "10", "NgayKetThucXuLy": nil}, testkit.Start.UnixMilli()},
		{values{"TrangThaiHoSo": "6"}, nil},
		{values{"TrangThaiHoSo": "6", "ChuHoSo": "Vàng Thị Mẫu"}, nil},
	} {
		o, v := afterWorkingApart(t,
			func(o office, v *engine.View) { testkit.Must(o.move(clerk, v, "finish")) },
			func(o office, v *engine.View) { testkit.Must(o.edit(o.as(clerk), v, values{"TrangThaiHoSo": "6"})) })
		testkit.Equal(t, "done meanwhile", o.collection(v.Collection).Done(v.Values), false)
		v = testkit.Must(o.edit(o.as(chairman), v, tc.said))
		testkit.Equal(t, "when it ended", v.Values["NgayKetThucXuLy"], tc.ended)
	}
}

func TestAnImportKeepsTheDateOfADisputedEnd(t *testing.T) {
	const code = "H15.50-261118-0975"
	for _, tc := range []struct {
		status            string
		refused, disputed bool
	}{{"6", false, true}, {"5", true, true}, {"9", false, false}} {
		o, v := afterWorkingApart(t,
			func(o office, v *engine.View) { testkit.Must(o.move(clerk, v, "finish")) },
			func(o office, v *engine.View) {
				testkit.Must(o.edit(o.as(clerk), v, values{"TrangThaiHoSo": "6", "MaTrenCong": code}))
			})
		row := engine.Row{Key: code, Values: values{"MaHoSo": code, "TrangThaiHoSo": tc.status, "NgayKetThucXuLy": nil}}
		outcome := testkit.Must(o.Upsert(t.Context(), "Hoa", v.Collection, []engine.Row{row}, false))[0]
		testkit.Equal(t, "the record", outcome.Record, v.ID)
		testkit.Equal(t, "refused", outcome.Err != nil, tc.refused)
		v = testkit.Must(o.Get(t.Context(), v.Collection, v.ID))
		testkit.Equal(t, "disputed", v.Cells["TrangThaiHoSo"].Conflict, tc.disputed)
		testkit.Equal(t, "the date", v.Cells["NgayKetThucXuLy"].Siblings[0].Value, testkit.Start.UnixMilli())
	}
}

func TestAProgramsStepKeepsTheDateOfADisputedEnd(t *testing.T) {
	o, v := afterWorkingApart(t,
		func(o office, v *engine.View) { testkit.Must(o.move(clerk, v, "finish")) },
		func(o office, v *engine.View) { testkit.Must(o.edit(o.as(clerk), v, values{"TrangThaiHoSo": "6"})) })
	program := o.as(clerk)
	program.Office.Relays = true
	change := engine.Change{Record: &v.ID, Seen: v.Version}
	v = testkit.Must(program.Move(t.Context(), o.collection(v.Collection), "finish", change))
	testkit.Equal(t, "when it ended", v.Values["NgayKetThucXuLy"], testkit.Start.UnixMilli())
}
