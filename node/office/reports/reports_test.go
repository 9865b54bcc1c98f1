package reports_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

type machine struct {
	*reports.Desk
	daemon *daemon.Daemon
	device string
}

// world is a province and an office with nothing between them but sticks.
type world struct {
	*testing.T
	province, office machine
	hours            atomic.Int64 // since start
}

var start = time.Date(2026, 12, 15, 2, 0, 0, 0, time.UTC)

func newWorld(t *testing.T) *world {
	t.Parallel()
	w, dir := &world{T: t}, t.TempDir()
	check(demo.Provision(dir, rand.Reader))
	now := func() time.Time { return start.Add(time.Duration(w.hours.Load()) * time.Hour) }
	open := func(name string) machine {
		d := must(daemon.OpenSticks(filepath.Join(dir, name), daemon.Options{Now: now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}))
		t.Cleanup(func() { check(d.Close()) })
		d.Engine().Figures().Wait()
		return machine{&reports.Desk{Engine: d.Engine(), Pack: d.Pack, Now: now}, d, must(datadir.ReadDevice(filepath.Join(dir, name))).String()}
	}
	w.province, w.office = open("province"), open("box")
	w.province.SaveIn, w.office.Office = w.province.daemon.SaveIn, "Xã Thử"
	return w
}

// write puts files of at most part bytes on a new stick.
func (w *world) write(from, to machine, part int) (stick string) {
	stick = w.TempDir()
	must(from.daemon.ExportStick(w.Context(), usbdrive.Request{Path: stick, To: []string{to.device}, Part: part}))
	return stick
}

func (w *world) carry(from, to machine) {
	must(to.daemon.ImportStick(w.Context(), usbdrive.Request{Path: w.write(from, to, 0)}))
}

func (w *world) open(m machine, id string) *reports.ReportPage {
	return must(m.Open(w.Context(), id, "", 0))
}

func (w *world) save(collection string, values map[string]any) crdt.RecordID {
	return must(w.office.Engine.Save(w.Context(), engine.Save{Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: collection, Values: values}}}))[0]
}

// confirmed returns the ties of a clerk who agrees with every proposal.
func confirmed(page *reports.ReportPage) (ties []sources.Tie) {
	for _, l := range page.Tying.Lines {
		l.Tie.Confirmed = true
		ties = append(ties, l.Tie)
	}
	return ties
}

func (w *world) request(template []byte) string {
	page := must(w.province.Try(context.Background(), reports.Order{Template: template}))
	named := page.Report
	id := must(w.province.Request(w.Context(), "tinh", reports.Order{
		Template: template, Title: named.Title, From: named.From, To: named.To, Due: start.AddDate(0, 0, 3), Communes: []crdt.Scope{demo.Scope()},
		Ties: confirmed(page),
	}))
	w.carry(w.province, w.office)
	return id
}

func (w *world) send(id, cells string, final bool) error {
	check(w.office.Type(w.Context(), id, must(form.Decode(cells))))
	return w.office.Send(w.Context(), "hoa", id, w.open(w.office, id).Version, final)
}

// shows compares cells, each as its text and the origin of an input.
func (w *world) shows(page *reports.ReportPage, cells string) {
	w.Helper()
	got := map[string]string{}
	for _, b := range page.Blocks {
		for _, row := range b.Rows {
			for _, c := range row.Cells {
				if got[c.Ref] = c.Text; c.Input != nil {
					got[c.Ref] += " " + c.Input.Origin
				}
			}
		}
	}
	for r, want := range must(form.Decode(cells)) {
		w.same(r.String(), got[r.String()], want)
	}
}

func (w *world) same(what string, got, want any) {
	w.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		w.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func TestAReportGoesThereAndBackByStick(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	birth := func(channel string) crdt.RecordID {
		return w.save("dossiers", map[string]any{"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "NgayTiepNhan": start.AddDate(0, 0, -5).UnixMilli()})
	}
	online := birth("2")
	check(w.send(w.request(must(stock.Monthly(2026, 11))), "D10=30|H10=22", false))
	id := w.request(must(stock.Monthly(2026, 12)))
	seen := w.open(w.office, id)
	w.shows(seen, "A1=UBND XÃ THỬ|D6=1 register|D10=30 last|F10=8 last|C12=39|D13=100,0 register")
	for _, cell := range []string{"D6", "D13"} {
		w.same("the rows of "+cell, must(w.office.Rows(ctx, id, must(form.ParseRef(cell)))), []reports.Row{{Collection: "dossiers", ID: online}})
	}

	check(w.province.Remind(ctx, "tinh", id))
	c := w.open(w.province, id).Communes[0]
	w.same("missing, reached", []bool{c.Missing, c.Arrived}, []bool{true, false})
	w.carry(w.province, w.office)
	w.same("reminded", must(w.office.List())[0].RemindedMS, start.UnixMilli())

	birth("1")
	w.same("sending unseen figures", node.CodeOf(w.office.Send(ctx, "hoa", id, seen.Version, false)), node.Conflict)
	w.same("typing into a sum", node.CodeOf(w.office.Type(ctx, id, must(form.Decode("C6=5")))), node.Invalid)
	w.same("sending a unit", node.CodeOf(w.send(id, "D10=12 hồ sơ", false)), node.Invalid)
	check(w.send(id, "D10=12|D7=4", false))
	check(w.send(id, "D10=1.200", false))
	w.same("tick", w.open(w.office, id).Sendings[1].Tick, "office")
	w.carry(w.office, w.province)
	w.carry(w.province, w.office)
	w.same("tick", w.open(w.office, id).Sendings[1].Tick, "province")
	total := w.open(w.province, id)
	w.shows(total, "E6=1|D7=4|D12=1.205")
	w.same("missing", total.Report.Missing, 0)
	w.same("doubts", total.Doubts, "[]")
	check(w.send(id, "H10=5000", false))
	w.carry(w.office, w.province)
	w.same("doubts", w.open(w.province, id).Doubts, []string{"Căn cước", c.Name + " (Căn cước)"})

	// Words that no sum includes are named, unless they already mark the sum with ≥.
	check(w.send(id, "H10=0|D7=vài hồ sơ|D8=Đang thống kê", false))
	w.carry(w.office, w.province)
	doubts := strings.Join(w.open(w.province, id).Doubts, "; ")
	named := []bool{strings.Contains(doubts, ": vài hồ sơ"), strings.Contains(doubts, "Đang thống kê")}
	w.same("words among "+doubts, named, []bool{true, false})
}

func TestALargeTemplateByHamlet(t *testing.T) {
	w := newWorld(t)
	hamlet := func(name string, households int64) {
		w.save("hamlets", map[string]any{"Ten": name, "SoHo": households})
	}
	hamlet("Nà Một", 50)
	hamlet("Pác Hai", 70)
	sketch := "HỘ NGHÈO NĂM 2026\n!TT|Thôn|Tổng số hộ|Hộ nghèo\n|1|||\n!Tổng cộng|<||\n"
	for range 20 { // more than one entry holds
		sketch += "\n" + noise()
	}
	id := w.request(must(stock.Bytes(sketch)))
	check(w.office.Type(t.Context(), id, must(form.Decode("D3+1=9"))))
	hamlet("Bản Mới", 5) // would come first
	const want = "B3+1=Pác Hai typed|C3+1=70 register|D3+1=9 typed|C4=120"
	w.shows(w.open(w.office, id), want)
	check(w.office.TakeWorkbook(t.Context(), id, must(w.open(w.office, id).Workbook())))
	w.shows(w.open(w.office, id), want)
}

// noise is a text that doesn't compress.
func noise() (text string) {
	for range 150 {
		text += rand.Text()
	}
	return text
}

func TestDisasterReportsAreDailySnapshotsAndGoFirstOnAStick(t *testing.T) {
	w, ctx := newWorld(t), t.Context()
	dueIn := func() time.Duration { return time.UnixMilli(must(w.office.List())[0].DueMS).Sub(w.office.Now()) }
	asked := must(w.province.BeginDisasterOf(ctx, "tinh", "", start.Add(-9*time.Hour), []crdt.Scope{demo.Scope()}))
	id := must(w.office.BeginDisasterOf(ctx, "hoa", "", start.Add(-4*time.Hour), nil)) // it hasn't heard of that
	w.same("the first is due in", dueIn(), 20*time.Hour)
	check(w.office.Type(ctx, id, must(form.Decode("D10=-1"))))
	w.same("fallen in the first report", len(w.open(w.office, id).Fallen), 0)
	check(w.send(id, "D10=2;40", false))
	w.carry(w.office, w.province)
	must(w.province.File(ctx, "tinh", asked, reports.Filing{Action: "merge", Others: []string{id}}))
	w.same("events", len(must(w.province.List())), 1)
	w.carry(w.province, w.office)

	w.hours.Add(23)
	w.same("the next is due in", dueIn(), time.Hour)
	w.same("missing today", w.open(w.province, asked).Report.Missing, 1)
	for range 30 {
		w.save("petitions", map[string]any{"NoiDung": noise()})
	}
	check(w.office.Type(ctx, id, must(form.Decode("D11=35"))))
	w.shows(w.open(w.office, id), "D10=2 last")
	w.same("fallen", w.open(w.office, id).Fallen, []string{"Hộ bị ảnh hưởng, Số lượng"})
	check(w.send(id, "D11=65", true))

	// Files of 4 KiB stand for a stick that is all but full: only what goes first has room.
	stick := w.write(w.office, w.province, 4096)
	size := must(must(os.ReadDir(stick))[0].Info()).Size()
	t.Logf("%d bytes on the stick", size)
	w.same("within 1 KiB", size <= 1024, true)
	must(w.province.daemon.ImportStick(ctx, usbdrive.Request{Path: stick}))
	w.same("older petitions that had room", must(w.province.daemon.Engine().Search(ctx, engine.Query{Collection: "petitions", Limit: 1})).Total, 0)
	total := w.open(w.province, asked)
	w.shows(total, "D10=2;65|C5=08:00 16/12/2026")
	w.same("due after the final one", total.Report.DueMS, 0)
	w.shows(must(w.province.Open(ctx, asked, total.Communes[0].Code, 1)), "D11=40|C5=09:00 15/12/2026")
}
