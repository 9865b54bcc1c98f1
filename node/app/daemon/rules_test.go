//go:build integration

package daemon_test

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/testkit"
)

func aRule(kind, from string, values object, more ...object) object {
	rule := object{"kind": kind, "from": from, "basis": "QĐ 12", "values": values}
	for _, m := range more {
		maps.Copy(rule, m)
	}
	return rule
}

func birthsIn(days int) object {
	return object{"Ma": "1.001193", "Ten": "Đăng ký khai sinh", "DonVi": "working_days", "ThoiHan": days}
}

// sendsRules sends, replaces and withdraws rules, beginning before the office joins.
func sendsRules(admin, officer *browser, join func()) {
	send := func(rule object) string { return pluck(admin.ask("POST", "province/rules", rule), "id") }
	const births, term = "procedures/1.001193", "term.vi"
	item := func(code string) object { return object{"DanhSach": "DonViTiepNhan", "Ma": code, "TenVI": code} }

	// The office has its own additions before it joins, and the province its rules.
	officer.ask("POST", "collections/own_procedures/records", object{"values": object{"Ma": "XA.1", "Ten": "Mượn nhà văn hóa"}})
	officer.ask("POST", "collections/code_items/records", object{"values": item("own")})
	first := send(aRule("own_procedures", "2020-01-01", birthsIn(2)))
	send(aRule("own_procedures", "2020-01-01", birthsIn(2)))
	join()
	admin.sees("rules", "rules.0.applied rules.0.everyone rules.1", "[01290] | true | <nil>")
	officer.sees(births, term, "2 ngày làm việc")
	officer.sees("procedures/XA.1", "name", "Mượn nhà văn hóa")
	officer.ask("POST", "rules/seen", nil)
	officer.sees("asks", "unseen_rules", "0")

	here := object{"communes": []string{"01290"}}
	send(aRule("own_procedures", "2021-01-01", birthsIn(3), here, object{"replaces": first}))
	officer.sees(births, term, "3 ngày làm việc")
	officer.sees("rules", "rules.1.until rules.1.unseen", "2020-12-31 | true")
	admin.isRefused(404, "province/rules/"+first+"/end", object{})
	sameDay := send(aRule("own_procedures", "2021-01-01", birthsIn(4), here))
	officer.sees(births, term, "4 ngày làm việc")
	admin.ask("POST", "province/rules/"+sameDay+"/end", object{})
	officer.sees(births, term, "3 ngày làm việc")
	officer.ask("POST", "collections/own_procedures/records", object{"values": birthsIn(1)})
	officer.sees(births, term, "1 ngày làm việc")
	admin.sees("rules", "rules.1.own rules.1.everyone", "[01290] | false")

	off := send(aRule("office_days", "2090-03-01", object{"Ten": "Lễ hội"}, here))
	send(aRule("office_days", "2090-03-03", object{"Ten": "Lễ hội"}, here, object{"replaces": off}))
	eventually(officer.t, "the province's days off, among the country's proposed ones", func() error {
		var days []string
		for _, day := range officer.ask("GET", "office/calendar?year=2090", nil)["days"].([]any) {
			if pluck(day, "from") == "province" {
				days = append(days, pluck(day, "day"))
			}
		}
		if !slices.Equal(days, []string{"2090-03-03"}) {
			return fmt.Errorf("got %v, want only 2090-03-03", days)
		}
		return nil
	})

	send(aRule("code_items", "2090-01-01", item("coming"), here))
	send(aRule("code_items", "2020-01-01", item("ended"), here, object{"until": "2020-12-31"}))
	send(aRule("code_items", "2020-01-01", item("holds"), here))
	officer.sees("schema", strings.ReplaceAll("#0.code #0.ended #1.code #2.code #3", "#", "code_lists.DonViTiepNhan.items."), "ended | true | holds | own | <nil>")
	officer.isRefused(404, "province/rules", aRule("own_procedures", "2020-01-01", birthsIn(9)))
}

func TestAnOfficeThatHearsLateFollowsAChangeOfTheLaw(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	office := running(t, dir)
	admin, officer := signIn(t, province), signIn(t, office)
	for kind, values := range map[string]object{
		"own_procedures":       {"Ma": "9.000656", "Ten": "Đăng ký khai tử", "ThayCho": "1.000656", "Phi": "9.000 đồng"},
		"attestation_fees":     {"ChuKy": 15000, "GiaoDich": 1, "SuaDoi": 1, "SuaLoi": 1},
		"attestation_wordings": {"BanSao": "Lời mới", "ChuKy": "b", "GiaoDich": "c"},
	} {
		admin.ask("POST", "province/rules", aRule(kind, "2020-01-01", values))
	}
	death := func(code string) object {
		return object{"values": object{"MaTTHC": code, "ChuHoSo": "Lý Văn Khai", "NgayMat": "2020-01-01"}}
	}
	officer.ask("POST", "collections/dossiers/records", death("1.000656"))
	joinProvince(t, province, office)
	admin.sees("rules", "rules.0.applied rules.1.applied rules.2.applied", "[01290] | [01290] | [01290]")
	officer.sees("procedures/1.000656", "replaced_by.code", "9.000656")
	officer.sees("collections/signatures/next", "attestation_fees.ChuKy attestation_wordings.BanSao", "15000 | Lời mới")
	officer.sees("collections/signatures/next?day=2019-12-31", "attestation_fees.ChuKy", "10000")

	fee := pluck(officer.ask("POST", "collections/dossiers/preview", death("9.000656")), "fee")
	testkit.Equal(t, "the fee", fee, "9000")
	saved := officer.ask("POST", "collections/dossiers/records", death("9.000656"))
	dossiers := officer.ask("GET", "schema", nil)["collections"].([]any)[0].(map[string]any)
	asked := dossiers["answers"].(map[string]any)["procedures"].(map[string]any)["9.000656"]
	testkit.Equal(t, "a question", pluck(asked, "questions.3.label"), "Ngày mất (dương lịch)")
	testkit.Equal(t, "its line", pluck(saved, "values.NoiDungKhai.0"), pluck(asked, "questions.3.stored")+": 01/01/2020")
	filter := object{"filters": []object{{"field": "MaTTHC", "op": "eq", "value": "9.000656"}}}
	testkit.Equal(t, "found", pluck(officer.ask("POST", "collections/dossiers/search", filter), "total"), "2")
}

// triesRules tries every kind of rule, and sends some that no office could work with.
func triesRules(t *testing.T, admin *browser) {
	const wednesday = "2026-12-02"
	examples := map[string]struct {
		values     object
		line, want string
	}{
		"own_procedures": {birthsIn(2), "3", "17:00 02/12/2026 | 17:00 04/12/2026"},
		"office_days":    {object{"Ten": "Mưa lũ"}, "1", "17:00 04/12/2026 | 17:00 07/12/2026"},
		"office_hours":   {object{"Thu": []string{"6"}, "SangTu": "08:00", "SangDen": "11:00"}, "1", "17:00 07/12/2026 | 11:00 05/12/2026"},
		"terms":          {object{"So": "petitions", "LinhVuc": "security", "GioNhan": 1}, "1", "2 giờ làm việc\n11:00 02/12/2026 | 1 giờ làm việc\n10:00 02/12/2026"},
		"copy_fees":      {object{"TrangDau": 3000, "TrangSau": 1500}, "0", "7.000 đồng | 10.500 đồng"},
		"pension_rules":  {object{"MucTroCap": 600000}, "3", "540.000 đồng | 600.000 đồng"},
		"slip_forms":     {object{"Phieu": "receipt", "NoiDung": "<p>Kính gửi {{.V.name}}</p>"}, "0", "<p>Kính gửi Nguyễn Văn Ví Dụ</p>"},
		"code_items":     {object{"DanhSach": "DonViTiepNhan", "Ma": "a", "TenVI": "Nà Mẫu"}, "0", " | Nà Mẫu"},

		"attestation_fees":     {object{"ChuKy": 15000, "GiaoDich": 1, "SuaDoi": 1, "SuaLoi": 1}, "0", "| 15.000 đồng"},
		"attestation_wordings": {object{"BanSao": "Lời mới", "ChuKy": "b", "GiaoDich": "c"}, "0", "| Lời mới"},
	}
	for _, kind := range rules.Kinds {
		c := examples[kind.Collection]
		tried := admin.ask("POST", "province/rules/try", object{"rule": aRule(kind.Collection, wednesday, c.values)})
		if got := pluck(tried, "lines."+c.line+".before.vi lines."+c.line+".after.vi slip"); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", kind.Collection, got, c.want)
		}
	}
	ended := admin.ask("POST", "province/rules/try", object{"rule": aRule("own_procedures", wednesday, object{"Ma": "1.001193", "Ten": "x", "Ngung": true})})
	if got := pluck(ended, "lines.1.before.en lines.1.after.en"); got != "yes | no" {
		t.Errorf("a procedure that ends: %s", got)
	}
	for _, bad := range []object{
		aRule("dossiers", wednesday, object{}),
		aRule("own_procedures", wednesday, birthsIn(0)),
		aRule("own_procedures", wednesday, object{"Ma": "1", "Ten": "x", "ThoiHan": 3}),
		aRule("own_procedures", wednesday, birthsIn(2), object{"until": "2026-12-01"}),
		aRule("own_procedures", wednesday, birthsIn(2), object{"basis": " "}),
		aRule("own_procedures", wednesday, birthsIn(2), object{"communes": []string{"99999"}}),
		aRule("office_hours", wednesday, object{"Thu": []string{"1", "2", "3", "4", "5"}}),
		aRule("office_hours", wednesday, object{"Thu": []string{"1"}, "SangTu": "11:00", "SangDen": "08:00"}),
		aRule("terms", wednesday, object{"So": "none"}),
		aRule("copy_fees", wednesday, object{"TrangDau": -1, "TrangSau": 0}),
		aRule("slip_forms", wednesday, object{"Phieu": "receipt", "NoiDung": "{{if}}"}),
		aRule("slip_forms", wednesday, object{"Phieu": "receipt", "NoiDung": strings.Repeat("x", 8000)}),
		aRule("code_items", wednesday, object{"DanhSach": "none", "Ma": "a", "TenVI": "a"}),
	} {
		admin.isRefused(422, "province/rules", bad)
	}
	admin.sees("rules", "rules", "[]")
}

// BenchmarkRules sends 30 rules to the largest province's 168 communes, and lists them.
func BenchmarkRules(b *testing.B) {
	dir := filepath.Join(b.TempDir(), "province")
	_, err := daemon.FoundProvince(b.Context(), dir, founding.ProvinceRequest{
		Province: "79", Officer: "Lò Thị Mẫu", Passphrase: passphrase, HTTP: "127.0.0.1:0", Listen: ownAddress(),
		Practice: true,
	}, foundingOptions())
	if err != nil {
		b.Fatal(err)
	}
	d, err := daemon.OpenSticks(dir, foundingOptions())
	if err != nil {
		b.Fatal(err)
	}
	defer d.Close()
	const sent = 30
	b.ResetTimer()
	for i := range int64(sent) {
		if _, err := d.RuleBook().Send(b.Context(), "Mẫu", rules.Draft{Kind: "copy_fees", From: "2026-01-01", Basis: "QĐ 12", Values: object{"TrangDau": i, "TrangSau": i}}); err != nil {
			b.Fatal(err)
		}
	}
	sending := b.Elapsed()
	for b.Loop() {
		if all, err := d.RuleBook().List(); err != nil || len(all) != sent || len(all[0].Queued) != 168 {
			b.Fatalf("%d rules, %v", len(all), err)
		}
	}
	b.ReportMetric(float64(sending.Milliseconds())/sent, "ms/send")
}

func TestALookAtTheFleetKnowsANewDayOffWithoutReadingTheRulesAgain(t *testing.T) {
	t.Parallel()
	province, _ := anOffice(t)
	const day = "2090-03-01"
	testkit.Equal(t, "off at first", testkit.Must(province.DaysOff())[day], false)
	signIn(t, province).ask("POST", "province/rules", aRule("office_days", day, object{"Ten": "Lễ hội"}))
	var reads atomic.Int64
	province.Store().OnRead(func(int) { reads.Add(1) })
	eventually(t, "the day off, while no background loop reads", func() error {
		reads.Store(0)
		off := testkit.Must(province.DaysOff())[day]
		if n := reads.Load(); !off || n > 0 {
			return fmt.Errorf("off is %t after %d reads", off, n)
		}
		return nil
	})
}
