package api

import (
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func (b *tab) print(r map[string]any, form string) map[string]any {
	b.o.t.Helper()
	return b.ask("POST", pathOf(r)+"/slips/"+form, nil).is(200).json
}

func has(t *testing.T, slip map[string]any, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(slip["html"].(string), w) {
			t.Errorf("the slip lacks %q: %s", w, slip["html"])
		}
	}
}

func TestASlipIsPrintedTheSameAgain(t *testing.T) {
	b := newOffice(t).signIn("lan")
	b.saved("office", map[string]any{"TenCoQuan": "ỦY BAN NHÂN DÂN XÃ THỬ", "DiaDanh": "Xã Thử", "DiaChi": "Thôn Đông"})
	r := b.received(map[string]any{"ChuHoSo": "Hoàng Thị Hồn", "GiayToDaNhan": []string{"Tờ khai"}, "Phi": 50000})
	first := b.print(r, "receipt")
	has(t, first, "ỦY BAN NHÂN DÂN XÃ THỬ", "Hoàng Thị Hồn<", "Tờ khai", "09:00 ngày 23/11/2026", "17:00 ngày 27/11/2026", "50.000 đồng", "Thôn Đông", "Nguyễn Thị Lan", r["values"].(map[string]any)["MaHoSo"].(string))
	b.after(time.Hour)
	r = b.ask("PATCH", pathOf(r), map[string]any{"version": r["version"], "values": map[string]any{"ChuHoSo": "Hoàng Thị Hồng"}}).is(200).json
	again := b.print(r, "receipt")
	if again["html"] != first["html"] || again["outdated"] != true || first["outdated"] != false {
		t.Errorf("printed again it is %v", again)
	}
	mended := b.ask("POST", pathOf(r)+"/slips/receipt?anew=true", nil).is(200).json
	has(t, mended, "Hoàng Thị Hồng<")
	printed := b.ask("GET", pathOf(r), nil).is(200).json
	if all := printed["printed"].([]any); len(all) != 2 || all[0].(map[string]any)["by"] != "Nguyễn Thị Lan" || all[0].(map[string]any)["at_ms"] != mended["at_ms"] {
		t.Errorf("printed were %v", all)
	}
	if h := string(b.ask("GET", pathOf(r)+"/history?limit=1", nil).is(200).raw); !strings.Contains(h, `"what":"printed","value":"Giấy tiếp nhận hồ sơ và hẹn trả kết quả"`) || len(h) > 1000 {
		t.Errorf("its history says %s", h)
	}
	b.ask("PATCH", pathOf(r), map[string]any{"version": r["version"], "values": map[string]any{"PhieuDaIn": []string{"x"}}}).is(422).problem(node.Invalid)
	b.ask("POST", pathOf(r)+"/slips/nothing", nil).is(404).problem(node.NotFound)
	b.ask("POST", pathOf(r)+"/slips/receipt?printed_ms=7", nil).is(404).problem(node.NotFound)
	b.ask("POST", pathOf(b.create("Đường hỏng"))+"/slips/receipt", nil).is(404).problem(node.NotFound)
}

// A machine whose disk was put back gives some numbers again.
func TestSlipCodeFindsOnlyItsOwnOfTwoDossiersWithOneNumber(t *testing.T) {
	o := newOffice(t, func(cfg *options) { cfg.Scopes = []crdt.Scope{"c/03646"} })
	b := o.signIn("lan")
	own := b.received(nil)
	number := own["values"].(map[string]any)["MaHoSo"].(string)
	twin := b.received(map[string]any{"MaHoSo": number})
	code := testkit.Must(slipcode.New(rand.Reader))
	dossier := testkit.Must(o.engine.Get(t.Context(), "dossiers", testkit.Must(crdt.ParseRecordID(own["id"].(string)))))
	testkit.Must(o.engine.Save(t.Context(), engine.Save{
		Officer: "lan", Class: crdt.ClassRecords, Keeper: slipcode.Keeper,
		Changes: testkit.Must(slipcode.Register(t.Context(), o.engine, code, dossier)),
	}))
	for words, wantTwin := range map[string]bool{number: true, code.String(): false, code.Link("https://x.vn"): false} {
		for route, a := range map[string]*answer{
			"find":   b.ask("POST", "/api/v0/find", fieldValues{"q": words}),
			"search": b.ask("POST", "/api/v0/collections/dossiers/search", fieldValues{"text": words}),
		} {
			found := string(a.is(200).raw)
			hasOwn, hasTwin := strings.Contains(found, own["id"].(string)), strings.Contains(found, twin["id"].(string))
			if !hasOwn || hasTwin != wantTwin {
				t.Errorf("%s for %q gives %s", route, words, found)
			}
		}
	}
}

// A step that needs a slip writes it: what it says stands, whatever comes later.
func TestAStepBringsItsSlip(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	b.print(r, "receipt") // which the next step hasn't seen
	for _, paper := range []string{"Giấy chứng sinh", "Ảnh 3x4"} {
		r = b.step(r, "papers-missing", map[string]any{"LyDo": "Còn thiếu", "GiayToConThieu": []string{paper}}).is(200).json
		has(t, b.print(r, "missing"), "Còn thiếu", paper)
		b.after(time.Hour)
		r = b.step(r, "papers-came", nil).is(200).json
	}
	r = b.step(r, "extend", map[string]any{"LyDo": "Chờ xác minh", "NgayHenTra": "2026-12-04T10:00:00Z"}).is(200).json
	has(t, b.print(r, "apology"), "17:00 ngày 27/11/2026", "17:00 ngày 04/12/2026", "Chờ xác minh")
	if all := r["printed"].([]any); len(all) != 4 {
		t.Errorf("%d slips", len(all))
	}
}

func TestAnOfficesOwnForm(t *testing.T) {
	b := newOffice(t).signIn("lan")
	own := func(from, text string) map[string]any {
		return map[string]any{"values": map[string]any{"Phieu": "receipt", "TuNgay": from, "NoiDung": text}}
	}
	forms := "/api/v0/collections/slip_forms/records"
	if places := b.ask("POST", forms, own("2026-01-01", "{{.V.due")).is(422).problem(node.Invalid); places["values.NoiDung"] == "" {
		t.Errorf("a broken form is refused at %v", places)
	}
	b.ask("POST", forms, own("2026-01-01", "<p>Hẹn {{.V.due}}</p>")).is(201)
	b.ask("POST", forms, own("2026-12-01", "<p>Sau này</p>")).is(201)
	r := b.received(nil)
	first := b.print(r, "receipt")
	has(t, first, "<p>Hẹn 17:00 ngày 27/11/2026</p>")
	b.ask("POST", forms, own("2026-11-01", "<p>Khác</p>")).is(201)
	if again := b.print(r, "receipt"); again["html"] != first["html"] {
		t.Error("with another form the old slip is printed otherwise")
	}
}
