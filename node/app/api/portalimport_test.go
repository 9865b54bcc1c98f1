package api

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOneRequestImportsThePortalsListWithoutFeesOrSubmissions(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	b.saved("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng A Pao", "MaDoiTuong": "004094000118",
		"NgayTiepNhan": "2026-11-23T01:00:00Z",
	})
	const list = `Mã hồ sơ;Mã TTHC;Người nộp;CCCD;Ngày tiếp nhận;Tình trạng;Ngày kết thúc;Lệ phí;Thu phí lúc
H01.23-261123-0001;1.001193;Vàng A Pao;004094000118;23/11/2026 08:10;Đã giải quyết;23/11/2026 08:40;;
H01.23-261123-0002;2.000635;Lò Thị Mai;;23/11/2026 08:20;Đang xử lý;;8000;23/11/2026 08:20
`
	reach := func(figure string) any {
		o.engine.Figures().Wait()
		frame := b.ask("GET", "/api/v0/figures/"+figure, nil).is(200).json
		return frame["reach"].(map[string]any)["portal_list_ms"]
	}
	preview := b.ask("POST", "/api/v0/portal/import", map[string]any{"content": []byte(list)}).is(200).json
	match := preview["list"].(map[string]any)["lines"].([]any)[0].(map[string]any)
	choice := map[string]any{"row": 2, "id": match["id"], "version": match["version"], "fields": match["safe"]}
	request := map[string]any{"content": []byte(list), "apply": true, "choices": []any{choice}}
	testkit.Equal(t, "the figures' list after a preview", reach("dossiers.on_time"), nil)

	var clicks sync.WaitGroup
	var answers [2]*answer
	for i := range answers {
		clicks.Go(func() {
			answers[i] = b.ask("POST", "/api/v0/portal/import", request)
		})
	}
	clicks.Wait()
	for count, want := range map[string]int{"added": 1, "updated": 1, "rejected": 0} {
		sum := answers[0].is(200).json[count].(float64) + answers[1].is(200).json[count].(float64)
		testkit.Equal(t, count+" by a double click", sum, want)
	}
	latest := time.Date(2026, 11, 22, 1, 40, 0, 0, time.UTC) // The list has only the morning of the 23rd.
	testkit.Equal(t, "the figures' list", reach("dossiers.on_time"), float64(latest.UnixMilli()))
	testkit.Equal(t, "that of petitions", reach("petitions.on_time"), nil)
	testkit.Equal(t, "to enter on the portal", items(b.ask("GET", "/api/v0/today?heap=official", nil), "tasks"), "[]")

	// An earlier release reads the same values: it submits nothing with a code, and counts only fees that were paid.
	c, _ := o.pack.Collection("dossiers")
	testkit.Check(t, o.engine.EachRecord(c.ID, func(id crdt.RecordID, _ int64, v map[string]any) error {
		cash, _, err := o.engine.FeeBook(c, id)
		testkit.Equal(t, "entries in the cash", cash.Entries, "[]")
		if submit.StateOf(v) != "" || v["NgayThuPhi"] != nil || v["ChuHoSo"] == "Lò Thị Mai" && v["Phi"] != nil {
			t.Errorf("this dossier could be submitted or charged: %v", v)
		}
		return err
	}))
}

func TestAnImportAlsoUpdatesTheDossiersThatThePreviewHasNoRoomFor(t *testing.T) {
	b := newOffice(t).signIn("lan")
	drop := func(status string) map[string]any {
		list := "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Hẹn trả;Tình trạng\n"
		for i := range 305 {
			list += fmt.Sprintf("H01.23-261120-%04d;1.001193;Lò Thị Mai;20/11/2026;30/11/2026;%s\n", i, status)
		}
		body := map[string]any{"content": []byte(list), "apply": true}
		return b.ask("POST", "/api/v0/portal/import", body).is(200).json
	}
	testkit.Equal(t, "added", drop("Đã tiếp nhận")["added"], 305)
	second := drop("Đang xử lý")
	testkit.Equal(t, "updated, and not listed", []any{second["updated"], second["further"]}, "[305 5]")
}

func TestAPreviewListsAnotherPersonsRowFirst(t *testing.T) {
	b := newOffice(t).signIn("lan")
	const list = "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng\n" +
		"H01.23-261120-0001;1.001193;Lò Thị Mai;20/11/2026;%[1]s\nH01.23-261120-0002;1.001193;%[2]s;20/11/2026;%[1]s\n"
	var answer struct {
		List struct{ Lines []struct{ Doubt string } }
	}
	for _, content := range [][]byte{
		fmt.Appendf(nil, list, "Đã tiếp nhận", "Vàng A Pao"), fmt.Appendf(nil, list, "Đang xử lý", "Nông Văn Mẫu"),
	} {
		b.ask("POST", "/api/v0/portal/import", fieldValues{"content": content, "apply": true}).is(200).read(&answer)
	}
	if lines := answer.List.Lines; len(lines) != 2 || lines[0].Doubt != "person" || lines[1].Doubt != "" {
		t.Errorf("the lines are %+v, want the doubted one and then the other", lines)
	}
}

func TestAListWithoutDaysOfEndingLeavesTheDataCorrect(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	list := "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng\n" +
		"H01.23-261120-0001;1.001193;Lò Thị Mai;20/11/2026;Đã giải quyết\n"
	b.ask("POST", "/api/v0/portal/import", fieldValues{"content": []byte(list), "apply": true}).is(200)
	o.engine.Figures().Wait()
	var e overview.Explanation
	b.ask("GET", "/api/v0/figures/quality.right?period=2026-11", nil).is(200).read(&e)
	if right := *e.Card.Now.Value; right != 100 {
		t.Errorf("%v %% of the data are correct, want all", right)
	}
}

func TestAReceptionKeepsItsFirstDeadlineAndRecoversFromAWrongPortalStatus(t *testing.T) {
	b := newOffice(t).signIn("lan")
	id := b.saved("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Vàng A Pao", "MaTrenCong": "H01.23-261123-0001", "TrangThaiHoSo": "2",
		"NgayTiepNhan": "2026-11-23T01:00:00Z", "NgayHenTra": "2026-11-25T01:00:00Z",
	})["id"].(string)
	stored := func() map[string]any { return b.ask("GET", "/api/v0/collections/dossiers/records/"+id, nil).json }
	for _, status := range []string{"10", "4"} {
		ticked := []string{"TrangThaiHoSo", "NgayHenTra"}
		result := b.ask("POST", "/api/v0/portal/import", map[string]any{
			"content": []byte("Mã hồ sơ;Hẹn trả;Tình trạng\nH01.23-261123-0001;30/11/2026 08:00;Treo\n"), "apply": true,
			"reading": map[string]any{"words": map[string]any{"TrangThaiHoSo": map[string]any{"Treo": status}}},
			"choices": []any{map[string]any{"row": 2, "id": id, "version": stored()["version"], "fields": ticked}},
		}).is(200).json
		testkit.Equal(t, "faults", result["list"].(map[string]any)["faults"], "[]")
		v := stored()["values"].(map[string]any)
		testkit.Equal(t, "the dossier", []any{v["TrangThaiHoSo"], v["HenTraLanDau"], v["NgayHenTra"]},
			[]any{status, "2026-11-25T01:00:00Z", "2026-11-30T01:00:00Z"})
	}
}

func TestTheFiguresOfAListInTheRealLayoutFollowTheClerksAnswer(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	list := testkit.Must(os.ReadFile("../../office/dossiers/portal/testdata/portal-certification-worded-otherwise.csv"))
	list = bytes.ReplaceAll(list, []byte("2026-12-"), []byte("2026-11-")) // The office's clock stands in November.
	request := fieldValues{"content": list, "apply": true, "sources": fieldValues{"H04.12": true}}
	figure := func(path string) (e overview.Explanation) {
		o.engine.Figures().Wait()
		b.ask("GET", "/api/v0/figures/"+path, nil).is(200).read(&e)
		return e
	}
	wantKinds := func(want map[string]float64) {
		t.Helper()
		got := map[string]float64{}
		for _, part := range figure("dossiers.received?period=2026-11&by=kind").Split {
			got[part.Key] = *part.Now.Value
		}
		if !maps.Equal(got, want) {
			t.Errorf("by procedure: %v, want %v", got, want)
		}
	}
	var answer struct {
		Updated int
		Names   []struct {
			Text      string
			Proposals []struct{ Code string }
		}
	}
	b.ask("POST", "/api/v0/portal/import", request).is(200).read(&answer)
	copies, permit := answer.Names[0], answer.Names[1]
	wantKinds(map[string]float64{copies.Text: 3, permit.Text: 1})
	if right := *figure("quality.right?period=2026-11").Card.Now.Value; right != 100 {
		t.Errorf("%v %% of the data are correct, want all", right)
	}
	request["procedures"] = fieldValues{copies.Text: copies.Proposals[0].Code}
	if b.ask("POST", "/api/v0/portal/import", request).is(200).read(&answer); answer.Updated != 3 {
		t.Errorf("the answer updated %d dossiers, want 3", answer.Updated)
	}
	wantKinds(map[string]float64{"2.000815": 3, permit.Text: 1})
}

func TestTheFiguresCountAListsDossiersForItsOfficerAndNotForWhoImportedThem(t *testing.T) {
	o := newOffice(t, func(cfg *options) {
		pack := *cfg.Pack()
		pack.CodeLists = maps.Clone(pack.CodeLists)
		pack.CodeLists["CanBo"] = &schema.CodeList{Open: true, Items: []schema.Item{{Code: "son"}}}
		cfg.Pack = func() *schema.Pack { return &pack }
	})
	b := o.signIn("lan")
	b.received(fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai", "MaTrenCong": "H01.23-261123-0001"})
	b.after(24 * time.Hour)
	const row = "H01.23-261123-000%d;1.001193;Lò Thị Mai;23/11/2026 08:10;Đã giải quyết;23/11/2026 15:00;Sơn\n"
	list := "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Tình trạng;Ngày kết thúc;Cán bộ xử lý hiện tại\n" +
		fmt.Sprintf(row, 1) + fmt.Sprintf(row, 2)
	b.ask("POST", "/api/v0/portal/import", fieldValues{
		"content": []byte(list), "apply": true, "officers": fieldValues{"Sơn": "son"},
		"reading": fieldValues{"columns": fieldValues{"G": "GiaoCho"}},
	}).is(200)
	o.engine.Figures().Wait()
	const figure = "/api/v0/figures/dossiers.resolved/rows?period=2026-11&by=officer&key=son"
	if rows := b.ask("GET", figure, nil).is(200).json["rows"].([]any); len(rows) != 2 {
		t.Errorf("the list's officer has resolved %v, want both dossiers", rows)
	}
}
