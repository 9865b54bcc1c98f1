package reception_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// ruledOffice is an office and its province on 23 November 2026.
type ruledOffice struct {
	*testkit.World
	reception.Desk
	t        *testing.T
	hub, box *testkit.Node
	book     *rules.Book
	dossiers *schema.Collection
}

func newRuledOffice(t *testing.T) *ruledOffice {
	o := &ruledOffice{World: testkit.NewWorld(t), t: t}
	o.hub, o.box = o.Province("00001"), o.Box("00001")
	o.book = &rules.Book{
		Pack: testkit.Pack(t), Engine: o.hub, SaveIn: o.hub.SaveIn, Communes: []places.Commune{{Code: "00001"}},
	}
	o.dossiers, _ = o.book.Pack.Collection("dossiers")
	o.hear()
	return o
}

func (o *ruledOffice) hear() {
	o.Sync(o.hub, o.box)
	pack := testkit.Must(rules.WithReplacements(o.box, o.book.Pack, "2026-11-23", false))
	o.Desk = reception.Desk{Engine: o.box, Pack: func() *schema.Pack { return pack }, Now: o.World.Now}
}

func (o *ruledOffice) send(d rules.Draft) string {
	o.Advance(time.Millisecond)
	defer o.hear()
	return testkit.Must(o.book.Send(o.t.Context(), "Lan", d))
}

func (o *ruledOffice) withdraw(id string) {
	testkit.Check(o.t, o.book.End(o.t.Context(), "Lan", id, ""))
	o.hear()
}

func replacement(old, code, from string, more values) rules.Draft {
	said := values{"Ma": code, "Ten": "Thủ tục mới", "ThayCho": old}
	maps.Copy(said, more)
	return rules.Draft{Kind: rules.Procedures, From: from, Basis: "QĐ 1", Values: said}
}

func (o *ruledOffice) found(words string) (codes []string) {
	for _, f := range testkit.Must(o.Procedures(words, 5)) {
		codes = append(codes, f.Code)
	}
	return codes
}

func (o *ruledOffice) questions(code string) []schema.Question {
	asked, _ := o.Desk.Pack().Successors.AsAsked(o.dossiers, values{"MaTTHC": code})
	return o.dossiers.Questions(asked)
}

// feeAndDays returns the fee and the term of a death on 1 October that is registered some days from today.
func (o *ruledOffice) feeAndDays(code string, days int) string {
	at := testkit.Start.AddDate(0, 0, days)
	fee := testkit.Must(o.Fee(o.dossiers, dossier(code, values{"NgayMat": "2026-10-01", "NgayTiepNhan": at.UnixMilli()})))
	return fmt.Sprint(fee.Value(), " ", testkit.Must(o.Due(reception.Ask{Procedure: code, Received: at})).Term.Amount)
}

func TestRenumberingEveryNamedProcedureTwiceChangesOnlyItsCode(t *testing.T) {
	before, after := newRuledOffice(t), newRuledOffice(t)
	list, latest := testkit.Must(procedures.All()), map[string]string{}
	for f := range list.Each {
		if f.MostUsed || len(before.questions(f.Code)) > 0 {
			latest[f.Code] = "8" + f.Code
			after.send(replacement(f.Code, "7"+f.Code, "2026-11-01", values{"Ten": f.Name}))
			after.send(replacement("7"+f.Code, "8"+f.Code, "2026-11-10", values{"Ten": f.Name}))
		}
	}
	describe := func(o *ruledOffice, code string) []any {
		p := testkit.Must(o.Procedure(code))
		said := values{"SoTrang": int64(5), "SoBan": int64(2), "NgayMat": "2026-11-20", "NgaySinhTre": "2026-11-20"}
		return []any{
			p.Name, p.Short, p.Field, p.Cases, p.Asks, o.questions(code),
			testkit.Must(o.Fee(o.dossiers, dossier(code, said))).Value(),
			testkit.Must(o.Due(reception.Ask{Procedure: code, Received: testkit.Start})).Values(o.dossiers),
			slices.Contains(testkit.Must(o.ProceduresByField())[p.Field], code),
		}
	}
	searches := []string{"", "bố tôi vừa qua đời hôm qua", "vợ tôi mới đẻ cháu tuần trước", "1.001776"}
	for old, code := range latest {
		filter := after.WithFormerCodes(after.dossiers, engine.Filter{Field: "MaTTHC", Op: engine.Equal, Value: code})
		for _, stored := range []string{old, "7" + old, code} {
			testkit.Equal(t, stored, describe(after, stored), describe(before, old))
			testkit.Equal(t, "the search for "+stored, after.found(stored)[0], code)
			testkit.Equal(t, "the filter has "+stored, slices.Contains(filter.Value.([]string), stored), true)
		}
		searches = append(searches, list.Said(old)...)
	}
	for _, words := range searches {
		if want, renumbered := latest[before.found(words)[0]]; renumbered {
			testkit.Equal(t, "the search for "+words, after.found(words)[0], want)
		}
	}
}

func TestASuccessorsFeeAndTermWinByTheDayOfReceipt(t *testing.T) {
	o := newRuledOffice(t)
	own := func(fee string, days int64) values {
		return values{"Phi": fee, "DonVi": "working_days", "ThoiHan": days}
	}
	o.send(replacement("", death, "2026-01-01", own("5.000 đồng", 2)))
	o.send(replacement(death, "9.1", "2026-11-24", nil))
	o.send(replacement("9.1", "9.2", "2026-11-25", own("9.000 đồng", 4)))
	for _, code := range []string{death, "9.1", "9.2"} {
		got := []string{o.feeAndDays(code, 0), o.feeAndDays(code, 1), o.feeAndDays(code, 2)}
		testkit.Equal(t, code, got, []string{"5000 2", "5000 2", "9000 4"})
	}
	testkit.Equal(t, "offered before the first day", slices.Contains(o.found("9.1"), "9.1"), false)
	o.Advance(48 * time.Hour)
	testkit.Equal(t, "offered in place of the old code", o.found(death), []string{"9.2"})
	timely := testkit.Must(o.Fee(o.dossiers, values{"MaTTHC": "9.2", "NgayMat": "2026-11-20"}))
	testkit.Equal(t, "the fee within the free period", timely.Value(), any(int64(0)))
}

func TestASuccessorThatShipsKeepsItsOwnFeeAndQuestions(t *testing.T) {
	o := newRuledOffice(t)
	want := []any{o.feeAndDays(marriage, 0), o.questions(marriage)}
	o.send(replacement("", death, "2026-01-01", values{"Phi": "5.000 đồng", "DonVi": "working_days", "ThoiHan": int64(9)}))
	id := o.send(replacement(death, marriage, "2026-11-01", nil))
	testkit.Equal(t, "the successor", []any{o.feeAndDays(marriage, 0), o.questions(marriage)}, want)
	o.withdraw(id)
	testkit.Equal(t, "once withdrawn", o.Desk.Pack().Successors.Procedures.Chain(marriage), []string{marriage})
}

func TestACorrectedOrWithdrawnReplacementBringsBackTheOldCode(t *testing.T) {
	o := newRuledOffice(t)
	corrected := replacement(death, "9.1", "2026-11-02", nil)
	corrected.Replaces = o.send(replacement(birth, "9.1", "2026-11-01", nil))
	id := o.send(corrected)
	testkit.Equal(t, "once corrected", []string{o.found("khai sinh")[0], o.found("khai tử")[0]}, []string{birth, "9.1"})

	o.withdraw(id)
	testkit.Equal(t, "once withdrawn", o.found("khai tử")[0], death)
	testkit.Equal(t, "the withdrawn code is offered", slices.Contains(o.found("khai tử"), "9.1"), false)
	testkit.Equal(t, "the questions of its dossiers", o.questions("9.1"), o.questions(death))

	o.send(replacement("", "9.1", "2026-11-03", nil))
	testkit.Equal(t, "the questions of another procedure with that code", len(o.questions("9.1")), 0)
}

func TestAProcedureCanGetItsFirstCodeBack(t *testing.T) {
	o := newRuledOffice(t)
	o.send(replacement(death, "9.1", "2026-11-01", nil))
	o.send(replacement("9.1", death, "2026-11-02", nil))
	testkit.Equal(t, "offered", []string{o.found("9.1")[0], o.found("khai tử")[0]}, []string{death, death})
	testkit.Equal(t, "questions", o.questions("9.1"), o.questions(death))
}

func TestRulesRenewTheFeesOfTheBooks(t *testing.T) {
	o := newRuledOffice(t)
	o.send(rules.Draft{Kind: "attestation_fees", From: "2026-11-23", Basis: "TT 1", Values: values{
		"ChuKy": int64(15000), "GiaoDich": int64(1), "SuaDoi": int64(1), "SuaLoi": int64(1),
	}})
	signatures, _ := o.book.Pack.Collection("signatures")
	for amount, want := range map[int64]bool{10000: true, 15000: false} {
		testkit.Equal(t, "an unusual fee", testkit.Must(o.ChangesFee(signatures, nil, values{"Phi": amount})), want)
	}
	o.send(rules.Draft{Kind: "copy_fees", From: "2026-11-23", Basis: "TT 1", Values: values{
		"TrangDau": int64(3000), "TrangSau": int64(1),
	}})
	for days, want := range map[int]any{-1: int64(2000), 0: int64(3000)} {
		said := values{"SoTrang": int64(1), "NgayTiepNhan": testkit.Start.AddDate(0, 0, days).UnixMilli()}
		testkit.Equal(t, "a copy", testkit.Must(o.Fee(o.dossiers, dossier(reception.CertifiedCopies, said))).Value(), want)
	}
}
