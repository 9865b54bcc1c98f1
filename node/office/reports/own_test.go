package reports_test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const departmentForm = "HỘ NGHÈO NĂM 2026\n!TT|Thôn|Tổng số hộ|Hộ nghèo\n|1|||\n!Tổng cộng|<||\n"

func (p peer) add(collection string, values map[string]any) reports.FormSource {
	change := engine.Change{Collection: collection, Values: values}
	ids := must(p.node.Save(context.Background(), engine.Save{Officer: "Hoa", Changes: []engine.Change{change}}))
	return reports.FormSource{Collection: collection, Record: ids[0].String(), File: "f1"}
}

func (w *apart) adopt(p peer, sketch string, source reports.FormSource) (err error) {
	o := reports.Order{Template: must(stock.Bytes(sketch)), Title: "Biểu của Sở", From: "2026-01-01", To: "2027-12-31"}
	o.Ties = confirmed(must(p.Try(w.Context(), o)))
	w.id, err = p.AddOwn(w.Context(), "Hoa", o, source)
	return err
}

func (w *apart) wantOwnForms(p peer, n int) {
	w.Helper()
	if all := must(p.OwnForms(w.Context(), false)); len(all) != n {
		w.Errorf("got %d forms, want %d", len(all), n)
	}
}

func wantCode(t testing.TB, err error, want node.Code) {
	t.Helper()
	if node.CodeOf(err) != want {
		t.Errorf("got %v, want %v", err, want)
	}
}

// inWorkbook returns a cell of a page's workbook with the ≥ that its format puts before it.
func inWorkbook(page *reports.ReportPage, cell string) string {
	file := must(excelize.OpenReader(bytes.NewReader(must(page.Workbook()))))
	sheet := file.GetSheetName(0)
	value := must(file.GetCellValue(sheet, cell, excelize.Options{RawCellValue: true}))
	format := must(file.GetStyle(must(file.GetCellStyle(sheet, cell)))).CustomNumFmt
	if format != nil && strings.HasPrefix(*format, `"≥ "`) {
		return "≥ " + value
	}
	return value
}

func TestAnOwnFormIsCountedAndFilledWithoutAProvince(t *testing.T) {
	w := newApart(t)
	w.a.add("hamlets", map[string]any{"Ten": "Nà Một", "SoHo": int64(50)})
	w.a.add("hamlets", map[string]any{"Ten": "Pác Hai", "SoHo": int64(70)})
	w.shows(must(w.a.Try(t.Context(), reports.Order{Template: must(stock.Bytes(departmentForm))})), "C3= empty")
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	tried := must(w.a.Try(t.Context(), reports.Order{Template: must(stock.Bytes(departmentForm))})).Tying
	if !slices.ContainsFunc(tried.Lines, func(l reports.ReportLine) bool { return l.Trial == "120" && l.Chosen }) {
		t.Errorf("no line is taken over with the office's 120 households: %+v", tried.Lines)
	}
	w.submit(w.a, "D3=4|D3+1=9")
	page := w.page(w.a)
	got := []string{inWorkbook(page, "B4"), inWorkbook(page, "C5"), inWorkbook(page, "D4"), inWorkbook(page, "D5")}
	if want := []string{"Pác Hai", "120", "9", "13"}; !slices.Equal(got, want) {
		t.Errorf("the workbook has %q, want %q", got, want)
	}
}

func TestAnOwnFormIsNoReportAnywhere(t *testing.T) {
	w := newApart(t)
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	w.submit(w.a, "B3=Nà Một|D3=4")
	w.meet()
	w.shows(w.page(w.b), "D3=4")
	for _, p := range []peer{w.a, w.b, w.hub} {
		// These are all that 1.3.0 reads.
		n := len(p.node.All("report_forms")) + len(p.node.All("report_requests")) + len(p.node.All("report_answers"))
		if n += len(must(p.List())) + len(must(p.Owed())); n != 0 {
			t.Errorf("%d traces of a report", n)
		}
	}
	_, err := w.hub.Open(t.Context(), w.id, "", 0)
	wantCode(t, err, node.NotFound)
	wantCode(t, w.adopt(w.hub, departmentForm, reports.FormSource{}), node.NotFound)
	w.wantOwnForms(w.hub, 0)
}

func TestAnOwnFormKeepsTheWorkOfTwoMachinesAlsoOnceRemoved(t *testing.T) {
	w := newApart(t)
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	check(w.adopt(w.b, departmentForm, reports.FormSource{}))
	w.play("a B3=Nà Một|D3=4, b B3=Pác Hai|D3=9, meet")
	w.wantOwnForms(w.a, 1)
	check(w.a.RemoveOwn(t.Context(), "Hoa", w.id, true))
	w.meet()
	w.wantOwnForms(w.b, 0)
	w.nodes.Advance(testkit.Start.AddDate(0, 2, 0).Sub(testkit.Start))
	check(w.adopt(w.b, departmentForm, reports.FormSource{}))
	w.wantOwnForms(w.b, 1)
	w.shows(w.page(w.b), "D4=13")
}

func TestAnOwnFormTellsNothingOfARestrictedRecord(t *testing.T) {
	w := newApart(t)
	w.a.Unguarded = w.a.node
	restricted := w.a.add("petitions", map[string]any{"NoiDung": "Mẫu", "HanChe": true})
	wantCode(t, w.adopt(w.a, departmentForm, restricted), node.Forbidden)
	if n := len(w.a.node.All("own_form_files")); n != 0 {
		t.Errorf("%d pieces of the file were saved", n)
	}
	check(w.adopt(w.a, departmentForm, w.a.add("petitions", map[string]any{"NoiDung": "Mẫu"})))
	check(w.a.AdmitOwn(t.Context(), w.id))
	w.a.Sees = func(context.Context, string, map[string]any) bool { return false } // It was restricted afterwards.
	w.wantOwnForms(w.a, 0)
	wantCode(t, w.a.AdmitOwn(t.Context(), w.id), node.NotFound)
}

func (w *apart) eraser(p peer) *erasures.Service {
	env := part.Env{Unfiltered: p.node.Engine, Now: w.nodes.Now, Pack: p.Pack}
	return erasures.New(erasures.Config{Env: env, LoadedPack: p.Pack(), Device: p.node.ID})
}

// follow syncs, and does what the loops of all machines do.
func (w *apart) follow() {
	w.meet()
	check(w.a.FollowSources(w.Context(), w.a.node, w.eraser(w.a)))
	w.meet()
	for _, p := range []peer{w.a, w.b, w.hub} {
		check(w.eraser(p).Apply(w.Context()))
	}
	check(w.b.FollowSources(w.Context(), w.b.node, w.eraser(w.b)))
}

// ownHistory returns all that a machine holds of own forms, including overwritten values.
func (p peer) ownHistory() (all string) {
	for _, collection := range []string{"own_forms", "own_form_files", "own_form_answers"} {
		check(p.node.EachPlaced(collection, func(r engine.Placed) error {
			all += fmt.Sprint(r.Values, must(p.node.EverWritten(collection, r.ID)))
			return nil
		}))
	}
	return all
}

func TestAnOwnFormIsErasedEverywhereOnceItsSourceIsRestrictedOrErased(t *testing.T) {
	for name, withdraw := range map[string]func(*apart, crdt.RecordID){
		"restricted": func(w *apart, id crdt.RecordID) {
			w.a.node.Write(engine.Change{Collection: "petitions", Record: &id, Values: map[string]any{"HanChe": true}})
		},
		"erased": func(w *apart, id crdt.RecordID) {
			by, ids := auth.Officer{ID: "lan"}, []crdt.RecordID{id}
			check(w.eraser(w.a).OrderAll(w.Context(), by, "Theo đơn", "petitions", ids, []string{"NoiDung"}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newApart(t)
			source := w.a.add("petitions", map[string]any{"NoiDung": "Mẫu"})
			w.meet()
			withdraw(w, must(crdt.ParseRecordID(source.Record)))
			check(w.adopt(w.b, departmentForm, source))
			w.submit(w.b, "B3=Bí Mật|D3=4")
			w.nodes.Sync(w.b.node, w.a.node)
			w.submit(w.b, "B3=Bí Mật|D3=5") // It arrives after the first order.
			w.enter(w.b, "B3=Bí Mật|D3=6")
			check(w.a.FollowSources(t.Context(), w.a.node, w.eraser(w.a)))
			w.follow()
			for _, p := range []peer{w.a, w.b, w.hub} {
				for _, text := range []string{"Bí Mật", "Biểu của Sở", "UEsDB"} { // A workbook begins so in base64.
					if strings.Contains(p.ownHistory(), text) {
						t.Errorf("a machine still holds %q", text)
					}
				}
			}
			if draft, _, err := w.b.node.Draft(":reports", w.id); draft != nil || err != nil {
				t.Errorf("the draft is %s, %v", draft, err)
			}
			w.wantOwnForms(w.b, 0)
			wantCode(t, w.adopt(w.b, departmentForm, source), node.Forbidden)
		})
	}
}

func TestErasingAnOwnFormLeavesOthersOfItsWorkbookAndAllowsANewOne(t *testing.T) {
	w := newApart(t)
	source := w.a.add("petitions", map[string]any{"NoiDung": "Mẫu"})
	restrict := func(on bool) {
		id := must(crdt.ParseRecordID(source.Record))
		w.a.node.Write(engine.Change{Collection: "petitions", Record: &id, Values: map[string]any{"HanChe": on}})
	}
	check(w.adopt(w.a, departmentForm, source))
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	restrict(true)
	w.follow()
	w.submit(w.b, "B3=Nà Một|D3=4")
	restrict(false)
	check(w.adopt(w.a, departmentForm, source))
	w.follow()
	w.submit(w.b, "B3=Nà Một|D3=4")
	w.wantOwnForms(w.b, 2)
}

func TestOwnFormsOfEarlierYearsAreListedOnRequest(t *testing.T) {
	w := newApart(t)
	check(w.adopt(w.a, departmentForm, reports.FormSource{}))
	w.nodes.Advance(testkit.Start.AddDate(0, 14, 0).Sub(testkit.Start))
	w.wantOwnForms(w.a, 0)
	if all := must(w.a.OwnForms(t.Context(), true)); len(all) != 1 {
		t.Errorf("all years have %d forms", len(all))
	}
}
