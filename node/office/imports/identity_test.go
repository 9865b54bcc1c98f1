package imports_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// office imports into a real engine, as the page does.
type office struct {
	t *testing.T
	*testkit.Node
}

func newOffice(t *testing.T) office {
	t.Parallel()
	return office{t, testkit.NewWorld(t).Box("00001")}
}

func (o office) job(id, file string, choices imports.Choices) (imports.Job, imports.Memory) {
	job, memory := jobFor(o.t, file, choices), imports.Memory{Engine: o.Node, Pack: pack(o.t)}
	job.Collection, job.Remembered = collection(o.t, id), testkit.Must(memory.Words())
	return job, memory
}

// take returns the numbers of rows that were created, changed, unchanged and rejected.
func (o office) take(id, file string, choices imports.Choices) string {
	job, memory := o.job(id, file, choices)
	desk := &reception.Desk{Engine: o.Node, Pack: func() *schema.Pack { return pack(o.t) },
		Now: func() time.Time { return job.Now }}
	sink := imports.EngineSink{Engine: o.Node, Officer: "lan", Collection: id, Complete: desk.AddDeadlines}
	r := testkit.Must(job.Run(o.t.Context(), sink))
	testkit.Check(o.t, memory.Remember(o.t.Context(), "lan", r.Learned))
	return fmt.Sprint(r.Created, r.Changed, r.Unchanged, r.Rejected)
}

func (o office) all(id, field string) (values []string) {
	if err := o.EachRecord(id, func(_ crdt.RecordID, _ int64, record map[string]any) error {
		values = append(values, fmt.Sprint(record[field]))
		return nil
	}); err != nil {
		o.t.Fatal(err)
	}
	slices.Sort(values)
	return values
}

func TestZerosBeforeANumberMakeNoSecondRecord(t *testing.T) {
	o, none := newOffice(t), imports.Choices{}
	const head = "Số đến,Ngày đến,Trích yếu\n"
	o.Create("documents", map[string]any{"So": "2/2026", "TrichYeu": "b"})
	testkit.Equal(t, "with zeros", o.take("documents", head+"01,05/01/2026,a\n002,05/01/2026,b\n", none), "1 1 0 0")
	testkit.Equal(t, "without", o.take("documents", head+"1,05/01/2026,a\n1,05/01/2027,c\n", none), "1 0 1 0")
	testkit.Equal(t, "numbers", o.all("documents", "So"), "[01/2026 1/2027 2/2026]")
}

// The keys are those that the first release gave these rows.
func TestRowsThatAreNowReadBetterKeepTheirRecords(t *testing.T) {
	o := newOffice(t)
	const file = "STT;Người yêu cầu;Giấy tờ;Số bản;Thành tiền\n1;\u00d0inh Thử;Học bạ;2;8000\n2;Lê Thử;nt;1;4000\n" +
		"3;Lê Thử;nt;1;4000\n"
	for _, key := range []string{"row/62a09b445ea282b389f74a7c", "row/df6349e195478ea34bbce72f"} {
		values := map[string]any{"NguoiYeuCau": "x", "GiayTo": "nt", "SoBan": int64(1)}
		testkit.Must(o.Upsert(t.Context(), "lan", "copies", []engine.Row{{Key: key, Values: values}}, false))
	}
	job, _ := o.job("copies", file, imports.Choices{})
	job.Found = func(e imports.RowError) error {
		if strings.HasPrefix(e.Value.Reveal(), "row/") {
			t.Errorf("the report shows the key %s", e.Value.Reveal())
		}
		return nil
	}
	dry := imports.EngineSink{Engine: o.Node, Collection: "copies", Officer: "lan", Dry: true}
	testkit.Must(job.Run(t.Context(), dry))
	testkit.Equal(t, "after the upgrade", o.take("copies", file, imports.Choices{}), "1 2 0 0")
	testkit.Equal(t, "once more", o.take("copies", file, imports.Choices{}), "0 0 3 0")
	testkit.Equal(t, "fees", o.all("copies", "Phi"), "[4000 4000 8000]")
}

func TestAPetitionShowsTheNumberOfItsBookInEveryYear(t *testing.T) {
	o := newOffice(t)
	const head = "Số;Ngày nhận;Nội dung\n"
	old := engine.Row{Key: "12", Values: map[string]any{"MaNguon": "12", "NoiDung": "a"}}
	testkit.Must(o.Upsert(t.Context(), "lan", "petitions", []engine.Row{old}, false))
	testkit.Equal(t, "as before", o.take("petitions", head+"12;5/1/2025;a\n", imports.Choices{}), "0 1 0 0")
	testkit.Equal(t, "next year", o.take("petitions", head+"12;5/1/2026;b\n", imports.Choices{}), "1 0 0 0")
	testkit.Equal(t, "its code", o.all("petitions", "MaPhanAnh")[0], "12/2026")
}

func TestAnUnknownWordIsAskedAboutOnceAndRemembered(t *testing.T) {
	o := newOffice(t)
	file := "Nội dung;Tình trạng;Hạn\n" + strings.Repeat("a;Xong;\n", 200) + "b;Treo;Sau Tết\nc;TREO;\n"
	asked := func() string {
		job, _ := o.job("tasks", file, imports.Choices{})
		columns := testkit.Must(job.Look()).Columns
		return fmt.Sprint(columns[1].Unknown, columns[2].Unknown, len(columns[1].Known))
	}
	testkit.Equal(t, "questions", asked(), "[Treo] [Sau Tết] 0")
	answers := imports.Choices{Words: map[string]map[string]string{"TrangThai": {"Treo": "paused"},
		"Han": {"Sau Tết": ""}}}
	testkit.Equal(t, "answered", o.take("tasks", file, answers), "202 0 0 0")
	testkit.Equal(t, "questions next time", asked(), "[] [] 1")
	testkit.Equal(t, "remembered", o.take("tasks", file, imports.Choices{}), "0 0 202 0")
	other := imports.Choices{Words: map[string]map[string]string{imports.AnyField: {"treo": "Đang làm"}}}
	o.take("tasks", "Nội dung;Tình trạng\nd;Treo\n", other)
	testkit.Equal(t, "corrected", o.all("import_words", "Nghia"), "[<nil> Đang làm]")
}

func TestAnImportedDossierGetsItsDeadlineAndKeepsIt(t *testing.T) {
	o := newOffice(t)
	const head = "Mã hồ sơ;Mã thủ tục;Chủ hồ sơ;Ngày tiếp nhận;Ngày hẹn trả\n"
	o.take("dossiers", head+"A;1.001193;Lê Thử;05/11/2026 08:00;\nB;9.999999;Lê Thử;05/11/2026;\n", imports.Choices{})
	due := o.all("dossiers", "NgayHenTra")
	ms, _ := strconv.ParseInt(due[0], 10, 64)
	if day := time.UnixMilli(ms).In(vietnam); day.Month() != time.November || day.Day() > 6 || due[1] != "<nil>" {
		t.Errorf("due %v, and %s for an unknown procedure", day, due[1])
	}
	o.take("dossiers", head+"A;1.001193;Lê Văn Thử;05/11/2026 08:00;\n", imports.Choices{})
	testkit.Equal(t, "after a corrected row", o.all("dossiers", "NgayHenTra"), due)
}
