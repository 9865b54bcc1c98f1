package trial_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/office/rules/trial"
	"github.com/vungxa/vungxa/node/testkit"
)

var commune = places.Commune{Code: "00001", Name: "Xã Thử"}

func newBook(t *testing.T) (*testkit.World, *testkit.Node, *rules.Book) {
	t.Parallel()
	w := testkit.NewWorld(t)
	hub := w.Province("00001", "00002")
	return w, hub, &rules.Book{Pack: testkit.Pack(t), Engine: hub, SaveIn: hub.SaveIn,
		Communes: []places.Commune{commune}}
}

func draft(kind string, values map[string]any) rules.Draft {
	return rules.Draft{Kind: kind, Values: values, From: "2026-12-01", Basis: "Quyết định 1"} // a Tuesday
}

// change returns what the line with a label says without the rule and with it.
func change(r trial.Result, label string) string {
	for _, line := range r.Lines {
		if line.Label.EN == label {
			return line.Before.EN + " -> " + line.After.EN
		}
	}
	return "no such line"
}

func TestEveryKindOfRuleHasAnExampleAndTryingSavesNothing(t *testing.T) {
	_, hub, book := newBook(t)
	values := map[string]map[string]any{
		"own_procedures": {"Ma": "9.000001", "Ten": "Mượn hội trường"},
		"office_days":    {"Ten": "Nghỉ lễ"},
		"office_hours":   {"Thu": []string{"5"}, "SangTu": "08:00", "SangDen": "11:00"},
		"terms":          {"GioNhan": int64(4), "GioXong": int64(16)},
		"copy_fees":      {"TrangDau": int64(3000), "TrangSau": int64(1000)},
		"pension_rules":  {"Tuoi": int64(72)},
		"slip_forms":     {"Phieu": book.Pack.CodeLists["MauPhieu"].Items[0].Code, "NoiDung": "<p>Phiếu thử</p>"},
		"code_items":     {"DanhSach": "LinhVucPhanAnh", "Ma": "cho-phien", "TenVI": "Chợ phiên"},

		"attestation_fees":     {"ChuKy": int64(1), "GiaoDich": int64(2), "SuaDoi": int64(3), "SuaLoi": int64(4)},
		"attestation_wordings": {"BanSao": "a", "ChuKy": "b", "GiaoDich": "c"},
	}
	for _, kind := range rules.Kinds {
		result, err := trial.Try(book, draft(kind.Collection, values[kind.Collection]), trial.Example{Commune: commune})
		changed := slices.ContainsFunc(result.Lines, func(line trial.Line) bool { return line.Before != line.After })
		if err != nil || !changed && !strings.Contains(result.Slip, "Phiếu thử") {
			t.Errorf("%s shows no change: %+v, %v", kind.Collection, result.Lines, err)
		}
	}
	testkit.Equal(t, "saved rules", len(hub.All(rules.Collection)), 0)
}

func TestADayOffIsTriedOnTheDayBeforeAndMovesTheDueDate(t *testing.T) {
	_, _, book := newBook(t)
	result := testkit.Must(trial.Try(book, draft("office_days", map[string]any{"Ten": "Nghỉ lễ"}), trial.Example{}))
	testkit.Equal(t, "received", result.Received.Format(time.DateTime), "2026-11-30 09:00:00")
	testkit.Equal(t, "due", change(result, "Due"), "17:00 03/12/2026 -> 17:00 04/12/2026")
}

func TestTheFeeOfACopyIsCappedAndTheExampleUsesItsCommunesOwnSettings(t *testing.T) {
	w, hub, book := newBook(t)
	box := w.Box(commune.Code)
	box.Create("copy_fees", map[string]any{
		"TuNgay": "2026-11-01", "TrangDau": int64(10), "TrangSau": int64(1), "CanCu": "Của xã",
	})
	w.Sync(hub, box)
	rule := draft("copy_fees", map[string]any{"TrangDau": int64(300), "TrangSau": int64(100), "ToiDa": int64(800)})
	for pages, want := range map[int64][2]int64{1: {10, 300}, 3: {21, 700}, 9: {27, 800}} {
		result := testkit.Must(trial.Try(book, rule, trial.Example{Commune: commune, Pages: pages}))
		label := fmt.Sprint("One copy, pages: ", pages)
		testkit.Equal(t, label, change(result, label), reception.Money(want[0])+" -> "+reception.Money(want[1]))
	}
	elsewhere := testkit.Must(trial.Try(book, rule, trial.Example{Commune: places.Commune{Code: "00002"}}))
	testkit.Equal(t, "another commune sees that setting", strings.Contains(change(elsewhere, "Basis"), "Của xã"),
		false)
}

func TestARuleThatACounterCouldNotWorkWithIsRefused(t *testing.T) {
	_, _, book := newBook(t)
	slip := book.Pack.CodeLists["MauPhieu"].Items[0].Code
	for name, d := range map[string]rules.Draft{
		"a term without a unit": draft("own_procedures", map[string]any{"Ma": "9.1", "Ten": "A", "ThoiHan": int64(3)}),
		"a broken slip":         draft("slip_forms", map[string]any{"Phieu": slip, "NoiDung": "{{if}"}),
		"an unknown kind":       draft("dossiers", nil),
		"clock hours with a cut-off": draft("own_procedures", map[string]any{
			"Ma": "9.1", "Ten": "A", "ThoiHan": int64(24), "DonVi": "clock_hours", "GioChot": "15:00",
		}),
	} {
		_, err := trial.Try(book, d, trial.Example{})
		testkit.Refused(t, name, err, node.Invalid)
	}
}

func TestAReplacementIsComparedWithTheProcedureThatItReplaces(t *testing.T) {
	_, _, book := newBook(t)
	try := func(old, code string) (trial.Result, error) {
		rule := draft(rules.Procedures, map[string]any{"Ma": code, "Ten": "Khai tử", "ThayCho": old})
		return trial.Try(book, rule, trial.Example{Commune: commune})
	}
	result := testkit.Must(try("1.000656", "9.000001"))
	testkit.Equal(t, "code", change(result, "Received under the code"), "1.000656 -> 9.000001")
	testkit.Equal(t, "questions", change(result, "Questions at the counter"), "10 -> 10")
	for _, codes := range [][2]string{{"1.00656", "9.1"}, {"1.000656", "1.000656"}, {"1.000656", "9.000001.000.H14"}} {
		_, err := try(codes[0], codes[1])
		testkit.Equal(t, codes[1], node.CodeOf(err), node.Invalid)
	}
}

func TestACodeCannotReplaceTwoProceduresUnlessTheFirstRuleIsCorrected(t *testing.T) {
	_, _, book := newBook(t)
	replacing := func(old string) rules.Draft {
		return draft(rules.Procedures, map[string]any{"Ma": "9.000001", "Ten": "Hộ tịch", "ThayCho": old})
	}
	first := testkit.Must(book.Send(t.Context(), "Lan", replacing("1.000656")))
	second := replacing("1.001193")
	_, err := trial.Try(book, second, trial.Example{Commune: commune})
	testkit.Refused(t, "a second predecessor", err, node.Invalid)

	second.Replaces = first
	result := testkit.Must(trial.Try(book, second, trial.Example{Commune: commune}))
	testkit.Equal(t, "a correction", change(result, "Received under the code"), "1.001193 -> 9.000001")
}

func TestANewCodeMustNotBeThatOfAnotherProcedure(t *testing.T) {
	_, _, book := newBook(t)
	replacing := func(old, code string) rules.Draft {
		return draft(rules.Procedures, map[string]any{"Ma": code, "Ten": "Khai tử", "ThayCho": old})
	}
	try := func(old, code string) error {
		_, err := trial.Try(book, replacing(old, code), trial.Example{Commune: commune})
		return err
	}
	testkit.Refused(t, "the code of births", try("1.000656", "1.001193"), node.Invalid)
	testkit.Refused(t, "a comma for the point", try("1.000656", "9,000001"), node.Invalid)
	testkit.Check(t, try("1.001776", "1.116909")) // the successor that ships
	testkit.Must(book.Send(t.Context(), "Lan", replacing("1.000656", "9.000001")))
	testkit.Check(t, try("9.000001", "1.000656")) // its own first code
}

func TestANewFeeIsShownWithTheFreePeriodAndTheExemptions(t *testing.T) {
	_, _, book := newBook(t)
	values := map[string]any{"Ma": "9.000001", "Ten": "Khai tử", "ThayCho": "1.000656", "Phi": "20.000 đồng"}
	result := testkit.Must(trial.Try(book, draft(rules.Procedures, values), trial.Example{Commune: commune}))
	_, after, _ := strings.Cut(change(result, "Fee"), " -> ")
	for _, part := range []string{"15 ngày", "nghèo", "20.000 đồng"} {
		testkit.Equal(t, after+" has "+part, strings.Contains(after, part), true)
	}
}

func TestTheExampleSaysWhetherTheCounterCanReadAFee(t *testing.T) {
	_, _, book := newBook(t)
	const unread = "none; the officer has to type it"
	for fee, want := range map[string]string{"30.000": "30.000 đồng", "30.000; trực tuyến giảm một nửa": unread} {
		rule := draft(rules.Procedures, map[string]any{"Ma": "1.000656", "Ten": "Khai tử", "Phi": fee})
		result := testkit.Must(trial.Try(book, rule, trial.Example{Commune: commune}))
		testkit.Equal(t, fee, change(result, "Amount that the counter fills in"), unread+" -> "+want)
	}
}
