//go:build integration

package daemon_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// inForce returns the values of a register's settings that are about the same thing, as "field value by from".
// when is "values" for today's, or "coming".
func inForce(b *browser, register, when, about string) (said []string) {
	for _, setting := range b.ask("GET", "rules/in-force", nil)["settings"].([]any) {
		if pluck(setting, "register") != register {
			continue
		}
		for _, v := range setting.(map[string]any)[when].([]any) {
			if pluck(v, "about") == "map["+about+"]" {
				said = append(said, strings.TrimSpace(strings.ReplaceAll(pluck(v, "field value by from"), " | ", " ")))
			}
		}
	}
	return said
}

func seesInForce(b *browser, register, about string, want ...string) {
	b.t.Helper()
	eventually(b.t, register+" "+about, func() error {
		got := inForce(b, register, "values", about)
		if slices.ContainsFunc(want, func(one string) bool { return !slices.Contains(got, one) }) {
			return fmt.Errorf("got %q, want %q among them", got, want)
		}
		return nil
	})
}

func TestSettingsInForceSayWhoSetEachValue(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	office := running(t, dir)
	admin, officer := signIn(t, province), signIn(t, office)
	set := func(register string, values object) {
		officer.ask("POST", "collections/"+register+"/records", object{"values": values})
	}
	const petitions, waste = "So:petitions", "LinhVuc:waste So:petitions"
	seesInForce(officer, "office", "", "DienThoai <nil> default", "KyHieu BL default")
	set("office", object{"TenCoQuan": "UBND XÃ THỬ", "DienThoai": "0206", "KyHieu": "th"})
	seesInForce(officer, "office", "", "KyHieu TH office")
	seesInForce(officer, "office", "", "TenCoQuan UBND XÃ THỬ office", "DienThoai 0206 office", "Email <nil> default")
	seesInForce(officer, "terms", waste, "GioXong 24 default")
	seesInForce(officer, "pension_rules", "", "Tuoi 75 default")
	seesInForce(officer, "targets", "ChiSo:dossiers.punctual", "MucTieu 95 default")

	admin.ask("POST", "province/rules", aRule("terms", "2020-01-01", object{"So": "petitions", "GioXong": 48}))
	joinProvince(t, province, office)
	admin.ask("POST", "province/rules", aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500},
		object{"communes": []string{"01290"}}))
	for _, b := range []*browser{officer, admin} {
		seesInForce(b, "terms", petitions, "GioXong 48 province 2020-01-01", "GioNhan 8 default")
		if got := inForce(b, "terms", "values", waste); slices.Contains(got, "GioXong 24 default") {
			t.Errorf("a default's exception outlives the province's term: %q", got)
		}
	}
	seesInForce(officer, "copy_fees", "", "TrangDau 3000 province 2020-01-01", "ToiDa <nil> province 2020-01-01")
	seesInForce(admin, "copy_fees", "", "TrangDau 2000 default") // The rule is for one commune only.
	if got := inForce(admin, "targets", "values", "ChiSo:dossiers.punctual"); got != nil {
		t.Errorf("the province has targets that only offices set: %q", got)
	}

	set("terms", object{"TuNgay": "2021-01-01", "So": "petitions", "LinhVuc": "waste", "GioXong": 16, "CanCu": "QĐ 1"})
	set("pension_rules", object{"TuNgay": "2021-01-01", "Tuoi": 72, "CanCu": "QĐ 2"})
	set("targets", object{"TuNgay": "2021-01-01", "ChiSo": "dossiers.punctual", "MucTieu": 98})
	seesInForce(officer, "terms", waste, "GioXong 16 office 2021-01-01")
	seesInForce(officer, "pension_rules", "", "Tuoi 72 office 2021-01-01", "TuoiHoNgheo 70 default")
	seesInForce(officer, "targets", "ChiSo:dossiers.punctual", "MucTieu 98 office 2021-01-01")

	set("copy_fees", object{"TuNgay": "2090-01-01", "TrangDau": 4000, "TrangSau": 2000, "CanCu": "QĐ 3"})
	seesInForce(officer, "copy_fees", "", "TrangDau 3000 province 2020-01-01")
	officer.sees("collections/copies/next", "fee.first", "3000")
	if got := inForce(officer, "copy_fees", "coming", ""); !slices.Contains(got, "TrangDau 4000 office 2090-01-01") {
		t.Errorf("the coming fees are %q", got)
	}

	for pass := 51; pass <= 58; pass++ {
		set("score_rules", object{"TuNgay": "2026-01-01", "DiemChung": "3 3 3 3 3 3 3 3 3 3", "TruMoiLan": 25,
			"MucThap": 50, "DiemDat": pass, "CanCu": "QĐ 4"})
	}
	seesInForce(officer, "score_rules", "", "DiemDat 58 office 2026-01-01")

	set("office_hours", object{"TuNgay": "2021-01-01", "Thu": []string{"5", "6"}, "SangTu": "08:00", "SangDen": "11:00"})
	seesInForce(officer, "office_hours", "Thu:4", "Thu 7:30–11:30, 13:30–17:00 default")
	seesInForce(officer, "office_hours", "Thu:6", "Thu 8:00–11:00 office 2021-01-01")

	set("slip_forms", object{"TuNgay": "2021-01-01", "Phieu": "receipt", "NoiDung": "<p>Kính gửi {{.V.name}}</p>"})
	if !strings.Contains(fmt.Sprint(officer.ask("GET", "rules/in-force", nil)), "Kính gửi Nguyễn Văn Ví Dụ") {
		t.Error("the office's own slip isn't filled in for an example")
	}
}

func TestSettingsInForceAreOnlyForThoseWhoMayReadTheirRegisters(t *testing.T) {
	t.Parallel()
	_, dir := anOffice(t)
	founder := signIn(t, running(t, dir))
	for role, want := range map[string]bool{"mot-cua": true, "quan-tri": true, "dang-mat-tran": false} {
		officer := founder.hires(object{"name": "Cán bộ " + role, "roles": []string{role}})
		if sees := len(officer.ask("GET", "rules/in-force", nil)["settings"].([]any)) > 0; sees != want {
			t.Errorf("the role %s sees the settings: got %t, want %t", role, sees, want)
		}
	}
}

func TestWholeSettingsSayWhatAppliesInEachPeriod(t *testing.T) {
	t.Parallel()
	province, dir := anOffice(t)
	office := running(t, dir)
	admin, officer := signIn(t, province), signIn(t, office)
	joinProvince(t, province, office)
	admin.ask("POST", "province/rules", aRule("copy_fees", "2020-01-01", object{"TrangDau": 3000, "TrangSau": 1500},
		object{"until": "2020-12-31"}))
	officer.ask("POST", "collections/copy_fees/records", object{
		"values": object{"TuNgay": "2022-01-01", "TrangDau": 4000, "TrangSau": 2500, "CanCu": "QĐ 3"},
	})
	want := []string{"2020-01-01 | 1500", "2021-01-01 | 1000", "2022-01-01 | 2500"}
	eventually(t, "the periods of the fees", func() error {
		var got []string
		for _, setting := range officer.ask("GET", "rules/in-force", nil)["settings"].([]any) {
			if pluck(setting, "register") == "copy_fees" {
				for _, period := range setting.(map[string]any)["periods"].([]any) {
					got = append(got, pluck(period, "from values.TrangSau"))
				}
			}
		}
		if !slices.Equal(got[max(0, len(got)-len(want)):], want) {
			return fmt.Errorf("got %q, want them to end with %q", got, want)
		}
		return nil
	})
}
