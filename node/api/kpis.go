package api

import (
	"context"

	"github.com/vungxa/vungxa/kpi"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

type kpisInput struct {
	Month string `query:"month" maxLength:"16" doc:"As 2026-11; the current month if absent."`
}

type kpisAnswer struct {
	State    string       `json:"state" enum:"ready,computing" doc:"computing: the records are being read, and no figure is known yet."`
	Position uint64       `json:"position" doc:"How many changes of the store are in the figures."`
	Unread   uint64       `json:"unread" doc:"Records that are damaged, and so in none of the figures."`
	AsOfMS   int64        `json:"as_of_ms" doc:"The moment of the answer, in Unix milliseconds."`
	Month    string       `json:"month" doc:"The month that the figures are about, such as 2026-11."`
	Months   list[string] `json:"months" doc:"Months that can be asked for, newest first."`
	Sets     list[kpiSet] `json:"sets" doc:"The figures of each register."`
	Coverage coverage     `json:"coverage" doc:"Which machines' saves are in the figures."`
}

type kpiSet struct {
	Collection string       `json:"collection" doc:"The id of its register."`
	Label      label        `json:"label" doc:"Its name for people."`
	Figures    list[figure] `json:"figures" doc:"The register's figures."`
	DueSource  label        `json:"due_source" doc:"Where the due moment comes from."`
}

type figure struct {
	ID          string   `json:"id" doc:"received, resolved, open, overdue, on_time or undated. resolved includes dropped."`
	Label       label    `json:"label" doc:"Its name for people."`
	Unit        string   `json:"unit" enum:"count,share" doc:"A count of records, or a share between 0 and 1."`
	Value       *float64 `json:"value" doc:"null: not known, which is not 0."`
	Numerator   *int64   `json:"numerator,omitempty" doc:"Of a share: how many records meet the condition."`
	Denominator *int64   `json:"denominator,omitempty" doc:"Of a share: how many records were considered."`
}

type coverage struct {
	Complete bool                `json:"complete" doc:"Every device that may write is connected; no rollback is open."`
	Devices  list[coveredDevice] `json:"devices" doc:"The machines that may write."`
}

type coveredDevice struct {
	Device        string `json:"device" doc:"The machine's id."`
	Name          string `json:"name" doc:"The machine's name."`
	Role          string `json:"role" doc:"box, laptop or province."`
	LastHeardMS   *int64 `json:"last_heard_ms" doc:"When it was last in touch, in Unix milliseconds, or null."`
	NewestEntryMS *int64 `json:"newest_entry_ms" doc:"As its clock claimed."`
	Entries       uint64 `json:"entries" doc:"Held here of it."`
	Self          bool   `json:"self" doc:"It is the machine that answers."`
	Connected     bool   `json:"connected,omitempty" doc:"It is connected now."`
	Cut           bool   `json:"cut,omitempty" doc:"The province has revoked it: no machine accepts what it saves."`
	Lost          *Lost  `json:"lost,omitempty" doc:"When and why it was revoked; absent: it wasn't."`
	Digit         int    `json:"digit,omitempty" doc:"With which the numbers begin that it gives to dossiers; absent: its codes are temporary. Only at /office/machines."`
}

// figureLabels name the measures of package kpi on screen. kpi.Resolved counts all that has ended, with a result or
// without, so its label differs from that of the pack's figure resolved.
var figureLabels = map[kpi.Measure]label{
	kpi.Received: {VI: "Tiếp nhận trong tháng", EN: "Received in the month"},
	kpi.Resolved: {VI: "Kết thúc trong tháng", EN: "Ended in the month"},
	kpi.Open:     {VI: "Đang giải quyết", EN: "Open"},
	kpi.Overdue:  {VI: "Quá hạn", EN: "Overdue"},
	kpi.OnTime:   {VI: "Đúng hạn", EN: "On time"},
	kpi.Undated:  {VI: "Thiếu ngày tiếp nhận", EN: "Without a date of receipt"},
}

func (s *server) registerKPIs() {
	add := s.group(route.TagFigures, route.Everywhere)
	add(route.New(route.Get("/kpis", schema.Figures, "kpis", "The figures of a month, and what they cover.").
		With(route.Policy{Tokens: true}).
		WithExample("/kpis?month=2026-11", ""), s.kpis))
}

func (s *server) kpis(ctx context.Context, _ route.Caller, in *kpisInput) (kpisAnswer, error) {
	var month kpi.Month
	if in.Month != "" {
		m, err := kpi.ParseMonth(in.Month)
		if err != nil {
			text := node.Text{VI: "viết tháng theo dạng 2026-11", EN: "write the month as 2026-11"}
			return kpisAnswer{}, route.Invalid(node.FieldError{Field: "month", Message: text})
		}
		month = m
	}
	now, err := s.Engine.KPIs(0)
	if err != nil {
		return kpisAnswer{}, err
	}
	k := now
	if month != 0 {
		if k, err = s.Engine.KPIs(month); err != nil {
			return kpisAnswer{}, err
		}
	}
	out := kpisAnswer{State: "computing", Position: k.Position, Unread: k.Unread, AsOfMS: k.AsOfMS, Month: k.Month.String()}
	if k.Ready {
		out.State = "ready"
	}
	for _, set := range k.Sets {
		if c, ok := s.Pack().Collection(set.Collection); ok && c.KPI != nil {
			out.Sets = append(out.Sets, setOf(c, set.Figures))
		}
	}
	if out.Months, err = s.months(ctx, now.Month); err != nil {
		return kpisAnswer{}, err
	}
	out.Coverage, err = s.coverage()
	if s.seesOnlyFigures(ctx) {
		out.Coverage.Devices = nil
	}
	out.Coverage.Complete = out.Coverage.Complete && k.Unread == 0
	return out, err
}

func setOf(c *schema.Collection, f kpi.Figures) kpiSet {
	out := kpiSet{Collection: c.ID, Label: labelOf(c.Label), DueSource: dueSource(c)}
	for _, d := range kpi.Definitions() {
		out.Figures = append(out.Figures, figureOf(d, f))
	}
	return out
}

func dueSource(c *schema.Collection) label {
	due, ok := c.Field(c.KPI.Due)
	if !ok {
		return label{
			VI: "không có trường nào ghi hạn; không tính quá hạn",
			EN: "no field holds a due date; nothing is overdue",
		}
	}
	if first, ok := c.Field(c.FirstDueField()); ok {
		return label{
			VI: "theo “" + due.Label.VI + "” đã lưu; nếu đã gia hạn thì theo “" + first.Label.VI + "”",
			EN: "by the stored “" + due.Label.EN + "”, or by “" + first.Label.EN + "” if it was extended",
		}
	}
	return label{
		VI: "theo “" + due.Label.VI + "” đã lưu; chưa có bộ tính hạn",
		EN: "by the stored “" + due.Label.EN + "”; there is no calculator of due dates yet",
	}
}

func figureOf(d kpi.Definition, f kpi.Figures) figure {
	out := figure{ID: d.ID, Label: figureLabels[d.Measure], Unit: "count"}
	if d.Kind == kpi.Ratio {
		out.Unit = "share"
	}
	v, known := f.Get(d.Measure)
	if !known {
		return out
	}
	if d.Kind == kpi.Count {
		n := float64(v.Num)
		out.Value = &n
		return out
	}
	out.Numerator, out.Denominator = &v.Num, &v.Den
	if share, ok := v.Share(); ok {
		out.Value = &share
	}
	return out
}

// maxMonths is how far back the months go at most: a mistyped year must not make
// a list of thousands.
const maxMonths = 20 * 12

// months lists the months from the current one back to that of the oldest record.
func (s *server) months(ctx context.Context, current kpi.Month) ([]string, error) {
	oldest := current
	for _, c := range s.Pack().Collections {
		if c.KPI == nil {
			continue
		}
		first, err := s.firstMonth(ctx, c)
		if err != nil {
			return nil, err
		}
		if first != 0 {
			oldest = min(oldest, first)
		}
	}
	var out []string
	for m := current; m >= oldest && len(out) < maxMonths; m-- {
		out = append(out, m.String())
	}
	return out, nil
}

// firstMonth returns the month in which a collection's first record was received, or 0 if it has none or can't be
// sorted by that date.
func (s *server) firstMonth(ctx context.Context, c *schema.Collection) (kpi.Month, error) {
	f, ok := c.Field(c.KPI.Received)
	if !ok || !f.Sortable {
		return 0, nil
	}
	page, err := s.Engine.Search(ctx, engine.Query{Collection: c.ID, SortField: f.Name, Limit: 1})
	if err != nil || len(page.Items) == 0 {
		return 0, err
	}
	received, _, _ := c.Fact(page.Items[0].Values)
	if received == nil {
		return 0, nil
	}
	m, _ := kpi.Calendar{OffsetMinutes: s.Pack().OffsetMinutes}.Month(kpi.At(*received))
	return m, nil
}

// coverage lists the devices whose saves the figures may include: all that are known here, except provinces. It is
// complete only while all others that are in use are connected to this node or to another member of its province, since
// a disconnected device may have saves that are unknown here. After a rollback, a whole device may be unknown.
func (s *server) coverage() (coverage, error) {
	all, err := s.devices()
	if err != nil {
		return coverage{}, err
	}
	out, spare := coverage{Complete: s.RolledBack == nil || !s.RolledBack()}, map[string]bool{}
	if s.Attendance != nil {
		machines, err := s.Attendance()
		if err != nil {
			return coverage{}, err
		}
		for _, m := range machines {
			if spare[m.Device.String()] = m.NotInUse; !m.Certified {
				all = append(all, coveredDevice{Device: m.Device.String(), Name: m.Name, Role: "laptop"})
			}
		}
	}
	for _, d := range all {
		if d.Role != "province" {
			out.Complete = out.Complete && (d.Self || d.Connected || d.Lost != nil || spare[d.Device])
			out.Devices = append(out.Devices, d)
		}
	}
	return out, nil
}

// devices lists all devices that are certified here.
func (s *server) devices() (all list[coveredDevice], err error) {
	held, err := s.Engine.Devices()
	if err != nil {
		return nil, err
	}
	info := s.Node.Info()
	for _, d := range s.Node.Certified() {
		row := coveredDevice{Device: d.Device, Name: d.Name, Role: d.Role, Self: d.Device == info.Device, Cut: d.Lost != nil, Lost: d.Lost}
		for _, p := range info.Peers {
			if p.Device == d.Device {
				row.LastHeardMS, row.Connected = p.LastContactMS, p.Connected
			}
		}
		row.Connected = row.Connected || d.AtOtherMember
		for _, h := range held {
			if h.Device.String() == d.Device {
				row.hold(h)
			}
		}
		all = append(all, row)
	}
	return all, nil
}

// hold fills in the device's number of entries, newest entry and last contact from what the engine has stored.
func (d *coveredDevice) hold(held engine.Device) {
	d.Entries, d.NewestEntryMS = held.Entries, held.NewestEntryMS
	if held.LastHeardMS != nil && (d.LastHeardMS == nil || *d.LastHeardMS < *held.LastHeardMS) {
		d.LastHeardMS = held.LastHeardMS
	}
}
