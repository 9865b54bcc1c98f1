package api

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

// A new day off names what was promised for it or by a term that it makes longer, and moves
// those dates at once, each with its reason. Now is Monday, 23 November 2026, 9:00.
func TestADayOffMovesWhatWasPromised(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	promised := b.received(nil) // for Friday
	typed := b.saved("dossiers", map[string]any{"MaTTHC": "1.004873", "ChuHoSo": "Lò Văn Páo", "NgayTiepNhan": o.Now().Format(time.RFC3339), "TrangThaiHoSo": "2", "NgayHenTra": "2026-11-27T10:00:00Z"})
	off := func(day string) string {
		return "/api/v0/office/days/" + b.saved("office_days", map[string]any{"Ngay": day, "Ten": "Mưa lũ"})["id"].(string) + "/promised"
	}
	dates := func(a *answer) (all []string) {
		var rows []receptionapi.Promise
		o.must(json.Unmarshal(a.is(200).raw, &rows))
		for _, r := range rows {
			all = append(all, r.Who+" "+time.UnixMilli(r.DueMS).UTC().Format("02/01"))
		}
		slices.Sort(all)
		return all
	}
	thursday := off("2026-11-26")
	if got := fmt.Sprint(dates(b.ask("GET", thursday, nil))); got != "[Hoàng Thị Hồng 30/11]" {
		t.Errorf("Thursday off moves %s", got)
	}
	friday := off("2026-11-27")
	if got := fmt.Sprint(dates(b.ask("GET", friday, nil))); got != "[Hoàng Thị Hồng 01/12 Lò Văn Páo 30/11]" {
		t.Errorf("Friday off moves %s", got)
	}
	if got := dates(b.ask("POST", friday, nil)); len(got) != 0 {
		t.Errorf("moved, and still there: %s", got)
	}
	for until, r := range map[string]map[string]any{"01/12": promised, "30/11": typed} {
		record := b.ask("GET", pathOf(r), nil).is(200).json
		if steps, _ := record["steps"].([]any); len(steps) != 1 || steps[0].(map[string]any)["note"] != "Cơ quan nghỉ" {
			t.Errorf("the steps are %v, want one for the day off", steps)
		}
		values := record["values"].(map[string]any)
		why := values["CachTinhHan"].([]any)
		if got := why[len(why)-1].(string); !strings.HasPrefix(got, "Cơ quan nghỉ 27/11/2026 (Mưa lũ): trước 17:00 "+until) {
			t.Errorf("the reason is %q", got)
		}
	}
}

// What was promised for sooner than by its term isn't put off to the end of that.
func TestADayOffLeavesWhatWasPromisedForSooner(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	r := b.received(nil) // for Friday, by its term
	b.ask("PATCH", pathOf(r), map[string]any{"version": r["version"], "values": map[string]any{"NgayHenTra": "2026-11-26T10:00:00Z"}}).is(200)
	day := b.saved("office_days", map[string]any{"Ngay": "2026-11-25", "Ten": "Mưa lũ"})
	if got := b.ask("GET", "/api/v0/office/days/"+day["id"].(string)+"/promised", nil).is(200); strings.TrimSpace(string(got.raw)) != "[]" {
		t.Errorf("Wednesday off moves %s", got.raw)
	}
}
