package api

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// pieces reads an answer in lines, and returns its file.
func (a *answer) pieces(result any) string {
	a.t.Helper()
	var file []byte
	for text := range bytes.Lines(a.is(200).raw) {
		line := struct {
			Line    exports.Piece
			Result  any
			Problem *Problem
		}{Result: result}
		if err := json.Unmarshal(text, &line); err != nil || line.Problem != nil {
			a.t.Fatalf("%s: %v", text, err)
		}
		file = append(file, line.Line.Data...)
	}
	return string(file)
}

func (b *tab) exported(collection, format string, search fieldValues, columns ...string) string {
	b.o.t.Helper()
	return b.ask("POST", "/api/v0/collections/"+collection+"/export", fieldValues{
		"search": search, "format": format, "columns": append([]string{}, columns...), "restricted": true,
	}).pieces(nil)
}

func (b *tab) imported(collection, file string) (r importsapi.ImportReport) {
	b.o.t.Helper()
	b.ask("POST", "/api/v0/collections/"+collection+"/import", strings.NewReader(file)).pieces(&r)
	return r
}

func TestThePageReadsAFileAsTheLastOneWithItsHeadings(t *testing.T) {
	b := newOffice(t, func(cfg *options) { cfg.Scopes = []crdt.Scope{"c/03646"} }).signIn("lan")
	const file = "Việc gì;Ở đâu\nĐèn hỏng;Chợ\n"
	path := func(register, step, choices string) string {
		return "/api/v0/collections/" + register + "/import" + step + "choices=" + url.QueryEscape(choices)
	}
	firstField := func(register, choices string) string {
		var preview importsapi.ImportPreview
		b.ask("POST", path(register, "/look?", choices), strings.NewReader(file)).is(200).read(&preview)
		return preview.Columns[0].Field + " by " + preview.Columns[0].By
	}
	const unchosen, chosen = `{"sheets": []}`, `{"sheets": [], "columns": {"A": "NoiDung", "B": "DiaDiem"}}`
	b.ask("POST", path("petitions", "?dry=true&", chosen), strings.NewReader(file)).pieces(nil)
	afterTrial := firstField("petitions", unchosen)
	b.ask("POST", path("petitions", "?", chosen), strings.NewReader(file)).pieces(nil)
	const remembered = "NoiDung by choice"
	if got := firstField("petitions", unchosen); got != remembered {
		t.Errorf("the next file's first column is %s", got)
	}
	for when, got := range map[string]string{
		"after a trial":        afterTrial,
		"in another register":  firstField("tasks", unchosen),
		"for a program":        firstField("petitions", "{}"),
		"after another choice": firstField("petitions", `{"sheets": [], "columns": {"B": "NoiDung"}}`),
	} {
		if got == remembered {
			t.Errorf("%s, the column is read as it was remembered", when)
		}
	}
}

// awkward fills every field with what a spreadsheet would like to change.
func awkward(pack *schema.Pack, c *schema.Collection) fieldValues {
	values := fieldValues{}
	for i, f := range imports.Fields(c) {
		text := []string{`=1+1, "ạ"`, "007", "-x  y", "@a;b", "+84"}[i%5]
		if l := pack.CodeLists[f.List]; l != nil && len(l.Items) > 0 {
			text = l.Items[0].Code
		}
		if f.Generated == "" && f.Link == nil {
			values[f.Name] = map[schema.Type]any{
				schema.Text: text, schema.Code: text, schema.Multiline: text + "\n\nhai", schema.List: []string{text, "hai"},
				schema.Date: "2026-02-03", schema.Datetime: int64(1795401000123), schema.Integer: int64(-1200), schema.Bool: false,
			}[f.Type]
		}
		if f.Name == "SoBan" { // The pack wants at least one copy.
			values[f.Name] = int64(1200)
		}
	}
	return values
}

func TestWhatWentOutComesInUnchanged(t *testing.T) {
	home, other := staffed(t), staffed(t)
	here, there := home.signIn("chairman"), other.signIn("chairman")
	for _, id := range []string{"dossiers", "petitions", "copies", "tasks", "letters", "documents", "meetings", "hamlets", "copy_fees"} {
		c, _ := home.pack.Collection(id)
		_, err := home.engine.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: id, Values: awkward(home.pack, c)}}})
		home.must(err)
		for _, format := range []string{"xlsx", "csv"} {
			for _, columns := range [][]string{nil, c.Columns} {
				if r := here.imported(id, here.exported(id, format, fieldValues{}, columns...)); r.Rows != 1 || r.Unchanged != 1 {
					t.Errorf("%s as %s with %v: %+v", id, format, columns, r)
				}
			}
			there.imported(id, here.exported(id, format, fieldValues{}))
			if got, want := other.allValues(id), home.allValues(id); got != want {
				t.Errorf("%s as %s, at another office:\n got %s\nwant %s", id, format, got, want)
			}
		}
	}
}

func TestTheLastFilesOrderOfDayAndMonthOnlyBreaksATie(t *testing.T) {
	b := newOffice(t, func(cfg *options) { cfg.Scopes = []crdt.Scope{"c/03646"} }).signIn("lan")
	path := "/api/v0/collections/petitions/import?choices=" + url.QueryEscape(`{"sheets": []}`)
	for _, days := range [][]string{{"10/26", "10/27"}, {"11/2"}, {"13/11", "14/11"}, {"10/11"}} {
		file := "Ngày tiếp nhận,Nội dung\n"
		for _, day := range days {
			file += fmt.Sprintf("%s/2026,Đèn hỏng %[1]s\n", day)
		}
		b.ask("POST", path, strings.NewReader(file)).pieces(nil)
	}
	got := b.exported("petitions", "csv", fieldValues{}, "NoiDung", "NgayTiepNhan")
	for _, want := range []string{"hỏng 11/2,2026-11-02", "hỏng 13/11,2026-11-13", "hỏng 10/11,2026-11-10"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing from\n%s", want, got)
		}
	}
}

func (o *office) allValues(collection string) (all string) {
	o.must(o.engine.EachRecord(collection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		all += fmt.Sprint(values)
		return nil
	}))
	return all
}

func TestAListGoesOutAsItStands(t *testing.T) {
	b := staffed(t).signIn("chairman")
	file, want := "Mã hồ sơ,Thủ tục,Họ tên,Trạng thái\nx,Đăng ký khai sinh,Lê Khác,2\n", ""
	for i := range engine.MaxPage + 1 {
		file += fmt.Sprintf("h%03d,Đăng ký khai sinh,Lê Thử,4\n", i)
		want = fmt.Sprintf("Đang xử lý,h%03d,1.001193,Đang xử lý\r\n", i) + want
	}
	b.imported("dossiers", file)
	if r := b.imported("dossiers", "Mã hồ sơ,Họ tên\nH007,Lê Sửa\n"); r.Changed != 1 || r.Groups[0].Kind != "changes" {
		t.Errorf("a number in capitals: %+v", r)
	}
	search := fieldValues{"filters": []route.Filter{{Field: "TrangThaiHoSo", Op: "eq", Value: "4"}}, "sort": fieldValues{"field": "MaHoSo", "desc": true}}
	const headings = "\ufeffTrạng thái,Mã hồ sơ,Mã thủ tục,Để tra cứu: Trạng thái hiện tại\r\n"
	if got := b.exported("dossiers", "csv", search, "TrangThaiHoSo", "MaHoSo", "MaTTHC"); got != headings+want {
		t.Errorf("got\n%.300s", got)
	}
}

func TestATableOfThePageGoesOut(t *testing.T) {
	table := exports.ShownTable{
		Title: "Các xã", Format: "csv", Columns: []exports.ShownColumn{{Heading: "Xã"}, {Heading: "Lúc", Moment: true}, {Heading: "Đĩa"}},
		Rows: [][]any{{"=1+1", 1795401000000, 12.5}},
	}
	if got := newOffice(t).signIn("lan").ask("POST", "/api/v0/export", table).pieces(nil); got != "\ufeffXã,Lúc,Đĩa\r\n'=1+1,2026-11-23 09:30:00,12.5\r\n" {
		t.Errorf("got %q", got)
	}
}

func TestFilesObeyTheRulesOfRegisters(t *testing.T) {
	o := staffed(t)
	chairman, worker := o.signIn("chairman"), o.signIn("worker")
	secret := chairman.put("tasks", fieldValues{"NoiDung": "kín", "HanChe": true})
	mine := chairman.put("tasks", fieldValues{"NoiDung": "của tôi", "NguoiLam": "worker"})
	chairman.put("tasks", fieldValues{"NoiDung": "việc khác"})
	for whose, want := range map[string]int{"": 2, "mine": 1} {
		search := fieldValues{}
		if whose != "" {
			search["whose"] = whose
		}
		if got := worker.exported("tasks", "csv", search); strings.Contains(got, "kín") || strings.Count(got, "\n") != 1+want {
			t.Errorf("%q: %s", whose, got)
		}
	}
	if r := worker.imported("tasks", fmt.Sprintf("Số,Trạng thái\n%s,new\n%s,done\n", secret.Values["So"], mine.Values["So"])); r.Rejected != 2 {
		t.Errorf("a hidden task, and one that needs approval: %+v", r)
	}
	if r := chairman.imported("documents", "Số đến,Ngày nhận,Trích yếu,Tác giả\n1,5/1/2025,a,b\n1,5/1/2026,a,b\n"); r.Created != 2 {
		t.Errorf("number 1 of two years: %+v", r)
	}
	if r := chairman.imported("departments", "Ten\nKINH TẾ\n"); r.Unchanged != 1 {
		t.Errorf("a department that is there: %+v", r)
	}
}

func TestTodayGivesAWholeListToExport(t *testing.T) {
	b := staffed(t).signIn("chairman")
	file := "Mã hồ sơ,Thủ tục,Họ tên,Trạng thái,Hẹn trả\n"
	for i := range engine.MaxPage + 1 {
		file += fmt.Sprintf("h%d,Đăng ký khai sinh,Lê Thử,9,23/11/2026 9:30\n", i)
	}
	b.imported("dossiers", file)
	tasks := items(b.ask("GET", "/api/v0/today?heap=ready&limit=10000", nil).is(200), "tasks")
	if len(tasks) != engine.MaxPage+1 || tasks[0]["due_ms"] != 1795401000000.0 {
		t.Errorf("%d rows, beginning with %v", len(tasks), tasks[:min(1, len(tasks))])
	}
}

func TestAnOrderLeavesOutSecretRecordsUnlessAsked(t *testing.T) {
	o := newOffice(t)
	o.counted("letters", fieldValues{"NguoiGui": "Lê Thử", "NoiDung": "Xin mở đường", "Loai": "complaint"})
	o.counted("letters", fieldValues{"NguoiGui": "Lê Kín", "NoiDung": "Thu sai", "Loai": "denunciation"})
	for asked, want := range map[bool]exports.Written{false: {Rows: 1, Secret: 1}, true: {Rows: 2}} {
		l, err := exports.Order{Query: engine.Query{Collection: "letters"}, Format: "csv", Restricted: asked}.List(o.pack, o.Now())
		o.must(err)
		var file strings.Builder
		got, err := l.Write(t.Context(), o.engine, &file, func(int, int) error { return nil })
		if o.must(err); got != want || strings.Contains(file.String(), "Lê Kín") != asked {
			t.Errorf("asked %v: %+v\n%s", asked, got, &file)
		}
	}
}

func TestExportHasRestrictedRecordsOnlyIfAskedForAndVisible(t *testing.T) {
	o := staffed(t)
	chairman, worker := o.signIn("chairman"), o.signIn("worker")
	chairman.put("tasks", fieldValues{"NoiDung": "việc chung"})
	chairman.put("tasks", fieldValues{"NoiDung": "kín", "HanChe": true})
	chairman.put("tasks", fieldValues{"NoiDung": "kín", "HanChe": true, "NguoiLam": "worker"})
	for officer, visible := range map[*tab]int{chairman: 2, worker: 1} {
		for _, asked := range []bool{true, false} {
			request := fieldValues{"search": fieldValues{}, "format": "csv"}
			want := exports.Written{Rows: 1, Secret: visible}
			if asked {
				request["restricted"], want = true, exports.Written{Rows: 1 + visible}
			}
			var got exports.Written
			file := officer.ask("POST", "/api/v0/collections/tasks/export", request).pieces(&got)
			if got != want || strings.Count(file, "kín") != want.Rows-1 {
				t.Errorf("asked %v: got %+v, want %+v\n%s", asked, got, want, file)
			}
		}
	}
}
