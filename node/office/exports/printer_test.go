package exports

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/cash"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

type office struct {
	*testkit.Node
	t       *testing.T
	pack    *schema.Pack
	printer *Printer
	caller  route.Caller
}

func newOffice(t *testing.T) *office {
	o := &office{Node: testkit.NewWorld(t).Box("00001"), t: t, pack: testkit.Pack(t)}
	env := part.Env{Unfiltered: o.Engine, Pack: func() *schema.Pack { return o.pack }}
	o.printer, o.caller.Records = &Printer{Pack: env.Pack, Cash: cash.New(env)}, visibletest.All(o.Node)
	o.caller.Query = func(_ context.Context, c string, _ route.SearchBody) (engine.Query, error) {
		return engine.Query{Collection: c, Limit: 50}, nil
	}
	return o
}

func (o *office) print(register string, asked PrintRequest) Printout {
	return testkit.Must(o.printer.print(o.t.Context(), o.caller, &printInput{register, asked}))
}

func column(out Printout, field string) (cells []string) {
	i := slices.IndexFunc(out.Columns, func(c PrintoutColumn) bool { return c.Field == field })
	for _, row := range out.Rows {
		cells = append(cells, row.Cells[i])
	}
	return cells
}

// export returns a workbook's rows, and checks that importing it changes and questions nothing.
func (o *office) export(register string, restricted bool, columns ...string) [][]string {
	o.t.Helper()
	list := testkit.Must(Order{
		Query: engine.Query{Collection: register}, Columns: columns, Format: sheet.XLSX, Restricted: restricted,
	}.List(o.pack, testkit.Start))
	var file bytes.Buffer
	testkit.Must(list.Write(o.t.Context(), o.caller.Records, &file, func(int, int) error { return nil }))
	job := imports.Job{File: sheet.Bytes(file.Bytes()), Collection: list.Collection, CodeLists: o.pack.CodeLists,
		Now: testkit.Start.In(o.pack.Zone())}
	report := testkit.Must(job.Run(o.t.Context(), imports.EngineSink{Engine: o, Officer: "lan", Collection: register}))
	if report.Unchanged != report.Rows || report.Rows == 0 {
		o.t.Errorf("importing %s again: %+v", register, report)
	}
	book := testkit.Must(excelize.OpenReader(&file))
	return testkit.Must(book.GetRows(book.GetSheetName(0)))
}

// book returns a whole book, and checks that its workbook has the same rows and texts.
func (o *office) book(register string, restricted bool) Printout {
	o.t.Helper()
	out := o.print(register, PrintRequest{Whole: true, Restricted: restricted})
	var names []string
	for _, c := range out.Columns {
		names = append(names, c.Field)
	}
	rows := o.export(register, restricted, names...)[4:]
	testkit.Equal(o.t, "the workbook's rows", len(rows), len(out.Rows))
	asOnPaper := strings.NewReplacer("\n", "; ", " 09:30", "", ",000", ".000")
	for i, row := range out.Rows {
		testkit.Equal(o.t, "a row of the workbook", asOnPaper.Replace(strings.Join(rows[i][:len(names)], "|")),
			strings.Join(row.Cells, "|"))
	}
	return out
}

func TestPaperAndWorkbookHideADenouncerUnlessAsked(t *testing.T) {
	o := newOffice(t)
	o.Create("letters", values{"NguoiGui": "Vừ A Ví", "Loai": "denunciation", "NoiDung": "Thu tiền ngoài sổ"})
	o.Create("letters", values{"NguoiGui": "Lê Thử", "Loai": "complaint", "NoiDung": "Xin mở đường"})
	for asked, want := range map[bool]string{false: "[Lê Thử •••]", true: "[Lê Thử Vừ A Ví]"} {
		out := o.book("letters", asked)
		testkit.Equal(t, "the senders", slices.Sorted(slices.Values(column(out, "NguoiGui"))), want)
		testkit.Equal(t, "the text is shown", strings.Contains(fmt.Sprint(out), "ngoài sổ"), asked)
	}
}

func TestTheOutgoingBookHasNoDraftsAndMarksWhatWasWithdrawn(t *testing.T) {
	o := newOffice(t)
	c, _ := o.pack.Collection("outgoing")
	f, _ := c.Field("Loai")
	kind := o.pack.CodeLists[f.List].Items[0]
	o.Create("outgoing", values{"Loai": kind.Code, "TrichYeu": "Nháp", "TrangThai": "draft"})
	for number, status := range map[string]string{"10/QĐ": "withdrawn", "9/QĐ": "issued"} {
		o.Create("outgoing", values{
			"Loai": kind.Code, "TrichYeu": "Trực tết", "TrangThai": status, "SoDi": number,
			"NgayBanHanh": "2026-11-20", "KinhGui": []string{"Sở"}, "NoiNhan": []string{"Lưu"},
		})
	}
	out, title := o.book("outgoing", false), kind.Label.VI+": Trực tết"
	testkit.Equal(t, "the subjects", column(out, "TrichYeu"), []string{title, title + " (đã thu hồi)"})
	testkit.Equal(t, "the recipients", column(out, "NoiNhan")[0], "Sở; Lưu")
	testkit.Equal(t, "the drafts of a page", o.print("outgoing", PrintRequest{}).Drafts, 1)
}

func TestAPovertyReviewNamesItsHousehold(t *testing.T) {
	o := newOffice(t)
	id := o.Create("households", values{"ChuHo": "Lò Văn Thử"}).String()
	class := o.pack.CodeLists["PhanLoaiHo"].Items[0]
	o.Create("poverty_reviews", values{"Ho": id, "Nam": int64(2026), "PhanLoai": class.Code})
	testkit.Equal(t, "on paper", o.print("poverty_reviews", PrintRequest{}).Rows[0].Cells,
		[]string{"Lò Văn Thử", "2026", class.Label.VI, ""})
	all, listed := o.export("poverty_reviews", false)[1], o.export("poverty_reviews", false, "Nam", "PhanLoai")[1]
	testkit.Equal(t, "in Excel", []string{all[0], all[len(all)-2], listed[3]}, []string{id, "Lò Văn Thử", "Lò Văn Thử"})
}

func TestALinkShowsOnlyWhatItsReaderMaySee(t *testing.T) {
	o := newOffice(t)
	tasks, _ := o.pack.Collection("tasks")
	letters, _ := o.pack.Collection("letters")
	i := slices.IndexFunc(tasks.Fields, func(f *schema.Field) bool { return f.Link != nil && f.Link.To == "letters" })
	link := tasks.Fields[i].Name
	letter := o.Create("letters", values{"NguoiGui": "Lê Thử", "Loai": "complaint", "NoiDung": "Thu sai"})
	number := letters.ShownCode(o.All("letters")[0].Values)
	o.Create("tasks", values{"NoiDung": "Xác minh", link: letter.String()})
	origin := func() string { return o.export("tasks", true, "So", link)[1][2] }
	testkit.Equal(t, "an ordinary letter", origin(), number+" · Thu sai")
	o.Edit("letters", letter, values{"HanChe": true})
	testkit.Equal(t, "a restricted one", origin(), number)

	household := o.Create("households", values{"ChuHo": "Lò Văn Thử"})
	damages, _ := o.pack.Collection("damages")
	rows := []*engine.View{{Values: values{"Ho": household.String()}}}
	for sees, want := range map[bool]string{true: "Lò Văn Thử", false: ""} {
		l := printed.Layout{Pack: o.pack, Register: damages, Columns: []schema.PrintedColumn{{Field: "Ho"}}}
		reader := visibletest.As(o.Node, o.pack, &schema.Viewer{SeesResidents: sees})
		testkit.Check(t, l.ReadLinks(t.Context(), reader, rows))
		testkit.Equal(t, "a household", l.Row(rows[0], 1), []any{want})
	}
}

func TestASignedBookHasARefundOnItsOwnDay(t *testing.T) {
	o := newOffice(t)
	c, _ := o.pack.Collection("copies")
	var id crdt.RecordID
	for _, fee := range []int64{16000, 30000} {
		id = o.Create("copies", values{"NguoiYeuCau": "Lò Thị Mai", "GiayTo": "Học bạ", "SoBan": int64(2),
			"Phi": fee, "NgayChungThuc": testkit.Start.UnixMilli(), "NguoiThu": "Hoa"})
	}
	book, _, err := o.FeeBook(c, id)
	testkit.Check(t, err)
	change, nextDay := values{}, testkit.Start.Add(24*time.Hour).UnixMilli()
	testkit.Check(t, book.Append(c, change, feebook.Booking{AtMS: nextDay, Officer: "Lan", Amount: -10000}))
	testkit.Must(o.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Keeper: schema.KeeperRefunds,
		Changes: []engine.Change{{Collection: c.ID, Record: &id, Values: change}}}))
	signed := func(from, to string) string {
		out := o.print(c.ID, PrintRequest{From: "2026-11-" + from, To: "2026-11-" + to})
		total := out.Totals[0]
		fees := slices.Sorted(slices.Values(column(out, "Phi")))
		return fmt.Sprint(fees, total.Entries, total.Copies, total.Paid, total.Officers)
	}
	testkit.Equal(t, "the first day", signed("23", "23"), "[16.000 30.000] 2 4 46000 [{Hoa 46000}]")
	testkit.Equal(t, "the next", signed("24", "24"), "[-10.000] 0 0 -10000 [{Lan -10000}]")
	testkit.Equal(t, "the month", signed("01", "30"), "[-10.000 16.000 30.000] 2 4 36000 [{Hoa 46000} {Lan -10000}]")
	testkit.Equal(t, "the list", slices.Sorted(slices.Values(column(o.book(c.ID, false), "Phi"))), "[16.000 20.000]")
	plain := fmt.Sprint(o.export(c.ID, false, "SoChungThuc", "Phi"))
	testkit.Equal(t, "a plain export has the fee and what was paid", strings.Contains(plain, "30,000 20,000"), true)
	testkit.Must(o.Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords,
		Changes: []engine.Change{{Collection: c.ID, Record: &id, Delete: true}}}))
	testkit.Equal(t, "a deleted entry's money stays", signed("01", "30"),
		"[-10.000 16.000 30.000] 1 2 36000 [{Hoa 46000} {Lan -10000}]")

	for register, day := range map[string]string{"copies": "2026-02-31", "tasks": "2026-11-23"} {
		_, err := o.printer.print(t.Context(), o.caller, &printInput{register, PrintRequest{From: day}})
		testkit.Refused(t, register, err, node.Invalid)
	}
}
